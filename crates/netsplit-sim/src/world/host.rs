//! The kernel's state for each participant, apart from the protocol's own state.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::clock::Clock;
use crate::conditions::retries::RetryPolicy;
use crate::context::{DrawCounts, Send};
use crate::encode::{Encode, Encoder};
use crate::encode_fields;
use crate::id::{NodeId, ProcessId, Step, TimerName};
use crate::latency::Delay;
use crate::queue::Slot;
use crate::run::Status;
use crate::time::{SimDuration, SimTime};

use super::flight::Flight;
use super::payload::Payload;
use super::requests::{InFlight, Request};
use super::users::Pool;
use super::workers::Workers;

/// State common to servers and clients.
#[derive(Clone, Default)]
pub(super) struct Host {
    pub(super) status: Status,
    /// The number of restarts so far.
    pub(super) incarnation: u32,
    /// The time of the last crash. It follows from the trace, so digests leave it out.
    pub(super) crashed_at: Option<SimTime>,
    pub(super) clock: Clock,
    /// Ordered by name, so that digests need no sorting.
    pub(super) timers: Vec<RunningTimer>,
    pub(super) draws: DrawCounts,
    /// Messages and timers that came due while paused, in order.
    pub(super) waiting: VecDeque<Waiting>,
    /// The step that last changed this participant.
    pub(super) changed_at: Step,
}

/// An active timer.
#[derive(Clone, Copy, Debug)]
pub(super) struct RunningTimer {
    pub(super) name: TimerName,
    pub(super) set_at: SimTime,
    pub(super) due_at: SimTime,
    pub(super) cause: Step,
    pub(super) slot: Slot,
}

/// An item that a server will handle when it resumes or when a worker is free.
#[derive(Clone)]
pub(super) enum Waiting {
    Message(Flight),
    Timer(TimerName, Step),
    Synced(Step),
}

impl Host {
    pub(super) fn timer(&self, name: TimerName) -> Option<&RunningTimer> {
        self.timers.iter().find(|timer| timer.name == name)
    }

    pub(super) fn remove_timer(&mut self, name: TimerName) -> Option<RunningTimer> {
        let at = self.timers.iter().position(|timer| timer.name == name)?;
        Some(self.timers.remove(at))
    }

    pub(super) fn replace_timer(&mut self, timer: RunningTimer) {
        if let Some(running) = self.timers.iter_mut().find(|running| running.name == timer.name) {
            *running = timer;
        }
    }

    pub(super) fn insert_timer(&mut self, timer: RunningTimer) {
        let at = self.timers.partition_point(|other| other.name < timer.name);
        self.timers.insert(at, timer);
    }
}

/// A server, with its disk and its workers.
#[derive(Clone, Default)]
pub(super) struct ServerSlot {
    pub(super) host: Host,
    pub(super) disk: DiskState,
    /// `None` if the server has no service time.
    pub(super) workers: Option<Box<Workers>>,
}

/// The progress of a disk's syncs, and the messages that wait for them.
#[derive(Clone, Default)]
pub(super) struct DiskState {
    /// Total number of writes issued; never decreases.
    pub(super) issued: u64,
    /// Number of writes known to be durable; never decreases and never exceeds `issued`.
    pub(super) synced: u64,
    /// The sync in progress. Only one runs at a time; writes issued meanwhile go into the next.
    pub(super) syncing: Option<Slot>,
    /// Total number of syncs started, used to index their delay draws.
    pub(super) syncs: u32,
    /// Overrides the setup's sync duration.
    pub(super) delay: Option<Rc<Delay>>,
    /// Messages held back until the given number of writes is durable, with the event that sent them.
    pub(super) outbox: VecDeque<(u64, Send<Payload>, Step)>,
    /// Whether a crash has ever erased the disk. Only observers read this, so it is not part of the digest.
    pub(super) was_lost: bool,
}

/// A client or user, and its operations.
#[derive(Clone)]
pub(super) struct ClientSlot {
    pub(super) host: Host,
    /// The logical process, replaced after every operation whose outcome is unknown.
    pub(super) process: ProcessId,
    /// The operation in flight.
    pub(super) current: Option<InFlight>,
    /// Operations that arrived while the client was busy.
    pub(super) backlog: VecDeque<Request>,
    /// Total number of requests scheduled, which is also the index of the next.
    pub(super) scheduled: u32,
    /// Number of workload operations that have arrived or are scheduled to.
    pub(super) arrivals: u32,
    /// A user follows the policy of its client.
    pub(super) policy: RetryPolicy,
    /// The timeout of its latest attempt. Only observers read this.
    pub(super) patience: Option<SimDuration>,
    /// The client itself, or the one that stands for this user.
    pub(super) place: NodeId,
    /// `None` unless the client has a load.
    pub(super) pool: Option<Box<Pool>>,
}

encode_fields!(RunningTimer { name, due_at });

impl Encode for DrawCounts {
    fn encode(&self, out: &mut Encoder) {
        self.0.as_slice().encode(out);
    }
}

impl Encode for Waiting {
    fn encode(&self, out: &mut Encoder) {
        match self {
            Self::Message(flight) => {
                0u8.encode(out);
                flight.encode(out);
            }
            Self::Timer(name, _) => (1u8, *name).encode(out),
            Self::Synced(_) => 2u8.encode(out),
        }
    }
}

impl Encode for Host {
    fn encode(&self, out: &mut Encoder) {
        (self.status as u8, self.incarnation).encode(out);
        self.clock.encode(out);
        self.timers.encode(out);
        self.draws.encode(out);
        self.waiting.encode(out);
    }
}

impl<M: Encode> Encode for Send<M> {
    fn encode(&self, out: &mut Encoder) {
        self.to.encode(out);
        self.message.encode(out);
    }
}

impl Encode for DiskState {
    fn encode(&self, out: &mut Encoder) {
        (self.issued, self.synced).encode(out);
        self.syncs.encode(out);
        (self.outbox.len() as u64).encode(out);
        for (upto, send, _) in &self.outbox {
            upto.encode(out);
            send.encode(out);
        }
    }
}
