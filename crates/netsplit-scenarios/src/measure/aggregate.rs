//! The one way in which the measures of several runs become one number. The order of the runs does not matter.

use std::collections::BTreeMap;

use netsplit_checkers::evidence::{Doubt, Evidence, Judgement};
use netsplit_sim::time::SimTime;

use super::grid::Estimate;
use super::query::{Query, Reading, Value};
use super::{Measure, Outage, Recovery, Summary};

/// The readings of some runs for one query.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Aggregate {
    measures: Vec<Measure>,
    /// By seed.
    runs: BTreeMap<u64, MeasuredRun>,
    /// The requests of all runs together.
    pub pooled: Summary,
    /// The outage and the recovery by seed, if the query asks for them.
    pub disruptions: BTreeMap<u64, (Option<Outage>, Recovery)>,
    /// With those: by when the last request that failed had arrived, for the seeds that have one.
    pub failures_until: BTreeMap<u64, SimTime>,
    /// The earliest time at which the load of a run stopped.
    pub load_stopped: Option<SimTime>,
}

/// The values of one run's measures, and what they rest on.
#[derive(Clone, Debug, PartialEq, Eq)]
struct MeasuredRun {
    values: Vec<Value>,
    sent: u64,
    ended: u64,
    answered: u64,
    has_untested_fault: bool,
    ends_with_untested_fault: bool,
    has_fault_before_load: bool,
    outage_bounds: Option<[u64; 2]>,
}

impl MeasuredRun {
    fn judge(&self, measure: Measure, value: Value, allows: &dyn Fn(f64) -> bool) -> Judgement {
        // A failure is a result for a measure of requests, but says nothing about the load that servers can bear.
        let counted = if measure.is_of_servers() { self.answered } else { self.ended };
        let bounds = self.outage_bounds.filter(|_| measure.is_outage() && value.strict() == value.plain());
        let is_open =
            bounds.is_some_and(|[least, most]| allows(least as f64 / 1e9) != allows(most as f64 / 1e9));
        // The requests before and after a short fault show that no long outage fits between them.
        let is_ruled_out =
            bounds.is_some() && !is_open && !allows(f64::INFINITY) && !self.ends_with_untested_fault;
        let is_violated = !is_open && value.strict().is_some_and(|value| !allows(value));
        Judgement::of(is_violated, Evidence::Requests { sent: self.sent, counted })
            .unless(value.strict().is_none(), Doubt::NothingToMeasure)
            .unless(value.at_worst().map(allows) != value.strict().map(allows), Doubt::StillWaiting)
            .unless(self.has_untested_fault && !is_ruled_out, Doubt::UntestedFault)
            .unless(is_open || self.has_fault_before_load, Doubt::Unobserved)
    }
}

impl Aggregate {
    /// No runs yet.
    pub fn new(query: &Query) -> Self {
        Self {
            measures: query.measures.clone(),
            runs: BTreeMap::new(),
            pooled: Summary::default(),
            disruptions: BTreeMap::new(),
            failures_until: BTreeMap::new(),
            load_stopped: None,
        }
    }

    /// Adds the run with this seed.
    pub fn add(&mut self, seed: u64, reading: Reading) {
        let Reading { values, summary, has_untested_fault, has_fault_before_load, outage_bounds, .. } =
            reading;
        let (sent, ended, answered) = (summary.asked(), summary.ended(), summary.answered());
        self.runs.insert(
            seed,
            MeasuredRun {
                values,
                sent,
                ended,
                answered,
                has_untested_fault,
                ends_with_untested_fault: reading.ends_with_untested_fault,
                has_fault_before_load,
                outage_bounds,
            },
        );
        self.pooled.merge(&summary);
        self.disruptions.extend(reading.disruption.map(|disruption| (seed, disruption)));
        self.failures_until.extend(reading.failures_until.map(|until| (seed, until)));
        self.load_stopped = self.load_stopped.into_iter().chain(reading.load_stopped).min();
    }

    /// The number of runs.
    pub fn runs(&self) -> u64 {
        self.runs.len() as u64
    }

    /// Each seed with its value, in the order of the seeds. Empty unless the query has this measure.
    pub fn values(&self, measure: Measure) -> impl Iterator<Item = (u64, Value)> {
        let index = self.measures.iter().position(|other| *other == measure);
        self.runs.iter().filter_map(move |(seed, run)| Some((*seed, *run.values.get(index?)?)))
    }

    /// Each seed with its strict value, and whether that keeps to a limit.
    pub fn judge(
        &self,
        measure: Measure,
        allows: &dyn Fn(f64) -> bool,
    ) -> Vec<(u64, Option<f64>, Judgement)> {
        let judged = |(seed, value): (u64, Value)| {
            (seed, value.strict(), self.runs[&seed].judge(measure, value, allows))
        };
        self.values(measure).map(judged).collect()
    }

    /// Why some run could not pass even the most generous limit.
    pub fn doubt(&self, measure: Measure) -> Option<Doubt> {
        Judgement::of_all(self.judge(measure, &|_| true).into_iter().map(|(.., judgement)| judgement)).doubt()
    }

    /// A measure over all runs; see [`Measure::is_median`].
    pub fn estimate(&self, measure: Measure) -> Estimate {
        let [values, stricts] = [Value::plain, Value::at_worst].map(|which| self.ranked(measure, which));
        let (value, strict) = if measure.is_of_summary() {
            (measure.of_summary(&self.pooled), measure.strict_of_summary(&self.pooled.at_worst()))
        } else if measure.is_median() {
            (median(&values).map(|run| run.0), median(&stricts).map(|run| run.0))
        } else {
            let sum = values.iter().map(|run| run.0).reduce(|sum, value| sum + value);
            let share = sum.map(|sum| sum / values.len() as f64);
            (share, share)
        };
        let range = values.first().zip(values.last()).map(|(low, high)| (low.0, high.0));
        Estimate {
            value,
            strict,
            range: range.filter(|_| measure.is_median()),
            failed: self.pooled.failed_share(),
            waiting: (self.pooled.stalled > 0)
                .then(|| self.pooled.stalled as f64 / self.pooled.asked() as f64),
            seed: median(&values).map(|run| run.1).or(self.runs.keys().next().copied()).unwrap_or_default(),
            warnings: Vec::new(),
        }
    }

    /// The values that the runs have for one measure, ascending, each with its seed.
    fn ranked(&self, measure: Measure, which: fn(Value) -> Option<f64>) -> Vec<(f64, u64)> {
        let mut ranked =
            Vec::from_iter(self.values(measure).filter_map(|(seed, value)| Some((which(value)?, seed))));
        ranked.sort_by(|one, other| one.0.total_cmp(&other.0));
        ranked
    }
}

/// The median of ascending values by nearest rank, like every percentile: of two in the middle, the lower.
pub fn median<T: Copy>(ascending: &[T]) -> Option<T> {
    ascending.get(ascending.len().checked_sub(1)? / 2).copied()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn estimate(name: &str, values: &[Option<f64>]) -> Estimate {
        let measure = name.parse().unwrap();
        let mut all = Aggregate::new(&Query::whole(&[measure]));
        for (seed, value) in (0..).zip(values) {
            let reading = Reading { values: vec![Value::new(*value, *value)], ..Reading::default() };
            all.add(seed, serde_json::from_str(&serde_json::to_string(&reading).unwrap()).unwrap());
        }
        all.estimate(measure)
    }

    #[test]
    fn the_median_is_the_lower_middle_run_and_infinity_survives_json() {
        let found = estimate("recovery", &[Some(3.0), Some(f64::INFINITY), Some(2.0), None, Some(1.0)]);
        assert_eq!((found.value, found.seed, found.range), (Some(2.0), 2, Some((1.0, f64::INFINITY))));
    }

    #[test]
    fn recovered_is_the_share_of_the_runs_that_could_be_judged() {
        assert_eq!(estimate("recovered", &[Some(1.0), None, Some(0.0)]).value, Some(0.5));
    }
}
