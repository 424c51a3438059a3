//! All servers as an outside observer sees them.

use netsplit_sim::id::NodeId;
use netsplit_sim::world::World;

use super::Raft;
use super::members::Members;
use super::server::Server;
use crate::kit::cluster::Cluster;

/// The servers of a run, or of a database in a service map.
pub(super) type Servers<'a> = &'a dyn Cluster<Raft>;

/// The servers with the configuration in which they started.
#[derive(Clone, Copy)]
pub(super) struct Observer<'a> {
    pub(super) world: Servers<'a>,
    pub(super) initial: Members,
}

impl<'a> Observer<'a> {
    pub(super) fn of(world: &'a World<Raft>) -> Self {
        Self { world, initial: world.config().initial_members() }
    }

    /// The configuration that a server uses.
    pub(super) fn members(&self, id: NodeId) -> Members {
        self.world.disk(id).log.members().unwrap_or(self.initial)
    }

    /// The server whose configuration will most likely last: that with the latest term as a leader or in its log,
    /// and then with the longest log.
    pub(super) fn foremost(&self) -> NodeId {
        let rank = |id: &NodeId| {
            let (disk, leads) = (self.world.disk(*id), self.world.server(*id).is_some_and(Server::is_leader));
            (if leads { disk.current_term } else { disk.log.last_term() }, disk.log.last_index())
        };
        self.world.topology().servers().max_by_key(rank).unwrap_or(NodeId::server(0))
    }

    /// Whether, for all that this server knows, every server has always been a voter.
    pub(super) fn is_fixed(&self, id: NodeId) -> bool {
        self.world.disk(id).log.members().is_none()
            && self.initial == Members::first(self.world.topology().servers)
    }
}
