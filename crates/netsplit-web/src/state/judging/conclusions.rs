//! Checks the verdicts on an imported history against the other readings of its file, in steps.

use std::sync::Arc;

use netsplit_checkers::evidence::Judgement;
use netsplit_checkers::history::History;
use netsplit_checkers::search::{Budget, Search};
use netsplit_checkers::session::Sessions;
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_formats::history::alternatives::{Alternatives, Conclusion, CrossCheck};
use netsplit_scenarios::assessment::ClientHistory;

use super::judge::STEPS;

/// The conclusions about the claims on one file.
pub struct Conclusions {
    alternatives: Alternatives,
    claims: Vec<Claim>,
}

struct Claim {
    what: Consistency,
    conclusion: Conclusion,
    /// The cross-checks that remain. `search` belongs to the first.
    checks: Vec<CrossCheck>,
    search: Option<Box<dyn Search>>,
}

impl Conclusions {
    /// Starts without any claim.
    pub fn new(alternatives: Alternatives) -> Self {
        Self { alternatives, claims: Vec::new() }
    }

    /// The conclusion about a claim, once all its cross-checks have ended.
    pub fn of(&self, what: Consistency) -> Option<&Conclusion> {
        let claim = self.claims.iter().find(|claim| claim.what == what)?;
        claim.checks.is_empty().then_some(&claim.conclusion)
    }

    /// Does a little of the work that remains for a verdict.
    pub fn advance(&mut self, what: Consistency, history: &History, verdict: &Verdict) {
        if let Some(claim) = self.claims.iter_mut().find(|claim| claim.what == what) {
            return claim.advance();
        }
        let judgement = Judgement::of_claim(what, history, &Sessions::default(), verdict);
        let conclusion = self.alternatives.conclusion(judgement, history, verdict);
        let checks = self.alternatives.cross_checks(what, history, verdict);
        self.claims.push(Claim { what, conclusion, checks, search: None });
    }
}

impl Claim {
    fn advance(&mut self) {
        let Some(check) = self.checks.first() else { return };
        let search = self.search.get_or_insert_with(|| {
            ClientHistory::of_file(Arc::clone(&check.history)).begin(check.claim, Budget::USUAL)
        });
        if let Some(verdict) = search.run(STEPS) {
            self.conclusion.add(&self.checks.remove(0), &verdict);
            self.search = None;
        }
    }
}
