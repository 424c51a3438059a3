//! The invariants checked after every event. They use the ghost fact “chosen”: a phase 2 quorum has the same
//! proposal on disk in the same ballot, even if no server knows it yet.

use std::collections::{BTreeMap, VecDeque};

use netsplit_sim::describe::Violation;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::note::{Note, node};
use netsplit_sim::property::{CheckStatus, Properties};
use netsplit_sim::world::World;

use super::about::property;
use super::ballot::Ballot;
use super::config::Config;
use super::disk::{Command, Disk, Proposal, Write};
use super::{MultiPaxos, rules};
use crate::kit::cow_vec::CowVec;
use crate::kit::findings::{Findings, Report};
use crate::quorum::ServerSet;

/// Checks the properties against the disks.
#[derive(Clone, Debug, Footprint)]
pub struct PaxosProperties {
    /// Number of acceptances needed to choose a value.
    quorum: u32,
    /// Each server's disk state after its last event.
    seen: Vec<ObservedServer>,
    /// The proposed value and its acceptors, by entry and ballot. Retained while they could still choose a
    /// different value.
    accepted: BTreeMap<(u64, Ballot), (Command, ServerSet)>,
    chosen: ChosenValues,
    findings: Findings,
}

#[derive(Clone, Debug, Default, Footprint)]
struct ObservedServer {
    promised: Ballot,
    /// How many of its writes have been seen.
    written: u64,
    /// The acceptances that are not yet durable, each with the number of its write.
    unsynced: VecDeque<(u64, (u64, Proposal))>,
    /// Number of entries that the server considers chosen.
    learned: u64,
}

/// The chosen values, by entry.
#[derive(Clone, Debug, Default, Footprint)]
struct ChosenValues {
    /// The contiguous prefix of chosen values.
    first: CowVec<Command>,
    later: BTreeMap<u64, Command>,
}

impl ChosenValues {
    fn get(&self, index: u64) -> Option<&Command> {
        self.first.get(index as usize - 1).or_else(|| self.later.get(&index))
    }

    fn add(&mut self, index: u64, command: Command) {
        self.later.insert(index, command);
        while let Some(next) = self.later.remove(&(self.first.len() as u64 + 1)) {
            self.first.push(next);
        }
    }
}

impl Properties<MultiPaxos> for PaxosProperties {
    fn new(config: &Config, topology: Topology) -> Self {
        Self {
            quorum: config.phase_2_quorum(),
            seen: vec![ObservedServer::default(); usize::from(topology.servers)],
            accepted: BTreeMap::new(),
            chosen: ChosenValues::default(),
            findings: Findings::default(),
        }
    }

    fn after_step(&mut self, world: &World<MultiPaxos>, touched: Option<NodeId>, found: &mut Vec<Violation>) {
        let Some(id) = touched.filter(|id| !id.is_client()) else { return };
        let mut findings = std::mem::take(&mut self.findings);
        let mut report = findings.report(found);
        self.check_accepted(world, id, &mut report);
        self.check_promise(id, world.durable(id), &mut report);
        self.check_learned(id, world.disk(id), &mut report);
        self.findings = findings;
    }

    fn check_status(&self, _world: &World<MultiPaxos>, property: u16) -> CheckStatus {
        self.findings.status(property)
    }
}

impl PaxosProperties {
    fn check_promise(&mut self, id: NodeId, disk: &Disk, report: &mut Report<'_>) {
        let before = &mut self.seen[usize::from(id.index())];
        if disk.promised != before.promised {
            report.tested(property::PROMISES_KEPT);
        }
        if disk.promised < before.promised {
            let note = Note::new(rules::FORGOT_PROMISE, [node(id), before.promised.round.into()]);
            report.violated(property::PROMISES_KEPT, note);
        }
        before.promised = disk.promised;
    }

    /// Follows the writes, not the disk: one sync may cover two acceptances of an entry, and both count.
    fn check_accepted(&mut self, world: &World<MultiPaxos>, id: NodeId, report: &mut Report<'_>) {
        let (at, (synced, writes)) = (usize::from(id.index()), world.unsynced(id));
        while let Some((_, (index, proposal))) =
            self.seen[at].unsynced.pop_front_if(|(number, _)| *number <= synced)
        {
            let on_disk = world.durable(id).accepted.get(&index).map(|stored| stored.ballot);
            if world.server(id).is_none() && on_disk < Some(proposal.ballot) {
                // The crash has lost it.
                continue;
            }
            if proposal.ballot < self.seen[at].promised {
                let note = Note::new(rules::BROKE_PROMISE, [node(id), index, proposal.ballot.round.into()]);
                report.violated(property::PROMISES_KEPT, note);
            }
            self.count(id, index, proposal, report);
        }
        let seen = &mut self.seen[at];
        seen.written = seen.written.max(synced);
        for write in writes.skip((seen.written - synced) as usize) {
            seen.written += 1;
            if let Write::Accept(index, proposal) = write {
                seen.unsynced.push_back((seen.written, (*index, *proposal)));
            }
        }
    }

    /// Counts a server's acceptance and checks whether the proposal is now chosen.
    fn count(&mut self, id: NodeId, index: u64, proposal: Proposal, report: &mut Report<'_>) {
        let Proposal { ballot, command } = proposal;
        if self.chosen.get(index) == Some(&command) {
            return;
        }
        let (proposed, by) = self.accepted.entry((index, ballot)).or_insert((command, ServerSet::default()));
        report.tested(property::ONE_PROPOSAL);
        if *proposed != command {
            let note = Note::new(rules::TWO_PROPOSALS, [node(ballot.proposer), index, ballot.round.into()]);
            report.violated(property::ONE_PROPOSAL, note);
            return;
        }
        by.insert(id);
        if by.count() < self.quorum {
            return;
        }
        report.tested(property::ONE_VALUE);
        if self.chosen.get(index).is_some() {
            report.violated(property::ONE_VALUE, Note::new(rules::CHOSEN_TWICE, [index, node(id)]));
            return;
        }
        self.chosen.add(index, command);
        // Further acceptances of the same value cannot choose a different one.
        let of_entry = (index, Ballot::default())..(index + 1, Ballot::default());
        self.accepted.extract_if(of_entry, |_, (proposed, _)| *proposed == command).for_each(drop);
    }

    fn check_learned(&mut self, id: NodeId, disk: &Disk, report: &mut Report<'_>) {
        let before = &mut self.seen[usize::from(id.index())].learned;
        let now = disk.chosen.last_index();
        if now > *before {
            report.tested(property::ONLY_CHOSEN_LEARNED);
        }
        let wrong = (*before + 1..=now).find(|index| disk.chosen.get(*index) != self.chosen.get(*index));
        if let Some(index) = wrong {
            let note = Note::new(rules::LEARNED_UNCHOSEN, [node(id), index]);
            report.violated(property::ONLY_CHOSEN_LEARNED, note);
        }
        *before = now;
    }
}
