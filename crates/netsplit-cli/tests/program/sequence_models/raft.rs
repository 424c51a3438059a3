//! One Raft server, after Figure 2 of "In Search of an Understandable Consensus Algorithm".
//!
//! Where we depart from the paper: there is no `nextIndex`. A follower receives a whole prefix of the
//! leader's log, which has the same effect as the retries of §5.3.

use std::collections::{BTreeMap, BTreeSet};

use super::network::ServerId;

#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Term(pub usize);

impl Term {
    pub(super) fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

#[derive(Clone, PartialEq, Eq)]
pub(super) struct Entry {
    pub term: Term,
    /// The written value, or `None` for a read.
    pub value: Option<String>,
}

/// §5.4.1: a log is more up to date if its last term is later, or else if it is longer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct LogEnd {
    term: Term,
    index: usize,
}

/// The messages of an election.
#[derive(Clone, Copy)]
pub(super) enum Message {
    RequestVote { term: Term, log_end: LogEnd },
    Vote { term: Term, granted: bool },
}

/// A server's volatile state.
#[derive(Clone)]
enum Role {
    Follower,
    Candidate { votes: BTreeSet<ServerId> },
    Leader { match_index: BTreeMap<ServerId, usize> },
}

#[derive(Clone)]
pub(super) struct Server {
    pub id: ServerId,
    pub current_term: Term,
    pub log: Vec<Entry>,
    voted_for: Option<ServerId>,
    role: Role,
    majority: usize,
}

impl Server {
    pub(super) fn new(id: ServerId, cluster_size: usize) -> Self {
        Self {
            id,
            current_term: Term(0),
            log: Vec::new(),
            voted_for: None,
            role: Role::Follower,
            majority: cluster_size / 2 + 1,
        }
    }

    pub(super) fn leads(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
    }

    pub(super) fn is_candidate_in(&self, term: Term) -> bool {
        matches!(self.role, Role::Candidate { .. }) && self.current_term == term
    }

    pub(super) fn has_voted_for(&self, candidate: ServerId, term: Term) -> bool {
        self.current_term == term && self.voted_for == Some(candidate)
    }

    /// Whether this leader knows that the follower has its first `length` entries.
    pub(super) fn has_ack(&self, follower: ServerId, length: usize) -> bool {
        let Role::Leader { match_index } = &self.role else { return false };
        match_index.get(&follower).copied().unwrap_or(0) >= length
    }

    /// Figure 2: only the term, the vote and the log survive a crash.
    pub(super) fn lose_volatile_state(&mut self) {
        self.role = Role::Follower;
    }

    /// §5.2: a candidate begins a new term and votes for itself. Returns its request.
    pub(super) fn become_candidate(&mut self) -> Message {
        self.current_term = self.current_term.next();
        self.voted_for = Some(self.id);
        self.role = Role::Candidate { votes: BTreeSet::from([self.id]) };
        Message::RequestVote { term: self.current_term, log_end: self.log_end() }
    }

    /// Handles a message and returns the answer, if there is one.
    pub(super) fn receive(&mut self, from: ServerId, message: Message) -> Option<Message> {
        match message {
            Message::RequestVote { term, log_end } => Some(self.vote(from, term, log_end)),
            Message::Vote { term, granted } => {
                self.count_vote(from, term, granted);
                None
            }
        }
    }

    /// §5.3: a follower appends what it lacks, and deletes entries only from the first conflict on.
    /// Returns its term, which is later than `term` if it refuses.
    pub(super) fn append_entries(&mut self, term: Term, prefix: &[Entry]) -> Term {
        self.observe(term);
        if term == self.current_term {
            self.role = Role::Follower;
            if !self.log.starts_with(prefix) {
                self.log = prefix.to_vec();
            }
        }
        self.current_term
    }

    /// §5.3: a leader records how much of its log a follower has. A refusal deposes it.
    pub(super) fn count_ack(&mut self, follower: ServerId, term: Term, index: usize) {
        self.observe(term);
        if let Role::Leader { match_index } = &mut self.role {
            let known = match_index.entry(follower).or_default();
            *known = index.max(*known);
        }
    }

    /// §5.4.2: a leader commits an entry of its own term that a majority has, and all entries before it.
    pub(super) fn committed_as_leader(&self) -> &[Entry] {
        let Role::Leader { match_index } = &self.role else { return &[] };
        let copies = |index| 1 + match_index.values().filter(|&&known| known >= index).count();
        let commit_index = (1..=self.log.len())
            .rfind(|&index| self.log[index - 1].term == self.current_term && copies(index) >= self.majority);
        &self.log[..commit_index.unwrap_or(0)]
    }

    /// §5.1: a server that sees a later term adopts it and becomes a follower.
    fn observe(&mut self, term: Term) {
        if term > self.current_term {
            self.current_term = term;
            self.voted_for = None;
            self.role = Role::Follower;
        }
    }

    /// §5.2, §5.4.1: one vote per term, for a candidate whose log is at least as up to date.
    fn vote(&mut self, candidate: ServerId, term: Term, log_end: LogEnd) -> Message {
        self.observe(term);
        let is_free = self.voted_for.is_none_or(|chosen| chosen == candidate);
        let granted = term == self.current_term && is_free && log_end >= self.log_end();
        if granted {
            self.voted_for = Some(candidate);
        }
        Message::Vote { term: self.current_term, granted }
    }

    /// §5.2: a candidate wins with votes of its current term from a majority of all servers.
    fn count_vote(&mut self, voter: ServerId, term: Term, granted: bool) {
        self.observe(term);
        let Role::Candidate { votes } = &mut self.role else { return };
        if granted && term == self.current_term {
            votes.insert(voter);
        }
        if votes.len() >= self.majority {
            self.role = Role::Leader { match_index: BTreeMap::new() };
        }
    }

    fn log_end(&self) -> LogEnd {
        LogEnd { term: self.log.last().map_or(Term(0), |entry| entry.term), index: self.log.len() }
    }
}
