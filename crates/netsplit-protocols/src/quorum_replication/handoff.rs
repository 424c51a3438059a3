//! §4.6, §4.9: a server hands off the data that it holds for others: hints to home replicas that are back,
//! and keys that have moved on the ring. It discards them only once they are stored at the destination.

use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::about::timer;
use super::disk::Write;
use super::hints::is_expired;
use super::message::{Batch, Message};
use super::object::Object;
use super::replica::acknowledge;
use super::rules;
use super::server::Context;
use super::server::Server;

/// Maximum number of keys in one message.
pub(super) const BATCH: usize = 64;

/// Objects grouped by destination.
type Parcels = BTreeMap<NodeId, Vec<(u32, Object)>>;

impl Server {
    /// Schedules a handoff attempt if there is anything to hand off and none is scheduled.
    pub(super) fn wait_to_hand_over(&mut self, ctx: &mut Context<'_>) {
        let hints = ctx.config.hinted_handoff && !self.kept(ctx).hints.is_empty();
        if !self.hands_over && (hints || !self.moving.is_empty()) {
            self.hands_over = true;
            ctx.set_timer(timer::HANDOFF, ctx.config.handoff_interval);
        }
    }

    /// Sends each home replica its hints. Its reply shows whether it is back.
    pub(super) fn hand_over(&mut self, ctx: &mut Context<'_>) {
        self.hands_over = false;
        self.drop_useless_hints(ctx);
        if ctx.config.hinted_handoff {
            let mut parcels = Parcels::new();
            for ((home, key), object) in self.kept(ctx).hints.iter() {
                parcels.entry(*home).or_default().push((*key, object.clone()));
            }
            send_parcels(parcels, false, ctx);
        }
        self.send_moving(ctx);
        self.wait_to_hand_over(ctx);
    }

    /// Sends the keys that have moved away from this server to their new home replicas.
    pub(super) fn send_moving(&mut self, ctx: &mut Context<'_>) {
        let mut parcels = Parcels::new();
        for (home, key) in self.moving.iter() {
            parcels.entry(*home).or_default().push((*key, self.kept(ctx).store.get(*key)));
        }
        send_parcels(parcels, true, ctx);
    }

    /// The home replica stores any new versions and acknowledges the batch.
    pub(super) fn on_handoff(&mut self, from: NodeId, batch: Batch, ctx: &mut Context<'_>) {
        ctx.note(Note::new(rules::TAKE_OVER, [node(ctx.me), node(from), batch.items.len() as u64]));
        for (key, object) in batch.items.iter() {
            if batch.moved || !is_expired(object, ctx) {
                self.store(from, *key, object, ctx);
            }
        }
        acknowledge(from, Message::HandoffAck(batch), ctx);
    }

    /// The home replica has the objects, so the local copies can be discarded unless they have been updated since.
    pub(super) fn on_handoff_ack(&mut self, from: NodeId, batch: &Batch, ctx: &mut Context<'_>) {
        if batch.moved && ctx.config.is_cassandra() {
            return self.on_streamed(from, batch, ctx);
        }
        let mut forgotten = 0;
        for (key, object) in batch.items.iter() {
            let forgets = if batch.moved {
                self.forget_moved(from, *key, object, ctx)
            } else {
                self.forget_hint(from, *key, object, ctx)
            };
            forgotten += u64::from(forgets);
        }
        let rule = if batch.moved { rules::MOVE_DONE } else { rules::HANDOFF_DONE };
        if forgotten > 0 {
            ctx.note(Note::new(rule, [node(ctx.me), node(from), forgotten]));
        }
        if !self.hands_over {
            return;
        }
        if self.moving.is_empty() && self.kept(ctx).hints.is_empty() {
            self.hands_over = false;
            ctx.cancel_timer(timer::HANDOFF);
        }
    }

    fn forget_hint(&mut self, home: NodeId, key: u32, given: &Object, ctx: &mut Context<'_>) -> bool {
        let rule = ctx.config.reconciliation;
        let forgets = self.kept(ctx).hints.get(&(home, key)).is_some_and(|kept| rule.covers(given, kept));
        if forgets {
            self.keep(Write::Unhint(home, key), ctx);
        }
        forgets
    }

    /// Discards a key once all its new home replicas have it, unless this server is one of them.
    fn forget_moved(&mut self, home: NodeId, key: u32, given: &Object, ctx: &mut Context<'_>) -> bool {
        let rule = ctx.config.reconciliation;
        // A tombstone may have been purged meanwhile.
        let current =
            self.kept(ctx).store.find(key).map_or(given.is_empty(), |held| rule.covers(given, held));
        if !current || !Rc::make_mut(&mut self.moving).remove(&(home, key)) {
            return false;
        }
        let last = !self.moving.iter().any(|(_, moving)| *moving == key);
        let leaves = last && !self.is_home(key, ctx);
        if leaves {
            self.keep(Write::Remove(key), ctx);
        }
        leaves
    }
}

fn send_parcels(parcels: Parcels, moved: bool, ctx: &mut Context<'_>) {
    for (home, mut items) in parcels {
        items.truncate(BATCH);
        let rule = if moved { rules::MOVE } else { rules::HANDOFF };
        ctx.note(Note::new(rule, [node(ctx.me), node(home), items.len() as u64]));
        ctx.send(home, Message::Handoff(Batch { moved, items: Rc::new(items) }));
    }
}
