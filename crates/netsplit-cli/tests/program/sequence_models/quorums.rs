//! A model of `quorums` with one key: every server is a replica, the last writer wins, and reads repair nothing.

use std::fmt::{self, Display, Formatter};

use serde_json::{Value, json};

use super::network::{Audience, Envelope, Fault, Network, ServerId};
use super::random::Random;
use super::{Model, Rejection, elements};

/// The number of a write, from 1. It serves as both its timestamp and its value.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Version(usize);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Operation {
    Read,
    Write(Version),
}

impl Operation {
    /// The manual's names for the message to a replica and for its answer.
    fn message_kinds(self) -> (&'static str, &'static str) {
        match self {
            Self::Read => ("read", "reply"),
            Self::Write(_) => ("write", "ack"),
        }
    }
}

pub(super) enum Line {
    Request(ServerId, Operation, Audience),
    Late(Envelope),
    Fault(Fault),
}

impl Display for Line {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Request(server, Operation::Read, audience) => write!(f, "{server} reads x{audience}"),
            Self::Request(server, Operation::Write(version), audience) => {
                write!(f, "{server} writes x={}{audience}", version.0)
            }
            Self::Late(envelope) => envelope.fmt(f),
            Self::Fault(fault) => fault.fmt(f),
        }
    }
}

/// A message about the request with this position in [`Quorums::requests`].
#[derive(Clone, Copy)]
enum Message {
    Ask { request: usize },
    Answer { request: usize, stored: Option<Version> },
}

#[derive(Clone)]
struct Request {
    operation: Operation,
    /// `None` once the coordinator has crashed, and so forgotten the request.
    coordinator: Option<ServerId>,
    missing_answers: usize,
    newest: Option<Version>,
}

impl Request {
    fn is_answered(&self) -> bool {
        self.missing_answers == 0
    }

    /// Only the answers up to the quorum count.
    fn count_answer(&mut self, stored: Option<Version>) {
        if self.coordinator.is_some() && !self.is_answered() {
            self.missing_answers -= 1;
            self.newest = self.newest.max(stored);
        }
    }

    fn outcome(&self) -> Value {
        match self.operation {
            _ if !self.is_answered() => json!(NO_ANSWER),
            Operation::Read => json!(self.newest.map(|version| version.0)),
            Operation::Write(version) => json!(version.0),
        }
    }
}

const NO_ANSWER: &str = "no answer";

#[derive(Clone)]
pub(super) struct Quorums {
    read_quorum: usize,
    write_quorum: usize,
    /// What each server stores. It survives a crash.
    replicas: Vec<Option<Version>>,
    requests: Vec<Request>,
    network: Network<Message>,
}

impl Model for Quorums {
    type Line = Line;

    fn new(random: &mut Random) -> Self {
        let size = random.between(3, 5);
        Self {
            read_quorum: random.between(1, size),
            write_quorum: random.between(1, size),
            replicas: vec![None; size],
            requests: Vec::new(),
            network: Network::new(size),
        }
    }

    fn header(&self) -> String {
        format!("quorums {}\nset r={}, w={}", self.replicas.len(), self.read_quorum, self.write_quorum)
    }

    fn random_line(&self, random: &mut Random) -> Option<Line> {
        let server = self.network.random_server(random);
        let audience = self.network.random_audience(random, server, 20);
        match random.below(100) {
            0..22 => Some(Line::Request(server, Operation::Write(self.next_version()), audience)),
            22..55 => Some(Line::Request(server, Operation::Read, audience)),
            55..77 => self.network.random_withheld(random).map(Line::Late),
            _ => self.network.random_fault(random).map(Line::Fault),
        }
    }

    fn random_expectation(&self, random: &mut Random) -> Option<String> {
        let value = |version: Option<Version>| version.map_or("nothing".to_owned(), |it| it.0.to_string());
        if random.chance(30) {
            let server = self.network.random_server(random);
            return Some(format!("expect {server} has {}", value(self.replicas[server.0])));
        }
        let read = self.requests.iter().rfind(|request| request.operation == Operation::Read)?;
        if !read.is_answered() {
            return Some("expect the read is not answered".to_owned());
        }
        Some(format!("expect the read returns {}", value(read.newest)))
    }

    fn play(&mut self, line: &Line) -> Result<(), Rejection> {
        match line {
            Line::Request(server, operation, audience) => self.coordinate(*server, *operation, audience)?,
            Line::Late(envelope) => {
                let message = self.network.release(*envelope)?;
                self.deliver(*envelope, message, true);
            }
            Line::Fault(fault) => self.apply(fault),
        }
        Ok(())
    }

    fn predicted_state(&self) -> Value {
        self.requests.iter().map(Request::outcome).collect()
    }

    fn reported_state(report: &Value) -> Value {
        let outcome = |it: &Value| if it["outcome"] == "ok" { it["value"].clone() } else { json!(NO_ANSWER) };
        elements(&report["operations"]).map(outcome).collect()
    }
}

impl Quorums {
    fn next_version(&self) -> Version {
        Version(1 + self.requests.iter().filter(|request| request.operation != Operation::Read).count())
    }

    fn apply(&mut self, fault: &Fault) {
        self.network.apply(fault);
        if let Fault::Crash(server) = fault {
            for request in &mut self.requests {
                request.coordinator.take_if(|coordinator| coordinator == server);
            }
        }
    }

    /// A coordinator asks every replica. It counts itself first, and then the others in their order.
    fn coordinate(
        &mut self,
        from: ServerId,
        operation: Operation,
        audience: &Audience,
    ) -> Result<(), Rejection> {
        self.network.restart(from);
        self.network.require_reach(from, audience)?;
        let message = Message::Ask { request: self.open_request(from, operation) };
        let (kind, _) = operation.message_kinds();
        self.deliver(Envelope { kind, from, to: from }, message, true);
        for to in self.network.others(from) {
            let envelope = Envelope { kind, from, to };
            if let Some(message) = self.network.send(envelope, message, audience.hears(to)) {
                self.deliver(envelope, message, audience.answers(to));
            }
        }
        Ok(())
    }

    fn open_request(&mut self, coordinator: ServerId, operation: Operation) -> usize {
        let missing_answers = if operation == Operation::Read { self.read_quorum } else { self.write_quorum };
        self.requests.push(Request {
            operation,
            coordinator: Some(coordinator),
            missing_answers,
            newest: None,
        });
        self.requests.len() - 1
    }

    fn deliver(&mut self, envelope: Envelope, message: Message, is_answered: bool) {
        match message {
            Message::Ask { request } => self.serve(envelope, request, is_answered),
            Message::Answer { request, stored } => self.requests[request].count_answer(stored),
        }
    }

    /// A replica keeps the later of two versions, and answers either way.
    fn serve(&mut self, envelope: Envelope, request: usize, is_answered: bool) {
        let operation = self.requests[request].operation;
        let stored = &mut self.replicas[envelope.to.0];
        if let Operation::Write(version) = operation {
            *stored = Some(version).max(*stored);
        }
        let (_, kind) = operation.message_kinds();
        let answer = Message::Answer { request, stored: *stored };
        if let Some(answer) = self.network.send(envelope.answer(kind), answer, is_answered) {
            self.deliver(envelope.answer(kind), answer, true);
        }
    }
}
