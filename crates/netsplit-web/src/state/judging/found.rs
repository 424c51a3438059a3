//! A cache of verdicts. A verdict stays valid for the history it was computed for, and a violation of
//! linearizability or regularity also stays valid for every extension of that history.

use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_scenarios::assessment::is_lasting;
use netsplit_sim::id::Step;

use super::fingerprint::HistoryFingerprint;

/// A cached verdict.
struct CachedVerdict {
    what: Consistency,
    print: HistoryFingerprint,
    step: Step,
    verdict: Verdict,
}

/// Cached verdicts, oldest first.
#[derive(Default)]
pub struct Findings {
    found: Vec<CachedVerdict>,
}

/// Maximum number of cached verdicts.
const MOST: usize = 256;
/// Maximum total number of rows in cached verdicts: a verdict on a long history lists all its rows. The
/// newest verdicts may exceed this if they are for the same history; otherwise they would be recomputed again
/// and again.
const MOST_ROWS: usize = 100_000;

impl Findings {
    /// The cached verdict for a history. `is_past` returns whether the history after some step is a prefix of it.
    pub fn of(
        &self,
        what: Consistency,
        print: HistoryFingerprint,
        is_past: &dyn Fn(Step, HistoryFingerprint) -> bool,
    ) -> Option<&Verdict> {
        let own = || self.found.iter().filter(|found| found.what == what);
        let same = own().rev().find(|found| found.print == print);
        let found = same.or_else(|| {
            own()
                .filter(|found| is_lasting(what, &found.verdict))
                .find(|found| is_past(found.step, found.print))
        });
        found.map(|found| &found.verdict)
    }

    /// Stores a verdict on the history after a step.
    pub fn keep(&mut self, what: Consistency, print: HistoryFingerprint, step: Step, verdict: Verdict) {
        self.found.push(CachedVerdict { what, print, step, verdict });
        let mut room = MOST_ROWS;
        let newest = self.found.iter().rev().take(MOST);
        let kept = newest.take_while(|found| {
            let rows = found.verdict.order().0.len();
            let fits = rows <= room;
            room = room.saturating_sub(rows);
            fits || found.print == print
        });
        let kept = kept.count();
        self.found.drain(..self.found.len() - kept);
    }
}

#[cfg(test)]
mod tests {
    use netsplit_checkers::model::Model;
    use netsplit_checkers::verdict::{Order, Witness};

    use super::*;

    const LINEARIZABLE: Consistency = Consistency::Linearizable(Model::Register);

    fn violation() -> Verdict {
        Verdict::Violation(Witness { rows: vec![0], stuck: 0, reasons: Vec::new(), best: Order::default() })
    }

    fn kept(what: Consistency, verdict: Verdict) -> Findings {
        let mut findings = Findings::default();
        findings.keep(what, HistoryFingerprint::from(7), Step(70), verdict);
        findings
    }

    /// Histories with larger fingerprints extend those with smaller ones.
    fn of(findings: &Findings, what: Consistency, print: u64) -> Option<&str> {
        let is_past = |_: Step, found: HistoryFingerprint| found <= HistoryFingerprint::from(print);
        findings.of(what, HistoryFingerprint::from(print), &is_past).map(Verdict::name)
    }

    #[test]
    fn a_violation_of_linearizability_stays_for_what_comes_after_and_not_for_what_came_before() {
        let findings = kept(LINEARIZABLE, violation());
        assert_eq!(
            [6, 7, 8].map(|print| of(&findings, LINEARIZABLE, print)),
            [None, Some("violation"), Some("violation")]
        );
    }

    #[test]
    fn an_ok_holds_for_its_own_history_only() {
        let findings = kept(LINEARIZABLE, Verdict::Ok(Order::default()));
        assert_eq!([6, 7, 8].map(|print| of(&findings, LINEARIZABLE, print)), [None, Some("ok"), None]);
    }

    #[test]
    fn what_is_not_closed_under_prefixes_is_judged_again() {
        let findings = kept(Consistency::Causal, violation());
        assert_eq!(of(&findings, Consistency::Causal, 8), None);
        assert_eq!(of(&findings, LINEARIZABLE, 7), None, "another claim is another matter");
    }

    #[test]
    fn long_answers_give_way_to_newer_ones_but_the_last() {
        let mut findings = Findings::default();
        for print in 1..=5 {
            let order = Order(vec![0; MOST_ROWS / 2]);
            findings.keep(LINEARIZABLE, HistoryFingerprint::from(print), Step(print), Verdict::Ok(order));
        }
        assert_eq!([3, 4, 5].map(|print| of(&findings, LINEARIZABLE, print)), [None, Some("ok"), Some("ok")]);
        let order = Order(vec![0; 2 * MOST_ROWS]);
        findings.keep(LINEARIZABLE, HistoryFingerprint::from(6), Step(6), Verdict::Ok(order));
        assert_eq!([5, 6].map(|print| of(&findings, LINEARIZABLE, print)), [None, Some("ok")]);
        findings.keep(Consistency::Causal, HistoryFingerprint::from(6), Step(6), violation());
        assert_eq!(of(&findings, LINEARIZABLE, 6), Some("ok"), "answers about one history stay together");
    }
}
