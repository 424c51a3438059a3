//! One Multi-Paxos server, after §2.2 and §3 of "Paxos Made Simple".
//!
//! Where we depart from the paper: only a leader learns, and only from acceptances of its own ballot. What
//! the other servers learn from it changes no value, because a chosen value is proposed again anyway (P2b).

use std::collections::{BTreeMap, BTreeSet};

use super::network::ServerId;

/// A proposal number. Within a round, the server that is named later has the higher ballot.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Ballot {
    pub round: usize,
    pub owner: ServerId,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Command {
    Write(String),
    /// The number distinguishes reads from each other.
    Read(usize),
    NoOp,
}

impl Command {
    pub(super) fn value(&self) -> Option<&str> {
        if let Self::Write(value) = self { Some(value) } else { None }
    }
}

#[derive(Clone, PartialEq, Eq)]
pub(super) struct Proposal {
    pub ballot: Ballot,
    pub command: Command,
}

/// The highest-numbered accepted proposal for each index, from 1. It may have gaps.
pub(super) type Log = BTreeMap<usize, Proposal>;

#[derive(Clone)]
pub(super) enum Message {
    Prepare(Ballot),
    Promise {
        ballot: Ballot,
        accepted: Log,
    },
    Accept {
        ballot: Ballot,
        proposals: Log,
    },
    Accepted {
        ballot: Ballot,
        indexes: Vec<usize>,
    },
    /// §2.2: an acceptor should tell a proposer that it has promised a higher ballot.
    Refusal {
        refused: Ballot,
        promised: Ballot,
    },
}

impl Message {
    pub(super) fn ballot(&self) -> Ballot {
        match *self {
            Self::Prepare(ballot)
            | Self::Promise { ballot, .. }
            | Self::Accept { ballot, .. }
            | Self::Accepted { ballot, .. }
            | Self::Refusal { promised: ballot, .. } => ballot,
        }
    }
}

/// A server's volatile state. The ballot of a candidate or leader is the one that it has promised.
#[derive(Clone, PartialEq, Eq)]
enum Role {
    Follower,
    Candidate { promises: BTreeMap<ServerId, Log> },
    Leader { inherited: usize, acceptances: BTreeMap<usize, BTreeSet<ServerId>> },
}

#[derive(Clone, PartialEq, Eq)]
pub(super) struct Server {
    pub id: ServerId,
    /// Never decreases, even in a crash (§2.5).
    pub promised: Option<Ballot>,
    /// The round of its last candidacy, which also survives a crash (§2.5).
    pub tried_round: usize,
    /// The last ballot whose prepare request it has granted. An accept request raises only `promised`.
    pub granted: Option<Ballot>,
    pub log: Log,
    role: Role,
    majority: usize,
}

impl Server {
    pub(super) fn new(id: ServerId, cluster_size: usize) -> Self {
        let majority = cluster_size / 2 + 1;
        Self {
            id,
            promised: None,
            tried_round: 0,
            granted: None,
            log: Log::new(),
            role: Role::Follower,
            majority,
        }
    }

    pub(super) fn round(&self) -> usize {
        self.promised.map_or(0, |ballot| ballot.round)
    }

    /// The ballot in which this server believes that it leads.
    pub(super) fn led_ballot(&self) -> Option<Ballot> {
        self.promised.filter(|_| self.leads())
    }

    pub(super) fn leads(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
    }

    /// How many entries this leader took over in phase 1. The later ones are its own clients' requests.
    pub(super) fn inherited(&self) -> usize {
        if let Role::Leader { inherited, .. } = self.role { inherited } else { 0 }
    }

    /// Whether this leader knows that another server has accepted its proposal for `index`.
    pub(super) fn has_acceptance(&self, acceptor: ServerId, index: usize) -> bool {
        self.acceptors(index).is_some_and(|acceptors| acceptors.contains(&acceptor))
    }

    /// §2.3: a value is chosen once a majority, which includes this leader, has accepted one proposal.
    pub(super) fn knows_chosen(&self, index: usize) -> bool {
        self.acceptors(index).is_some_and(|acceptors| acceptors.len() + 1 >= self.majority)
    }

    /// §2.5: a crash ends a candidacy or a leadership, but ballots and accepted proposals are on disk.
    pub(super) fn lose_volatile_state(&mut self) {
        self.role = Role::Follower;
    }

    /// Phase 1a: a candidate takes the next round and promises it to itself. Returns its request.
    pub(super) fn become_candidate(&mut self) -> Message {
        let ballot = Ballot { round: self.round() + 1, owner: self.id };
        self.tried_round = ballot.round;
        self.promised = Some(ballot);
        self.role = Role::Candidate { promises: BTreeMap::from([(self.id, self.log.clone())]) };
        Message::Prepare(ballot)
    }

    /// §3: a leader proposes a command for the first free index, and accepts that proposal itself.
    pub(super) fn propose(&mut self, command: Command) {
        let ballot = self.led_ballot().expect("only a leader proposes");
        self.log.insert(self.log.len() + 1, Proposal { ballot, command });
    }

    /// Phase 2a: this leader's request to accept its proposals for these indexes.
    pub(super) fn accept_request(&self, indexes: impl Iterator<Item = usize>) -> Message {
        let ballot = self.led_ballot().expect("only a leader proposes");
        let proposals = indexes.map(|index| (index, self.log[&index].clone())).collect();
        Message::Accept { ballot, proposals }
    }

    /// Handles a message and returns the answer, if there is one.
    pub(super) fn receive(&mut self, from: ServerId, message: Message) -> Option<Message> {
        // A refusal of a ballot that this server has left behind is out of date.
        if matches!(message, Message::Refusal { refused, .. } if Some(refused) != self.promised) {
            return None;
        }
        let promised = self.observe(message.ballot());
        let is_stale = message.ballot() < promised;
        match message {
            Message::Prepare(_) | Message::Accept { .. } if is_stale => {
                Some(Message::Refusal { refused: message.ballot(), promised })
            }
            // Phase 1b: an acceptor reports what it has accepted.
            Message::Prepare(ballot) => {
                self.granted = Some(ballot);
                Some(Message::Promise { ballot, accepted: self.log.clone() })
            }
            // Phase 2b: each index is a separate instance, so an acceptor keeps all its other entries.
            Message::Accept { ballot, proposals } => {
                let indexes = proposals.keys().copied().collect();
                self.log.extend(proposals);
                Some(Message::Accepted { ballot, indexes })
            }
            Message::Promise { accepted, .. } if !is_stale => {
                self.count_promise(from, accepted);
                None
            }
            Message::Accepted { indexes, .. } if !is_stale => {
                self.count_acceptances(from, indexes);
                None
            }
            Message::Promise { .. } | Message::Accepted { .. } | Message::Refusal { .. } => None,
        }
    }

    /// A server that hears of a higher ballot promises it and stops leading. Returns the promised ballot.
    fn observe(&mut self, ballot: Ballot) -> Ballot {
        if Some(ballot) > self.promised {
            self.promised = None;
            self.role = Role::Follower;
        }
        *self.promised.get_or_insert(ballot)
    }

    fn count_promise(&mut self, acceptor: ServerId, accepted: Log) {
        let Role::Candidate { promises } = &mut self.role else { return };
        promises.insert(acceptor, accepted);
        if promises.len() >= self.majority {
            let reports = Vec::from_iter(promises.values().cloned());
            self.become_leader(&reports);
        }
    }

    /// §2.2, §3: a new leader proposes the highest-numbered reported value for each index, or else a no-op.
    fn become_leader(&mut self, reports: &[Log]) {
        let inherited = reports.iter().flat_map(Log::keys).copied().max().unwrap_or(0);
        self.role = Role::Leader { inherited, acceptances: BTreeMap::new() };
        self.log.clear();
        for index in 1..=inherited {
            let highest = reports.iter().filter_map(|log| log.get(&index)).max_by_key(|it| it.ballot);
            self.propose(highest.map_or(Command::NoOp, |proposal| proposal.command.clone()));
        }
    }

    fn count_acceptances(&mut self, acceptor: ServerId, indexes: Vec<usize>) {
        let Role::Leader { acceptances, .. } = &mut self.role else { return };
        for index in indexes {
            acceptances.entry(index).or_default().insert(acceptor);
        }
    }

    fn acceptors(&self, index: usize) -> Option<&BTreeSet<ServerId>> {
        if let Role::Leader { acceptances, .. } = &self.role { acceptances.get(&index) } else { None }
    }
}
