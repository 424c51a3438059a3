//! The world: every server, client, link and disk of a run at one point in virtual time.
//!
//! | concept | file |
//! |---|---|
//! | the public interface | this file |
//! | the state and boot that all protocols share | `kernel.rs` |
//! | what the kernel sees of a protocol | `participants.rs`, `payload.rs` |
//! | a protocol's own state, and calls of its handlers | `protocol_state.rs` |
//! | the kernel's state for each participant | `host.rs` |
//! | messages in flight, links and walls | `flight.rs`, `links.rs` |
//! | event dispatch | `dispatch.rs` |
//! | applying a handler's effects | `effects.rs` |
//! | client operations | `requests.rs` |
//! | clients that stand for many users | `users.rs` |
//! | service times | `workers.rs` for one server, `work.rs` for its events |
//! | a `wait` of a sequence that is being played | `waits.rs` |
//! | applying an intervention | `interventions.rs` |
//! | the digest of the world | `digest.rs` |
//! | copy-on-write in the hot path | `unshared.rs` |
//! | memory footprint | `footprint.rs` |

mod digest;
mod dispatch;
mod effects;
mod flight;
mod footprint;
mod host;
mod interventions;
mod kernel;
mod links;
mod pacing;
mod participants;
mod payload;
mod protocol_state;
mod requests;
mod unshared;
mod users;
mod waits;
mod work;
mod workers;

use std::panic::{RefUnwindSafe, UnwindSafe};
use std::rc::Rc;

use crate::clock::Clock;
use crate::conditions::regions::Regions;
use crate::describe::TimerView;
use crate::encode::Digest;
use crate::event::StepReport;
use crate::footprint::Footprint;
use crate::history::Operation;
use crate::id::{Link, MessageId, NodeId, Step, Topology};
use crate::intervention::{Intervention, Scheduled};
use crate::load::Load;
use crate::protocol::{Client, Protocol};
use crate::run::{FlightView, Status, Stopped};
use crate::setup::{Configs, Setup};
use crate::time::SimTime;

use kernel::Fixed;
pub(crate) use kernel::Kernel;
use protocol_state::{ProtocolState, ServerState};

/// More events than this at one instant count as a livelock.
pub const LIVELOCK_LIMIT: u32 = 10_000;
/// The same in a run with a load, where a resumed server answers all of its users at once.
const LIVELOCK_LIMIT_WITH_USERS: u32 = 1_000_000;

/// A run of one protocol at one point in virtual time. Clones share each participant until it changes
/// (copy-on-write), which makes going back in time cheap.
pub struct World<P: Protocol> {
    kernel: Kernel<ProtocolState<P>>,
}

impl<P: Protocol> World<P> {
    /// Boots every server and client at time zero. Messages and notes from the boot go to `report`.
    pub fn new(setup: Setup, config: P::Config, report: &mut StepReport) -> Self {
        Self::with(setup, Configs::shared(config), report)
    }

    /// Like `new`, but servers may have different parameters.
    pub fn with(setup: Setup, configs: Configs<P>, report: &mut StepReport) -> Self {
        Self::boot(setup, Rc::new(configs), &[], report)
    }

    /// Like `with`, but first applies the conditions in `initial` to the links, because booting already sends messages.
    pub(crate) fn boot(
        setup: Setup,
        configs: Rc<Configs<P>>,
        initial: &[Scheduled],
        report: &mut StepReport,
    ) -> Self {
        let fixed = Rc::new(Fixed {
            topology: setup.topology(),
            setup,
            extension: configs.extension().clone(),
            load_limit: configs.load_limit(),
            graph: configs.graph(),
            unsupported: configs.unsupported.clone(),
            timeout_timer: P::Client::timeout_timer(),
        });
        Self::booted(fixed, configs, initial, report)
    }

    /// Boots the same servers and clients again, under other initial conditions.
    pub(crate) fn reboot(&self, initial: &[Scheduled], report: &mut StepReport) -> Self {
        Self::booted(
            Rc::clone(&self.kernel.fixed),
            Rc::clone(&self.kernel.participants.configs),
            initial,
            report,
        )
    }

    fn booted(
        fixed: Rc<Fixed>,
        configs: Rc<Configs<P>>,
        initial: &[Scheduled],
        report: &mut StepReport,
    ) -> Self {
        let participants = ProtocolState::new(configs, fixed.topology.servers, Regions::set_by(initial));
        let mut world = Self { kernel: Kernel::new(fixed, participants) };
        world.kernel_mut().boot(initial, report);
        world
    }

    /// The regions of the run.
    pub fn regions(&self) -> &Regions {
        &self.kernel.participants.deployment.regions
    }

    pub(crate) fn kernel(&self) -> &Kernel {
        &self.kernel
    }

    pub(crate) fn kernel_mut(&mut self) -> &mut Kernel {
        &mut self.kernel
    }

    /// Handles the next event, if any, and records it in `report`. Returns the node or user where it occurred.
    pub fn step(&mut self, report: &mut StepReport) -> Result<Option<NodeId>, Stopped> {
        self.kernel_mut().step(report)
    }

    /// Applies the intervention at `index` of the fault schedule at time `at`, and records it in `report`.
    /// Returns the target participant, if there is exactly one.
    pub fn intervene(
        &mut self,
        at: SimTime,
        index: u32,
        what: &Intervention,
        report: &mut StepReport,
    ) -> Option<NodeId> {
        self.kernel_mut().intervene(at, index, what, report)
    }

    /// Deduplicates equal data across disks.
    pub(crate) fn share(&mut self) {
        self.kernel.participants.share();
    }

    /// The digest of all steps so far and of the resulting state. It excludes the cursor's position between
    /// two events, and lost messages, which affect nothing.
    pub fn digest(&self) -> Digest {
        self.kernel().digest()
    }

    /// The servers and clients of the run.
    pub fn topology(&self) -> Topology {
        self.kernel().topology()
    }

    /// The setup that the world was created from.
    pub fn setup(&self) -> &Setup {
        self.kernel().setup()
    }

    /// Whether the run is played from a sequence.
    pub fn is_of_sequence(&self) -> bool {
        self.kernel().fixed.extension.sequence.is_some()
    }

    /// The default protocol parameters, used by all clients and by servers without an override.
    pub fn config(&self) -> &P::Config {
        self.kernel.participants.configs.everybody()
    }

    /// The protocol parameters that a participant uses.
    pub fn config_of(&self, id: NodeId) -> &P::Config {
        self.kernel.participants.configs.of(id)
    }

    /// Virtual time of the last step.
    pub fn now(&self) -> SimTime {
        self.kernel().now()
    }

    /// Number of events and interventions so far.
    pub(crate) fn step_count(&self) -> Step {
        self.kernel().step_count()
    }

    /// The time of the next event; `None` if there are no more.
    pub fn next_event_at(&self) -> Option<SimTime> {
        self.kernel().next_event_at()
    }

    /// A server's in-memory state; `None` while it is crashed.
    pub fn server(&self, id: NodeId) -> Option<&P::Server> {
        self.server_state(id).memory.as_ref()
    }

    /// A server's disk, including all issued writes.
    pub fn disk(&self, id: NodeId) -> &P::Disk {
        &self.server_state(id).live
    }

    /// A server's disk as it would be after a crash that loses unsynced writes.
    pub fn durable(&self, id: NodeId) -> &P::Disk {
        &self.server_state(id).durable
    }

    /// How many of a server's writes are durable or lost, and the writes after those. With these, a property need not
    /// scan a disk after every event.
    pub fn unsynced(
        &self,
        id: NodeId,
    ) -> (u64, impl Iterator<Item = &<P::Disk as crate::protocol::Disk>::Write>) {
        (self.kernel().server_slot(id).disk.synced, self.server_state(id).unsynced.iter())
    }

    /// Whether a crash has ever erased this server's disk.
    pub fn has_lost_disk(&self, id: NodeId) -> bool {
        self.kernel().server_slot(id).disk.was_lost
    }

    /// A client's or user's in-memory state.
    pub fn client(&self, id: NodeId) -> &P::Client {
        &self.kernel.participants.clients[self.kernel().slot_position(id)]
    }

    /// Whether a participant is up, paused or crashed.
    pub fn status(&self, id: NodeId) -> Status {
        self.kernel().status(id)
    }

    /// Whether a wall cuts any link.
    pub fn is_partitioned(&self) -> bool {
        self.kernel.links.walls().values().any(|cuts| !cuts.is_empty())
    }

    /// Whether a fault has made any link slow or lossy.
    pub fn has_faulty_link(&self) -> bool {
        let everyone = || self.topology().servers().chain(self.topology().clients());
        everyone().any(|from| {
            everyone().any(|to| from != to && !self.kernel.links.is_original(Link::new(from, to)))
        })
    }

    /// Whether the last step began or ended a fault.
    pub fn was_fault(&self) -> bool {
        self.kernel.last_fault == Some(self.step_count())
    }

    /// The number of times a participant has restarted.
    pub fn incarnation(&self, id: NodeId) -> u32 {
        self.kernel().host(id).incarnation
    }

    /// The step that last changed a participant.
    pub fn changed_at(&self, id: NodeId) -> Step {
        self.kernel().host(id).changed_at
    }

    /// A participant's clock.
    pub fn clock(&self, id: NodeId) -> &Clock {
        &self.kernel().host(id).clock
    }

    /// A participant's active timers, ordered by name.
    pub fn timers(&self, id: NodeId) -> impl Iterator<Item = TimerView> {
        self.kernel().timers(id)
    }

    /// Fills `out` with the messages in flight at `now`, ordered by id. Lost messages are included until they
    /// would have arrived.
    pub fn flights(&self, now: SimTime, out: &mut Vec<FlightView>) {
        self.kernel().flights(now, out);
    }

    /// An in-flight or lost message.
    pub fn message(&self, id: MessageId) -> Option<&P::Message> {
        self.kernel().message(id)?.get()
    }

    /// The state of every client and of every user.
    pub fn clients_and_users(&self) -> impl Iterator<Item = &P::Client> {
        self.kernel.participants.clients.iter().map(Rc::as_ref)
    }

    /// The operations queued for their first attempt at a busy client, each with the time it was requested.
    pub fn backlog(&self, client: NodeId) -> Vec<(SimTime, Operation)> {
        self.kernel().backlog(client)
    }

    /// A server's load at `now`, which must not be before the last step; `None` if it has no service time.
    pub fn load(&self, id: NodeId, now: SimTime) -> Option<Load> {
        self.kernel().load(id, now)
    }

    fn server_state(&self, id: NodeId) -> &ServerState<P::Server, P::Disk> {
        &self.kernel.participants.servers[usize::from(id.index())]
    }
}

// Implemented by hand because a derive would require `P: Clone`, and `P` is only a marker type.
impl<P: Protocol> Clone for World<P> {
    fn clone(&self) -> Self {
        Self { kernel: self.kernel.clone() }
    }
}

impl<P: Protocol> Footprint for World<P> {
    fn heap(&self, other: Option<&Self>) -> usize {
        self.kernel().heap(other.map(Self::kernel))
            + self.kernel.participants.heap(other.map(|other| &other.kernel.participants))
    }
}

// A protocol's state is plain data, which the compiler cannot see through a trait object.
impl<P: Protocol> UnwindSafe for World<P> {}
impl<P: Protocol> RefUnwindSafe for World<P> {}
