//! One stream of requests, divided into waits. Only an answer ends a wait.

use std::collections::VecDeque;
use std::sync::Arc;

use super::last_second::LastSecond;
use super::limit::{System, Usual};
use crate::history::Moment;
use crate::time::{SimDuration, SimTime};

/// More than all fault rules of a run can cause. Of further outages, only the longest is kept.
pub(super) const MOST_OUTAGES: usize = 2_048;

/// Shorter outages also come and go in an overloaded system, which is better described by its share of failures.
pub(super) const LONG: SimDuration = SimDuration::from_secs(1);

/// A wait that was too long.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outage {
    /// When the wait started.
    pub from: SimTime,
    /// The time of the answer. If there is none: now, or the last failure if no request is waiting.
    pub to: SimTime,
    /// Whether the answer has come.
    pub is_over: bool,
    /// The arrival of its first request.
    pub first_request: Moment,
    /// When the wait had become too long. It may well have started just before its cause.
    pub noticed: SimTime,
    /// A pause without requests that is more than a quarter of it, or zero. The system may have been up then.
    pub unobserved: SimDuration,
    pub(super) is_first_wait: bool,
    /// The failures during it, and later ones of requests that had arrived by its end.
    pub failures: u64,
}

impl Outage {
    /// Its length, including the unobserved part.
    pub fn length(&self) -> SimDuration {
        self.to.since(self.from)
    }
}

/// A request that was served.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ServedRequest {
    /// When it arrived at its client.
    pub arrived: SimTime,
    /// When it got its answer.
    pub answered: SimTime,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Wait {
    from: SimTime,
    first_request: Moment,
    /// The latest arrival and the latest end among its failed requests.
    failed: Option<(SimTime, SimTime)>,
    /// This includes overtaken requests, unless they count towards an earlier outage.
    failures: u64,
    longest_pause: SimDuration,
}

impl Wait {
    fn new(first_request: Moment, earliest: SimTime) -> Self {
        Self { from: first_request.time.max(earliest), first_request, ..Self::default() }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Stream {
    /// The arrivals of the requests that have not ended, ascending. Those before `latest_served` are overtaken.
    in_flight: VecDeque<Moment>,
    wait: Option<Wait>,
    usual: Usual,
    /// Those that have ended, in order.
    pub(super) outages: Arc<Vec<Outage>>,
    last_outage_end: SimTime,
    pub(super) last_second: LastSecond,
    pub(super) served: u64,
    pub(super) failed: u64,
    /// The latest arrival of a served request.
    pub(super) latest_served: Option<SimTime>,
    /// The time of the first answer since the last failure.
    pub(super) served_since: Option<SimTime>,
    /// For each fault, the first answer to a request that arrived since its start. Ascending.
    pub(super) first_served: Arc<Vec<ServedRequest>>,
}

impl Stream {
    pub(super) fn arrive(&mut self, at: Moment) {
        self.end_pause(at.time);
        self.wait.get_or_insert(Wait::new(at, at.time));
        self.in_flight.push_back(at);
    }

    pub(super) fn serve(&mut self, arrived: SimTime, now: SimTime, system: System) {
        self.end_pause(now);
        if let Some(wait) = self.wait {
            self.judge(&wait, now, system);
        }
        self.usual.add_latency(now.since(arrived));
        self.last_second.add(arrived, now, false);
        self.served += 1;
        self.served_since.get_or_insert(now);
        self.latest_served = self.latest_served.max(Some(arrived));
        self.remove(arrived);
        self.wait = self.first_waiting().map(|first| Wait::new(first, now));
    }

    /// Remembers an answer if it is the first since one of these faults. It must be called before `serve`.
    pub(super) fn note_if_first(&mut self, served: ServedRequest, fault_starts: &[SimTime]) {
        let latest_fault = fault_starts.iter().rfind(|start| **start <= served.arrived);
        if self.latest_served < latest_fault.copied() {
            Arc::make_mut(&mut self.first_served).push(served);
        }
    }

    pub(super) fn fail(&mut self, arrived: SimTime, now: SimTime) {
        self.last_second.add(arrived, now, true);
        (self.failed, self.served_since) = (self.failed + 1, None);
        let is_of_last_outage = arrived < self.last_outage_end;
        if is_of_last_outage && let Some(last) = Arc::make_mut(&mut self.outages).last_mut() {
            last.failures += 1;
        }
        let was_waiting = self.remove(arrived);
        let Some(wait) = &mut self.wait else { return };
        wait.failures += u64::from(!is_of_last_outage);
        if was_waiting {
            wait.failed = Some((wait.failed.map_or(arrived, |(other, _)| other.max(arrived)), now));
        }
    }

    /// Counts a failure, but takes the request out of its wait.
    pub(super) fn withdraw(&mut self, arrived: SimTime) {
        (self.failed, self.served_since) = (self.failed + 1, None);
        self.remove(arrived);
        if let Some(wait) = self.wait.filter(|wait| wait.failed.is_none()) {
            self.wait = self.first_waiting().map(|first| Wait::new(first, wait.from));
        }
    }

    fn end_pause(&mut self, now: SimTime) {
        if !self.is_waiting()
            && let Some(Wait { failed: Some((_, last_failure)), longest_pause, .. }) = &mut self.wait
        {
            *longest_pause = now.since(*last_failure).max(*longest_pause);
        }
    }

    fn position(&self, arrived: SimTime) -> usize {
        self.in_flight.partition_point(|other| other.time < arrived)
    }

    /// Returns false for a request that has been overtaken.
    fn remove(&mut self, arrived: SimTime) -> bool {
        self.in_flight.remove(self.position(arrived)).is_some() && Some(arrived) >= self.latest_served
    }

    fn first_waiting(&self) -> Option<Moment> {
        self.in_flight.get(self.position(self.latest_served.unwrap_or_default())).copied()
    }

    fn judge(&mut self, wait: &Wait, now: SimTime, system: System) {
        let length = now.since(wait.from);
        let after = self.usual.outage_after(length, wait.failed.is_some(), system);
        if wait.failed.is_none() {
            self.usual.add_wait(length, after.is_none() && self.served > 0);
        }
        if let Some(after) = after {
            self.keep(Outage { is_over: true, ..self.outage(wait, now, after) });
        }
    }

    fn keep(&mut self, mut outage: Outage) {
        self.last_outage_end = outage.to;
        if outage.length() >= LONG {
            self.last_second = LastSecond::after_outage(outage.to);
        }
        let outages = Arc::make_mut(&mut self.outages);
        if outages.len() > MOST_OUTAGES
            && let Some(last) = outages.pop()
        {
            let longer = if outage.length() > last.length() { outage } else { last };
            outage = Outage { failures: outage.failures + last.failures, ..longer };
        }
        outages.push(outage);
    }

    fn outage(&self, wait: &Wait, to: SimTime, noticed_after: SimDuration) -> Outage {
        let Wait { from, first_request, failures, longest_pause, .. } = *wait;
        let is_sparse = 4 * longest_pause.0 > to.since(from).0;
        Outage {
            from,
            to,
            is_over: false,
            first_request,
            noticed: from + noticed_after,
            unobserved: if is_sparse { longest_pause } else { SimDuration::ZERO },
            is_first_wait: self.served == 0,
            failures,
        }
    }

    /// The open wait, if it is an outage by now.
    pub(super) fn open_outage(&self, now: SimTime, system: System) -> Option<Outage> {
        let wait = self.wait.as_ref()?;
        let to = wait.failed.filter(|_| !self.is_waiting()).map_or(now, |(_, end)| end);
        let (length, has_failure) = (to.since(wait.from), wait.failed.is_some());
        // A system that hangs by itself has not given a slow answer, but none.
        let system = System { is_disturbed: system.is_disturbed || self.usual.is_late(length), ..system };
        let at_once = (has_failure && self.last_second.if_busy().is_none()).then_some(length);
        Some(self.outage(wait, to, self.usual.outage_after(length, has_failure, system).or(at_once)?))
    }

    pub(super) fn is_waiting(&self) -> bool {
        self.in_flight.back().is_some_and(|latest| Some(latest.time) >= self.latest_served)
    }

    /// The age of the oldest request in flight, if that is unusual. Answers to others would hide it until it fails.
    pub(super) fn straggler(&self, now: SimTime) -> Option<SimDuration> {
        self.in_flight.front().map(|oldest| now.since(oldest.time)).filter(|age| self.usual.is_late(*age))
    }

    /// Whether a request is late that arrived after one of these outages, and in none of them.
    pub(super) fn has_late_request_between(&self, outages: &[Outage], now: SimTime) -> bool {
        let mut late =
            self.in_flight.iter().take_while(|request| self.usual.is_late(now.since(request.time)));
        late.any(|request| {
            let over = outages.partition_point(|outage| outage.to <= request.time);
            over > 0 && outages.get(over).is_none_or(|next| request.time < next.from)
        })
    }

    /// The latest arrival of a request that has failed in the open wait.
    pub(super) fn latest_failed(&self) -> Option<SimTime> {
        self.wait?.failed.map(|(arrived, _)| arrived)
    }

    /// The bytes on the heap that it does not share with `other`.
    pub(super) fn bytes(&self, other: Option<&Self>) -> usize {
        let is_shared = other.is_some_and(|other| Arc::ptr_eq(&self.outages, &other.outages));
        let outages = if is_shared { 0 } else { self.outages.capacity() };
        let is_shared = other.is_some_and(|other| Arc::ptr_eq(&self.first_served, &other.first_served));
        let answers = if is_shared { 0 } else { self.first_served.capacity() };
        self.in_flight.capacity() * size_of::<Moment>()
            + answers * size_of::<ServedRequest>()
            + self.usual.bytes()
            + outages * size_of::<Outage>()
    }
}
