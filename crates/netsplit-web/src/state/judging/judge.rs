//! Checks one claim at a time, in steps, reusing earlier results.

use std::sync::Arc;

use netsplit_checkers::history::{History, Operation, Row};
use netsplit_checkers::search::{Budget, Search};
use netsplit_checkers::verdict::{Consistency, Verdict, Witness};
use netsplit_parts::Missing;
use netsplit_scenarios::assessment::ClientHistory;
use netsplit_sim::id::Step;
use netsplit_view::history::claims::Standing;

use super::fingerprint::HistoryFingerprint;
use super::found::Findings;
use crate::parts::ALL_CHECKERS;

/// A history to check.
#[derive(Clone, Debug)]
pub struct HistoryToCheck {
    /// The fingerprint of the history.
    pub print: HistoryFingerprint,
    /// The last step that the history includes.
    pub step: Step,
    /// The history.
    pub clients: ClientHistory,
}

/// The outcome of one slice of searching.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Searched {
    /// Whether any verdict is still pending.
    pub pending: bool,
    /// Whether a verdict was found.
    pub found: bool,
}

/// The claims to check, the verdicts found so far, and the search for the next one.
#[derive(Default)]
pub struct Judge {
    asked: Vec<Consistency>,
    findings: Findings,
    under_way: Option<Box<RunningCheck>>,
}

struct RunningCheck {
    what: Consistency,
    print: HistoryFingerprint,
    step: Step,
    clients: ClientHistory,
    search: Box<dyn Search>,
    /// A violation that was found without an order for the operations before it. The search is now for that order.
    proof: Option<Witness>,
}

/// The number of search steps between two clock checks.
pub(super) const STEPS: u64 = 512;

impl Judge {
    /// Sets the claims to check, most important first, and abandons the search for any other claim.
    pub fn ask(&mut self, asked: Vec<Consistency>) {
        self.under_way.take_if(|under_way| !asked.contains(&under_way.what));
        self.asked = asked;
    }

    /// The claims being checked.
    pub fn asked(&self) -> &[Consistency] {
        &self.asked
    }

    /// The part that a claim needs, if it is not loaded.
    pub(crate) fn missing(&self) -> Option<Missing> {
        let is_usual =
            |what: &Consistency| matches!(what, Consistency::Linearizable(_) | Consistency::Regular(_));
        ALL_CHECKERS.get().err().filter(|_| !self.asked.iter().all(is_usual))
    }

    /// The status of a claim about a history. `is_past` returns whether the history after some step is a prefix of it.
    pub fn standing(
        &self,
        what: Consistency,
        here: &HistoryToCheck,
        is_past: &dyn Fn(Step, HistoryFingerprint) -> bool,
    ) -> Standing<'_> {
        if here.print.is_empty() {
            return Standing::Nothing;
        }
        self.findings.of(what, here.print, is_past).map_or(Standing::Checking, Standing::Known)
    }

    /// Searches while `goes_on` returns true. A search on a prefix of the history finishes before the next
    /// one starts, because any violation it finds remains valid. A search on a diverged history is abandoned.
    pub fn search(
        &mut self,
        here: &HistoryToCheck,
        is_past: &dyn Fn(Step, HistoryFingerprint) -> bool,
        goes_on: &dyn Fn() -> bool,
    ) -> Searched {
        self.under_way.take_if(|under_way| !is_past(under_way.step, under_way.print));
        let mut found = false;
        loop {
            if self.under_way.is_none() {
                self.under_way = self.next(here, is_past);
            }
            let Some(mut under_way) = self.under_way.take() else {
                return Searched { pending: false, found };
            };
            let RunningCheck { what, print, step, .. } = *under_way;
            self.under_way = match under_way.search.run(STEPS) {
                None => Some(under_way),
                Some(verdict) => match under_way.end(verdict) {
                    Ok(verdict) => {
                        self.findings.keep(what, print, step, verdict);
                        found = true;
                        None
                    }
                    Err(further) => Some(further),
                },
            };
            if !goes_on() {
                return Searched {
                    pending: self.under_way.is_some() || self.wanted(here, is_past).is_some(),
                    found,
                };
            }
        }
    }

    /// The first claim that has no verdict yet.
    fn wanted(
        &self,
        here: &HistoryToCheck,
        is_past: &dyn Fn(Step, HistoryFingerprint) -> bool,
    ) -> Option<Consistency> {
        let unknown = |what: &Consistency| self.standing(*what, here, is_past) == Standing::Checking;
        self.asked.iter().copied().find(unknown)
    }

    fn next(
        &self,
        here: &HistoryToCheck,
        is_past: &dyn Fn(Step, HistoryFingerprint) -> bool,
    ) -> Option<Box<RunningCheck>> {
        let what = self.wanted(here, is_past)?;
        // Until its part has loaded, the claim is shown as being checked.
        let search = begin_check(&here.clients, what, Budget::USUAL)?;
        let HistoryToCheck { print, step, clients } = here.clone();
        Some(Box::new(RunningCheck { what, print, step, clients, search, proof: None }))
    }
}

/// `None` if the checker of this model has not loaded.
pub(crate) fn begin_check(
    clients: &ClientHistory,
    what: Consistency,
    budget: Budget,
) -> Option<Box<dyn Search>> {
    clients
        .begin_usual(what, budget)
        .or_else(|| Some((ALL_CHECKERS.get().ok()?.begin)(clients, what, budget)))
}

impl RunningCheck {
    /// Returns the verdict, or a follow-up search for the order that explains the operations before a violation.
    fn end(mut self: Box<Self>, verdict: Verdict) -> Result<Verdict, Box<Self>> {
        match (self.proof.take(), verdict) {
            (Some(proof), Verdict::Ok(best)) => Ok(Verdict::Violation(Witness { best, ..proof })),
            (Some(proof), _) => Ok(Verdict::Violation(proof)),
            (None, Verdict::Violation(proof))
                if proof.best.0.is_empty()
                    && matches!(self.what, Consistency::Linearizable(_))
                    && let Some(before) = before(&self.clients.history, proof.stuck)
                    && let Some(search) =
                        self.clients.with(Arc::new(before)).begin_usual(self.what, Budget::USUAL) =>
            {
                self.search = search;
                self.proof = Some(proof);
                Err(self)
            }
            (None, verdict) => Ok(verdict),
        }
    }
}

/// The history just before an operation's response. Rows keep their indices.
fn before(history: &History, stuck: Row) -> Option<History> {
    let (end, _) = history.operations().get(stuck)?.returned.clone()?;
    let called = history.operations().iter().take_while(|operation| operation.called < end).enumerate();
    let known = called.map(|(row, operation)| {
        let returned = operation.returned.clone().filter(|(at, _)| row != stuck && *at <= end);
        Operation { returned, ..operation.clone() }
    });
    History::new(known.collect()).ok()
}
