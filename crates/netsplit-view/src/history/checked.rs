//! The verdict on a run's client history at its cursor: the headline claim, with the search run to completion.

use std::sync::Arc;

use netsplit_checkers::search::Budget;
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_scenarios::assessment::ClientHistory;
use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::registry::judge;
use netsplit_sim::run::Run;

use super::Account;
use super::claims::Standing;

/// A history and its verdict.
pub(crate) struct CheckedHistory {
    /// The consistency model that is claimed.
    pub(crate) what: Consistency,
    /// What clients observed.
    pub(crate) clients: ClientHistory,
    /// The same with its names.
    pub(crate) account: Account,
    /// The verdict; `None` if no operation has returned.
    pub(crate) verdict: Option<Verdict>,
}

impl CheckedHistory {
    /// Returns `None` if the protocol stores nothing that can be checked.
    pub(crate) fn of(run: &dyn Run, scenario: &Scenario, budget: Budget) -> Option<Self> {
        let what = judge::shown_claim(scenario)?;
        let clients = ClientHistory::of(run)?;
        let account = Account::of_run(run, Arc::clone(&clients.history));
        let answered = account.operations().iter().any(|operation| operation.returned.is_some());
        let verdict = answered.then(|| clients.check(what, budget));
        Some(Self { what, clients, account, verdict })
    }

    /// The status of the claim.
    pub(crate) fn standing(&self) -> Standing<'_> {
        self.verdict.as_ref().map_or(Standing::Nothing, Standing::Known)
    }
}
