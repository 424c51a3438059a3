//! The little that a verdict knows about faults. They tell an outage from the start-up, and a
//! failure that still stands from one that is out of date.

use super::Outage;
use crate::fault::{self, Fault, FaultKind};
use crate::run::Run;
use crate::time::SimTime;

/// Enough for a first election with etcd's timeouts of 1 to 2 s.
const START_UP: SimTime = SimTime::from_millis(3_000);

/// What is known besides the requests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Circumstances {
    /// The time up to which the requests are known.
    pub now: SimTime,
    /// The time of the first fault or order.
    pub disturbed: Option<SimTime>,
    /// When the last fault or order ended, if all faults have.
    pub healed: Option<SimTime>,
    /// When a server last became the cluster's leader.
    pub elected: Option<SimTime>,
    /// The end of a warm-up that the document sets.
    pub warm_up: Option<SimTime>,
}

impl Circumstances {
    /// Those of a run at its cursor.
    pub fn of(run: &dyn Run) -> Self {
        Self::after(run, run.applied(), run.now())
    }

    /// Those at a time by which this many entries of the fault schedule have been applied.
    pub(super) fn after(run: &dyn Run, entries: usize, now: SimTime) -> Self {
        let mut faults = fault::within(run, entries);
        faults.retain(|fault| fault.kind.is_measured() && !is_set_up(fault));
        let first_order = run.fault_schedule()[..entries].iter().find(|it| it.what.is_order());
        let starts = [faults.first().map(|fault| fault.start.at), first_order.map(|order| order.at)];
        let ends = faults.iter().map(|fault| fault.end.map_or(SimTime::MAX, |end| end.at));
        let orders = run.operator().orders();
        let ended_orders = orders.iter().filter(|it| !it.state.is_open()).map(|it| it.since.time);
        let last_end = ends.chain(ended_orders).max();
        Self {
            now,
            disturbed: starts.into_iter().flatten().min(),
            healed: last_end.filter(|end| *end < SimTime::MAX),
            elected: last_election(run, now),
            warm_up: run.extension().warm_up,
        }
    }

    pub(super) fn is_start_up(&self, outage: &Outage) -> bool {
        self.disturbed.is_none_or(|at| outage.to < at)
            && (outage.is_first_wait && outage.to <= START_UP || Some(outage.to) <= self.warm_up)
    }
}

fn last_election(run: &dyn Run, now: SimTime) -> Option<SimTime> {
    let facts = Some(run.facts()).filter(|facts| facts.has_cluster_leader())?;
    let elected = |id| run.roles(id).iter().rfind(|(since, role)| since.time < now && facts.is_leader(*role));
    run.topology().servers().filter_map(elected).map(|(since, _)| since.time).max()
}

/// Links and disks that are changed at time zero, and stay so during the start-up, are part of the system.
fn is_set_up(fault: &Fault<'_>) -> bool {
    fault.start.at == SimTime::ZERO
        && fault.end.is_none_or(|end| end.at > START_UP)
        && matches!(fault.kind, FaultKind::Link(_) | FaultKind::Links(_) | FaultKind::Disk(_))
}
