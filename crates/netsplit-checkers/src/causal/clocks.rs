//! Vector clocks over events: the happens-before relation given by session order, reads-from and forced edges.

use std::sync::Arc;

use super::events::{EventId, Events};

/// An ordering edge between two events that follows from neither session order nor reads-from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ForcedEdge {
    pub first: EventId,
    pub then: EventId,
    /// The read that forces the edge.
    pub read: EventId,
    pub how: EdgeCause,
}

/// How a read forces an edge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EdgeCause {
    /// `first` preceded the read, which returned the value that `then` wrote.
    Hidden,
    /// `first` is the read itself, and `then` overwrote the value that it returned.
    Replaced,
}

/// For each event, the number of events in each chain that precede or equal it.
pub(crate) struct Clocks {
    events: Arc<Events>,
    counts: Vec<u32>,
}

/// A cycle: each event precedes the next, and the last precedes the first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Cycle(pub Vec<EventId>);

impl Clocks {
    /// Computes the clocks of the events selected by `within` from session order, reads-from and the forced
    /// edges among them. Fails with a cycle if there is one.
    pub(crate) fn new(events: &Arc<Events>, within: &[bool], forced: &[ForcedEdge]) -> Result<Self, Cycle> {
        let before = Predecessors::new(events, forced);
        let order = order(&before, within)?;
        let width = events.chains.len();
        let mut counts = vec![0_u32; width * events.all.len()];
        let mut mine = vec![0; width];
        for event in order {
            mine.fill(0);
            for earlier in before.of(event).filter(|earlier| within[*earlier]) {
                let theirs = &counts[earlier * width..][..width];
                mine.iter_mut().zip(theirs).for_each(|(mine, theirs)| *mine = (*mine).max(*theirs));
            }
            mine[events.all[event].chain] = events.all[event].at;
            counts[event * width..][..width].copy_from_slice(&mine);
        }
        Ok(Self { events: events.clone(), counts })
    }

    /// The number of events in `chain` that precede or equal `event`.
    pub(crate) fn count(&self, event: EventId, chain: usize) -> u32 {
        self.counts[event * self.events.chains.len() + chain]
    }

    /// Whether `first` comes before `then`.
    pub(crate) fn precedes(&self, first: EventId, then: EventId) -> bool {
        let event = &self.events.all[first];
        first != then && self.count(then, event.chain) >= event.at
    }

    /// Flags the events that precede or equal `event`.
    pub(crate) fn past(&self, event: EventId) -> Vec<bool> {
        (0..self.events.all.len()).map(|other| other == event || self.precedes(other, event)).collect()
    }

    /// For each chain, the last write to the key of `event` that precedes `event`.
    pub(crate) fn last_writes(&self, event: EventId) -> impl Iterator<Item = EventId> {
        let chains = self.events.writes.get(&self.events.all[event].key).into_iter().flatten();
        chains.filter_map(move |(chain, writes)| {
            let count = self.count(event, *chain);
            let known = writes.partition_point(|write| self.events.all[*write].at <= count);
            writes[..known].iter().rev().copied().find(|write| *write != event)
        })
    }
}

/// The immediate predecessors of each event.
struct Predecessors<'a> {
    events: &'a Events,
    forced: Vec<Vec<EventId>>,
}

impl<'a> Predecessors<'a> {
    fn new(events: &'a Events, edges: &[ForcedEdge]) -> Self {
        let mut forced = vec![Vec::new(); events.all.len()];
        edges.iter().for_each(|edge| forced[edge.then].push(edge.first));
        Self { events, forced }
    }

    fn of(&self, event: EventId) -> impl Iterator<Item = EventId> {
        self.events.before(event).chain(self.forced[event].iter().copied())
    }
}

/// The state of an event in the depth-first traversal.
#[derive(Clone, Copy, PartialEq, Eq)]
enum VisitState {
    Not,
    Begun,
    Done,
}

/// Sorts the events topologically.
fn order(before: &Predecessors<'_>, within: &[bool]) -> Result<Vec<EventId>, Cycle> {
    let mut seen = vec![VisitState::Not; within.len()];
    let mut order = Vec::new();
    // The path back from an event. Each entry counts the predecessors visited so far.
    let mut way: Vec<(EventId, usize)> = Vec::new();
    for start in (0..within.len()).filter(|event| within[*event]) {
        if seen[start] == VisitState::Not {
            seen[start] = VisitState::Begun;
            way.push((start, 0));
        }
        while let Some((event, looked)) = way.last_mut() {
            let (event, next) = (*event, before.of(*event).nth(*looked));
            *looked += 1;
            match next {
                None => {
                    seen[event] = VisitState::Done;
                    order.push(event);
                    way.pop();
                }
                Some(earlier) if !within[earlier] || seen[earlier] == VisitState::Done => {}
                Some(earlier) if seen[earlier] == VisitState::Begun => return Err(circle(&way, earlier)),
                Some(earlier) => {
                    seen[earlier] = VisitState::Begun;
                    way.push((earlier, 0));
                }
            }
        }
    }
    Ok(order)
}

/// Extracts the cycle when the traversal reaches an event that is already on its path.
fn circle(way: &[(EventId, usize)], passed: EventId) -> Cycle {
    let start = way.iter().position(|(event, _)| *event == passed).unwrap_or(0);
    Cycle(way[start..].iter().rev().map(|(event, _)| *event).collect())
}
