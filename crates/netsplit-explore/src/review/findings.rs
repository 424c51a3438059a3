//! The runs of a review, in order: everything with the first seed, and then the faults with the other seeds.

use std::cmp::Reverse;

use netsplit_words::say;

use super::survey::Survey;
use super::{Capacity, Case, Impact, Remedy, Report, Review, Runner};
use crate::batch::{BadRun, PointResults};

/// About this many runs make one batch. That keeps the cores busy, and bounds the memory of a large map's results.
const RUNS_AT_ONCE: usize = 512;

/// What the runs so far have shown.
#[derive(Clone, Debug)]
pub(super) struct Findings {
    /// That of the first seed.
    pub(super) survey: Survey,
    /// The number of seeds that have been tried.
    pub(super) seeds: u64,
    /// What goes wrong without a fault, for the first seed in which anything does.
    pub(super) problems: Vec<String>,
    /// Why the effect of a fault may not show.
    pub(super) doubt: Option<String>,
    pub(super) runs: Vec<Impact>,
    pub(super) remedies: Vec<Remedy>,
    pub(super) capacity: Option<Capacity>,
}

impl Findings {
    /// For each fault, its worst run with whatever is worse in the others. The worst fault comes first.
    pub(super) fn rows(&self) -> Vec<Impact> {
        let mut rows = Vec::from_iter(worst_of_each(self.runs.iter()).into_iter().cloned());
        for row in &mut rows {
            for run in &self.runs {
                if run.case.is_like(&row.case) {
                    row.add_worse(run);
                }
            }
        }
        rows.sort_by_key(|row| Reverse(row.severity()));
        rows
    }

    /// For each single point of failure, the worst run that shows it.
    pub(super) fn single_points(&self) -> Vec<&Impact> {
        worst_of_each(self.runs.iter().filter(|run| run.is_single_point()))
    }
}

/// The worst run of each row, the worst row first.
pub(super) fn worst_of_each<'a>(runs: impl Iterator<Item = &'a Impact>) -> Vec<&'a Impact> {
    let mut rows: Vec<&Impact> = Vec::new();
    for run in runs {
        match rows.iter_mut().find(|row| row.case.is_like(&run.case)) {
            Some(row) if run.harm() > row.harm() => *row = run,
            Some(_) => {}
            None => rows.push(run),
        }
    }
    rows.sort_by_key(|row| Reverse(row.severity()));
    rows
}

/// How many seeds fit into one batch, if each has this many runs.
pub(super) fn seeds_at_once(runs: usize) -> usize {
    RUNS_AT_ONCE.div_ceil(runs.max(1))
}

impl Review {
    /// Makes all runs. Fails if the map does not run without a fault.
    pub async fn report(&self, runner: &impl Runner) -> Result<Report, BadRun> {
        let mut report = self.first_report(runner).await?;
        while !self.is_complete(&report) {
            report = self.refine(report, usize::MAX, runner).await?;
        }
        Ok(report)
    }

    /// The report on the first seed.
    pub async fn first_report(&self, runner: &impl Runner) -> Result<Report, BadRun> {
        let survey = self.survey(runner).await?;
        let (problems, hides_faults) = self.health(&survey);
        let (runs, doubt) = if hides_faults {
            let reason = say!(
                "No fault was tried, since its effect would not show. Lower the rate, or change the map."
            );
            (Vec::new(), Some(reason.to_owned()))
        } else {
            (self.impacts(&[&survey], runner).await, self.rare_routes(&survey.healthy))
        };
        let capacity = self.capacity(&survey, runner).await?;
        let mut findings =
            Findings { survey, seeds: 1, problems, doubt, runs, remedies: Vec::new(), capacity };
        findings.remedies = self.remedies(&findings, runner).await;
        Ok(self.report_of(findings))
    }

    /// Whether a report covers all seeds, or has found the map too broken for any fault.
    pub fn is_complete(&self, report: &Report) -> bool {
        report.seeds() >= self.seeds.count() || report.runs().is_empty()
    }

    /// Adds at most this many seeds to a report.
    pub async fn refine(&self, report: Report, most: usize, runner: &impl Runner) -> Result<Report, BadRun> {
        let mut findings = report.findings;
        let count = seeds_at_once(self.cases(&findings.survey).len()).min(most);
        let seeds = Vec::from_iter(self.seeds.starting_at(findings.seeds).take(count));
        let surveys = self.surveys(&seeds, &findings.survey, runner).await?;
        let mut breakable = Vec::new();
        for survey in &surveys {
            let (problems, hides_faults) = self.health(survey);
            if findings.problems.is_empty() && !problems.is_empty() {
                findings.problems = problems;
                findings.problems.push(say!("That happens with the seed {seed}.", seed = survey.seed));
            }
            findings.doubt = findings.doubt.or_else(|| self.rare_routes(&survey.healthy));
            breakable.extend((!hides_faults).then_some(survey));
        }
        findings.runs.extend(self.impacts(&breakable, runner).await);
        findings.seeds += seeds.len() as u64;
        if findings.seeds == self.seeds.count() {
            findings.remedies = self.remedies(&findings, runner).await;
        }
        Ok(self.report_of(findings))
    }

    /// Runs each fault with the seed of each survey.
    async fn impacts(&self, surveys: &[&Survey], runner: &impl Runner) -> Vec<Impact> {
        let cases = surveys
            .iter()
            .flat_map(|survey| self.cases(survey).into_iter().map(|case| (case, &survey.healthy)));
        let (cases, healthy): (Vec<_>, Vec<_>) = cases.unzip();
        let mut impacts = self.run_cases(cases, &healthy, runner).await;
        self.prolong(&mut impacts, &healthy, runner).await;
        impacts
    }

    /// Runs the crashes again for longer whose end leaves open whether the part is a single point of failure, and
    /// adds those runs. `healthy` has a run to compare each impact with.
    pub(super) async fn prolong(
        &self,
        impacts: &mut Vec<Impact>,
        healthy: &[&PointResults],
        runner: &impl Runner,
    ) {
        let open = impacts.iter_mut().zip(healthy.iter().copied()).filter(|(it, _)| self.is_unsettled(it));
        let (unsettled, healthy): (Vec<_>, Vec<_>) = open.unzip();
        let cases = Vec::from_iter(unsettled.iter().map(|impact| impact.case.prolonged()));
        let longer = self.run_cases(cases, &healthy, runner).await;
        for (short, long) in unsettled.into_iter().zip(&longer) {
            if short.is_single_point() && !long.is_single_point() && long.problem.is_none() {
                short.routes.clone_from(&long.routes);
            }
        }
        impacts.extend(longer);
    }

    async fn run_cases(
        &self,
        cases: Vec<Case>,
        healthy: &[&PointResults],
        runner: &impl Runner,
    ) -> Vec<Impact> {
        if cases.is_empty() {
            return Vec::new();
        }
        let results =
            runner(say!("Trying each fault on each part…"), self.batch_of_cases(cases.clone())).await;
        let each = cases.iter().zip(&results.points).zip(healthy);
        each.map(|((case, point), healthy)| self.impact(case, point, healthy)).collect()
    }
}
