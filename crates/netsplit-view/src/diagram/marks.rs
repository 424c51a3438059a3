//! The marks that textbooks draw on a lane: a snapshot's cut, a lease's bar and discarded writes. A system states them
//! as [`LaneMarks`].

use netsplit_sim::describe::state_facts::LaneMarks;

use super::layout::{Span, SpanKind};
use super::story::{Aspect, Cell, Change};

/// So many discarded writes are named. One more fits in the place of the cell that stands for the others.
const MOST_DISCARDED: usize = 5;

/// The changes that come before the boxes of a step, and those that come after them.
pub(crate) fn changes(before: &LaneMarks, now: &LaneMarks) -> [Vec<Change>; 2] {
    let records = (now.is_past_cut && !before.is_past_cut).then_some(Change::Records);
    let has_discarded = !now.discarded.is_empty() && now.discarded != before.discarded;
    let discards = has_discarded.then(|| Change::Shows(Aspect::Discarded, cells(&now.discarded)));
    let ends = before.bar.iter().map(|bar| Change::BarEnds(bar.name.clone()));
    let begins = now.bar.iter().map(|bar| Change::BarBegins(bar.name.clone()));
    [
        records.into_iter().chain(discards).collect(),
        ends.chain(begins).filter(|_| now.bar != before.bar).collect(),
    ]
}

fn cells(writes: &[String]) -> Vec<Cell> {
    let named = if writes.len() > MOST_DISCARDED + 1 { MOST_DISCARDED } else { writes.len() };
    let others = (named < writes.len()).then(|| format!("+{}", writes.len() - named));
    let cell = |label| Cell { label, ..Cell::default() };
    writes[..named].iter().cloned().chain(others).map(cell).collect()
}

/// The heights of the marks on one lane.
#[derive(Clone, Default)]
pub(crate) struct Marked {
    /// Where the cut passes it.
    pub(crate) cut: Option<f64>,
    /// Where its open bar has begun.
    pub(crate) bar: Option<f64>,
}

impl Marked {
    pub(crate) fn end_bar(&mut self, x: f64, bottom: f64) -> Option<Span> {
        self.bar.take().map(|top| Span { kind: SpanKind::Bar, x, top, bottom })
    }
}
