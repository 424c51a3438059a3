//! A server: its volatile state, its roles, and the dispatch of each event to its handler.

use std::collections::BTreeMap;

use netsplit_sim::context::ServerContext;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::{NodeId, TimerName};
use netsplit_sim::protocol;

use super::Pbft;
use super::about::timer;
use super::message::Message;
use super::new_view::ViewChange;
use super::proposal::{Checkpoint, Proposal, Request};
use super::state_machine::StateMachine;
use crate::quorum::ServerSet;

/// The context available to a server's handlers.
pub(super) type Context<'a> = ServerContext<'a, Pbft>;

/// A server's volatile state, which is lost in a crash.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Server {
    /// The server's role in its view.
    pub(super) role: Role,
    /// The replicated state machine. After a restart it starts from the last stable checkpoint.
    pub(super) state: StateMachine,
    /// Known requests that are not executed yet, in order of arrival; one per client.
    pub(super) waiting: Vec<Request>,
    /// Other servers' votes for each proposal between the watermarks.
    pub(super) votes: BTreeMap<Proposal, Votes>,
    /// The states after the last stable checkpoint, and the servers that have reached each.
    pub(super) checkpoints: Vec<Checkpoint>,
    /// The latest VIEW-CHANGE from each server.
    pub(super) view_changes: BTreeMap<NodeId, ViewChange>,
    /// Number of consecutive views that ended before anything was executed. The timeout doubles with each.
    pub(super) failed_views: u32,
    /// The proposals that an equivocating server has sent to only half of the servers.
    pub(super) told: Vec<Proposal>,
}

/// A server's role in its view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub enum Role {
    /// Assigns sequence numbers to requests.
    Primary,
    /// Accepts the assignments and monitors the primary.
    Backup,
    /// Has requested this view and waits for its primary to start it.
    Waiting,
}

/// Other servers' votes for a proposal.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub struct Votes {
    /// The servers that have sent a PREPARE.
    pub prepares: ServerSet,
    /// The servers that have sent a COMMIT.
    pub commits: ServerSet,
}

impl protocol::Server<Pbft> for Server {
    fn boot(ctx: &mut Context<'_>) -> Self {
        let mut server = Self {
            role: Role::Backup,
            state: ctx.disk().checkpoint.state.clone(),
            waiting: Vec::new(),
            votes: BTreeMap::new(),
            checkpoints: Vec::new(),
            view_changes: BTreeMap::new(),
            failed_views: 0,
            told: Vec::new(),
        };
        server.take_role(ctx);
        while server.execute_next(ctx).is_some() {}
        if server.role == Role::Waiting {
            server.tell_view_change(ctx);
        }
        server
    }

    fn on_message(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        if self.lies(from, &message, ctx) {
            return;
        }
        match message {
            Message::Request(request) => self.on_request(from, request, ctx),
            Message::PrePrepare(proposal) => self.on_pre_prepare(from, &proposal, ctx),
            Message::Prepare(proposal) => self.on_prepare(from, &proposal, ctx),
            Message::Commit(proposal) => self.on_commit(from, &proposal, ctx),
            Message::Checkpoint(state) => self.on_checkpoint(from, state, ctx),
            Message::ViewChange(change) => self.on_view_change(from, change, ctx),
            Message::NewView(new_view) => self.on_new_view(from, new_view, ctx),
            Message::Status(status) => self.on_status(from, status, ctx),
            Message::StateTransfer(transfer) => self.on_state_transfer(from, &transfer, ctx),
            // Servers issue no requests of their own, so they expect no replies.
            Message::Reply(_) => {}
        }
    }

    fn on_timer(&mut self, timer: TimerName, ctx: &mut Context<'_>) {
        match timer {
            timer::VIEW_CHANGE => self.on_view_change_timeout(ctx),
            timer::STATUS => self.on_no_progress(ctx),
            _ => unreachable!("a server sets no timer {timer:?}"),
        }
    }

    /// This server's own votes count once they are on disk.
    fn on_durable(&mut self, ctx: &mut Context<'_>) {
        self.count_own_commits(ctx);
        self.settle_checkpoint(ctx);
    }
}

impl Server {
    /// §4: in each view one server is the primary, and the others are backups.
    pub(super) fn take_role(&mut self, ctx: &Context<'_>) {
        let disk = ctx.disk();
        self.role = match disk.view.primary(ctx.topology.servers) {
            _ if !disk.is_in_view() => Role::Waiting,
            primary if primary == ctx.me => Role::Primary,
            _ => Role::Backup,
        };
    }

    /// Sends a message to all other servers once the state behind it is on disk, so that it remains valid
    /// after a restart.
    pub(super) fn multicast(&self, message: &Message, ctx: &mut Context<'_>) {
        for peer in ctx.peers() {
            Self::send(peer, Self::told_to(peer, message, ctx), ctx);
        }
    }

    /// Like `multicast`, but to a single node.
    pub(super) fn send(to: NodeId, message: Message, ctx: &mut Context<'_>) {
        ctx.send_after_sync(to, message);
    }
}
