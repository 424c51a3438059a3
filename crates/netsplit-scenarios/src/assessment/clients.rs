//! The only caller of the consistency checkers, so that every command checks the same operations with the same sessions.

use std::sync::Arc;

use netsplit_checkers::evidence::{Doubt, Judgement};
use netsplit_checkers::history::History;
use netsplit_checkers::search::{self, Budget, Search};
use netsplit_checkers::session::Sessions;
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_sim::run::Run;

use super::Coverage;
use crate::registry::judge;

/// What clients have observed.
#[derive(Clone, Debug)]
pub struct ClientHistory {
    /// Their operations.
    pub history: Arc<History>,
    /// The client that each process belongs to.
    pub sessions: Arc<Sessions>,
    /// Whether later operations are missing, because the run was too long to keep them.
    pub is_partial: bool,
}

impl ClientHistory {
    /// That of a run at its cursor, as far as it is [kept](Coverage).
    pub fn of(run: &dyn Run) -> Option<Self> {
        Some(Self { is_partial: Coverage::of(run).is_partial, ..Self::whole(run, Coverage::history(run)?) })
    }

    /// The same for a caller that has the run's whole [history](judge::history).
    pub fn whole(run: &dyn Run, history: History) -> Self {
        Self { history: Arc::new(history), sessions: Arc::new(judge::sessions(run)), is_partial: false }
    }

    /// That of a file, in which each process is a session.
    pub fn of_file(history: Arc<History>) -> Self {
        Self { history, sessions: Arc::default(), is_partial: false }
    }

    /// The same clients with other operations, such as a part of their own.
    #[must_use]
    pub fn with(&self, history: Arc<History>) -> Self {
        Self { history, sessions: Arc::clone(&self.sessions), is_partial: self.is_partial }
    }

    /// Begins the check of a claim, which its caller can run in slices.
    pub fn begin(&self, claim: Consistency, budget: Budget) -> Box<dyn Search> {
        search::begin_with(claim, Arc::clone(&self.history), &self.sessions, budget)
    }

    /// The same for the two claims that most runs make, and `None` for any other. A page that calls only this downloads
    /// no other checker.
    pub fn begin_usual(&self, claim: Consistency, budget: Budget) -> Option<Box<dyn Search>> {
        match claim {
            Consistency::Linearizable(model) => {
                Some(search::begin_linearizable(model, &self.history, budget))
            }
            Consistency::Regular(model) => {
                Some(search::begin_regular(model, Arc::clone(&self.history), &self.sessions, budget))
            }
            _ => None,
        }
    }

    /// Checks a claim to the end.
    pub fn check(&self, claim: Consistency, budget: Budget) -> Verdict {
        search::judge_with(claim, &self.history, &self.sessions, budget)
    }

    /// What a checker's verdict shows. A violation in a part of the history is one in the whole, but a pass is not.
    pub fn judgement(&self, verdict: &Verdict) -> Judgement {
        match Judgement::of_history(&self.history, verdict) {
            Judgement::Pass(_) | Judgement::Inconclusive(_) if self.is_partial => {
                Judgement::Inconclusive(Doubt::Unfinished)
            }
            judgement => judgement,
        }
    }
}
