//! A model of `two-phase-commit`, from §7.4 of Bernstein, Hadzilacos and Goodman and the manual.

use std::collections::BTreeSet;

use super::network::{Envelope, ServerId};
use super::random::Random;
use super::receipt::Payload;
use super::scripted::{Outbox, Script};
use super::two_phase_commit_lines::{self, Action};
use super::{Rejection, require};

pub(super) const COORDINATOR: ServerId = ServerId(0);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Decision {
    Commit,
    Abort,
}

#[derive(Clone, Copy)]
pub(super) enum Message {
    Prepare,
    Vote {
        is_yes: bool,
    },
    Decision(Decision),
    Ack,
    Question,
    /// The answer to a question. The manual does not say whether it is acknowledged.
    Reply(Decision),
}

impl Payload for Message {
    fn kind(&self) -> &'static str {
        match self {
            Self::Prepare => "prepare",
            Self::Vote { .. } => "vote",
            Self::Decision(_) | Self::Reply(_) => "decision",
            Self::Ack => "ack",
            Self::Question => "question",
        }
    }

    fn may_have_extras(&self) -> bool {
        matches!(self, Self::Ack)
    }
}

/// All of this is on disk.
#[derive(Clone, Default)]
pub(super) struct Server {
    will_vote_no: bool,
    has_voted_yes: bool,
    /// Never changes once it is set.
    decision: Option<Decision>,
}

impl Server {
    pub(super) fn state(&self) -> &'static str {
        match self.decision {
            Some(Decision::Commit) => "committed",
            Some(Decision::Abort) => "aborted",
            None if self.has_voted_yes => "prepared",
            None => "working",
        }
    }

    fn decide(&mut self, decision: Decision) {
        assert!(*self.decision.get_or_insert(decision) == decision, "AC2: a decision is never reversed");
    }

    fn vote(&mut self) -> Message {
        let is_yes = !self.will_vote_no && self.decision != Some(Decision::Abort);
        if is_yes {
            self.has_voted_yes = true;
        } else {
            self.decide(Decision::Abort);
        }
        Message::Vote { is_yes }
    }
}

#[derive(Clone)]
pub(super) struct TwoPhaseCommit {
    pub servers: Vec<Server>,
    /// The participants whose yes the coordinator has. Lost when it crashes.
    yes_votes: BTreeSet<ServerId>,
    /// Whether the coordinator's log has the start-2PC record.
    has_started: bool,
    /// Whether the sequence avoids aborts until all have voted. Otherwise hardly any would commit.
    pub aims_to_commit: bool,
}

impl Script for TwoPhaseCommit {
    type Action = Action;
    type Message = Message;

    fn new(size: usize, random: &mut Random) -> Self {
        let servers = vec![Server::default(); size];
        Self { servers, yes_votes: BTreeSet::new(), has_started: false, aims_to_commit: random.chance(60) }
    }

    fn header(&self) -> String {
        format!("two-phase-commit {}", self.servers.len())
    }

    fn random_action(&self, random: &mut Random) -> Option<(ServerId, Action)> {
        two_phase_commit_lines::random_action(self, random)
    }

    fn random_expectation(&self, random: &mut Random) -> Option<String> {
        two_phase_commit_lines::random_expectation(self, random)
    }

    fn probes(&self) -> Vec<String> {
        let probe = |(id, server): (usize, &Server)| format!("expect {} is {}", ServerId(id), server.state());
        self.servers.iter().enumerate().map(probe).collect()
    }

    fn sends(action: &Action) -> bool {
        !matches!(action, Action::WillVoteNo | Action::AbortsAlone)
    }

    fn act(&mut self, id: ServerId, action: &Action) -> Result<Outbox<Message>, Rejection> {
        match (id == COORDINATOR, action) {
            (true, Action::Prepares) => {
                self.has_started = true;
                Ok(self.to_participants(Message::Prepare))
            }
            (true, Action::Commits) => self.announce(Decision::Commit),
            (true, Action::Aborts) => self.announce(Decision::Abort),
            (false, Action::WillVoteNo) => self.plan_no(id),
            (false, Action::AbortsAlone) => self.abort_alone(id),
            (false, &Action::Asks(other)) => Ok(vec![(other, Message::Question)]),
            _ => Err(Rejection::Impossible),
        }
    }

    fn receive(&mut self, envelope: Envelope, message: Message) -> Option<Message> {
        let server = &mut self.servers[envelope.to.0];
        match message {
            Message::Prepare => return Some(server.vote()),
            Message::Question => return self.answer_question(envelope.to),
            Message::Decision(decision) => {
                server.decide(decision);
                return Some(Message::Ack);
            }
            Message::Reply(decision) => server.decide(decision),
            Message::Vote { is_yes: true } => _ = self.yes_votes.insert(envelope.from),
            // Step 3 of the protocol.
            Message::Vote { is_yes: false } => server.decide(Decision::Abort),
            Message::Ack => {}
        }
        None
    }

    fn lose_volatile_state(&mut self, id: ServerId) {
        if id == COORDINATOR {
            self.yes_votes.clear();
        }
    }

    /// A coordinator whose log has a start-2PC record and no decision aborts.
    fn recover(&mut self, id: ServerId) {
        if id == COORDINATOR && self.has_started {
            self.servers[id.0].decision.get_or_insert(Decision::Abort);
        }
    }
}

impl TwoPhaseCommit {
    pub(super) fn participants(&self) -> impl Iterator<Item = ServerId> + use<> {
        (1..self.servers.len()).map(ServerId)
    }

    /// Whether the server has neither voted yes nor decided.
    pub(super) fn is_working(&self, id: ServerId) -> bool {
        let server = &self.servers[id.0];
        !server.has_voted_yes && server.decision.is_none()
    }

    fn to_participants(&self, message: Message) -> Outbox<Message> {
        self.participants().map(|to| (to, message)).collect()
    }

    /// AC3: a commit needs a yes from every participant. A decision that is on disk can be sent again.
    fn announce(&mut self, decision: Decision) -> Result<Outbox<Message>, Rejection> {
        let has_all_votes = self.participants().all(|id| self.yes_votes.contains(&id));
        let coordinator = &mut self.servers[COORDINATOR.0];
        match coordinator.decision {
            Some(earlier) => require(earlier == decision)?,
            None => require(decision == Decision::Abort || has_all_votes)?,
        }
        coordinator.decide(decision);
        Ok(self.to_participants(Message::Decision(decision)))
    }

    fn plan_no(&mut self, id: ServerId) -> Result<Outbox<Message>, Rejection> {
        let server = &mut self.servers[id.0];
        require(!server.has_voted_yes)?;
        server.will_vote_no = true;
        Ok(Vec::new())
    }

    /// A participant that has voted yes cannot abort unilaterally.
    fn abort_alone(&mut self, id: ServerId) -> Result<Outbox<Message>, Rejection> {
        let server = &mut self.servers[id.0];
        require(!server.has_voted_yes || server.decision == Some(Decision::Abort))?;
        server.decide(Decision::Abort);
        Ok(Vec::new())
    }

    /// The cooperative termination protocol: a participant that has not voted aborts, and an uncertain one is silent.
    fn answer_question(&mut self, id: ServerId) -> Option<Message> {
        if id != COORDINATOR && self.is_working(id) {
            self.servers[id.0].decide(Decision::Abort);
        }
        self.servers[id.0].decision.map(Message::Reply)
    }
}
