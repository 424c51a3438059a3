//! The verdicts about a map, from what its parts report that they did.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use netsplit_map::{Kind, Part, Replication};
use netsplit_sim::describe::{Violation, value_arg};
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::Value;
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::note::{Note, node};
use netsplit_sim::property::{CheckStatus, Properties};
use netsplit_sim::run::Status;
use netsplit_sim::time::SimTime;
use netsplit_sim::world::World;
use netsplit_words::word;

use super::Services;
use super::about::{
    ADMIT, CHARGE, CHARGED_TWICE, DATA_LOST, JOB_ACCEPTED, JOB_RELEASED, OVER_THE_RATE, REBUILT, STALE_READ,
    STORED, TAKE_OVER, USER_FRESH_READ_DONE, USER_WRITE_DONE, WRITE_LOST, property,
};
use super::cluster_properties::ClusterProperties;
use super::config::Config;
use super::database::{Table, Version};
use super::order_set::OrderSet;
use crate::kit::findings::Findings;

/// The replaced values of a key that are remembered. A read that returns an older one is not checked.
const REPLACED: usize = 64;

#[derive(Clone, Debug, Default, Footprint)]
pub(super) struct ServiceProperties {
    /// By part, the orders that it has charged for.
    charged: Vec<OrderSet>,
    /// By part, the positions of the unfinished jobs that a broker with replicas has acknowledged.
    accepted: Vec<BTreeSet<u64>>,
    /// By server.
    servers: Vec<Seen>,
    /// By key, if reads must be fresh.
    keys: Option<BTreeMap<u32, Writes>>,
    clusters: ClusterProperties,
    findings: Findings,
}

#[derive(Clone, Copy, Debug, Default, Footprint)]
struct Seen {
    /// The latest write that it has acknowledged as a primary.
    acknowledged: Version,
    /// The epoch that it last started, and the latest write that it had then.
    took_over: Option<(u32, Version)>,
    /// Whether a queue or log has something on its disk.
    holds_orders: bool,
    /// The time at which a limiter would have earned all that it has admitted, in nanoseconds times its rate.
    earned_at: u64,
    /// The rate and the burst of its latest admission.
    limit: (u64, u64),
}

/// The acknowledged writes of one key, as note arguments.
#[derive(Clone, Debug, Footprint)]
struct Writes {
    /// Those that no other is known to follow, each with the time of its acknowledgement.
    latest: Vec<(u64, SimTime)>,
    /// The others, each with the time at which a write that followed it was acknowledged.
    replaced: VecDeque<(u64, SimTime)>,
    /// The highest of the values that no longer fit into `replaced`.
    forgotten: Option<u64>,
}

impl Properties<Services> for ServiceProperties {
    fn new(config: &Config, topology: Topology) -> Self {
        Self {
            charged: vec![OrderSet::default(); config.map.parts.len()],
            accepted: vec![BTreeSet::new(); config.map.parts.len()],
            servers: vec![Seen::default(); usize::from(topology.servers)],
            keys: config.expects_fresh_reads().then(BTreeMap::new),
            clusters: ClusterProperties::default(),
            findings: Findings::default(),
        }
    }

    fn on_notes(&mut self, world: &World<Services>, notes: &[Note], found: &mut Vec<Violation>) {
        let (config, now) = (world.config(), world.now());
        for Note { rule, args } in notes {
            let id = NodeId::from_raw(args[0] as u16);
            let (property, violation) = match *rule {
                CHARGE => (property::CHARGED_ONCE, self.check_charge(config, id, args[1])),
                STORED => {
                    self.seen(id).acknowledged = Version::from_argument(args[1]);
                    (property::NOTHING_LOST, self.check_failovers(config, id))
                }
                TAKE_OVER => {
                    self.seen(id).took_over = Some((args[2] as u32, Version::from_argument(args[3])));
                    (property::NOTHING_LOST, self.check_failovers(config, id))
                }
                REBUILT => (property::NOTHING_LOST, self.check_copy(id, &world.disk(id).table)),
                JOB_ACCEPTED => {
                    self.accepted[usize::from(config.part_of(id))].insert(args[2]);
                    (property::NOTHING_LOST, None)
                }
                JOB_RELEASED => {
                    self.accepted[usize::from(config.part_of(id))].remove(&args[2]);
                    continue;
                }
                ADMIT => (property::RATE_LIMIT, self.check_rate(id, args[2], args[3], now)),
                USER_WRITE_DONE => {
                    self.record_write(*args, now);
                    continue;
                }
                USER_FRESH_READ_DONE if self.may_have_forgotten(*args) => {
                    let reason = word!(
                        "A read returned a value that may be older than the writes that are remembered."
                    );
                    self.findings.report(found).not_checked(property::FRESH_READS, reason);
                    continue;
                }
                USER_FRESH_READ_DONE => (property::FRESH_READS, self.check_read(*args, now)),
                _ => continue,
            };
            let mut report = self.findings.report(found);
            report.tested(property);
            if let Some(note) = violation {
                report.violated(property, note);
            }
        }
    }

    fn after_step(&mut self, world: &World<Services>, touched: Option<NodeId>, found: &mut Vec<Violation>) {
        let Some(id) = touched.filter(|id| !id.is_client()) else { return };
        let (config, disk) = (world.config(), world.durable(id));
        let has_no_disk = world.has_lost_disk(id) && world.status(id) == Status::Crashed;
        let (part, mut report) = (config.part(config.part_of(id)), self.findings.report(found));
        let is_lost = match part.kind {
            Kind::Queue | Kind::Topic if part.replicas > 1 => {
                let is_kept =
                    |job: &u64| config.shard_of(id).0.iter().any(|id| world.disk(*id).knows_job(*job));
                has_no_disk && !self.accepted[usize::from(config.part_of(id))].iter().all(is_kept)
            }
            Kind::Queue | Kind::Topic | Kind::Log => {
                let holds_orders = !disk.jobs.is_empty() || disk.events.last().is_some();
                if holds_orders {
                    report.tested(property::NOTHING_LOST);
                }
                std::mem::replace(&mut self.servers[usize::from(id.index())].holds_orders, holds_orders)
                    && !holds_orders
                    && has_no_disk
            }
            Kind::Database if is_cluster(part) => {
                self.clusters.check(world, id, &mut report);
                if has_no_disk {
                    let reason = word!("A cluster has lost a disk, and its writes are not tracked.");
                    report.not_checked(property::NOTHING_LOST, reason);
                }
                false
            }
            Kind::Database if has_no_disk => {
                let shard = config.shard_of(id).0.iter();
                let acknowledged =
                    shard.clone().map(|id| self.servers[usize::from(id.index())].acknowledged).max();
                acknowledged > shard.map(|id| world.disk(*id).table.latest).max()
            }
            _ => false,
        };
        if is_lost {
            report.violated(property::NOTHING_LOST, Note::new(DATA_LOST, [node(id)]));
        }
    }

    fn check_status(&self, world: &World<Services>, property: u16) -> CheckStatus {
        let map = &world.config().map;
        let applies = map.parts.iter().chain(&map.changes).any(|part| match property {
            property::CHARGED_ONCE => part.charges,
            property::NOTHING_LOST => {
                matches!(part.kind, Kind::Database | Kind::Queue | Kind::Topic | Kind::Log)
            }
            property::RATE_LIMIT => part.kind == Kind::Limiter,
            property::CLUSTERS_SAFE => is_cluster(part),
            _ => true,
        });
        if applies { self.findings.status(property) } else { CheckStatus::Inapplicable }
    }
}

fn is_cluster(part: &Part) -> bool {
    matches!(part.replication, Replication::Raft | Replication::Quorum)
}

impl ServiceProperties {
    fn seen(&mut self, id: NodeId) -> &mut Seen {
        &mut self.servers[usize::from(id.index())]
    }

    fn check_charge(&mut self, config: &Config, id: NodeId, order: u64) -> Option<Note> {
        let part = usize::from(config.part_of(id));
        let is_first = self.charged[part].insert(order as i64)
            && !config.rivals[part].iter().any(|rival| self.charged[*rival].contains(order as i64));
        (!is_first).then(|| Note::new(CHARGED_TWICE, [node(id), order]))
    }

    /// A replica has a prefix of its primary's history. So a write is lost if a later epoch began before it.
    fn check_failovers(&self, config: &Config, id: NodeId) -> Option<Note> {
        let shard = config.shard_of(id).0.iter().map(|id| (*id, &self.servers[usize::from(id.index())]));
        shard.clone().find_map(|(new, seen)| {
            let (epoch, had) = seen.took_over?;
            let (old, _) =
                shard.clone().find(|(_, old)| old.acknowledged.epoch < epoch && old.acknowledged > had)?;
            Some(Note::new(WRITE_LOST, [node(old), node(new)]))
        })
    }

    /// A primary that is rebuilt before anybody takes over is the primary again, with whatever it has copied.
    fn check_copy(&self, id: NodeId, copy: &Table) -> Option<Note> {
        let acknowledged = self.servers[usize::from(id.index())].acknowledged;
        let is_lost = acknowledged.epoch == copy.epoch && acknowledged > copy.latest;
        is_lost.then(|| Note::new(WRITE_LOST, [node(id), node(id)]))
    }

    /// The generic cell rate algorithm, in true time: another way to state the bound than the limiter's bucket.
    fn check_rate(&mut self, id: NodeId, rate: u64, burst: u64, now: SimTime) -> Option<Note> {
        const SECOND: u64 = 1_000_000_000;
        let Seen { earned_at, limit, .. } = self.seen(id);
        // A change of the rate or the burst starts a new bound.
        let earlier = if std::mem::replace(limit, (rate, burst)) == (rate, burst) { *earned_at } else { 0 };
        *earned_at = earlier.max(now.0 * rate).min(now.0 * rate + burst * SECOND) + SECOND;
        let is_over = *earned_at > now.0 * rate + burst * SECOND;
        is_over.then(|| Note::new(OVER_THE_RATE, [node(id)]))
    }

    fn record_write(&mut self, [_, key, value, took]: [u64; 4], now: SimTime) {
        let Some(keys) = &mut self.keys else { return };
        let never_written = || Writes {
            latest: vec![(value_arg(Value::Absent), SimTime::ZERO)],
            replaced: VecDeque::new(),
            forgotten: None,
        };
        let Writes { latest, replaced, forgotten } = keys.entry(key as u32).or_insert_with(never_written);
        let sent = SimTime(now.0.saturating_sub(took));
        replaced.extend(latest.extract_if(.., |(_, at)| *at <= sent).map(|(older, _)| (older, now)));
        replaced.retain(|(older, _)| *older != value);
        let oldest = replaced.drain(..replaced.len().saturating_sub(REPLACED));
        *forgotten = oldest.map(|(value, _)| value).chain(*forgotten).max();
        latest.push((value, now));
    }

    fn may_have_forgotten(&self, [_, key, value, _]: [u64; 4]) -> bool {
        self.keys.as_ref().and_then(|keys| keys.get(&(key as u32))).is_some_and(|writes| {
            Some(value) <= writes.forgotten
                && writes.latest.iter().chain(&writes.replaced).all(|(known, _)| *known != value)
        })
    }

    fn check_read(&self, [request, key, value, took]: [u64; 4], now: SimTime) -> Option<Note> {
        let sent = SimTime(now.0.saturating_sub(took));
        let replaced = &self.keys.as_ref()?.get(&(key as u32))?.replaced;
        let is_stale = replaced.iter().any(|(older, at)| *older == value && *at < sent);
        is_stale.then(|| Note::new(STALE_READ, [request, key, value]))
    }
}
