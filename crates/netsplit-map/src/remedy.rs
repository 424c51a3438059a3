//! The usual cure for a single point of failure: a spare, and callers that find it. Only a run shows if it works.

use netsplit_sim::time::SimDuration;

use crate::{Kind, Map, Part};

/// A call that the request can do without may take one part in this many of the time that its caller has.
const PARTS_OF_TIMEOUT: u64 = 10;
/// With a timeout of fewer mean service times, calls to a healthy part would fail too.
const SERVICE_TIMES: u64 = 10;

impl Map {
    /// The same parts, with settings that should let the one at `position` lose a server.
    pub fn remedied(&self, position: usize) -> Self {
        let mut map = self.clone();
        let part = &self.parts[position];
        let working = self.reach(position).into_iter().map(|at| &self.parts[at]);
        let needed: u64 =
            working.filter(|it| it.kind.settings().contains(&"workers")).map(|it| it.time.0).sum();
        for caller in self.callers(&part.name) {
            let outer =
                self.parts.iter().flat_map(|it| &it.calls).filter(|it| it.to == self.parts[caller].name);
            let patience = outer.map(|call| SimDuration(call.timeout.0 / PARTS_OF_TIMEOUT)).min();
            avoid_dead_instances(
                &mut map.parts[caller],
                part,
                patience.filter(|it| it.0 / SERVICE_TIMES >= needed),
            );
        }
        self.let_callers_move(&mut map.parts[position]);
        // It may have enough instances once its callers avoid the dead one.
        let is_alone = part.running.unwrap_or(part.instances) == 1;
        if is_alone && self.needed_parts().contains(&position) || map == *self {
            add_spare(&mut map.parts[position]);
            self.let_callers_move(&mut map.parts[position]);
        }
        map
    }

    /// Balancers and brokers find a live instance by themselves, unless it owns keys.
    fn let_callers_move(&self, part: &mut Part) {
        let is_blind = |at: usize| !self.parts[at].kind.balances() && !self.parts[at].kind.is_broker();
        if part.kind.settings().contains(&"sharding") || self.callers(&part.name).any(is_blind) {
            part.enable_failover();
        }
    }

    /// How the same parts differ in `other`: `api: instances 2`.
    pub fn differences(&self, other: &Self) -> Vec<String> {
        let changes = other.parts.iter().filter(|part| !self.parts.contains(part)).cloned().collect();
        let both = Self { parts: self.parts.clone(), changes };
        (0..both.changes.len()).map(|change| both.describe_change(change)).collect()
    }
}

fn add_spare(part: &mut Part) {
    if part.is_cluster() || part.kind.is_broker() {
        part.replicas = part.replicas.max(3);
    } else if part.kind == Kind::Database {
        part.replicas = part.replicas.max(2);
        part.failover = part.failover.or(Part::new("", part.kind).failover);
    } else if part.kind.settings().contains(&"instances") && !part.is_cache_aside() {
        part.running = part.running.map(|running| running + 1);
        part.instances = part.running.map_or(part.instances + 1, |running| running.max(part.instances));
    }
}

fn avoid_dead_instances(caller: &mut Part, part: &Part, patience: Option<SimDuration>) {
    if caller.kind.balances() {
        caller.health_check = caller.health_check.or(Part::new("", caller.kind).health_check);
    }
    for call in caller.calls.iter_mut().filter(|call| call.to == part.name) {
        call.eject |= part.read_replicas && caller.kind.is_service();
        if let Some(patience) = patience.filter(|_| call.is_dispensable() || part.is_cache_aside()) {
            call.timeout = call.timeout.min(patience);
        }
    }
}
