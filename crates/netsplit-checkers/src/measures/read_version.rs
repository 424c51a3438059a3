//! The one definition of a stale read: before it began, a write was acknowledged that began after the acknowledgement
//! of the version that it returned. If two writes overlapped, their order is unknown, and neither counts as newer.

use crate::history::Time;

/// A write that has not been refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Write {
    /// When it began.
    pub called: Time,
    /// When it was acknowledged, if it has been.
    pub acknowledged: Option<Time>,
}

/// The version that a read returned, by when it was acknowledged. Greater means fresher.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReadVersion {
    /// The key's state before any write.
    Initial,
    /// A write that was acknowledged at this time.
    Acknowledged(Time),
    /// A write that may take effect at any time.
    Unacknowledged,
}

impl ReadVersion {
    /// The freshest version that a read may have seen, if it `returned` at this time. `sources` are the writes of
    /// its values, and `is_empty` says that it found none. `None` if nobody wrote what it read.
    pub fn of(sources: impl Iterator<Item = Write>, is_empty: bool, returned: Time) -> Option<Self> {
        let begun = sources.filter(|write| write.called <= returned);
        let versions = begun.map(|write| write.acknowledged.map_or(Self::Unacknowledged, Self::Acknowledged));
        versions.chain(is_empty.then_some(Self::Initial)).max()
    }

    /// Whether it was acknowledged before this time.
    pub(super) fn precedes(self, time: Time) -> bool {
        self < Self::Acknowledged(time)
    }

    /// Whether this write had replaced it when the read was `called`.
    pub fn is_replaced_by(self, write: Write, called: Time) -> bool {
        self.precedes(write.called) && write.acknowledged.is_some_and(|at| at < called)
    }
}
