//! Forwarding, as in etcd (`stepFollower` in raft.go): any voter takes a write, proposes it to the leader, and answers
//! once it has applied it. A proposal that is lost is not repeated.

use std::collections::{BTreeMap, VecDeque};

use netsplit_sim::clock::LocalTime;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::{NodeId, ProcessId};
use netsplit_sim::note::{Note, node};

use super::choices::ClientRouting;
use super::entry::Command;
use super::membership::Seat;
use super::message::{Answer, Message};
use super::rules;
use super::server::Context;
use super::server::Server;
use super::state_machine::Recall;
use super::types::Serial;

/// The requests that a server has taken without being the leader.
#[derive(Clone, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub(super) struct Forwarding {
    /// The clients to answer once their commands are applied.
    pub(super) waiting: BTreeMap<(ProcessId, Serial), NodeId>,
    /// The requests that found no leader, oldest first.
    held: VecDeque<Held>,
}

#[derive(Clone, Debug, PartialEq, Eq, Encode, Footprint)]
struct Held {
    client: NodeId,
    command: Command,
    arrived: LocalTime,
}

impl Server {
    /// Takes the place of a redirect.
    pub(super) fn forward(&mut self, client: NodeId, command: Command, ctx: &mut Context<'_>) {
        let names = [node(ctx.me), node(client)];
        match (self.seat, self.state_machine.recall(command.process, command.serial), self.leader) {
            // In etcd, its process would have ended. This stands for the refused connection.
            (Seat::Spare, ..) if ctx.config.client_routing != ClientRouting::Leader => {
                Self::answer(client, &command, Answer::NotLeader(None), ctx);
            }
            (Seat::Spare, ..) => ctx.note(Note::new(rules::IGNORE_AS_SPARE, names)),
            (Seat::Learner, ..) => {
                ctx.note(Note::new(rules::REFUSE_AS_LEARNER, names));
                Self::answer(client, &command, Answer::NotLeader(None), ctx);
            }
            (_, Recall::Outdated, _) => {}
            (_, Recall::Answered(answer), _) => {
                ctx.note(Note::new(rules::REPEAT_ANSWER, names));
                Self::answer(client, &command, answer, ctx);
            }
            (_, Recall::New, None) => {
                ctx.note(Note::new(rules::HOLD_REQUEST, names));
                self.forwarding.held.push_back(Held { client, command, arrived: ctx.now() });
            }
            (_, Recall::New, Some(leader)) => {
                ctx.note(Note::new(rules::FORWARD, [node(ctx.me), node(client), node(leader)]));
                self.forwarding.waiting.insert((command.process, command.serial), client);
                ctx.send(leader, Message::Proposal(ctx.disk().current_term, command));
            }
        }
    }

    /// Drops the held requests that have timed out, and takes up the others once there is a leader.
    pub(super) fn release_held(&mut self, ctx: &mut Context<'_>) {
        let (now, timeout) = (ctx.now(), ctx.config.client_timeout);
        while self.forwarding.held.pop_front_if(|held| now.since(held.arrived) >= timeout).is_some() {}
        while self.leader.is_some()
            && let Some(held) = self.forwarding.held.pop_front()
        {
            self.on_client_request(held.client, held.command, ctx);
        }
    }
}
