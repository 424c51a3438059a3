//! The runs without a fault, which the rest of a review builds on.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::measure::query::Query;
use netsplit_sim::describe::graph::Usage;
use netsplit_words::say;

use super::demand::with_room;
use super::{Review, Runner, START};
use crate::batch::{BadRun, Batch, PointResults, Probe, Task};

/// The runs of one seed.
#[derive(Clone, Debug)]
pub(super) struct Survey {
    pub(super) seed: u64,
    /// The map as it is.
    pub(super) healthy: PointResults,
    /// The map with room to spare. All seeds share that of the first.
    pub(super) roomy: PointResults,
    /// The servers when the faults begin.
    pub(super) at_start: Vec<Usage>,
}

impl Survey {
    /// `points` begin with those of [`Review::survey_tasks`].
    fn new(seed: u64, points: &[PointResults], roomy: &PointResults) -> Self {
        Self { seed, healthy: points[0].clone(), roomy: roomy.clone(), at_start: points[1].usage.clone() }
    }
}

async fn run(tasks: Vec<Task>, runner: &impl Runner) -> Result<Vec<PointResults>, BadRun> {
    let points = runner(say!("Running the map without faults…"), Batch::once(tasks)).await.points;
    points.iter().find_map(PointResults::problem).map_or(Ok(points), |problem| Err(BadRun(problem)))
}

impl Review {
    /// The survey of the first seed.
    pub(super) async fn survey(&self, runner: &impl Runner) -> Result<Survey, BadRun> {
        let [healthy, opening] = self.survey_tasks();
        let roomy = self.task(self.base_with(&with_room(&self.map))?);
        let points = run(vec![healthy, opening, roomy], runner).await?;
        Ok(Survey::new(self.base.scenario.seed, &points, &points[2]))
    }

    /// The surveys of further seeds.
    pub(super) async fn surveys(
        &self,
        seeds: &[u64],
        first: &Survey,
        runner: &impl Runner,
    ) -> Result<Vec<Survey>, BadRun> {
        let tasks = self.survey_tasks();
        let all = seeds.iter().flat_map(|seed| tasks.iter().map(|task| task.with_seed(*seed)));
        let points = run(all.collect(), runner).await?;
        let each = seeds.iter().zip(points.chunks(tasks.len()));
        Ok(each.map(|(seed, points)| Survey::new(*seed, points, &first.roomy)).collect())
    }

    /// The whole run, and its part before the faults begin.
    fn survey_tasks(&self) -> [Task; 2] {
        let healthy = self.task(self.base.clone());
        let mut opening = healthy.clone();
        opening.probe.until = START;
        [healthy, opening]
    }

    /// Measures each route over the whole run.
    pub(super) fn task(&self, record: RunRecord) -> Task {
        let routes = self.routes().into_iter().map(|(_, selection)| Query { selection, ..Query::whole(&[]) });
        Task {
            probe: Probe { until: record.scenario.until, queries: routes.collect(), checks: None },
            record,
        }
    }
}
