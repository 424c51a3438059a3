//! An oracle for availability and outages. A language model wrote it without seeing the implementation, from
//! the definition that stands in the module docs of `netsplit_sim::availability`. Times are nanoseconds.
//! "Choice" marks where the definition can be read two ways.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

const MS: u64 = 1_000_000;
const SECOND: u64 = 1000 * MS;

/// The client, whether these are its reads, and the route.
pub(super) type StreamId = (u16, bool, Option<u8>);

/// Events happen by ascending `order`; at equal order arrivals come first, then list order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct At {
    pub order: u64,
    pub time: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Request {
    pub stream: StreamId,
    pub arrival: At,
    /// When it ended, and whether it was served.
    pub end: Option<(At, bool)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Facts {
    pub now: u64,
    pub first_fault_or_order: Option<u64>,
    /// The order of the first event that may interrupt the service.
    pub disturbed: Option<u64>,
    pub last_election: Option<u64>,
    /// With the orders. `None` if there was neither, or a fault lasts.
    pub all_faults_ended_at: Option<u64>,
    pub warm_up: Option<u64>,
    /// The servers' longest median, or 0.
    pub service_time: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Outage {
    pub from: u64,
    pub length: u64,
    /// Without the pause if the definition gives two lengths, and otherwise `length`.
    pub shortest_length: u64,
    pub is_open: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    Unavailable,
    NoAnswerFor,
    WasUnavailable,
    FailNow { failed: u64, ended: u64 },
    SomeGetNoAnswer,
    AvailableAgainAfter(u64),
    HadFailure,
    SomeHaveWaited,
    NoAnswerYet,
    Available,
}

/// Each stream's verdict, and its outages in order, without start-up.
pub(super) fn judge(requests: &[Request], facts: &Facts) -> BTreeMap<StreamId, (Verdict, Vec<Outage>)> {
    let streams: BTreeSet<StreamId> = requests.iter().map(|r| r.stream).collect();
    let judge_one = |id: StreamId| {
        let client_was_served =
            requests.iter().any(|r| r.stream.0 == id.0 && matches!(r.end, Some((_, true))));
        (id, judge_stream(&events(requests, id), client_was_served, facts))
    };
    let mut all: BTreeMap<StreamId, (Verdict, Vec<Outage>)> =
        streams.iter().copied().map(judge_one).collect();
    for id in streams {
        let Some((_, of_other_kind)) = all.get(&(id.0, !id.1, id.2)) else { continue };
        let served = events(requests, (id.0, !id.1, id.2)).into_iter().filter(|e| e.kind == Kind::Served);
        let tested_election = facts.last_election.filter(|at| served.map(|e| e.arrived).max() >= Some(*at));
        if all[&id].0 == Verdict::Unavailable
            && is_outlived(&events(requests, id), of_other_kind, tested_election, facts)
        {
            all.entry(id).and_modify(|(verdict, _)| *verdict = Verdict::WasUnavailable);
        }
    }
    all
}

/// Whether nothing waits in the open outage, and the other kind has come out of an outage that overlaps it, or
/// was served after a later election.
fn is_outlived(events: &[Event], of_other_kind: &[Outage], election: Option<u64>, facts: &Facts) -> bool {
    let open = waits(events, facts.now).1.expect("the stream is unavailable");
    let ends_later = |other: &Outage| open.failures.iter().all(|f| f.arrived < other.from + other.length);
    open.paused_since.is_some()
        && of_other_kind.iter().all(|other| !other.is_open)
        && (of_other_kind.iter().any(|other| other.from <= open.to && ends_later(other))
            || open.failures.iter().all(|f| Some(f.arrived) < election))
}

fn judge_stream(events: &[Event], client_was_served: bool, facts: &Facts) -> (Verdict, Vec<Outage>) {
    let (ended_waits, open) = waits(events, facts.now);
    let mut history = History { late_after: late_after(events), ..History::default() };
    let mut outages = Vec::new();
    for wait in ended_waits {
        let is_outage = history.is_outage(&wait, facts);
        history.learn(&wait, is_outage);
        if is_outage {
            outages.push(wait);
        }
    }
    let ends: Vec<Event> = events.iter().copied().filter(|e| e.kind != Kind::Arrived).collect();
    let counted = counted_ends(&ends, &outages);
    outages.extend(open.filter(|w| history.is_outage(w, facts) || (w.has_failure() && !is_busy(&counted))));
    let verdict = match outages.last() {
        Some(last) if last.is_open() => verdict_during(last, facts),
        _ => verdict_after(&outages, events, &ends, client_was_served, facts),
    };
    (verdict, reported(&outages, facts).map(Wait::as_outage).collect())
}

fn reported<'a>(outages: &'a [Wait], facts: &Facts) -> impl Iterator<Item = &'a Wait> {
    outages.iter().filter(|o| !o.is_start_up(facts))
}

#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Arrived,
    Served,
    Failed,
}

/// Sorts as events happen, which times alone do not: the order, whether it is an end, the place in the list.
type Turn = (u64, bool, usize);
const NEVER: Turn = (u64::MAX, true, usize::MAX);

#[derive(Clone, Copy)]
struct Event {
    turn: Turn,
    time: u64,
    kind: Kind,
    request: usize,
    arrived: u64,
}

fn events(requests: &[Request], stream: StreamId) -> Vec<Event> {
    let mut events = Vec::new();
    for (request, r) in requests.iter().enumerate().filter(|(_, r)| r.stream == stream) {
        let event = |at: At, kind| {
            let turn = (at.order, kind != Kind::Arrived, request);
            Event { turn, time: at.time, kind, request, arrived: r.arrival.time }
        };
        events.push(event(r.arrival, Kind::Arrived));
        events.extend(r.end.map(|(at, served)| event(at, if served { Kind::Served } else { Kind::Failed })));
    }
    events.sort_by_key(|e| e.turn);
    events
}

#[derive(Default)]
struct Wait {
    from: u64,
    to: u64,
    turns: Range<Turn>,
    is_first: bool,
    failures: Vec<Event>,
    longest_pause: u64,
    /// Set while no request is waiting.
    paused_since: Option<u64>,
    /// Of the request whose answer ended the wait.
    latency: Option<u64>,
}

/// The waits that have ended, and the open one.
fn waits(events: &[Event], now: u64) -> (Vec<Wait>, Option<Wait>) {
    let mut ended = Vec::new();
    let mut open = None;
    // Sorted by arrival, so that the overtaken requests can be cut off the front.
    let mut waiting = BTreeSet::new();
    for event in events {
        let key = (event.arrived, event.request);
        if event.kind == Kind::Arrived {
            waiting.insert(key);
            open.get_or_insert_with(|| Wait::start(event, ended.is_empty())).end_pause(event.time);
        } else if event.kind == Kind::Served {
            // The answer to an overtaken request may find no wait open.
            ended.extend(open.map(|wait| wait.end(event)));
            waiting.remove(&key);
            waiting = waiting.split_off(&(event.arrived, 0));
            open = (!waiting.is_empty()).then(|| Wait::start(event, false));
        } else if waiting.remove(&key) {
            let wait = open.as_mut().expect("a request was waiting");
            wait.failures.push(*event);
            wait.paused_since = waiting.is_empty().then_some(event.time);
        }
    }
    // A pause that still lasts began with the last failure.
    (ended, open.map(|wait| Wait { to: wait.paused_since.unwrap_or(now), ..wait }))
}

impl Wait {
    fn start(event: &Event, is_first: bool) -> Self {
        Self { from: event.time, turns: event.turn..NEVER, is_first, ..Self::default() }
    }

    /// Choice: a pause lasts up to the answer to an overtaken request, which did not count as waiting.
    fn end(mut self, answer: &Event) -> Self {
        self.end_pause(answer.time);
        let latency = Some(answer.time - answer.arrived);
        Self { to: answer.time, turns: self.turns.start..answer.turn, latency, ..self }
    }

    fn end_pause(&mut self, time: u64) {
        if let Some(since) = self.paused_since.take() {
            self.longest_pause = self.longest_pause.max(time - since);
        }
    }

    fn length(&self) -> u64 {
        self.to - self.from
    }

    fn is_open(&self) -> bool {
        self.latency.is_none()
    }

    fn has_failure(&self) -> bool {
        !self.failures.is_empty()
    }

    /// Choice: "before" is strict, and "within" is not.
    fn is_start_up(&self, facts: &Facts) -> bool {
        let is_early =
            (self.is_first && self.to <= 3 * SECOND) || facts.warm_up.is_some_and(|end| self.to <= end);
        !self.is_open() && is_early && facts.first_fault_or_order.is_none_or(|first| self.to < first)
    }

    fn as_outage(&self) -> Outage {
        let length = self.length();
        let pause = if 4 * self.longest_pause > length { self.longest_pause } else { 0 };
        Outage { from: self.from, length, shortest_length: length - pause, is_open: self.is_open() }
    }
}

/// What the earlier waits say about the next. Choice: a limit uses as many of them as there are.
#[derive(Default)]
struct History {
    ordinary: Vec<u64>,
    without_failure: Vec<u64>,
    /// Overtaken requests do not matter here, because what overtook them was faster.
    lowest_latency: Option<u64>,
    late_after: u64,
}

impl History {
    fn learn(&mut self, wait: &Wait, is_outage: bool) {
        if !is_outage && !wait.has_failure() && !wait.is_first {
            self.ordinary.push(wait.length());
        }
        if !wait.has_failure() {
            self.without_failure.push(wait.length());
        }
        self.lowest_latency = self.lowest_latency.into_iter().chain(wait.latency).min();
    }

    fn is_outage(&self, wait: &Wait, facts: &Facts) -> bool {
        let may_be_one = wait.has_failure()
            || facts.disturbed.is_some_and(|order| order <= wait.turns.end.0)
            || (wait.is_open() && wait.length() > self.late_after);
        (wait.has_failure() && wait.length() > 200 * MS)
            || (may_be_one && self.exceeds_all_limits(wait, facts))
    }

    fn exceeds_all_limits(&self, wait: &Wait, facts: &Facts) -> bool {
        let length = wait.length();
        length > 100 * MS
            && (self.ordinary.len() >= 20 || (length > 200 * MS && length > 30 * facts.service_time))
            && (!wait.is_first || length > SECOND)
            && length > 2 * self.lowest_latency.unwrap_or(0)
            && length > 3 * last(&self.without_failure, 5).iter().min().unwrap_or(&0)
            && length > self.three_times_mean_of_longest()
    }

    fn three_times_mean_of_longest(&self) -> u64 {
        let mut recent = last(&self.ordinary, 200).to_vec();
        recent.sort_unstable();
        let longest = last(&recent, 3);
        3 * longest.iter().sum::<u64>() / longest.len().max(1) as u64
    }
}

fn last(values: &[u64], count: usize) -> &[u64] {
    &values[values.len().saturating_sub(count)..]
}

/// The ends that are not left out of the last second. `outages` includes start-up.
/// Choice: "before" is strict and compares times, and a request that is left out is not the "latest" either.
fn counted_ends(ends: &[Event], outages: &[Wait]) -> Vec<Event> {
    let since = outages.iter().rfind(|o| !o.is_open() && o.length() >= SECOND).map_or(0, |o| o.to);
    ends.iter().copied().filter(|e| e.arrived >= since).collect()
}

/// Choice: the "latest request" is the one that ended last.
fn last_second(ends: &[Event]) -> impl Iterator<Item = &Event> {
    let tenth = |e: &Event| e.time / (100 * MS);
    let latest = ends.last().map_or(0, tenth);
    ends.iter().filter(move |e| tenth(e) + 9 >= latest)
}

fn is_busy(ends: &[Event]) -> bool {
    last_second(ends).count() >= 10
}

/// The first three rows of the table.
fn verdict_during(outage: &Wait, facts: &Facts) -> Verdict {
    let is_old_news =
        facts.all_faults_ended_at.is_some_and(|end| outage.failures.iter().all(|f| f.arrived < end));
    if outage.has_failure() && !is_old_news {
        Verdict::Unavailable
    } else if outage.paused_since.is_none() {
        Verdict::NoAnswerFor
    } else {
        Verdict::WasUnavailable
    }
}

/// The other rows. Only waits ignore overtaken requests, so they count here.
/// Choice: start-up explains its failures, but on its own it leads to "had a failure", not "had outages".
fn verdict_after(
    outages: &[Wait],
    events: &[Event],
    ends: &[Event],
    client_was_served: bool,
    facts: &Facts,
) -> Verdict {
    let counted = counted_ends(ends, outages);
    let failed = last_second(&counted).filter(|e| e.kind == Kind::Failed).count() as u64;
    let failures: Vec<&Event> = ends.iter().filter(|e| e.kind == Kind::Failed).collect();
    let explained = failures.iter().filter(|f| is_explained(f, outages)).count();
    let longest = reported(outages, facts).map(Wait::length).max();
    let is_between_outages = |time: u64| {
        reported(outages, facts).any(|o| o.to <= time)
            && reported(outages, facts).all(|o| !(o.from..o.to).contains(&time))
    };
    if is_busy(&counted) && failed > 0 {
        Verdict::FailNow { failed, ended: last_second(&counted).count() as u64 }
    } else if facts.all_faults_ended_at.is_none()
        && late_arrivals(events, ends, facts.now).any(is_between_outages)
    {
        Verdict::SomeGetNoAnswer
    } else if let Some(length) = longest.filter(|&length| length >= SECOND || 2 * explained >= failures.len())
    {
        Verdict::AvailableAgainAfter(length)
    } else if !failures.is_empty() {
        Verdict::HadFailure
    } else if late_arrivals(events, ends, facts.now).next().is_some() {
        Verdict::SomeHaveWaited
    } else if !client_was_served {
        Verdict::NoAnswerYet
    } else {
        Verdict::Available
    }
}

/// Choice: the highest latency is 0 until a request is served.
fn late_after(events: &[Event]) -> u64 {
    let latencies = events.iter().filter(|e| e.kind == Kind::Served).map(|e| e.time - e.arrived);
    SECOND.max(3 * latencies.max().unwrap_or(0))
}

fn late_arrivals(events: &[Event], ends: &[Event], now: u64) -> impl Iterator<Item = u64> {
    let limit = late_after(ends);
    let ended: BTreeSet<usize> = ends.iter().map(|e| e.request).collect();
    let is_late =
        move |e: &&Event| e.kind == Kind::Arrived && e.time + limit < now && !ended.contains(&e.request);
    events.iter().filter(is_late).map(|e| e.time)
}

/// Outages do not overlap, so if any explains a failure, the last to begin before it does.
fn is_explained(failure: &Event, outages: &[Wait]) -> bool {
    let begun = &outages[..outages.partition_point(|o| o.turns.start < failure.turn)];
    begun.last().is_some_and(|o| o.turns.contains(&failure.turn) || failure.arrived < o.to)
}
