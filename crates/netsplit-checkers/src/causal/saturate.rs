//! Saturation: extends one observer's order of writes until it contains every edge that its reads force.

use std::ops::Range;
use std::sync::Arc;

use super::clocks::{Clocks, Cycle, EdgeCause, ForcedEdge};
use super::events::{EventId, Events, Source};

/// Why no order explains an observer's reads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Contradiction {
    /// This read returned a value that was never written.
    Nobody(EventId),
    /// This read returned a value older than a write that preceded it.
    Missed { read: EventId, missed: EventId },
    /// The order contains a cycle.
    Cycle(Cycle),
}

impl From<Cycle> for Contradiction {
    fn from(circle: Cycle) -> Self {
        Self::Cycle(circle)
    }
}

/// The forced part of one observer's order, or of an order shared by all.
pub(crate) struct Saturation {
    events: Arc<Events>,
    /// The events under consideration.
    within: Vec<bool>,
    /// The reads that must be explained.
    reads: Vec<EventId>,
    /// Whether to look for one total order, in which a read precedes the write that overwrites its value.
    total: bool,
    pub forced: Vec<ForcedEdge>,
    /// The clocks of this round, once computed.
    clocks: Option<Clocks>,
    /// The number of reads processed in this round.
    told: usize,
    /// The number of edges forced before this round.
    before: usize,
}

/// The number of reads processed per step.
const AT_ONCE: usize = 128;

impl Saturation {
    /// Starts building an order of the events in `within` that explains `reads`, a subset of them.
    pub(crate) fn new(events: Arc<Events>, within: Vec<bool>, reads: Vec<EventId>, total: bool) -> Self {
        Self { events, within, reads, total, forced: Vec::new(), clocks: None, told: 0, before: 0 }
    }

    /// The approximate cost of the next call to `step`, in budget steps.
    pub(crate) fn cost(&self) -> u64 {
        let chains = self.events.chains.len();
        let cost = match self.clocks {
            None => self.within.iter().filter(|within| **within).count() * (8 + chains) / 64,
            Some(_) => AT_ONCE * (8 + chains) / 16,
        };
        cost as u64 + 1
    }

    /// Runs part of a round. Returns whether a round ended without forcing a new edge.
    pub(crate) fn step(&mut self) -> Result<bool, Contradiction> {
        let Some(clocks) = self.clocks.take() else {
            self.clocks = Some(Clocks::new(&self.events, &self.within, &self.forced)?);
            (self.told, self.before) = (0, self.forced.len());
            return Ok(false);
        };
        let end = (self.told + AT_ONCE).min(self.reads.len());
        self.learn(&clocks, self.told..end)?;
        self.told = end;
        let is_last = end == self.reads.len();
        if !is_last {
            self.clocks = Some(clocks);
        }
        Ok(is_last && self.forced.len() == self.before)
    }

    /// Adds the edges that all reads force, given these clocks. Returns whether none was new.
    pub(crate) fn learn_all(&mut self, clocks: &Clocks) -> Result<bool, Contradiction> {
        let before = self.forced.len();
        self.learn(clocks, 0..self.reads.len())?;
        Ok(self.forced.len() == before)
    }

    fn learn(&mut self, clocks: &Clocks, reads: Range<usize>) -> Result<(), Contradiction> {
        for read in &self.reads[reads] {
            hidden(&self.events, clocks, *read, &mut self.forced)?;
            if self.total {
                replaced(&self.events, clocks, *read, &mut self.forced);
            }
        }
        Ok(())
    }

    /// Checks that the edges forced in the first round form no cycle.
    pub(crate) fn is_order(&self) -> Result<(), Contradiction> {
        Clocks::new(&self.events, &self.within, &self.forced)?;
        Ok(())
    }
}

/// If a write precedes a read that returned another write's value, it also precedes that other write.
fn hidden(
    events: &Events,
    clocks: &Clocks,
    read: EventId,
    forced: &mut Vec<ForcedEdge>,
) -> Result<(), Contradiction> {
    if let Some(contradiction) = missed(events, clocks, read) {
        return Err(contradiction);
    }
    // With siblings, there is no way to know which of them overwrote an earlier value.
    let Source::Writes(sources) = &events.all[read].source else { return Ok(()) };
    let [source] = sources[..] else { return Ok(()) };
    for write in clocks.last_writes(read) {
        if write != source && !clocks.precedes(write, source) {
            forced.push(ForcedEdge { first: write, then: source, read, how: EdgeCause::Hidden });
        }
    }
    Ok(())
}

/// Returns a contradiction if a read returned only values that were already overwritten, or never written.
pub(crate) fn missed(events: &Events, clocks: &Clocks, read: EventId) -> Option<Contradiction> {
    let is_older = |write: &EventId| match &events.all[read].source {
        Source::Initial => true,
        Source::Writes(sources) => sources.iter().all(|source| clocks.precedes(*source, *write)),
        Source::Unread | Source::Nobody => false,
    };
    match events.all[read].source {
        Source::Nobody => Some(Contradiction::Nobody(read)),
        Source::Unread => None,
        _ => clocks.last_writes(read).find(is_older).map(|missed| Contradiction::Missed { read, missed }),
    }
}

/// In a total order, a read precedes the first write that overwrites the value it returned.
fn replaced(events: &Events, clocks: &Clocks, read: EventId, forced: &mut Vec<ForcedEdge>) {
    let replaces = |write: EventId| match &events.all[read].source {
        Source::Initial => true,
        Source::Writes(sources) => sources.iter().all(|source| clocks.precedes(*source, write)),
        Source::Unread | Source::Nobody => false,
    };
    let Some(chains) = events.writes.get(&events.all[read].key) else { return };
    for writes in chains.values() {
        let first = writes.partition_point(|write| !replaces(*write));
        let first = writes[first..].iter().copied().find(|write| *write != read);
        if let Some(write) = first.filter(|write| !clocks.precedes(read, *write)) {
            forced.push(ForcedEdge { first: read, then: write, read, how: EdgeCause::Replaced });
        }
    }
}
