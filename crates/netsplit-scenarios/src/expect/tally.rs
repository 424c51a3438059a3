//! How often each rule was applied, counted event by event.

use std::collections::BTreeMap;

use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::Run;

use crate::document::expectation::Expectation;

/// How often each rule was applied, and by which node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    counts: BTreeMap<(u16, Option<NodeId>), u32>,
}

impl Tally {
    /// Counts up to the cursor, if the expectation needs a tally.
    pub(super) fn of(run: &dyn Run, expectation: &Expectation) -> Self {
        let asks = matches!(expectation, Expectation::Rule { .. });
        if asks { Self::so_far(run) } else { Self::default() }
    }

    /// Counts up to the cursor. If the run has evicted events, this replays it.
    pub fn so_far(run: &dyn Run) -> Self {
        let mut tally = Self::default();
        if run.past().count() as u64 >= run.step().0 {
            run.past().for_each(|event| tally.count_event(run, event.step));
            return tally;
        }
        let mut again = run.fork();
        // A replay stops only where the run did, and that is not before its cursor.
        let mut moved = again.seek_step(Step(0));
        while moved.is_ok() && again.step() < run.step() {
            moved = again.step_forward().map(|_| tally.count_event(&*again, again.step()));
        }
        tally
    }

    /// Counts the rules of one event.
    pub fn count_event(&mut self, run: &dyn Run, step: Step) {
        let node = run.event(step).and_then(|event| event.kind.node());
        for note in run.notes(step) {
            *self.counts.entry((note.rule, node)).or_default() += 1;
        }
    }

    /// How often this rule was applied, by this participant or by any.
    pub(super) fn count(&self, rule: u16, node: Option<NodeId>) -> u32 {
        let wanted = self
            .counts
            .iter()
            .filter(|((other, whose), _)| *other == rule && (node.is_none() || node == *whose));
        wanted.map(|(_, count)| count).sum()
    }
}
