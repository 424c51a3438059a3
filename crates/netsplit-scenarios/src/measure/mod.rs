//! The one definition of every measure of requests, for the page, sweeps and the terminal.
//! `docs/measuring.md` states them for users.
//!
//! All of them are computed from a run's [`Telemetry`], so they need no history.

pub mod aggregate;
mod breakdown;
pub mod experiment;
mod faults;
pub mod grid;
mod named;
mod outage;
pub mod query;
mod recovery;
mod series;
mod servers;
mod summary;
mod unobserved;
mod unsettled;
mod worst_route;

use std::collections::BTreeSet;
use std::ops::Range;

use netsplit_sim::availability::Availability;
use netsplit_sim::describe::graph::Graph;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_sim::telemetry::{Group, InFlight, Interval, Telemetry};
use netsplit_sim::time::SimTime;
use serde::{Deserialize, Serialize};

pub use breakdown::answered_and_failed;
pub use faults::FaultPeriod;
pub use named::{Measure, Unit, UnknownMeasure};
pub use outage::Outage;
pub use recovery::Recovery;
pub use series::{Sample, series};
pub use servers::ServerLoads;
pub use summary::Summary;
pub use unsettled::SHORTEST_FAULT;

/// A time after every run.
const NEVER: SimTime = SimTime(u64::MAX);

/// Selects requests. The default selects all.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Selection {
    /// `Some(true)` for reads only, `Some(false)` for all other requests.
    pub reads: Option<bool>,
    /// Only the requests of these clients.
    pub clients: Option<BTreeSet<NodeId>>,
    /// Only the requests of this route.
    pub route: Option<u8>,
    /// The servers that measures such as the utilisation are about.
    pub servers: Option<BTreeSet<NodeId>>,
}

impl Selection {
    /// Selects by kind and by client; `None` selects all.
    pub const fn new(reads: Option<bool>, clients: Option<BTreeSet<NodeId>>) -> Self {
        Self { reads, clients, route: None, servers: None }
    }

    /// Only the requests of this route, if one is given.
    pub fn on_route(self, route: Option<u8>) -> Self {
        Self { route, ..self }
    }

    /// The servers of one group, and the requests of its route if it has one. For users, their requests.
    pub fn of_group(graph: &Graph, group: usize) -> Self {
        let members = BTreeSet::from_iter(graph.groups[group].members.iter().copied());
        if members.iter().any(|id| id.is_client()) {
            return Self::new(None, Some(members));
        }
        let route = graph.routes.iter().position(|route| route.group == group).map(|route| route as u8);
        Self { route, servers: Some(members), ..Self::default() }
    }

    fn has(&self, group: Group) -> bool {
        self.reads.is_none_or(|reads| reads == group.is_read)
            && (self.route.is_none() || self.route == group.route)
            && self.clients.as_ref().is_none_or(|clients| clients.contains(&group.client))
    }

    /// The selected requests of one interval.
    fn summary(&self, interval: &Interval) -> Summary {
        let mut summary = Summary::default();
        self.add(interval, &mut summary);
        summary
    }

    fn add(&self, interval: &Interval, summary: &mut Summary) {
        let selected = interval.groups.iter().filter(|(group, _)| self.has(*group));
        selected.for_each(|(_, counts)| summary.add(counts));
    }
}

/// A part of a run. Faults are numbered as in [`Measurements::faults`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Period {
    /// The whole run; with a load, after its warm-up.
    Whole,
    /// The baseline for a fault: the time before it, after the warm-up and outside every other fault and the
    /// recovery from it.
    Before(usize),
    /// While a fault lasted.
    During(usize),
    /// From its end to the next fault.
    After(usize),
    /// Between two times. That is exact for whole seconds in a run of at most four minutes.
    Between(SimTime, SimTime),
}

impl Period {
    fn fault(self) -> Option<usize> {
        match self {
            Self::Whole | Self::Between(..) => None,
            Self::Before(fault) | Self::During(fault) | Self::After(fault) => Some(fault),
        }
    }
}

/// The requests and the servers' load of a run, up to its cursor.
#[derive(Clone, Debug)]
pub struct Measurements {
    telemetry: Telemetry,
    availability: Availability,
    in_flight: Vec<InFlight>,
    faults: Vec<FaultPeriod>,
    loads: ServerLoads,
    /// Those at the ends of the queries' [windows](query::Query::window).
    earlier_loads: Vec<(SimTime, ServerLoads)>,
    /// The end of the warm-up that the scenario asks for.
    warm_up: Option<SimTime>,
    load_start: Option<SimTime>,
    now: SimTime,
}

impl Measurements {
    /// Measures a run at its cursor.
    pub fn of(run: &dyn Run) -> Self {
        let in_flight = run.requests_in_flight();
        Self {
            telemetry: run.telemetry(),
            availability: Availability::with(run, &in_flight),
            in_flight,
            faults: faults::faults(run),
            loads: ServerLoads::of(run),
            earlier_loads: Vec::new(),
            warm_up: run.extension().end_of_warm_up(run.until()),
            load_start: experiment::load_start(run),
            now: run.now(),
        }
    }

    /// Adds the servers' loads at earlier times, of which a run keeps no record.
    #[must_use]
    pub fn with_earlier_loads(self, earlier_loads: Vec<(SimTime, ServerLoads)>) -> Self {
        Self { earlier_loads, ..self }
    }

    /// What each client has seen.
    pub fn availability(&self) -> &Availability {
        &self.availability
    }

    /// The requests that have not ended.
    pub fn in_flight(&self) -> &[InFlight] {
        &self.in_flight
    }

    /// The faults that have started, in order.
    pub fn faults(&self) -> &[FaultPeriod] {
        &self.faults
    }

    /// When the load stopped at the protocol's limit, if it has. Nothing later is measured.
    pub fn load_stopped(&self) -> Option<SimTime> {
        self.telemetry.load_stopped()
    }

    /// Where [`Period::Whole`] begins: at the end of the warm-up, or at zero if the scenario asks for none.
    pub fn start(&self) -> SimTime {
        self.warm_up.map_or(SimTime::ZERO, |_| self.end_of_warm_up())
    }

    /// The warm-up lasts at least until the first answer, which excludes the first election. It never hides a
    /// fault, nor a system that does not answer at all.
    fn end_of_warm_up(&self) -> SimTime {
        let first_fault = self.faults.first().map_or(NEVER, |fault| fault.from);
        let ends = [self.telemetry.first_answer(), self.warm_up].into_iter().flatten();
        ends.filter(|end| *end < first_fault).max().unwrap_or_default()
    }

    /// The end of the measured time.
    fn end(&self) -> SimTime {
        self.load_stopped().unwrap_or(self.now)
    }

    /// The selected requests of a period.
    pub fn summary(&self, selection: &Selection, period: Period) -> Summary {
        let fault = |index: usize| self.faults.get(index);
        let range = match period {
            Period::Whole => Some(self.start()..NEVER),
            Period::Between(from, to) => Some(from..to),
            Period::Before(index) => return self.baseline(selection, index),
            Period::During(index) => fault(index).map(|fault| fault.from..fault.to.unwrap_or(NEVER)),
            Period::After(index) => fault(index).and_then(|it| it.to).map(|to| to..self.next_fault(to)),
        };
        self.summary_of(selection, range.as_slice())
    }

    /// The start of the first fault at or after this time.
    fn next_fault(&self, time: SimTime) -> SimTime {
        self.faults
            .get(self.faults.partition_point(|fault| fault.from < time))
            .map_or(NEVER, |next| next.from)
    }

    fn baseline(&self, selection: &Selection, fault: usize) -> Summary {
        let until = self.faults.get(fault).map_or(NEVER, |fault| fault.from);
        let normal = self.normal(selection);
        let (mut ranges, mut from) = (Vec::new(), self.end_of_warm_up());
        for earlier in self.faults.iter().take_while(|earlier| earlier.from < until) {
            ranges.push(from..earlier.from);
            let recovered =
                earlier.to.map_or(NEVER, |to| match self.recovery_to(&normal, selection, earlier) {
                    Recovery::After(time) if time.0 == 0 => to,
                    Recovery::After(time) => self.telemetry.end_of(SimTime((to + time).0 - 1)),
                    _ => self.next_fault(to),
                });
            from = from.max(recovered);
        }
        ranges.push(from..until);
        let clean = self.summary_of(selection, &ranges);
        // A run of a few hand-made requests may have none but its first.
        if clean.asked() == 0 && self.warm_up.is_none() { normal } else { clean }
    }

    /// The requests before the first fault, which show what is normal.
    fn normal(&self, selection: &Selection) -> Summary {
        let first_fault = self.faults.first().map_or(NEVER, |fault| fault.from);
        let warm = self.summary_of(selection, &[self.end_of_warm_up()..first_fault]);
        if warm.asked() > 0 { warm } else { self.summary_of(selection, &[SimTime::ZERO..first_fault]) }
    }

    /// `ranges` are disjoint, and begin and end with intervals.
    fn summary_of(&self, selection: &Selection, ranges: &[Range<SimTime>]) -> Summary {
        let stopped = self.load_stopped().unwrap_or(NEVER);
        let has = |time: SimTime| time < stopped && ranges.iter().any(|range| range.contains(&time));
        let mut summary = Summary::default();
        for interval in self.telemetry.intervals().filter(|interval| has(interval.start)) {
            selection.add(interval, &mut summary);
        }
        let stalled = self.stalled_streams();
        let in_flight = self.in_flight.iter().filter(|request| selection.has(request.group));
        for request in in_flight.filter(|request| has(self.telemetry.belongs_at(request.arrived))) {
            if request.is_overdue {
                summary.timed_out += 1;
            } else {
                summary.in_flight += 1;
                summary.waits.record(self.now.since(request.arrived));
                summary.stalled += u64::from(stalled.contains(&request.group));
            }
        }
        for range in ranges {
            summary.span = summary.span + range.end.min(self.end()).since(range.start);
        }
        summary
    }
}
