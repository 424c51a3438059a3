//! Checks a history in slices, so that the caller is never blocked for long.

use std::sync::Arc;

use crate::causal::{Causality, Variant};
use crate::history::History;
use crate::linear;
use crate::model::Model;
use crate::regular::Regularity;
use crate::sequential::SequentialSearch;
use crate::session::{Guarantee, SessionSearch, Sessions};
use crate::verdict::{Consistency, Verdict};

/// The number of steps that a search may take before its verdict is unknown. A step is a small,
/// machine-independent amount of work; a few million take about a second.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Budget(pub u64);

impl Budget {
    /// The default budget of the page and the command line.
    pub const USUAL: Self = Self(5_000_000);
}

/// A search in progress.
pub trait Search {
    /// Runs for about `steps` steps. Returns `Some` with the final verdict, which every later call repeats.
    fn run(&mut self, steps: u64) -> Option<Verdict>;
}

/// Creates a search without starting it. Each process is a session.
pub fn begin(what: Consistency, history: Arc<History>, budget: Budget) -> Box<dyn Search> {
    begin_with(what, history, &Sessions::default(), budget)
}

/// Creates a search without starting it. Regularity, causal consistency and the session guarantees are
/// checked per session, that is, per client, whose process changes after each operation of unknown outcome.
/// The other models are checked per process.
pub fn begin_with(
    what: Consistency,
    history: Arc<History>,
    sessions: &Sessions,
    budget: Budget,
) -> Box<dyn Search> {
    let guarantee = match what {
        Consistency::Linearizable(model) => return begin_linearizable(model, &history, budget),
        Consistency::Regular(model) => return begin_regular(model, history, sessions, budget),
        Consistency::Sequential(model) => {
            return Box::new(SequentialSearch::new(model, history, budget));
        }
        Consistency::Causal => {
            return Box::new(Causality::new(Variant::Memory, history, sessions.clone(), budget));
        }
        Consistency::ReadYourWrites => Guarantee::ReadYourWrites,
        Consistency::MonotonicReads => Guarantee::MonotonicReads,
        Consistency::MonotonicWrites => Guarantee::MonotonicWrites,
        Consistency::WritesFollowReads => Guarantee::WritesFollowReads,
    };
    Box::new(SessionSearch::new(guarantee, history, sessions.clone(), budget))
}

/// One case of [`begin_with`], for a caller that must not link the other checkers.
pub fn begin_linearizable(model: Model, history: &History, budget: Budget) -> Box<dyn Search> {
    Box::new(linear::Linearizability::new(model, history, budget))
}

/// Another such case.
pub fn begin_regular(
    model: Model,
    history: Arc<History>,
    sessions: &Sessions,
    budget: Budget,
) -> Box<dyn Search> {
    Box::new(Regularity::new(model, history, sessions, budget))
}

/// Runs a check to completion.
pub fn judge(what: Consistency, history: &History, budget: Budget) -> Verdict {
    judge_with(what, history, &Sessions::default(), budget)
}

/// Runs a check to completion, with the given sessions.
pub fn judge_with(what: Consistency, history: &History, sessions: &Sessions, budget: Budget) -> Verdict {
    let mut search = begin_with(what, Arc::new(history.clone()), sessions, budget);
    loop {
        if let Some(verdict) = search.run(u64::MAX) {
            return verdict;
        }
    }
}
