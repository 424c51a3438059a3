//! Explains why an entry is not committed (§5.3, §5.4.2).

use netsplit_sim::describe::Sentence;
use netsplit_sim::id::{Link, NodeId, Step};
use netsplit_sim::journey::{Ending, Journey};
use netsplit_sim::run::Status;
use netsplit_sim::sentence;

use super::super::choices::LeaderDisk;
use super::super::log::Log;
use super::super::rules;
use super::super::types::{LogIndex, Term};
use super::facts::{Facts, quoted};
use super::{catch_up, configuration, election};

/// Message kinds: AppendEntries with entries, and its reply.
const APPEND_ENTRIES: u8 = 5;
const REPLY: u8 = 6;

/// An entry in one server's log.
struct StoredEntry<'a> {
    facts: &'a Facts<'a>,
    holder: NodeId,
    index: LogIndex,
    term: Term,
}

/// Whether another server knows that this entry of `holder`'s log is committed.
pub(super) fn is_known_elsewhere(facts: &Facts<'_>, holder: NodeId, index: LogIndex) -> bool {
    let term = facts.world.disk(holder).log.term_at(index);
    term.is_some_and(|term| StoredEntry { facts, holder, index, term }.known_to().is_some())
}

/// Explains why the entry at this index of a server's log is not committed.
pub(super) fn not_committed(facts: &Facts<'_>, holder: NodeId, index: LogIndex) -> Vec<Sentence> {
    if facts.commit_index(holder) >= index {
        let told =
            sentence!("{holder} already knows that entry {index} is committed.", holder, index = index.0);
        return vec![told.of("§5.3")];
    }
    let Some(term) = facts.world.disk(holder).log.term_at(index) else {
        return vec![sentence!("The log of {holder} has no entry {index}.", holder, index = index.0)];
    };
    let entry = StoredEntry { facts, holder, index, term };
    match entry.known_to() {
        Some(other) => entry.not_told(other),
        None => entry.explained(),
    }
}

impl StoredEntry<'_> {
    /// A server that knows that this same entry is committed.
    fn known_to(&self) -> Option<NodeId> {
        let knows = |id: &NodeId| self.facts.commit_index(*id) >= self.index && self.is_written_at(*id);
        self.facts.world.topology().servers().find(knows)
    }

    fn is_written_at(&self, id: NodeId) -> bool {
        self.is_in(&self.facts.world.disk(id).log)
    }

    /// Whether a log has the entry. If it has discarded that index, its last discarded entry tells: one leader made
    /// all entries of a term, and equal hashes mean equal prefixes.
    fn is_in(&self, log: &Log) -> bool {
        let index = self.index.max(log.base());
        log.hash_at(index) == self.facts.world.disk(self.holder).log.hash_at(index)
            || index > self.index && log.term_at(index) == Some(self.term)
    }

    /// Whether the entry is durable on a server.
    fn is_at(&self, id: NodeId) -> bool {
        self.is_in(&self.facts.world.durable(id).log)
    }

    /// Explains that the entry is committed but the holder does not know yet.
    fn not_told(&self, other: NodeId) -> Vec<Sentence> {
        let Self { facts, holder, index, .. } = *self;
        let index = index.0;
        if facts.leads(holder).is_some() {
            let told = sentence!(
                "Entry {index} is committed, and {other} knows it. {holder} will find out once an entry from its \
                 own term {term} is on a majority.",
                index,
                other,
                holder,
                term = facts.term(holder).0
            );
            return vec![told.of("§5.4.2")];
        }
        let told = sentence!(
            "Entry {index} is committed, and {other} knows it. {holder} will find out from the next \
             AppendEntries that reaches it.",
            index,
            other,
            holder
        );
        let told = told.of("§5.3");
        let obstacles = facts.leader().map(|leader| facts.obstacles(leader, &[holder])).unwrap_or_default();
        std::iter::once(told).chain(obstacles).collect()
    }

    fn explained(&self) -> Vec<Sentence> {
        let facts = self.facts;
        let own = facts.leads(self.holder).map(|_| self.holder);
        let leader = own.or_else(|| facts.leader());
        let mut told = vec![self.copies(leader.unwrap_or(self.holder))];
        let Some(leader) = leader else {
            told.push(sentence!("Only a leader can commit, and there is none.").of("§5.3"));
            told.extend(election::nobody_leads(facts));
            return told;
        };
        if self.index < facts.world.disk(leader).log.base() {
            let told = sentence!(
                "{leader} has committed an entry at that index and replaced it with a snapshot.",
                leader
            );
            return [vec![told.of("§7")], catch_up::behind(facts, self.holder)].concat();
        }
        told.extend(configuration::in_use(facts, leader));
        told.extend(self.overtaken(leader));
        if !self.is_written_at(leader) {
            told.push(self.doomed(leader));
            return told;
        }
        told.extend(self.older_term(leader));
        told.extend(self.missing(leader));
        told
    }

    /// `Entry 3, of term 1, is on the disks of n1 and n5: 2 of 5 servers. A leader commits it once 3 have it.`
    fn copies(&self, leader: NodeId) -> Sentence {
        let at: Vec<NodeId> = self.facts.world.topology().servers().filter(|id| self.is_at(*id)).collect();
        let (index, term) = (self.index.0, self.term.0);
        let (share, majority) = (self.facts.share(&at, leader), self.facts.needed(leader));
        let told = match at.as_slice() {
            [] => sentence!(
                "Entry {index}, from term {term}, is not on any disk yet: {share}.",
                index,
                term,
                share
            ),
            [one] => sentence!(
                "Entry {index}, from term {term}, is on the disk of {one}: {share}.",
                index,
                term,
                one,
                share
            ),
            many => sentence!(
                "Entry {index}, from term {term}, is on the disks of {many}: {share}.",
                index,
                term,
                many,
                share
            ),
        };
        let rule = sentence!("A leader commits it once it is on a majority ({majority} servers).", majority);
        told.then(rule).of("§5.3")
    }

    /// Reports that another server leads a later term, unknown to `leader`.
    fn overtaken(&self, leader: NodeId) -> Option<Sentence> {
        let facts = self.facts;
        let later = facts.leader().filter(|later| facts.term(*later) > facts.term(leader))?;
        let (term, higher) = (facts.term(leader).0, facts.term(later).0);
        let told = if self.is_written_at(later) {
            sentence!(
                "{leader} still leads term {term}, but {later} leads term {higher}: {leader} will step down as \
                 soon as it learns of this.",
                leader,
                term,
                later,
                higher
            )
        } else {
            sentence!(
                "{leader} still leads term {term}, but {later} leads term {higher}: {leader} will step down as \
                 soon as it learns of this, and the new leader's entries will replace this one.",
                leader,
                term,
                later,
                higher
            )
        };
        Some(told.of("§5.1"))
    }

    /// Reports that the leader's log has a different entry at this index, or is shorter.
    fn doomed(&self, leader: NodeId) -> Sentence {
        let term = self.facts.term(leader).0;
        let told = match self.facts.world.disk(leader).log.term_at(self.index) {
            Some(other) => sentence!(
                "{leader}, the leader of term {term}, has a different entry there, from term {other}: this one \
                 can only be committed if a server that has it becomes leader before it is overwritten.",
                leader,
                term,
                other = other.0
            ),
            None => sentence!(
                "{leader}, the leader of term {term}, does not have it: it can only be committed if a \
                 server that has it becomes leader before it is overwritten.",
                leader,
                term
            ),
        };
        let rule = sentence!(
            "AppendEntries messages from {leader} delete entries that conflict with its \
                              log.",
            leader
        );
        told.then(rule).of("§5.3")
    }

    /// §5.4.2: replicas of an entry from an older term do not by themselves commit it.
    fn older_term(&self, leader: NodeId) -> Vec<Sentence> {
        let current = self.facts.term(leader);
        if self.term == current {
            return Vec::new();
        }
        let told = sentence!(
            "It is from the older term {older}, and {leader} leads term {current}. A leader commits only entries \
             from its own term by counting replicas. This one will be committed along with the next entry from \
             term {current} that reaches a majority.",
            older = self.term.0,
            leader,
            current = current.0
        );
        let told = told.of("§5.4.2");
        let noted = self.facts.last_note(leader, &[rules::OLDER_TERM_NOT_COMMITTED]);
        std::iter::once(told).chain(noted.map(|(moment, note)| quoted(moment, &note))).collect()
    }

    /// Explains why the entry has not reached the servers that lack it.
    fn missing(&self, leader: NodeId) -> Vec<Sentence> {
        let facts = self.facts;
        if facts.world.config().leader_disk != LeaderDisk::Parallel && !self.is_at(leader) {
            return vec![sentence!(
                "{leader} sends the entry only once it is on its own disk, which has not synced yet.",
                leader
            )];
        }
        let without: Vec<NodeId> = facts.others(leader).filter(|id| !self.is_counted(leader, *id)).collect();
        let mut told: Vec<Sentence> = self.unheard(leader).into_iter().collect();
        told.extend(facts.obstacles(leader, &without));
        let open = without.iter().filter(|id| facts.reaches(leader, **id));
        for id in open {
            match catch_up::upload(facts, *id) {
                Some(_) => told.extend(catch_up::behind(facts, *id)),
                None => told.push(self.delivery(leader, *id)),
            }
        }
        if !self.is_counted(leader, leader) && facts.voters(leader).any(|id| id == leader) {
            told.push(
                sentence!("{leader} counts itself once the entry is on its own disk.", leader).of("§5.3"),
            );
        }
        told
    }

    /// Reports that a majority has the entry but the leader does not know yet.
    fn unheard(&self, leader: NodeId) -> Option<Sentence> {
        let servers = || self.facts.voters(leader);
        let copies: Vec<NodeId> = servers().filter(|id| self.is_at(*id)).collect();
        let counted: Vec<NodeId> = servers().filter(|id| self.is_counted(leader, *id)).collect();
        (self.facts.suffice(&copies, leader) && !self.facts.suffice(&counted, leader)).then(|| {
            let told = if counted.is_empty() {
                sentence!(
                    "{leader} does not know about that majority: no server has acknowledged the entry yet.",
                    leader
                )
            } else {
                sentence!(
                    "{leader} does not know about that majority: it has counted only {counted}.",
                    leader,
                    counted
                )
            };
            told.of("§5.3")
        })
    }

    /// Whether the leader counts the entry as replicated on a server.
    fn is_counted(&self, leader: NodeId, id: NodeId) -> bool {
        self.facts.leads(leader).is_some_and(|leadership| leadership.of(id).match_index >= self.index)
    }

    /// Describes the entry's progress toward a reachable server.
    fn delivery(&self, leader: NodeId, to: NodeId) -> Sentence {
        let (facts, link) = (self.facts, Link::new(leader, to));
        let began =
            facts.last_note(leader, &[rules::BECOME_LEADER]).map_or(Step(0), |(moment, _)| moment.step);
        let Some(append) = facts.sent(link, &[APPEND_ENTRIES], began).pop() else {
            return sentence!("{leader} has not sent {to} any entries yet.", leader, to).of("§5.3");
        };
        match append.ending {
            Ending::Arrived(moment, _) if facts.run.status(to) == Status::Up => {
                self.reply(leader, to, &append, moment.step)
            }
            _ => self.repeated(facts.journey_to(&append, to), &append, leader),
        }
    }

    /// Describes what happened to the reply to the entries.
    fn reply(&self, leader: NodeId, to: NodeId, append: &Journey, step: Step) -> Sentence {
        let facts = self.facts;
        match facts.sent(Link::new(to, leader), &[REPLY], step).first() {
            Some(reply) => self.repeated(facts.journey_from(reply, to), reply, leader),
            None => {
                let message = Sentence::default().journey(facts.run, append);
                sentence!(
                    "{message} arrived at {to}, which replies once the entries are on its disk.",
                    message,
                    to
                )
                .of("Figure 2")
            }
        }
    }

    fn repeated(&self, told: Sentence, journey: &Journey, leader: NodeId) -> Sentence {
        match journey.ending {
            Ending::Lost(..) => told.then(sentence!(
                "{leader} resends the entries with a heartbeat once a whole round has gone unanswered.",
                leader
            )),
            _ => told,
        }
    }
}
