//! The part of a world that is the same for every protocol: its state, its boot, and its accessors.

use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Arc;

use super::unshared::unshared;
use crate::clock::Clock;
use crate::conditions::retries::RetryPolicy;
use crate::describe::TimerView;
use crate::describe::graph::Graph;
use crate::encode::Digest;
use crate::event::StepReport;
use crate::extension::Extension;
use crate::history::Function;
use crate::id::{MessageId, NodeId, ProcessId, Step, TimerName, Topology};
use crate::intervention::Scheduled;
use crate::queue::Queue;
use crate::run::{FlightView, Status};
use crate::setup::{LoadLimit, Setup};
use crate::telemetry::Telemetry;
use crate::time::SimTime;

use super::flight::{Flight, by_identity};
use super::host::{ClientSlot, Host, RunningTimer, ServerSlot, Waiting};
use super::links::Links;
use super::pacing::{Holds, Turns};
use super::participants::{Call, ClientInput, Output, Participants, ServerInput};
use super::payload::Payload;
use super::requests::Request;

/// Time, events, links and faults. A [`World`](super::World) stores it with its protocol's state as `N`, and
/// calls its methods with `N` coerced to a trait object, so they are compiled once for all protocols.
#[derive(Clone)]
pub(crate) struct Kernel<N: ?Sized = dyn Participants> {
    pub(super) fixed: Rc<Fixed>,
    pub(super) now: SimTime,
    pub(super) step: Step,
    /// Events handled at the instant `now`.
    pub(super) events_now: u32,
    pub(super) queue: Queue<Pending>,
    /// Items that resumed servers must handle before anything in the queue.
    pub(super) resumed: VecDeque<(NodeId, Waiting)>,
    pub(super) servers: Vec<Rc<ServerSlot>>,
    /// The clients of the topology, then the users.
    pub(super) clients: Vec<Rc<ClientSlot>>,
    pub(super) links: Links,
    /// Total number of operations invoked, which is also the next row of the history.
    pub(super) rows: u32,
    /// Total number of logical processes started.
    pub(super) processes: u32,
    /// The digest of every step so far.
    pub(super) trace: Digest,
    pub(super) telemetry: Rc<Telemetry>,
    pub(super) holds: Holds,
    pub(super) turns: Turns,
    /// The step in which a fault last began or ended.
    pub(super) last_fault: Option<Step>,
    /// The user whose handler ran in this step.
    pub(super) acting_user: Option<NodeId>,
    /// Empty between steps; stored here to reuse its allocations.
    pub(super) output: Output,
    pub(super) participants: N,
}

/// The data that stays constant during a run.
#[derive(Clone)]
pub(super) struct Fixed {
    pub(super) setup: Setup,
    pub(super) topology: Topology,
    pub(super) extension: Extension,
    pub(super) load_limit: Option<LoadLimit>,
    pub(super) graph: Option<Arc<Graph>>,
    /// The operations that the protocol does not have.
    pub(super) unsupported: Vec<Function>,
    /// The timer whose expiry makes a client give up.
    pub(super) timeout_timer: Option<TimerName>,
}

/// A scheduled event.
#[derive(Clone)]
pub(super) enum Pending {
    /// A message arrives.
    Flight(Flight),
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

impl<N> Kernel<N> {
    /// A kernel in which nothing has booted.
    pub(super) fn new(fixed: Rc<Fixed>, participants: N) -> Self {
        Self {
            now: SimTime::ZERO,
            step: Step(0),
            events_now: 0,
            queue: Queue::default(),
            resumed: VecDeque::new(),
            servers: Vec::new(),
            clients: Vec::new(),
            links: Links::new(fixed.topology, &fixed.setup, &fixed.extension.access),
            rows: 0,
            processes: u32::from(fixed.topology.clients),
            trace: Digest(0),
            telemetry: Rc::default(),
            holds: Holds::default(),
            turns: Turns::default(),
            last_fault: None,
            acting_user: None,
            output: Output::default(),
            fixed,
            participants,
        }
    }
}

impl Kernel {
    pub(crate) fn graph(&self) -> Option<&Graph> {
        self.fixed.graph.as_deref()
    }

    /// Boots every server and client. The conditions in `initial` apply to the links first, because booting
    /// already sends messages.
    pub(super) fn boot(&mut self, initial: &[Scheduled], report: &mut StepReport) {
        for condition in initial.iter().filter_map(Scheduled::initial_condition) {
            self.links.set_condition(condition, &self.fixed.setup);
        }
        if let Some(end) = self.fixed.extension.end_of_warm_up(self.fixed.setup.until) {
            self.telemetry_mut().cut(end);
        }
        for id in self.fixed.topology.servers() {
            self.servers.push(Rc::new(ServerSlot { host: self.new_host(id), ..ServerSlot::default() }));
            self.run_server(id, ServerInput::Boot, report);
        }
        for id in self.fixed.topology.clients() {
            self.boot_client(id, id, ProcessId(u32::from(id.index())), report);
            self.schedule_arrival(id, SimTime::ZERO);
            self.start_load(id);
        }
    }

    fn new_host(&self, id: NodeId) -> Host {
        let mut clock = Clock::default();
        for (_, offset, drift) in self.fixed.setup.clocks.iter().filter(|(node, ..)| *node == id) {
            clock.shift(SimTime::ZERO, *offset);
            clock.set_drift(SimTime::ZERO, *drift);
        }
        Host { clock, ..Host::default() }
    }

    /// Starts a client, or one of the users of the client `place`.
    pub(super) fn boot_client(
        &mut self,
        id: NodeId,
        place: NodeId,
        process: ProcessId,
        report: &mut StepReport,
    ) {
        let mut host = self.new_host(place);
        let home = self.fixed.setup.clients[usize::from(place.index())].home.unwrap_or(NodeId::server(0));
        let call = Call {
            me: id,
            topology: self.fixed.topology,
            process,
            now: host.clock.read(self.now),
            under_way: self.queue.len(),
            operations: self.rows,
            seed: self.fixed.setup.seed,
            draws: &mut host.draws,
            place,
            output: &mut self.output,
        };
        self.participants.boot_client(home, call);
        let backlog = VecDeque::new();
        let slot = ClientSlot {
            host,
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

    /// Runs a server's handler and carries out its effects.
    pub(super) fn run_server(&mut self, id: NodeId, input: ServerInput, report: &mut StepReport) {
        // Each user may account for a message and two timers, which are not the protocol's doing.
        let under_way = self.queue.len().saturating_sub(3 * self.user_count());
        let slot = unshared(&mut self.servers[usize::from(id.index())]);
        slot.host.changed_at = self.step;
        let call = Call {
            me: id,
            topology: self.fixed.topology,
            process: ProcessId(0),
            now: slot.host.clock.read(self.now),
            under_way,
            operations: self.rows,
            seed: self.fixed.setup.seed,
            draws: &mut slot.host.draws,
            place: id,
            output: &mut self.output,
        };
        self.participants.run_server(usize::from(id.index()), input, call);
        self.carry_out(id, report);
    }

    /// Runs a client's handler, leaving its effects in `self.output`.
    pub(super) fn call_client(&mut self, id: NodeId, input: ClientInput) {
        self.acting_user = Some(id).filter(|id| id.is_user());
        let position = self.slot_position(id);
        let slot = unshared(&mut self.clients[position]);
        slot.host.changed_at = self.step;
        let call = Call {
            me: id,
            topology: self.fixed.topology,
            process: slot.process,
            now: slot.host.clock.read(self.now),
            under_way: self.queue.len(),
            operations: self.rows,
            seed: self.fixed.setup.seed,
            draws: &mut slot.host.draws,
            place: slot.place,
            output: &mut self.output,
        };
        self.participants.run_client(position, input, call);
    }

    pub(crate) fn topology(&self) -> Topology {
        self.fixed.topology
    }

    pub(crate) fn setup(&self) -> &Setup {
        &self.fixed.setup
    }

    pub(crate) fn extension(&self) -> &Extension {
        &self.fixed.extension
    }

    pub(crate) fn telemetry(&self) -> &Telemetry {
        &self.telemetry
    }

    pub(super) fn telemetry_mut(&mut self) -> &mut Telemetry {
        unshared(&mut self.telemetry)
    }

    pub(crate) fn now(&self) -> SimTime {
        self.now
    }

    pub(crate) fn step_count(&self) -> Step {
        self.step
    }

    pub(crate) fn events_at(&self, time: SimTime) -> u32 {
        if time == self.now { self.events_now } else { 0 }
    }

    pub(crate) fn next_event_at(&self) -> Option<SimTime> {
        if self.resumed.is_empty() { self.queue.next().map(|key| key.time) } else { Some(self.now) }
    }

    #[inline]
    pub(crate) fn status(&self, id: NodeId) -> Status {
        self.host(id).status
    }

    pub(crate) fn timers(&self, id: NodeId) -> impl Iterator<Item = TimerView> {
        let view = |timer: &RunningTimer| TimerView {
            timer: timer.name,
            set_at: timer.set_at,
            due_at: timer.due_at,
        };
        self.host(id).timers.iter().map(view)
    }

    pub(crate) fn flights(&self, now: SimTime, out: &mut Vec<FlightView>) {
        out.clear();
        let lost = self.links.lost().filter(|flight| flight.deliver_at >= now);
        out.extend(by_identity(self.under_way().chain(lost).collect()).map(Flight::view));
    }

    pub(crate) fn message(&self, id: MessageId) -> Option<&Payload> {
        let mut all = self.under_way().chain(self.links.lost());
        all.find(|flight| flight.id == id).map(|flight| &flight.message)
    }

    pub(crate) fn links(&self) -> &Links {
        &self.links
    }

    /// Messages that will arrive or are held.
    pub(super) fn under_way(&self) -> impl Iterator<Item = &Flight> {
        let queued = self.queue.iter().filter_map(|(_, pending)| match pending {
            Pending::Flight(flight) => Some(flight),
            _ => None,
        });
        queued.chain(self.links.held())
    }

    #[inline]
    pub(super) fn server_slot(&self, id: NodeId) -> &ServerSlot {
        &self.servers[usize::from(id.index())]
    }

    /// The position of a client or user in `clients`.
    #[inline]
    pub(super) fn slot_position(&self, id: NodeId) -> usize {
        let first_user = usize::from(self.fixed.topology.clients);
        id.user_number().map_or(usize::from(id.index()), |number| first_user + number)
    }

    #[inline]
    pub(super) fn client_slot(&self, id: NodeId) -> &ClientSlot {
        &self.clients[self.slot_position(id)]
    }

    pub(super) fn client_slot_mut(&mut self, id: NodeId) -> &mut ClientSlot {
        let position = self.slot_position(id);
        unshared(&mut self.clients[position])
    }

    #[inline]
    pub(super) fn host(&self, id: NodeId) -> &Host {
        if id.is_client() { &self.client_slot(id).host } else { &self.server_slot(id).host }
    }

    pub(super) fn host_mut(&mut self, id: NodeId) -> &mut Host {
        let step = self.step;
        let host = if id.is_client() {
            &mut self.client_slot_mut(id).host
        } else {
            &mut unshared(&mut self.servers[usize::from(id.index())]).host
        };
        host.changed_at = step;
        host
    }
}
