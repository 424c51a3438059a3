//! The one definition of availability, from what clients saw. `docs/outcomes.md` gives users the idea.
//! The exact rules are below, and `tests/runs/availability/oracle.rs` implements them independently.
//!
//! The kernel tells a [`Tracker`] when each request arrives and ends; [`Tracker::of_requests`] does the same for a
//! list from elsewhere. Its memory depends on the requests in flight, not on how many have ended.
//!
//! | question | file |
//! |---|---|
//! | When did a client wait? | `stream.rs` |
//! | Which waits are outages? | `limit.rs`, with `longest_waits.rs` |
//! | What is the verdict? | `verdict.rs`, with `last_second.rs` and `circumstances.rs` |
//!
//! # Streams and waits
//!
//! Each client's reads are judged separately from its writes, and each route of a service map separately
//! from the others. Such a series of requests is a *stream*. A request includes its retries, and is served,
//! failed or waiting. It has failed if it was refused or shed, or if it timed out.
//!
//! A *wait* starts when a request arrives and no wait is open. It ends when any request of the stream is
//! served. If another request is still waiting, the next wait starts at once. An open wait is measured up to
//! the present if a request is waiting, and otherwise up to its last failure.
//!
//! A request is *overtaken* once a later one is served. Its answer still ends a wait, but the request no
//! longer counts as waiting or failing in one.
//!
//! A request or an open wait is *late* if it has lasted for over 1 s, and for over three times the stream's
//! highest latency.
//!
//! # Outages
//!
//! Whether a wait is an *outage* depends on whether it contains a failed request:
//!
//! - With a failure, it is an outage if it exceeds 200 ms, or if it exceeds all the thresholds below.
//! - Without a failure, it is an outage if it exceeds all the thresholds below. Until the first fault or
//!   operator's order, it must also be open and late: a slow answer is then only latency.
//!
//! The thresholds depend only on earlier waits, so a finished wait is never judged again. A wait is
//! *ordinary* unless it was an outage, had a failure, or was the stream's first. The thresholds are:
//!
//! - Three times the mean of the three longest of the last 200 ordinary waits.
//! - Three times the shortest of the last five waits without a failure, and twice the stream's lowest
//!   latency. These keep a system that is always slow from counting as down.
//! - 100 ms.
//! - Until there are 20 ordinary waits: 200 ms, and 30 times the servers' longest median service time.
//! - For the stream's first wait: 1 s.
//!
//! *Start-up* is not reported as an outage, though its failures count like those of one. An outage is
//! start-up if it ends before the first fault or operator's order, and one of these holds:
//!
//! - It ends within the scenario's `warm_up`.
//! - It is the stream's first wait, and ends within the run's first 3 s.
//!
//! If no request was waiting for one stretch of more than a quarter of an outage, the outage's length is
//! uncertain. It is then given without and with that stretch: "1.1 to 59 s".
//!
//! # The verdict
//!
//! Time is divided into intervals of 100 ms. A stream's *last second* consists of the interval in which its
//! latest request ended, and the nine before it. Once an outage or start-up of at least 1 s has ended,
//! requests that arrived before its end are not counted in the last second.
//!
//! A stream is *busy* if at least ten requests ended in its last second. In a stream that is not busy, any
//! open wait with a failure counts as an outage.
//!
//! A failure is *out of date* in either of these cases:
//!
//! - All faults have ended, and the last fault or order ended after the failed request arrived.
//! - No request of the stream is waiting, and the client's other kind of request (reads for writes, or writes
//!   for reads) has since recovered from an overlapping outage, or been served under a new leader.
//!
//! The first rule that applies gives a stream's [`Service`], and the worst stream decides for the run:
//!
//! 1. `Unavailable`: it has an open outage with a failure that is not out of date.
//! 2. `Stalled`: it has an open outage, and a request is waiting in it.
//! 3. `NotTriedAgain`: it has an open outage.
//! 4. `MostFail` or `SomeFail`: it is busy, and some requests of its last second failed. It is `MostFail` if
//!    more than half did.
//! 5. `PartlyServed`: a request is late that arrived after an outage and in none, unless all faults have ended.
//! 6. `Recovered`, with the longest outage: it had outages. If the longest was under 1 s, at least half of
//!    the stream's failures must have occurred in an outage, or have arrived before an earlier one ended.
//! 7. `ServedSince` or `SomeFailed`: it had a failure. It is `ServedSince` if an answer followed the last.
//! 8. `Straggling`: it has a late request, overtaken or not.
//! 9. `NoAnswerYet`: its client has never been served.
//! 10. `Available`.
//!
//! # Special cases
//!
//! - An unsupported operation fails, but belongs to no wait or last second.
//! - A request that times out in its client's own queue counts as failing now, until the client is done
//!   with it.
//! - Clock drift is not a fault here. Neither is a link or disk setting from time 0 that lasts through the
//!   run's first 3 s.
//! - A stream records 2,048 outages, and then only the longest later one, which it reports for every later
//!   fault.

mod circumstances;
mod last_second;
mod limit;
mod longest_waits;
mod stream;
#[cfg(test)]
mod tests;
mod verdict;

use std::sync::Arc;

pub use circumstances::Circumstances;
pub use stream::{Outage, ServedRequest};
pub use verdict::{Availability, Service, StreamReport};

use crate::footprint::{Footprint, RC_HEADER};
use crate::history::Moment;
use crate::telemetry::{self, Group};
use crate::time::{SimDuration, SimTime};
use limit::System;
use stream::Stream;

/// How a request ended, after all its retries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// It was answered.
    Served,
    /// It was refused or shed, or it timed out.
    Failed,
    /// It was refused because the protocol has no such operation. That is a failure, but no part of a wait.
    Unsupported,
}

/// One request, with its retries. Steps order the events of one instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// Its client, kind and route, which make up its stream.
    pub group: Group,
    /// When it arrived at the client.
    pub arrived: Moment,
    /// `None` while it is waiting.
    pub ended: Option<(Moment, Outcome)>,
}

/// Follows the requests of every stream. Clones share the streams that have not changed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tracker {
    streams: Vec<(Group, Arc<Stream>)>,
    system: System,
    /// The times at which a fault started, ascending.
    pub(crate) fault_starts: Arc<Vec<SimTime>>,
}

impl Tracker {
    /// Follows a list of requests, in any order. A fault may have happened at any time.
    pub fn of_requests(requests: &[Request]) -> Self {
        let arrivals = requests.iter().map(|request| (request.arrived, None, request));
        let ends = requests.iter().filter_map(|it| it.ended.map(|(at, outcome)| (at, Some(outcome), it)));
        let mut events = Vec::from_iter(arrivals.chain(ends));
        events.sort_by_key(|(at, ..)| (at.time, at.step));
        let mut tracker = Self::default();
        tracker.disturb();
        for (at, outcome, request) in events {
            match outcome {
                None => tracker.arrive(request.group, at),
                Some(outcome) => tracker.end(request.group, request.arrived.time, at.time, outcome),
            }
        }
        tracker
    }

    pub(crate) fn expect_service_time(&mut self, median: SimDuration) {
        self.system.service_time = self.system.service_time.max(median);
    }

    /// Notes a fault or an order.
    pub(crate) fn disturb(&mut self) {
        self.system.is_disturbed = true;
    }

    pub(crate) fn arrive(&mut self, group: Group, at: Moment) {
        stream_of(&mut self.streams, group).arrive(at);
    }

    pub(crate) fn end(&mut self, group: Group, arrived: SimTime, now: SimTime, outcome: Outcome) {
        let stream = stream_of(&mut self.streams, group);
        match outcome {
            Outcome::Served => {
                stream.note_if_first(ServedRequest { arrived, answered: now }, &self.fault_starts);
                stream.serve(arrived, now, self.system);
            }
            Outcome::Failed => stream.fail(arrived, now),
            Outcome::Unsupported => stream.withdraw(arrived),
        }
    }
}

fn stream_of(streams: &mut Vec<(Group, Arc<Stream>)>, group: Group) -> &mut Stream {
    Arc::make_mut(telemetry::entry(streams, group, Arc::default))
}

impl Footprint for Tracker {
    fn heap(&self, other: Option<&Self>) -> usize {
        let own = |(place, (_, stream)): (usize, &(Group, Arc<Stream>))| match other
            .and_then(|other| other.streams.get(place))
        {
            Some((_, beside)) if Arc::ptr_eq(stream, beside) => 0,
            beside => RC_HEADER + size_of::<Stream>() + stream.bytes(beside.map(|(_, it)| &**it)),
        };
        size_of_val(&*self.streams) + self.streams.iter().enumerate().map(own).sum::<usize>()
    }
}
