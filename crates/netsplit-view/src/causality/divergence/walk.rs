//! Iterates over two runs in lockstep, instant by instant.

use netsplit_sim::event::{Event, EventKind};
use netsplit_sim::id::Step;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use crate::causality::events_by_time;

/// An instant at which two runs diverge.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Instant {
    pub(super) time: SimTime,
    /// The first event that the second run lacks.
    pub(super) here: Option<Event>,
    /// The first event that the first run lacks.
    pub(super) there: Option<Event>,
}

/// Two runs and the current position in each.
pub(super) struct Walk<'a> {
    one: Side<'a>,
    other: Side<'a>,
    /// Only events before this time are compared.
    pub(super) before: SimTime,
    /// Whether an evicted range was skipped.
    pub(super) forgot: bool,
}

/// A run and its next step.
#[derive(Clone, Copy)]
struct Side<'a> {
    run: &'a dyn Run,
    next: u64,
    known: u64,
}

impl<'a> Walk<'a> {
    pub(super) fn new(one: &'a dyn Run, other: &'a dyn Run, since: SimTime, until: SimTime) -> Self {
        let side =
            |run| Side { run, next: events_by_time::first_at(run, since).0, known: run.known().step.0 };
        let (one, other) = (side(one), side(other));
        // If the end of a run was evicted, the comparison stops there.
        let end = [one.forgotten_end(), other.forgotten_end()].into_iter().flatten().min();
        let before = SimTime(until.0.saturating_add(1));
        Self { one, other, before: end.map_or(before, |end| before.min(end)), forgot: end.is_some() }
    }

    /// The first instant at which the runs differ.
    pub(super) fn parting(&mut self) -> Option<Instant> {
        loop {
            let (here, there) = (self.one.peek(), self.other.peek());
            if here.is_some_and(|seen| seen.hole) || there.is_some_and(|seen| seen.hole) {
                self.leap(here, there);
                continue;
            }
            let (here, there) = (here.map(|seen| seen.event), there.map(|seen| seen.event));
            let (Some(one), Some(other)) = (here, there) else {
                let left = here.or(there).filter(|event| event.time < self.before)?;
                return Some(self.instant(left.time));
            };
            if !same(self.one.run, one, self.other.run, other) {
                let time = one.time.min(other.time);
                return (time < self.before).then(|| self.instant(time));
            }
            self.one.next = one.step.0 + 1;
            self.other.next = other.step.0 + 1;
        }
    }

    /// Skips a range that one run evicted, resuming at the same time in both.
    fn leap(&mut self, here: Option<PeekedEvent<'_>>, there: Option<PeekedEvent<'_>>) {
        self.forgot = true;
        let after = |seen: Option<PeekedEvent<'_>>| seen.filter(|seen| seen.hole).map(|seen| seen.event.time);
        let time = after(here).max(after(there)).unwrap_or(SimTime::MAX);
        for side in [&mut self.one, &mut self.other] {
            // Some events of that same instant may have been evicted too.
            side.next = events_by_time::first_after(side.run, time).0.max(side.next);
        }
    }

    /// Finds each run's first event at this instant that the other run lacks.
    fn instant(&self, time: SimTime) -> Instant {
        let (one, other) = (self.one.at(time), self.other.at(time));
        let first_only = |own: &Side<'_>, events: &[Event], side: &Side<'_>, others: &[Event]| {
            let has = |event: &&Event| others.iter().any(|twin| same(own.run, event, side.run, twin));
            events.iter().find(|event| !has(event)).copied()
        };
        Instant {
            time,
            here: first_only(&self.one, &one, &self.other, &other),
            there: first_only(&self.other, &other, &self.one, &one),
        }
    }
}

/// A run's next event, and whether evicted events precede it.
#[derive(Clone, Copy)]
struct PeekedEvent<'a> {
    event: &'a Event,
    hole: bool,
}

impl<'a> Side<'a> {
    /// The time of the last retained event, if later events were evicted. Some of those may have occurred at
    /// that same instant.
    fn forgotten_end(&self) -> Option<SimTime> {
        let pages = self.run.pages();
        let last = pages.iter().rev().find_map(|page| page.last());
        let whole = last.map_or(0, |event| event.step.0) == self.known;
        (!whole).then(|| last.map_or(SimTime::ZERO, |event| event.time))
    }

    /// The next event that is not an intervention.
    fn peek(&self) -> Option<PeekedEvent<'a>> {
        let mut hole = false;
        for step in (self.next..=self.known).map(Step) {
            match self.run.event(step) {
                None => hole = true,
                Some(Event { kind: EventKind::Intervene { .. }, .. }) => {}
                Some(event) => return Some(PeekedEvent { event, hole }),
            }
        }
        None
    }

    /// The remaining events at `time`.
    fn at(&self, time: SimTime) -> Vec<Event> {
        let events = events_by_time::events(self.run, self.next..=self.known);
        let of_this = events.take_while(|event| event.time <= time).filter(|event| event.time == time);
        of_this.filter(|event| !matches!(event.kind, EventKind::Intervene { .. })).copied().collect()
    }
}

/// Returns whether two events are equal except for their step numbers.
pub(super) fn same(one: &dyn Run, here: &Event, other: &dyn Run, there: &Event) -> bool {
    here.time == there.time
        && here.kind == there.kind
        && one.notes(here.step) == other.notes(there.step)
        && one.sent(here.step) == other.sent(there.step)
}
