//! A server: its volatile state.

use netsplit_sim::clock::LocalTime;
use netsplit_sim::context::ServerContext;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use netsplit_sim::id::{NodeId, ProcessId};
use netsplit_sim::protocol;

use super::QuorumReplication;
use super::disk::{Kept, Write};
use super::jobs::Jobs;
use super::membership::Membership;
use super::message::OpId;
use super::object::Object;
use super::ring::Ring;
use super::store::Store;
use super::trail::Trail;
use super::transition::Transition;
use crate::quorum::ServerSet;
use crate::version_vector::{Actor, Dot};

pub(super) type Context<'a> = ServerContext<'a, QuorumReplication>;

/// Purposes of random draws.
const EPOCH_DRAW: u8 = 0;
pub(super) const REPLICA_DRAW: u8 = 1;
pub(super) const COMPARE_DRAW: u8 = 2;
pub(super) const RELAY_DRAW: u8 = 3;

/// A server's in-memory state, which is lost in a crash.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Server {
    /// This server's id.
    #[encode(skip)]
    pub(super) me: NodeId,
    /// Identifies this incarnation. Part of the dot of every write that the server coordinates.
    pub(super) epoch: u16,
    /// Number of dots assigned to writes in this incarnation.
    pub(super) named: u32,
    /// Number of operations coordinated in this incarnation.
    pub(super) coordinated: u32,
    /// The stored data if writes stay in memory. Empty if writes go to disk.
    pub(super) memory: Kept,
    /// This server's view of the members and their positions.
    #[encode(skip)]
    pub(super) ring: Rc<Ring>,
    /// Versions that this server created for keys of which it is not a home replica. They are sent with every
    /// later write of the key, so that a version vector covers all earlier writes.
    pub(super) named_for_others: Store,
    /// The last request of each client process. The network may duplicate requests, and a write must not be
    /// applied again. For writes this is also on disk, so that it survives a crash.
    pub(super) taken: BTreeMap<ProcessId, u32>,
    /// The operations that this server is currently coordinating.
    pub(super) coordinations: Jobs,
    /// Whether the patience timer is running.
    pub(super) is_patient: bool,
    /// Servers that did not reply and have not been heard from since.
    pub(super) suspected: ServerSet,
    /// Keys that are being transferred from this server to another home replica.
    pub(super) moving: Rc<BTreeSet<(NodeId, u32)>>,
    /// Whether the handoff timer is running.
    pub(super) hands_over: bool,
    /// Servers that have not yet acknowledged the ring change.
    pub(super) untold: ServerSet,
    /// The peer of the most recent Merkle tree comparison.
    pub(super) compared_with: NodeId,
    /// When each suspected server was first suspected. Only the hint window needs it.
    #[encode(unless_default)]
    pub(super) down_since: BTreeMap<NodeId, LocalTime>,
    /// With `down_after`: when each server was sent the first request that it has left unanswered.
    #[encode(unless_default)]
    pub(super) silent_since: BTreeMap<NodeId, LocalTime>,
    /// When the next tombstone is purged.
    #[encode(unless_default)]
    pub(super) purge_at: Option<LocalTime>,
    /// The dead servers that it has just been told to remove.
    #[encode(unless_default)]
    pub(super) removing: ServerSet,
    /// During a gradual change: the ring after it, or before it once the reads have switched.
    #[encode(skip)]
    pub(super) other_ring: Option<Rc<Ring>>,
    #[encode(unless_default)]
    pub(super) transition: Transition,
    /// The changes made by the last event, for the property checks.
    #[encode(skip)]
    pub(super) trail: Trail,
}

// The ring is derived from the membership, and the trail does not affect behavior.

impl Server {
    /// The state of a server at every start: its disk, a new epoch, and empty memory.
    pub(super) fn reborn(ctx: &mut Context<'_>) -> Self {
        let epoch = if ctx.config.flaws.dots_reused { 0 } else { ctx.draw(EPOCH_DRAW).below(1 << 16) as u16 };
        let known = &ctx.disk().membership;
        let first = || Membership::first(ctx.config.members, ctx.topology.servers);
        let membership = if known.is_unknown() { first() } else { known.clone() };
        let ring = Self::ring_of(membership.members(), ctx);
        Self {
            me: ctx.me,
            epoch,
            named: 0,
            coordinated: 0,
            memory: Kept { membership, ..Kept::default() },
            ring,
            named_for_others: Store::default(),
            taken: ctx.disk().store.taken().clone(),
            coordinations: Jobs::default(),
            is_patient: false,
            suspected: ServerSet::default(),
            moving: Rc::default(),
            hands_over: false,
            untold: ServerSet::default(),
            compared_with: ctx.me,
            silent_since: BTreeMap::new(),
            down_since: BTreeMap::new(),
            purge_at: None,
            removing: ServerSet::default(),
            other_ring: None,
            transition: Transition::default(),
            trail: Trail::default(),
        }
    }

    /// The stored data: on disk, or in memory if writes are not synced.
    pub(super) fn kept<'a>(&'a self, ctx: &'a Context<'_>) -> &'a Kept {
        if ctx.config.sync_writes { ctx.disk() } else { &self.memory }
    }

    /// Applies a write to the stored data, on disk or in memory.
    pub(super) fn keep(&mut self, write: Write, ctx: &mut Context<'_>) {
        self.report_given_up(&write, ctx);
        if let Write::Unhint(home, key) = write
            && let Some(hint) = self.kept(ctx).hints.get(&(home, key)).cloned()
        {
            self.trail.unhints((home, key), hint);
        }
        if ctx.config.sync_writes {
            ctx.persist(write);
        } else {
            protocol::Disk::apply(&mut self.memory, &write);
        }
    }

    /// This server's view of the membership.
    pub(super) fn membership(&self) -> &Membership {
        &self.memory.membership
    }

    /// Whether this server owns part of the ring, in its own view.
    pub(super) fn is_member(&self) -> bool {
        self.membership().of(self.me).member
    }

    /// Whether this server is a home replica of the key.
    pub(super) fn is_home(&self, key: u32, ctx: &Context<'_>) -> bool {
        self.ring.homes(key, ctx.config.n).contains(ctx.me)
    }

    /// Assigns a dot to the next write that this server coordinates.
    pub(super) fn next_dot(&mut self, ctx: &Context<'_>) -> Dot {
        self.named += 1;
        Dot { actor: Actor { node: ctx.me, epoch: self.epoch }, counter: self.named }
    }

    /// Assigns an id to the next operation that this server coordinates.
    pub(super) fn next_op(&mut self) -> OpId {
        self.coordinated += 1;
        OpId { epoch: self.epoch, number: self.coordinated }
    }

    /// Replaces the object stored under a key.
    pub(super) fn put(&mut self, key: u32, object: Object, ctx: &mut Context<'_>) {
        let before = self.kept(ctx).store.get(key);
        self.trail.changes(key, before);
        self.plan_purge(&object, ctx);
        self.keep(Write::Put(key, object), ctx);
    }
}
