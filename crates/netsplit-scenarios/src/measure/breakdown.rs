//! Further ways to divide the requests up to the cursor. Unlike [`Period::Whole`](super::Period::Whole), they
//! include the warm-up.

use std::ops::Range;

use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use super::series::samples;
use super::{FaultPeriod, Measurements, NEVER, Sample, Selection, Summary};

/// The numbers of requests that have been answered and that have failed since time zero. This merges no
/// latencies, so it is cheap enough for every frame.
pub fn answered_and_failed(run: &dyn Run) -> (u64, u64) {
    let telemetry = run.telemetry();
    let groups = telemetry.intervals().flat_map(|interval| &interval.groups);
    groups
        .fold((0, 0), |(answered, failed), (_, counts)| (answered + counts.answers, failed + counts.failures))
}

impl Measurements {
    /// The selected requests while any of the faults that `is_meant` accepts lasted.
    pub fn during_any(&self, selection: &Selection, is_meant: impl Fn(&FaultPeriod) -> bool) -> Summary {
        let mut ranges: Vec<Range<SimTime>> = Vec::new();
        for fault in self.faults.iter().filter(|fault| is_meant(fault)) {
            // Faults may overlap, but ranges must not.
            let from = ranges.last().map_or(fault.from, |last| last.end.max(fault.from));
            ranges.push(from..fault.to.unwrap_or(NEVER).max(from));
        }
        self.summary_of(selection, &ranges)
    }

    /// Like [`series`](super::series()), but only up to the cursor, and with the requests in flight.
    pub fn series(&self, selection: &Selection, most: usize) -> Vec<Sample> {
        let mut all = samples(&self.telemetry, self.now, selection, most);
        for request in self.in_flight.iter().filter(|request| selection.has(request.group)) {
            let at = self.telemetry.belongs_at(request.arrived);
            let begun = all.partition_point(|sample| sample.from <= at);
            if let Some(Sample { summary, .. }) = all[..begun].last_mut() {
                *if request.is_overdue { &mut summary.timed_out } else { &mut summary.in_flight } += 1;
            }
        }
        all
    }
}
