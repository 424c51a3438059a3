//! Client operations and their outcomes, as protocol-neutral rows for any checker.

use std::rc::Rc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::bounded::signed_or_null;
use crate::encode::{Encode, Encoder};
use crate::id::{NodeId, ProcessId, Step};
use crate::limits;
use crate::time::SimTime;
use crate::written_form::WrittenOperation;

/// The effect of an operation on one key. The discriminants must not change, because they are part of the digest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Function {
    /// Return the value.
    Read,
    /// Replace the value.
    Write,
    /// Replace the value if it is the expected one (compare-and-set).
    Cas,
    /// Add a number: to a counter, or as an element to a set.
    Add,
    /// Remove an element from a set.
    Remove,
}

/// A value under a key. Keys start `Absent`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Value {
    /// Nothing was ever written.
    #[default]
    Absent,
    /// A number. The page displays small ones as letters.
    Number(i64),
}

/// A number, or null for a key that was never written.
impl Serialize for Value {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Absent => to.serialize_none(),
            Self::Number(number) => to.serialize_i64(*number),
        }
    }
}

impl<'de> Deserialize<'de> for Value {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let number = signed_or_null::<{ limits::NUMBER as i64 - 1 }, _>(from)?;
        Ok(number.map_or(Self::Absent, Self::Number))
    }
}

/// One request of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(from = "WrittenOperation", into = "WrittenOperation")]
pub struct Operation {
    /// The kind of operation.
    pub function: Function,
    /// The target key.
    pub key: u32,
    /// The value written, added or removed; `Absent` for a read.
    pub value: Value,
    /// Expected value of a compare-and-set; `Absent` otherwise.
    pub expected: Value,
    /// The number of replicas that must respond: R for a read, W for an update. If `None`, the protocol's
    /// parameters apply. Protocols without per-operation quorums ignore it.
    pub replicas: Option<u8>,
}

impl Operation {
    const fn new(function: Function, key: u32, value: Value) -> Self {
        Self { function, key, value, expected: Value::Absent, replicas: None }
    }

    /// A read of `key`.
    pub const fn read(key: u32) -> Self {
        Self::new(Function::Read, key, Value::Absent)
    }

    /// A write of `number` to `key`.
    pub const fn write(key: u32, number: i64) -> Self {
        Self::new(Function::Write, key, Value::Number(number))
    }

    /// Deletes a key: a write of [`Value::Absent`].
    pub const fn delete(key: u32) -> Self {
        Self::new(Function::Write, key, Value::Absent)
    }

    /// Whether this is a [`delete`](Self::delete).
    pub const fn is_delete(&self) -> bool {
        matches!((self.function, self.value), (Function::Write, Value::Absent))
    }

    /// A write of `number` to `key` if it holds `expected`.
    pub const fn cas(key: u32, expected: Value, number: i64) -> Self {
        Self { expected, ..Self::new(Function::Cas, key, Value::Number(number)) }
    }

    /// Adds `number` to the counter, or the set, under `key`.
    pub const fn add(key: u32, number: i64) -> Self {
        Self::new(Function::Add, key, Value::Number(number))
    }

    /// Removes `number` from the set under `key`.
    pub const fn remove(key: u32, number: i64) -> Self {
        Self::new(Function::Remove, key, Value::Number(number))
    }

    /// Whether the operation is read-only.
    pub const fn is_read(&self) -> bool {
        matches!(self.function, Function::Read)
    }

    /// Whether the operation replaces the value of its key.
    pub const fn overwrites(&self) -> bool {
        matches!(self.function, Function::Write | Function::Cas)
    }

    /// The same operation, completing once this many replicas have responded.
    pub const fn by_replicas(self, replicas: u8) -> Self {
        Self { replicas: Some(replicas), ..self }
    }
}

/// How an operation ended.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Outcome {
    /// The operation took effect. A read carries the value that it saw.
    Ok(Value),
    /// A successful read that saw several numbers, in ascending order: siblings, or the elements of a set.
    Many(Rc<[i64]>),
    /// The operation did not take effect and never will.
    Fail,
    /// Unknown: the operation may have taken effect, or may still do so. The process id is retired.
    Info,
}

impl Outcome {
    /// Whether this outcome leaves such an operation unserved. A compare-and-set that found a different value
    /// counts as served.
    pub fn is_failure(&self, asked: Function) -> bool {
        matches!(self, Self::Info) || (matches!(self, Self::Fail) && asked != Function::Cas)
    }
}

/// One client operation with its invocation and, once answered, its response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpRow {
    /// The logical process, never reused after [`Outcome::Info`].
    pub process: ProcessId,
    /// The client that runs the process.
    pub client: NodeId,
    /// The requested operation.
    pub operation: Operation,
    /// The event of the invocation.
    pub invoked: Moment,
    /// When a live server first received a message about the operation; `None` if none has. A request that no
    /// server received requires no response (Gilbert and Lynch 2002, §2.3).
    pub received: Option<Moment>,
    /// The event of the response, and the outcome; `None` while it is pending.
    pub returned: Option<(Moment, Outcome)>,
}

impl OpRow {
    /// The response as known after `step`. An operation that returns later is still pending at that step.
    pub fn returned_by(&self, step: Step) -> Option<(Moment, Outcome)> {
        self.returned.clone().filter(|(moment, _)| moment.step <= step)
    }

    /// When a live server first received the operation, as known after `step`.
    pub fn received_by(&self, step: Step) -> Option<Moment> {
        self.received.filter(|moment| moment.step <= step)
    }
}

/// An operation that was invoked later than requested, because its client was busy or an earlier attempt failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Deferred {
    /// The event that invoked it.
    pub invoked: Step,
    /// When it was first requested.
    pub wanted: SimTime,
    /// The event that invoked the previous attempt, if there was one.
    pub retry_of: Option<Step>,
}

/// A point in the run: an event and its virtual time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Moment {
    /// The event.
    pub step: Step,
    /// Its virtual time.
    pub time: SimTime,
}

impl Encode for Operation {
    /// The replica count is flagged in the function's byte and encoded only if set, so that operations
    /// without one keep the digests that predate this field.
    fn encode(&self, out: &mut Encoder) {
        let named = self.replicas.map_or(0, |_| NAMES_REPLICAS);
        (self.function as u8 | named).encode(out);
        self.key.encode(out);
        (self.value, self.expected).encode(out);
        if let Some(replicas) = self.replicas {
            replicas.encode(out);
        }
    }
}

const NAMES_REPLICAS: u8 = 0x80;

impl Encode for Value {
    fn encode(&self, out: &mut Encoder) {
        match self {
            Self::Absent => 0u8.encode(out),
            Self::Number(number) => (1u8, *number).encode(out),
        }
    }
}

impl Encode for Outcome {
    fn encode(&self, out: &mut Encoder) {
        match self {
            Self::Ok(value) => (0u8, *value).encode(out),
            Self::Fail => 1u8.encode(out),
            Self::Info => 2u8.encode(out),
            Self::Many(numbers) => {
                3u8.encode(out);
                numbers.iter().for_each(|number| number.encode(out));
            }
        }
    }
}
