//! The metrics of a run, computed from its whole history.

use netsplit_scenarios::registry::judge;

use crate::metrics::asked::{self, Fate, ObservedOperation};
use crate::metrics::cost::{self, CostPicture, Sent, Spent};
use crate::metrics::latency::{self, LatencyPicture};
use crate::metrics::over_time::{self, AvailabilityPicture, ThroughputPicture, TimeAxis};
use crate::metrics::staleness::StalenessPicture;
use crate::metrics::{Measured, Series, sent, sides, stale};

/// The metrics of a run at its cursor, or of two runs on a shared clock. Metrics that cannot be measured yet
/// are `None`.
#[derive(Clone, Debug, PartialEq)]
pub struct Metrics {
    /// The names of the two runs; empty for a single run.
    pub names: Vec<String>,
    /// The elapsed time and its walls.
    pub axis: TimeAxis,
    /// How long operations took.
    pub latency: Option<LatencyPicture>,
    /// Responses per second.
    pub throughput: Option<ThroughputPicture>,
    /// The fraction of operations answered, by side of the wall.
    pub availability: Option<AvailabilityPicture>,
    /// How stale reads were.
    pub staleness: Option<StalenessPicture>,
    /// Messages and bytes per answered operation.
    pub cost: Option<CostPicture>,
}

/// The metrics of the first run and, optionally, a second one. Walls and their sides come from the first run.
#[deprecated(
    note = "counts attempts and needs the whole history; `netsplit_scenarios::measure` does neither"
)]
pub fn metrics(first: Measured<'_>, second: Option<Measured<'_>>) -> Metrics {
    let runs: Vec<Measured<'_>> = [first].into_iter().chain(second).collect();
    let asked: Vec<Vec<ObservedOperation>> = runs.iter().map(|one| asked::asked(one.run)).collect();
    let series: Vec<Series<'_>> =
        runs.iter().zip(&asked).map(|(one, asked)| Series { name: one.name, asked }).collect();
    let axis = TimeAxis::of(first.run);
    Metrics {
        names: runs.iter().map(|one| one.name.to_owned()).filter(|name| !name.is_empty()).collect(),
        latency: latency::latency(&series),
        throughput: over_time::throughput(&axis, &series),
        availability: over_time::availability(&axis, &series, &sides::sides(first.run)),
        staleness: stale(&axis, &runs, |run| judge::history(run, run.step())),
        cost: spent(&series, &runs),
        axis,
    }
}

fn spent(series: &[Series<'_>], runs: &[Measured<'_>]) -> Option<CostPicture> {
    let sent: Vec<Vec<Sent>> = runs.iter().map(|one| sent(one.run)).collect();
    let spent = series.iter().zip(&sent).map(|(one, sent)| Spent {
        name: one.name,
        sent,
        answered: one.asked.iter().filter(|one| one.fate == Fate::Answered).count() as u64,
    });
    cost::cost(&spent.collect::<Vec<_>>())
}

/// The old name of [`ObservedOperation`].
#[deprecated(note = "renamed to `ObservedOperation`")]
pub type Asked = ObservedOperation;
