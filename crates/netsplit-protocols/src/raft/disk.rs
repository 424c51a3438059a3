//! Persistent state on all servers (Figure 2): updated on stable storage before responding.

use std::sync::Arc;

use netsplit_sim::encode::{Encode, Encoder};
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::protocol;

use super::entry::Entries;
use super::log::Log;
use super::snapshot::Snapshot;
use super::types::{LogIndex, Term};

/// The state that a server stores on disk, which survives a restart.
#[derive(Clone, Debug, Default, Encode, Footprint)]
pub struct Disk {
    /// Latest term the server has seen; zero on first boot, never decreases.
    pub current_term: Term,
    /// The candidate that received this server's vote in `current_term`; set at most once per term.
    pub voted_for: Option<NodeId>,
    /// The log entries.
    pub log: Log,
}

/// One atomic write.
#[derive(Clone, Debug, Footprint)]
pub enum Write {
    /// Enters a term in which no vote has been cast yet.
    Term(Term),
    /// Casts the vote for the current term, or retracts it (only with a flaw).
    Vote(Option<NodeId>),
    /// Deletes the entry at this index and all that follow.
    TruncateFrom(LogIndex),
    /// Appends entries.
    Append(Entries),
    /// Stores a snapshot, and keeps this many of the entries that it covers.
    Snapshot(Arc<Snapshot>, u64),
}

impl protocol::Disk for Disk {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match write {
            Write::Term(term) => (self.current_term, self.voted_for) = (*term, None),
            Write::Vote(candidate) => self.voted_for = *candidate,
            Write::TruncateFrom(index) => self.log.truncate_from(*index),
            Write::Append(entries) => self.log.extend(entries),
            Write::Snapshot(snapshot, trailing) => self.log.compact(snapshot, *trailing),
        }
    }

    fn share_with(&mut self, other: &Self) {
        self.log.share_with(&other.log);
    }
}

/// The digests of stored links depend on these bytes, so no arm may change.
impl Encode for Write {
    fn encode(&self, out: &mut Encoder) {
        match self {
            Self::Term(term) => (0_u8, term).encode(out),
            Self::Vote(candidate) => (1_u8, candidate).encode(out),
            Self::TruncateFrom(index) => (2_u8, index).encode(out),
            Self::Append(entries) => (3_u8, entries).encode(out),
            Self::Snapshot(snapshot, trailing) => (u8::MAX, trailing, snapshot).encode(out),
        }
    }
}
