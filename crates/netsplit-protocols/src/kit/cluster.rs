//! What properties see of a protocol's servers, whether these are a whole run or a database in a service map.

use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::protocol::Protocol;
use netsplit_sim::world::World;

/// The servers of one protocol, in their own numbering. The methods are those of [`World`].
pub(crate) trait Cluster<P: Protocol> {
    fn topology(&self) -> Topology;
    fn config(&self) -> &P::Config;
    fn server(&self, id: NodeId) -> Option<&P::Server>;
    fn disk(&self, id: NodeId) -> &P::Disk;
    fn durable(&self, id: NodeId) -> &P::Disk;
    fn incarnation(&self, id: NodeId) -> u32;

    fn is_of_sequence(&self) -> bool {
        false
    }
}

impl<P: Protocol> Cluster<P> for World<P> {
    fn topology(&self) -> Topology {
        self.topology()
    }

    fn config(&self) -> &P::Config {
        self.config()
    }

    fn server(&self, id: NodeId) -> Option<&P::Server> {
        self.server(id)
    }

    fn disk(&self, id: NodeId) -> &P::Disk {
        self.disk(id)
    }

    fn durable(&self, id: NodeId) -> &P::Disk {
        self.durable(id)
    }

    fn incarnation(&self, id: NodeId) -> u32 {
        self.incarnation(id)
    }

    fn is_of_sequence(&self) -> bool {
        self.is_of_sequence()
    }
}
