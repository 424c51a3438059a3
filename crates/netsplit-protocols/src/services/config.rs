//! A checked map, with the tables that handlers look things up in.

use std::collections::BTreeSet;
use std::rc::Rc;

use netsplit_map::{Call, Choice, Kind, Map, Part, Replication, Routes};
use netsplit_sim::describe::graph::Graph;
use netsplit_sim::describe::{BadSetting, Settings};
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::setup::Configs;
use netsplit_words::say;

use super::routing::Ring;
use super::{cluster, graph};
use crate::quorum_replication::QuorumReplication;
use crate::raft::Raft;

/// The keys that ranges divide if no load says how many there are.
const USUAL_KEYS: u32 = 100;

/// The configuration, identical for all nodes and constant during a run.
pub struct Config {
    pub(super) map: Map,
    pub(super) routes: Routes,
    /// By part.
    pub(super) wiring: Vec<Wiring>,
    /// By part, the others that charge for an order instead of it.
    pub(super) rivals: Vec<Vec<usize>>,
    /// The part of each server, and then of each client.
    parts: Vec<u16>,
    topology: Topology,
    /// The number of keys that users ask for.
    pub(super) keys: u32,
    pub(super) graph: Rc<Graph>,
}

/// What follows for a part from the whole map. No change of settings affects it.
pub(super) struct Wiring {
    pub(super) nodes: Vec<NodeId>,
    /// The part that each of its calls goes to.
    pub(super) targets: Vec<u16>,
    /// The server of the log that a view follows.
    pub(super) log: Option<NodeId>,
    pub(super) ring: Ring,
    pub(super) raft: Option<Configs<Raft>>,
    pub(super) quorum: Option<Configs<QuorumReplication>>,
}

impl Config {
    pub(super) fn new(settings: &Settings, topology: Topology) -> Result<Self, BadSetting> {
        let extension = settings.extension();
        let map = match &extension.map {
            Some(embedded) => Map::of(embedded).cloned(),
            None => {
                let map = one_service(topology);
                map.check().map(|()| map)
            }
        };
        let map = map.map_err(|problem| BadSetting::Combination(problem.to_string()))?;
        let Topology { servers, clients } = map.topology();
        if map.topology() != topology {
            return Err(BadSetting::Combination(say!(
                "the map needs {servers} servers and {clients} clients; edit the map to change these numbers",
                servers,
                clients
            )));
        }
        let wiring = (0..map.parts.len()).map(|at| Wiring::new(&map, at)).collect::<Result<Vec<_>, _>>()?;
        let mut parts = vec![0; topology.len()];
        for (part, wiring) in (0..).zip(&wiring) {
            wiring.nodes.iter().for_each(|id| parts[topology.position(*id)] = part);
        }
        let keys = extension.load.iter().map(|users| users.keys).max().unwrap_or(USUAL_KEYS);
        let (routes, rivals) = (Routes::of(&map), rivals(&map));
        Ok(Self {
            graph: Rc::new(graph::structure(&map, &routes)),
            map,
            routes,
            rivals,
            wiring,
            parts,
            topology,
            keys,
        })
    }

    /// The position of the part that a server or a client belongs to.
    pub(super) fn part_of(&self, id: NodeId) -> u16 {
        self.parts[self.topology.position(id)]
    }

    /// A part's settings at the start.
    pub(super) fn part(&self, part: u16) -> &Part {
        &self.map.parts[usize::from(part)]
    }

    pub(super) fn wiring(&self, part: u16) -> &Wiring {
        &self.wiring[usize::from(part)]
    }

    /// A server's position among those of its part.
    pub(super) fn instance_number(&self, id: NodeId) -> u16 {
        id.index() - self.wiring(self.part_of(id)).nodes[0].index()
    }

    /// The servers of one shard of a database.
    pub(super) fn shard(&self, part: u16, shard: u16) -> &[NodeId] {
        let replicas = usize::from(self.part(part).replicas);
        &self.wiring(part).nodes[usize::from(shard) * replicas..][..replicas]
    }

    /// The servers of this one's shard, and its position among them.
    pub(super) fn shard_of(&self, id: NodeId) -> (&[NodeId], u16) {
        let (part, number) = (self.part_of(id), self.instance_number(id));
        let replicas = self.part(part).replicas;
        (self.shard(part, number / replicas), number % replicas)
    }

    pub(super) fn expects_fresh_reads(&self) -> bool {
        self.map.parts.iter().flat_map(|part| &part.calls).any(|call| call.fresh_reads)
    }
}

impl Wiring {
    fn new(map: &Map, at: usize) -> Result<Self, BadSetting> {
        let part = &map.parts[at];
        let points = match part.kind {
            Kind::Database => part.shards,
            Kind::Cache | Kind::Cdn => part.instances,
            _ => 0,
        };
        let runs = |replication| part.replication == replication;
        Ok(Self {
            nodes: map.nodes(at),
            targets: part
                .calls
                .iter()
                .filter_map(|call| map.position(&call.to))
                .map(|at| at as u16)
                .collect(),
            log: map.log_of(part).next().and_then(|log| map.nodes(log).first().copied()),
            ring: Ring::new(points),
            raft: runs(Replication::Raft).then(|| cluster::configs(part.replicas)).transpose()?,
            quorum: runs(Replication::Quorum).then(|| cluster::configs(part.replicas)).transpose()?,
        })
    }
}

/// Two parts that charge are rivals unless one request is meant to reach both, as with a payment service and its
/// provider. So only a retry, a fallback or a redelivery takes an order to both.
fn rivals(map: &Map) -> Vec<Vec<usize>> {
    let all = 0..map.parts.len();
    let charges = |at: &usize| {
        map.parts.iter().chain(&map.changes).any(|part| part.charges && part.name == map.parts[*at].name)
    };
    let charging = BTreeSet::from_iter(all.clone().filter(charges));
    let reached = Vec::from_iter(all.clone().map(|at| &map.reach(at) & &charging));
    let mut together = BTreeSet::new();
    for at in all.clone().filter(|at| !map.parts[*at].kind.chooses_one()) {
        let mut earlier = BTreeSet::from([(Choice::All, at)]);
        for (call, target) in map.calls(at) {
            let beside =
                earlier.iter().filter(|(choice, _)| *choice == Choice::All || *choice != call.choice);
            together.extend(beside.flat_map(|(_, one)| reached[target].iter().map(|other| (*one, *other))));
            earlier.extend(reached[target].iter().map(|part| (call.choice, *part)));
        }
    }
    let are_rivals =
        |one, other| one != other && !together.contains(&(one, other)) && !together.contains(&(other, one));
    all.map(|at| charging.iter().copied().filter(|other| are_rivals(at, *other)).collect()).collect()
}

/// The map of a run that has none: all clients call one service.
fn one_service(topology: Topology) -> Map {
    let service = Part { instances: topology.servers, ..Part::new("service", Kind::Service) };
    let users =
        |id: NodeId| Part { calls: vec![Call::new("service")], ..Part::new(&id.to_string(), Kind::Users) };
    Map { parts: topology.clients().map(users).chain([service]).collect(), changes: Vec::new() }
}
