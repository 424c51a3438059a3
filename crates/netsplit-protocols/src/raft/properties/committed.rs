//! Leader Completeness (Figure 3), defined over the ghost fact “committed”: the entry's leader, in that
//! entry's term, has made the entry and all earlier ones durable on a majority of its configuration.
//! The fact is computed from the
//! disks, and the servers' commit indexes are checked against it.

use std::collections::BTreeMap;

use netsplit_sim::encode::Digest;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::note::{Note, node};

use super::{Change, Report};
use crate::raft::about::property;
use crate::raft::log::Log;
use crate::raft::members::Members;
use crate::raft::rules;
use crate::raft::suffix::Suffix;
use crate::raft::types::{LogIndex, Term};

/// The committed entries, and the replication progress of the current leaders.
#[derive(Clone, Debug, Footprint)]
pub(super) struct Committed {
    servers: u16,
    facts: Suffix<Fact>,
    reigns: BTreeMap<NodeId, LeaderTerm>,
}

/// The fact that an entry is committed.
#[derive(Clone, Copy, Debug, Footprint)]
struct Fact {
    /// The term of the leader that committed the entry. Never decreases along the log.
    by: Term,
    /// Hash of the log up to and including the entry.
    hash: Digest,
}

/// A current leader's term, and how much of its log each server has stored.
#[derive(Clone, Debug, Footprint)]
struct LeaderTerm {
    term: Term,
    members: Members,
    /// For each server, the last index that it stored in this term.
    stored: Vec<LogIndex>,
    /// For each server, how much of `stored` is durable and matches the leader's log.
    durable: Vec<LogIndex>,
}

impl Committed {
    pub(super) fn new(topology: Topology) -> Self {
        Self { servers: topology.servers, facts: Suffix::default(), reigns: BTreeMap::new() }
    }

    /// Checks one server's step: what it stored, whether it is leader, and what it considers committed.
    pub(super) fn check(&mut self, step: &Change<'_>, report: &mut Report<'_>) {
        self.follow_reign(step, report);
        self.follow_disk(step);
        self.establish(step, false, report);
        // In one event, a leader can commit under one configuration and append the next.
        if let Some(reign) = self.reigns.get_mut(&step.id).filter(|reign| reign.members != step.members) {
            reign.members = step.members;
            self.establish(step, true, report);
        }
        self.check_belief(step, report);
    }

    pub(super) fn discard_up_to(&mut self, index: LogIndex) {
        self.facts.discard_up_to(index);
    }

    /// Detects that the server became or ceased to be leader, and checks a new leader's log.
    fn follow_reign(&mut self, step: &Change<'_>, report: &mut Report<'_>) {
        let term = step.now.term;
        let reigned = self.reigns.get(&step.id).is_some_and(|reign| reign.term == term);
        if !step.now.leads {
            self.reigns.remove(&step.id);
        } else if !reigned || !step.kept_memory() {
            let none = vec![LogIndex::NONE; usize::from(self.servers)];
            self.reigns.insert(
                step.id,
                LeaderTerm { term, members: step.members, stored: none.clone(), durable: none },
            );
            self.check_new_leader(step, report);
        }
    }

    /// §5.4: an entry committed in a term is present in the logs of the leaders for all higher terms.
    fn check_new_leader(&self, step: &Change<'_>, report: &mut Report<'_>) {
        let log = &step.world.disk(step.id).log;
        let mut index = self.facts.last_index();
        while self.facts.get(index).is_some_and(|fact| fact.by >= step.now.term) {
            index = index.previous();
        }
        self.check_complete(step.id, step.now.term, log, index, report);
    }

    /// Checks that a leader's log holds all committed entries up to `index`.
    fn check_complete(
        &self,
        leader: NodeId,
        term: Term,
        log: &Log,
        index: LogIndex,
        report: &mut Report<'_>,
    ) {
        if self.agrees(log, index) {
            return;
        }
        let first = self.facts.base().up_to(index).find(|index| !self.agrees(log, *index)).unwrap_or(index);
        let by = self.facts.get(first).map_or(Term(0), |fact| fact.by);
        let note = Note::new(rules::LEADER_INCOMPLETE, [node(leader), term.0, first.0, by.0]);
        report.violated(property::LEADER_COMPLETENESS, note);
    }

    /// Records how much of each current leader's log the server has stored, and how much of that is durable.
    fn follow_disk(&mut self, step: &Change<'_>) {
        let position = usize::from(step.id.index());
        let (live, durable) = (step.world.disk(step.id), step.world.durable(step.id));
        for (leader, reign) in &mut self.reigns {
            // An entry of this term can only have been stored in this term. An entry of an older term that is
            // stored later proves nothing about its own leader (§5.4.2).
            if step.now.term == reign.term && live.log.last_term() == reign.term {
                reign.stored[position] = step.now.log.index;
            }
            let index = reign.stored[position].min(step.now.durable_log.index);
            let leaders = &step.world.disk(*leader).log;
            let counts = durable.log.term_at(index) == Some(reign.term)
                && durable.log.hash_at(index) == leaders.hash_at(index);
            reign.durable[position] = if counts { index } else { LogIndex::NONE };
            if !step.now.runs {
                reign.stored[position] = reign.durable[position];
            }
        }
    }

    /// Records the entries that this step committed, and checks that every leader of a higher term already has them.
    fn establish(&mut self, step: &Change<'_>, has_new_members: bool, report: &mut Report<'_>) {
        for (leader, reign) in &self.reigns {
            let (known, durable) =
                (self.facts.last_index(), |id: NodeId| reign.durable[usize::from(id.index())]);
            // A quorum can be new only if this server has joined it, or has changed who counts.
            if durable(step.id) <= known && !has_new_members {
                continue;
            }
            let Some(reached) = reign.members.quorum().reached_above(known, durable) else { continue };
            let log = &step.world.disk(*leader).log;
            for index in known.up_to(reached) {
                let hash = log.hash_at(index).unwrap_or_default();
                self.facts.push(Fact { by: reign.term, hash });
            }
            report.tested(property::LEADER_COMPLETENESS);
            for (other, later) in self.reigns.iter().filter(|(_, other)| other.term > reign.term) {
                let log = &step.world.disk(*other).log;
                self.check_complete(*other, later.term, log, reached, report);
            }
        }
    }

    /// Checks that the entries a server considers committed really are.
    fn check_belief(&self, step: &Change<'_>, report: &mut Report<'_>) {
        let believed = step.now.commit_index;
        if believed <= step.before.commit_index {
            return;
        }
        report.tested(property::COMMIT_INDEX_TRUE);
        if !self.agrees(&step.world.disk(step.id).log, believed) {
            let note = Note::new(rules::TOOK_FOR_COMMITTED, [node(step.id), believed.0]);
            report.violated(property::COMMIT_INDEX_TRUE, note);
        }
    }

    /// Whether the log up to `index` matches the committed entries. Discarded entries are compared as a whole.
    fn agrees(&self, log: &Log, index: LogIndex) -> bool {
        let index = index.max(log.base());
        index <= self.facts.base()
            || self.facts.get(index).is_some_and(|fact| log.hash_at(index) == Some(fact.hash))
    }
}
