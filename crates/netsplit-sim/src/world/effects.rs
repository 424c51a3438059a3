//! Applies the effects that a handler recorded: timers, writes, messages, notes and outcomes.

use std::mem;

use super::unshared::unshared;
use crate::context::Send;
use crate::event::{Fate, StepReport};
use crate::id::{Link, NodeId, Step, TimerName};
use crate::queue::{Class, Key};
use crate::random::{Draw, Purpose, Stream};
use crate::time::{SimDuration, SimTime};

use super::flight::Flight;
use super::host::{RunningTimer, Waiting};
use super::kernel::{Kernel, Pending};
use super::payload::Payload;

/// A timer about to be started.
pub(super) struct TimerStart {
    pub(super) name: TimerName,
    pub(super) set_at: SimTime,
    pub(super) due_at: SimTime,
    /// The event that set it.
    pub(super) cause: Step,
}

impl Kernel {
    /// Applies the effects that the handler at `id` just recorded, leaving the buffer empty.
    pub(super) fn carry_out(&mut self, id: NodeId, report: &mut StepReport) {
        // Take the lists one by one: most are empty, and in a browser, moving them all at once costs a call
        // out of the module.
        if !self.output.timers.is_empty() {
            self.change_timers(id);
        }
        if self.output.writes > 0 {
            self.issue_writes(id);
        }
        if !self.output.sends.is_empty() {
            let mut sends = mem::take(&mut self.output.sends);
            for send in sends.drain(..) {
                self.send_or_hold_back(id, send, report);
            }
            self.output.sends = sends;
        }
        if report.notes.is_empty() {
            mem::swap(&mut report.notes, &mut self.output.notes);
        } else {
            report.notes.append(&mut self.output.notes);
        }
        if !self.output.given_up.is_empty() {
            report.given_up.append(&mut self.output.given_up);
        }
        if let Some(outcome) = self.output.outcome.take() {
            self.end_operation(id, outcome, report);
        }
    }

    fn change_timers(&mut self, id: NodeId) {
        for at in 0..self.output.timers.len() {
            match self.output.timers[at] {
                (name, Some(after)) => self.set_timer(id, name, after),
                (name, None) => self.cancel_timer(id, name),
            }
        }
        self.output.timers.clear();
    }

    fn set_timer(&mut self, id: NodeId, name: TimerName, after: SimDuration) {
        self.stop_waiting(id, name);
        let after = self.host(id).clock.true_duration(after).max(SimDuration(1));
        let due_at = match &self.fixed.extension.sequence {
            Some(sequence) => sequence.expiry(name, self.now, after),
            None => self.now + after,
        };
        let timer = TimerStart { name, set_at: self.now, due_at, cause: self.step };
        self.start_timer(id, timer);
    }

    fn cancel_timer(&mut self, id: NodeId, name: TimerName) {
        self.stop_waiting(id, name);
        if let Some(timer) = self.host_mut(id).remove_timer(name) {
            self.queue.take(timer.slot);
        }
    }

    /// Also cancels a timer that has expired at a paused or busy server but has not been handled yet.
    fn stop_waiting(&mut self, id: NodeId, name: TimerName) {
        self.resumed.retain(|(node, waiting)| {
            *node != id || !matches!(waiting, Waiting::Timer(due, _) if *due == name)
        });
        if self.workers(id).is_some() {
            self.forget_timer(id, name);
        }
    }

    /// Starts a timer, or reschedules it if it is already running.
    pub(super) fn start_timer(&mut self, id: NodeId, start: TimerStart) {
        let TimerStart { name, set_at, due_at, cause } = start;
        let key = self.own_key(id, due_at, Class::Timer, u32::from(name.0));
        let pending = Pending::Timer { node: id, name, cause };
        if let Some(running) = self.host(id).timer(name) {
            let slot = running.slot;
            self.queue.postpone(slot, key, pending);
            self.host_mut(id).replace_timer(RunningTimer { name, set_at, due_at, cause, slot });
        } else {
            let slot = self.queue.push(key, pending);
            self.host_mut(id).insert_timer(RunningTimer { name, set_at, due_at, cause, slot });
        }
    }

    fn issue_writes(&mut self, id: NodeId) {
        let disk = &mut unshared(&mut self.servers[usize::from(id.index())]).disk;
        disk.issued += mem::take(&mut self.output.writes);
        self.begin_sync(id);
    }

    /// Starts a sync of all issued writes, unless one is in progress or there is nothing to sync.
    pub(super) fn begin_sync(&mut self, id: NodeId) {
        let position = self.fixed.topology.position(id);
        let slot = unshared(&mut self.servers[usize::from(id.index())]);
        let disk = &mut slot.disk;
        if disk.syncing.is_some() || disk.synced == disk.issued {
            return;
        }
        let mut draw =
            Draw::keyed(self.fixed.setup.seed, Stream::Node(id), Purpose::Disk, u64::from(disk.syncs));
        let takes =
            disk.delay.as_deref().unwrap_or(&self.fixed.setup.disk).sample(&mut draw).max(SimDuration(1));
        let key = Key::new(self.now + takes, Class::Durable, position, 0, disk.syncs);
        disk.syncs += 1;
        let pending = Pending::Sync { node: id, upto: disk.issued, cause: self.step };
        disk.syncing = Some(self.queue.push(key, pending));
    }

    fn send_or_hold_back(&mut self, from: NodeId, send: Send<Payload>, report: &mut StepReport) {
        if send.after_sync && !from.is_client() {
            let disk = &mut unshared(&mut self.servers[usize::from(from.index())]).disk;
            if disk.synced < disk.issued {
                disk.outbox.push_back((disk.issued, send, self.step));
                return;
            }
        }
        self.transmit(from, send, self.step, report);
    }

    /// Puts a message on its link.
    pub(super) fn transmit(
        &mut self,
        from: NodeId,
        send: Send<Payload>,
        cause: Step,
        report: &mut StepReport,
    ) {
        // A script can make up an address, and no link leads to a user that does not exist.
        if send.to.user_number().is_some_and(|number| number >= self.user_count()) {
            return;
        }
        let user = [from, send.to].into_iter().find(|id| id.is_user());
        let link = Link::new(self.place(from), self.place(send.to));
        let (flight, duplicate) = self.links.send(link, user, send.message, self.now, cause);
        self.launch(flight, report);
        if let Some(duplicate) = duplicate {
            self.launch(*duplicate, report);
        }
    }

    #[inline(always)]
    fn launch(&mut self, flight: Flight, report: &mut StepReport) {
        report.tell_sent(flight.sent(), flight.message.wire_size);
        match flight.fate {
            Fate::Lost(why) => self.links.lose(flight, why, self.now),
            _ => self.enqueue(flight),
        }
    }

    /// Schedules a flight to arrive at its `deliver_at`.
    #[inline(always)]
    pub(super) fn enqueue(&mut self, flight: Flight) {
        let topology = self.fixed.topology;
        let (to, from) = (topology.position(flight.id.link.to), topology.position(flight.id.link.from));
        let key = Key::new(flight.deliver_at, Class::Delivery, to, from, flight.id.index);
        self.queue.push(key.with_copy(flight.id.copy), Pending::Flight(flight));
    }
}
