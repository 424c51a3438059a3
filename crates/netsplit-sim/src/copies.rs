//! What the servers of a store hold, and which writes have taken the place of which. These are only facts: the
//! assessment of `netsplit-scenarios` decides from them whether a write is lost.

use crate::history::{Moment, Value};

/// What decides between two writes of a key that have taken effect on different servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Precedence {
    /// The leader's write prevails, and the other is discarded.
    Leader,
    /// The later timestamp wins, whether or not its writer knew of the other write.
    Timestamps,
    /// Tags or version vectors. A write gives way only to one that is ordered after it.
    Versions,
}

/// A value that a server has: in its store, in its log or as a hint, and on its disk if it is down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StoredCopy {
    /// Its key.
    pub key: u32,
    /// `Absent` is what a delete leaves.
    pub value: Value,
    /// Its timestamp or tag, if those are totally ordered. A copy never replaces one with a higher rank.
    pub rank: Option<i64>,
    /// Whether it is a log entry that its server has applied and then overwritten.
    pub is_overwritten: bool,
}

/// A handler's report that its server has given up a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GivenUp {
    /// The key.
    pub key: u32,
    /// That value.
    pub old: Value,
    /// The value in its place. `None` if the server leaves the key to others, as after a hinted handoff.
    pub new: Option<Value>,
}

/// One write has taken the place of another. Both are positions in the [history](crate::run::Run::history).
///
/// There are three occasions:
///
/// - A server replaces `old` with `new`.
/// - `new` writes the same value again, so that copies of the two cannot be told apart.
/// - `old` is acknowledged, or a server leaves it to others, while some server has `new` with at least its rank. That
///   server would ignore `old`, and so never replaces it. If no server has `old`, the rank does not matter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Replacement {
    /// When that happened.
    pub moment: Moment,
    /// The write that has given way.
    pub old: u32,
    /// The write in its place.
    pub new: u32,
}

/// The values among the copies of a key to which `value` would give way.
pub(crate) fn rivals(value: Value, copies: &[StoredCopy]) -> impl Iterator<Item = Value> {
    let own_rank = copies.iter().filter(|copy| copy.value == value).map(|copy| copy.rank).max();
    let prevails =
        move |copy: &&StoredCopy| own_rank.is_none_or(|own| copy.rank.is_some() && copy.rank >= own);
    copies.iter().filter(move |copy| copy.value != value).filter(prevails).map(|copy| copy.value)
}
