//! The boundary between the kernel and a protocol. No type here depends on the protocol.

use crate::clock::LocalTime;
use crate::context::{DrawCounts, Send};
use crate::copies::GivenUp;
use crate::encode::Encoder;
use crate::history::{Operation, Outcome};
use crate::id::{NodeId, OrderName, ProcessId, TimerName, Topology};
use crate::intervention::CrashKind;
use crate::note::Note;
use crate::time::SimDuration;

use super::payload::Payload;

/// A protocol's servers, disks and clients. Servers are numbered by their index; clients by their position,
/// with the users after the clients of the topology.
pub(crate) trait Participants {
    /// Runs a server's handler.
    fn run_server(&mut self, server: usize, input: ServerInput, call: Call<'_>);
    /// See [`Server::rank_for`](crate::protocol::Server::rank_for).
    fn rank_for(&self, server: usize, subject: NodeId, order: OrderName) -> Option<u64>;
    /// The sum of [`Server::held_bytes`](crate::protocol::Server::held_bytes).
    fn held_bytes(&self) -> usize;
    /// Adds a client at the next position.
    fn boot_client(&mut self, home: NodeId, call: Call<'_>);
    /// Runs a client's handler.
    fn run_client(&mut self, client: usize, input: ClientInput, call: Call<'_>);
    /// Makes this many of a server's oldest unsynced writes durable.
    fn sync(&mut self, server: usize, writes: u64);
    /// Discards a server's memory, and what this kind of crash loses of its disk.
    fn crash(&mut self, server: usize, kind: CrashKind);
    /// Encodes a server's memory and disk.
    fn encode_server(&self, server: usize, out: &mut Encoder);
    /// Encodes a client's memory.
    fn encode_client(&self, client: usize, out: &mut Encoder);
}

/// Selects a handler of [`Server`](crate::protocol::Server).
pub(crate) enum ServerInput {
    Boot,
    Message(NodeId, Payload),
    Timer(TimerName),
    Order(NodeId, OrderName),
    Durable,
}

/// Selects a handler of [`Client`](crate::protocol::Client).
pub(crate) enum ClientInput {
    /// With the server to ask first, and the route.
    Request(Operation, Option<NodeId>, Option<u8>),
    Message(NodeId, Payload),
    Timer(TimerName),
}

/// The kernel's share of a handler's [`Context`](crate::context::Context), which documents the fields.
pub(crate) struct Call<'a> {
    pub(super) me: NodeId,
    pub(super) place: NodeId,
    pub(super) topology: Topology,
    pub(super) process: ProcessId,
    pub(super) now: LocalTime,
    pub(super) under_way: usize,
    pub(super) operations: u32,
    pub(super) seed: u64,
    pub(super) draws: &'a mut DrawCounts,
    /// Empty before the call.
    pub(super) output: &'a mut Output,
}

/// A handler's [`Effects`](crate::context::Effects), without the protocol's types.
#[derive(Clone, Default)]
pub(super) struct Output {
    pub(super) sends: Vec<Send<Payload>>,
    pub(super) timers: Vec<(TimerName, Option<SimDuration>)>,
    /// The number of writes issued. The writes themselves stay with the disk.
    pub(super) writes: u64,
    pub(super) notes: Vec<Note>,
    pub(super) given_up: Vec<GivenUp>,
    pub(super) outcome: Option<Outcome>,
}
