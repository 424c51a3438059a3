//! Ballots (proposal numbers). No two servers ever use the same ballot (§2.2).

use std::fmt;

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;

/// A round and its proposer. Within a round, the higher server id has the higher ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Encode, Footprint)]
pub struct Ballot {
    /// The round, counted from one.
    pub round: u32,
    /// The server that owns the ballot.
    pub proposer: NodeId,
}

impl Ballot {
    /// Lower than every ballot that a proposer uses.
    pub const NONE: Self = Self { round: 0, proposer: NodeId::server(0) };

    /// The ballot of `proposer` in the next round.
    pub fn next(self, proposer: NodeId) -> Self {
        Self { round: self.round + 1, proposer }
    }
}

impl Default for Ballot {
    fn default() -> Self {
        Self::NONE
    }
}

impl fmt::Display for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if *self == Self::NONE { f.write_str("–") } else { write!(f, "{}/{:#}", self.round, self.proposer) }
    }
}
