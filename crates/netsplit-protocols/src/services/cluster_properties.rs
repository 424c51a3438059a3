//! Checks each cluster behind a database for the properties of its own protocol.

use std::collections::BTreeMap;

use netsplit_sim::clock::LocalTime;
use netsplit_sim::context::guest::Contains;
use netsplit_sim::describe::{About, Describe, Violation};
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::note::{self, Note, node};
use netsplit_sim::property::Properties;
use netsplit_sim::world::World;

use super::Services;
use super::about::{CLUSTER_BROKEN, property};
use super::cluster::Hosted;
use super::disk::Disk;
use crate::kit::cluster::Cluster;
use crate::kit::findings::Report;
use crate::quorum_replication::{QuorumProperties, QuorumReplication};
use crate::raft::{Raft, RaftProperties};

/// The observer of each shard, by its first server.
#[derive(Clone, Debug, Default, Footprint)]
pub(super) struct ClusterProperties {
    raft: BTreeMap<NodeId, RaftProperties>,
    quorum: BTreeMap<NodeId, QuorumProperties>,
}

impl ClusterProperties {
    /// Checks a step of a database's server.
    pub(super) fn check(&mut self, world: &World<Services>, id: NodeId, report: &mut Report<'_>) {
        let (members, position) = world.config().shard_of(id);
        let (guest, mut found) = (NodeId::server(position), Vec::new());
        let about = if let Some(shard) = Shard::<Raft>::new(world, members) {
            shard.observer(&mut self.raft).check(&shard, guest, &mut found);
            Raft::about()
        } else if let Some(shard) = Shard::<QuorumReplication>::new(world, members) {
            // Nothing expires in a map's store, so its clocks do not matter.
            shard.observer(&mut self.quorum).check(&shard, |_| LocalTime(0), guest, &mut found);
            QuorumReplication::about()
        } else {
            return;
        };
        report.tested(property::CLUSTERS_SAFE);
        if let Some(violation) = found.first() {
            report.violated(property::CLUSTERS_SAFE, in_map(about, violation, members));
        }
    }
}

/// A violation in its protocol's words, with the servers numbered as in the map.
fn in_map(about: &'static About, violation: &Violation, members: &[NodeId]) -> Note {
    let mut note = violation.note;
    for place in about.node_arguments(note.rule) {
        let guest = NodeId::from_raw(note.args[place] as u16);
        note.args[place] = node(members[usize::from(guest.index())]);
    }
    let (title, how) =
        (about.spoken().properties[usize::from(violation.property)].title, about.spoken().sentence(&note));
    Note::new(CLUSTER_BROKEN, [note::text(how.trim_end_matches('.')), note::text(title)])
}

struct Shard<'a, Q: Hosted> {
    world: &'a World<Services>,
    members: &'a [NodeId],
    config: &'a Q::Config,
}

impl<'a, Q: Hosted> Shard<'a, Q>
where
    Disk: Contains<Q::Disk>,
{
    /// `None` if these servers run another protocol.
    fn new(world: &'a World<Services>, members: &'a [NodeId]) -> Option<Self> {
        let wiring = world.config().wiring(world.config().part_of(members[0]));
        Some(Self { world, members, config: Q::configs(wiring)?.everybody() })
    }

    fn observer<'o, O: Properties<Q>>(&self, observers: &'o mut BTreeMap<NodeId, O>) -> &'o mut O {
        observers.entry(self.members[0]).or_insert_with(|| O::new(self.config, self.topology()))
    }

    fn topology(&self) -> Topology {
        Topology { servers: self.members.len() as u16, clients: 0 }
    }

    fn host(&self, guest: NodeId) -> NodeId {
        self.members[usize::from(guest.index())]
    }
}

impl<Q: Hosted> Cluster<Q> for Shard<'_, Q>
where
    Disk: Contains<Q::Disk>,
{
    fn topology(&self) -> Topology {
        self.topology()
    }

    fn config(&self) -> &Q::Config {
        self.config
    }

    fn server(&self, id: NodeId) -> Option<&Q::Server> {
        Q::server_in(self.world.server(self.host(id))?)
    }

    fn disk(&self, id: NodeId) -> &Q::Disk {
        self.world.disk(self.host(id)).part()
    }

    fn durable(&self, id: NodeId) -> &Q::Disk {
        self.world.durable(self.host(id)).part()
    }

    fn incarnation(&self, id: NodeId) -> u32 {
        self.world.incarnation(self.host(id))
    }
}
