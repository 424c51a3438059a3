//! A model of `paxos`, from §2.2 of "Paxos Made Simple" and the manual.

use std::collections::{BTreeMap, BTreeSet};

use super::network::{Envelope, ServerId};
use super::random::Random;
use super::receipt::Payload;
use super::scripted::{Line, Outbox, Script};
use super::single_decree_lines::{self, Action};
use super::{Rejection, require};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Ballot(pub usize);

/// Proposals are ordered by their ballots.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Proposal {
    ballot: Ballot,
    pub value: &'static str,
}

impl Proposal {
    fn words(self) -> Vec<String> {
        vec![self.ballot.0.to_string(), self.value.to_owned()]
    }
}

#[derive(Clone, Copy)]
pub(super) enum Message {
    Prepare(Ballot),
    Promise(Ballot, Option<Proposal>),
    Accept(Proposal),
    Accepted(Proposal),
}

impl Payload for Message {
    fn kind(&self) -> &'static str {
        match self {
            Self::Prepare(_) => "prepare",
            Self::Promise(..) => "promise",
            Self::Accept(_) => "accept",
            Self::Accepted(_) => "accepted",
        }
    }

    fn words(&self) -> Vec<String> {
        match *self {
            Self::Prepare(ballot) | Self::Promise(ballot, None) | Self::Accepted(Proposal { ballot, .. }) => {
                vec![ballot.0.to_string()]
            }
            Self::Promise(ballot, Some(reported)) => [vec![ballot.0.to_string()], reported.words()].concat(),
            Self::Accept(proposal) => proposal.words(),
        }
    }

    fn optional_words(&self) -> Vec<String> {
        if let Self::Accepted(proposal) = self { proposal.words() } else { Vec::new() }
    }
}

#[derive(Clone, Default)]
pub(super) struct Server {
    /// Never decreases.
    promised: Option<Ballot>,
    pub accepted: Option<Proposal>,
    /// The ballot that the server has prepared last.
    pub ballot: Option<Ballot>,
    /// The acceptors that have promised `ballot`. Lost in a crash.
    promisers: BTreeSet<ServerId>,
    /// The highest proposal that their promises report. Lost in a crash.
    reported: Option<Proposal>,
}

impl Server {
    fn forget_promises(&mut self) {
        self.promisers.clear();
        self.reported = None;
    }

    /// Promises the ballot, unless a higher one is promised.
    fn promise(&mut self, ballot: Ballot) -> Option<()> {
        (self.promised <= Some(ballot)).then(|| self.promised = Some(ballot))
    }

    fn count_promise(&mut self, from: ServerId, ballot: Ballot, reported: Option<Proposal>) {
        if self.ballot == Some(ballot) {
            self.promisers.insert(from);
            self.reported = self.reported.max(reported);
        }
    }
}

#[derive(Clone)]
pub(super) struct SingleDecree {
    pub servers: Vec<Server>,
    /// The parameter `acceptors`, if the sequence sets it.
    acceptors: Option<usize>,
    pub owners: BTreeMap<Ballot, ServerId>,
    proposed: BTreeMap<Ballot, &'static str>,
    /// Who has ever accepted each proposal. A later acceptance does not undo an earlier one.
    acceptances: BTreeMap<Proposal, BTreeSet<ServerId>>,
    /// Whether the sequence begins by leaving different values with two acceptors.
    pub aims_at_rivals: bool,
}

impl Script for SingleDecree {
    type Action = Action;
    type Message = Message;

    fn new(size: usize, random: &mut Random) -> Self {
        Self {
            servers: vec![Server::default(); size],
            acceptors: random.chance(40).then(|| random.between(1, size)),
            owners: BTreeMap::new(),
            proposed: BTreeMap::new(),
            acceptances: BTreeMap::new(),
            aims_at_rivals: random.chance(65),
        }
    }

    fn header(&self) -> String {
        let setting = self.acceptors.map(|count| format!("\nset acceptors={count}"));
        format!("paxos {}{}", self.servers.len(), setting.unwrap_or_default())
    }

    fn random_action(&self, random: &mut Random) -> Option<(ServerId, Action)> {
        single_decree_lines::random_action(self, random)
    }

    fn random_expectation(&self, random: &mut Random) -> Option<String> {
        single_decree_lines::random_expectation(self, random)
    }

    fn probes(&self) -> Vec<String> {
        single_decree_lines::probes(self)
    }

    fn guided_line(&self, random: &mut Random) -> Option<Line<Action>> {
        single_decree_lines::line_towards_rivals(self, random)
    }

    fn act(&mut self, id: ServerId, action: &Action) -> Result<Outbox<Message>, Rejection> {
        let message = match *action {
            Action::Prepares(ballot) => self.prepare(id, ballot.unwrap_or_else(|| self.next_ballot(id)))?,
            Action::Proposes(value) => self.propose(id, value)?,
        };
        Ok((0..self.acceptor_count()).map(|to| (ServerId(to), message)).collect())
    }

    fn receive(&mut self, envelope: Envelope, message: Message) -> Option<Message> {
        let server = &mut self.servers[envelope.to.0];
        match message {
            Message::Prepare(ballot) => {
                server.promise(ballot)?;
                Some(Message::Promise(ballot, server.accepted))
            }
            Message::Promise(ballot, reported) => {
                server.count_promise(envelope.from, ballot, reported);
                None
            }
            Message::Accept(proposal) => {
                server.promise(proposal.ballot)?;
                server.accepted = Some(proposal);
                self.acceptances.entry(proposal).or_default().insert(envelope.to);
                Some(Message::Accepted(proposal))
            }
            Message::Accepted(_) => None,
        }
    }

    fn lose_volatile_state(&mut self, id: ServerId) {
        self.servers[id.0].forget_promises();
    }
}

impl SingleDecree {
    /// The value that a majority has accepted in one ballot.
    pub(super) fn chosen(&self) -> Option<&'static str> {
        self.acceptances.iter().find(|(_, by)| self.is_majority(by)).map(|(proposal, _)| proposal.value)
    }

    pub(super) fn has_majority_of_promises(&self, id: ServerId) -> bool {
        self.is_majority(&self.servers[id.0].promisers)
    }

    pub(super) fn can_propose(&self, id: ServerId, value: &'static str) -> bool {
        self.clone().propose(id, value).is_ok()
    }

    pub(super) fn acceptor_count(&self) -> usize {
        self.acceptors.unwrap_or(self.servers.len())
    }

    fn is_majority(&self, acceptors: &BTreeSet<ServerId>) -> bool {
        acceptors.len() * 2 > self.acceptor_count()
    }

    /// The first of the server's own ballots above all that it has used or promised, and that no other has used.
    fn next_ballot(&self, id: ServerId) -> Ballot {
        let used = self.owners.iter().filter(|&(_, &owner)| owner == id).map(|(&ballot, _)| ballot).max();
        let highest = used.max(self.servers[id.0].promised);
        let mut own = (id.0 + 1..).step_by(self.servers.len()).map(Ballot);
        own.find(|ballot| Some(*ballot) > highest && !self.owners.contains_key(ballot))
            .expect("there is always a higher ballot")
    }

    /// Phase 1a. Different proposers must use different ballots.
    fn prepare(&mut self, id: ServerId, ballot: Ballot) -> Result<Message, Rejection> {
        require(*self.owners.entry(ballot).or_insert(id) == id)?;
        let server = &mut self.servers[id.0];
        if server.ballot.replace(ballot) != Some(ballot) {
            server.forget_promises();
        }
        Ok(Message::Prepare(ballot))
    }

    /// Phase 2a. A ballot has one value, which is that of the highest reported proposal if there is one.
    fn propose(&mut self, id: ServerId, value: &'static str) -> Result<Message, Rejection> {
        require(self.has_majority_of_promises(id))?;
        let server = &self.servers[id.0];
        let ballot = server.ballot.expect("promises count only for a prepared ballot");
        let first_value = server.reported.map_or(value, |reported| reported.value);
        require(*self.proposed.entry(ballot).or_insert(first_value) == value)?;
        Ok(Message::Accept(Proposal { ballot, value }))
    }
}
