//! Client interaction, server side (§8): redirects, sessions, and appending commands to the log.

use netsplit_sim::history::Function;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::choices::ReadMode;
use super::entry::{Command, Payload};
use super::membership::Seat;
use super::message::{Answer, ClientReply, Message};
use super::rules;
use super::server::Context;
use super::server::{Role, Server};
use super::state_machine::Recall;

impl Server {
    /// §8: clients send all of their requests to the leader; any other server redirects them.
    pub(super) fn on_client_request(&mut self, from: NodeId, command: Command, ctx: &mut Context<'_>) {
        let is_read = command.operation.function == Function::Read;
        if !self.is_leader() && is_read {
            self.on_follower_read(from, &command, ctx);
        } else if !self.is_leader() {
            self.redirect(from, &command, ctx);
        } else if is_read && ctx.config.read_mode != ReadMode::Log {
            self.on_read(from, &command, ctx);
        } else {
            self.on_command(from, command, ctx);
        }
    }

    /// §8: a server that is not the leader redirects the client to the leader, if it knows one.
    pub(super) fn redirect(&mut self, client: NodeId, command: &Command, ctx: &mut Context<'_>) {
        if ctx.config.forward_writes {
            return self.forward(client, *command, ctx);
        }
        let me = node(ctx.me);
        // A voter forgets a silent leader when it starts an election. The others would name it for ever.
        let leader = self.leader.filter(|_| self.seat == Seat::Voter || self.leader_is_near);
        ctx.note(match leader {
            Some(leader) => Note::new(rules::REDIRECT, [me, node(client), node(leader)]),
            None => Note::new(rules::REDIRECT_UNKNOWN, [me, node(client)]),
        });
        Self::answer(client, command, Answer::NotLeader(leader), ctx);
    }

    /// §8: an already applied command gets the response stored in its session, a command in progress is
    /// awaited, and a new one is appended to the log.
    pub(super) fn on_command(&mut self, from: NodeId, command: Command, ctx: &mut Context<'_>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let key = (command.process, command.serial);
        let (me, client) = (node(ctx.me), node(from));
        match self.state_machine.recall(command.process, command.serial) {
            Recall::Answered(answer) => {
                ctx.note(Note::new(rules::REPEAT_ANSWER, [me, client]));
                Self::answer(from, &command, answer, ctx);
            }
            // The client has moved on and is not waiting for this response.
            Recall::Outdated => {}
            Recall::New if leadership.waiting.contains_key(&key) => {
                if from.is_client() {
                    // So far, only a follower may have been waiting for it.
                    leadership.waiting.insert(key, from);
                }
                ctx.note(Note::new(rules::REQUEST_KNOWN, [me, client]));
            }
            // Dissertation §3.10: a log that grows would keep the successor behind. The client retries.
            Recall::New if leadership.successor().is_some() => {
                ctx.note(Note::new(rules::TRANSFER_DROPS_REQUEST, [me, client]));
            }
            Recall::New => {
                leadership.waiting.insert(key, from);
                let index = Self::append_to_own_log(Payload::Command(command), ctx);
                ctx.note(Note::new(rules::TAKE_REQUEST, [me, client, index.0]));
                self.replicate(ctx);
                if Self::skips_own_sync(ctx) {
                    self.count_own_log(ctx);
                }
            }
        }
    }

    /// Sends a client the outcome of its command. Does not wait for the disk, since the response is either
    /// committed or only a hint.
    pub(super) fn answer(client: NodeId, command: &Command, answer: Answer, ctx: &mut Context<'_>) {
        let Command { process, serial, .. } = *command;
        // A follower that has forwarded the command finds the outcome in its own log.
        if client.is_client() {
            ctx.send(client, Message::ClientReply(ClientReply { process, serial, answer }));
        }
    }
}
