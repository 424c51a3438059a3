//! A map, and the servers and clients that its parts run on.

use std::collections::BTreeSet;

use netsplit_sim::id::{NodeId, Topology};

use crate::{Call, Kind, Part};

/// The most servers that all parts together may have.
pub const MOST_SERVERS: usize = 100;
/// The most parts that may stand for users.
pub const MOST_CLIENTS: usize = 50;
/// The most changes that a map may list: an order's number is one byte.
pub const MOST_CHANGES: usize = 256;

/// A system of named parts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Map {
    /// The parts. In this order, users become clients and the instances of the others become servers.
    pub parts: Vec<Part>,
    /// Later settings of parts, by name. Order `k` makes a server use `changes[k]`, so entries are only appended.
    pub changes: Vec<Part>,
}

impl Map {
    /// The position of the part with this name.
    pub fn position(&self, name: &str) -> Option<usize> {
        self.parts.iter().position(|part| part.name == name)
    }

    /// The part with this name.
    pub fn part(&self, name: &str) -> Option<&Part> {
        self.parts.iter().find(|part| part.name == name)
    }

    /// The servers and clients that the map needs.
    pub fn topology(&self) -> Topology {
        let (clients, servers) = count(&self.parts);
        Topology { servers, clients }
    }

    /// The servers of the part at `position`, shard by shard; for users, their client.
    pub fn nodes(&self, position: usize) -> Vec<NodeId> {
        let Some(part) = self.parts.get(position) else { return Vec::new() };
        let (clients, servers) = count(&self.parts[..position]);
        match part.kind {
            Kind::Users => vec![NodeId::client(clients)],
            _ => (servers..servers.saturating_add(part.servers())).map(NodeId::server).collect(),
        }
    }

    /// The positions of the parts that call the one with this name.
    pub fn callers<'a>(&'a self, name: &'a str) -> impl Iterator<Item = usize> + 'a {
        (0..self.parts.len()).filter(move |at| self.parts[*at].calls.iter().any(|call| call.to == name))
    }

    /// The calls of the part at `position`, each with the position of the part that is called.
    pub fn calls(&self, position: usize) -> impl Iterator<Item = (&Call, usize)> {
        self.parts[position].calls.iter().filter_map(|call| Some((call, self.position(&call.to)?)))
    }

    /// The positions of a part and of all that it calls, directly or not.
    pub fn reach(&self, position: usize) -> BTreeSet<usize> {
        let (mut reached, mut next) = (BTreeSet::new(), vec![position]);
        while let Some(at) = next.pop() {
            if reached.insert(at) {
                next.extend(self.calls(at).map(|(_, target)| target));
            }
        }
        reached
    }

    /// The positions of the parts that some requests of users wait for and cannot do without.
    pub fn needed_parts(&self) -> BTreeSet<usize> {
        let mut next = Vec::from_iter((0..self.parts.len()).filter(|at| self.parts[*at].kind == Kind::Users));
        let mut needed = BTreeSet::new();
        while let Some(at) = next.pop() {
            let calls = self
                .calls(at)
                .filter(|(call, to)| !call.is_dispensable() && !self.parts[*to].is_cache_aside());
            next.extend(
                calls
                    .map(|(_, to)| to)
                    .filter(|to| needed.insert(*to) && !self.parts[*to].kind.is_asynchronous()),
            );
        }
        needed
    }

    /// The number of the first server of the part at `position`.
    pub(crate) fn first_server(&self, position: usize) -> u16 {
        count(&self.parts[..position]).1
    }

    /// The servers that must be given the order to change a part from `before` to `after`: its own, and those of
    /// its callers if they have to route differently.
    pub fn affected(&self, before: &Part, after: &Part) -> Vec<NodeId> {
        let routing = |part: &Part| {
            (part.running, part.sharding, part.read_replicas, part.autoscale, part.workers, part.charges)
        };
        let callers = self.callers(&after.name).filter(|_| routing(before) != routing(after));
        let parts = self.position(&after.name).into_iter().chain(callers);
        parts.flat_map(|at| self.nodes(at)).filter(|id| !id.is_client()).collect()
    }
}

/// The numbers of clients and of servers.
fn count(parts: &[Part]) -> (u16, u16) {
    parts.iter().fold((0, 0), |(clients, servers): (u16, u16), part| {
        (clients.saturating_add(u16::from(part.kind == Kind::Users)), servers.saturating_add(part.servers()))
    })
}
