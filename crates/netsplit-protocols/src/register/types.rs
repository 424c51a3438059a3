//! Newtypes for the register's numbers: operations, tags, timestamps and views.

use netsplit_sim::encode::Encode;
use std::fmt;

use netsplit_sim::clock::LocalTime;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;

/// The number of a client's operation, increasing over the client's life.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Footprint)]
pub struct Serial(pub u32);

/// Identifies one operation of one client. Used to match responses and to detect duplicates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Footprint)]
pub struct OpId {
    /// The client.
    pub client: NodeId,
    /// Identifies the operation among those of the client.
    pub serial: Serial,
}

/// The version of a value: a number, and the writer to break ties (Lynch and Shvartsman 1997, §3). The
/// initial value has number zero and no writer.
///
/// The writer includes its operation, because a client that never learns the outcome of a write may choose
/// the same number again. The algorithm then treats it as a new client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Footprint)]
pub struct Tag {
    /// One more than the highest number that a majority reported.
    pub number: u64,
    /// The writer. `None` only for the initial value, or with a flaw.
    pub writer: Option<OpId>,
}

/// When a value was written, by the clock of the server that accepted the write. If two times are equal, the
/// write on the higher-numbered server counts as later.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Footprint)]
pub struct Stamp {
    /// The reading of that server's clock.
    pub time: LocalTime,
    /// The server.
    pub node: NodeId,
}

/// Numbers the tenure of a primary. Increases whenever a backup takes over.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Footprint)]
pub struct View(pub u32);

impl View {
    /// The primary of this view. The role rotates: each server is primary of every `servers`-th view.
    pub fn primary(self, servers: u16) -> NodeId {
        NodeId::server((self.0 % u32::from(servers)) as u16)
    }

    /// The next view of which this server is primary.
    pub(crate) fn next_of(self, server: NodeId, servers: u16) -> Self {
        Self(self.0 + u32::from(self.steps_to(server, servers)))
    }

    /// The number of views until this server becomes primary; one for the next in line.
    pub fn steps_to(self, server: NodeId, servers: u16) -> u16 {
        let ahead = (server.index() + servers - self.primary(servers).index()) % servers;
        if ahead == 0 { servers } else { ahead }
    }
}

/// A write's position in the order across all primaries, compared by view first and then by number. The
/// default precedes the first write.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Footprint)]
pub struct Place {
    /// The view in which the write was made.
    pub view: View,
    /// The number of the write within its view, starting at one.
    pub number: u64,
}

impl fmt::Display for Tag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.writer {
            Some(writer) => write!(f, "({}, {:#})", self.number, writer.client),
            None => write!(f, "({})", self.number),
        }
    }
}

impl fmt::Display for Stamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Formatting a float would add 19 kB to the CAP lab.
        let (sign, micros) =
            (if self.time.0 < 0 { "-" } else { "" }, (self.time.0.unsigned_abs() + 500) / 1_000);
        write!(f, "{sign}{}.{:03} ms, {:#}", micros / 1_000, micros % 1_000, self.node)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id(client: u16, serial: u32) -> Option<OpId> {
        Some(OpId { client: NodeId::client(client), serial: Serial(serial) })
    }

    #[test]
    fn a_stamp_is_shown_in_milliseconds_to_the_nearest_microsecond() {
        let shown = |nanos| Stamp { time: LocalTime(nanos), node: NodeId::server(0) }.to_string();
        assert_eq!(
            [shown(12_004_600), shown(-999_600), shown(0)],
            ["12.005 ms, n1", "-1.000 ms, n1", "0.000 ms, n1"]
        );
    }

    #[test]
    fn of_two_tags_the_number_decides_and_then_the_client() {
        let tag = |number, writer| Tag { number, writer };
        assert!(tag(2, id(0, 1)) > tag(1, id(1, 9)));
        assert!(tag(2, id(1, 1)) > tag(2, id(0, 9)));
        assert!(tag(1, id(0, 1)) > Tag::default());
        assert_eq!(tag(2, id(0, 3)).to_string(), "(2, c1)");
    }

    #[test]
    fn the_next_in_line_takes_the_next_view() {
        let n = |number: u16| NodeId::server(number - 1);
        assert_eq!(View(0).primary(5), n(1));
        assert_eq!(View(0).next_of(n(2), 5), View(1));
        assert_eq!(View(6).next_of(n(1), 5), View(10));
        assert_eq!(View(1).steps_to(n(1), 5), 4);
        assert_eq!(View(1).next_of(n(2), 5), View(6), "a primary's own next view is a round away");
        assert_eq!(View(0).next_of(n(1), 1), View(1));
    }
}
