//! A compact summary of a server, with everything needed to check a step between two states.

use netsplit_sim::encode::Digest;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;

use crate::kit::cluster::Cluster;
use crate::raft::Raft;
use crate::raft::log::Log;
use crate::raft::server::Role;
use crate::raft::types::{LogIndex, Term};

/// The last index of a log and the running hash at that index.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Footprint)]
pub(super) struct LogEnd {
    pub(super) index: LogIndex,
    pub(super) hash: Digest,
}

impl LogEnd {
    fn of(log: &Log) -> Self {
        Self { index: log.last_index(), hash: log.last_hash() }
    }

    /// Whether the log that ended here is a prefix of `log`.
    pub(super) fn is_prefix_of(self, log: &Log) -> bool {
        log.hash_at(self.index) == Some(self.hash)
    }
}

/// The summary of one server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Footprint)]
pub(super) struct Summary {
    /// Whether the server is not crashed.
    pub(super) runs: bool,
    pub(super) incarnation: u32,
    pub(super) term: Term,
    pub(super) log: LogEnd,
    pub(super) durable_term: Term,
    pub(super) durable_log: LogEnd,
    /// The last entry that is discarded from the disk.
    pub(super) durable_base: LogIndex,
    /// The vote of the highest term that was ever on the server's disk. Unlike the other fields, it survives
    /// every fault.
    pub(super) vote: Option<(Term, NodeId)>,
    pub(super) leads: bool,
    pub(super) commit_index: LogIndex,
    pub(super) last_applied: LogIndex,
}

impl Summary {
    /// Summarizes the server's current state; `before` is its previous summary.
    pub(super) fn of(world: &impl Cluster<Raft>, id: NodeId, before: &Self) -> Self {
        let (live, durable, server) = (world.disk(id), world.durable(id), world.server(id));
        let vote = durable.voted_for.map(|candidate| (durable.current_term, candidate));
        let is_newer = |(term, _): &(Term, NodeId)| before.vote.is_none_or(|(voted, _)| *term >= voted);
        Self {
            runs: server.is_some(),
            incarnation: world.incarnation(id),
            term: live.current_term,
            log: LogEnd::of(&live.log),
            durable_term: durable.current_term,
            durable_log: LogEnd::of(&durable.log),
            durable_base: durable.log.base(),
            vote: vote.filter(is_newer).or(before.vote),
            leads: server.is_some_and(|server| matches!(server.role, Role::Leader(_))),
            commit_index: server.map_or(LogIndex::NONE, |server| server.commit_index),
            last_applied: server.map_or(LogIndex::NONE, |server| server.state_machine.last_applied()),
        }
    }
}
