//! The faults that divide a run into periods for measuring.

use netsplit_sim::fault::{self, Fault, FaultKind};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

/// One fault. A strike of a fault rule is one fault, even if it crashes several servers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultPeriod {
    /// The position in the run's fault schedule of its first entry.
    pub entry: usize,
    /// When it started.
    pub from: SimTime,
    /// When it ended, if it has.
    pub to: Option<SimTime>,
}

impl FaultPeriod {
    /// Whether it has lasted for the whole run, and so is part of the system.
    pub(super) fn is_permanent(&self) -> bool {
        self.from == SimTime::ZERO && self.to.is_none()
    }
}

/// The faults that started up to the cursor.
pub(super) fn faults(run: &dyn Run) -> Vec<FaultPeriod> {
    // Every fault starts an interval, so this is precise enough to say which came first.
    let first_request = run.telemetry().intervals().next().map(|interval| interval.start);
    let mut faults: Vec<FaultPeriod> = Vec::new();
    for Fault { kind, start, end } in fault::so_far(run) {
        let (rule, to) = (run.rule_of(start.entry), end.map(|end| end.at));
        let is_counted = rule.is_some()
            && faults.last().is_some_and(|last| (last.from, run.rule_of(last.entry)) == (start.at, rule));
        // Links that are changed at the start, or for good before the first request, are part of the system.
        let is_early = to.is_none() && first_request.is_some_and(|first| start.at <= first);
        let is_set_up = (start.at == SimTime::ZERO || is_early)
            && matches!(kind, FaultKind::Link(_) | FaultKind::Links(_));
        if kind.is_measured() && to != Some(start.at) && !is_counted && !is_set_up {
            faults.push(FaultPeriod { entry: start.entry, from: start.at, to });
        }
    }
    faults
}
