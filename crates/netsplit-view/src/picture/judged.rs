//! The verdict on a run's client history at its cursor: the headline claim, with the search run to completion.

use std::sync::Arc;

use netsplit_checkers::search::{self, Budget};
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_scenarios::registry::judge;

use crate::history::Account;
use crate::history::claims::{self, Standing};
use crate::history::coverage::Coverage;
use crate::text::verdict::Chip;

use super::Subject;

/// A history and its verdict.
pub(super) struct CheckedHistory {
    /// The consistency model that is claimed.
    pub(super) what: Consistency,
    /// The history that clients observed.
    pub(super) account: Account,
    /// The verdict; `None` if no operation has returned.
    pub(super) verdict: Option<Verdict>,
}

impl CheckedHistory {
    /// Checks the history as the page does, with the same budget. Returns `None` if the protocol stores
    /// nothing that can be checked.
    pub(super) fn of(subject: &Subject<'_>) -> Option<Self> {
        let run = subject.run;
        let what = judge::shown_claim(&subject.record.scenario)?;
        let account = Account::of_run(run, Arc::new(Coverage::history(run)?));
        let answered = account.operations().iter().any(|operation| operation.returned.is_some());
        let judged = || search::judge_with(what, &account.history, &judge::sessions(run), Budget::USUAL);
        let verdict = answered.then(judged);
        Some(Self { what, account, verdict })
    }

    /// The status of the claim.
    pub(super) fn standing(&self) -> Standing<'_> {
        self.verdict.as_ref().map_or(Standing::Nothing, Standing::Known)
    }

    /// The claims shown on the stage.
    pub(super) fn claims(subject: &Subject<'_>) -> Vec<Chip> {
        let Some(judged) = Self::of(subject) else { return Vec::new() };
        claims::claims(subject.run, &judged.account, judged.what, judged.standing())
    }
}
