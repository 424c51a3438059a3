//! The invariants checked after every event: the five safety properties of Figure 3 and the laws of Figure 2.
//!
//! Only the server on which the event occurred is checked, using a small summary of its state. If the summary
//! is unchanged, as after a heartbeat, no further work is done. Running hashes compare two logs at an index
//! in one step, so no check traverses a log.

mod committed;
mod laws;
mod leaders;
mod logs;
mod summary;
#[cfg(test)]
mod tests;

use netsplit_sim::describe::Violation;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::property::{CheckStatus, Properties};
use netsplit_sim::world::World;

use super::Raft;
use super::config::Config;
use super::members::Members;
use super::observer::{Observer, Servers};
use super::quorum::ServerSet;
use crate::kit::cluster::Cluster;
use crate::kit::findings::{Findings, Report};

use committed::Committed;
use leaders::Leaders;
use logs::Applied;
use summary::Summary;

/// Checks the properties during a Raft run.
#[derive(Clone, Debug, Footprint)]
pub struct RaftProperties {
    /// The summary of each server after its last event.
    servers: Vec<Summary>,
    /// The leader of each term.
    leaders: Leaders,
    /// The committed entries: a fact about the disks that may not be known to any server.
    committed: Committed,
    /// The log that was applied up to each index.
    applied: Applied,
    initial: Members,
    /// The voters that have lost their disk and are still down.
    wiped: ServerSet,
    empty_disk_stays_out: bool,
    has_snapshots: bool,
    findings: Findings,
}

impl Properties<Raft> for RaftProperties {
    fn new(config: &Config, topology: Topology) -> Self {
        Self {
            servers: vec![Summary::default(); usize::from(topology.servers)],
            leaders: Leaders::default(),
            committed: Committed::new(topology),
            applied: Applied::default(),
            initial: config.initial_members(),
            wiped: ServerSet::default(),
            empty_disk_stays_out: config.empty_disk_stays_out,
            has_snapshots: false,
            findings: Findings::default(),
        }
    }

    fn after_step(&mut self, world: &World<Raft>, touched: Option<NodeId>, found: &mut Vec<Violation>) {
        if let Some(id) = touched.filter(|id| !id.is_client()) {
            self.check(world, id, found);
        }
    }

    fn check_status(&self, _world: &World<Raft>, property: u16) -> CheckStatus {
        self.findings.status(property)
    }
}

impl RaftProperties {
    /// A voter's lost disk is reported when it comes back with its vote, or earlier if no quorum is running that could
    /// remove it. A sequence may end before that matters, so it always waits. Without a vote, it counts as a new server.
    fn excuse_lost_disks(&mut self, observer: Observer<'_>, id: NodeId, now: &mut Summary) {
        let before = self.servers[usize::from(id.index())];
        if now.durable_term < before.durable_term {
            self.wiped.insert(id);
        }
        for wiped in self.wiped.iter() {
            let members = observer.members(observer.foremost());
            let running = members.voting().iter().filter(|other| observer.world.server(*other).is_some());
            let is_in_sequence = observer.world.is_of_sequence();
            if self.empty_disk_stays_out || !members.voting().contains(wiped) {
                self.wiped.remove(wiped);
                self.servers[usize::from(wiped.index())] = Summary::default();
                now.vote.take_if(|_| wiped == id);
            } else if wiped == id
                && (now.runs || !is_in_sequence && !members.quorum().is_met_by(running.collect()))
            {
                self.wiped.remove(id);
            } else if wiped == id {
                now.durable_term = before.durable_term;
            }
        }
    }

    /// Checks a step of this server.
    pub(crate) fn check(&mut self, world: &impl Cluster<Raft>, id: NodeId, found: &mut Vec<Violation>) {
        let position = usize::from(id.index());
        let mut now = Summary::of(world, id, &self.servers[position]);
        if now == self.servers[position] {
            return;
        }
        let observer = Observer { world, initial: self.initial };
        self.excuse_lost_disks(observer, id, &mut now);
        let before = &mut self.servers[position];
        let members = observer.members(id);
        let step = Change { world, id, members, before: std::mem::replace(before, now), now };
        let mut report = self.findings.report(found);
        laws::check(&step, &mut report);
        logs::check_append_only(&step, &mut report);
        logs::check_matching(&step, &mut report);
        self.leaders.check(&step, &mut report);
        self.committed.check(&step, &mut report);
        self.applied.check(&step, &mut report);
        self.has_snapshots |= world.disk(id).log.snapshot().is_some();
        if self.has_snapshots {
            logs::check_executed(&step, &mut report);
        }
        if step.now.durable_base > step.before.durable_base {
            // No member can apply these entries again. The running hashes of later ones still cover them.
            let bases = members.all().iter().map(|member| world.durable(member).log.base());
            let below_all = bases.min().unwrap_or_default().previous();
            self.committed.discard_up_to(below_all);
            self.applied.discard_up_to(below_all);
        }
    }
}

/// One server before and after an event that changed it.
struct Change<'a> {
    world: Servers<'a>,
    id: NodeId,
    /// Its configuration after the event.
    members: Members,
    before: Summary,
    now: Summary,
}

impl Change<'_> {
    /// Whether the server ran throughout the step, so that it retained its memory.
    fn kept_memory(&self) -> bool {
        self.before.runs && self.now.runs && self.before.incarnation == self.now.incarnation
    }
}
