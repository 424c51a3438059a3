//! The test harness of `kit`, extended for quorums over a ring.

use netsplit_sim::history::Operation;
use netsplit_sim::id::{NodeId, OrderName};
use netsplit_sim::intervention::Intervention;

use crate::kit::lab;
use crate::quorum_replication::object::numbers;
use crate::quorum_replication::ring::Ring;
use crate::quorum_replication::{QuorumProperties, QuorumReplication};

pub(in crate::quorum_replication) use crate::kit::lab::{C1, C2, many, ms, n, ok};

pub(in crate::quorum_replication) type Plan = lab::Plan<QuorumReplication, QuorumProperties>;
pub(in crate::quorum_replication) type Lab = lab::Lab<QuorumReplication, QuorumProperties>;

/// Servers with one position each, on a ring where the home replicas of x are n1, n2 and n3, in that order.
/// Automatic repair is off.
pub(in crate::quorum_replication) fn plan(servers: u16) -> Plan {
    let ring = ring_for(servers);
    Plan::new(servers).number("virtual_nodes", 1).number("ring", ring).switch("read_repair", false)
}

/// The same ring with Cassandra's rules, and with read repair.
pub(in crate::quorum_replication) fn cassandra(servers: u16) -> Plan {
    plan(servers).choice("preset", "cassandra").switch("read_repair", true)
}

/// The first ring on which the preference list of x starts with n1, n2, n3, n4.
fn ring_for(servers: u16) -> u64 {
    let members = (0..servers).map(NodeId::server).collect();
    let first = servers.min(4);
    let listed = |ring: &u64| {
        let ring = Ring::new(*ring, members, 1);
        let wanted = (0..first).map(NodeId::server);
        ring.preference_list(0).take(usize::from(first)).eq(wanted)
    };
    (0..1_000_000).find(listed).expect("one of a million rings")
}

impl Plan {
    /// Sets N, R and W.
    pub(in crate::quorum_replication) fn nrw(self, n: u64, r: u64, w: u64) -> Self {
        self.number("n", n).number("r", r).number("w", w)
    }
}

impl Lab {
    /// The first client writes x through this server, and the run advances long enough to complete the write.
    pub(in crate::quorum_replication) fn write(&mut self, server: NodeId, number: i64) -> &mut Self {
        self.ask(C1, server, Operation::write(0, number)).pass(ms(60))
    }

    /// The second client reads x through this server, and the run advances long enough to complete the read.
    pub(in crate::quorum_replication) fn read(&mut self, server: NodeId) -> &mut Self {
        self.ask(C2, server, Operation::read(0)).pass(ms(60))
    }

    pub(in crate::quorum_replication) fn order(&mut self, server: NodeId, order: OrderName) -> &mut Self {
        self.act(Intervention::Order(server, order))
    }

    /// The versions of x on each server, starting with n1.
    pub(in crate::quorum_replication) fn held(&self) -> Vec<Vec<i64>> {
        self.held_of(0)
    }

    pub(in crate::quorum_replication) fn held_of(&self, key: u32) -> Vec<Vec<i64>> {
        let world = self.run.world();
        let disks = world.topology().servers().map(|id| world.disk(id));
        disks.map(|disk| numbers(&disk.store.get(key))).collect()
    }

    /// The number of hints on each server.
    pub(in crate::quorum_replication) fn hints(&self) -> Vec<usize> {
        let world = self.run.world();
        world.topology().servers().map(|id| world.disk(id).hints.len()).collect()
    }
}
