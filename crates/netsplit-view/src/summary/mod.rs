//! The summary of a run at its cursor. The page, pictures and the terminal all show this one.
//!
//! | question | file |
//! |---|---|
//! | Is it right? | `correctness.rs`, from `consistency.rs`, `lost_writes.rs` and `properties.rs` |
//! | Does it serve? | `availability.rs`, with `requests.rs` and `map.rs` |
//! | What was not checked, or had no effect? | `caveats.rs`, with `assumptions.rs` and `orders.rs` |

pub(crate) mod assumptions;
mod availability;
mod caveats;
mod consistency;
mod correctness;
mod lost_writes;
mod map;
mod orders;
pub(crate) mod properties;
mod requests;

use netsplit_checkers::search::Budget;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::run::Run;

pub use consistency::HistoryCheck;
pub use requests::Requests;

pub use crate::finding::{Finding, Status};
use crate::history::checked::CheckedHistory;
use crate::history::claims::Standing;
use crate::text::leadership::in_charge;

/// What has happened in a run up to its cursor.
#[derive(Clone, Debug, PartialEq)]
pub struct Summary {
    /// Is it right?
    pub correctness: Answer,
    /// Does it serve? `None` for a protocol that takes no requests.
    pub availability: Option<Answer>,
    /// What was not checked, or had no effect? `None` if there is nothing of the kind.
    pub caveats: Option<Answer>,
    /// How the clients' requests have ended.
    pub requests: Requests,
}

/// The answer to one of the questions.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    /// The answer itself.
    pub verdict: Finding,
    /// What it rests on.
    pub findings: Vec<Finding>,
}

impl Summary {
    /// Sums up a run. This checks its client history, which can take seconds.
    pub fn of(run: &dyn Run, record: &RunRecord) -> Self {
        Self::within(run, record, Budget::USUAL)
    }

    fn within(run: &dyn Run, record: &RunRecord, budget: Budget) -> Self {
        let checked = CheckedHistory::of(run, &record.scenario, budget);
        let stronger = checked.as_ref().and_then(|it| {
            let what = HistoryCheck::stronger_model(it.what)?;
            Some(it.clients.check(what, budget))
        });
        let stronger = stronger.as_ref().map(Standing::Known);
        let check = checked.as_ref().map(|it| HistoryCheck {
            what: it.what,
            search: Some((&it.account, it.standing())),
            stronger,
        });
        Self::with(run, record, check)
    }

    /// Sums up a run whose client history the caller checks, as the page does between frames.
    pub fn with(run: &dyn Run, record: &RunRecord, check: Option<HistoryCheck<'_>>) -> Self {
        let _names = run.use_names();
        let (requests, availability) = availability::answer(run, &record.scenario);
        let correctness = correctness::answer(run, record, check);
        let caveats = caveats::answer(run, &record.scenario, &correctness.findings);
        Self { correctness, availability, caveats, requests }
    }

    /// The answers that there are, in the order of the questions.
    pub fn answers(&self) -> impl Iterator<Item = &Answer> {
        [&self.correctness].into_iter().chain(&self.availability).chain(&self.caveats)
    }
}

/// The verdicts and the leader on one line, to tell branches apart. It takes at most a few milliseconds, and so may
/// leave a history unchecked.
pub fn outcome(run: &dyn Run, record: &RunRecord) -> Finding {
    let _names = run.use_names();
    const OPERATIONS: usize = 2_000;
    let summary = if run.history().len() <= OPERATIONS {
        Summary::within(run, record, Budget(50_000))
    } else {
        Summary::with(run, record, None)
    };
    let verdicts = summary.answers().map(|answer| &answer.verdict).filter(|it| it.status != Status::Untested);
    let parts = Vec::from_iter(verdicts.map(|verdict| verdict.title.clone()).chain(in_charge(run)));
    Finding::new("outcome", summary.correctness.verdict.status, &parts.join(" · "), "")
}
