//! §4.4: the versions stored under a key, and how two replicas' versions are reconciled.

use netsplit_sim::clock::LocalTime;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::{Outcome, Value};

use crate::kit::params::choices;
use crate::version_vector::{Dot, Siblings, Version, VersionVector};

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

/// An object's rank under last-writer-wins. Equal timestamps are ordered by dot.
fn rank(object: &Object) -> Option<(LocalTime, Dot)> {
    object.versions().iter().map(|version| (version.value.at, version.dot)).max()
}

/// The values of all siblings, in ascending order.
pub fn numbers(object: &Object) -> Vec<i64> {
    let mut numbers: Vec<i64> = object.versions().iter().map(|version| version.value.number).collect();
    numbers.sort_unstable();
    numbers
}

/// The outcome for a client that reads this object.
pub fn outcome(object: &Object) -> Outcome {
    match object.versions() {
        [] => Outcome::Ok(Value::Absent),
        [only] => Outcome::Ok(Value::Number(only.value.number)),
        _ => Outcome::Many(numbers(object).into()),
    }
}
