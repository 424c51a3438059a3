//! Counts and latencies of requests per interval of time. Unlike the history, they take bounded memory however
//! many requests a run has. They are only observed, and are not part of any digest.
//!
//! A *request* lasts from its arrival at a client until its last attempt ends.

mod counts;
mod histogram;

use std::sync::Arc;

pub use counts::{Counts, Gap};
pub use histogram::Histogram;

use crate::availability::{Outcome, Tracker};
use crate::footprint::{Footprint, RC_HEADER};
use crate::history::Moment;
use crate::id::NodeId;
use crate::time::{SimDuration, SimTime};

/// The width of the intervals doubles whenever there would be more than this many.
const MOST_INTERVALS: u64 = 256;
/// A thirty-second of a second, so that doubling leads to whole seconds.
const NARROWEST: SimDuration = SimDuration::from_micros(31_250);
/// Shorter gaps between answers are not recorded.
const SHORTEST_GAP: SimDuration = SimDuration::from_millis(20);

/// The reads of one client, or its other requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Group {
    /// The client.
    pub client: NodeId,
    /// Whether the requests are reads.
    pub is_read: bool,
    /// Their route, if the system has routes.
    pub route: Option<u8>,
}

impl Group {
    /// The group of a request from outside a run.
    pub const fn new(client: NodeId, is_read: bool, route: Option<u8>) -> Self {
        Self { client, is_read, route }
    }
}

/// A request that has not ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InFlight {
    /// Its group.
    pub group: Group,
    /// When it arrived.
    pub arrived: SimTime,
    /// Whether it has waited at a busy client for longer than its timeout.
    pub is_overdue: bool,
}

/// How a request ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ending {
    Answered,
    Refused,
    Unsupported,
    TimedOut,
    Shed,
}

/// A period in which something was counted. It lasts until [`Telemetry::end_of`] its start.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Interval {
    /// Its start.
    pub start: SimTime,
    /// The counts of each group that has any.
    pub groups: Vec<(Group, Counts)>,
}

/// The requests of a run up to some moment. Clones share their intervals.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Telemetry {
    /// Ascending.
    intervals: Vec<Arc<Interval>>,
    /// How often the width of the intervals has doubled.
    doublings: u32,
    /// The further times at which an interval starts, ascending, so that periods can be measured exactly.
    cuts: Arc<Vec<SimTime>>,
    /// For each group: the gap since its last answer, and how many of its requests are in flight.
    pub(crate) open: Vec<(Group, (Gap, u32))>,
    first_answer: Option<SimTime>,
    load_stopped: Option<SimTime>,
    pub(crate) tracker: Tracker,
}

impl Telemetry {
    /// The intervals in which anything was counted, in order.
    pub fn intervals(&self) -> impl DoubleEndedIterator<Item = &Interval> {
        self.intervals.iter().map(|interval| &**interval)
    }

    /// The width of an interval that is not cut short by the start or end of a fault or of the warm-up.
    pub fn width(&self) -> SimDuration {
        SimDuration(NARROWEST.0 << self.doublings)
    }

    /// The start of the interval that contains this time.
    pub fn start_of(&self, time: SimTime) -> SimTime {
        let regular = SimTime(time.0 - time.0 % self.width().0);
        let earlier = &self.cuts[..self.cuts.partition_point(|cut| *cut <= time)];
        earlier.last().map_or(regular, |cut| regular.max(*cut))
    }

    /// The end of the interval that contains this time.
    pub fn end_of(&self, time: SimTime) -> SimTime {
        let regular = SimTime(time.0 - time.0 % self.width().0) + self.width();
        let next = self.cuts.get(self.cuts.partition_point(|cut| *cut <= time));
        next.map_or(regular, |cut| regular.min(*cut))
    }

    /// The time at which the outcome of a request in flight is counted: its arrival, or the start of the first
    /// fault since then. A fault thus never spoils the period before it.
    pub fn belongs_at(&self, arrived: SimTime) -> SimTime {
        let later = self.tracker.fault_starts.partition_point(|start| *start < arrived);
        self.tracker.fault_starts.get(later).copied().unwrap_or(arrived)
    }

    /// The time of the run's first answer.
    pub fn first_answer(&self) -> Option<SimTime> {
        self.first_answer
    }

    /// When the load stopped, if it has reached the protocol's [limit](crate::describe::Describe::most_requests).
    pub fn load_stopped(&self) -> Option<SimTime> {
        self.load_stopped
    }

    pub(crate) fn stop_load(&mut self, now: SimTime) {
        self.load_stopped.get_or_insert(now);
        self.cut(now);
    }

    /// Starts an interval at this time, which must not be in the past.
    pub(crate) fn cut(&mut self, at: SimTime) {
        if let Err(place) = self.cuts.binary_search(&at) {
            Arc::make_mut(&mut self.cuts).insert(place, at);
        }
    }

    pub(crate) fn start_fault(&mut self, now: SimTime) {
        self.cut(now);
        Arc::make_mut(&mut self.tracker.fault_starts).push(now);
    }

    pub(crate) fn arrive(&mut self, group: Group, at: Moment) {
        self.tracker.arrive(group, at);
        self.counts_at(at.time, group).arrivals += 1;
        let (gap, in_flight) = self.open_gap(group);
        gap.asked.get_or_insert(at.time);
        *in_flight += 1;
    }

    pub(crate) fn attempt(&mut self, group: Group, now: SimTime) {
        self.counts_at(now, group).attempts += 1;
    }

    pub(crate) fn end(&mut self, group: Group, arrived: SimTime, now: SimTime, ending: Ending) {
        let counts = self.counts_at(self.belongs_at(arrived), group);
        match ending {
            Ending::Answered => counts.latencies.record(now.since(arrived)),
            Ending::Refused | Ending::Unsupported => counts.refused += 1,
            Ending::TimedOut => counts.timed_out += 1,
            Ending::Shed => counts.shed += 1,
        }
        let outcome = match ending {
            Ending::Answered => Outcome::Served,
            Ending::Unsupported => Outcome::Unsupported,
            Ending::Refused | Ending::TimedOut | Ending::Shed => Outcome::Failed,
        };
        self.tracker.end(group, arrived, now, outcome);
        self.open_gap(group).1 -= 1;
        match ending {
            Ending::Answered => self.answer(group, now),
            _ => self.counts_at(now, group).failures += 1,
        }
    }

    fn answer(&mut self, group: Group, now: SimTime) {
        let (open, in_flight) = self.open_gap(group);
        let gap = Gap { to: Some(now), ..*open };
        *open = Gap { from: now, asked: (*in_flight > 0).then_some(now), to: None };
        let counts = self.counts_at(now, group);
        counts.answers += 1;
        if now.since(gap.from) >= SHORTEST_GAP {
            counts.add_gap(gap);
        }
        if self.first_answer.is_none() {
            self.first_answer = Some(now);
            self.cut(now);
        }
    }

    fn open_gap(&mut self, group: Group) -> &mut (Gap, u32) {
        entry(&mut self.open, group, || (Gap { from: SimTime::ZERO, asked: None, to: None }, 0))
    }

    fn counts_at(&mut self, time: SimTime, group: Group) -> &mut Counts {
        while time.0 / self.width().0 >= MOST_INTERVALS {
            self.widen();
        }
        let start = self.start_of(time);
        // Nearly everything is counted in the latest interval.
        let place = match self.intervals.last() {
            Some(latest) if latest.start == start => Ok(self.intervals.len() - 1),
            _ => self.intervals.binary_search_by_key(&start, |interval| interval.start),
        };
        let place = place.unwrap_or_else(|place| {
            self.intervals.insert(place, Arc::new(Interval { start, groups: Vec::new() }));
            place
        });
        entry(&mut Arc::make_mut(&mut self.intervals[place]).groups, group, Counts::default)
    }

    fn widen(&mut self) {
        self.doublings += 1;
        for interval in std::mem::take(&mut self.intervals) {
            for (group, counts) in &interval.groups {
                self.counts_at(interval.start, *group).merge(counts);
            }
        }
    }
}

/// The value for a group in a sorted list. These lists are short and often copied, so they are not maps.
pub(crate) fn entry<T>(list: &mut Vec<(Group, T)>, group: Group, new: impl FnOnce() -> T) -> &mut T {
    let place = list.binary_search_by_key(&group, |(group, _)| *group).unwrap_or_else(|place| {
        list.reserve_exact(1);
        list.insert(place, (group, new()));
        place
    });
    &mut list[place].1
}

impl Footprint for Group {}

impl Footprint for Telemetry {
    fn heap(&self, other: Option<&Self>) -> usize {
        let interval = |(place, interval): (usize, &Arc<Interval>)| {
            let beside = other.and_then(|other| other.intervals.get(place));
            if beside.is_some_and(|beside| Arc::ptr_eq(interval, beside)) {
                return 0;
            }
            RC_HEADER + size_of::<Interval>() + interval.groups.heap(None)
        };
        let has_own_cuts = other.is_none_or(|other| !Arc::ptr_eq(&self.cuts, &other.cuts));
        self.intervals.capacity() * size_of::<Arc<Interval>>()
            + self.intervals.iter().enumerate().map(interval).sum::<usize>()
            + self.open.capacity() * size_of::<(Group, (Gap, u32))>()
            + self.tracker.heap(other.map(|other| &other.tracker))
            + if has_own_cuts { self.cuts.heap(None) + self.tracker.fault_starts.heap(None) } else { 0 }
    }
}
