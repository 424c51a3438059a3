//! Sequential specifications of objects, against which histories are checked.

mod state;

pub use state::State;
pub(crate) use state::{show, text_of};

use crate::history::Request;

/// A kind of object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Model {
    /// Read and write.
    Register,
    /// A multi-value register: concurrent writes coexist as siblings until a client that has read them
    /// writes. Its contents depend on what each client had seen, so [`State`] treats it as a single-value
    /// register, and [`Consistency::Regular`] checks its actual semantics.
    ///
    /// [`Consistency::Regular`]: crate::verdict::Consistency::Regular
    Siblings,
    /// Read, write, and compare-and-set. A compare-and-set that found a different value has failed, and a
    /// failed operation has no effect.
    CasRegister,
    /// Get, put and append on strings. A missing key reads as the empty string.
    KeyValue,
    /// Add a number, or read the sum, which starts at 0.
    Counter,
    /// Add and remove numbers, or read all. Adding a present element or removing an absent one has no effect.
    Set,
    /// Enqueue at the back, dequeue from the front. Dequeuing from an empty queue returns nothing.
    Queue,
    /// Any client may acquire it while it is free, and release it while it is held.
    Mutex,
}

impl Model {
    /// All models.
    pub const EVERY: &[Self] = &[
        Self::Register,
        Self::Siblings,
        Self::CasRegister,
        Self::KeyValue,
        Self::Counter,
        Self::Set,
        Self::Queue,
        Self::Mutex,
    ];

    /// The corresponding single-value model.
    pub(crate) fn of_one_value(self) -> Self {
        if self == Self::Siblings { Self::Register } else { self }
    }

    /// The name used in documents and on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Self::Register => "register",
            Self::Siblings => "siblings",
            Self::CasRegister => "cas-register",
            Self::KeyValue => "key-value",
            Self::Counter => "counter",
            Self::Set => "set",
            Self::Queue => "queue",
            Self::Mutex => "mutex",
        }
    }

    /// Looks up a model by name.
    pub fn named(name: &str) -> Option<Self> {
        Self::EVERY.iter().copied().find(|model| model.name() == name)
    }

    /// Whether the model supports a request. An unsupported request can never have been answered, so
    /// importers check this first.
    pub fn has(self, request: &Request) -> bool {
        match self {
            Self::Register | Self::Siblings => matches!(request, Request::Read | Request::Write(_)),
            Self::CasRegister => matches!(request, Request::Read | Request::Write(_) | Request::Cas { .. }),
            Self::KeyValue => matches!(request, Request::Read | Request::Write(_) | Request::Append(_)),
            Self::Counter => matches!(request, Request::Read | Request::Add(_)),
            Self::Set => matches!(request, Request::Read | Request::Add(_) | Request::Remove(_)),
            Self::Queue => matches!(request, Request::Enqueue(_) | Request::Dequeue),
            Self::Mutex => matches!(request, Request::Acquire | Request::Release),
        }
    }
}
