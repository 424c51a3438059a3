//! Checks causal consistency of histories with distinct written values in polynomial time, using the bad
//! patterns of Bouajjani, Enea, Guerraoui and Hamza, "On verifying causal consistency" (POPL 2017).
//!
//! Unqualified, "causal" means **causal memory** (CM; Ahamad et al. 1995): each process sees all writes and
//! its own reads in a single order that respects causality. Processes may order concurrent writes
//! differently, but no process ever changes its order. CM is implied by sequential consistency and implies
//! the four session guarantees ([`crate::session`]). The paper's other two variants are [`Variant::Weak`] and
//! [`Variant::Convergence`].
//!
//! Keys start as [`Absent`](crate::history::Value::Absent). A write of unknown outcome took effect if its
//! value was read, possibly after later operations of its session. Otherwise it is omitted, which explains at
//! least as much. A compare-and-set that took effect is a read of its expected value plus a write. A read
//! that returns siblings reads each of them, and is valid if at least one had not been overwritten. The
//! history is checked as a whole: unlike linearizability, causal consistency is not local.

mod clocks;
mod events;
mod narrowing;
mod proof;
mod saturate;
mod search;

pub(crate) use clocks::{Clocks, Cycle, ForcedEdge};
pub(crate) use events::{
    Event, EventId, Events, Source, UnsupportedHistory, answers, happened, left, rank_after,
};
pub(crate) use narrowing::Narrowing;
pub(crate) use proof::Proof;
pub(crate) use saturate::{Contradiction, Saturation, missed};
pub use search::Causality;

/// A variant of causal consistency.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Variant {
    /// CC: each response is explained by some order of its causal past. A process may change its view of the
    /// order of concurrent writes.
    Weak,
    /// CM, causal memory: one order explains all responses of a process.
    #[default]
    Memory,
    /// CCv, causal convergence: all processes share one order of the writes, as with last-writer-wins. It is
    /// incomparable with causal memory.
    Convergence,
}
