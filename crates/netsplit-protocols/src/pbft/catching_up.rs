//! Recovery from lost messages and downtime (Castro and Liskov 2002, on retransmission): a waiting server
//! reports its progress, and the others send what it is missing.

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::about::timer;
use super::message::{Message, StateTransfer, Status};
use super::rules;
use super::server::{Context, Role, Server};

impl Server {
    /// A waiting server retransmits its requests and multicasts its status.
    pub(super) fn on_no_progress(&mut self, ctx: &mut Context<'_>) {
        if self.role == Role::Waiting {
            self.tell_view_change(ctx);
        }
        self.remind_primary(ctx);
        let (disk, last_executed) = (ctx.disk(), self.state.last_executed());
        let status = Status { view: disk.new_view.view, checkpoint: disk.checkpoint.number(), last_executed };
        self.multicast(&Message::Status(status), ctx);
        ctx.set_timer(timer::STATUS, ctx.config.status_interval);
    }

    /// A backup forwards every pending request to the primary, which may never have received it.
    pub(super) fn remind_primary(&self, ctx: &mut Context<'_>) {
        self.waiting.iter().for_each(|request| self.pass_on(request, ctx));
    }

    /// Sends what a server is missing: the current view, the executed requests, and this server's own votes
    /// on the rest.
    pub(super) fn on_status(&mut self, from: NodeId, status: Status, ctx: &mut Context<'_>) {
        let disk = ctx.disk();
        let mut lacks = Vec::new();
        if disk.new_view.view > status.view {
            lacks.push(Message::NewView(disk.new_view.clone()));
        }
        if self.state.last_executed() > status.last_executed || disk.checkpoint.number() > status.checkpoint {
            let committed = disk.committed_after(status.last_executed).collect();
            lacks.push(Message::StateTransfer(StateTransfer {
                checkpoint: disk.checkpoint.clone(),
                committed,
            }));
        }
        let reached = self.checkpoints.iter().filter(|checkpoint| checkpoint.signers.contains(ctx.me));
        lacks.extend(reached.map(|checkpoint| Message::Checkpoint(checkpoint.state.clone())));
        let under_way = disk.log.range(status.last_executed.next()..).map(|(_, entry)| entry);
        for entry in under_way.filter(|_| disk.new_view.view == status.view) {
            let agreed = if self.role == Role::Primary { Message::PrePrepare } else { Message::Prepare };
            lacks.extend(entry.accepted.map(agreed));
            lacks.extend(entry.prepared.map(|certificate| Message::Commit(certificate.proposal)));
        }
        lacks.into_iter().for_each(|message| Self::send(from, message, ctx));
    }

    /// Executes the missed requests, as far as quorums have signed them.
    pub(super) fn on_state_transfer(
        &mut self,
        from: NodeId,
        transfer: &StateTransfer,
        ctx: &mut Context<'_>,
    ) {
        let quorum = ctx.config.quorum();
        let before = self.state.last_executed();
        if transfer.checkpoint.is_stable(quorum) {
            self.adopt_checkpoint(&transfer.checkpoint, ctx);
        }
        let proven = transfer.committed.iter().filter(|certificate| certificate.signers.count() >= quorum);
        proven.for_each(|certificate| self.commit(certificate, ctx));
        let now = self.state.last_executed();
        if now > before {
            ctx.note(Note::new(rules::CATCH_UP, [node(ctx.me), node(from), before.0, now.0]));
        }
    }
}
