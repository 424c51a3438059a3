//! The test harness of `kit`, extended for Raft.

use netsplit_sim::history::Operation;
use netsplit_sim::id::NodeId;

use crate::kit::lab;
use crate::raft::about::timer;
use crate::raft::disk::Disk;
use crate::raft::server::Role;
use crate::raft::{LogIndex, Raft, RaftProperties};

pub(in crate::raft) use crate::kit::lab::{C1, ms, n};

pub(in crate::raft) type Plan = lab::Plan<Raft, RaftProperties>;
pub(in crate::raft) type Lab = lab::Lab<Raft, RaftProperties>;

pub(in crate::raft) fn plan(servers: u16) -> Plan {
    Plan::new(servers)
}

/// A passive cluster: election timers expire only when fired, leaders add no entries of their own, and
/// clients give up before trying a second server.
pub(in crate::raft) fn still(servers: u16) -> Plan {
    plan(servers)
        .number("election_timeout_min", 20_000_000_000)
        .number("election_timeout_max", 20_000_000_000)
        .switch("leader_noop", false)
        .number("client_timeout", 40_000_000)
}

impl Lab {
    /// Fires the server's election timer and advances long enough for a round of voting.
    pub(in crate::raft) fn stand(&mut self, candidate: NodeId) -> &mut Self {
        self.fire(candidate, timer::ELECTION).pass(ms(12))
    }

    /// The first client writes to this server, and the run advances long enough to replicate the write or give up.
    pub(in crate::raft) fn write(&mut self, server: NodeId, number: i64) -> &mut Self {
        self.ask(C1, server, Operation::write(0, number)).pass(ms(60))
    }

    pub(in crate::raft) fn disk(&self, id: NodeId) -> &Disk {
        self.run.world().disk(id)
    }

    pub(in crate::raft) fn term(&self, id: NodeId) -> u64 {
        self.disk(id).current_term.0
    }

    pub(in crate::raft) fn leads(&self, id: NodeId) -> bool {
        matches!(self.server(id).role, Role::Leader(_))
    }

    pub(in crate::raft) fn leaders(&self) -> Vec<NodeId> {
        let up = |id: &NodeId| self.run.world().server(*id).is_some();
        self.run.world().topology().servers().filter(up).filter(|id| self.leads(*id)).collect()
    }

    pub(in crate::raft) fn commit_index(&self, id: NodeId) -> u64 {
        self.server(id).commit_index.0
    }

    /// The terms of a server's entries, one digit each, as shown in Figure 7.
    pub(in crate::raft) fn log(&self, id: NodeId) -> String {
        let log = &self.disk(id).log;
        log.slice(LogIndex(1), 1_000).as_slice().iter().map(|entry| entry.term.to_string()).collect()
    }
}
