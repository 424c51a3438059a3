//! A backup that may have missed writes announces this, and leads only if no other server can have more.
//!
//! A server that was down does not know which writes were acknowledged without it. If any server is up to
//! date, that server leads and updates the others. If none is, all servers must be back: one of them was up
//! when the last write was acknowledged, and has the latest position in the primaries' write order.

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::role::ReplicaRole;
use crate::register::message::Message;
use crate::register::rules;
use crate::register::server::{Context, Server};
use crate::register::state::State;
use crate::register::types::{Place, View};

impl Server {
    /// Announces to all peers that this server may have missed writes.
    pub(in crate::register) fn tell_behind(&self, ctx: &mut Context<'_>) {
        ctx.note(Note::new(rules::TELL_BEHIND, [node(ctx.me)]));
        let message = Message::Behind(ctx.disk().view, last_write(ctx));
        for peer in ctx.peers() {
            ctx.send_after_sync(peer, message.clone());
        }
    }

    /// A primary brings the sender up to date. A backup that may itself have missed writes records the
    /// sender's last write.
    pub(in crate::register) fn on_behind(
        &mut self,
        from: NodeId,
        view: View,
        last: Place,
        ctx: &mut Context<'_>,
    ) {
        if view > ctx.disk().view {
            self.enter_view(view, from, ctx);
        }
        match self.replica_role {
            Some(ReplicaRole::Primary(_)) => self.bring_up_to_date(from, ctx),
            Some(ReplicaRole::Backup { up_to_date: false }) => {
                ctx.note(Note::new(rules::HEAR_BEHIND, [node(ctx.me), node(from)]));
                self.behind.insert(from, last);
            }
            _ => {}
        }
    }

    /// Whether all other servers may also have missed writes, and none has a later write than this one. In a
    /// tie, the last server in order leads.
    pub(in crate::register) fn has_most_of_all(&self, ctx: &Context<'_>) -> bool {
        let own = (last_write(ctx), ctx.me);
        ctx.peers().all(|peer| self.behind.get(&peer).is_some_and(|last| (*last, peer) < own))
    }
}

/// The last write that this server has.
pub(in crate::register) fn last_write(ctx: &Context<'_>) -> Place {
    let place = |state: &State| match state {
        State::Numbered(numbered) => numbered.place(),
        _ => Place::default(),
    };
    ctx.disk().store.values().map(place).max().unwrap_or_default()
}
