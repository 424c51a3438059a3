//! Everything that an instance will do later, under the one timer that it sets.

use std::collections::BTreeMap;
use std::collections::btree_map::OccupiedEntry;

use netsplit_sim::clock::LocalTime;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::{NodeId, TimerName};
use netsplit_sim::time::{SimDuration, SimTime};

use super::Context;
use super::about::timer;

/// Something to do at a certain time.
#[derive(Clone, Copy, Debug, Encode, Footprint)]
pub(super) enum Task {
    /// The own work on this job is done.
    Worked(u32),
    /// This attempt times out.
    Timeout(u32),
    /// The back-off of this call ends.
    Retry(u32),
    /// This call gets a second attempt.
    Hedge(u32),
    /// Nobody has filled this key of a cache.
    LeaseExpires(u32),
    /// The visibility timeout of this delivery ends.
    Visible(u32),
    /// A view has applied a batch of events.
    Applied,
    /// The instances behind a balancer's call have started, and are now this many.
    Started(u8, u16),
    /// A timer of one of Raft's participants.
    RaftTimer(NodeId, TimerName),
    /// The same for quorum replication.
    QuorumTimer(NodeId, TimerName),
    /// Something that repeats at an interval of the settings.
    Every(Routine),
}

/// A task that repeats.
#[derive(Clone, Copy, Debug, Encode, Footprint)]
pub(super) enum Routine {
    CheckHealth,
    RefreshLoads,
    /// For this call of a balancer.
    Autoscale(u8),
    Replicate,
    PollLog,
    Discover,
    /// Between the replicas of a broker.
    Gossip,
}

/// Identifies a task. Tasks of one instant run in the order in which they were added.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Encode, Footprint)]
pub(super) struct Ticket(SimTime, u32);

/// The tasks by time, and the instance's monotonic clock.
#[derive(Clone, Debug, Default, Encode, Footprint)]
pub(super) struct Agenda {
    tasks: BTreeMap<Ticket, Task>,
    added: u32,
    /// The time for which the timer is set.
    armed: Option<SimTime>,
    /// Never decreases, even if the node's clock is set back.
    now: SimTime,
    /// The node's clock at that time.
    reading: i64,
}

impl Agenda {
    pub(super) fn new(reading: LocalTime) -> Self {
        Self { reading: reading.0, ..Self::default() }
    }

    /// The time since the boot, as of the current handler.
    pub(super) fn now(&self) -> SimTime {
        self.now
    }

    /// The time since the boot when the node's clock shows `reading`.
    pub(super) fn time_at(&self, reading: LocalTime) -> SimTime {
        self.now + reading.since(LocalTime(self.reading))
    }

    /// Reads the clock. Every handler starts with this.
    pub(super) fn tick(&mut self, reading: LocalTime) {
        (self.now, self.reading) = (self.time_at(reading), reading.0);
    }

    /// The timer has fired. It measures durations, so its time has come whatever the clock says.
    pub(super) fn fire(&mut self) {
        self.now = self.now.max(self.armed.take().unwrap_or_default());
    }

    pub(super) fn add(&mut self, after: SimDuration, task: Task) -> Ticket {
        self.added = self.added.wrapping_add(1);
        let ticket = Ticket(self.now + after, self.added);
        self.tasks.insert(ticket, task);
        ticket
    }

    pub(super) fn cancel(&mut self, ticket: Ticket) {
        self.tasks.remove(&ticket);
    }

    pub(super) fn cancel_routines(&mut self) {
        self.tasks.retain(|_, task| !matches!(task, Task::Every(_)));
    }

    /// Takes the next task whose time has come.
    pub(super) fn due(&mut self) -> Option<Task> {
        self.tasks.first_entry().filter(|first| first.key().0 <= self.now).map(OccupiedEntry::remove)
    }

    /// Sets the timer for the first task. Every handler ends with this.
    pub(super) fn arm(&mut self, ctx: &mut Context<'_>) {
        let first = self.tasks.first_key_value().map(|(ticket, _)| ticket.0);
        match first {
            _ if first == self.armed => {}
            Some(first) => ctx.set_timer(timer::AGENDA, first.since(self.now)),
            None => ctx.cancel_timer(timer::AGENDA),
        }
        self.armed = first;
    }
}
