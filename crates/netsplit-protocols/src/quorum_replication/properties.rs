//! The invariants checked after every event. Only the event's changes are checked. The server's trail lists
//! them, so nothing is copied and no store is scanned.

use std::rc::Rc;

use netsplit_sim::clock::LocalTime;
use netsplit_sim::describe::Violation;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::note::{Note, node};
use netsplit_sim::property::{CheckStatus, Properties};
use netsplit_sim::world::World;
use netsplit_words::word;

use super::QuorumReplication;
use super::about::property;
use super::config::{Config, Quorum};
use super::disk::{Hints, Kept};
use super::object::{Object, Reconciliation, Stored, age, noted};
use super::rules;
use super::server::Server;
use super::timestamp_properties::{KeyHistory, RING_CHANGED};
use super::trail::Acknowledged;
use crate::kit::cluster::Cluster;
use crate::kit::findings::{Findings, Report};
use crate::version_vector::Version;

const UNSYNCED: &str = word!("A server has crashed, and writes are not synced.");

/// Checks the properties of a run.
#[derive(Clone, Debug, Footprint)]
pub struct QuorumProperties {
    /// Each server's state after its last event.
    servers: Vec<ObservedServer>,
    keys: KeyHistory,
    findings: Findings,
}

/// The last observed state of a server.
#[derive(Clone, Debug, Default)]
struct ObservedServer {
    incarnation: u32,
    /// How much of the server's trail has been checked.
    noted: u64,
    /// The hints that would survive a crash.
    durable: Rc<Hints>,
}

impl Footprint for ObservedServer {
    fn heap(&self, other: Option<&Self>) -> usize {
        self.durable.heap(other.map(|other| &other.durable))
    }
}

type Servers<'a> = &'a dyn Cluster<QuorumReplication>;

impl Properties<QuorumReplication> for QuorumProperties {
    fn new(_config: &Config, topology: Topology) -> Self {
        Self {
            servers: vec![ObservedServer::default(); usize::from(topology.servers)],
            keys: KeyHistory::default(),
            findings: Findings::default(),
        }
    }

    fn after_step(
        &mut self,
        world: &World<QuorumReplication>,
        touched: Option<NodeId>,
        found: &mut Vec<Violation>,
    ) {
        if let Some(id) = touched.filter(|id| !id.is_client()) {
            self.check(world, |id| world.clock(id).read(world.now()), id, found);
        }
    }

    fn check_status(&self, world: &World<QuorumReplication>, property: u16) -> CheckStatus {
        let config = world.config();
        let applies = match property {
            property::HINTS_KEPT => {
                config.quorum == Quorum::Sloppy || config.is_cassandra() && config.hinted_handoff
            }
            property::SIBLINGS_CONCURRENT => config.reconciliation != Reconciliation::LastWriterWins,
            property::DELETES_STAY => self.keys.has_deletes(),
            _ => true,
        };
        if applies { self.findings.status(property) } else { CheckStatus::Inapplicable }
    }
}

impl QuorumProperties {
    /// Checks a step of this server.
    pub(crate) fn check(
        &mut self,
        world: Servers<'_>,
        clock: impl Fn(NodeId) -> LocalTime,
        id: NodeId,
        found: &mut Vec<Violation>,
    ) {
        let Some(server) = world.server(id) else { return };
        let incarnation = world.incarnation(id);
        let seen = &mut self.servers[usize::from(id.index())];
        let reborn = seen.incarnation != incarnation;
        let fresh = reborn || seen.noted != server.trail.noted;
        (seen.incarnation, seen.noted) = (incarnation, server.trail.noted);
        let (hints, durable) = (&kept(world, server, id).hints, &world.durable(id).hints);
        // Hints that were not yet durable were never acknowledged, so a crash may lose them.
        let before_crash = reborn.then_some(std::mem::replace(&mut seen.durable, durable.clone()));
        let mut report = self.findings.report(found);
        if reborn && !world.config().sync_writes {
            report.not_checked(property::HINTS_KEPT, UNSYNCED);
        } else if fresh {
            let is_owed = |((home, key), hint): &(&(NodeId, u32), &Object)| {
                let is_expired = age(hint, clock(id).max(clock(*home))) >= world.config().gc_grace;
                !is_expired
                    && !self.keys.is_purged(*key, hint)
                    && !server.membership().removed().contains(*home)
            };
            let deleted = server.trail.unhinted.iter().map(|(place, hint)| (place, hint));
            let before = before_crash.iter().flat_map(|all| all.iter()).chain(deleted);
            check_hints(world, id, before.filter(is_owed), hints, &mut report);
        }
        if reborn {
            self.keys.forget_reads(id);
        }
        if fresh {
            check_trail(world, &mut self.keys, id, server, &mut report);
        }
    }
}

fn check_trail(
    world: Servers<'_>,
    keys: &mut KeyHistory,
    id: NodeId,
    server: &Server,
    report: &mut Report<'_>,
) {
    for (key, before) in &server.trail.changed {
        let now = kept(world, server, id).store.get(*key);
        check_advance(world.config().reconciliation, id, *key, before, &now, report);
        check_siblings(id, *key, &now, report);
        check_names(world, id, *key, &now, report);
        keys.check_deleted(id, *key, &now, report);
    }
    for acknowledged in
        server.trail.acknowledged.iter().filter(|write| !keys.is_purged(write.key, &write.object))
    {
        check_stored(world, id, acknowledged, report);
    }
    let excuse = || {
        let has_lost_writes =
            !world.config().sync_writes && world.topology().servers().any(|id| world.incarnation(id) > 0);
        has_lost_writes.then_some(UNSYNCED).or(has_ring_changed(world).then_some(RING_CHANGED))
    };
    for (key, seen) in &server.trail.seen {
        keys.check(id, *key, seen, excuse, report);
    }
}

fn has_ring_changed(world: Servers<'_>) -> bool {
    world.topology().servers().any(|id| !world.disk(id).membership.is_unknown())
}

/// §4.4: a version is replaced only by one that descends from it.
fn check_advance(
    rule: Reconciliation,
    id: NodeId,
    key: u32,
    before: &Object,
    now: &Object,
    report: &mut Report<'_>,
) {
    if !before.versions().is_empty() {
        report.tested(property::VERSIONS_ADVANCE);
    }
    if rule.covers(now, before) {
        return;
    }
    let note = Note::new(rules::VERSION_LOST, [node(id), u64::from(key), noted(before)]);
    report.violated(property::VERSIONS_ADVANCE, note);
}

/// §4.4: no sibling descends from another.
fn check_siblings(id: NodeId, key: u32, now: &Object, report: &mut Report<'_>) {
    let versions = now.versions();
    let follows = |one: &Version<Stored>| versions.iter().any(|other| other.follows(one));
    if versions.len() < 2 {
        return;
    }
    report.tested(property::SIBLINGS_CONCURRENT);
    if versions.iter().any(follows) {
        let note = Note::new(rules::SIBLING_FOLLOWS, [node(id), u64::from(key)]);
        report.violated(property::SIBLINGS_CONCURRENT, note);
    }
}

/// No two values have the same dot, on this server or any other.
fn check_names(world: Servers<'_>, id: NodeId, key: u32, now: &Object, report: &mut Report<'_>) {
    for other in world.topology().servers().filter(|other| *other != id) {
        let Some(theirs) = held(world, other).store.find(key) else { continue };
        report.tested(property::NAMES_UNIQUE);
        if theirs.versions().iter().any(|version| contradicts(version, now)) {
            let note = Note::new(rules::SAME_NAME, [node(id), node(other), u64::from(key)]);
            report.violated(property::NAMES_UNIQUE, note);
        }
    }
}

/// §4.5: an acknowledged write is on as many disks as were counted, including those of stand-ins. After a
/// ring change, two of the counted servers may have handed their copies to the same server.
fn check_stored(world: Servers<'_>, id: NodeId, acknowledged: &Acknowledged, report: &mut Report<'_>) {
    let rule = world.config().reconciliation;
    let Acknowledged { key, object, by } = acknowledged;
    if has_ring_changed(world) {
        let reason = word!("The ring has changed, so two copies may have moved to one server.");
        return report.not_checked(property::ACKNOWLEDGED_STORED, reason);
    }
    report.tested(property::ACKNOWLEDGED_STORED);
    let has = |id: &NodeId| {
        world.durable(*id).readable(*key, world.config()).any(|known| rule.covers(known, object))
    };
    let count = world.topology().servers().filter(has).count() as u64;
    if count < u64::from(*by) {
        let note = Note::new(rules::ACKNOWLEDGED_MISSING, [node(id), u64::from(*key), count, u64::from(*by)]);
        report.violated(property::ACKNOWLEDGED_STORED, note);
    }
}

/// §4.6: a hint is discarded only once its home replica has its contents. If the home replica is down, its
/// disk is checked. If memory is trusted, a home replica that has crashed may have had the contents and lost
/// them.
fn check_hints<'a>(
    world: Servers<'_>,
    id: NodeId,
    before: impl Iterator<Item = (&'a (NodeId, u32), &'a Object)>,
    now: &Hints,
    report: &mut Report<'_>,
) {
    let rule = world.config().reconciliation;
    for ((home, key), hint) in before {
        let crashed = world.incarnation(*home) > 0 || world.server(*home).is_none();
        if now.contains_key(&(*home, *key)) {
            continue;
        }
        if crashed && !world.config().sync_writes {
            report.not_checked(property::HINTS_KEPT, UNSYNCED);
            continue;
        }
        report.tested(property::HINTS_KEPT);
        if !held(world, *home).store.find(*key).is_some_and(|held| rule.covers(held, hint)) {
            let note = Note::new(rules::HINT_LOST, [node(id), u64::from(*key), node(*home)]);
            report.violated(property::HINTS_KEPT, note);
        }
    }
}

fn kept<'a>(world: Servers<'a>, server: &'a Server, id: NodeId) -> &'a Kept {
    if world.config().sync_writes { world.disk(id) } else { &server.memory }
}

/// What a server has, whether it is running or not.
fn held(world: Servers<'_>, id: NodeId) -> &Kept {
    world.server(id).map_or(world.disk(id), |server| kept(world, server, id))
}

fn contradicts(version: &Version<Stored>, object: &Object) -> bool {
    let same_name = object.versions().iter().find(|own| own.dot == version.dot);
    same_name.is_some_and(|own| own.value != version.value)
}
