//! What is counted in one interval for one group of requests.

use std::cmp::Reverse;

use super::Histogram;
use crate::footprint::Footprint;
use crate::time::SimTime;

/// The number of gaps that are kept per interval and group.
const LONGEST_GAPS: usize = 4;

/// The counts for one group of requests in one interval.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Requests that arrived in the interval.
    pub arrivals: u64,
    /// Attempts that started in it, including retries.
    pub attempts: u64,
    /// Requests that were answered in it.
    pub answers: u64,
    /// Requests that failed in it.
    pub failures: u64,
    /// The latencies of the answered requests that [belong](super::Telemetry::belongs_at) to it.
    pub latencies: Histogram,
    /// Requests that belong to it and whose last attempt was refused.
    pub refused: u64,
    /// Requests that belong to it and timed out, in their last attempt or while waiting at their client.
    pub timed_out: u64,
    /// Requests that belong to it and were never sent, because too many were in flight.
    pub shed: u64,
    /// The longest gaps that ended in it.
    pub gaps: Vec<Gap>,
}

/// The time between two answers to a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Gap {
    /// The earlier answer, or the start of the run.
    pub from: SimTime,
    /// The first time in the gap at which a request was waiting; `None` if none has been.
    pub asked: Option<SimTime>,
    /// The later answer; `None` if it has not come.
    pub to: Option<SimTime>,
}

impl Counts {
    /// Adds the counts of another interval or group. Of the gaps, the longest are kept.
    pub fn merge(&mut self, other: &Self) {
        self.arrivals += other.arrivals;
        self.attempts += other.attempts;
        self.answers += other.answers;
        self.failures += other.failures;
        self.latencies.merge(&other.latencies);
        self.refused += other.refused;
        self.timed_out += other.timed_out;
        self.shed += other.shed;
        other.gaps.iter().for_each(|gap| self.add_gap(*gap));
    }

    pub(super) fn add_gap(&mut self, gap: Gap) {
        let key = |gap: &Gap| Reverse(gap.to.map(|to| to.since(gap.from)));
        let place = self.gaps.partition_point(|other| key(other) <= key(&gap));
        if place < LONGEST_GAPS {
            self.gaps.truncate(LONGEST_GAPS - 1);
            self.gaps.insert(place, gap);
        }
    }
}

impl Footprint for Counts {
    fn heap(&self, _: Option<&Self>) -> usize {
        self.latencies.heap(None) + self.gaps.capacity() * size_of::<Gap>()
    }
}
