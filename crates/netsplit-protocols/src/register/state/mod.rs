//! The state that a replica stores under one key. Every kind of state can be joined with another of its kind.
//! Joining is commutative, associative and idempotent, so replicas that received the same updates are equal,
//! regardless of order and repetition. The designs differ in how many replicas they wait for, and in which
//! state wins.

mod counter;
mod or_set;

use std::rc::Rc;

use netsplit_sim::copies::Precedence;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::{Function, Value};

use super::types::{Place, Stamp, Tag, View};
use crate::version_vector::Siblings;

pub use counter::{Counter, Tally};
pub use or_set::OrSet;

/// The state of a key.
#[derive(Clone, Debug, PartialEq, Eq, Footprint, Encode)]
pub enum State {
    /// The value with the highest tag (Lynch and Shvartsman 1997).
    Tagged(Tagged),
    /// The value with the latest timestamp: the last writer wins.
    Stamped(Stamped),
    /// All concurrent values: none was written by a client that had seen another of them.
    Siblings(Siblings<i64>),
    /// A counter that tracks the updates made through each server.
    Counter(Rc<Counter>),
    /// A set in which an addition wins over a removal that had not seen it.
    Set(Rc<OrSet>),
    /// A value numbered by the primary of a view.
    Numbered(Numbered),
}

/// The kind of state that a run's keys have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// [`State::Tagged`].
    Tagged,
    /// [`State::Stamped`].
    Stamped,
    /// [`State::Siblings`].
    Siblings,
    /// [`State::Counter`].
    Counter,
    /// [`State::Set`].
    Set,
    /// [`State::Numbered`].
    Numbered,
}

/// A value and its tag.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub struct Tagged {
    /// Never decreases on a replica.
    pub tag: Tag,
    /// The value written with this tag.
    pub value: Value,
}

/// A value and its timestamp.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub struct Stamped {
    /// `None` before the first write; never decreases on a replica.
    pub stamp: Option<Stamp>,
    /// The value written at that time.
    pub value: Value,
}

/// A value and its position in the primaries' write order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub struct Numbered {
    /// The view in which the value was written.
    pub view: View,
    /// The number of the write within its view, starting at one; zero before the first write.
    pub number: u64,
    /// The written value.
    pub value: Value,
}

/// The result of reading a state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reading {
    /// One value, or none yet.
    One(Value),
    /// Several numbers in ascending order.
    Many(Rc<[i64]>),
}

impl Kind {
    /// What decides between two writes. Counters and sets have none.
    pub(super) fn precedence(self) -> Option<Precedence> {
        match self {
            Self::Tagged | Self::Siblings => Some(Precedence::Versions),
            Self::Stamped => Some(Precedence::Timestamps),
            Self::Numbered => Some(Precedence::Leader),
            Self::Counter | Self::Set => None,
        }
    }

    /// Whether keys of this kind support the function. A compare-and-set solves consensus, which registers
    /// cannot (Herlihy 1991); a primary can, since it decides alone.
    pub fn supports(self, function: Function) -> bool {
        match function {
            Function::Read => true,
            Function::Write => !matches!(self, Self::Counter | Self::Set),
            Function::Cas => self == Self::Numbered,
            Function::Add => matches!(self, Self::Counter | Self::Set),
            Function::Remove => self == Self::Set,
        }
    }
}

impl State {
    /// The state before the first update.
    pub fn empty(kind: Kind) -> Self {
        match kind {
            Kind::Tagged => Self::Tagged(Tagged::default()),
            Kind::Stamped => Self::Stamped(Stamped::default()),
            Kind::Siblings => Self::Siblings(Siblings::default()),
            Kind::Counter => Self::Counter(Rc::default()),
            Kind::Set => Self::Set(Rc::default()),
            Kind::Numbered => Self::Numbered(Numbered::default()),
        }
    }

    /// Whether this state already includes or supersedes the other.
    pub fn covers(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Tagged(own), Self::Tagged(other)) => own.tag >= other.tag,
            (Self::Stamped(own), Self::Stamped(other)) => own.stamp >= other.stamp,
            (Self::Siblings(own), Self::Siblings(other)) => own.covers(other),
            (Self::Counter(own), Self::Counter(other)) => own.covers(other),
            (Self::Set(own), Self::Set(other)) => own.covers(other),
            (Self::Numbered(own), Self::Numbered(other)) => own.place() >= other.place(),
            _ => unreachable!("all states in a run are of the same kind"),
        }
    }

    /// The state of a replica that has received both.
    #[must_use]
    pub fn join(&self, other: &Self) -> Self {
        match (self, other) {
            _ if self.covers(other) => self.clone(),
            (Self::Siblings(own), Self::Siblings(other)) => Self::Siblings(own.merge(other)),
            (Self::Counter(own), Self::Counter(other)) => Self::Counter(Rc::new(own.join(other))),
            (Self::Set(own), Self::Set(other)) => Self::Set(Rc::new(own.join(other))),
            _ => other.clone(),
        }
    }

    /// The result of a read.
    pub fn reading(&self) -> Reading {
        match self {
            Self::Tagged(tagged) => Reading::One(tagged.value),
            Self::Stamped(stamped) => Reading::One(stamped.value),
            Self::Numbered(numbered) => Reading::One(numbered.value),
            Self::Counter(counter) => Reading::One(Value::Number(counter.total())),
            Self::Set(set) => Reading::Many(set.elements().into()),
            Self::Siblings(siblings) => match siblings.versions() {
                [] => Reading::One(Value::Absent),
                [only] => Reading::One(Value::Number(only.value)),
                several => {
                    let mut values: Vec<i64> = several.iter().map(|version| version.value).collect();
                    tiny_sort::stable::sort(&mut values);
                    Reading::Many(values.into())
                }
            },
        }
    }

    /// The numbers a reader sees, in ascending order.
    pub fn numbers(&self) -> Vec<i64> {
        match self.reading() {
            Reading::One(Value::Absent) => Vec::new(),
            Reading::One(Value::Number(number)) => vec![number],
            Reading::Many(numbers) => numbers.to_vec(),
        }
    }

    /// The tag, if this is a tagged value.
    pub fn tag(&self) -> Option<Tag> {
        match self {
            Self::Tagged(tagged) => Some(tagged.tag),
            _ => None,
        }
    }

    /// The number of its tag, or the time of its timestamp.
    pub(super) fn rank(&self) -> Option<i64> {
        match self {
            Self::Tagged(tagged) => i64::try_from(tagged.tag.number).ok(),
            Self::Stamped(stamped) => stamped.stamp.map(|stamp| stamp.time.0),
            Self::Siblings(_) | Self::Counter(_) | Self::Set(_) | Self::Numbered(_) => None,
        }
    }

    /// Bytes on the wire: 8 per number.
    pub fn wire_size(&self) -> u32 {
        match self {
            Self::Tagged(_) => 32,
            Self::Stamped(_) | Self::Numbered(_) => 24,
            Self::Counter(counter) => 16 * counter.tallies().len() as u32,
            Self::Set(set) => set.wire_size(),
            Self::Siblings(siblings) => {
                let sizes = siblings.versions().iter().map(|version| 20 + 12 * version.past.entries().len());
                sizes.sum::<usize>() as u32
            }
        }
    }
}

impl Numbered {
    /// The write's position in the order across all primaries.
    pub fn place(self) -> Place {
        Place { view: self.view, number: self.number }
    }
}

#[cfg(test)]
mod tests;
