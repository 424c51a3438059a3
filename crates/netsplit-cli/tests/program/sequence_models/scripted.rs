//! The rules that all sequences for scripts share: how far a line reaches, late messages, and faults.

use std::fmt::{self, Display, Formatter};

use serde_json::Value;

use super::network::{Audience, Envelope, Fault, Network, ServerId};
use super::random::Random;
use super::receipt::{Payload, Receipt, Sent};
use super::{Model, Rejection, unspecified_if};

/// The servers of a system in which a message causes nothing but an answer.
pub(super) trait Script: Clone {
    /// What follows the subject of a line, such as `prepares 2`.
    type Action: Display;
    type Message: Payload;

    fn new(size: usize, random: &mut Random) -> Self;

    fn header(&self) -> String;

    /// A subject and its action, which may be impossible.
    fn random_action(&self, random: &mut Random) -> Option<(ServerId, Self::Action)>;

    fn random_expectation(&self, random: &mut Random) -> Option<String>;

    /// See [`Model::probes`].
    fn probes(&self) -> Vec<String>;

    /// Whether the action sends something, so that its line can have an audience.
    fn sends(_action: &Self::Action) -> bool {
        true
    }

    /// A line that leads towards a state which chance alone would hardly reach.
    fn guided_line(&self, _random: &mut Random) -> Option<Line<Self::Action>> {
        None
    }

    /// Returns the messages that the subject sends, with their receivers.
    fn act(&mut self, id: ServerId, action: &Self::Action) -> Result<Outbox<Self::Message>, Rejection>;

    /// Returns the answer, if there is one.
    fn receive(&mut self, envelope: Envelope, message: Self::Message) -> Option<Self::Message>;

    fn lose_volatile_state(&mut self, id: ServerId);

    /// What a server does when it runs again after a crash.
    fn recover(&mut self, _id: ServerId) {}
}

pub(super) type Outbox<M> = Vec<(ServerId, M)>;

pub(super) enum Line<A> {
    Action(ServerId, A, Audience),
    Late(Receipt),
    Fault(Fault),
}

impl<A: Display> Display for Line<A> {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Action(subject, action, audience) => write!(f, "{subject} {action}{audience}"),
            Self::Late(receipt) => receipt.fmt(f),
            Self::Fault(fault) => fault.fmt(f),
        }
    }
}

/// A script's servers on a network.
#[derive(Clone)]
pub(super) struct Scripted<S: Script> {
    script: S,
    network: Network<Sent<S::Message>>,
    played_lines: usize,
}

impl<S: Script> Model for Scripted<S> {
    /// The manual names no line of these systems that the implementation would decline.
    const UNPREDICTED_PERCENT: usize = 0;

    type Line = Line<S::Action>;

    fn new(random: &mut Random) -> Self {
        let size = random.between(2, 5);
        Self { script: S::new(size, random), network: Network::new(size), played_lines: 0 }
    }

    fn header(&self) -> String {
        self.script.header()
    }

    fn random_line(&self, random: &mut Random) -> Option<Self::Line> {
        if let Some(line) = self.script.guided_line(random) {
            return Some(line);
        }
        match random.below(100) {
            0..50 => self.random_action(random),
            50..80 => {
                let (envelope, sent) = random.pick(self.network.withheld().iter().rev().take(10))?;
                Some(Line::Late(Receipt::random(random, *envelope, &sent.message)))
            }
            _ => self.network.random_fault(random).map(Line::Fault),
        }
    }

    fn random_expectation(&self, random: &mut Random) -> Option<String> {
        self.script.random_expectation(random)
    }

    fn probes(&self) -> Vec<String> {
        self.script.probes()
    }

    fn play(&mut self, line: &Self::Line) -> Result<(), Rejection> {
        self.played_lines += 1;
        if let Line::Action(server, ..) | Line::Fault(Fault::Restart(server)) = line
            && self.network.is_crashed(*server)
        {
            self.script.recover(*server);
        }
        match line {
            Line::Action(subject, action, audience) => self.act(*subject, action, audience)?,
            Line::Late(receipt) => self.deliver_late(receipt)?,
            Line::Fault(fault) => self.apply(fault),
        }
        Ok(())
    }

    /// The probes have already compared all that the manual defines.
    fn predicted_state(&self) -> Value {
        Value::Null
    }

    fn reported_state(_report: &Value) -> Value {
        Value::Null
    }
}

impl<S: Script> Scripted<S> {
    fn random_action(&self, random: &mut Random) -> Option<Line<S::Action>> {
        let (subject, action) = self.script.random_action(random)?;
        let has_audience = S::sends(&action) && random.chance(80);
        let audience = has_audience.then(|| self.network.random_audience(random, subject, 30));
        Some(Line::Action(subject, action, audience.unwrap_or_default()))
    }

    fn apply(&mut self, fault: &Fault) {
        self.network.apply(fault);
        if let Fault::Crash(server) = fault {
            self.script.lose_volatile_state(*server);
        }
    }

    /// Rules 2 and 3: a crashed subject restarts, and its audience must be in reach. An action's own
    /// server, as in `asks S1`, need not be.
    fn act(&mut self, from: ServerId, action: &S::Action, audience: &Audience) -> Result<(), Rejection> {
        self.network.restart(from);
        self.network.require_reach(from, audience)?;
        for (to, message) in self.script.act(from, action)? {
            let envelope = Envelope { kind: message.kind(), from, to };
            let is_own = to == from;
            self.send(envelope, message, is_own || audience.hears(to), is_own || audience.answers(to));
        }
        Ok(())
    }

    fn deliver_late(&mut self, receipt: &Receipt) -> Result<(), Rejection> {
        // A crashed receiver restarts as a subject by rule 2, but is out of reach by rule 3.
        unspecified_if(self.network.is_crashed(receipt.to))?;
        let position = receipt.select(self.network.withheld())?;
        let (envelope, sent) = self.network.release_at(position)?;
        self.send(envelope, sent.message, true, receipt.is_answered);
        Ok(())
    }

    /// Sends a message, which arrives now, is withheld or is lost. So does its answer.
    fn send(&mut self, envelope: Envelope, message: S::Message, is_heard: bool, is_answered: bool) {
        let sent = Sent { line: self.played_lines, message };
        let Some(sent) = self.network.send(envelope, sent, is_heard) else { return };
        if let Some(answer) = self.script.receive(envelope, sent.message) {
            self.send(envelope.answer(answer.kind()), answer, is_answered, true);
        }
    }
}
