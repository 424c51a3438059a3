//! The verdict on each stream. The worst one is that of the run.

use std::ops::Range;
use std::sync::Arc;

use super::stream::{LONG, MOST_OUTAGES, Stream};
use super::{Circumstances, Outage, Outcome, ServedRequest, Tracker};
use crate::run::Run;
use crate::telemetry::{Group, InFlight};
use crate::time::{SimDuration, SimTime};

/// How a stream is served, best first. Trouble now is worse than trouble in the past. Shares are parts per million.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Service {
    /// It has had no failure and no outage.
    Available,
    /// Its client has never been served.
    NoAnswerYet,
    /// It has no outage, but one of its requests has waited for this long.
    Straggling(SimDuration),
    /// It had failures, and has been served since this time.
    ServedSince(SimTime),
    /// It had failures, and no answer since the last.
    SomeFailed,
    /// The length of its longest outage.
    Recovered(SimDuration),
    /// It is served again after an outage, but some of its later requests get no answer.
    PartlyServed,
    /// It failed during trouble that has ended, and has sent nothing since.
    NotTriedAgain,
    /// This share of its last second failed, at most half.
    SomeFail(u32),
    /// It has had no answer for this long, and is waiting for one.
    Stalled(SimDuration),
    /// This share of its last second failed, more than half.
    MostFail(u32),
    /// A request has failed in its open outage.
    Unavailable,
}

/// What one stream has seen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StreamReport {
    /// Its client, kind and route.
    pub group: Group,
    /// How it is served.
    pub verdict: Service,
    /// The number of its served requests.
    pub served: u64,
    /// The number of its failed requests.
    pub failed: u64,
    /// The latest arrival of a served request.
    pub latest_served: Option<SimTime>,
    /// The outage that is not over.
    pub open: Option<Outage>,
    ended: Arc<Vec<Outage>>,
    first_served: Arc<Vec<ServedRequest>>,
    /// How many of `ended` belong to the start-up.
    start_up: usize,
}

impl StreamReport {
    /// The first of the streams that fare worst.
    pub fn worst(streams: &[Self]) -> Option<&Self> {
        streams.iter().rev().max_by_key(|stream| stream.verdict)
    }

    /// Its outages in order, including an open one.
    pub fn outages(&self) -> impl DoubleEndedIterator<Item = &Outage> {
        self.ended[self.start_up..].iter().chain(&self.open)
    }

    /// The first of its longest outages.
    pub fn longest(&self) -> Option<&Outage> {
        self.outages().rev().max_by_key(|outage| outage.length())
    }

    /// The outages that reach into a period. Where not all are listed, their longest stands for them.
    pub fn outages_in(&self, period: Range<SimTime>) -> impl Iterator<Item = &Outage> {
        let unlisted = self.listed_until().filter(|until| *until < period.end);
        self.outages().filter(move |outage| {
            outage.noticed < period.end && outage.to > period.start
                || outage.is_over && unlisted.is_some_and(|until| outage.from >= until)
        })
    }

    /// The time after which only the longest outage is listed, if there have been too many.
    pub(crate) fn listed_until(&self) -> Option<SimTime> {
        (self.ended.len() > MOST_OUTAGES).then(|| self.ended[MOST_OUTAGES - 1].to)
    }

    /// The first answer to a request that arrived since the fault that started at this time.
    pub fn first_served_since(&self, fault_start: SimTime) -> Option<ServedRequest> {
        self.first_served.get(self.first_served.partition_point(|it| it.arrived < fault_start)).copied()
    }

    /// Whether it shows that a failure of its client's other kind of request says nothing about the present: it has
    /// come out of the same outage since, or has been served under a new leader.
    fn has_recovered_from(&self, other: &Self, stream: &Stream, elected: Option<SimTime>) -> bool {
        let is_sibling = (self.group.client, self.group.route) == (other.group.client, other.group.route);
        let failure = other.open.zip(stream.latest_failed()).filter(|_| is_sibling && self.open.is_none());
        failure.is_some_and(|(open, arrived)| {
            self.outages().any(|own| own.from <= open.to && own.to > arrived)
                || Some(arrived) < elected && elected <= self.latest_served
        })
    }

    fn judge(&self, stream: &Stream, &Circumstances { now, healed, .. }: &Circumstances) -> Service {
        if let Some(open) = &self.open {
            return match stream.latest_failed() {
                Some(arrived) if healed.is_none_or(|at| arrived >= at) => Service::Unavailable,
                _ if stream.is_waiting() => Service::Stalled(open.length()),
                _ => Service::NotTriedAgain,
            };
        }
        if let Some((failed @ 1.., ended)) = stream.last_second.if_busy() {
            let share = (failed * 1_000_000 / ended) as u32;
            return if 2 * failed > ended { Service::MostFail(share) } else { Service::SomeFail(share) };
        }
        let in_outages: u64 = self.ended.iter().map(|outage| outage.failures).sum();
        match self.longest().map(Outage::length) {
            Some(_)
                if healed.is_none() && stream.has_late_request_between(&self.ended[self.start_up..], now) =>
            {
                Service::PartlyServed
            }
            Some(length) if length >= LONG || 2 * in_outages >= self.failed => Service::Recovered(length),
            _ if self.failed > 0 => stream.served_since.map_or(Service::SomeFailed, Service::ServedSince),
            _ => stream.straggler(now).map_or(Service::Available, Service::Straggling),
        }
    }
}

/// What all streams have seen up to some moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Availability {
    /// Ordered by client, kind and route.
    pub streams: Vec<StreamReport>,
}

impl Availability {
    /// That of a run at its cursor.
    pub fn of(run: &dyn Run) -> Self {
        Self::with(run, &run.requests_in_flight())
    }

    /// The same, for a caller that has listed the run's requests in flight.
    pub fn with(run: &dyn Run, in_flight: &[InFlight]) -> Self {
        if has_artificial_time(run) {
            return Self::default();
        }
        let mut tracker = run.telemetry().tracker;
        // No event marks a timeout in a client's own queue.
        for request in in_flight.iter().filter(|request| request.is_overdue) {
            tracker.end(request.group, request.arrived, run.now(), Outcome::Failed);
        }
        tracker.report(&Circumstances::of(run))
    }

    /// That at the furthest point of a run that is known.
    pub fn known(run: &dyn Run) -> Self {
        if has_artificial_time(run) {
            return Self::default();
        }
        let (time, telemetry) = run.known_telemetry();
        let entries = run.fault_schedule().partition_point(|entry| entry.at <= time);
        telemetry.tracker.report(&Circumstances::after(run, entries, time))
    }

    /// The stream whose verdict is that of the run.
    pub fn worst(&self) -> Option<&StreamReport> {
        StreamReport::worst(&self.streams)
    }

    /// The longest outage of all, with its stream.
    pub fn longest(&self) -> Option<(Group, &Outage)> {
        let each = self.streams.iter().rev().filter_map(|stream| Some((stream.group, stream.longest()?)));
        each.max_by_key(|(_, outage)| outage.length())
    }
}

/// In a sequence, a request waits for as long as its author likes, so availability is not judged.
fn has_artificial_time(run: &dyn Run) -> bool {
    run.extension().sequence.is_some()
}

impl Tracker {
    /// Judges every stream.
    pub fn report(&self, circumstances: &Circumstances) -> Availability {
        let report = |(group, stream): &(Group, Arc<Stream>)| {
            let report = StreamReport {
                group: *group,
                verdict: Service::Available,
                served: stream.served,
                failed: stream.failed,
                latest_served: stream.latest_served,
                open: stream.open_outage(circumstances.now, self.system),
                ended: Arc::clone(&stream.outages),
                first_served: Arc::clone(&stream.first_served),
                start_up: stream.outages.partition_point(|outage| circumstances.is_start_up(outage)),
            };
            StreamReport { verdict: report.judge(stream, circumstances), ..report }
        };
        let mut streams = Vec::from_iter(self.streams.iter().map(report));
        for (position, (_, stream)) in self.streams.iter().enumerate() {
            if !stream.is_waiting()
                && streams
                    .iter()
                    .any(|it| it.has_recovered_from(&streams[position], stream, circumstances.elected))
            {
                streams[position].verdict = Service::NotTriedAgain;
            }
        }
        for own in streams.chunk_by_mut(|one, other| one.group.client == other.group.client) {
            if own.iter().all(|stream| stream.served == 0) {
                own.iter_mut().for_each(|stream| stream.verdict = stream.verdict.max(Service::NoAnswerYet));
            }
        }
        Availability { streams }
    }
}
