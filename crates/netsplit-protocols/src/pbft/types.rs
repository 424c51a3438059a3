//! Distinct types for PBFT's numbers: views, sequence numbers and timestamps.

use std::fmt;

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;

/// A period with one primary (§4). Views are numbered from zero.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Footprint)]
pub struct View(pub u64);

impl View {
    /// The view after this one.
    pub const fn next(self) -> Self {
        Self(self.0 + 1)
    }

    /// §4: the primary of view v is server v mod n.
    pub fn primary(self, servers: u16) -> NodeId {
        NodeId::server((self.0 % u64::from(servers)) as u16)
    }
}

/// A request's position in the order in which all servers execute requests, from one. Zero precedes the first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Footprint)]
pub struct SequenceNumber(pub u64);

impl SequenceNumber {
    /// The next sequence number.
    pub const fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

/// Identifies a client's request. Increases over the client's lifetime (§4.1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Footprint)]
pub struct Timestamp(pub u32);

impl fmt::Display for View {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}

impl fmt::Display for SequenceNumber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}
