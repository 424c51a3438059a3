//! A server: its volatile state, and the dispatch of each event to its rule.

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use netsplit_sim::context::ServerContext;
use netsplit_sim::id::{NodeId, OrderName, ProcessId, TimerName};
use netsplit_sim::note::{Note, node};
use netsplit_sim::protocol;

use super::QuorumReplication;
use super::about::timer;
use super::coordination::Coordination;
use super::disk::{Kept, Write};
use super::membership::Membership;
use super::message::{Message, OpId};
use super::object::Object;
use super::ring::Ring;
use super::rules;
use super::store::Store;
use super::trail::Trail;
use crate::quorum::ServerSet;
use crate::version_vector::{Actor, Dot};

/// The context passed to a server's handlers.
pub(super) type Context<'a> = ServerContext<'a, QuorumReplication>;

/// Purposes of random draws.
const EPOCH_DRAW: u8 = 0;
pub(super) const REPLICA_DRAW: u8 = 1;
pub(super) const COMPARE_DRAW: u8 = 2;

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
    pub(super) coordinations: Vec<Coordination>,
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
    /// The changes made by the last event, for the property checks.
    #[encode(skip)]
    pub(super) trail: Trail,
}

// The ring is derived from the membership, and the trail does not affect behavior.

impl protocol::Server<QuorumReplication> for Server {
    fn boot(ctx: &mut Context<'_>) -> Self {
        let mut server = Self::reborn(ctx);
        let kept = server.kept(ctx);
        let (keys, hints) = (u64::from(kept.store.keys()), kept.hints.len() as u64);
        ctx.note(Note::new(rules::START, [node(ctx.me), keys, hints]));
        if ctx.config.flaws.hints_dropped && hints > 0 {
            server.keep(Write::DropHints, ctx);
        }
        server.resume_moves(ctx);
        server.resume_gossip(ctx);
        server.begin_comparing(ctx);
        server
    }

    fn on_message(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        self.trail.begin();
        self.hear_from(from, ctx);
        match message {
            Message::Write(write) => self.on_write(from, write, ctx),
            Message::Ack(op) => self.on_ack(from, op, ctx),
            Message::Read(op, key) => self.on_read(from, op, key, ctx),
            Message::Reply(op, object) => self.on_reply(from, op, object, ctx),
            Message::Request(request) => self.on_request(from, request, ctx),
            Message::Repair(key, object) => self.on_repair(from, key, &object, ctx),
            Message::Handoff(batch) => self.on_handoff(from, batch, ctx),
            Message::HandoffAck(batch) => self.on_handoff_ack(from, &batch, ctx),
            Message::Ping => ctx.send(from, Message::Pong),
            Message::Gossip(membership) => self.on_gossip(from, &membership, ctx),
            Message::GossipAck(membership) => self.on_gossip_ack(from, &membership, ctx),
            Message::Tree(tree) => self.on_tree(from, &tree, ctx),
            Message::Exchange(exchange) => self.on_exchange(from, &exchange, ctx),
            // A pong only shows that its sender is up. Servers never send client requests.
            Message::Pong | Message::Answer(_) => {}
        }
    }

    fn on_timer(&mut self, timer: TimerName, ctx: &mut Context<'_>) {
        self.trail.begin();
        match timer {
            timer::PATIENCE => self.lose_patience(ctx),
            timer::PROBE => self.probe(ctx),
            timer::HANDOFF => self.hand_over(ctx),
            timer::COMPARE => self.compare_trees(ctx),
            timer::GOSSIP => self.gossip(ctx),
            _ => unreachable!("a server sets no timer {timer:?}"),
        }
    }

    fn on_durable(&mut self, ctx: &mut Context<'_>) {
        self.trail.begin();
        self.count_own_disk(ctx);
    }

    fn on_order(&mut self, order: OrderName, ctx: &mut Context<'_>) {
        self.trail.begin();
        self.obey(order, ctx);
    }
}

impl Server {
    /// The state of a server at every start: its disk, a new epoch, and empty memory.
    fn reborn(ctx: &mut Context<'_>) -> Self {
        let epoch = if ctx.config.flaws.dots_reused { 0 } else { ctx.draw(EPOCH_DRAW).below(1 << 16) as u16 };
        let known = &ctx.disk().membership;
        let first = || Membership::first(ctx.config.members, ctx.topology.servers);
        let membership = if known.is_unknown() { first() } else { known.clone() };
        let ring = Ring::new(ctx.config.ring, membership.members(), ctx.config.virtual_nodes);
        Self {
            me: ctx.me,
            epoch,
            named: 0,
            coordinated: 0,
            memory: Kept { membership, ..Kept::default() },
            ring: Rc::new(ring),
            named_for_others: Store::default(),
            taken: ctx.disk().store.taken().clone(),
            coordinations: Vec::new(),
            is_patient: false,
            suspected: ServerSet::default(),
            moving: Rc::default(),
            hands_over: false,
            untold: ServerSet::default(),
            compared_with: ctx.me,
            trail: Trail::default(),
        }
    }

    /// The stored data: on disk, or in memory if writes are not synced.
    pub(super) fn kept<'a>(&'a self, ctx: &'a Context<'_>) -> &'a Kept {
        if ctx.config.sync_writes { ctx.disk() } else { &self.memory }
    }

    /// Applies a write to the stored data, on disk or in memory.
    pub(super) fn keep(&mut self, write: Write, ctx: &mut Context<'_>) {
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
        self.keep(Write::Put(key, object), ctx);
    }
}
