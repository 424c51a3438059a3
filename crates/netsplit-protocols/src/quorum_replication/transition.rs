//! A gradual ring change, as Cassandra: future homes take writes and get the old data before they serve reads.
//!
//! The server that joins or leaves drives the change; for a dead one, the server that was told to remove it does.
//! Before each step it waits until all members are ready. Cassandra waits for a fixed time instead.

use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};
use netsplit_sim::time::SimDuration;

use super::about::timer;
use super::handoff::BATCH;
use super::membership::{Membership, Phase};
use super::message::{Batch, Message};
use super::object::Object;
use super::rules;
use super::server::Context;
use super::server::Server;
use crate::quorum::ServerSet;

/// What the driver waits for: that every server uses this membership and has no operation left from an earlier one.
#[derive(Clone, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct Barrier {
    membership: Membership,
    /// Whether each must also have copied its keys to their future homes.
    pub(super) streams: bool,
}

/// A server's part in the change of its current membership.
#[derive(Clone, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub(super) struct Transition {
    /// The number of operations that it had coordinated under earlier memberships.
    earlier_operations: u32,
    /// Once it streams: the objects that their future homes have not acknowledged.
    unstreamed: Option<Rc<BTreeMap<(NodeId, u32), Object>>>,
    /// If it drives: the barrier, and the servers that are not ready yet.
    pub(super) awaited: Option<(Barrier, ServerSet)>,
}

impl Server {
    /// The servers that take a key's writes, but not its reads.
    pub(super) fn pending_homes(&self, key: u32, ctx: &Context<'_>) -> ServerSet {
        let Some(other) = &self.other_ring else { return ServerSet::default() };
        other.homes(key, ctx.config.n).set().without(self.ring.homes(key, ctx.config.n).set())
    }

    /// The changes that this server drives.
    fn driven(&self) -> ServerSet {
        let membership = self.membership();
        membership
            .changing()
            .iter()
            .filter(|id| membership.status(*id).remover.unwrap_or(*id) == self.me)
            .collect()
    }

    /// Starts afresh with a new membership, or after a restart.
    pub(super) fn begin_transition(&mut self, ctx: &mut Context<'_>) {
        let (members, changing) = (self.membership().members(), self.membership().changing());
        let opposite = members.without(changing).union(changing.without(members));
        self.other_ring = (!changing.is_empty()).then(|| Self::ring_of(opposite, ctx));
        self.transition = Transition { earlier_operations: self.coordinated, ..Transition::default() };
        if !self.driven().is_empty() {
            self.raise_barrier(false, ctx);
        }
    }

    fn raise_barrier(&mut self, streams: bool, ctx: &mut Context<'_>) {
        let membership = self.membership().clone();
        let mut servers = membership.members().union(membership.changing()).without(membership.removed());
        servers.insert(self.me);
        self.transition.awaited = Some((Barrier { membership, streams }, servers));
        ctx.set_timer(timer::POLL, SimDuration(1));
    }

    /// Asks those that are not ready yet, again and again. The change waits for a member that is down.
    pub(super) fn poll(&mut self, ctx: &mut Context<'_>) {
        let Some((barrier, servers)) = self.transition.awaited.clone() else { return };
        ctx.set_timer(timer::POLL, ctx.config.handoff_interval);
        for id in servers.intersection(ctx.peers().collect()).iter() {
            ctx.send_after_sync(id, Message::Poll(barrier.clone()));
        }
        if self.gets_ready(&barrier, ctx) {
            self.on_ready(self.me, &barrier, ctx);
        }
    }

    pub(super) fn on_poll(&mut self, from: NodeId, barrier: Barrier, ctx: &mut Context<'_>) {
        if *self.membership() != barrier.membership {
            self.on_gossip(from, &barrier.membership, ctx);
        }
        if *self.membership() == barrier.membership && self.gets_ready(&barrier, ctx) {
            ctx.send_after_sync(from, Message::Ready(barrier));
        }
    }

    /// Works towards a barrier, and returns whether it is reached.
    fn gets_ready(&mut self, barrier: &Barrier, ctx: &mut Context<'_>) -> bool {
        if !barrier.streams {
            return self
                .coordinations
                .iter()
                .all(|job| job.told || job.op.number > self.transition.earlier_operations);
        }
        // Later writes reach the future homes from their coordinators.
        let unstreamed = self.transition.unstreamed.clone().unwrap_or_else(|| {
            let own = self.kept(ctx).store.iter().filter(|(key, _)| self.is_home(*key, ctx));
            let copies = own.flat_map(|(key, object)| {
                let homes = self.pending_homes(key, ctx).without(self.membership().removed());
                homes.iter().map(move |home| ((home, key), object.clone()))
            });
            Rc::new(copies.collect())
        });
        let homes = ServerSet::from_iter(unstreamed.keys().map(|(home, _)| *home));
        self.transition.unstreamed = Some(unstreamed);
        homes.iter().for_each(|home| self.stream(home, ctx));
        homes.is_empty()
    }

    fn stream(&self, home: NodeId, ctx: &mut Context<'_>) {
        let left = self.transition.unstreamed.iter().flat_map(|all| all.range((home, 0)..=(home, u32::MAX)));
        let items = Vec::from_iter(left.take(BATCH).map(|((_, key), object)| (*key, object.clone())));
        if !items.is_empty() {
            ctx.note(Note::new(rules::MOVE, [node(self.me), node(home), items.len() as u64]));
            ctx.send(home, Message::Handoff(Batch { moved: true, items: Rc::new(items) }));
        }
    }

    /// A future home has stored a batch, and gets the next. The sender keeps its copies until a cleanup.
    pub(super) fn on_streamed(&mut self, home: NodeId, batch: &Batch, ctx: &mut Context<'_>) {
        let Some(unstreamed) = self.transition.unstreamed.as_mut().map(Rc::make_mut) else { return };
        let before = unstreamed.len();
        for (key, object) in batch.items.iter() {
            if unstreamed.get(&(home, *key)) == Some(object) {
                unstreamed.remove(&(home, *key));
            }
        }
        if unstreamed.len() < before {
            self.stream(home, ctx);
        }
    }

    /// Once all are ready: streams, then switches the reads over, and at last stops writing to the former homes.
    pub(super) fn on_ready(&mut self, from: NodeId, reached: &Barrier, ctx: &mut Context<'_>) {
        let Some((_, servers)) = self.transition.awaited.as_mut().filter(|(barrier, _)| barrier == reached)
        else {
            return;
        };
        servers.remove(from);
        if !servers.is_empty() {
            return;
        }
        let mut membership = self.membership().clone();
        if !reached.streams && self.driven().iter().any(|id| membership.status(id).phase == Phase::Streaming)
        {
            return self.raise_barrier(true, ctx);
        }
        for id in self.driven().iter() {
            let status = membership.status(id);
            let (member, phase, rule) = match status.phase {
                Phase::Streaming => (!status.entry.member, Phase::Switching, rules::SWITCH_READS),
                Phase::Switching | Phase::Settled => {
                    (status.entry.member, Phase::Settled, rules::SETTLE_RING)
                }
            };
            ctx.note(Note::new(rule, [node(self.me), node(id)]));
            membership = membership.with_status(id, member, phase, status.remover);
        }
        self.announce(membership, ctx);
    }
}
