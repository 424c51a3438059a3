//! A map as the generic [`Graph`] that the page draws, and what flows through it.

use netsplit_map::{Kind, Map, Part, Routes};
use netsplit_sim::describe::graph::{
    Activity, Edge, EdgeActivity, Graph, Group, JobCounts, NodeActivity, Route, Sample, Symbol, Usage,
};
use netsplit_sim::id::NodeId;
use netsplit_sim::time::SimTime;
use netsplit_sim::world::World;
use netsplit_words::say;

use super::Services;
use super::about::role;
use super::breaker::State;
use super::instance::Instance;
use super::jobs::workers;
use super::routing::running;
use super::user::flow_time;

pub(super) fn structure(map: &Map, routes: &Routes) -> Graph {
    let group = |(at, part): (usize, &Part)| Group {
        name: part.name.clone(),
        caption: part.caption(),
        symbol: symbol(part.kind),
        members: map.nodes(at),
        cluster: part.replicas,
        at: part.at,
    };
    let mut edges = Vec::new();
    for (from, part) in map.parts.iter().enumerate() {
        edges.extend(part.calls.iter().filter_map(|call| map.position(&call.to)).map(|to| Edge { from, to }));
    }
    let changes = (0..map.changes.len()).map(|change| map.describe_change(change)).collect();
    let users = (0..map.parts.len()).filter(|at| map.parts[*at].kind == Kind::Users);
    let route = |(number, end): (u8, &usize)| {
        let weights = |at| [false, true].map(|is_read| routes.weights(at, is_read, Some(number)).sum());
        Route { group: *end, weights: users.clone().map(weights).collect() }
    };
    Graph {
        groups: map.parts.iter().enumerate().map(group).collect(),
        edges,
        changes,
        routes: (0..).zip(&routes.ends).map(route).collect(),
        weaknesses: (0..map.parts.len()).filter_map(|at| Some((at, map.weakness(at)?.with_hint()))).collect(),
    }
}

fn symbol(kind: Kind) -> Symbol {
    match kind {
        Kind::Users => Symbol::People,
        Kind::Balancer => Symbol::Fork,
        Kind::Gateway => Symbol::Signpost,
        Kind::Limiter => Symbol::Funnel,
        Kind::Service => Symbol::Box,
        Kind::Cache => Symbol::Bolt,
        Kind::Cdn => Symbol::Globe,
        Kind::Database => Symbol::Cylinder,
        Kind::Queue => Symbol::Slots,
        Kind::Topic => Symbol::Waves,
        Kind::Worker => Symbol::Cog,
        Kind::Log => Symbol::Lines,
        Kind::View => Symbol::Table,
    }
}

/// A server that is not crashed, and its own time at `now`.
fn instance(world: &World<Services>, id: NodeId, now: SimTime) -> Option<(&Instance, SimTime)> {
    let instance = (!id.is_client()).then(|| world.server(id))??;
    Some((instance, instance.agenda.time_at(world.clock(id).read(now))))
}

pub(super) fn activity(world: &World<Services>, now: SimTime) -> Activity {
    let config = world.config();
    let server = |id| server_activity(world, id, now).unwrap_or_default();
    let mut activity =
        Activity { servers: world.topology().servers().map(server).collect(), edges: Vec::new() };
    for (part, wiring) in (0..).zip(&config.wiring) {
        for (edge, target) in wiring.targets.iter().enumerate() {
            activity.edges.push(edge_activity(world, part, edge, now));
            let is_balancer = config.part(part).kind.balances();
            let balancer = is_balancer.then(|| world.server(wiring.nodes[0])).flatten();
            if let Some(in_use) = balancer.map(|balancer| balancer.instances_in_use(edge as u8, config)) {
                for (number, id) in (0..).zip(&config.wiring(*target).nodes) {
                    activity.servers[usize::from(id.index())].is_standby = number >= in_use;
                }
            }
        }
    }
    activity
}

fn server_activity(world: &World<Services>, id: NodeId, now: SimTime) -> Option<NodeActivity> {
    let (config, (instance, now)) = (world.config(), instance(world, id, now)?);
    let (settings, meter) = (instance.settings(config), instance.meter.at(now));
    let gauge = match settings.kind {
        Kind::Limiter => settings.rate.map(|rate| {
            let tokens = instance.bucket.tokens(rate, settings.burst, now);
            (say!("tokens").to_owned(), tokens as f32 / settings.burst as f32)
        }),
        Kind::Cache | Kind::Cdn => {
            meter.hit_rate().map(|percent| (say!("hit rate").to_owned(), percent as f32 / 100.0))
        }
        _ => None,
    };
    let is_standby = settings.kind != Kind::Database && config.instance_number(id) >= running(settings);
    Some(NodeActivity { now: meter.recent(workers(settings)), is_standby, gauge })
}

fn edge_activity(world: &World<Services>, part: u16, edge: usize, now: SimTime) -> EdgeActivity {
    let (config, mut sum) = (world.config(), EdgeActivity::default());
    let mut state = None;
    for id in config.wiring(part).nodes.iter().copied() {
        if id.is_client() {
            let now = flow_time(world.clock(id).read(now));
            world
                .clients_and_users()
                .filter(|user| user.part == part)
                .for_each(|user| user.flows[edge].add_to(&mut sum, now));
        } else if let Some((instance, now)) = instance(world, id, now) {
            let own = &instance.calls.edges[edge];
            own.flow.add_to(&mut sum, now);
            state = match own.circuit.state(instance.settings(config).calls[edge].breaker, now) {
                State::Open(_) => Some(say!("breaker open")),
                State::HalfOpen(_) => state.or(Some(say!("breaker half open"))),
                State::Closed => state,
            };
        }
    }
    EdgeActivity { state, ..sum }
}

pub(super) fn series(world: &World<Services>, now: SimTime, id: NodeId) -> Vec<Sample> {
    let Some((instance, now)) = instance(world, id, now) else { return Vec::new() };
    instance.meter.at(now).series(workers(instance.settings(world.config())))
}

fn job_counts(world: &World<Services>, id: NodeId) -> JobCounts {
    let (disk, (replicas, number)) = (world.disk(id), world.config().shard_of(id));
    let dead = u64::from(disk.dead_letters);
    if replicas.len() == 1 {
        let waiting = disk.jobs.len() as u64;
        return JobCounts { finished: disk.enqueued - waiting - dead, waiting, dead };
    }
    // A job waits at the first replica that has it, unless any has finished it.
    let waits_here = |job: &&u64| {
        replicas[..number.into()].iter().all(|earlier| !world.disk(*earlier).jobs.contains_key(job))
            && replicas.iter().all(|any| !world.disk(*any).finished.contains(**job as i64))
    };
    JobCounts {
        finished: disk.released - dead,
        waiting: disk.jobs.keys().filter(waits_here).count() as u64,
        dead,
    }
}

pub(super) fn usage(world: &World<Services>, now: SimTime, id: NodeId) -> Usage {
    let config = world.config();
    let part = config.part(config.part_of(id));
    let (jobs, has_replicas) = (part.kind.is_broker().then(|| job_counts(world, id)), part.replicas > 1);
    let Some((instance, now)) = instance(world, id, now) else {
        return Usage { jobs, has_replicas, ..Usage::default() };
    };
    let (settings, totals) = (instance.settings(config), instance.meter.at(now).totals);
    let share = |nanos: u64, of: u32| {
        (u128::from(nanos / u64::from(of)) * 1_000_000 / u128::from(now.0.max(1))).min(1_000_000) as u32
    };
    let utilization_ppm = match settings.kind {
        Kind::Limiter => {
            let of_tokens = settings.rate.map(|rate| share(u64::from(totals.received) * 1_000_000_000, rate));
            of_tokens.max(settings.concurrency.map(|most| share(totals.working, most)))
        }
        _ => workers(settings).map(|workers| share(totals.working, workers)),
    };
    let [received, delayed, dropped] = [totals.received, totals.waited, totals.dropped].map(u64::from);
    let edges = instance.calls.edges.iter();
    Usage {
        utilization_ppm,
        received,
        delayed,
        waited: totals.queueing,
        dropped,
        jobs,
        has_replicas,
        queued: u64::from(instance.meter.levels().1)
            + edges.clone().map(|edge| edge.pool_queue.len() as u64).sum::<u64>(),
        uptime: now.0,
        messages: totals.messages,
        connections_ppm: edges.map(|edge| edge.connection_time / (now.0 / 1_000_000).max(1)).collect(),
        leads: matches!(instance.role, role::LEADER | role::PRIMARY),
    }
}
