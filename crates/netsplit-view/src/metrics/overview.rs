//! All figures of the Metrics panel that describe a run up to its cursor. Their numbers of requests come from
//! `netsplit_scenarios::measure`, so they equal those of the Answers panel and need no history.

use netsplit_scenarios::assessment::Coverage;
use netsplit_scenarios::measure::{Measurements, Period, Selection, Summary, answered_and_failed};
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::cost::{self, CostPicture, Sent, Spent};
use super::latency::LatencyPicture;
use super::over_time::{AvailabilityPicture, TimeAxis};
use super::staleness::StalenessPicture;
use super::{Measured, availability, distribution, named, sides};
use crate::format;

/// The figures for one run, or for two on a shared clock. Those that cannot be measured yet are `None`.
#[derive(Clone, Debug, PartialEq)]
pub struct Overview {
    /// The elapsed time and its walls.
    pub axis: TimeAxis,
    /// Sentences on what the figures leave out.
    pub notes: Vec<String>,
    /// Why there is no figure of latency or availability, if there is none.
    pub no_requests: &'static str,
    /// How long the answered requests took.
    pub latency: Option<LatencyPicture>,
    /// The share of requests answered, by side of the wall.
    pub availability: Option<AvailabilityPicture>,
    /// How stale reads were.
    pub staleness: Option<StalenessPicture>,
    /// Messages and bytes per answered request.
    pub cost: Option<CostPicture>,
}

/// A run with its measurements.
pub(super) struct MeasuredRun<'a> {
    pub(super) name: &'a str,
    pub(super) measurements: Measurements,
    /// All its requests after the warm-up.
    pub(super) whole: Summary,
}

/// The figures of the first run and, optionally, a second one. Walls and their sides come from the first run.
pub fn overview(first: Measured<'_>, second: Option<Measured<'_>>) -> Overview {
    let runs: Vec<Measured<'_>> = [first].into_iter().chain(second).collect();
    let measured: Vec<MeasuredRun<'_>> = runs.iter().copied().map(measure).collect();
    let axis = TimeAxis::of(first.run);
    let has_requests = measured.iter().any(|run| run.whole.asked() > 0);
    let is_warming = measured.iter().any(|run| run.measurements.start() > first.run.now());
    Overview {
        notes: runs.iter().zip(&measured).flat_map(|(run, measured)| notes(*run, measured)).collect(),
        no_requests: if is_warming {
            say!("The warm-up is not over yet.")
        } else {
            say!("No client has sent a request yet.")
        },
        latency: has_requests.then(|| distribution::latency(&measured)).flatten(),
        availability: has_requests
            .then(|| availability::availability(&axis, &runs, &measured, &sides::sides(first.run))),
        staleness: super::stale(&axis, &runs, Coverage::history),
        cost: spent(&runs),
        axis,
    }
}

fn measure(one: Measured<'_>) -> MeasuredRun<'_> {
    let measurements = Measurements::of(one.run);
    let whole = measurements.summary(&Selection::default(), Period::Whole);
    MeasuredRun { name: one.name, measurements, whole }
}

fn notes(one: Measured<'_>, measured: &MeasuredRun<'_>) -> Vec<String> {
    let (start, coverage) = (measured.measurements.start(), Coverage::of(one.run));
    let warm_up = (start > SimTime::ZERO)
        .then(|| say!("Latency and availability leave out the warm-up, which ends at {start}.", start));
    let stopped = measured.measurements.load_stopped().map(|time| {
        say!(
            "The load stopped at {time}, at this protocol's limit of requests. Nothing later is measured.",
            time
        )
    });
    let staleness = coverage.is_partial.then(|| {
        let (count, time) = (format::grouped(coverage.rows.len() as u64), coverage.end.time);
        say!("Staleness covers the first {count} operations, up to {time}.", count, time)
    });
    [warm_up, stopped, staleness].into_iter().flatten().map(|note| named(one.name, &note)).collect()
}

/// Traffic is counted from time zero, so the answers must include those of the warm-up.
fn spent(runs: &[Measured<'_>]) -> Option<CostPicture> {
    let sent: Vec<Vec<Sent>> = runs.iter().map(|one| super::sent(one.run)).collect();
    let spent = runs.iter().zip(&sent).map(|(one, sent)| Spent {
        name: one.name,
        sent,
        answered: answered_and_failed(one.run).0,
    });
    cost::cost(&spent.collect::<Vec<_>>())
}
