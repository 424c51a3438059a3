//! The summary of a run at its cursor. The page, pictures and the terminal all show this one.
//!
//! | question | file |
//! |---|---|
//! | Is it right? | `correctness.rs`, from `consistency.rs`, `lost_writes.rs` and `properties.rs` |
//! | Does it serve? | `availability.rs`, with `requests.rs` and `map.rs` |
//! | What was not checked, or had no effect? | `caveats.rs` and `orders.rs` |

mod availability;
mod caveats;
mod consistency;
mod correctness;
mod lost_writes;
mod map;
mod orders;
mod properties;
mod requests;

use netsplit_checkers::search::{Budget, judge_with};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::registry::judge;
use netsplit_sim::history::Moment;
use netsplit_sim::run::Run;

#[doc(hidden)]
pub use consistency::HistoryCheck;
pub use requests::Requests;

use crate::history::checked::CheckedHistory;
use crate::history::claims::Standing;
use crate::stage::graph;
use crate::text::outcome::{Outcome, in_charge};
use crate::text::verdict::Mood;

/// What has happened in a run up to its cursor.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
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
#[non_exhaustive]
pub struct Answer {
    /// The answer itself.
    pub verdict: Finding,
    /// What it rests on.
    pub findings: Vec<Finding>,
}

/// One statement about a run.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Finding {
    /// Its subject, for programs: `election-safety`, `linearizable`, `unavailable`.
    pub name: &'static str,
    /// Whether it is good or bad.
    pub status: Status,
    /// A few words: `Not consistent`.
    pub title: String,
    /// A line below them: `c1 read A after B was written`. May be empty.
    pub detail: String,
    /// Further sentences: a proof, or what a property means.
    pub explanation: Vec<String>,
    /// The moment that it refers to.
    pub moment: Option<Moment>,
    /// Whether the client history shows it.
    pub is_in_history: bool,
}

/// Whether a finding is good or bad, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Status {
    /// It is violated, or clients are not served.
    Failed,
    /// Something went wrong, but only in part or for a time.
    Degraded,
    /// A check gave up, or does not cover this run.
    NotChecked,
    /// The result is not known yet.
    Pending,
    /// It was checked, could have failed, and did not.
    Ok,
    /// Nothing has happened that could fail.
    Untested,
}

impl Status {
    /// Its name in JSON and in style sheets.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Failed => "failed",
            Self::Degraded => "degraded",
            Self::NotChecked => "not-checked",
            Self::Pending => "pending",
            Self::Ok => "ok",
            Self::Untested => "untested",
        }
    }

    /// The sign before a title, so that colour is not the only cue.
    pub const fn sign(self) -> char {
        match self {
            Self::Failed => '✗',
            Self::Degraded => '!',
            Self::NotChecked => '?',
            Self::Pending => '…',
            Self::Ok => '✓',
            Self::Untested => '–',
        }
    }
}

impl Finding {
    fn new(name: &'static str, status: Status, title: &str, detail: &str) -> Self {
        let (title, detail) = (title.to_owned(), detail.trim_end_matches('.').to_owned());
        Self { name, status, title, detail, explanation: Vec::new(), moment: None, is_in_history: false }
    }

    /// The sign, the title and the detail on one line.
    pub fn line(&self) -> String {
        let colon = if self.detail.is_empty() { "" } else { ": " };
        format!("{} {}{colon}{}", self.status.sign(), self.title, self.detail)
    }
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
            Some(judge_with(what, &it.account.history, &judge::sessions(run), budget))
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
    #[doc(hidden)]
    pub fn with(run: &dyn Run, record: &RunRecord, check: Option<HistoryCheck<'_>>) -> Self {
        let (requests, availability) = availability::answer(run, &record.scenario);
        let correctness = correctness::answer(run, record, check);
        let caveats = caveats::answer(run, &record.scenario, &correctness.findings);
        let mut summary = Self { correctness, availability, caveats, requests };
        let answers = [&mut summary.correctness]
            .into_iter()
            .chain(&mut summary.availability)
            .chain(&mut summary.caveats);
        for finding in answers.flat_map(|answer| answer.findings.iter_mut().chain([&mut answer.verdict])) {
            graph::rename(run, &mut finding.title);
            graph::rename(run, &mut finding.detail);
            if run.map().is_some() {
                finding.explanation.iter_mut().for_each(|sentence| graph::rename(run, sentence));
            }
        }
        summary
    }

    /// The answers that there are, in the order of the questions.
    pub fn answers(&self) -> impl Iterator<Item = &Answer> {
        [&self.correctness].into_iter().chain(&self.availability).chain(&self.caveats)
    }
}

/// The verdicts and the leader on one line, to tell branches apart. It takes at most a few milliseconds, and so may
/// leave a history unchecked.
#[doc(hidden)]
pub fn outcome(run: &dyn Run, record: &RunRecord) -> Outcome {
    const OPERATIONS: usize = 2_000;
    let summary = if run.history().len() <= OPERATIONS {
        Summary::within(run, record, Budget(50_000))
    } else {
        Summary::with(run, record, None)
    };
    let verdicts = summary.answers().map(|answer| &answer.verdict).filter(|it| it.status != Status::Untested);
    let parts = Vec::from_iter(verdicts.map(|verdict| verdict.title.clone()).chain(in_charge(run)));
    let mood = match summary.correctness.verdict.status {
        Status::Failed => Mood::Bad,
        Status::Ok => Mood::Good,
        _ => Mood::Waiting,
    };
    Outcome { mood, text: parts.join(" · ") }
}
