//! Reads at followers and learners (dissertation §6.4).

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::choices::FollowerReads;
use super::entry::Command;
use super::leadership::PendingRead;
use super::membership::Seat;
use super::message::Message;
use super::rules;
use super::server::Context;
use super::server::{Role, Server};
use super::types::{LogIndex, Round};

impl Server {
    /// A read has reached a server that is not the leader.
    pub(super) fn on_follower_read(&mut self, from: NodeId, command: &Command, ctx: &mut Context<'_>) {
        let read = PendingRead::of(from, command);
        // After a restart, an empty store says nothing about the data.
        let has_state = self.leader.is_some() || self.commit_index > LogIndex::NONE;
        match (ctx.config.follower_reads, self.leader) {
            _ if self.seat == Seat::Spare => self.redirect(from, command, ctx),
            (FollowerReads::Stale, _) if has_state => self.answer_read(&read, rules::READ_LOCAL, ctx),
            (FollowerReads::ReadIndex, Some(leader))
                if self.seat == Seat::Voter || !ctx.config.forward_writes =>
            {
                ctx.note(Note::new(rules::ASK_READ_INDEX, [node(ctx.me), node(leader), node(from)]));
                ctx.send(leader, Message::ReadIndex(ctx.disk().current_term, read));
            }
            _ => self.redirect(from, command, ctx),
        }
    }

    /// ReadIndex, receiver: the leader confirms its leadership as for a read of its own. Any other server stays
    /// silent, and the client retries.
    pub(super) fn on_read_index(&mut self, from: NodeId, read: PendingRead, ctx: &mut Context<'_>) {
        if self.holds_lease(ctx) {
            self.send_read_index(from, read, ctx);
        } else if let Role::Leader(leadership) = &mut self.role {
            let round = Round(leadership.round.0 + 1);
            leadership.duties_mut().read_indexes.push_back((from, PendingRead { round, ..read }));
            self.start_round_for_read(ctx);
        }
    }

    /// Answers the followers that asked before a round that a majority has acknowledged.
    pub(super) fn send_read_indexes(&mut self, confirmed: Round, ctx: &mut Context<'_>) {
        while let Role::Leader(leadership) = &mut self.role
            && leadership.duties().is_some()
            && let Some((to, read)) =
                leadership.duties_mut().read_indexes.pop_front_if(|(_, read)| read.round <= confirmed)
        {
            self.send_read_index(to, read, ctx);
        }
    }

    fn send_read_index(&self, to: NodeId, read: PendingRead, ctx: &mut Context<'_>) {
        ctx.note(Note::new(rules::SEND_READ_INDEX, [node(ctx.me), node(to), self.commit_index.0]));
        ctx.send(to, Message::ReadIndexReply(ctx.disk().current_term, read, self.commit_index));
    }

    /// The index covers every write that ended before the read began, so it holds in any later term.
    pub(super) fn on_read_index_reply(&mut self, read: PendingRead, index: LogIndex, ctx: &mut Context<'_>) {
        if self.follower_reads.get(&read.client).is_none_or(|(_, earlier)| earlier.serial < read.serial) {
            self.follower_reads.insert(read.client, (index, read));
        }
        if index <= self.state_machine.last_applied() {
            self.answer_follower_reads(ctx);
        }
    }

    /// Steps 4 and 5: answers the reads whose index is applied.
    pub(super) fn answer_follower_reads(&mut self, ctx: &mut Context<'_>) {
        if self.follower_reads.is_empty() {
            return;
        }
        for (client, (index, read)) in std::mem::take(&mut self.follower_reads) {
            if index <= self.state_machine.last_applied() {
                self.answer_read(&read, rules::READ_AT_FOLLOWER, ctx);
            } else {
                self.follower_reads.insert(client, (index, read));
            }
        }
    }
}
