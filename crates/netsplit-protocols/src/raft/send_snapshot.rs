//! InstallSnapshot, leader side (§7): one chunk at a time.

use std::sync::Arc;

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::message::{Chunk, Message, Receipt};
use super::rules;
use super::server::Context;
use super::server::{Role, Server};
use super::snapshot::Snapshot;
use super::types::Term;

/// A snapshot on its way to one follower. The leader finishes it even if it takes a newer one meanwhile.
#[derive(Clone, Debug, Encode, Footprint)]
pub(super) struct Upload {
    pub(super) snapshot: Arc<Snapshot>,
    /// How many bytes the follower has acknowledged.
    pub(super) offset: u32,
}

impl Server {
    /// §7: a leader sends its snapshot when it has discarded the next entry that a follower needs. While a chunk is
    /// unanswered it sends empty ones, since copies would clog a slow link.
    pub(super) fn send_snapshot(&mut self, to: NodeId, ctx: &mut Context<'_>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let Some(latest) = ctx.disk().log.snapshot().cloned() else { return };
        let (round, is_waiting) = (leadership.round, leadership.of(to).in_flight.is_some());
        leadership.of_mut(to).in_flight.get_or_insert(round);
        let upload = leadership
            .duties_mut()
            .uploads
            .entry(to)
            .or_insert(Upload { snapshot: Arc::clone(&latest), offset: 0 });
        if !is_waiting && upload.offset == 0 {
            ctx.note(Note::new(rules::SEND_SNAPSHOT, [node(ctx.me), node(to), latest.index.0]));
            upload.snapshot = latest;
        }
        let Upload { snapshot, offset } = upload.clone();
        let length =
            if is_waiting { 0 } else { ctx.config.snapshot_chunk.min(snapshot.bytes.saturating_sub(offset)) };
        let chunk = Chunk { snapshot, offset, length, round };
        Self::send_as_leader(to, Message::InstallSnapshot(ctx.disk().current_term, chunk), ctx);
    }

    /// Continues where the follower says that it is: after the last chunk, or before it if the reply to a later
    /// heartbeat shows that the chunk was lost or that the follower has restarted.
    pub(super) fn on_install_snapshot_reply(
        &mut self,
        from: NodeId,
        term: Term,
        receipt: Receipt,
        ctx: &mut Context<'_>,
    ) {
        if self.is_stale_reply(from, term, ctx) || !self.is_from_follower(from, receipt.round, ctx) {
            return;
        }
        self.on_answered_round(from, receipt.round, ctx);
        let Role::Leader(leadership) = &mut self.role else { return };
        let is_overdue = leadership.of(from).may_send(receipt.round);
        if let Some(upload) = leadership.duties_mut().uploads.get_mut(&from)
            && upload.snapshot.index == receipt.index
            && (receipt.received > upload.offset || is_overdue)
        {
            upload.offset = receipt.received;
            leadership.of_mut(from).in_flight = None;
            self.send_snapshot(from, ctx);
        }
    }
}
