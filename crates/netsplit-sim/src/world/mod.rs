//! The world: every server, client, link and disk of a run at one point in virtual time.
//!
//! | concept | file |
//! |---|---|
//! | per-participant state | `host.rs` |
//! | messages in flight, links and walls | `flight.rs`, `links.rs` |
//! | event dispatch | `dispatch.rs` |
//! | applying a handler's effects | `effects.rs` |
//! | client operations | `requests.rs` |
//! | clients that stand for many users | `users.rs` |
//! | service times | `workers.rs` for one server, `work.rs` for its events |
//! | applying an intervention | `interventions.rs` |
//! | the digest of the world | `digest.rs` |
//! | memory footprint | `footprint.rs` |

mod digest;
mod dispatch;
mod effects;
mod flight;
mod footprint;
mod host;
mod interventions;
mod links;
mod requests;
mod users;
mod work;
mod workers;

use std::collections::VecDeque;
use std::rc::Rc;

use crate::clock::Clock;
use crate::conditions::retries::RetryPolicy;
use crate::context::{ClientContext, Effects, Images, ServerContext};
use crate::describe::TimerView;
use crate::encode::Digest;
use crate::event::StepReport;
use crate::extension::Extension;
use crate::id::{MessageId, NodeId, ProcessId, Step, TimerName, Topology};
use crate::intervention::Scheduled;
use crate::protocol::{Client, Protocol, Server};
use crate::queue::Queue;
use crate::run::{FlightView, Status};
use crate::setup::{Configs, Setup};
use crate::telemetry::Telemetry;
use crate::time::SimTime;

use flight::{Flight, by_identity};
use host::{ClientSlot, DiskState, Host, ServerSlot, Waiting};
use links::Links;
use requests::Request;

/// More events than this at one instant count as a livelock.
pub const LIVELOCK_LIMIT: u32 = 10_000;
/// The same in a run with a load, where a resumed server answers all of its users at once.
const LIVELOCK_LIMIT_WITH_USERS: u32 = 1_000_000;

/// A run of one protocol at one point in virtual time. Clones share each participant until it changes
/// (copy-on-write), which makes going back in time cheap.
pub struct World<P: Protocol> {
    fixed: Rc<Fixed<P>>,
    now: SimTime,
    step: Step,
    /// Events handled at the instant `now`.
    events_now: u32,
    queue: Queue<Pending<P::Message>>,
    /// Items that resumed servers must handle before anything in the queue.
    resumed: VecDeque<(NodeId, Waiting<P::Message>)>,
    servers: Vec<Rc<ServerSlot<P>>>,
    /// The clients of the topology, then the users.
    clients: Vec<Rc<ClientSlot<P>>>,
    links: Links<P::Message>,
    /// Total number of operations invoked, which is also the next row of the history.
    rows: u32,
    /// Total number of logical processes started.
    processes: u32,
    /// The digest of every step so far.
    trace: Digest,
    telemetry: Rc<Telemetry>,
    /// The user whose handler ran in this step.
    acting_user: Option<NodeId>,
    /// Empty between steps; stored here to reuse its allocations.
    effects: Effects<P>,
}

/// The data that stays constant during a run.
pub(crate) struct Fixed<P: Protocol> {
    setup: Setup,
    topology: Topology,
    configs: Configs<P>,
}

impl<P: Protocol> Fixed<P> {
    pub(crate) fn new(setup: Setup, configs: Configs<P>) -> Rc<Self> {
        Rc::new(Self { topology: setup.topology(), setup, configs })
    }
}

/// A scheduled event.
#[derive(Clone, Debug)]
enum Pending<M> {
    /// A message arrives.
    Flight(Flight<M>),
    /// A server's disk has made everything up to the `upto`-th write durable.
    Sync { node: NodeId, upto: u64, cause: Step },
    /// A timer expires; the node stores its details.
    Timer { node: NodeId, name: TimerName, cause: Step },
    /// An operation arrives at a client.
    Request { client: NodeId, request: Request },
    /// The next request of a client's load arrives.
    User { client: NodeId },
    /// A worker finishes the job with this number.
    Done { node: NodeId, job: u32 },
}

impl<P: Protocol> World<P> {
    /// Boots every server and client at time zero. Messages and notes from the boot go to `report`.
    pub fn new(setup: Setup, config: P::Config, report: &mut StepReport) -> Self {
        Self::with(setup, Configs::shared(config), report)
    }

    /// Like `new`, but servers may have different parameters.
    pub fn with(setup: Setup, configs: Configs<P>, report: &mut StepReport) -> Self {
        Self::boot(Fixed::new(setup, configs), &[], report)
    }

    /// Like `with`, but first applies the conditions in `initial` to the links, because booting already sends messages.
    pub(crate) fn boot(fixed: Rc<Fixed<P>>, initial: &[Scheduled], report: &mut StepReport) -> Self {
        let topology = fixed.topology;
        let mut links = Links::new(topology, &fixed.setup, &fixed.configs.extension().access);
        for condition in initial.iter().filter_map(Scheduled::initial_condition) {
            links.set_condition(condition, &fixed.setup);
        }
        let processes = u32::from(topology.clients);
        let mut telemetry = Telemetry::default();
        if let Some(end) = fixed.configs.extension().end_of_warm_up(fixed.setup.until) {
            telemetry.cut(end);
        }
        let mut world = Self {
            fixed,
            now: SimTime::ZERO,
            step: Step(0),
            events_now: 0,
            queue: Queue::default(),
            resumed: VecDeque::new(),
            servers: Vec::new(),
            clients: Vec::new(),
            links,
            rows: 0,
            processes,
            trace: Digest(0),
            telemetry: Rc::new(telemetry),
            acting_user: None,
            effects: Effects::default(),
        };
        world.boot_everyone(report);
        world
    }

    fn boot_everyone(&mut self, report: &mut StepReport) {
        for id in self.fixed.topology.servers() {
            let host = self.new_host(id);
            self.servers.push(Rc::new(ServerSlot {
                host,
                memory: None,
                disk: DiskState::default(),
                workers: None,
            }));
            self.boot_server(id, report);
        }
        for id in self.fixed.topology.clients() {
            self.boot_client(id, id, ProcessId(u32::from(id.index())), report);
            self.schedule_arrival(id, SimTime::ZERO);
            self.start_load(id);
        }
    }

    fn new_host(&self, id: NodeId) -> Host<P::Message> {
        let mut clock = Clock::default();
        for (_, offset, drift) in self.fixed.setup.clocks.iter().filter(|(node, ..)| *node == id) {
            clock.shift(SimTime::ZERO, *offset);
            clock.set_drift(SimTime::ZERO, *drift);
        }
        Host { clock, ..Host::default() }
    }

    /// Starts a server from its disk.
    fn boot_server(&mut self, id: NodeId, report: &mut StepReport) {
        let memory = self.with_server_context(id, |_, ctx| P::Server::boot(ctx));
        Rc::make_mut(&mut self.servers[usize::from(id.index())]).memory = Some(memory);
        self.carry_out(id, report);
    }

    /// Starts a client, or one of the users of the client `place`.
    fn boot_client(&mut self, id: NodeId, place: NodeId, process: ProcessId, report: &mut StepReport) {
        let mut host = self.new_host(place);
        let home = self.fixed.setup.clients[usize::from(place.index())].home.unwrap_or(NodeId::server(0));
        let mut ctx = ClientContext::<P> {
            me: id,
            config: self.fixed.configs.everybody(),
            topology: self.fixed.topology,
            process,
            configs: &self.fixed.configs,
            now: host.clock.read(self.now),
            under_way: self.queue.len(),
            operations: self.rows,
            seed: self.fixed.setup.seed,
            draws: &mut host.draws,
            place,
            draws_as: id,
            effects: &mut self.effects,
            disk: (),
        };
        let memory = P::Client::boot(home, &mut ctx);
        let backlog = VecDeque::new();
        let slot = ClientSlot {
            host,
            memory,
            process,
            current: None,
            backlog,
            scheduled: 0,
            arrivals: 0,
            policy: RetryPolicy::none(id),
            patience: None,
            place,
            pool: None,
        };
        self.clients.push(Rc::new(slot));
        self.carry_out(id, report);
    }

    /// Runs a server's handler, leaving its effects in `self.effects`.
    fn with_server_context<R>(
        &mut self,
        id: NodeId,
        handler: impl FnOnce(Option<&mut P::Server>, &mut ServerContext<'_, P>) -> R,
    ) -> R {
        // Each user may account for a message and two timers, which are not the protocol's doing.
        let under_way = self.queue.len().saturating_sub(3 * self.user_count());
        let slot = Rc::make_mut(&mut self.servers[usize::from(id.index())]);
        slot.host.changed_at = self.step;
        let mut ctx = ServerContext::<P> {
            me: id,
            config: self.fixed.configs.of(id),
            topology: self.fixed.topology,
            process: ProcessId(0),
            configs: &self.fixed.configs,
            now: slot.host.clock.read(self.now),
            under_way,
            operations: self.rows,
            seed: self.fixed.setup.seed,
            draws: &mut slot.host.draws,
            place: id,
            draws_as: id,
            effects: &mut self.effects,
            disk: Images { live: &mut slot.disk.live, durable: &slot.disk.durable },
        };
        handler(slot.memory.as_mut(), &mut ctx)
    }

    /// Runs a client's handler, leaving its effects in `self.effects`.
    fn with_client_context(
        &mut self,
        id: NodeId,
        handler: impl FnOnce(&mut P::Client, &mut ClientContext<'_, P>),
    ) {
        self.acting_user = Some(id).filter(|id| id.is_user());
        let position = self.slot_position(id);
        let slot = Rc::make_mut(&mut self.clients[position]);
        slot.host.changed_at = self.step;
        let mut ctx = ClientContext::<P> {
            me: id,
            config: self.fixed.configs.everybody(),
            topology: self.fixed.topology,
            process: slot.process,
            configs: &self.fixed.configs,
            now: slot.host.clock.read(self.now),
            under_way: self.queue.len(),
            operations: self.rows,
            seed: self.fixed.setup.seed,
            draws: &mut slot.host.draws,
            place: slot.place,
            draws_as: id,
            effects: &mut self.effects,
            disk: (),
        };
        handler(&mut slot.memory, &mut ctx);
    }

    /// The servers and clients of the run.
    pub fn topology(&self) -> Topology {
        self.fixed.topology
    }

    /// The setup that the world was created from.
    pub fn setup(&self) -> &Setup {
        &self.fixed.setup
    }

    pub(crate) fn extension(&self) -> &Extension {
        self.fixed.configs.extension()
    }

    pub(crate) fn telemetry(&self) -> &Telemetry {
        &self.telemetry
    }

    fn telemetry_mut(&mut self) -> &mut Telemetry {
        Rc::make_mut(&mut self.telemetry)
    }

    /// The default protocol parameters, used by all clients and by servers without an override.
    pub fn config(&self) -> &P::Config {
        self.fixed.configs.everybody()
    }

    /// The protocol parameters that a participant uses.
    pub fn config_of(&self, id: NodeId) -> &P::Config {
        self.fixed.configs.of(id)
    }

    /// Virtual time of the last step.
    pub fn now(&self) -> SimTime {
        self.now
    }

    /// Number of events and interventions so far.
    pub fn step_count(&self) -> Step {
        self.step
    }

    /// The number of events handled at exactly `time`, which is the rank of an intervention made now.
    pub fn events_at(&self, time: SimTime) -> u32 {
        if time == self.now { self.events_now } else { 0 }
    }

    /// The time of the next event; `None` if there are no more.
    pub fn next_event_at(&self) -> Option<SimTime> {
        if self.resumed.is_empty() { self.queue.next().map(|key| key.time) } else { Some(self.now) }
    }

    /// A server's in-memory state; `None` while it is crashed.
    pub fn server(&self, id: NodeId) -> Option<&P::Server> {
        self.server_slot(id).memory.as_ref()
    }

    /// A server's disk, including all issued writes.
    pub fn disk(&self, id: NodeId) -> &P::Disk {
        &self.server_slot(id).disk.live
    }

    /// A server's disk as it would be after a crash that loses unsynced writes.
    pub fn durable(&self, id: NodeId) -> &P::Disk {
        &self.server_slot(id).disk.durable
    }

    /// Whether a crash has ever erased this server's disk.
    #[doc(hidden)]
    pub fn has_lost_disk(&self, id: NodeId) -> bool {
        self.server_slot(id).disk.was_lost
    }

    /// A client's or user's in-memory state.
    pub fn client(&self, id: NodeId) -> &P::Client {
        &self.client_slot(id).memory
    }

    /// Whether a participant is up, paused or crashed.
    pub fn status(&self, id: NodeId) -> Status {
        self.host(id).status
    }

    /// Whether a wall cuts any link.
    pub fn is_partitioned(&self) -> bool {
        self.links.walls().values().any(|cuts| !cuts.is_empty())
    }

    /// The number of times a participant has restarted.
    pub fn incarnation(&self, id: NodeId) -> u32 {
        self.host(id).incarnation
    }

    /// The step that last changed a participant.
    pub fn changed_at(&self, id: NodeId) -> Step {
        self.host(id).changed_at
    }

    /// A participant's clock.
    pub fn clock(&self, id: NodeId) -> &Clock {
        &self.host(id).clock
    }

    /// A participant's active timers, ordered by name.
    pub fn timers(&self, id: NodeId) -> impl Iterator<Item = TimerView> {
        let view = |timer: &host::RunningTimer| TimerView {
            timer: timer.name,
            set_at: timer.set_at,
            due_at: timer.due_at,
        };
        self.host(id).timers.iter().map(view)
    }

    /// Fills `out` with the messages in flight at `now`, ordered by id. Lost messages are included until they
    /// would have arrived.
    pub fn flights(&self, now: SimTime, out: &mut Vec<FlightView>) {
        out.clear();
        let lost = self.links.lost().filter(|flight| flight.deliver_at >= now);
        out.extend(by_identity(self.under_way().chain(lost).collect()).map(Flight::view));
    }

    /// An in-flight or lost message.
    pub fn message(&self, id: MessageId) -> Option<&P::Message> {
        let mut all = self.under_way().chain(self.links.lost());
        all.find(|flight| flight.id == id).map(|flight| &flight.message)
    }

    /// The fixed data needed to boot another world for the same run.
    pub(crate) fn fixed(&self) -> Rc<Fixed<P>> {
        Rc::clone(&self.fixed)
    }

    /// Links and walls.
    pub(crate) fn links(&self) -> &Links<P::Message> {
        &self.links
    }

    /// Messages that will arrive or are held.
    fn under_way(&self) -> impl Iterator<Item = &Flight<P::Message>> {
        let queued = self.queue.iter().filter_map(|(_, pending)| match pending {
            Pending::Flight(flight) => Some(flight),
            _ => None,
        });
        queued.chain(self.links.held())
    }

    fn server_slot(&self, id: NodeId) -> &ServerSlot<P> {
        &self.servers[usize::from(id.index())]
    }

    /// The position of a client or user in `clients`.
    fn slot_position(&self, id: NodeId) -> usize {
        let first_user = usize::from(self.fixed.topology.clients);
        id.user_number().map_or(usize::from(id.index()), |number| first_user + number)
    }

    fn client_slot(&self, id: NodeId) -> &ClientSlot<P> {
        &self.clients[self.slot_position(id)]
    }

    fn client_slot_mut(&mut self, id: NodeId) -> &mut ClientSlot<P> {
        let position = self.slot_position(id);
        Rc::make_mut(&mut self.clients[position])
    }

    fn host(&self, id: NodeId) -> &Host<P::Message> {
        if id.is_client() { &self.client_slot(id).host } else { &self.server_slot(id).host }
    }

    fn host_mut(&mut self, id: NodeId) -> &mut Host<P::Message> {
        let step = self.step;
        let host = if id.is_client() {
            &mut self.client_slot_mut(id).host
        } else {
            &mut Rc::make_mut(&mut self.servers[usize::from(id.index())]).host
        };
        host.changed_at = step;
        host
    }
}

// Implemented by hand because a derive would require `P: Clone`, and `P` is only a marker type.
impl<P: Protocol> Clone for World<P> {
    fn clone(&self) -> Self {
        Self {
            fixed: Rc::clone(&self.fixed),
            queue: self.queue.clone(),
            resumed: self.resumed.clone(),
            servers: self.servers.clone(),
            clients: self.clients.clone(),
            links: self.links.clone(),
            telemetry: Rc::clone(&self.telemetry),
            effects: Effects::default(),
            ..*self
        }
    }
}
