//! The list of a run's requests, taken from outside: they enter and leave `Run::requests_in_flight`.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::conditions::Condition;
use netsplit_sim::fault::{self, FaultKind};
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::telemetry::{Group, InFlight};
use netsplit_sim::time::SimTime;

use super::oracle::{At, Facts, Request, StreamId};

pub(super) fn stream_id(group: Group) -> StreamId {
    (group.client.index(), group.is_read, group.route)
}

/// Replays a run up to its cursor.
pub(super) fn requests(run: &mut dyn Run) -> Vec<Request> {
    let (end, last) = (run.now(), run.step());
    run.seek_step(Step(0)).unwrap();
    let mut list = List::default();
    while run.step() < last {
        run.step_forward().unwrap();
        if run.event(run.step()).unwrap().kind.node().is_none_or(NodeId::is_client) {
            list.update(run);
        }
    }
    run.seek(end).unwrap();
    list.update(run);
    for (position, _) in list.open.into_values().flatten().filter(|(_, is_overdue)| *is_overdue) {
        list.all[position].end = Some((At { order: u64::MAX, time: end.0 }, false));
    }
    list.all
}

#[derive(Default)]
struct List {
    all: Vec<Request>,
    /// By stream and arrival: the position in `all`, and whether it has timed out in its client's queue.
    open: BTreeMap<(StreamId, u64), Vec<(usize, bool)>>,
    /// The requests in flight at the last update.
    in_flight: Vec<InFlight>,
}

impl List {
    fn update(&mut self, run: &dyn Run) {
        let at = At { order: run.step().0, time: run.now().0 };
        let before = std::mem::replace(&mut self.in_flight, run.requests_in_flight());
        let changed = changed_arrivals(&before, &self.in_flight);
        let affected = before.iter().filter(|request| changed.contains(&request.arrived));
        let mut gone = BTreeMap::from_iter(affected.filter_map(|it| self.open.remove_entry(&key_of(it))));
        // Of requests that arrive together, the first is the first to end.
        for request in self.in_flight.iter().rev().filter(|request| changed.contains(&request.arrived)) {
            let key = key_of(request);
            let known = gone.get_mut(&key).and_then(Vec::pop).map(|(position, _)| position);
            let position = known.unwrap_or_else(|| {
                self.all.push(Request { stream: key.0, arrival: at, end: None });
                self.all.len() - 1
            });
            self.open.entry(key).or_default().insert(0, (position, request.is_overdue));
        }
        for (position, is_overdue) in gone.into_values().flatten() {
            self.all[position].end = Some((at, !is_overdue && was_answered(run)));
        }
    }
}

fn key_of(request: &InFlight) -> (StreamId, u64) {
    (stream_id(request.group), request.arrived.0)
}

/// The arrival times of the requests between the common start and the common end of two lists. An event changes one
/// request among hundreds, and the others need not be looked up.
fn changed_arrivals(before: &[InFlight], after: &[InFlight]) -> BTreeSet<SimTime> {
    let start = before.iter().zip(after).take_while(|(old, new)| old == new).count();
    let (before, after) = (&before[start..], &after[start..]);
    let end = before.iter().rev().zip(after.iter().rev()).take_while(|(old, new)| old == new).count();
    before[..before.len() - end].iter().chain(&after[..after.len() - end]).map(|it| it.arrived).collect()
}

/// Whether the attempt that has just ended was answered.
fn was_answered(run: &dyn Run) -> bool {
    let ended = run.history().iter().rev().find_map(|row| {
        let (_, outcome) = row.returned.as_ref().filter(|(moment, _)| moment.step == run.step())?;
        Some(!outcome.is_failure(row.operation.function))
    });
    ended.expect("a request ends with an attempt")
}

pub(super) fn facts(run: &dyn Run) -> Facts {
    let mut faults = fault::so_far(run);
    faults.retain(|fault| match fault.kind {
        FaultKind::Wall(_) | FaultKind::Crash(_) | FaultKind::Pause(_) => true,
        FaultKind::Drift(_) => false,
        _ => fault.start.at.0 > 0 || fault.end.is_some_and(|end| end.at.0 <= 3_000_000_000),
    });
    let entries = &run.fault_schedule()[..run.applied()];
    let orders = entries.iter().filter(|entry| entry.what.is_order()).map(|entry| entry.at.0);
    let ends: Option<Vec<u64>> = faults.iter().map(|fault| fault.end.map(|end| end.at.0)).collect();
    let given = run.operator().orders();
    let ends_of_orders = given.iter().filter(|it| !it.state.is_open()).map(|it| it.since.time.0);
    let service_times = entries.iter().filter_map(|entry| match entry.what.condition()? {
        Condition::Capacity(it) if entry.at.0 == 0 => {
            (0..=u8::MAX).map(|kind| it.time_of(kind).median().0).max()
        }
        _ => None,
    });
    Facts {
        now: run.now().0,
        first_fault_or_order: faults.iter().map(|fault| fault.start.at.0).chain(orders).min(),
        disturbed: first_disturbance(run),
        last_election: last_election(run),
        all_faults_ended_at: ends.and_then(|ends| ends.into_iter().chain(ends_of_orders).max()),
        warm_up: run.extension().warm_up.map(|end| end.0),
        service_time: service_times.max().unwrap_or_default(),
    }
}

fn first_disturbance(run: &dyn Run) -> Option<u64> {
    use Intervention::{Crash, Order, Pause, Request, SetWall};
    run.fault_schedule()[..run.applied()].iter().enumerate().find_map(|(index, entry)| {
        let is_set_up =
            entry.at.0 == 0 && !matches!(entry.what, SetWall(..) | Crash(..) | Pause(_) | Order(..));
        let applied = run.outcome(index).filter(|applied| applied.refused.is_none())?;
        (!is_set_up && !matches!(entry.what, Request { .. })).then_some(applied.moment.step.0)
    })
}

fn last_election(run: &dyn Run) -> Option<u64> {
    let facts = run.facts();
    let changes = run.topology().servers().flat_map(|id| run.roles(id));
    let elections = changes.filter(|(_, role)| facts.has_cluster_leader() && facts.is_leader(*role));
    elections.map(|(moment, _)| moment.time.0).filter(|time| *time < run.now().0).max()
}
