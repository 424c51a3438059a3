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
use crate::protocol::{Disk, Protocol};
use crate::queue::Slot;
use crate::run::Status;
use crate::time::{SimDuration, SimTime};

use super::flight::Flight;
use super::requests::{InFlight, Request};
use super::users::Pool;
use super::workers::Workers;

/// State common to servers and clients. `M` is the protocol's message type.
#[derive(Clone, Debug)]
pub(super) struct Host<M> {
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
    pub(super) waiting: VecDeque<Waiting<M>>,
    /// The step that last changed this participant.
    pub(super) changed_at: Step,
}

impl<M> Default for Host<M> {
    fn default() -> Self {
        Self {
            status: Status::Up,
            incarnation: 0,
            crashed_at: None,
            clock: Clock::default(),
            timers: Vec::new(),
            draws: DrawCounts::default(),
            waiting: VecDeque::new(),
            changed_at: Step(0),
        }
    }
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
#[derive(Clone, Debug)]
pub(super) enum Waiting<M> {
    Message(Flight<M>),
    Timer(TimerName, Step),
    Synced(Step),
}

impl<M> Host<M> {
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

/// A server: its in-memory state, its disk, and the messages waiting for the disk.
pub(super) struct ServerSlot<P: Protocol> {
    pub(super) host: Host<P::Message>,
    /// `None` while crashed.
    pub(super) memory: Option<P::Server>,
    pub(super) disk: DiskState<P>,
    /// `None` if the server has no service time.
    pub(super) workers: Option<Box<Workers<P::Message>>>,
}

/// A disk: the image with all issued writes, the image that a crash would leave, and the writes in between.
pub(super) struct DiskState<P: Protocol> {
    pub(super) live: P::Disk,
    pub(super) durable: P::Disk,
    /// Writes issued but not yet durable, in order.
    pub(super) unsynced: VecDeque<<P::Disk as Disk>::Write>,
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
    pub(super) outbox: VecDeque<(u64, Send<P::Message>, Step)>,
    /// Whether a crash has ever erased the disk. Only observers read this, so it is not part of the digest.
    pub(super) was_lost: bool,
}

impl<P: Protocol> Default for DiskState<P> {
    fn default() -> Self {
        Self {
            live: P::Disk::default(),
            durable: P::Disk::default(),
            unsynced: VecDeque::new(),
            issued: 0,
            synced: 0,
            syncing: None,
            syncs: 0,
            delay: None,
            outbox: VecDeque::new(),
            was_lost: false,
        }
    }
}

impl<P: Protocol> DiskState<P> {
    /// Makes the first `upto` issued writes durable.
    pub(super) fn sync(&mut self, upto: u64) {
        while self.synced < upto {
            let write = self.unsynced.pop_front().expect("every unsynced write is still stored");
            self.durable.apply(&write);
            self.synced += 1;
        }
    }
}

/// A client or user: its in-memory state and its operations.
pub(super) struct ClientSlot<P: Protocol> {
    pub(super) host: Host<P::Message>,
    pub(super) memory: P::Client,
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

// Implemented by hand because a derive would require `P: Clone`, and `P` is only a marker type.
impl<P: Protocol> Clone for ServerSlot<P> {
    fn clone(&self) -> Self {
        Self {
            host: self.host.clone(),
            memory: self.memory.clone(),
            disk: self.disk.clone(),
            workers: self.workers.clone(),
        }
    }
}

impl<P: Protocol> Clone for DiskState<P> {
    fn clone(&self) -> Self {
        Self {
            live: self.live.clone(),
            durable: self.durable.clone(),
            unsynced: self.unsynced.clone(),
            outbox: self.outbox.clone(),
            delay: self.delay.clone(),
            ..*self
        }
    }
}

impl<P: Protocol> Clone for ClientSlot<P> {
    fn clone(&self) -> Self {
        Self {
            host: self.host.clone(),
            memory: self.memory.clone(),
            backlog: self.backlog.clone(),
            pool: self.pool.clone(),
            ..*self
        }
    }
}

encode_fields!(RunningTimer { name, due_at });

impl Encode for DrawCounts {
    fn encode(&self, out: &mut Encoder) {
        self.0.as_slice().encode(out);
    }
}

impl<M: Encode> Encode for Waiting<M> {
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

impl<M: Encode> Encode for Host<M> {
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

impl<P: Protocol> Encode for DiskState<P> {
    fn encode(&self, out: &mut Encoder) {
        self.live.encode(out);
        self.durable.encode(out);
        self.unsynced.encode(out);
        (self.issued, self.synced).encode(out);
        self.syncs.encode(out);
        (self.outbox.len() as u64).encode(out);
        for (upto, send, _) in &self.outbox {
            upto.encode(out);
            send.encode(out);
        }
    }
}

impl<P: Protocol> Encode for ServerSlot<P> {
    fn encode(&self, out: &mut Encoder) {
        self.host.encode(out);
        self.memory.encode(out);
        self.disk.encode(out);
        if let Some(workers) = &self.workers {
            workers.encode(out);
        }
    }
}

impl<P: Protocol> Encode for ClientSlot<P> {
    fn encode(&self, out: &mut Encoder) {
        self.host.encode(out);
        self.memory.encode(out);
        (self.process, self.current).encode(out);
        self.backlog.encode(out);
        (self.scheduled, self.arrivals).encode(out);
        if let Some(pool) = &self.pool {
            pool.encode(out);
        }
    }
}
