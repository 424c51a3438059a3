//! Lost acknowledged writes: the fate of each write that was confirmed to its client.
//!
//! A write may legitimately disappear if a later one superseded it: one that was called after it ended, or
//! that causally follows it. Given two concurrent writes, a single-value store must drop one. To the client
//! whose write lost the tie this looks like any other loss, but real-time order was not violated. Every other
//! missing write is lost.

use netsplit_words::say;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::causal::{Clocks, EventId, Events, answers, happened, left};
use crate::convergence::Replica;
use crate::history::{History, Key, Operation, Row, Value};
use crate::session::Sessions;
use crate::verdict::Order;
use crate::words::{self, Names};

/// The final values of each key: every value that a replica holds or that a final read returned. Keys that
/// are not listed are not checked.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Finals(pub BTreeMap<Key, BTreeSet<Value>>);

/// The fate of an acknowledged write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum WriteFate {
    /// The write's value is among the final values.
    Stands,
    /// A later write replaced it.
    Superseded {
        /// The later write.
        by: Row,
    },
    /// A concurrent write won.
    LostATie {
        /// The winning write.
        to: Row,
    },
    /// The write is gone although no later or concurrent write explains that, or although it should have won
    /// against the concurrent one.
    Lost {
        /// The write that survives in its place, if any.
        stands: Option<Row>,
    },
    /// The write was gone already when a later one was called. Final values cannot show this, so [`fates`] calls such
    /// a write superseded.
    LostBefore {
        /// The later write.
        next: Row,
    },
}

impl WriteFate {
    /// Whether no other write explains why this one is gone.
    pub const fn is_loss(self) -> bool {
        matches!(self, Self::Lost { .. } | Self::LostBefore { .. })
    }
}

/// The number of acknowledged writes with each fate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Count {
    /// Writes that survive.
    pub stand: u64,
    /// Writes replaced by a later one.
    pub superseded: u64,
    /// Writes that lost to a concurrent one.
    pub lost_ties: u64,
    /// Lost writes.
    pub lost: u64,
}

impl Finals {
    /// The values that the replicas hold for each key of the history.
    pub fn of_replicas(history: &History, replicas: &[Replica]) -> Self {
        let keys = history.operations().iter().map(|operation| operation.key);
        let held = |key: Key| replicas.iter().flat_map(move |replica| shown(replica.get(&key)));
        Self(keys.map(|key| (key, held(key).collect())).collect())
    }
}

/// Expands a value into its siblings.
fn shown(value: Option<&Value>) -> Vec<Value> {
    match value {
        Some(Value::Many(siblings)) => siblings.iter().map(|sibling| Value::Number(*sibling)).collect(),
        value => vec![value.cloned().unwrap_or_default()],
    }
}

/// The fate of each acknowledged write and compare-and-set, in row order. `order`, if known, is the store's
/// last-writer-wins order, which determines the write that should win a tie.
pub fn fates(history: &History, finals: &Finals, order: Option<&Order>) -> Vec<(Row, WriteFate)> {
    let judged = LossAnalysis::new(history, finals, order);
    let operations = history.operations().iter().enumerate();
    let acknowledged = operations.filter(|(_, operation)| happened(operation) && left(operation).is_some());
    acknowledged.filter_map(|(row, operation)| Some((row, judged.fate(row, operation)?))).collect()
}

struct LossAnalysis<'a> {
    history: &'a History,
    finals: &'a Finals,
    /// The position of each row in the store's order.
    places: BTreeMap<Row, usize>,
    causes: Option<Causes>,
    /// For each key, the writes known to have taken effect.
    writes: BTreeMap<Key, Vec<Row>>,
}

/// The causal order, where it can be inferred from the values.
struct Causes {
    events: BTreeMap<Row, EventId>,
    clocks: Clocks,
}

impl Causes {
    fn of(history: &History) -> Option<Self> {
        let events = Arc::new(Events::new(history, &Sessions::default(), &answers(history)).ok()?);
        let clocks = Clocks::new(&events, &vec![true; events.all.len()], &[]).ok()?;
        let mut by_row = BTreeMap::new();
        by_row.extend(events.all.iter().zip(0..).map(|(event, id)| (event.row, id)));
        Some(Self { events: by_row, clocks })
    }

    fn precedes(&self, first: Row, then: Row) -> bool {
        let events = self.events.get(&first).zip(self.events.get(&then));
        events.is_some_and(|(first, then)| self.clocks.precedes(*first, *then))
    }
}

impl<'a> LossAnalysis<'a> {
    fn new(history: &'a History, finals: &'a Finals, order: Option<&Order>) -> Self {
        let causes = Causes::of(history);
        let mut writes = BTreeMap::<Key, Vec<Row>>::new();
        for (row, operation) in history.operations().iter().enumerate() {
            let Some(value) = left(operation) else { continue };
            let stands = finals.0.get(&operation.key).is_some_and(|values| values.contains(value));
            let read = causes.as_ref().is_some_and(|causes| causes.events.contains_key(&row));
            if stands || happened(operation) || read {
                writes.entry(operation.key).or_default().push(row);
            }
        }
        // Collecting would add a sort to the page.
        let mut places = BTreeMap::new();
        places.extend(order.into_iter().flat_map(|order| order.0.iter().copied().zip(0..)));
        Self { history, finals, places, causes, writes }
    }

    fn fate(&self, row: Row, write: &Operation) -> Option<WriteFate> {
        let finals = self.finals.0.get(&write.key)?;
        let value = left(write)?;
        if finals.contains(value) {
            return Some(WriteFate::Stands);
        }
        let others =
            || self.writes.get(&write.key).into_iter().flatten().copied().filter(|other| *other != row);
        let stands = |other: &Row| {
            left(&self.history.operations()[*other]).is_some_and(|value| finals.contains(value))
        };
        let later = |other: &Row| self.precedes(row, *other);
        if let Some(by) = others().filter(stands).find(later).or_else(|| others().find(later)) {
            return Some(WriteFate::Superseded { by });
        }
        let won = others()
            .filter(stands)
            .find(|other| !self.precedes(*other, row) && self.ordered(*other, row).unwrap_or(true));
        Some(match won {
            Some(to) => WriteFate::LostATie { to },
            None => WriteFate::Lost { stands: others().find(stands) },
        })
    }

    /// Whether `first` ended before `then` was called, or causally precedes it.
    fn precedes(&self, first: Row, then: Row) -> bool {
        let (one, other) = (&self.history.operations()[first], &self.history.operations()[then]);
        let ended = happened(one) && one.returned.as_ref().is_some_and(|(end, _)| *end < other.called);
        ended || self.causes.as_ref().is_some_and(|causes| causes.precedes(first, then))
    }

    /// Whether `winner` beats `loser` in the store's order.
    fn ordered(&self, winner: Row, loser: Row) -> Option<bool> {
        Some(self.places.get(&loser)? < self.places.get(&winner)?)
    }
}

impl Count {
    /// Counts fates.
    pub fn of(fates: &[(Row, WriteFate)]) -> Self {
        let mut count = Self::default();
        for (_, fate) in fates {
            match fate {
                WriteFate::Stands => count.stand += 1,
                WriteFate::Superseded { .. } => count.superseded += 1,
                WriteFate::LostATie { .. } => count.lost_ties += 1,
                WriteFate::Lost { .. } | WriteFate::LostBefore { .. } => count.lost += 1,
            }
        }
        count
    }

    /// Adds the counts of another run.
    pub fn merge(&mut self, other: &Self) {
        self.stand += other.stand;
        self.superseded += other.superseded;
        self.lost_ties += other.lost_ties;
        self.lost += other.lost;
    }

    /// Describes the counts: "5 acknowledged writes: 2 stand, 1 superseded, 1 lost a tie, 1 lost".
    pub fn sentence(&self) -> String {
        let Self { stand, superseded, lost_ties, lost } = self;
        let all = stand + superseded + lost_ties + lost;
        say!(
            "{all, plural, one {# acknowledged write} other {# acknowledged writes}}: {stand, plural, one {# \
             survives} other {# survive}}, {superseded} superseded, {ties, plural, one {# lost a tie} other {# \
             lost ties}}, {lost} lost",
            all,
            stand,
            superseded,
            ties = lost_ties,
            lost
        )
    }
}

/// Describes the fate of one write in a sentence.
pub fn sentence(names: &dyn Names, history: &History, row: Row, fate: WriteFate) -> String {
    let write = words::operation(names, history, row);
    let name = |row: Row| words::operation(names, history, row);
    match fate {
        WriteFate::Stands => say!("{write} survives", write),
        WriteFate::Superseded { by } => say!("{write} was superseded by {other}", write, other = name(by)),
        WriteFate::LostATie { to } => {
            let winner = name(to);
            say!("{write} was acknowledged but lost a tie to {winner}, which was concurrent", write, winner)
        }
        WriteFate::Lost { stands: Some(other) } => {
            let other = name(other);
            say!("{write} was acknowledged but lost: {other} survives, though it is not newer", write, other)
        }
        WriteFate::Lost { stands: None } => {
            say!("{write} was acknowledged but lost: no other write took its place", write)
        }
        WriteFate::LostBefore { next } => {
            say!(
                "{write} was acknowledged but lost: no server had it before {other}",
                write,
                other = name(next)
            )
        }
    }
}
