//! Measures one run, or many seeds on all cores.

use anyhow::{Context, Result};
use netsplit_explore::sweep::Seeds;
use netsplit_scenarios::measure::{Measure, Unit};
use netsplit_scenarios::open::open;
use netsplit_scenarios::run_record::RunRecord;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::answers::{Answers, Question, Report};
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use crate::requirement::Requirement;

/// What to measure in each run.
pub(super) struct Plan<'a> {
    pub(super) question: Question,
    /// A question for each row of the table.
    pub(super) cells: Vec<Question>,
    pub(super) requirements: &'a [Requirement],
    pub(super) has_all_measures: bool,
}

/// The combined results of one or more runs.
pub(super) struct Measured {
    pub(super) report: Report,
    /// For each cell and then each measure: the values of the runs, unless their requests can be pooled instead.
    values: Vec<Vec<f64>>,
    /// For each requirement: each seed, with its strict value.
    pub(super) required: Vec<Vec<(u64, Option<f64>)>>,
    pub(super) violated: bool,
}

impl Plan<'_> {
    pub(super) fn measure(&self, seed: u64, run: &dyn Run) -> Measured {
        let answers = Answers::of(run);
        let report = answers.report(&self.cells);
        let mut values = Vec::new();
        for cell in self.cells.iter().filter(|_| self.has_all_measures) {
            let figures = report.figures(cell);
            for measure in Measure::ALL {
                let is_pooled = measure.of_summary(figures.summary()).is_some();
                values.push(if is_pooled {
                    Vec::new()
                } else {
                    Vec::from_iter(answers.value(*measure, cell))
                });
            }
        }
        let strict = |it: &Requirement| vec![(seed, answers.strict_value(it.measure, &self.question))];
        let required = self.requirements.iter().map(strict).collect();
        Measured { report, values, required, violated: !run.violations().is_empty() }
    }

    pub(super) fn measure_seeds(
        &self,
        record: &RunRecord,
        seeds: &Seeds,
        until: SimTime,
    ) -> Result<Measured> {
        let of_seed = |seed: u64| -> Result<Measured> {
            let mut record = record.clone();
            record.set_seed(seed);
            let mut run = open(&record)?;
            run.seek(until).with_context(|| format!("seed {seed}"))?;
            Ok(self.measure(seed, &*run))
        };
        let each = (0..seeds.count()).into_par_iter().filter_map(|n| seeds.nth(n)).map(of_seed);
        each.try_reduce_with(|one, other| Ok(one.merged(other))).context("the seed range is empty")?
    }
}

impl Measured {
    fn merged(mut self, other: Self) -> Self {
        self.report.merge(other.report);
        self.values.iter_mut().zip(other.values).for_each(|(own, other)| own.extend(other));
        self.required.iter_mut().zip(other.required).for_each(|(own, other)| own.extend(other));
        self.violated |= other.violated;
        self
    }

    /// The value of each of [`Measure::ALL`] for the plan's cell at `index`.
    pub(super) fn values(&self, index: usize, cell: &Question) -> Vec<Option<f64>> {
        let figures = self.report.figures(cell);
        let of_runs = self.values.iter().skip(index * Measure::ALL.len());
        let value = |(measure, of_runs): (&Measure, &Vec<f64>)| {
            measure.of_summary(figures.summary()).or_else(|| typical(of_runs, measure.unit()))
        };
        Measure::ALL.iter().zip(of_runs).map(value).collect()
    }
}

/// The mean of shares, and otherwise the median, which one run that never recovers does not make infinite.
fn typical(values: &[f64], unit: Unit) -> Option<f64> {
    let mut values = values.to_vec();
    values.sort_by(f64::total_cmp);
    let median = values[values.len().checked_sub(1)? / 2];
    Some(if unit == Unit::Share { values.iter().sum::<f64>() / values.len() as f64 } else { median })
}
