//! A client (§8). It sends requests to the leader, follows redirects, tries the next server if there is no
//! response, and eventually gives up without knowing the outcome.

use netsplit_sim::context::ClientContext;
use netsplit_sim::describe::value_arg;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::{Function, Operation, Outcome};
use netsplit_sim::id::{NodeId, TimerName};
use netsplit_sim::note::{Note, node};
use netsplit_sim::protocol;

use super::Raft;
use super::about::timer;
use super::choices::FollowerReads;
use super::entry::Command;
use super::message::{Answer, ClientReply, Message};
use super::rotation::{self, rotates};
use super::rules;
use super::types::Serial;

pub(super) type Context<'a> = ClientContext<'a, Raft>;

/// The state of a client.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Client {
    /// The server to try first: the one that responded last.
    pub(super) leader: NodeId,
    /// Number of commands issued.
    pub(super) serial: Serial,
    /// The command that is awaiting a response.
    pub(super) pending: Option<Pending>,
    /// The server at which it reads, if followers serve reads. It never changes.
    #[encode(skip)]
    home: NodeId,
}

/// A command that has no response yet.
#[derive(Clone, Copy, Debug, Encode, Footprint)]
pub struct Pending {
    /// The command. Every retry sends the same one, so that it takes effect at most once.
    pub command: Command,
    /// The server that the command was last sent to.
    pub asked: NodeId,
}

impl protocol::Client<Raft> for Client {
    fn timeout_timer() -> Option<TimerName> {
        Some(timer::CLIENT_TIMEOUT)
    }

    fn boot(home: NodeId, _ctx: &mut Context<'_>) -> Self {
        Self { leader: home, serial: Serial(0), pending: None, home }
    }

    fn on_request(&mut self, operation: Operation, via: Option<NodeId>, ctx: &mut Context<'_>) {
        self.serial = Serial(self.serial.0 + 1);
        let command = Command { process: ctx.process, serial: self.serial, operation };
        let asked = if rotates(ctx) {
            via.filter(|id| !ctx.refuses_connections(*id))
                .unwrap_or_else(|| rotation::in_turn(self.serial, ctx))
        } else {
            via.unwrap_or(if needs_leader(&operation, ctx) { self.leader } else { self.home })
        };
        self.pending = Some(Pending { command, asked });
        ctx.note(request_note(node(ctx.me), node(asked), &operation));
        ctx.set_timer(timer::CLIENT_TIMEOUT, ctx.config.client_timeout);
        self.ask(ctx);
    }

    fn on_message(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        if let Message::ClientReply(reply) = message {
            self.on_reply(from, &reply, ctx);
        }
    }

    fn on_timer(&mut self, timer: TimerName, ctx: &mut Context<'_>) {
        match timer {
            timer::CLIENT_RETRY if rotates(ctx) => self.ask_again(ctx),
            timer::CLIENT_RETRY => self.on_silence(ctx),
            timer::CLIENT_TIMEOUT => self.give_up(ctx),
            _ => unreachable!("a client never sets timer {timer:?}"),
        }
    }
}

impl Client {
    /// §8: a client that gets no response retries with another server, since this one may be down.
    fn on_silence(&mut self, ctx: &mut Context<'_>) {
        let Some(pending) = &mut self.pending else { return };
        let silent = pending.asked;
        pending.asked = next_server(silent, ctx.topology.servers);
        ctx.note(Note::new(rules::CLIENT_RETRY, [node(ctx.me), node(silent), node(pending.asked)]));
        self.ask(ctx);
    }

    /// A rotating client leaves a server only once its connection is closed. Repeating a read there stands for the
    /// member's own retries of ReadIndex, and for the client's retry after the error "leader changed".
    fn ask_again(&mut self, ctx: &mut Context<'_>) {
        let Some(pending) = &mut self.pending else { return };
        if ctx.refuses_connections(pending.asked)
            && let Some(next) = rotation::after(pending.asked, ctx)
        {
            ctx.note(Note::new(rules::CLIENT_RETRY, [node(ctx.me), node(pending.asked), node(next)]));
            pending.asked = next;
        }
        self.ask(ctx);
    }

    /// Handles a response. Responses to earlier commands are ignored.
    fn on_reply(&mut self, from: NodeId, reply: &ClientReply, ctx: &mut Context<'_>) {
        let Some(pending) = self.pending else { return };
        if (reply.process, reply.serial) != (pending.command.process, pending.command.serial) {
            return;
        }
        let operation = pending.command.operation;
        let (me, server, key) = (node(ctx.me), node(from), u64::from(operation.key));
        match reply.answer {
            Answer::Done(value) => {
                let rule = match operation.function {
                    Function::Read => rules::CLIENT_READ_DONE,
                    _ => rules::CLIENT_WRITE_DONE,
                };
                ctx.note(Note::new(rule, [me, server, key, value_arg(value)]));
                if needs_leader(&operation, ctx) {
                    self.leader = from;
                }
                self.finish(Outcome::Ok(value), ctx);
            }
            Answer::NotExpected => {
                ctx.note(Note::new(rules::CLIENT_REFUSED, [me, server, key]));
                self.leader = from;
                self.finish(Outcome::Fail, ctx);
            }
            Answer::NotLeader(leader) => self.on_redirect(from, leader, ctx),
        }
    }

    /// §8: a redirected client sends its request to the leader named in the redirect. Redirects from any
    /// server but the one it tried last are ignored. Redirects cannot loop: each server in the chain knows a
    /// later term than the previous one.
    fn on_redirect(&mut self, from: NodeId, leader: Option<NodeId>, ctx: &mut Context<'_>) {
        let Some(pending) = &mut self.pending else { return };
        if from != pending.asked {
            return;
        }
        match leader {
            Some(leader) => {
                pending.asked = leader;
                ctx.note(Note::new(rules::CLIENT_FOLLOW, [node(ctx.me), node(from), node(leader)]));
                self.ask(ctx);
            }
            None if rotates(ctx) => {
                pending.asked = rotation::after(from, ctx).unwrap_or(from);
                ctx.note(Note::new(rules::CLIENT_FOLLOW, [node(ctx.me), node(from), node(pending.asked)]));
                ctx.set_timer(timer::CLIENT_RETRY, rotation::BACKOFF);
            }
            // Only a learner answers so. A write is not given up: a duplicate might yet reach it as a voter.
            None if ctx.config.forward_writes
                && ctx.config.client_retry >= ctx.config.client_timeout
                && pending.command.operation.is_read() =>
            {
                ctx.note(Note::new(rules::CLIENT_READ_REFUSED, [node(ctx.me), node(from)]));
                self.finish(Outcome::Fail, ctx);
            }
            None => ctx.note(Note::new(rules::CLIENT_WAIT, [node(ctx.me), node(from)])),
        }
    }

    fn ask(&mut self, ctx: &mut Context<'_>) {
        let Some(pending) = &self.pending else { return };
        ctx.send(pending.asked, Message::ClientRequest(pending.command));
        // A write that no server can have received is safe to repeat.
        if !rotates(ctx) || pending.command.operation.is_read() || ctx.refuses_connections(pending.asked) {
            ctx.set_timer(timer::CLIENT_RETRY, ctx.config.client_retry);
        }
    }

    /// A timeout says nothing about the command: it may have taken effect, or may yet.
    fn give_up(&mut self, ctx: &mut Context<'_>) {
        ctx.note(Note::new(rules::CLIENT_UNKNOWN, [node(ctx.me)]));
        if ctx.config.client_moves_on {
            self.move_on(ctx.topology.servers);
        }
        self.finish(Outcome::Info, ctx);
    }

    /// Makes the next command start where the pending one has got to.
    pub(crate) fn move_on(&mut self, servers: u16) {
        let Some(Pending { asked, .. }) = self.pending else { return };
        // The server that was asked last may have had no time to answer, so it is not skipped.
        self.leader = if asked == self.leader { next_server(asked, servers) } else { asked };
    }

    fn finish(&mut self, outcome: Outcome, ctx: &mut Context<'_>) {
        self.pending = None;
        ctx.cancel_timer(timer::CLIENT_RETRY);
        ctx.cancel_timer(timer::CLIENT_TIMEOUT);
        ctx.complete(outcome);
    }
}

fn next_server(after: NodeId, servers: u16) -> NodeId {
    NodeId::server((after.index() + 1) % servers)
}

fn request_note(me: u64, asked: u64, operation: &Operation) -> Note {
    let (key, value) = (u64::from(operation.key), value_arg(operation.value));
    match operation.function {
        Function::Read => Note::new(rules::CLIENT_READ, [me, asked, key]),
        Function::Write => Note::new(rules::CLIENT_WRITE, [me, asked, key, value]),
        Function::Cas => Note::new(rules::CLIENT_CAS, [me, asked, key, value_arg(operation.expected)]),
        Function::Add | Function::Remove => Note::new(rules::CLIENT_OTHER, [me, asked, key]),
    }
}

fn needs_leader(operation: &Operation, ctx: &Context<'_>) -> bool {
    !operation.is_read() || ctx.config.follower_reads == FollowerReads::Redirect
}
