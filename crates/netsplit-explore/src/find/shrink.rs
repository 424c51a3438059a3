//! Shrinks a finding by delta debugging (Zeller and Hildebrandt 2002): tries simpler runs, and keeps each one
//! that fails in the same way. In the result, no single fault can be removed.
//!
//! Removing an early fault moves the events that later ones were aimed at, so a fault may be needed only for
//! its timing. If many remain, the tactics that found the run are tried again with fewer.

use super::finding::Finding;
use super::judge::Judge;
use super::plan::Plan;
use super::search::Search;
use super::simpler::Edit;
use super::trial::Trial;

/// A run with at most this many faults is easy to follow.
const FEW: usize = 3;
/// The steps that all variations of a plan may take together, and the fewest that one is charged.
const VARIATION_STEPS: u64 = 40_000;
const SHORTEST_RUN: u64 = 50;

/// A finding that is being shrunk.
pub struct Shrink {
    search: Search,
    best: Finding,
    /// The simplifications of `best`, and the index of the one to try next.
    edits: Vec<Edit>,
    next: usize,
    /// Whether this pass over the edits has accepted any.
    has_improved: bool,
    /// The steps that variations have taken so far.
    varied: u64,
    candidate: Option<Trial>,
}

impl Shrink {
    pub(super) fn new(search: Search, best: Finding) -> Self {
        let edits = Edit::all(&best, &search);
        Self { search, best, edits, next: 0, has_improved: false, varied: 0, candidate: None }
    }

    /// The simplest failing run so far.
    pub fn best(&self) -> &Finding {
        &self.best
    }

    /// Takes at most this many steps of one candidate. Returns whether shrinking is complete.
    pub fn advance(&mut self, steps: u32) -> bool {
        let Some(mut trial) = self.candidate.take() else { return !self.start_candidate() };
        let Some(outcome) = trial.advance(steps) else {
            self.candidate = Some(trial);
            return false;
        };
        let is_variation = self.next >= self.edits.len();
        let is_better =
            |it: &Finding| it.goal == self.best.goal && (!is_variation || it.faults() < self.best.faults());
        match outcome.finding.filter(is_better) {
            Some(finding) => {
                // After an edit, the one that now has its index is a new one.
                self.next = if is_variation { 0 } else { self.next };
                (self.edits, self.best, self.has_improved) =
                    (Edit::all(&finding, &self.search), finding, true);
            }
            None if is_variation => {}
            None => self.next += 1,
        }
        self.varied += if is_variation { trial.steps() } else { 0 };
        false
    }

    /// Shrinks to the end.
    pub fn finish(mut self) -> Finding {
        while !self.advance(u32::MAX) {}
        self.best
    }

    /// Returns whether there was anything left to try.
    fn start_candidate(&mut self) -> bool {
        if self.next >= self.edits.len() && std::mem::take(&mut self.has_improved) {
            self.next = 0;
        }
        let Finding { run, goal, record, .. } = &self.best;
        if let Some(edit) = self.edits.get(self.next) {
            let judge = Judge::new(goal.clone(), None, true);
            // An edit may make the scenario invalid, as when a quorum exceeds the remaining servers.
            self.candidate = Trial::new(*run, edit.applied_to(record), judge, None, false).ok();
            self.next += usize::from(self.candidate.is_none());
            return true;
        }
        // The first run of a search has no tactics.
        if *run > 0 && self.best.faults() > FEW && self.varied < VARIATION_STEPS {
            self.varied += SHORTEST_RUN;
            let plan = Plan::of(&self.search, *run).frugal(self.varied);
            self.candidate = self.search.start(*run, plan, goal, false).ok();
        }
        self.candidate.is_some()
    }
}
