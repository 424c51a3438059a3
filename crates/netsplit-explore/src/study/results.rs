//! The results of a study. Every point has all measures, so choosing another one needs no new runs.

use netsplit_scenarios::measure::grid::{Cell, Estimate, Grid};
use netsplit_scenarios::measure::{Measure, Summary, Unit};
use netsplit_words::say;

use super::{Axis, BadStudy, Plan, Sample};

/// The results of the runs that have ended.
#[derive(Clone, Debug)]
pub struct Results {
    points: Vec<Point>,
    runs: u64,
}

#[derive(Clone, Debug, Default)]
struct Point {
    /// The requests of all its runs.
    pooled: Summary,
    /// Its runs, without their summaries.
    samples: Vec<Sample>,
    invalid: Option<BadStudy>,
}

impl Results {
    /// No results yet.
    pub fn new(plan: &Plan) -> Self {
        Self { points: vec![Point::default(); plan.points()], runs: 0 }
    }

    /// Adds one run of a point.
    pub fn add(&mut self, point: usize, result: Result<Sample, BadStudy>) {
        let Some(point) = self.points.get_mut(point) else { return };
        self.runs += 1;
        match result {
            Ok(mut sample) => {
                point.pooled.merge(&std::mem::take(&mut sample.summary));
                point.samples.push(sample);
            }
            Err(error) => point.invalid = Some(error),
        }
    }

    /// The number of runs that were added.
    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// Whether a run has violated a property of the protocol.
    pub fn has_violation(&self) -> bool {
        self.points.iter().flat_map(|point| &point.samples).any(|sample| sample.violated)
    }

    /// Whether a run has stopped before its end.
    pub fn has_livelock(&self) -> bool {
        self.points.iter().flat_map(|point| &point.samples).any(|sample| sample.livelock)
    }

    /// One measure at all points.
    pub fn grid(&self, plan: &Plan, measure: Measure) -> Grid {
        let cells = self.points.iter().map(|point| point.cell(measure)).collect();
        Grid { measure, x: plan.x.for_grid(), y: plan.y.as_ref().map(Axis::for_grid), cells }
    }
}

impl Point {
    fn cell(&self, measure: Measure) -> Cell {
        match &self.invalid {
            Some(error) => Cell::Invalid(error.to_string()),
            None => self.estimate(measure).map_or(Cell::Pending, Cell::Measured),
        }
    }

    fn estimate(&self, measure: Measure) -> Option<Estimate> {
        let first_seed = self.samples.iter().map(|sample| sample.seed).min()?;
        let index = Measure::ALL.iter().position(|other| *other == measure)?;
        let [values, stricts] = [0, 1].map(|which| self.ranked(index, which));
        let median = |ranked: &[(f64, u64)]| ranked.get(ranked.len() / 2).copied();
        let (value, strict) = if measure.is_of_summary() {
            (measure.of_summary(&self.pooled), measure.strict_of_summary(&self.pooled))
        } else if has_range(measure) {
            (median(&values).map(|run| run.0), median(&stricts).map(|run| run.0))
        } else {
            let sum = values.iter().map(|run| run.0).reduce(|sum, value| sum + value);
            let share = sum.map(|sum| sum / values.len() as f64);
            (share, share)
        };
        let range = values.first().zip(values.last()).map(|(low, high)| (low.0, high.0));
        Some(Estimate {
            value,
            strict,
            range: range.filter(|_| has_range(measure)),
            failed: self.pooled.failed_share(),
            seed: median(&values).map_or(first_seed, |run| run.1),
            warnings: self.warnings(),
        })
    }

    /// The values that the runs have for one measure, ascending, each with its seed.
    fn ranked(&self, measure: usize, which: usize) -> Vec<(f64, u64)> {
        let of = |sample: &Sample| Some((sample.values.get(measure)?[which]?, sample.seed));
        let mut ranked = Vec::from_iter(self.samples.iter().filter_map(of));
        ranked.sort_by(|one, other| one.0.total_cmp(&other.0).then(one.1.cmp(&other.1)));
        ranked
    }

    fn warnings(&self) -> Vec<&'static str> {
        let any = |has: fn(&Sample) -> bool| self.samples.iter().any(has);
        let all = [
            (any(|run| run.violated), say!("a run violated a property of the protocol")),
            (any(|run| run.livelock), say!("a run stopped in a livelock")),
            (
                any(|run| run.load_stopped),
                say!("the load stopped at the protocol's limit of requests; nothing later is measured"),
            ),
            (self.pooled.asked() == 0, say!("no request was measured; set a rate, or lengthen the runs")),
        ];
        all.into_iter().filter(|(applies, _)| *applies).map(|(_, warning)| warning).collect()
    }
}

/// Whether a point's value is the median of its runs, which has a range. Latencies and rates are instead those of
/// all requests together, and `recovered` is the share of the runs.
pub fn has_range(measure: Measure) -> bool {
    !measure.is_of_summary() && measure.name() != "recovered"
}

/// The name of a measure's column, which ends in its unit: `p99_s`.
pub fn column(measure: Measure) -> String {
    let unit = match measure.unit() {
        Unit::Seconds => "s",
        Unit::PerSecond => "per_s",
        Unit::Share => "share",
        _ => "count",
    };
    format!("{}_{unit}", measure.name())
}
