//! How many replicas each region has, as with Cassandra's NetworkTopologyStrategy.

use netsplit_sim::conditions::regions::Regions;
use netsplit_sim::describe::{BadSetting, Settings};
use netsplit_sim::execution;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::limits;
use netsplit_sim::world::World;

use super::QuorumReplication;
use super::config::Config;
use crate::quorum::ServerSet;

/// The servers and the replication factor of each region. A run without regions has one.
#[derive(Clone, Debug, PartialEq, Eq, Footprint)]
pub(super) struct Placement {
    pub(super) servers: Vec<ServerSet>,
    pub(super) factors: Vec<u8>,
}

impl Placement {
    /// `own` has the configuration of each server, in order. As in Cassandra, levels count replicas that a small region
    /// has no servers for. A region without initial members has none.
    pub(super) fn new<'a>(config: &Config, regions: &Regions, own: impl Iterator<Item = &'a Config>) -> Self {
        let count = regions.0.len().clamp(1, limits::REGIONS);
        let (mut servers, mut factors) = (vec![ServerSet::default(); count], vec![0; count]);
        for (id, own) in (0..).map(NodeId::server).zip(own) {
            let region = regions.of(id).min(count - 1);
            servers[region].insert(id);
            factors[region] = own.region_n.max(factors[region]);
        }
        for (factor, servers) in factors.iter_mut().zip(&servers) {
            if servers.intersection(ServerSet::first(config.members)).is_empty() {
                *factor = 0;
            } else if *factor == 0 {
                *factor = config.n;
            }
        }
        Self { servers, factors }
    }

    pub(super) fn of(world: &World<QuorumReplication>) -> Self {
        let own = world.topology().servers().map(|id| world.config_of(id));
        Self::new(world.config(), world.regions(), own)
    }

    pub(super) fn region_of(&self, id: NodeId) -> usize {
        self.servers.iter().position(|servers| servers.contains(id)).unwrap_or(0)
    }
}

/// The number of replicas in each region, with the preset `cassandra`.
pub fn replication_factors(
    settings: &Settings,
    topology: Topology,
    regions: &Regions,
) -> Result<Vec<u8>, BadSetting> {
    let configs = execution::configure::<QuorumReplication>(settings, topology)?;
    let own = topology.servers().map(|id| configs.of(id));
    Ok(Placement::new(configs.everybody(), regions, own).factors)
}
