//! Session guarantees (Terry et al., PDIS 1994): what a client that moves between servers may rely on.
//!
//! The paper defines them in terms of servers. Here they are checked against what clients observed, in
//! histories with distinct written values, and only definite violations are reported. A value is *older* than
//! another if the other's writer could have known of it. Of two causally unrelated writes, either may win,
//! even if one ended long before the other: that is the concern of linearizability and of
//! [`Staleness`](crate::measures::Staleness).
//!
//! This differs from the paper in one respect. A server that applies two writes of a session out of order
//! violates monotonic writes, but the session only observes that it does not read its last write, and other
//! sessions observe that a value reappears. On a single key, such histories therefore violate read your
//! writes or monotonic reads. Monotonic writes and writes follow reads are checked across keys: a client sees
//! the later write and then fails to see the earlier one. This is indistinguishable from its second read
//! reaching a server that had neither write, which violates monotonic reads in the paper's sense.

mod follows;
mod judge;
mod rules;

use std::collections::BTreeMap;

use crate::history::{History, Process, Row};

pub use judge::SessionSearch;

/// One of the four session guarantees.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Guarantee {
    /// A read returns nothing older than what the session has written.
    ReadYourWrites,
    /// A read returns nothing older than what the session has read, and no value that was replaced between
    /// two of the session's reads.
    MonotonicReads,
    /// A session that has seen a write reads nothing older than the earlier writes of the writer's session.
    MonotonicWrites,
    /// A session that has seen a write reads nothing older than the writes that the writer's session had read
    /// before it, or the writes that those followed.
    WritesFollowReads,
}

/// A client that keeps state across operations. Its process changes after each operation of unknown outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Session(pub u32);

/// Maps each process to its session. An unlisted process forms its own session with the same number, so list
/// either all processes or none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sessions(pub BTreeMap<Process, Session>);

impl Sessions {
    /// The session of a process.
    pub fn of(&self, process: Process) -> Session {
        self.0.get(&process).copied().unwrap_or(Session(process.0))
    }

    /// The rows of each session, in call order.
    pub fn rows(&self, history: &History) -> Vec<Vec<Row>> {
        let mut sessions = BTreeMap::<Session, Vec<Row>>::new();
        for (row, operation) in history.operations().iter().enumerate() {
            sessions.entry(self.of(operation.process)).or_default().push(row);
        }
        let mut sessions: Vec<_> = sessions.into_values().collect();
        for rows in &mut sessions {
            tiny_sort::stable::sort_by_key(rows, |row| (history.operations()[*row].called, *row));
        }
        sessions
    }
}
