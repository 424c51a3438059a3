//! A backup stores the writes of its view's primary and acknowledges them.

use std::rc::Rc;

use netsplit_sim::describe::value_arg;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::role::ReplicaRole;
use crate::register::disk::Write;
use crate::register::message::{Message, Transfer};
use crate::register::rules;
use crate::register::server::{Context, Server};
use crate::register::state::State;
use crate::register::types::{OpId, View};

impl Server {
    /// Stores a write from the primary of the current view. A write of an earlier view is rejected; a write
    /// of a later view is ignored, and is resent once this server has entered that view.
    pub(in crate::register) fn on_primary_store(
        from: NodeId,
        id: OpId,
        key: u32,
        state: &State,
        ctx: &mut Context<'_>,
    ) {
        let State::Numbered(numbered) = state else { return };
        let view = ctx.disk().view;
        if numbered.view < view {
            let values = [node(ctx.me), node(from), numbered.view.0.into(), view.0.into()];
            ctx.note(Note::new(rules::REFUSE_OLD_VIEW, values));
            return ctx.send_after_sync(from, Message::HeartbeatReply(view));
        }
        if numbered.view > view {
            return;
        }
        let values = [node(ctx.me), value_arg(numbered.value), key.into(), numbered.number];
        ctx.note(Note::new(rules::STORE, values));
        if !ctx.disk().has_taken(id) {
            // If this server takes over, a duplicate of the request must have no effect here either.
            ctx.persist(Write::Take(id));
        }
        Self::put(key, state, ctx);
        ctx.send_after_sync(from, Message::StoreReply(id));
    }

    /// Adopts the primary's full state and discards anything that only this server had: in this design the
    /// primary is authoritative.
    pub(in crate::register) fn on_transfer(
        &mut self,
        from: NodeId,
        view: View,
        all: Rc<Transfer>,
        ctx: &mut Context<'_>,
    ) {
        if !self.accepts_view(from, view, ctx)
            || !matches!(self.replica_role, Some(ReplicaRole::Backup { .. }))
        {
            return;
        }
        // The primary proceeds only after the acknowledgement, and from then on waits for this server.
        self.replica_role = Some(ReplicaRole::Backup { up_to_date: true });
        self.behind.clear();
        ctx.note(Note::new(rules::ADOPT_STORE, [node(ctx.me), node(from), all.store.len() as u64]));
        ctx.persist(Write::Adopt(view, all));
        ctx.send_after_sync(from, Message::TransferReply(view));
    }
}
