//! Lookahead: checks whether the remaining operations can complete under the optimistic assumption that
//! writes interfere no more than they do now. A failure here is a failure in every order, and is found long
//! before the search would reach it.

use std::collections::BTreeSet;

use super::{DepthFirstSearch, Op};

/// A relaxed execution of the remaining operations. Once written, a value can be read at any time. Only the
/// current values must not be overwritten until all operations that need them have read them.
struct Lookahead<'a> {
    search: &'a DepthFirstSearch,
    done: Vec<usize>,
    /// For each key, the number of operations that must still read its current state, if no operation can restore it.
    waiting: Vec<usize>,
    /// The (key, state) pairs written so far, used when the plan has no reads-from edges.
    written: BTreeSet<(usize, usize)>,
    steps: u64,
}

impl DepthFirstSearch {
    /// Returns whether some response can never be explained from here, and the number of steps this check took.
    pub(super) fn leads_nowhere(&self) -> (bool, u64) {
        let waiting = |key: usize| {
            let number = |counts: &[usize]| counts.get(self.held[key]).copied().unwrap_or(0);
            let lasts = self.plan.overwrites[key] && number(&self.leavers[key]) == 0;
            if lasts { number(&self.finders[key]) } else { 0 }
        };
        let waiting = (0..self.plan.keys).map(waiting).collect();
        let mut ahead =
            Lookahead { search: self, done: self.done.clone(), waiting, written: BTreeSet::new(), steps: 0 };
        while (0..self.done.len()).filter(|process| ahead.go_on(*process)).count() > 0 {}
        let left = |process: usize| ahead.next(process).is_some_and(|op| op.required);
        ((0..self.done.len()).any(left), ahead.steps)
    }
}

impl<'a> Lookahead<'a> {
    fn next(&self, process: usize) -> Option<&'a Op> {
        self.search.plan.processes[process].get(self.done[process])
    }

    /// Advances a process as far as possible. Returns whether it advanced at all.
    fn go_on(&mut self, process: usize) -> bool {
        let before = self.done[process];
        while let Some(op) = self.next(process).filter(|op| self.may(op)) {
            self.waiting[op.key] -= usize::from(self.finds_what_is_held(op) && self.waiting[op.key] > 0);
            if let (Some(left), false) = (op.left, self.search.plan.kept) {
                self.written.insert((op.key, left));
            }
            self.done[process] += 1;
            self.steps += 1;
        }
        self.done[process] > before
    }

    fn finds_what_is_held(&self, op: &Op) -> bool {
        op.required && op.found == Some(self.search.held[op.key])
    }

    fn may(&self, op: &Op) -> bool {
        let held = self.search.held[op.key];
        let replaces = op.left.is_some_and(|left| left != held);
        let others = self.waiting[op.key].saturating_sub(usize::from(self.finds_what_is_held(op)));
        let readable =
            |found: usize| found == held || self.search.plan.kept || self.written.contains(&(op.key, found));
        let overwrites = self.search.plan.overwrites[op.key];
        (!replaces || others == 0)
            && (!overwrites || op.found.is_none_or(readable))
            && op.needs.iter().all(|(process, count)| self.done[*process] >= *count)
    }
}
