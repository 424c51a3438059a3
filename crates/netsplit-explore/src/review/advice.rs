//! Tries a remedy for each single point of failure, and recommends it only if the same crash then passes with
//! every seed.

use std::collections::BTreeSet;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_words::say;

use super::findings::{Findings, seeds_at_once};
use super::{Case, Impact, Review, Runner};
use crate::batch::{Batch, PointResults, Task};

/// Settings with which a part is no single point of failure.
#[derive(Clone, Debug)]
pub struct Remedy {
    /// The name of the part.
    pub name: String,
    /// The settings, by part.
    pub changes: Vec<String>,
    /// The run of the map that has them.
    pub record: RunRecord,
}

/// The review of a changed map, and the crashes that it must survive.
type Attempt = (Review, Vec<Case>);

impl Review {
    /// The remedies that work with all seeds of the findings.
    pub(super) async fn remedies(&self, findings: &Findings, runner: &impl Runner) -> Vec<Remedy> {
        let curable = findings.single_points().into_iter().filter(|_| findings.doubt.is_none());
        let mut attempts =
            Vec::from_iter(curable.filter_map(|impact| self.remedied(impact.case.part?, &findings.runs)));
        let seeds = Vec::from_iter(self.seeds.starting_at(0).take(findings.seeds as usize));
        let runs = attempts.iter().map(|(_, cases)| cases.len()).sum();
        for seeds in seeds.chunks(seeds_at_once(runs)) {
            attempts = surviving(attempts, seeds, &findings.survey.healthy, runner).await;
        }
        let remedy = |(review, cases): Attempt| Remedy {
            name: cases[0].name.clone(),
            changes: self.map.differences(&review.map),
            record: review.base,
        };
        attempts.into_iter().map(remedy).collect()
    }

    /// `None` if nothing can change within the limits of a map.
    fn remedied(&self, at: usize, runs: &[Impact]) -> Option<Attempt> {
        let map = Some(self.map.remedied(at)).filter(|map| *map != self.map)?;
        let review = Self::new(&self.base_with(&map).ok()?).ok()?;
        let (before, after) = (&self.graph.groups[at], &review.graph.groups[at]);
        let fatal = runs.iter().filter(|run| run.is_single_point()).map(|run| &run.case.members);
        let shard_of = |members: &BTreeSet<_>| {
            Some(before.members.iter().position(|id| members.contains(id))? / usize::from(before.cluster))
        };
        // Any replica may lead in the new map.
        let shards = BTreeSet::from_iter(fatal.filter_map(shard_of)).into_iter();
        let replicas = shards.filter_map(|shard| after.members.chunks(after.cluster.into()).nth(shard));
        let cases = Vec::from_iter(replicas.flatten().map(|id| review.crash_of(at, *id)));
        (!cases.is_empty()).then_some((review, cases))
    }

    /// A case's run, until the requests that were made during its fault have ended.
    fn until_repair(&self, case: &Case) -> Task {
        let mut probe = self.probe(case);
        probe.until = case.end() + self.longest_timeout();
        Task { record: self.record(case), probe }
    }
}

/// The attempts in which no crash keeps a route failing, with any of these seeds.
async fn surviving(
    attempts: Vec<Attempt>,
    seeds: &[u64],
    healthy: &PointResults,
    runner: &impl Runner,
) -> Vec<Attempt> {
    let seeded = |cases: &[Case]| {
        Vec::from_iter(seeds.iter().flat_map(|&seed| cases.iter().map(move |case| case.with_seed(seed))))
    };
    let tasks = attempts
        .iter()
        .flat_map(|(review, cases)| seeded(cases).into_iter().map(|case| review.until_repair(&case)));
    let results = runner(say!("Trying remedies…"), Batch::once(tasks.collect())).await;
    let (mut points, mut left) = (results.points.iter(), Vec::new());
    for (review, cases) in attempts {
        let runs = seeded(&cases).into_iter().zip(&mut points);
        let mut impacts = Vec::from_iter(runs.map(|(case, point)| review.impact(&case, point, healthy)));
        let baselines = vec![healthy; impacts.len()];
        review.prolong(&mut impacts, &baselines, runner).await;
        if impacts.iter().all(|impact| impact.problem.is_none() && !impact.is_single_point()) {
            left.push((review, cases));
        }
    }
    left
}
