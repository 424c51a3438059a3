//! Messages between servers and clients. The first four are the legs W, A, R and S of Bailis et al. 2012.

use std::rc::Rc;

use netsplit_sim::clock::LocalTime;
use netsplit_sim::encode::{Encode, Encoder};
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::{NodeId, ProcessId};
use netsplit_sim::protocol;

use super::level::Level;
use super::membership::Membership;
use super::object::Object;
use super::transition::Barrier;
use crate::kit::tables::messages;
use crate::quorum::ServerSet;
use crate::version_vector::VersionVector;

/// A message.
#[derive(Clone, Debug, Footprint)]
pub enum Message {
    /// A coordinator asks a replica to store an object.
    Write(ReplicaWrite),
    /// A replica has stored the object.
    Ack(OpId),
    /// A coordinator asks a replica for its versions of a key.
    Read(OpId, u32),
    /// A replica's versions of the key.
    Reply(OpId, Object),
    /// A client request, which any server can handle.
    Request(Request, Manner),
    /// The response to a client request.
    Answer(Answer),
    /// A coordinator brings a stale replica up to date (§5).
    Repair(u32, Object),
    /// Objects for their home replica: hints, or keys that are moving (§4.6, §4.9).
    Handoff(Batch),
    /// The home replica has stored the objects.
    HandoffAck(Batch),
    /// Probes a suspected server (§4.8.3).
    Ping,
    /// The reply to a probe.
    Pong,
    /// The membership as known to the sender (§4.8.1).
    Gossip(Membership),
    /// Acknowledges a membership update.
    GossipAck(Membership),
    /// Hashes of one level of the sender's Merkle tree (§4.7).
    Tree(Tree),
    /// The objects in the ranges where the trees differ (§4.7).
    Exchange(Exchange),
    /// A read repair that is acknowledged like a write.
    BlockingRepair(ReplicaWrite),
    /// The server that drives a ring change asks whether another is ready for the next step.
    Poll(Barrier),
    /// The reply to a poll.
    Ready(Barrier),
    /// A write from another region.
    Relay {
        /// The write.
        write: ReplicaWrite,
        /// The server that gets the acknowledgements.
        coordinator: NodeId,
        /// The replicas to which the receiver passes the write on.
        others: ServerSet,
    },
}

/// Identifies an operation at its coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct OpId {
    /// The coordinator's incarnation.
    pub epoch: u16,
    /// The operation's number at the coordinator.
    pub number: u32,
}

/// Identifies a client's operation in its response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct Ticket {
    /// The session.
    pub process: ProcessId,
    /// The serial number of the client's operation.
    pub serial: u32,
}

/// Leg W: a request to store an object.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct ReplicaWrite {
    /// The coordinator's operation.
    pub op: OpId,
    /// The key.
    pub key: u32,
    /// All versions of the key that the coordinator holds.
    pub object: Object,
    /// The home replica that the receiver stands in for.
    pub hint: Option<NodeId>,
}

/// get(key) or put(key, context, object) (§4.1).
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Request {
    /// Identifies the operation.
    pub ticket: Ticket,
    /// The key.
    pub key: u32,
    /// The action to perform on the key.
    pub action: Action,
    /// Number of replicas that must reply; `None` uses the configured value.
    pub replicas: Option<u8>,
    /// The versions of the key that the client has read.
    pub context: VersionVector,
}

/// What Cassandra's requests have besides those of the Dynamo paper.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub struct Manner {
    pub(super) level: Option<Level>,
    /// Whether the write is a delete, whose number means nothing.
    pub(super) deletes: bool,
    /// The client's timestamp for a write.
    #[encode(unless_default)]
    pub(super) timestamp: Option<LocalTime>,
}

/// The action that a client requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub enum Action {
    /// Read.
    Get,
    /// Write this number.
    Put(i64),
}

/// The response to a client's operation.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Answer {
    /// Identifies the operation.
    pub ticket: Ticket,
    /// The operation's outcome.
    pub result: Outcome,
}

/// The outcome that a coordinator reports to its client.
#[derive(Clone, Debug, Encode, Footprint)]
pub enum Outcome {
    /// The versions read, or the version written.
    Done(Object),
    /// Nothing was stored anywhere, and nothing will be.
    NotDone,
    /// Some replica may have stored the write, or may still do so.
    Unknown,
}

/// Objects being sent to a home replica.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Batch {
    /// Whether the objects are moving permanently because the ring has changed.
    pub moved: bool,
    /// The objects.
    pub items: Rc<Vec<(u32, Object)>>,
}

/// Some nodes of one level of a Merkle tree.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Tree {
    /// The level: 0 for the root, 3 for the leaves.
    pub level: u8,
    /// Each node's position in the level, and the hash of all keys below it.
    pub nodes: Rc<Vec<(u32, u64)>>,
}

/// One side's contents of the leaves that differ in a comparison.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Exchange {
    /// The leaves.
    pub leaves: Rc<Vec<u32>>,
    /// The sender's objects in them.
    pub items: Rc<Vec<(u32, Object)>>,
    /// Whether the sender requests the receiver's objects in these leaves.
    pub ask: bool,
}

messages! { Message;
    WRITE: Message::Write(_) | Message::Relay { .. } => "write", "write", 'W', Lead;
    ACK: Message::Ack(_) => "write ack", "ack", 'A', Assent;
    READ: Message::Read(..) => "read", "read", 'R', Contend;
    REPLY: Message::Reply(..) => "read reply", "reply", 'S', Assent;
    REQUEST: Message::Request(..) => "client request", "request", 'q', Client;
    ANSWER: Message::Answer(_) => "client reply", "answer", '↵', Client;
    REPAIR: Message::Repair(..) | Message::BlockingRepair(_) => "read repair", "repair", 'P', Lead;
    HANDOFF: Message::Handoff(_) => "handoff", "handoff", 'H', Info;
    HANDOFF_ACK: Message::HandoffAck(_) => "handoff ack", "taken", 'h', Assent;
    PING: Message::Ping => "ping", "ping", '?', Plain;
    PONG: Message::Pong => "pong", "pong", 'o', Plain;
    GOSSIP: Message::Gossip(_) => "ring", "ring", 'G', Info;
    GOSSIP_ACK: Message::GossipAck(_) => "ring ack", "known", 'g', Assent;
    TREE: Message::Tree(_) => "Merkle tree", "tree", 'M', Info;
    EXCHANGE: Message::Exchange(_) => "exchange", "exchange", 'X', Info;
    POLL: Message::Poll(_) => "ring change", "ready?", 'C', Info;
    READY: Message::Ready(_) => "ring change ack", "ready", 'c', Assent;
}

/// Size in bytes of a message header (addresses, lengths and so on).
const HEADER: u32 = 40;

/// 24 bytes per version, plus 12 for each entry of its vector.
fn object_size(object: &Object) -> u32 {
    let versions = object.versions().iter();
    versions.map(|version| 24 + 12 * version.past.entries().len() as u32).sum()
}

fn items_size(items: &[(u32, Object)]) -> u32 {
    items.iter().map(|(_, object)| 4 + object_size(object)).sum()
}

impl protocol::Message for Message {
    /// The size of the header plus the numbers, versions and vectors.
    fn wire_size(&self) -> u32 {
        HEADER
            + match self {
                Self::Write(write) => 16 + object_size(&write.object),
                Self::Ack(_) => 8,
                Self::Read(..) => 12,
                Self::Reply(_, object) => 8 + object_size(object),
                Self::Request(_, manner) if *manner != Manner::default() => 24,
                Self::Request(request, _) => 24 + 12 * request.context.entries().len() as u32,
                Self::Answer(answer) => 8 + answer.result.size(),
                Self::Repair(_, object) => 4 + object_size(object),
                Self::Handoff(batch) => items_size(&batch.items),
                Self::HandoffAck(batch) => 4 * batch.items.len() as u32,
                Self::Ping | Self::Pong => 0,
                Self::BlockingRepair(_) | Self::Relay { .. } => 40,
                Self::Gossip(_) | Self::GossipAck(_) | Self::Poll(_) | Self::Ready(_) => 64,
                Self::Tree(tree) => 1 + 12 * tree.nodes.len() as u32,
                Self::Exchange(exchange) => 4 * exchange.leaves.len() as u32 + items_size(&exchange.items),
            }
    }

    fn kind(&self) -> u8 {
        kind_of(self)
    }
}

/// The digests of stored links depend on these bytes, so no arm may change. A new message starts with its kind.
impl Encode for Message {
    fn encode(&self, out: &mut Encoder) {
        let kind = kind_of(self);
        let escape = |tag: u8| (u8::MAX, tag);
        match self {
            Self::Write(write) => (kind, write).encode(out),
            Self::Ack(op) => (kind, op).encode(out),
            Self::Read(op, key) => (kind, op, key).encode(out),
            Self::Reply(op, object) => (kind, op, object).encode(out),
            Self::Request(request, manner) if *manner == Manner::default() => (kind, request).encode(out),
            Self::Answer(answer) => (kind, answer).encode(out),
            Self::Repair(key, object) => (kind, key, object).encode(out),
            Self::Handoff(batch) | Self::HandoffAck(batch) => (kind, batch).encode(out),
            Self::Ping | Self::Pong => kind.encode(out),
            Self::Gossip(ring) | Self::GossipAck(ring) => (kind, ring).encode(out),
            Self::Tree(tree) => (kind, tree).encode(out),
            Self::Exchange(exchange) => (kind, exchange).encode(out),
            Self::Request(request, manner) => (escape(0), request, manner).encode(out),
            Self::BlockingRepair(write) => (escape(1), write).encode(out),
            Self::Poll(barrier) => (escape(2), barrier).encode(out),
            Self::Ready(barrier) => (escape(3), barrier).encode(out),
            Self::Relay { write, coordinator, others } => {
                (escape(4), write, (coordinator, others)).encode(out);
            }
        }
    }
}

impl Outcome {
    fn size(&self) -> u32 {
        match self {
            Self::Done(object) => object_size(object),
            Self::NotDone | Self::Unknown => 0,
        }
    }
}
