//! Interventions: everything that is done *to* a running system. They are part of the run.

use std::collections::BTreeSet;

use netsplit_words::say;
use thiserror::Error;

use crate::clock::MAX_DRIFT_PPM;
use crate::conditions::Condition;
use crate::encode::{Encode, Encoder};
use crate::history::Operation;
use crate::id::{Link, MessageId, NodeId, OrderName, TamperName, TimerName, Topology, WallId};
use crate::latency::Delay;
use crate::network::{LinkChange, LinkGroup, LinkModel};
use crate::run::Stopped;
use crate::time::SimTime;

/// Specifies what a crash destroys besides memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CrashKind {
    /// The process dies; everything it wrote still reaches the disk.
    KeepWritten,
    /// The machine dies: writes that were not yet durable are lost.
    LoseUnsynced,
    /// The disk dies: it comes back empty.
    LoseDisk,
}

/// An action applied to the system from outside.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Intervention {
    /// Stops a server and discards its memory.
    Crash(NodeId, CrashKind),
    /// Starts a crashed server from its disk.
    Restart(NodeId),
    /// Freezes a server. Arriving messages and expiring timers are queued in order.
    Pause(NodeId),
    /// Resumes a paused server.
    Resume(NodeId),
    /// Shifts a node's clock, in nanoseconds.
    ClockOffset(NodeId, i64),
    /// Sets the drift of a node's clock relative to true time, in parts per million.
    ClockDrift(NodeId, i32),
    /// Raises a wall, or moves an existing one, so that it cuts exactly these links.
    SetWall(WallId, BTreeSet<Link>),
    /// Removes a wall.
    RemoveWall(WallId),
    /// Sets a link's behaviour.
    SetLink(Link, LinkModel),
    /// Restores a link's original behaviour.
    ResetLink(Link),
    /// Drops an in-flight message.
    Drop(MessageId),
    /// Duplicates an in-flight message. The copy arrives at the same time.
    Duplicate(MessageId),
    /// Delivers an in-flight message now.
    DeliverNow(MessageId),
    /// Reschedules an in-flight message to arrive at this time, or now if that time has passed.
    Retime(MessageId, SimTime),
    /// Alters an in-flight message in a way that its protocol describes.
    Tamper(MessageId, TamperName),
    /// Fires a running timer now.
    FireTimer(NodeId, TimerName),
    /// Gives a server one of the orders that its protocol describes.
    Order(NodeId, OrderName),
    /// Makes a client send a request, to the given server if there is one.
    Request {
        /// The client.
        client: NodeId,
        /// The requested operation.
        operation: Operation,
        /// The server to contact first.
        via: Option<NodeId>,
    },
    /// Changes many links at once.
    ChangeLinks(Box<LinkChange>),
    /// Sets the sync latency of a server's disk. `None` restores the original latency.
    SetDisk(NodeId, Option<Delay>),
    /// Sets one of the conditions that the system runs under. This is not a fault.
    Set(Box<Condition>),
}

/// An intervention with its position in the run's order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scheduled {
    /// The time of the intervention.
    pub at: SimTime,
    /// The number of events at the same instant that precede it. If there are fewer events, it follows all of them.
    pub rank: u32,
    /// The intervention.
    pub what: Intervention,
}

impl Scheduled {
    /// The condition that this entry sets before any event, if it sets one.
    pub fn initial_condition(&self) -> Option<&Condition> {
        self.what.condition().filter(|_| (self.at, self.rank) == (SimTime::ZERO, 0))
    }
}

/// The reason why an intervention had no effect. The intervention remains visible in the fault schedule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Error)]
pub enum NoEffect {
    /// The server has already crashed.
    #[error("{}", say!("it has already crashed"))]
    AlreadyCrashed,
    /// The server is not crashed.
    #[error("{}", say!("it is not crashed"))]
    NotCrashed,
    /// The server is not running.
    #[error("{}", say!("it is not running"))]
    NotRunning,
    /// The server is not paused.
    #[error("{}", say!("it is not paused"))]
    NotPaused,
    /// No such wall is active.
    #[error("{}", say!("that wall does not stand"))]
    NoSuchWall,
    /// The message is not in flight, or is already lost.
    #[error("{}", say!("that message is not under way"))]
    NoSuchMessage,
    /// The message has no content that this kind of tampering could change.
    #[error("{}", say!("that message has nothing to tamper with"))]
    NothingToTamperWith,
    /// The timer is not running.
    #[error("{}", say!("that timer is not running"))]
    NoSuchTimer,
    /// The system was already in the requested state.
    #[error("{}", say!("it changes nothing"))]
    NothingToChange,
    /// The selected system model rules it out.
    #[error("{}", say!("the system model rules it out"))]
    OutsideModel,
}

/// Why an intervention cannot be part of this run at all.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum BadIntervention {
    /// The named participant is not in the run.
    #[error("{}", say!("{it} is not in this run", it = _0))]
    NoSuchNode(NodeId),
    /// A client where a server is needed.
    #[error("{}", say!("{it} is a client: only servers can be crashed, restarted, paused, resumed or given orders", it = _0))]
    NotAServer(NodeId),
    /// A server where a client is needed.
    #[error("{}", say!("{it} is a server: only clients ask for operations", it = _0))]
    NotAClient(NodeId),
    /// A link from a node to itself.
    #[error("{}", say!("{it} has no link to itself", it = _0))]
    SelfLink(NodeId),
    /// More drift than a clock may have.
    #[error("{}", say!("a clock may drift by at most {newest} parts per million, not {it}", newest = MAX_DRIFT_PPM, it = _0))]
    TooMuchDrift(i32),
    /// The run cannot continue.
    #[error("{0}")]
    Stopped(Stopped),
}

impl Intervention {
    /// The condition that it sets, if it sets one.
    pub fn condition(&self) -> Option<&Condition> {
        if let Self::Set(condition) = self { Some(condition) } else { None }
    }

    /// The in-flight message that the intervention targets, if any.
    pub fn message(&self) -> Option<MessageId> {
        match self {
            Self::Drop(id)
            | Self::Duplicate(id)
            | Self::DeliverNow(id)
            | Self::Retime(id, _)
            | Self::Tamper(id, _) => Some(*id),
            _ => None,
        }
    }

    /// Checks that all named participants exist and that the values are in range.
    pub fn check(&self, topology: Topology) -> Result<(), BadIntervention> {
        match self {
            Self::Crash(id, _) | Self::Order(id, _) | Self::SetDisk(id, _) => check_server(*id, topology),
            Self::Restart(id) | Self::Pause(id) | Self::Resume(id) => check_server(*id, topology),
            Self::ClockDrift(_, ppm) if ppm.unsigned_abs() > MAX_DRIFT_PPM.unsigned_abs() => {
                Err(BadIntervention::TooMuchDrift(*ppm))
            }
            Self::ClockOffset(id, _) | Self::ClockDrift(id, _) | Self::FireTimer(id, _) => {
                check_node(*id, topology)
            }
            Self::SetWall(_, cuts) => cuts.iter().try_for_each(|link| check_link(*link, topology)),
            Self::RemoveWall(_) => Ok(()),
            Self::SetLink(link, _) | Self::ResetLink(link) => check_link(*link, topology),
            // A script can send a message to itself.
            Self::Drop(id)
            | Self::Duplicate(id)
            | Self::DeliverNow(id)
            | Self::Retime(id, _)
            | Self::Tamper(id, _) => check_node(id.link.from, topology).and(check_node(id.link.to, topology)),
            Self::Request { client, via, .. } => {
                check_client(*client, topology)?;
                via.map_or(Ok(()), |id| check_server(id, topology))
            }
            Self::ChangeLinks(change) => match &change.group {
                Some(LinkGroup::Around(nodes) | LinkGroup::Among(nodes)) => check_nodes(nodes, topology),
                Some(LinkGroup::Kind(_)) | None => Ok(()),
            },
            Self::Set(condition) => check_condition(condition, topology),
        }
    }
}

fn check_condition(condition: &Condition, topology: Topology) -> Result<(), BadIntervention> {
    match condition {
        Condition::Regions(regions) => {
            regions.0.iter().try_for_each(|region| check_nodes(&region.members, topology))
        }
        Condition::Model(_) => Ok(()),
        Condition::Capacity(capacity) => capacity.server.map_or(Ok(()), |id| check_server(id, topology)),
        Condition::Retries(policy) => check_client(policy.client, topology),
    }
}

fn check_nodes(nodes: &BTreeSet<NodeId>, topology: Topology) -> Result<(), BadIntervention> {
    nodes.iter().try_for_each(|id| check_node(*id, topology))
}

fn check_client(id: NodeId, topology: Topology) -> Result<(), BadIntervention> {
    if id.is_client() { check_node(id, topology) } else { Err(BadIntervention::NotAClient(id)) }
}

fn check_node(id: NodeId, topology: Topology) -> Result<(), BadIntervention> {
    if topology.contains(id) { Ok(()) } else { Err(BadIntervention::NoSuchNode(id)) }
}

fn check_server(id: NodeId, topology: Topology) -> Result<(), BadIntervention> {
    if id.is_client() { Err(BadIntervention::NotAServer(id)) } else { check_node(id, topology) }
}

fn check_link(link: Link, topology: Topology) -> Result<(), BadIntervention> {
    if link.from == link.to {
        return Err(BadIntervention::SelfLink(link.from));
    }
    check_node(link.from, topology)?;
    check_node(link.to, topology)
}

impl Intervention {
    /// The kind as a number, for the trace digest. The numbers are frozen.
    fn tag(&self) -> u8 {
        match self {
            Self::Crash(_, CrashKind::KeepWritten) => 0,
            Self::Crash(_, CrashKind::LoseUnsynced) => 1,
            Self::Crash(_, CrashKind::LoseDisk) => 2,
            Self::Restart(_) => 3,
            Self::Pause(_) => 4,
            Self::Resume(_) => 5,
            Self::ClockOffset(..) => 6,
            Self::ClockDrift(..) => 7,
            Self::SetWall(..) => 8,
            Self::RemoveWall(_) => 9,
            Self::SetLink(..) => 10,
            Self::ResetLink(_) => 11,
            Self::Drop(_) => 12,
            Self::Duplicate(_) => 13,
            Self::DeliverNow(_) => 14,
            Self::FireTimer(..) => 15,
            Self::Request { .. } => 16,
            Self::Retime(..) => 17,
            Self::Order(..) => 18,
            Self::Tamper(..) => 19,
            Self::ChangeLinks(_) => 20,
            Self::SetDisk(..) => 21,
            Self::Set(_) => 22,
        }
    }
}

impl Encode for Intervention {
    /// Encodes the kind and its target. The new settings of a link or wall are covered by the state digest.
    fn encode(&self, out: &mut Encoder) {
        self.tag().encode(out);
        match self {
            Self::Crash(id, _) | Self::Restart(id) | Self::Pause(id) | Self::Resume(id) => id.encode(out),
            Self::ClockOffset(id, nanos) => (*id, *nanos).encode(out),
            Self::ClockDrift(id, ppm) => (*id, *ppm).encode(out),
            Self::SetWall(wall, cuts) => {
                wall.encode(out);
                cuts.encode(out);
            }
            Self::RemoveWall(wall) => wall.encode(out),
            Self::SetLink(link, _) | Self::ResetLink(link) => link.encode(out),
            Self::Drop(id) | Self::Duplicate(id) | Self::DeliverNow(id) => id.encode(out),
            Self::Retime(id, to) => (*id, *to).encode(out),
            Self::Tamper(id, how) => (*id, how.0).encode(out),
            Self::FireTimer(id, timer) => (*id, *timer).encode(out),
            // The digests of stored runs have one byte for an order.
            Self::Order(id, order) => match u8::try_from(order.0) {
                Ok(small) => (*id, small).encode(out),
                Err(_) => (*id, order.0).encode(out),
            },
            Self::Request { client, operation, via } => {
                client.encode(out);
                operation.encode(out);
                via.encode(out);
            }
            Self::ChangeLinks(change) => change.encode(out),
            Self::SetDisk(id, delay) => {
                id.encode(out);
                delay.encode(out);
            }
            Self::Set(condition) => condition.encode(out),
        }
    }
}
