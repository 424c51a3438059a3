//! The availability figure: the share of the ended requests that were answered, on each side of the wall.

use netsplit_scenarios::measure::{FaultPeriod, Period, Sample, Selection};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::over_time::{AvailabilityPicture, MOST_BARS, TimeAxis, TimeBar, TimeRow, nines};
use super::overview::MeasuredRun;
use super::sides::SideOf;
use super::{Measured, named};
use crate::format::grouped;

/// One row per side that has clients, and per run. Requests in flight count neither way.
pub(super) fn availability(
    axis: &TimeAxis,
    runs: &[Measured<'_>],
    measured: &[MeasuredRun<'_>],
    sides: &[SideOf],
) -> AvailabilityPicture {
    let mut rows = Vec::new();
    for side in sides.iter().filter(|side| side.members.iter().any(|id| id.is_client())) {
        rows.extend(runs.iter().zip(measured).map(|(one, measured)| row(axis, one.run, measured, side)));
    }
    let nines = measured.iter().map(|run| named(run.name, &nines(run.whole.answered(), run.whole.ended())));
    AvailabilityPicture { rows, nines: nines.collect() }
}

fn row(axis: &TimeAxis, run: &dyn Run, measured: &MeasuredRun<'_>, side: &SideOf) -> TimeRow {
    let selection = Selection::new(None, Some(side.members.clone()));
    let samples = measured.measurements.series(&selection, MOST_BARS as usize);
    let name = match measured.name {
        "" => side.name.clone(),
        name => [name, " · ", &side.name].concat(),
    };
    let bars = samples.iter().filter_map(|sample| bar(axis, sample)).collect();
    TimeRow { name, bars, note: note(run, measured, &selection) }
}

fn bar(axis: &TimeAxis, sample: &Sample) -> Option<TimeBar> {
    let summary = &sample.summary;
    let part = |count: u64| 1_000.0 * count as f64 / summary.asked() as f64;
    (summary.asked() > 0).then(|| TimeBar {
        from_x: axis.window.x(sample.from).min(1_000.0),
        to_x: axis.window.x(sample.from + summary.span).min(1_000.0),
        answered: part(summary.answered()),
        lost: part(summary.failed()),
        waiting: part(summary.in_flight),
    })
}

/// `39 of 40 answered; 7 of 8 while the wall was up; 2 in flight`.
fn note(run: &dyn Run, measured: &MeasuredRun<'_>, selection: &Selection) -> String {
    let is_wall = |fault: &FaultPeriod| {
        run.fault_schedule()
            .get(fault.entry)
            .is_some_and(|entry| matches!(entry.what, Intervention::SetWall(..)))
    };
    let whole = measured.measurements.summary(selection, Period::Whole);
    let walled = measured.measurements.during_any(selection, is_wall);
    let (answered, all) = (grouped(whole.answered()), grouped(whole.ended()));
    let ended = match walled.ended() {
        0 => say!("{answered} of {all} answered", answered, all),
        all_then => say!(
            "{answered} of {all} answered; {then} of {all_then} while the wall was up",
            answered,
            all,
            then = grouped(walled.answered()),
            all_then = grouped(all_then)
        ),
    };
    match whole.in_flight {
        0 => ended,
        count => [ended, say!("{count} in flight", count = grouped(count))].join("; "),
    }
}
