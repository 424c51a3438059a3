//! Measures over time, for charts.

use netsplit_sim::run::Run;
use netsplit_sim::telemetry::Telemetry;
use netsplit_sim::time::{SimDuration, SimTime};

use super::{Selection, Summary};

/// The requests of one stretch of time, which lasts for the summary's span.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sample {
    /// Its start.
    pub from: SimTime,
    /// Its requests. [`series()`] leaves out those in flight.
    pub summary: Summary,
}

/// The known part of a run, also beyond the cursor, in at most `most` stretches of one length. The last may be
/// shorter.
pub fn series(run: &dyn Run, selection: &Selection, most: usize) -> Vec<Sample> {
    let (end, telemetry) = run.known_telemetry();
    samples(&telemetry, end, selection, most)
}

pub(super) fn samples(
    telemetry: &Telemetry,
    end: SimTime,
    selection: &Selection,
    most: usize,
) -> Vec<Sample> {
    let mut width = telemetry.width().0;
    while end.0.div_ceil(width) > most.max(1) as u64 {
        width *= 2;
    }
    let sample = |index: u64| {
        let from = SimTime(index * width);
        let mut summary = Summary::default();
        summary.span = end.since(from).min(SimDuration(width));
        Sample { from, summary }
    };
    let mut samples = Vec::from_iter((0..end.0.div_ceil(width)).map(sample));
    for interval in telemetry.intervals() {
        if let Some(sample) = samples.get_mut((interval.start.0 / width) as usize) {
            selection.add(interval, &mut sample.summary);
        }
    }
    samples
}
