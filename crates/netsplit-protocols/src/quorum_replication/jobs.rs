//! A coordinator's operations in progress. While a replica is down there are thousands, so no event may scan them.

use std::collections::{BTreeMap, BTreeSet};
use std::iter::successors;

use netsplit_sim::clock::LocalTime;
use netsplit_sim::encode::{Encode, Encoder};
use netsplit_sim::footprint::Footprint;
use netsplit_sim::time::SimDuration;

use super::job::Job;
use super::server::Context;

/// The sum of the two times would not do, since a clock can be set back.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Footprint)]
struct Deadline {
    /// How long the operation may wait in its present state.
    limit: SimDuration,
    began: LocalTime,
    number: u32,
}

impl Deadline {
    fn time_left(&self, now: LocalTime) -> SimDuration {
        SimDuration(self.limit.0.saturating_sub(now.since(self.began).0))
    }
}

/// The operations by number, with two indexes. To change one, take it out and put it back.
#[derive(Clone, Debug, Default, Footprint)]
pub(super) struct Jobs {
    by_number: BTreeMap<u32, Job>,
    deadlines: BTreeSet<Deadline>,
    awaiting_disk: BTreeSet<u32>,
}

impl Jobs {
    /// Oldest first.
    pub(super) fn iter(&self) -> impl Iterator<Item = &Job> {
        self.by_number.values()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.by_number.is_empty()
    }

    pub(super) fn put(&mut self, job: Job, ctx: &Context<'_>) {
        if job.has_enough() || job.asked.without(job.answered).contains(ctx.me) {
            self.awaiting_disk.insert(job.op.number);
        }
        self.deadlines.insert(deadline(&job, ctx));
        self.by_number.insert(job.op.number, job);
    }

    pub(super) fn take(&mut self, number: u32, ctx: &Context<'_>) -> Option<Job> {
        let job = self.by_number.remove(&number)?;
        self.awaiting_disk.remove(&number);
        self.deadlines.remove(&deadline(&job, ctx));
        Some(job)
    }

    /// The first operation after this number that a sync of the coordinator's own disk may advance.
    pub(super) fn take_awaiting_disk(&mut self, after: u32, ctx: &Context<'_>) -> Option<Job> {
        self.take(*self.awaiting_disk.range(after + 1..).next()?, ctx)
    }

    /// The operations whose deadline has passed, oldest first.
    pub(super) fn take_due(&mut self, ctx: &Context<'_>) -> Vec<Job> {
        let due = self.earliest().flat_map(|first| {
            self.deadlines.range(first..).take_while(|it| it.time_left(ctx.now()) == SimDuration::ZERO)
        });
        let numbers = BTreeSet::from_iter(due.map(|it| it.number));
        numbers.into_iter().filter_map(|number| self.take(number, ctx)).collect()
    }

    pub(super) fn time_to_next_deadline(&self, now: LocalTime) -> Option<SimDuration> {
        self.earliest().map(|it| it.time_left(now)).min()
    }

    /// The first deadline for each of the few limits.
    fn earliest(&self) -> impl Iterator<Item = &Deadline> {
        successors(self.deadlines.first(), |first| {
            self.deadlines.range(Deadline { began: LocalTime(i64::MAX), ..**first }..).next()
        })
    }
}

fn deadline(job: &Job, ctx: &Context<'_>) -> Deadline {
    let (of_replica, of_request) = job.timeouts(ctx);
    let mut limit = if job.widened { of_request } else { of_replica };
    if job.demand.as_ref().is_some_and(|demand| demand.may_speculate) {
        limit = limit.min(ctx.config.speculative_retry);
    }
    Deadline { limit, began: job.began, number: job.op.number }
}

/// Digests have them as a list.
impl Encode for Jobs {
    fn encode(&self, out: &mut Encoder) {
        (self.by_number.len() as u64).encode(out);
        self.iter().for_each(|job| job.encode(out));
    }
}
