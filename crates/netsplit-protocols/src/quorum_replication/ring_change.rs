//! §4.8.1, §4.9: servers join and leave the ring, announce the change, and transfer the keys that moved.

use std::rc::Rc;

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::about::timer;
use super::disk::Write;
use super::membership::Membership;
use super::message::Message;
use super::placement::Placement;
use super::ring::{Homes, Ring};
use super::rules;
use super::server::Context;
use super::server::Server;
use crate::quorum::ServerSet;

impl Server {
    /// Makes a change, and tells all other servers.
    pub(super) fn announce(&mut self, changed: Membership, ctx: &mut Context<'_>) {
        self.adopt(changed, ctx);
        self.untold = ctx.peers().collect();
        self.gossip(ctx);
    }

    pub(super) fn ring_of(members: ServerSet, ctx: &Context<'_>) -> Rc<Ring> {
        let mut ring = Ring::new(ctx.config.ring, members, ctx.config.virtual_nodes);
        ring.placement = ctx
            .config
            .is_cassandra()
            .then(|| Placement::new(ctx.config, ctx.regions(), ctx.server_configs()));
        Rc::new(ring)
    }

    /// Switches to a new ring and transfers the keys for which this server is no longer a home replica.
    fn adopt(&mut self, membership: Membership, ctx: &mut Context<'_>) {
        let before = std::mem::replace(&mut self.ring, Self::ring_of(membership.members(), ctx));
        ctx.persist(Write::Membership(membership.clone()));
        self.memory.membership = membership;
        if ctx.config.is_cassandra() {
            return self.begin_transition(ctx);
        }
        self.plan_moves(&before, ctx);
        self.send_moving(ctx);
        self.wait_to_hand_over(ctx);
    }

    /// Sends the ring change to the servers that have not acknowledged it, and repeats until they do.
    pub(super) fn gossip(&mut self, ctx: &mut Context<'_>) {
        let membership = self.membership().clone();
        ctx.note(Note::new(rules::GOSSIP, [node(ctx.me), u64::from(membership.members().count())]));
        for id in self.untold.iter() {
            // A gradual change would never end if its driver forgot it in a crash.
            if membership.changing().is_empty() {
                ctx.send(id, Message::Gossip(membership.clone()));
            } else {
                ctx.send_after_sync(id, Message::Gossip(membership.clone()));
            }
        }
        if !self.untold.is_empty() {
            ctx.set_timer(timer::GOSSIP, ctx.config.probe_interval);
        }
    }

    /// A server that changed the ring gossips again after a restart, since it cannot know which peers it notified.
    /// So does one that has lost its disk, which learns the ring from their replies.
    pub(super) fn resume_gossip(&mut self, ctx: &mut Context<'_>) {
        let has_removed = !self.membership().those(|status| status.remover == Some(self.me)).is_empty();
        if self.membership().of(ctx.me).changes > 0 || has_removed || ctx.may_have_forgotten_orders() {
            self.untold = ctx.peers().collect();
            self.gossip(ctx);
        }
    }

    pub(super) fn on_gossip(&mut self, from: NodeId, told: &Membership, ctx: &mut Context<'_>) {
        let known = self.membership().merge(told);
        if known != *self.membership() {
            let members = u64::from(known.members().count());
            ctx.note(Note::new(rules::LEARN_RING, [node(ctx.me), node(from), members]));
            self.adopt(known.clone(), ctx);
        }
        ctx.send_after_sync(from, Message::GossipAck(known));
    }

    pub(super) fn on_gossip_ack(&mut self, from: NodeId, knows: &Membership, ctx: &mut Context<'_>) {
        if knows.merge(self.membership()) == *knows {
            self.untold.remove(from);
            if self.untold.is_empty() {
                ctx.cancel_timer(timer::GOSSIP);
            }
        }
        // The peer may know of a change that this server missed.
        let known = self.membership().merge(knows);
        if known != *self.membership() {
            self.adopt(known, ctx);
        }
    }

    /// §4.9: for every key that has moved, a former home replica transfers it to a new one. If no replica
    /// dropped out, the first remaining one does. If a dead one was removed, all remaining ones do.
    fn plan_moves(&mut self, before: &Ring, ctx: &Context<'_>) {
        let (n, removed) = (ctx.config.n, self.membership().removed());
        let mut moving = (*self.moving).clone();
        for (key, _) in self.kept(ctx).store.iter() {
            let (old, new) = (before.homes(key, n), self.ring.homes(key, n));
            if old.contains(self.me) && old.without(&new).any(|gone| removed.contains(gone)) {
                moving.extend(new.without(&old).map(|heir| (heir, key)));
            }
            moving.extend(heirs(ctx.me, &old, &new).map(|heir| (heir, key)));
        }
        moving.retain(|(home, key)| self.ring.homes(*key, n).contains(*home));
        self.moving = Rc::new(moving);
    }

    /// After a restart, schedules every key for which this server is not a home replica for transfer to all its homes.
    pub(super) fn resume_moves(&mut self, ctx: &mut Context<'_>) {
        if ctx.config.is_cassandra() {
            self.begin_transition(ctx);
            return self.wait_to_hand_over(ctx);
        }
        let mut moving = (*self.moving).clone();
        for (key, _) in self.kept(ctx).store.iter() {
            let homes = self.ring.homes(key, ctx.config.n);
            if !homes.contains(ctx.me) {
                moving.extend(homes.as_slice().iter().map(|home| (*home, key)));
            }
        }
        self.moving = Rc::new(moving);
        self.wait_to_hand_over(ctx);
    }
}

/// The servers to which `me` transfers a key.
fn heirs(me: NodeId, old: &Homes, new: &Homes) -> impl Iterator<Item = NodeId> {
    let gone = old.without(new).count();
    let place = old.without(new).position(|id| id == me);
    let first_to_stay = old.as_slice().iter().find(|id| new.contains(**id)).copied();
    let newcomers = new.without(old).enumerate();
    let heirs: Vec<NodeId> = newcomers
        .filter(|(at, _)| place == Some(*at) || (*at >= gone && first_to_stay == Some(me)))
        .map(|(_, id)| id)
        .collect();
    heirs.into_iter()
}
