//! Leadership transfer (dissertation §3.10).

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::leadership::Leadership;
use super::membership::Seat;
use super::message::Message;
use super::orders::{Goal, Task};
use super::rules;
use super::server::Context;
use super::server::{Role, Server};
use super::types::Term;

impl Leadership {
    /// The server to which it is handing over.
    pub(super) fn successor(&self) -> Option<NodeId> {
        match self.task()?.goal {
            Goal::Transfer(to) | Goal::AwaitElection(to) => Some(to),
            Goal::Change { .. } => None,
        }
    }
}

impl Server {
    /// Steps 1 and 2: the leader takes no more commands, and replication brings the successor's log level.
    pub(super) fn start_transfer(&mut self, to: NodeId, ctx: &mut Context<'_>) {
        ctx.note(Note::new(rules::START_TRANSFER, [node(ctx.me), node(to)]));
        self.transfer_when_ready(to, ctx);
    }

    /// Step 3: once the successor has the whole log, the leader sends TimeoutNow.
    pub(super) fn transfer_when_ready(&mut self, to: NodeId, ctx: &mut Context<'_>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        if leadership.of(to).match_index < ctx.disk().log.last_index() {
            return;
        }
        let duties = leadership.duties_mut();
        duties.task = duties.task.map(|task| Task { goal: Goal::AwaitElection(to), ..task });
        duties.has_sent_timeout_now = true;
        ctx.note(Note::new(rules::SEND_TIMEOUT_NOW, [node(ctx.me), node(to)]));
        ctx.send(to, Message::TimeoutNow(ctx.disk().current_term));
    }

    /// TimeoutNow, receiver: starts an election at once. It skips PreVote, which would fail while the leader lives.
    pub(super) fn on_timeout_now(&mut self, from: NodeId, term: Term, ctx: &mut Context<'_>) {
        if term == ctx.disk().current_term && self.seat == Seat::Voter && !self.is_leader() {
            ctx.note(Note::new(rules::TAKE_OVER, [node(ctx.me), node(from), term.next().0]));
            self.campaign(|request| Message::SuccessorRequestVote(request.term, request), ctx);
        }
    }
}
