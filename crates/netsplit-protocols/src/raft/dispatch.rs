//! Passes each of a server's events to its rule.

use netsplit_sim::id::{NodeId, OrderName, TimerName};
use netsplit_sim::protocol;

use super::Raft;
use super::about::timer;
use super::disk::Disk;
use super::empty_disk::lost_members;
use super::message::{Message, RequestVote};
use super::orders::order;
use super::server::Context;
use super::server::{Role, Server};

impl protocol::Server<Raft> for Server {
    fn boot(ctx: &mut Context<'_>) -> Self {
        Self::new(ctx)
    }

    fn on_message(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        if !self.disregards(from, &message, ctx) {
            self.receive(from, message, ctx);
        }
        self.end_event(ctx);
    }

    /// The leader of the latest term takes orders. If there is none, any server says so.
    fn rank_for(&self, _subject: NodeId, order: OrderName, disk: &Disk) -> Option<u64> {
        let is_local = [order::SNAPSHOT, order::HAND_OVER].contains(&order);
        (!is_local).then(|| if self.is_leader() { disk.current_term.0 } else { 0 })
    }

    fn on_order_about(&mut self, subject: NodeId, order: OrderName, ctx: &mut Context<'_>) {
        self.take_order(subject, order, ctx);
    }

    fn on_timer(&mut self, timer: TimerName, ctx: &mut Context<'_>) {
        match timer {
            timer::ELECTION => self.on_election_timeout(ctx),
            timer::HEARTBEAT => self.broadcast(ctx),
            timer::LEADER_IS_NEAR => self.leader_is_near = false,
            timer::CONTACT => self.start_contact_period(ctx),
            timer::QUORUM => self.on_quorum_timer(ctx),
            timer::ORDER => self.on_order_timer(ctx),
            timer::SNAPSHOT => self.take_snapshot(ctx),
            _ => unreachable!("a server sets no timer {timer:?}"),
        }
        self.end_event(ctx);
    }

    fn on_durable(&mut self, ctx: &mut Context<'_>) {
        match self.role {
            Role::Candidate(_) => self.count_own_vote(ctx),
            Role::Leader(_) => self.on_own_log_durable(ctx),
            Role::Follower | Role::PreCandidate(_) => {}
        }
        self.end_event(ctx);
    }
}

// Dissertation §4.1: servers process requests without consulting their configuration.
impl Server {
    fn end_event(&mut self, ctx: &mut Context<'_>) {
        self.release_held(ctx);
        self.start_round_for_waiting_reads(ctx);
        self.begin_sync(ctx);
    }

    fn receive(&mut self, from: NodeId, mut message: Message, ctx: &mut Context<'_>) {
        if !from.is_client() {
            self.contact.heard_from(from);
        }
        // A PreVote names a term that its sender has not entered.
        if !matches!(message, Message::PreVote(_))
            && let Some(term) = message.term_mut()
        {
            self.adopt_higher_term(*term, from, ctx);
        }
        match message {
            Message::RequestVoteReply(_) | Message::PreVoteReply(_) if lost_members(ctx).contains(from) => {}
            Message::RequestVote(request) => self.on_request_vote(from, &request, ctx),
            Message::RequestVoteReply(reply) => self.on_request_vote_reply(from, &reply, ctx),
            Message::PreVote(request) => self.on_pre_vote(from, &request, ctx),
            Message::PreVoteReply(reply) => self.on_pre_vote_reply(from, &reply, ctx),
            Message::AppendEntries(append) => self.on_append_entries(from, &append, ctx),
            Message::AppendEntriesReply(reply) => self.on_append_entries_reply(from, &reply, ctx),
            Message::ClientRequest(command) => self.on_client_request(from, command, ctx),
            // Servers never send client requests.
            Message::ClientReply(_) => {}
            Message::InstallSnapshot(term, chunk) => self.on_install_snapshot(from, term, &chunk, ctx),
            Message::InstallSnapshotReply(term, receipt) => {
                self.on_install_snapshot_reply(from, term, receipt, ctx);
            }
            Message::TimeoutNow(term) => self.on_timeout_now(from, term, ctx),
            Message::SuccessorRequestVote(term, request) => {
                self.on_request_vote(from, &RequestVote { term, ..request }, ctx);
            }
            Message::ReadIndex(_, read) => self.on_read_index(from, read, ctx),
            Message::ReadIndexReply(_, read, index) => self.on_read_index_reply(read, index, ctx),
            Message::Proposal(_, command) => self.on_command(from, command, ctx),
        }
    }
}
