//! Event dispatch: pops an event from the queue, runs its participant's handler and reports the result.

use super::unshared::unshared;
use crate::encode::Digest;
use crate::event::{Arrival, Event, EventKind, HistoryChange, StepReport};
use crate::id::{NodeId, Step, TimerName};
use crate::limits;
use crate::run::{Status, Stopped};
use crate::time::SimTime;

use super::flight::Flight;
use super::host::Waiting;
use super::kernel::{Kernel, Pending};
use super::participants::{ClientInput, ServerInput};
use super::payload::Payload;
use super::requests::InFlight;
use super::workers::Workers;
use super::{LIVELOCK_LIMIT, LIVELOCK_LIMIT_WITH_USERS};

impl Kernel {
    /// See [`World::step`](super::World::step).
    pub(crate) fn step(&mut self, report: &mut StepReport) -> Result<Option<NodeId>, Stopped> {
        report.clear();
        let Some(at) = self.next_event_at() else { return Ok(None) };
        self.count_event(at)?;
        let (kind, cause) = match self.resumed.pop_front() {
            Some((id, waiting)) => self.handle_waiting(id, waiting, report),
            None => {
                let (_, pending) = self.queue.pop().expect("the queue has a next event");
                self.handle(pending, report)
            }
        };
        self.fold_event(&kind);
        report.event = Some(Event { step: self.step, time: self.now, kind, cause });
        Ok(self.acting_user.or(kind.node()))
    }

    /// Only in a graph can requests multiply. The sum visits every server, so it is not taken at every step.
    fn is_out_of_memory(&self) -> bool {
        const EVENT_BYTES: usize = 300;
        self.graph().is_some()
            && self.step.0.is_multiple_of(16)
            && self.participants.held_bytes() + self.queue.len() * EVENT_BYTES > limits::HELD_BYTES
    }

    fn count_event(&mut self, at: SimTime) -> Result<(), Stopped> {
        let events_now = self.events_at(at) + 1;
        if events_now > LIVELOCK_LIMIT {
            let limit = if self.user_count() > 0 { LIVELOCK_LIMIT_WITH_USERS } else { LIVELOCK_LIMIT };
            if events_now > limit {
                return Err(Stopped::Livelock { at, limit });
            }
        }
        if self.is_out_of_memory() {
            return Err(Stopped::OutOfMemory { at });
        }
        self.advance(at);
        self.events_now = events_now;
        Ok(())
    }

    /// Starts a new step at time `at`.
    pub(super) fn advance(&mut self, at: SimTime) {
        assert!(at >= self.now, "time never goes back");
        if at > self.now {
            self.events_now = 0;
        }
        self.now = at;
        self.step.0 += 1;
        self.acting_user = None;
    }

    fn handle(&mut self, pending: Pending, report: &mut StepReport) -> (EventKind, Option<Step>) {
        match pending {
            Pending::Flight(flight) => self.deliver(flight, report),
            Pending::Sync { node, upto, cause } => {
                self.finish_sync(node, upto, report);
                (EventKind::Durable { node }, Some(cause))
            }
            Pending::Timer { node, name, cause } => self.timer_due(node, name, cause, report),
            Pending::Request { client, request } => {
                let request = self.paced(client, request);
                let waits = self.arrive(client, request, report);
                (EventKind::Request { client: self.place(client), operation: request.operation, waits }, None)
            }
            Pending::User { client } => (self.user_arrives(client, report), None),
            Pending::Done { node, job } => {
                let done = self.finish_job(node, job);
                self.handle_now(node, done, report)
            }
        }
    }

    #[inline(always)]
    fn deliver(&mut self, flight: Flight, report: &mut StepReport) -> (EventKind, Option<Step>) {
        let (id, kind, cause) = (flight.id, flight.message.kind, flight.cause);
        let [from, to] = flight.ends();
        let arrival = match self.status(id.link.to) {
            Status::Up if self.workers(id.link.to).is_some() => {
                self.tell_received(from, to, cause, report);
                if self.admit(id.link.to, Waiting::Message(flight)) {
                    Arrival::Queued
                } else {
                    Arrival::QueueFull
                }
            }
            Status::Up => {
                self.tell_received(from, to, cause, report);
                self.receive(from, to, flight.message, report);
                Arrival::Handled
            }
            Status::Paused
                if self.user_count() > 0 && self.host(to).waiting.len() >= limits::PAUSED_QUEUE =>
            {
                Arrival::QueueFull
            }
            Status::Paused => {
                self.host_mut(id.link.to).waiting.push_back(Waiting::Message(flight));
                Arrival::Waits
            }
            Status::Crashed => Arrival::NobodyThere,
        };
        (EventKind::Deliver { message: id, kind, arrival }, Some(cause))
    }

    /// Reports that a server received a message from a client, if that client has an operation in flight.
    fn tell_received(&self, from: NodeId, to: NodeId, sent: Step, report: &mut StepReport) {
        if from.is_client()
            && !to.is_client()
            && let Some(InFlight { row, .. }) = self.client_slot(from).current
        {
            report.history.push(HistoryChange::Received { row, sent });
        }
    }

    fn receive(&mut self, from: NodeId, to: NodeId, message: Payload, report: &mut StepReport) {
        if to.is_client() {
            self.call_client(to, ClientInput::Message(from, message));
            self.carry_out(to, report);
        } else {
            self.run_server(to, ServerInput::Message(from, message), report);
        }
    }

    fn timer_due(
        &mut self,
        node: NodeId,
        timer: TimerName,
        cause: Step,
        report: &mut StepReport,
    ) -> (EventKind, Option<Step>) {
        let host = self.host_mut(node);
        host.remove_timer(timer);
        if host.status == Status::Paused {
            host.waiting.push_back(Waiting::Timer(timer, cause));
            return (EventKind::Timer { node, timer, waits: true }, Some(cause));
        }
        self.fire_in_turn(node, timer, cause, report)
    }

    /// Fires a timer, or queues it behind earlier work if all workers are busy.
    fn fire_in_turn(
        &mut self,
        node: NodeId,
        timer: TimerName,
        cause: Step,
        report: &mut StepReport,
    ) -> (EventKind, Option<Step>) {
        let waits = self.workers(node).is_some_and(Workers::are_busy);
        if waits {
            self.admit(node, Waiting::Timer(timer, cause));
        } else {
            self.fire(node, timer, report);
        }
        (EventKind::Timer { node: self.place(node), timer, waits }, Some(cause))
    }

    fn fire(&mut self, node: NodeId, timer: TimerName, report: &mut StepReport) {
        if node.is_client() {
            self.call_client(node, ClientInput::Timer(timer));
            self.carry_out(node, report);
        } else {
            self.run_server(node, ServerInput::Timer(timer), report);
        }
    }

    /// Completes a sync. The disk keeps working while its server is paused; only the server's reaction is deferred.
    fn finish_sync(&mut self, node: NodeId, upto: u64, report: &mut StepReport) {
        let step = self.step;
        let slot = unshared(&mut self.servers[usize::from(node.index())]);
        slot.host.changed_at = step;
        slot.disk.syncing = None;
        self.participants.sync(usize::from(node.index()), upto - slot.disk.synced);
        slot.disk.synced = upto;
        if slot.host.status == Status::Paused {
            slot.host.waiting.push_back(Waiting::Synced(step));
        } else {
            self.after_sync(node, report);
        }
        self.begin_sync(node);
    }

    /// Sends the messages that were waiting for the sync, then notifies the server.
    fn after_sync(&mut self, node: NodeId, report: &mut StepReport) {
        loop {
            let disk = &mut unshared(&mut self.servers[usize::from(node.index())]).disk;
            let synced = disk.synced;
            if disk.outbox.front().is_none_or(|(upto, ..)| *upto > synced) {
                break;
            }
            if let Some((_, send, _)) = disk.outbox.pop_front() {
                self.transmit(node, send, self.step, report);
            }
        }
        self.run_server(node, ServerInput::Durable, report);
    }

    /// Handles an item that was deferred while the server was paused.
    #[cold]
    fn handle_waiting(
        &mut self,
        node: NodeId,
        waiting: Waiting,
        report: &mut StepReport,
    ) -> (EventKind, Option<Step>) {
        match waiting {
            Waiting::Message(flight) => self.deliver(flight, report),
            Waiting::Timer(timer, cause) => self.fire_in_turn(node, timer, cause, report),
            Waiting::Synced(_) => self.handle_now(node, waiting, report),
        }
    }

    /// Handles an item immediately, without further queueing.
    #[cold]
    fn handle_now(
        &mut self,
        node: NodeId,
        waiting: Waiting,
        report: &mut StepReport,
    ) -> (EventKind, Option<Step>) {
        match waiting {
            Waiting::Message(flight) => {
                let ([from, _], kind) = (flight.ends(), flight.message.kind);
                let Flight { id, message, cause, .. } = flight;
                self.receive(from, node, message, report);
                (EventKind::Deliver { message: id, kind, arrival: Arrival::Handled }, Some(cause))
            }
            Waiting::Timer(timer, cause) => {
                self.fire(node, timer, report);
                (EventKind::Timer { node, timer, waits: false }, Some(cause))
            }
            Waiting::Synced(cause) => {
                self.after_sync(node, report);
                (EventKind::Durable { node }, Some(cause))
            }
        }
    }

    /// Folds an event into the trace digest.
    fn fold_event(&mut self, kind: &EventKind) {
        let (class, a, b, copy): (u8, u32, u32, u32) = match *kind {
            EventKind::Deliver { message, arrival, .. } => {
                let link = u32::from(message.link.from.raw()) << 16 | u32::from(message.link.to.raw());
                (arrival as u8, link, message.index, message.copy)
            }
            EventKind::Durable { node } => (8, u32::from(node.raw()), 0, 0),
            EventKind::Timer { node, timer, waits } => {
                (16 + u8::from(waits), u32::from(node.raw()), u32::from(timer.0), 0)
            }
            EventKind::Request { client, waits, .. } => (24 + u8::from(waits), u32::from(client.raw()), 0, 0),
            EventKind::Intervene { .. } => unreachable!("interventions are hashed where they are applied"),
        };
        let mut bytes = [0u8; 29];
        bytes[..8].copy_from_slice(&self.trace.0.to_le_bytes());
        bytes[8..16].copy_from_slice(&self.now.0.to_le_bytes());
        bytes[16] = class;
        bytes[17..21].copy_from_slice(&a.to_le_bytes());
        bytes[21..25].copy_from_slice(&b.to_le_bytes());
        bytes[25..].copy_from_slice(&copy.to_le_bytes());
        self.trace = Digest::of_bytes(&bytes);
    }
}
