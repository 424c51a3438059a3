//! Reads that bypass the log (§8, dissertation §6.4): served after the leader confirms its leadership, under
//! a lease, or without any confirmation.

use netsplit_sim::describe::value_arg;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::choices::ReadMode;
use super::entry::Command;
use super::leadership::PendingRead;
use super::lease::shortest_lease;
use super::message::{Answer, ClientReply, Message};
use super::rules;
use super::server::Context;
use super::server::{Role, Server};
use super::types::Round;

impl PendingRead {
    /// A client's read that has just arrived.
    pub(super) fn of(client: NodeId, &Command { process, serial, operation }: &Command) -> Self {
        Self { client, process, serial, key: operation.key, round: Round(0) }
    }
}

impl Server {
    /// §8: serves a read from the leader's own state, after the confirmation that the read mode requires.
    pub(super) fn on_read(&mut self, from: NodeId, command: &Command, ctx: &mut Context<'_>) {
        let read = PendingRead::of(from, command);
        match ctx.config.read_mode {
            ReadMode::Local => self.answer_read(&read, rules::READ_LOCAL, ctx),
            ReadMode::Lease if self.holds_lease(ctx) => {
                if self.has_sent_timeout_now() {
                    ctx.note(Note::new(rules::KEEP_LEASE, [node(ctx.me)]));
                }
                self.answer_read(&read, rules::READ_LEASE, ctx);
            }
            ReadMode::Log | ReadMode::ReadIndex | ReadMode::Lease => self.confirm_before(read, ctx),
        }
    }

    /// §8: before it responds, the leader exchanges heartbeats with a majority in a round that starts after
    /// the read arrived, because another leader may have been elected without its knowledge.
    fn confirm_before(&mut self, read: PendingRead, ctx: &mut Context<'_>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let (me, client) = (node(ctx.me), node(read.client));
        if leadership.readers.insert((read.process, read.serial), read.client).is_some() {
            ctx.note(Note::new(rules::REQUEST_KNOWN, [me, client]));
            return;
        }
        ctx.note(Note::new(rules::READ_CONFIRM, [me, client]));
        let round = Round(leadership.round.0 + 1);
        leadership.reads.push_back(PendingRead { round, ..read });
        self.start_round_for_read(ctx);
    }

    /// Gives a read a round of its own, unless reads share them.
    pub(super) fn start_round_for_read(&mut self, ctx: &mut Context<'_>) {
        if !ctx.config.batch_reads {
            self.broadcast(ctx);
            self.confirm_leadership(ctx);
        }
    }

    /// Dissertation §6.4: one round confirms all reads that have accumulated. It starts when no read waits for an
    /// earlier one.
    pub(super) fn start_round_for_waiting_reads(&mut self, ctx: &mut Context<'_>) {
        if ctx.config.batch_reads
            && let Role::Leader(leadership) = &mut self.role
            && leadership.round_of_oldest_read() > Some(leadership.round)
        {
            // Only the heartbeat timer's rounds count towards resending.
            leadership
                .progress
                .iter_mut()
                .filter_map(|it| it.in_flight.as_mut())
                .for_each(|sent| sent.0 += 1);
            self.start_round(ctx);
            self.confirm_leadership(ctx);
        }
    }

    /// Uses the replies to confirm that a majority has recognized this server as leader since the start of a round.
    pub(super) fn confirm_leadership(&mut self, ctx: &mut Context<'_>) {
        if ctx.config.read_mode == ReadMode::Lease {
            let confirmed = self.confirmed_round(ctx);
            let Role::Leader(leadership) = &mut self.role else { return };
            leadership.lease.confirm(confirmed);
        }
        let Role::Leader(leadership) = &self.role else { return };
        if !leadership.reads.is_empty()
            || leadership.duties().is_some_and(|duties| !duties.read_indexes.is_empty())
        {
            self.answer_reads(ctx);
        }
    }

    /// §8: serves the reads that arrived before a round that a majority has acknowledged. Committed entries
    /// are applied immediately, so the state is at least as new as the commit index was when the read
    /// arrived.
    pub(super) fn answer_reads(&mut self, ctx: &mut Context<'_>) {
        if !self.has_committed_in_its_term(ctx) {
            return;
        }
        let confirmed = self.confirmed_round(ctx);
        while let Role::Leader(leadership) = &mut self.role
            && let Some(read) = leadership.reads.pop_front_if(|read| read.round <= confirmed)
        {
            leadership.readers.remove(&(read.process, read.serial));
            self.answer_read(&read, rules::READ_CONFIRMED, ctx);
        }
        self.send_read_indexes(confirmed, ctx);
    }

    pub(super) fn answer_read(&self, read: &PendingRead, rule: u16, ctx: &mut Context<'_>) {
        let value = self.state_machine.value(read.key);
        let values = [node(ctx.me), node(read.client), u64::from(read.key), value_arg(value)];
        ctx.note(Note::new(rule, values));
        let PendingRead { process, serial, .. } = *read;
        let reply = ClientReply { process, serial, answer: Answer::Done(value) };
        ctx.send(read.client, Message::ClientReply(reply));
    }

    /// Dissertation §6.4.1: whether no other leader can have been elected by now. A TimeoutNow may arrive at any
    /// later time, so it ends leases for the rest of the term, even if the transfer is aborted.
    pub(super) fn holds_lease(&self, ctx: &Context<'_>) -> bool {
        let Role::Leader(leadership) = &self.role else { return false };
        let is_given_up = self.has_sent_timeout_now() && !ctx.config.flaws.lease_outlives_transfer;
        !is_given_up
            && self.has_committed_in_its_term(ctx)
            && leadership.lease.holds(ctx.now(), shortest_lease(ctx))
    }

    fn has_sent_timeout_now(&self) -> bool {
        let Role::Leader(leadership) = &self.role else { return false };
        leadership.duties().is_some_and(|duties| duties.has_sent_timeout_now)
    }

    /// §8: a leader has all committed entries, but knows which they are only once it has committed
    /// one of its own term.
    pub(super) fn has_committed_in_its_term(&self, ctx: &Context<'_>) -> bool {
        let disk = ctx.disk();
        disk.log.term_at(self.commit_index) == Some(disk.current_term)
    }

    /// The latest round that a majority has acknowledged.
    pub(super) fn confirmed_round(&self, ctx: &Context<'_>) -> Round {
        let Role::Leader(leadership) = &self.role else { return Round(0) };
        self.quorum(ctx).reached(|id| if id == ctx.me { leadership.round } else { leadership.of(id).round })
    }
}
