//! Tries a remedy for each single point of failure, and recommends it only if the same crash then passes.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_words::say;

use super::survey::Survey;
use super::{Case, Review, Runner};
use crate::batch::Task;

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

impl Review {
    pub(super) async fn remedies(
        &self,
        singles: &[&Case],
        survey: &Survey,
        runner: &impl Runner,
    ) -> Vec<Remedy> {
        let trials = Vec::from_iter(singles.iter().filter_map(|case| self.remedied(case)));
        let tasks =
            trials.iter().flat_map(|(review, cases)| cases.iter().map(|case| review.until_repair(case)));
        let results = runner(say!("Trying remedies…"), self.batch(tasks.collect())).await;
        let (mut points, mut remedies) = (results.points.iter(), Vec::new());
        for (review, cases) in trials {
            let mut impacts = Vec::from_iter(
                cases
                    .iter()
                    .zip(&mut points)
                    .map(|(case, point)| review.impact(case, point, &survey.healthy)),
            );
            review.prolong(&mut impacts, survey, runner).await;
            if impacts.iter().all(|impact| impact.problem.is_none() && !impact.is_single_point()) {
                let changes = self.map.differences(&review.map);
                remedies.push(Remedy { name: cases[0].name.clone(), changes, record: review.base });
            }
        }
        remedies
    }

    /// The changed map, and the crashes that it must survive. `None` if nothing can change within the limits of a map.
    fn remedied(&self, case: &Case) -> Option<(Self, Vec<Case>)> {
        let at = case.part?;
        let map = Some(self.map.remedied(at)).filter(|map| *map != self.map)?;
        let review = Self::new(&self.base_with(&map).ok()?).ok()?;
        let (before, after) = (&self.graph.groups[at], &review.graph.groups[at]);
        let shard =
            before.members.iter().position(|id| case.members.contains(id))? / usize::from(before.cluster);
        // Any replica may lead in the new map.
        let replicas = after.members.chunks(after.cluster.into()).nth(shard)?;
        let cases = replicas.iter().map(|id| review.crash_of(at, *id)).collect();
        Some((review, cases))
    }

    /// A case's run, until the requests that were made during its fault have ended.
    fn until_repair(&self, case: &Case) -> Task {
        let mut probe = self.probe(case);
        probe.until = case.end() + self.longest_timeout();
        Task { record: self.record(case), probe }
    }
}
