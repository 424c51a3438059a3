//! Client operations: arrival, invocation and completion.

use crate::encode::{Encode, Encoder};
use crate::encode_fields;
use crate::event::{HistoryChange, StepReport};
use crate::history::{Deferred, Moment, Operation, Outcome};
use crate::id::{Link, NodeId, ProcessId, Step};
use crate::queue::Class;
use crate::random::{Draw, Purpose, Stream};
use crate::telemetry::{self, Ending, Group};
use crate::time::SimTime;
use crate::workload::Arrival;

use super::host::ClientSlot;
use super::kernel::{Kernel, Pending};
use super::participants::ClientInput;

/// An operation submitted to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Request {
    pub(super) operation: Operation,
    /// The server to contact first, if specified.
    pub(super) via: Option<NodeId>,
    /// Whether it came from the workload, in which case its completion may trigger the next operation.
    pub(super) from_workload: bool,
    /// When it was first requested.
    wanted: SimTime,
    /// Number of earlier attempts.
    retried: u32,
    /// The event that invoked the previous attempt.
    retry_of: Option<Step>,
    /// Whether the telemetry has counted its arrival.
    has_arrived: bool,
    /// Whether it waited at its client for longer than its timeout. Nobody waits for its answer any more.
    is_overdue: bool,
}

impl Request {
    pub(super) fn is_next_of_workload(&self) -> bool {
        self.from_workload && !self.has_arrived
    }

    pub(super) fn first(
        operation: Operation,
        via: Option<NodeId>,
        from_workload: bool,
        wanted: SimTime,
    ) -> Self {
        Self {
            operation,
            via,
            from_workload,
            wanted,
            retried: 0,
            retry_of: None,
            has_arrived: false,
            is_overdue: false,
        }
    }
}

/// The operation that a client has in flight.
#[derive(Clone, Copy, Debug)]
pub(super) struct InFlight {
    /// The operation's row in the history.
    pub(super) row: u32,
    invoked: Step,
    request: Request,
}

encode_fields!(Request { operation, via, from_workload });

impl Encode for InFlight {
    fn encode(&self, out: &mut Encoder) {
        (self.row, self.request.from_workload).encode(out);
    }
}

impl ClientSlot {
    /// Whether a request would be overdue if it waited for this client until `now`.
    fn is_overdue(&self, request: &Request, now: SimTime) -> bool {
        let is_late = self.patience.is_some_and(|patience| now > request.wanted + patience);
        request.is_overdue || (request.retried == 0 && is_late)
    }
}

impl Kernel {
    /// Schedules the next arrival of a client's workload. `previous` is the time of the previous arrival or response.
    pub(super) fn schedule_arrival(&mut self, id: NodeId, previous: SimTime) {
        let seed = self.fixed.setup.seed;
        let spec = &self.fixed.setup.clients[usize::from(id.index())];
        let index = self.clients[usize::from(id.index())].arrivals;
        let Some(arrival) = spec.workload.arrival(seed, id, index, previous) else { return };
        let operation = spec.workload.operation(seed, id, self.fixed.topology.clients, index);
        let operation = operation.expect("every arrival has an operation in the workload");
        let at = match arrival {
            Arrival::At(at) => at.max(self.now),
            Arrival::AfterAnswer(gap) => previous + gap,
        };
        let (operation, at) = self.pacing_of(id).map_or((operation, at), |pacing| {
            (
                pacing.operation(operation.key, id, self.fixed.topology.clients, index),
                at.max(self.holds.requests),
            )
        });
        let via = spec.roaming.then(|| self.route(id, index));
        self.client_slot_mut(id).arrivals += 1;
        self.schedule_request(id, at, Request::first(operation, via, true, at));
        self.end_turn(id, at);
    }

    /// The server that a roaming client contacts for an operation.
    pub(super) fn route(&self, id: NodeId, index: u32) -> NodeId {
        let seed = self.fixed.setup.seed;
        let mut draw = Draw::keyed(seed, Stream::Node(id), Purpose::Route, u64::from(index));
        NodeId::server(draw.below(u64::from(self.fixed.topology.servers)) as u16)
    }

    /// The server that a client uses for a request at this time, if it reconnects and is cut off from its home.
    pub(crate) fn reconnected(&self, client: NodeId, at: SimTime) -> Option<NodeId> {
        self.fixed.extension.reconnect_after.filter(|after| client.is_client() && at > *after)?;
        let home = self.fixed.setup.clients[usize::from(client.index())].home.unwrap_or(NodeId::server(0));
        let reaches = |server: &NodeId| {
            let link = Link::new(client, *server);
            !self.links.is_cut(link) && !self.links.is_cut(link.reversed())
        };
        if reaches(&home) { None } else { self.fixed.topology.servers().find(reaches) }
    }

    pub(super) fn schedule_request(&mut self, client: NodeId, at: SimTime, request: Request) {
        let key = self.own_key(client, at, Class::Workload, self.client_slot(client).scheduled);
        self.client_slot_mut(client).scheduled += 1;
        self.queue.push(key, Pending::Request { client, request });
    }

    /// Submits an operation to a client, which starts it, or queues it if another is in flight. Returns
    /// whether it was queued.
    pub(super) fn request(&mut self, client: NodeId, mut request: Request, report: &mut StepReport) -> bool {
        let (row, invoked, now) = (self.rows, self.step, self.now);
        let group = self.group(client, &request);
        request.via = request.via.or_else(|| self.reconnected(group.client, self.now));
        if !request.has_arrived {
            request.has_arrived = true;
            self.telemetry_mut().arrive(group, Moment { step: invoked, time: now });
        }
        let timeout = self.fixed.timeout_timer.zip(self.client_slot(group.client).policy.timeout);
        let slot = self.client_slot_mut(client);
        if slot.current.is_some() {
            slot.backlog.push_back(request);
            return true;
        }
        request.is_overdue = slot.is_overdue(&request, now);
        slot.current = Some(InFlight { row, invoked, request });
        let process = slot.process;
        let Request { operation, via, wanted, retry_of, .. } = request;
        self.rows += 1;
        self.telemetry_mut().attempt(group, now);
        report.history.push(HistoryChange::Invoked { row, process, client: group.client, operation });
        if wanted < self.now || retry_of.is_some() {
            report.history.push(HistoryChange::Deferred(Deferred { invoked, wanted, retry_of }));
        }
        self.call_client(client, ClientInput::Request(operation, via, group.route));
        if let Some((timer, after)) = timeout.filter(|_| self.output.outcome.is_none()) {
            self.output.timers.push((timer, Some(after)));
        }
        let timeout = self.output.timers.iter().rfind(|(name, _)| Some(*name) == self.fixed.timeout_timer);
        if let Some((_, Some(after))) = timeout.copied() {
            self.client_slot_mut(client).patience = Some(after);
        }
        self.carry_out(client, report);
        false
    }

    /// Submits a workload operation and schedules the next one. Returns whether the operation was queued.
    pub(super) fn arrive(&mut self, client: NodeId, request: Request, report: &mut StepReport) -> bool {
        let waits = self.request(client, request, report);
        if request.from_workload && !self.is_closed_loop(client) {
            self.schedule_arrival(client, self.now);
        }
        waits
    }

    /// Completes a client's in-flight operation and lets the next one start.
    pub(super) fn end_operation(&mut self, client: NodeId, outcome: Outcome, report: &mut StepReport) {
        let fresh = ProcessId(self.processes);
        let slot = self.client_slot_mut(client);
        let ended = slot.current.take().expect("a client completes only an operation it started");
        let next = slot.backlog.pop_front();
        if outcome == Outcome::Info {
            slot.process = fresh;
            self.processes += 1;
        }
        let function = ended.request.operation.function;
        let ending = match outcome {
            Outcome::Info => Ending::TimedOut,
            Outcome::Fail if self.fixed.unsupported.contains(&function) => Ending::Unsupported,
            _ if outcome.is_failure(function) => Ending::Refused,
            _ => Ending::Answered,
        };
        let retries = outcome.is_failure(function) && self.retry(client, &ended);
        if !retries {
            let (group, now) = (self.group(client, &ended.request), self.now);
            let ending = if ended.request.is_overdue { Ending::TimedOut } else { ending };
            self.telemetry_mut().end(group, ended.request.wanted, now, ending);
            if client.is_user() {
                self.release_user(client);
            }
        }
        report.history.push(HistoryChange::Returned { row: ended.row, outcome });
        if let Some(next) = next {
            // This request has already arrived, so it triggers no further arrival. A retry, however, must
            // still trigger the next operation of a closed loop.
            let from_workload = next.from_workload && next.retried > 0;
            self.schedule_request(client, self.now, Request { from_workload, ..next });
        }
        if !retries && ended.request.from_workload && self.is_closed_loop(client) {
            self.schedule_arrival(client, self.now);
        }
    }

    /// Schedules a retry if the client's policy allows one.
    #[cold]
    fn retry(&mut self, client: NodeId, failed: &InFlight) -> bool {
        let (slot, policy) = (self.client_slot(client), self.client_slot(self.place(client)).policy);
        let mut draw = Draw::keyed(
            self.fixed.setup.seed,
            Stream::Node(client),
            Purpose::Backoff,
            u64::from(slot.scheduled),
        );
        let Some(wait) = policy.wait(failed.request.retried, &mut draw) else { return false };
        if client.is_user() && !self.spend_retry(client) {
            return false;
        }
        let again = Request {
            from_workload: failed.request.from_workload && self.is_closed_loop(client),
            retried: failed.request.retried + 1,
            retry_of: Some(failed.invoked),
            ..failed.request
        };
        self.schedule_request(client, self.now + wait, again);
        true
    }

    /// See [`World::backlog`](super::World::backlog).
    pub(crate) fn backlog(&self, client: NodeId) -> Vec<(SimTime, Operation)> {
        let slot = self.clients.get(usize::from(client.index())).filter(|_| client.is_client());
        let first = slot.into_iter().flat_map(|slot| &slot.backlog).filter(|request| request.retried == 0);
        first.map(|request| (request.wanted, request.operation)).collect()
    }

    /// The requests that have arrived and not ended by `now`, which must not be before the last step.
    pub(crate) fn requests_in_flight(&self, now: SimTime) -> Vec<telemetry::InFlight> {
        let in_flight = |slot: &ClientSlot, request: &Request, at: SimTime| telemetry::InFlight {
            group: self.group(slot.place, request),
            arrived: request.wanted,
            is_overdue: slot.is_overdue(request, at),
        };
        let mut all = Vec::new();
        for slot in &self.clients {
            // Once an attempt has started, its own timeout applies.
            all.extend(
                slot.current.map(|InFlight { request, .. }| in_flight(slot, &request, request.wanted)),
            );
            all.extend(slot.backlog.iter().map(|request| in_flight(slot, request, now)));
        }
        all.extend(self.queue.iter().filter_map(|(_, pending)| match pending {
            Pending::Request { client, request } if request.has_arrived => {
                Some(in_flight(self.client_slot(*client), request, now))
            }
            _ => None,
        }));
        all
    }

    pub(super) fn group(&self, client: NodeId, request: &Request) -> Group {
        let (client, is_read) = (self.place(client), request.operation.is_read());
        let route = self.graph().filter(|graph| !graph.routes.is_empty()).and_then(|graph| {
            // Keyed by the arrival, so that a retry takes the same route.
            let mut draw =
                Draw::keyed(self.fixed.setup.seed, Stream::Node(client), Purpose::Route, request.wanted.0);
            draw.weighted(
                graph
                    .routes
                    .iter()
                    .map(|route| route.weights[usize::from(client.index())][usize::from(is_read)]),
            )
        });
        Group { client, is_read, route: route.map(|route| route as u8) }
    }

    fn is_closed_loop(&self, client: NodeId) -> bool {
        self.fixed.setup.clients[usize::from(client.index())].workload.waits_for_answers()
    }
}
