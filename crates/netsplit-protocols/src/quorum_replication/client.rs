//! A client (§4.1): sends gets and puts to any server, attaches the context of its reads to its writes, and
//! finally gives up with an unknown outcome if there is no response.

use netsplit_sim::clock::LocalTime;
use netsplit_sim::context::ClientContext;
use netsplit_sim::describe::value_arg;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::{Function, Operation, Outcome, Value};
use netsplit_sim::id::{NodeId, TimerName};
use netsplit_sim::note::{Note, node};
use netsplit_sim::protocol;

use super::QuorumReplication;
use super::about::timer;
use super::driver;
use super::message::{self, Action, Answer, Manner, Message, Request, Ticket};
use super::object::{self, Object, Reconciliation};
use super::rules;
use crate::version_vector::VersionVector;

pub(super) type Context<'a> = ClientContext<'a, QuorumReplication>;

/// The state of a client.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Client {
    /// The server that receives requests unless an operation names another.
    pub(super) home: NodeId,
    /// Number of operations issued.
    pub(super) serial: u32,
    /// The pending operation.
    pub(super) pending: Option<Pending>,
    /// The versions of each key that the client has read or written: the context of its next write (§4.4).
    pub(super) seen: Vec<(u32, Object)>,
    #[encode(unless_default)]
    pub(super) last_timestamp: Option<LocalTime>,
    /// Whether the pending operation was unavailable at its first coordinator.
    #[encode(unless_default)]
    is_second_try: bool,
}

/// An operation that has no response yet.
#[derive(Clone, Copy, Debug, Encode, Footprint)]
pub struct Pending {
    /// Identifies the operation in its response.
    pub ticket: Ticket,
    /// The server that the request was sent to.
    pub asked: NodeId,
    /// The requested operation.
    pub operation: Operation,
}

impl protocol::Client<QuorumReplication> for Client {
    fn timeout_timer() -> Option<TimerName> {
        Some(timer::CLIENT_TIMEOUT)
    }

    fn boot(home: NodeId, _ctx: &mut Context<'_>) -> Self {
        Self { home, serial: 0, pending: None, seen: Vec::new(), last_timestamp: None, is_second_try: false }
    }

    fn on_request(&mut self, operation: Operation, via: Option<NodeId>, ctx: &mut Context<'_>) {
        let in_turn = || ctx.config.round_robin.then(|| driver::in_turn(self.home, self.serial, ctx))?;
        let server = via.or_else(in_turn).unwrap_or(self.home);
        self.is_second_try = false;
        self.send(operation, server, ctx);
    }

    fn on_message(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        if let (Message::Answer(answer), Some(pending)) = (message, self.pending)
            && answer.ticket == pending.ticket
        {
            self.on_answer(from, &pending.operation, answer, ctx);
        }
    }

    /// After a timeout the outcome of a write is unknown: it may have taken effect, or may still do so.
    fn on_timer(&mut self, _timer: TimerName, ctx: &mut Context<'_>) {
        ctx.note(Note::new(rules::CLIENT_UNKNOWN, [node(ctx.me)]));
        if let Some(pending) = self.pending.take() {
            self.leave(pending.asked, ctx);
        }
        ctx.complete(Outcome::Info);
    }
}

impl Client {
    fn send(&mut self, operation: Operation, server: NodeId, ctx: &mut Context<'_>) {
        let key = operation.key;
        let config = ctx.config;
        let level = if operation.is_read() { config.read_level } else { config.write_level };
        let timestamp =
            (config.client_timestamps && !operation.is_read()).then(|| self.next_timestamp(ctx.now()));
        let manner = Manner {
            level: config.is_cassandra().then_some(level),
            deletes: operation.is_delete(),
            timestamp,
        };
        let has_timestamps = ctx.config.reconciliation == Reconciliation::LastWriterWins;
        let action = match (operation.function, operation.value) {
            (Function::Read, _) => Action::Get,
            (Function::Write, Value::Number(number)) => Action::Put(number),
            (Function::Write, Value::Absent) if has_timestamps => Action::Put(0),
            _ => return refuse(key, ctx),
        };
        self.serial += 1;
        let ticket = Ticket { process: ctx.process, serial: self.serial };
        let Some(asked) = driver::coordinator(server, ctx) else {
            return ctx.complete(Outcome::Fail);
        };
        ctx.note(if manner.deletes {
            Note::new(rules::CLIENT_DELETE, [node(ctx.me), node(asked), key.into()])
        } else {
            self.request_note(asked, key, action, ctx)
        });
        let context = if action == Action::Get { VersionVector::default() } else { self.context(key) };
        self.pending = Some(Pending { ticket, asked, operation });
        let request = Request { ticket, key, action, replicas: operation.replicas, context };
        ctx.send(asked, Message::Request(request, manner));
        if !self.is_second_try {
            ctx.set_timer(timer::CLIENT_TIMEOUT, ctx.config.client_timeout);
        }
    }

    /// The version vector of everything that the client has seen of a key.
    fn context(&self, key: u32) -> VersionVector {
        self.last_seen(key).map(Object::context).unwrap_or_default()
    }

    fn last_seen(&self, key: u32) -> Option<&Object> {
        self.seen.iter().find(|(seen, _)| *seen == key).map(|(_, object)| object)
    }

    fn request_note(&self, asked: NodeId, key: u32, action: Action, ctx: &Context<'_>) -> Note {
        let (me, asked, shown) = (node(ctx.me), node(asked), u64::from(key));
        let Action::Put(number) = action else { return Note::new(rules::CLIENT_READ, [me, asked, shown]) };
        let value = value_arg(Value::Number(number));
        let read = self.last_seen(key).map_or(0, |object| object.versions().len());
        let rule = if read > 1 { rules::CLIENT_RESOLVE } else { rules::CLIENT_WRITE };
        Note::new(rule, [me, asked, shown, value])
    }

    fn on_answer(&mut self, from: NodeId, operation: &Operation, answer: Answer, ctx: &mut Context<'_>) {
        let key = operation.key;
        let (me, server, shown) = (node(ctx.me), node(from), u64::from(key));
        let outcome = match answer.result {
            message::Outcome::Done(found) => {
                ctx.note(done_note(me, server, shown, operation.function, &found));
                let outcome = object::outcome(&found);
                self.remember(key, found, ctx);
                outcome
            }
            // The drivers' default retry policy. Nothing was stored, so even a write is safe to repeat.
            message::Outcome::NotDone
                if ctx.config.round_robin
                    && !self.is_second_try
                    && let Some(next) = driver::next_in_plan(from, ctx) =>
            {
                ctx.note(Note::new(rules::CLIENT_TRIES_NEXT, [me, server]));
                self.is_second_try = true;
                return self.send(*operation, next, ctx);
            }
            message::Outcome::NotDone => {
                ctx.note(Note::new(rules::CLIENT_FAILED, [me, server, shown]));
                Outcome::Fail
            }
            message::Outcome::Unknown => {
                let rule =
                    if operation.is_read() { rules::CLIENT_READ_TIMEOUT } else { rules::CLIENT_UNSURE };
                ctx.note(Note::new(rule, [me, server, shown]));
                Outcome::Info
            }
        };
        self.pending = None;
        ctx.cancel_timer(timer::CLIENT_TIMEOUT);
        ctx.complete(outcome);
    }

    /// §4.4: the result of a read, merged with all earlier ones, is the context of a later write.
    fn remember(&mut self, key: u32, object: Object, ctx: &Context<'_>) {
        if ctx.config.reconciliation == Reconciliation::LastWriterWins {
            return;
        }
        match self.seen.iter_mut().find(|(seen, _)| *seen == key) {
            Some((_, seen)) => *seen = seen.merge(&object),
            None => self.seen.push((key, object)),
        }
    }
}

/// The store supports only reads and writes. Any other operation fails without sending a request.
pub(crate) fn refuse(key: u32, ctx: &mut Context<'_>) {
    ctx.note(Note::new(rules::CLIENT_OTHER, [node(ctx.me), u64::from(key)]));
    ctx.complete(Outcome::Fail);
}

fn done_note(me: u64, server: u64, key: u64, function: Function, found: &Object) -> Note {
    match found.versions() {
        several @ [_, _, ..] => {
            Note::new(rules::CLIENT_READ_SIBLINGS, [me, server, key, several.len() as u64])
        }
        _ if function != Function::Read && object::is_tombstone(found) => {
            Note::new(rules::CLIENT_DELETE_DONE, [me, server, key])
        }
        _ => {
            let rule =
                if function == Function::Read { rules::CLIENT_READ_DONE } else { rules::CLIENT_WRITE_DONE };
            Note::new(rule, [me, server, key, object::noted(found)])
        }
    }
}
