//! The messages between the parts of a map.

use std::rc::Rc;

use netsplit_map::Trail;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::{Operation, Value};
use netsplit_sim::time::SimDuration;

use super::cluster::Envelope;
use super::database::Replication;
use super::log::Events;
use super::mirror::Mirroring;
use crate::{quorum_replication, raft};

/// A message.
#[derive(Clone, Debug, Encode, Footprint)]
pub enum Message {
    /// One attempt of a call.
    Request(Request),
    /// Its result.
    Reply { attempt: u32, trace: u32, status: Status },
    /// Stores what a caller has read after a miss.
    Fill(u32, Value),
    /// A health check.
    Probe,
    /// Its answer.
    Alive,
    /// Between the replicas of a shard.
    Replication(Replication),
    /// A view asks its log for the events from this position on.
    Fetch(u32),
    /// Some of those events.
    Events(Rc<Events>),
    /// To, from or within a Raft cluster.
    Raft(Rc<Envelope<raft::Message>>),
    /// The same for quorum replication.
    Quorum(Rc<Envelope<quorum_replication::Message>>),
    /// Between the replicas of a queue or topic.
    Mirror(Mirroring),
}

/// What one attempt asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct Request {
    /// Identifies the attempt at its sender.
    pub attempt: u32,
    /// The number of the user's request that it serves.
    pub trace: u32,
    pub operation: Operation,
    /// The time until its deadline when it was sent. A duration needs no synchronized clocks.
    pub time_left: Option<SimDuration>,
    /// Whether it has an idempotency key, which is the number of its order.
    pub has_key: bool,
    #[encode(unless_default)]
    pub route: Option<u8>,
    #[encode(unless_default)]
    pub trail: Trail,
}

impl Request {
    /// The number of the order that a write places; `None` for a read.
    pub(super) fn order(&self) -> Option<i64> {
        match self.operation.value {
            Value::Number(order) if !self.operation.is_read() => Some(order),
            _ => None,
        }
    }

    pub(super) fn reply(&self, status: Status) -> Message {
        Message::Reply { attempt: self.attempt, trace: self.trace, status }
    }
}

/// The result of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub enum Status {
    /// The value that was read or written.
    Done(Value),
    /// A cache does not have the key.
    Miss,
    /// Nothing was done.
    Refused,
    /// An error, after which the request may have taken effect.
    Failed,
    /// Nothing was done, and this replica of the shard is the primary.
    Redirect(u16),
}
