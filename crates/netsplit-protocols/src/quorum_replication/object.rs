//! §4.4: the versions stored under a key, and how two replicas' versions are reconciled.

use netsplit_sim::clock::LocalTime;
use netsplit_sim::copies::Precedence;
use netsplit_sim::describe::value_arg;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::{Outcome, Value};
use netsplit_sim::time::SimDuration;

use crate::kit::params::choices;
use crate::version_vector::{Cell, Dot, Siblings, Version, VersionVector};

/// A written value and its timestamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Footprint)]
pub struct Stored {
    /// The time on the coordinator's clock, which may be wrong.
    pub at: LocalTime,
    /// The value.
    pub number: i64,
}

/// The versions of a key.
pub type Object = Siblings<Stored>;

choices! {
    /// How divergent versions are merged into one object.
    pub enum Reconciliation {
        Siblings = "siblings",
            "By version vectors: older versions are dropped, and concurrent ones remain as siblings until a \
             client reads them and then writes.";
        LastWriterWins = "last_writer_wins",
            "By timestamps from the coordinators' clocks: the latest wins, even if a clock is wrong.";
    }
}

impl Reconciliation {
    pub(super) fn precedence(self) -> Precedence {
        match self {
            Self::Siblings => Precedence::Versions,
            Self::LastWriterWins => Precedence::Timestamps,
        }
    }

    /// Merges two replicas' versions.
    pub fn join(self, own: &Object, other: &Object) -> Object {
        match self {
            Self::Siblings => own.merge(other),
            Self::LastWriterWins if rank(other) > rank(own) => other.clone(),
            Self::LastWriterWins => own.clone(),
        }
    }

    /// Returns whether `other` contains nothing that is new to `own`.
    pub fn covers(self, own: &Object, other: &Object) -> bool {
        match self {
            Self::Siblings => own.covers(other),
            Self::LastWriterWins => rank(own) >= rank(other),
        }
    }

    /// The coordinator's object after a write by a client that had seen `context`.
    pub fn write(self, own: &Object, context: &VersionVector, dot: Dot, stored: Stored) -> Object {
        match self {
            Self::Siblings => own.write(context, dot, stored),
            Self::LastWriterWins => {
                Object::single(Version { dot, past: VersionVector::default(), value: stored })
            }
        }
    }
}

/// An object's rank under last-writer-wins. At equal timestamps a tombstone wins (Cassandra's Cells.java).
pub(super) type Rank = Option<(LocalTime, Cell, i64, Dot)>;

pub(super) fn rank(object: &Object) -> Rank {
    let (cell, versions) = (object.cell(), object.versions().iter());
    versions
        .map(|Version { dot, value, .. }| {
            (value.at, cell, if cell == Cell::Valued { value.number } else { 0 }, *dot)
        })
        .max()
}

pub(super) fn is_tombstone(object: &Object) -> bool {
    object.cell() == Cell::Tombstone
}

/// The time since the latest version was written, by this clock.
pub(super) fn age(object: &Object, now: LocalTime) -> SimDuration {
    rank(object).map_or(SimDuration::ZERO, |(at, ..)| now.since(at))
}

/// The versions that a reader sees.
fn live(object: &Object) -> &[Version<Stored>] {
    if is_tombstone(object) { &[] } else { object.versions() }
}

/// The first value, as the argument of a note.
pub(super) fn noted(object: &Object) -> u64 {
    value_arg(live(object).first().map_or(Value::Absent, |version| Value::Number(version.value.number)))
}

/// The values of all siblings, in ascending order.
pub(super) fn numbers(object: &Object) -> Vec<i64> {
    let mut numbers: Vec<i64> = live(object).iter().map(|version| version.value.number).collect();
    tiny_sort::stable::sort(&mut numbers);
    numbers
}

/// The outcome for a client that reads this object.
pub(super) fn outcome(object: &Object) -> Outcome {
    match live(object) {
        [] => Outcome::Ok(Value::Absent),
        [only] => Outcome::Ok(Value::Number(only.value.number)),
        _ => Outcome::Many(numbers(object).into()),
    }
}
