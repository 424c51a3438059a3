//! What clients observed: operations, each with the interval in which it must have taken effect.

use std::sync::Arc;

use thiserror::Error;

/// A logical process. It has at most one operation in flight, and never reappears after an operation of
/// unknown outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Process(pub u32);

/// A key of the store. Key names are left to the producer of the history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(pub u32);

/// A point in real time, in the history's own unit. Intervals are closed: if one process calls at the exact
/// time at which another returns, the two operations overlap. Within a process, row order applies even at
/// equal times.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Time(pub u64);

/// A value that is stored, written or read.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Value {
    /// Nothing was ever written.
    #[default]
    Absent,
    /// A number.
    Number(i64),
    /// A string, as held by key-value stores that support append.
    Text(Arc<str>),
    /// Several numbers in ascending order: the elements of a set, or the siblings that a read returned.
    Many(Arc<[i64]>),
}

/// The requested operation.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Request {
    /// Return the value.
    Read,
    /// Replace the value.
    Write(Value),
    /// Replace the value if it is the expected one, else fail.
    Cas {
        /// The expected value.
        expected: Value,
        /// The new value.
        new: Value,
    },
    /// Append to the string.
    Append(Arc<str>),
    /// Add a number to a counter, or an element to a set.
    Add(i64),
    /// Remove an element from a set.
    Remove(i64),
    /// Add to the back of a queue.
    Enqueue(Value),
    /// Remove from the front of a queue.
    Dequeue,
    /// Acquire a mutex.
    Acquire,
    /// Release a mutex.
    Release,
}

/// How an operation ended.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Outcome {
    /// The operation took effect and returned this value. `None` if it returns nothing, or if the value was
    /// not recorded, which every model accepts.
    Ok(Option<Value>),
    /// The operation did not take effect and never will.
    Fail,
    /// Unknown: the operation may have taken effect, or may still do so.
    Info,
}

/// One operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// The calling process.
    pub process: Process,
    /// The key operated on.
    pub key: Key,
    /// The request.
    pub request: Request,
    /// The time of the call.
    pub called: Time,
    /// The completion time and outcome. `None` while pending, which is treated like [`Outcome::Info`].
    pub returned: Option<(Time, Outcome)>,
}

impl Operation {
    /// Whether it is an answered read whose result was not recorded. It fits any state, so it shows nothing.
    pub(crate) fn is_unchecked_read(&self) -> bool {
        matches!(self.request, Request::Read | Request::Dequeue)
            && matches!(self.returned, Some((_, Outcome::Ok(None))))
    }

    /// Whether the calling process knows the outcome.
    pub(crate) fn is_answered(&self) -> bool {
        matches!(self.returned, Some((_, Outcome::Ok(_) | Outcome::Fail)))
    }
}

/// The index of an operation in its history. A history preserves the input order, so its producer can use the
/// same index.
pub type Row = usize;

/// A well-formed history.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    operations: Vec<Operation>,
}

/// Why a list of operations is not a well-formed history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum NotAHistory {
    /// An operation ends before it starts.
    #[error("operation {} ends before it starts", _0 + 1)]
    EndsBeforeItBegins(Row),
    /// A process has two operations in flight.
    #[error("operation {} of process {} starts before operation {} of the same process has ended", row + 1, process.0, other + 1)]
    Overlaps {
        /// The later operation.
        row: Row,
        /// The operation still in flight.
        other: Row,
        /// The process.
        process: Process,
    },
    /// A process continues after an operation of unknown outcome.
    #[error("operation {} belongs to process {}, which ended with operation {}: its outcome is unknown, \
             so later operations need a new process", row + 1, process.0, other + 1)]
    Reappears {
        /// The later operation.
        row: Row,
        /// The operation of unknown outcome.
        other: Row,
        /// The process.
        process: Process,
    },
}

impl History {
    /// Checks that the operations of each process are sequential in the order given, and that none follows an
    /// operation of unknown outcome.
    pub fn new(operations: Vec<Operation>) -> Result<Self, NotAHistory> {
        let mut last = std::collections::BTreeMap::<Process, Row>::new();
        for (row, operation) in operations.iter().enumerate() {
            if operation.returned.as_ref().is_some_and(|(time, _)| *time < operation.called) {
                return Err(NotAHistory::EndsBeforeItBegins(row));
            }
            let process = operation.process;
            if let Some(other) = last.insert(process, row) {
                match &operations[other].returned {
                    Some((_, Outcome::Info)) => return Err(NotAHistory::Reappears { row, other, process }),
                    Some((end, _)) if *end <= operation.called => {}
                    _ => return Err(NotAHistory::Overlaps { row, other, process }),
                }
            }
        }
        Ok(Self { operations })
    }

    /// The operations, in the order given.
    pub fn operations(&self) -> &[Operation] {
        &self.operations
    }
}
