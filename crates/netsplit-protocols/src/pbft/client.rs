//! A client (§4.1): sends a request to the primary, then to all servers, and accepts a result once f + 1 replies match.

use std::collections::BTreeMap;

use netsplit_sim::context::ClientContext;
use netsplit_sim::describe::value_arg;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::{Function, Operation, Outcome};
use netsplit_sim::id::{NodeId, TimerName};
use netsplit_sim::note::{Note, node};
use netsplit_sim::protocol;

use super::Pbft;
use super::about::timer;
use super::message::{Message, Reply};
use super::proposal::Request;
use super::rules;
use super::state_machine::Answer;
use super::types::Timestamp;

/// The context available to a client's handlers.
type Context<'a> = ClientContext<'a, Pbft>;

/// The state of a client.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Client {
    /// The server to contact first: the last known primary.
    pub(super) primary: NodeId,
    /// Number of requests issued.
    pub(super) timestamp: Timestamp,
    /// The pending request.
    pub(super) pending: Option<Request>,
    /// Each server's reply to the pending request.
    pub(super) replies: BTreeMap<NodeId, Answer>,
    /// The last accepted result, with the timestamp of its request.
    pub(super) believed: Option<(Timestamp, Answer)>,
}

impl protocol::Client<Pbft> for Client {
    fn timeout_timer() -> Option<TimerName> {
        Some(timer::CLIENT_TIMEOUT)
    }

    fn boot(home: NodeId, _ctx: &mut Context<'_>) -> Self {
        Self {
            primary: home,
            timestamp: Timestamp(0),
            pending: None,
            replies: BTreeMap::new(),
            believed: None,
        }
    }

    fn on_request(&mut self, operation: Operation, via: Option<NodeId>, ctx: &mut Context<'_>) {
        self.timestamp = Timestamp(self.timestamp.0 + 1);
        let request = Request { client: ctx.me, timestamp: self.timestamp, operation };
        let asked = via.unwrap_or(self.primary);
        self.pending = Some(request);
        self.replies.clear();
        ctx.note(request_note(node(ctx.me), node(asked), &operation));
        ctx.send(asked, Message::Request(request));
        ctx.set_timer(timer::CLIENT_RETRY, ctx.config.client_retry);
        ctx.set_timer(timer::CLIENT_TIMEOUT, ctx.config.client_timeout);
    }

    fn on_message(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        if let Message::Reply(reply) = message {
            self.on_reply(from, &reply, ctx);
        }
    }

    fn on_timer(&mut self, timer: TimerName, ctx: &mut Context<'_>) {
        match timer {
            timer::CLIENT_RETRY => self.ask_everybody(ctx),
            timer::CLIENT_TIMEOUT => self.give_up(ctx),
            _ => unreachable!("a client never sets timer {timer:?}"),
        }
    }
}

impl Client {
    /// §4.1: a client that does not receive enough replies in time sends its request to all servers.
    fn ask_everybody(&mut self, ctx: &mut Context<'_>) {
        let Some(request) = self.pending else { return };
        ctx.note(Note::new(rules::CLIENT_RETRY, [node(ctx.me)]));
        for server in ctx.topology.servers() {
            ctx.send(server, Message::Request(request));
        }
        ctx.set_timer(timer::CLIENT_RETRY, ctx.config.client_retry);
    }

    /// §4.1: f + 1 matching replies determine the result, because at least one is from an honest server.
    fn on_reply(&mut self, from: NodeId, reply: &Reply, ctx: &mut Context<'_>) {
        let Some(request) = self.pending.filter(|request| request.timestamp == reply.timestamp) else {
            return;
        };
        self.replies.insert(from, reply.answer);
        let equal = self.replies.values().filter(|answer| **answer == reply.answer).count() as u64;
        let needed = u64::from(ctx.config.equal_replies());
        if equal < needed {
            ctx.note(Note::new(rules::CLIENT_REPLY, [node(ctx.me), node(from), equal, needed]));
            return;
        }
        let (me, key) = (node(ctx.me), u64::from(request.operation.key));
        if equal < ctx.config.weak_quorum().into() {
            ctx.note(Note::new(rules::TRUST_FIRST_REPLY, [me, ctx.config.weak_quorum().into()]));
        }
        let outcome = match reply.answer {
            Answer::Done(value) => {
                let is_read = request.operation.function == Function::Read;
                let rule = if is_read { rules::CLIENT_READ_DONE } else { rules::CLIENT_WRITE_DONE };
                ctx.note(Note::new(rule, [me, key, value_arg(value)]));
                Outcome::Ok(value)
            }
            Answer::NotExpected => {
                ctx.note(Note::new(rules::CLIENT_REFUSED, [me, key]));
                Outcome::Fail
            }
        };
        self.believed = Some((reply.timestamp, reply.answer));
        self.primary = reply.view.primary(ctx.topology.servers);
        self.finish(outcome, ctx);
    }

    /// After a timeout the outcome is unknown: the request may have been executed, or may still be.
    fn give_up(&mut self, ctx: &mut Context<'_>) {
        ctx.note(Note::new(rules::CLIENT_UNKNOWN, [node(ctx.me)]));
        self.finish(Outcome::Info, ctx);
    }

    fn finish(&mut self, outcome: Outcome, ctx: &mut Context<'_>) {
        self.pending = None;
        ctx.cancel_timer(timer::CLIENT_RETRY);
        ctx.cancel_timer(timer::CLIENT_TIMEOUT);
        ctx.complete(outcome);
    }
}

fn request_note(me: u64, asked: u64, operation: &Operation) -> Note {
    let key = u64::from(operation.key);
    match operation.function {
        Function::Read => Note::new(rules::CLIENT_READ, [me, asked, key]),
        Function::Cas => Note::new(rules::CLIENT_CAS, [me, asked, key, value_arg(operation.expected)]),
        Function::Write | Function::Add | Function::Remove => {
            Note::new(rules::CLIENT_WRITE, [me, asked, key, value_arg(operation.value)])
        }
    }
}
