//! The workers of one server, and the queue in front of them.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::conditions::capacity::Capacity;
use crate::encode::{Encode, Encoder};
use crate::footprint::Footprint;
use crate::load::{Load, Period};
use crate::queue::Slot;
use crate::random::{Draw, Purpose, Stream};
use crate::time::{SimDuration, SimTime};

use super::host::Waiting;

/// A server's pending work.
#[derive(Clone)]
pub(super) struct Workers {
    pub(super) capacity: Rc<Capacity>,
    /// Messages and timers in arrival order.
    pub(super) queue: VecDeque<Waiting>,
    /// At most one per worker, unless the worker count has since been reduced.
    pub(super) jobs: Vec<Job>,
    /// Total number of jobs started, which is also the number of the next.
    begun: u32,
    pub(super) load: Load,
}

/// An item that a worker is processing.
#[derive(Clone)]
pub(super) struct Job {
    pub(super) number: u32,
    pub(super) what: Waiting,
    pub(super) state: JobState,
}

/// A job's progress.
#[derive(Clone, Copy, Encode)]
pub(super) enum JobState {
    /// The time remaining for a job that has just started or whose server is paused.
    Left(SimDuration),
    /// The job's end time and its completion event.
    Ends(SimTime, #[encode(skip)] Slot),
}

impl Workers {
    pub(super) fn new(capacity: Rc<Capacity>) -> Self {
        Self { capacity, queue: VecDeque::new(), jobs: Vec::new(), begun: 0, load: Load::default() }
    }

    pub(super) fn are_busy(&self) -> bool {
        self.jobs.len() >= self.capacity.workers as usize
    }

    /// Enqueues an item, unless it is a message and the queue is full.
    pub(super) fn admit(&mut self, what: Waiting) -> bool {
        if matches!(what, Waiting::Message(_)) {
            if self.are_busy() && self.load.waiting >= self.capacity.queue {
                self.load.dropped += 1;
                return false;
            }
            self.load.waiting += 1;
        }
        self.queue.push_back(what);
        true
    }

    /// Assigns the next queued item to each free worker.
    pub(super) fn begin_jobs(&mut self, seed: u64, now: SimTime) {
        while !self.are_busy()
            && let Some(what) = self.queue.pop_front()
        {
            let mut takes = SimDuration::ZERO;
            if let Waiting::Message(flight) = &what {
                let mut draw = Draw::keyed(
                    seed,
                    Stream::Link(flight.id.link),
                    Purpose::Service,
                    u64::from(flight.id.index),
                );
                // Every message takes at least a nanosecond, so that its arrival and its effect occur at
                // different times.
                takes = self.capacity.time_of(flight.message.kind).sample(&mut draw).max(SimDuration(1));
                self.load.waiting -= 1;
                self.load.begun += 1;
                self.load.delayed += u64::from(flight.deliver_at < now);
                self.load.waited = self.load.waited + now.since(flight.deliver_at);
            }
            self.jobs.push(Job { number: self.begun, what, state: JobState::Left(takes) });
            self.begun += 1;
        }
    }
}

impl Encode for Workers {
    fn encode(&self, out: &mut Encoder) {
        self.queue.encode(out);
        (self.begun, self.jobs.len() as u64).encode(out);
        for job in &self.jobs {
            job.what.encode(out);
            job.state.encode(out);
        }
    }
}

impl Footprint for Workers {
    fn heap(&self, _: Option<&Self>) -> usize {
        let jobs: usize = self.jobs.iter().map(|job| size_of::<Job>() + job.what.heap(None)).sum();
        self.queue.heap(None) + jobs + self.load.periods.capacity() * size_of::<Period>()
    }
}
