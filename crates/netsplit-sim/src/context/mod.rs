//! The interface available to a handler: its local clock, keyed randomness, its disk, and a buffer of effects.

pub mod guest;

use std::collections::BTreeSet;

use crate::clock::LocalTime;
use crate::conditions::regions::Regions;
use crate::copies::GivenUp;
use crate::history::{Outcome, Value};
use crate::id::{NodeId, ProcessId, TimerName, Topology};
use crate::note::Note;
use crate::protocol::{Disk, Protocol};
use crate::random::{Draw, Purpose, Stream};
use crate::setup::Configs;
use crate::time::SimDuration;

/// The effects that a handler recorded. The kernel reuses one buffer for all events.
pub struct Effects<P: Protocol> {
    /// Messages to send, in order.
    pub sends: Vec<Send<P::Message>>,
    /// Timers set (`Some`) and cancelled (`None`), in order; durations are local.
    pub timers: Vec<(TimerName, Option<SimDuration>)>,
    /// Writes issued to the disk, already applied to the live image.
    pub writes: Vec<<P::Disk as Disk>::Write>,
    /// Notes on what happened.
    pub notes: Vec<Note>,
    /// The values that the server has given up.
    pub given_up: Vec<GivenUp>,
    /// The outcome of the client's operation.
    pub outcome: Option<Outcome>,
}

/// One message to send.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Send<M> {
    /// The receiver.
    pub to: NodeId,
    /// The message.
    pub message: M,
    /// Whether it waits until every write issued before it is durable.
    pub after_sync: bool,
}

impl<P: Protocol> Default for Effects<P> {
    fn default() -> Self {
        Self {
            sends: Vec::new(),
            timers: Vec::new(),
            writes: Vec::new(),
            notes: Vec::new(),
            given_up: Vec::new(),
            outcome: None,
        }
    }
}

/// A node's draw count for each protocol purpose. It survives restarts, so that no draw repeats.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DrawCounts(pub(crate) [u32; DrawCounts::PURPOSES]);

impl DrawCounts {
    /// The number of draw purposes available to a protocol.
    pub const PURPOSES: usize = 4;
}

/// What an operator knows about the servers. It follows from the fault schedule, so no digest has to cover it.
#[derive(Clone, Default)]
pub(crate) struct Deployment {
    pub(crate) regions: Regions,
    pub(crate) has_had_orders: bool,
    /// The servers that have lost their disk since the first order.
    pub(crate) wiped: BTreeSet<NodeId>,
    pub(crate) crashed: Vec<NodeId>,
    pub(crate) lost_disks: Vec<NodeId>,
}

/// Everything that a handler may use. `D` is the participant's access to a disk; see [`ServerContext`] and
/// [`ClientContext`].
pub struct Context<'a, P: Protocol, D> {
    /// The participant that runs the handler.
    pub me: NodeId,
    /// The protocol's parameters.
    pub config: &'a P::Config,
    /// The participants of the run.
    pub topology: Topology,
    /// A client's logical process. For servers it is zero and unused.
    pub process: ProcessId,
    pub(crate) configs: &'a Configs<P>,
    pub(crate) deployment: &'a Deployment,
    pub(crate) now: LocalTime,
    pub(crate) under_way: usize,
    pub(crate) operations: u32,
    pub(crate) seed: u64,
    pub(crate) draws: &'a mut DrawCounts,
    pub(crate) place: NodeId,
    /// The node whose draws these are. It differs from `me` for a guest, whose address is not unique in the run.
    pub(crate) draws_as: NodeId,
    pub(crate) effects: &'a mut Effects<P>,
    pub(crate) disk: D,
}

/// The context of a server's handler.
pub type ServerContext<'a, P> = Context<'a, P, Images<'a, <P as Protocol>::Disk>>;
/// The context of a client's handler, which has no disk.
pub type ClientContext<'a, P> = Context<'a, P, ()>;

/// A disk as its server sees it, and as a crash would leave it.
pub struct Images<'a, D> {
    pub(crate) live: &'a mut D,
    pub(crate) durable: &'a D,
}

impl<P: Protocol, D> Context<'_, P, D> {
    /// The current reading of the node's local clock.
    pub fn now(&self) -> LocalTime {
        self.now
    }

    /// The number of in-flight messages and pending timers in the whole system. No real node could know this;
    /// it exists so that untrusted protocols cannot exhaust the host's memory.
    pub fn under_way(&self) -> usize {
        self.under_way
    }

    /// The number of operations that all clients have invoked. No real node could know this either; it gives
    /// requests the short numbers by which they are traced.
    pub fn operations(&self) -> u32 {
        self.operations
    }

    /// The regions of the run. A guest has none.
    pub fn regions(&self) -> &Regions {
        &self.deployment.regions
    }

    /// Whether this server has lost its disk after any server got an order. A real server with an empty disk always
    /// asks its peers what it has missed; this lets a protocol skip that where there is nothing to learn.
    pub fn may_have_forgotten_orders(&self) -> bool {
        self.deployment.wiped.contains(&self.me)
    }

    /// Whether a server's process has ended. Its operating system then closes and refuses connections, which the
    /// network does not simulate. A wall or a pause gives no such sign.
    pub fn refuses_connections(&self, server: NodeId) -> bool {
        self.deployment.crashed.contains(&server)
    }

    /// The owner of each disk that was lost, oldest first. This stands for an identity that is stored on a disk.
    pub fn lost_disks(&self) -> &[NodeId] {
        &self.deployment.lost_disks
    }

    /// The other servers, in order.
    pub fn peers(&self) -> impl Iterator<Item = NodeId> + Clone + use<P, D> {
        let me = self.me;
        self.topology.servers().filter(move |&id| id != me)
    }

    /// The parameters of every server, including this one. Used for a bound that must hold across all
    /// servers, which an operator who deploys different parameters would have to configure on each.
    pub fn server_configs(&self) -> impl Iterator<Item = &P::Config> {
        self.topology.servers().map(|id| self.configs.of(id))
    }

    /// Sends a message at once.
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        self.effects.sends.push(Send { to, message, after_sync: false });
    }

    /// Starts or restarts a timer. `after` is measured by the node's local clock.
    pub fn set_timer(&mut self, timer: TimerName, after: SimDuration) {
        self.effects.timers.push((timer, Some(after)));
    }

    /// Stops a timer. Does nothing if it is not running.
    pub fn cancel_timer(&mut self, timer: TimerName) {
        self.effects.timers.push((timer, None));
    }

    /// A fresh draw for one of the protocol's purposes, numbered below [`DrawCounts::PURPOSES`].
    pub fn draw(&mut self, purpose: u8) -> Draw {
        let draw = self.next_draw(purpose);
        self.draws.0[usize::from(purpose)] += 1;
        draw
    }

    /// Peeks at the next result of [`draw`](Self::draw), for callers that may not need it.
    pub fn next_draw(&self, purpose: u8) -> Draw {
        let index = self.draws.0[usize::from(purpose)];
        Draw::keyed(self.seed, Stream::Node(self.draws_as), Purpose::Protocol(purpose), u64::from(index))
    }

    /// One of the other servers, chosen uniformly at random; `None` if there is no other.
    pub fn draw_peer(&mut self, purpose: u8) -> Option<NodeId> {
        let others = self.peers().count() as u64;
        let place = if others == 0 { 0 } else { self.draw(purpose).below(others) };
        self.peers().nth(place as usize)
    }

    /// Records a note on what just happened.
    pub fn note(&mut self, note: Note) {
        self.effects.notes.push(note);
    }
}

impl<P: Protocol> ServerContext<'_, P> {
    /// The disk contents, including all writes issued so far.
    pub fn disk(&self) -> &P::Disk {
        self.disk.live
    }

    /// The disk as a crash that loses unsynced writes would leave it.
    pub fn durable(&self) -> &P::Disk {
        self.disk.durable
    }

    /// Issues a write. [`disk`](Self::disk) shows it at once, [`durable`](Self::durable) when the
    /// disk has synced.
    pub fn persist(&mut self, write: <P::Disk as Disk>::Write) {
        self.disk.live.apply(&write);
        self.effects.writes.push(write);
    }

    /// Reports that this server has [given up](GivenUp) a value for another, or has left it to other servers. A write
    /// that vanishes without such a report is lost. The report changes neither the run nor its digest.
    pub fn give_up(&mut self, key: u32, old: Value, new: Option<Value>) {
        if new != Some(old) {
            self.effects.given_up.push(GivenUp { key, old, new });
        }
    }

    /// Sends a message once every write issued so far is durable. A crash before that sends nothing.
    pub fn send_after_sync(&mut self, to: NodeId, message: P::Message) {
        self.effects.sends.push(Send { to, message, after_sync: true });
    }
}

impl<P: Protocol> ClientContext<'_, P> {
    /// The client that stands for this [user](crate::extension::Users), or the client itself.
    pub fn place(&self) -> NodeId {
        self.place
    }

    /// Completes the operation in flight.
    pub fn complete(&mut self, outcome: Outcome) {
        self.effects.outcome = Some(outcome);
    }
}
