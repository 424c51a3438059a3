//! A client: it sends a request to its server and waits. It never retries, since a write applied twice would
//! restore an old value. Eventually it gives up without knowing the outcome.

use netsplit_sim::encode::Encode;
use std::collections::BTreeMap;

use netsplit_sim::context::ClientContext;
use netsplit_sim::describe::value_arg;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::{Function, Operation, Outcome, Value};
use netsplit_sim::id::{NodeId, TimerName};
use netsplit_sim::note::{Note, int, node};
use netsplit_sim::protocol;

use super::Register;
use super::about::timer;
use super::message::{Answer, ClientReply, Message, Refusal, Request, VersionInfo};
use super::rules;
use super::state::Kind;
use super::types::{OpId, Serial, Tag};
use crate::version_vector::VersionVector;

/// The context passed to a client's handlers.
type Context<'a> = ClientContext<'a, Register>;

/// The state of a client.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Client {
    /// The client's home server.
    pub(super) home: NodeId,
    /// Number of operations started.
    pub(super) serial: Serial,
    /// The operation that is awaiting a response.
    pub(super) pending: Option<Pending>,
    /// For each key, all versions that the client has read or written. Its next write replaces them.
    pub(super) contexts: BTreeMap<u32, VersionVector>,
    /// The last response, for the property checks. It does not affect behavior and is not part of any digest.
    #[encode(skip)]
    pub(super) told: Option<LastResponse>,
}

/// An operation that has no response yet.
#[derive(Clone, Copy, Debug, Encode, Footprint)]
pub struct Pending {
    /// The requested operation.
    pub operation: Operation,
    /// The server that the request was sent to.
    pub asked: NodeId,
}

/// The last response that a client received.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Footprint)]
pub struct LastResponse {
    /// Identifies the operation.
    pub id: OpId,
    /// The requested operation.
    pub operation: Operation,
    /// The tag of the value read or written; `None` if the operation was rejected.
    pub tag: Option<Tag>,
}

impl protocol::Client<Register> for Client {
    fn timeout_timer() -> Option<TimerName> {
        Some(timer::CLIENT_TIMEOUT)
    }

    fn boot(home: NodeId, _ctx: &mut Context<'_>) -> Self {
        Self { home, serial: Serial(0), pending: None, contexts: BTreeMap::new(), told: None }
    }

    fn on_request(&mut self, operation: Operation, via: Option<NodeId>, ctx: &mut Context<'_>) {
        self.serial = Serial(self.serial.0 + 1);
        let asked = via.unwrap_or(self.home);
        self.pending = Some(Pending { operation, asked });
        ctx.note(request_note(node(ctx.me), node(asked), &operation));
        ctx.set_timer(timer::CLIENT_TIMEOUT, ctx.config.client_timeout);
        let id = OpId { client: ctx.me, serial: self.serial };
        let context = self.contexts.get(&operation.key).cloned().unwrap_or_default();
        ctx.send(asked, Message::ClientRequest(Request { id, operation, context }));
    }

    fn on_message(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        if let Message::ClientReply(reply) = message {
            self.on_reply(from, reply, ctx);
        }
    }

    fn on_timer(&mut self, timer: TimerName, ctx: &mut Context<'_>) {
        match timer {
            timer::CLIENT_TIMEOUT => self.give_up(ctx),
            _ => unreachable!("a client never sets timer {timer:?}"),
        }
    }
}

impl Client {
    /// Handles a response. Responses to earlier operations are ignored.
    fn on_reply(&mut self, from: NodeId, reply: ClientReply, ctx: &mut Context<'_>) {
        let Some(pending) = self.pending.filter(|_| reply.id.serial == self.serial) else { return };
        let operation = pending.operation;
        let counts = ctx.config.kind == Kind::Counter;
        ctx.note(answer_note([ctx.me, from], &operation, &reply.answer, counts));
        let tag = match (&reply.seen, &reply.answer) {
            (VersionInfo::Tag(tag), _) => Some(*tag),
            (_, Answer::Refused(_)) => None,
            _ => Some(Tag::default()),
        };
        if reply.answer != Answer::Unknown {
            self.told = Some(LastResponse { id: reply.id, operation, tag });
        }
        if let VersionInfo::Context(context) = reply.seen {
            let known = self.contexts.entry(operation.key).or_default();
            *known = known.merge(&context);
        }
        let outcome = match reply.answer {
            Answer::Done(value) => Outcome::Ok(value),
            Answer::Many(numbers) => Outcome::Many(numbers),
            Answer::Refused(_) => Outcome::Fail,
            Answer::Unknown => Outcome::Info,
        };
        self.finish(outcome, ctx);
    }

    /// A timeout says nothing about the operation: it may have taken effect, or may yet.
    fn give_up(&mut self, ctx: &mut Context<'_>) {
        ctx.note(Note::new(rules::CLIENT_UNKNOWN, [node(ctx.me)]));
        self.finish(Outcome::Info, ctx);
    }

    fn finish(&mut self, outcome: Outcome, ctx: &mut Context<'_>) {
        self.pending = None;
        ctx.cancel_timer(timer::CLIENT_TIMEOUT);
        ctx.complete(outcome);
    }
}

fn request_note(me: u64, asked: u64, operation: &Operation) -> Note {
    let (key, value) = (u64::from(operation.key), value_arg(operation.value));
    match operation.function {
        Function::Read => Note::new(rules::CLIENT_READ, [me, asked, key]),
        Function::Write => Note::new(rules::CLIENT_WRITE, [me, asked, key, value]),
        Function::Cas => Note::new(rules::CLIENT_CAS, [me, asked, key, value_arg(operation.expected)]),
        Function::Add => Note::new(rules::CLIENT_ADD, [me, asked, number(operation.value), key]),
        Function::Remove => Note::new(rules::CLIENT_REMOVE, [me, asked, number(operation.value), key]),
    }
}

/// A value as a plain number.
fn number(value: Value) -> u64 {
    match value {
        Value::Number(number) => int(number),
        Value::Absent => int(0),
    }
}

/// `counts` is set if the key holds a counter rather than a value shown as a letter.
fn answer_note([me, from]: [NodeId; 2], operation: &Operation, answer: &Answer, counts: bool) -> Note {
    let (me, from, key) = (node(me), node(from), u64::from(operation.key));
    let told = |value: Value| [me, from, key, value_arg(value)];
    match (answer, operation.function) {
        (Answer::Done(value), Function::Read) if counts => {
            Note::new(rules::CLIENT_READ_COUNT, [me, from, key, number(*value)])
        }
        (Answer::Done(value), Function::Read) => Note::new(rules::CLIENT_READ_DONE, told(*value)),
        (Answer::Done(value), Function::Write | Function::Cas) => {
            Note::new(rules::CLIENT_WRITE_DONE, told(*value))
        }
        (Answer::Done(_), Function::Add | Function::Remove) => {
            Note::new(rules::CLIENT_UPDATE_DONE, [me, from, key])
        }
        (Answer::Many(numbers), _) => {
            Note::new(rules::CLIENT_READ_MANY, [me, from, key, numbers.len() as u64])
        }
        (Answer::Refused(Refusal::OutOfTime), _) => Note::new(rules::CLIENT_TOLD_FAILED, [me, from, key]),
        (Answer::Refused(_), _) => Note::new(rules::CLIENT_REFUSED, [me, from, key]),
        (Answer::Unknown, _) => Note::new(rules::CLIENT_TOLD_UNKNOWN, [me, from]),
    }
}
