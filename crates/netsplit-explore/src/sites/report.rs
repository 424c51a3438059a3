//! The runs of a layout, in order, and the answer that they give.

use netsplit_checkers::evidence::Judgement;
use netsplit_checkers::measures::Quantile;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::case::{Case, Failure};
use super::layout::Layout;
use super::remedy::Remedy;
use super::row::{Row, Tried, stream};
use super::trouble::Trouble;
use crate::batch::{BadRun, PointResults, Runner};
use crate::sweep::Seeds;

const MEDIAN: Quantile = Quantile(500_000);

/// The answer for one layout.
#[derive(Clone, Debug)]
pub struct Report {
    /// The question.
    pub layout: Layout,
    /// The first has no failure, and those of the lost sites follow.
    pub rows: Vec<Row>,
    /// How many runs they rest on. The rows of equal sites share theirs.
    pub runs: u64,
    /// What requests take without a failure.
    pub latency: Latency,
    /// What would survive, if it does not.
    pub remedies: Vec<Remedy>,
}

/// The lowest and the highest median, over all sites and all places of the leader. `None` if nothing was answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Latency {
    /// Of writes.
    pub writes: Option<[SimDuration; 2]>,
    /// Of reads.
    pub reads: Option<[SimDuration; 2]>,
}

impl Layout {
    /// Makes the runs of the table, and those that confirm a change, each with all of these seeds.
    pub async fn report(&self, seeds: &Seeds, runner: &impl Runner) -> Result<Report, BadRun> {
        let mut report =
            self.report_on(&self.failures(), seeds, say!("Trying each failure…"), runner).await?;
        if report.judgement() == Judgement::Fail {
            for layout in self.candidates().into_iter().filter(|layout| layout != self) {
                let losses = Vec::from_iter(layout.losses());
                let changed = layout.report_on(&losses, seeds, say!("Trying a change…"), runner).await?;
                report.remedies.extend(changed.judgement().is_pass().then_some(Remedy {
                    layout,
                    latency: changed.latency,
                    recovery: changed.recovery(),
                }));
            }
        }
        Ok(report)
    }

    pub(super) async fn report_on(
        &self,
        failures: &[Failure],
        seeds: &Seeds,
        purpose: &'static str,
        runner: &impl Runner,
    ) -> Result<Report, BadRun> {
        let cases = Vec::from_iter(failures.iter().flat_map(|failure| self.cases(*failure)));
        let results = runner(purpose, self.batch(&cases, seeds)).await;
        let all = Vec::from_iter(cases.into_iter().zip(&results.points));
        let mut rows = Vec::new();
        let site_of = |failure: &Failure| {
            if let Failure::LostWithServer(site, _) = failure { Some(*site) } else { None }
        };
        for group in failures.chunk_by(|one, next| site_of(one).is_some() && site_of(one) == site_of(next)) {
            let each = group.iter().map(|&failure| Row::new(self, failure, &self.evidence(&[failure], &all)));
            let each: Vec<Row> = each.collect::<Result<_, _>>()?;
            // One row is enough if it makes no difference where the further server is.
            match site_of(&group[0])
                .filter(|_| each.len() > 1 && each.iter().all(|row| row.serves_like(&each[0])))
            {
                Some(site) => rows.push(Row::new(
                    self,
                    Failure::LostWithServer(site, None),
                    &self.evidence(group, &all),
                )?),
                None => rows.extend(each),
            }
        }
        Ok(Report {
            layout: self.clone(),
            rows,
            runs: results.runs(),
            latency: self.latency(&all),
            remedies: Vec::new(),
        })
    }

    /// The cases that try one of these failures, or its mirror image at equal sites.
    fn evidence<'a>(&self, failures: &[Failure], all: &[(Case, &'a PointResults)]) -> Vec<Tried<'a>> {
        let exchanges = self.exchanges();
        let tried = all.iter().map(|&(case, point)| {
            let fitting =
                exchanges.iter().filter(|it| failures.iter().any(|own| it.failure(*own) == case.failure));
            Tried { case, point, exchanges: fitting.copied().collect() }
        });
        tried.filter(|it| !it.exchanges.is_empty()).collect()
    }

    fn latency(&self, all: &[(Case, &PointResults)]) -> Latency {
        let [writes, reads] = [false, true].map(|reads| {
            let healthy = all.iter().filter(|(case, _)| case.failure == Failure::None);
            let streams = healthy
                .flat_map(|(_, point)| (0..self.sites.len()).map(move |site| stream(point, site, reads)));
            let medians = streams.filter_map(|stream| stream.pooled.percentile(MEDIAN));
            Some([medians.clone().min()?, medians.max()?])
        });
        Latency { writes, reads }
    }
}

impl Report {
    /// The rows that decide whether the layout survives.
    pub(super) fn deciding(&self) -> impl Iterator<Item = &Row> + Clone {
        self.rows.iter().filter(|row| matches!(row.failure, Failure::None | Failure::Lost(_)))
    }

    /// The longest trouble of a site that is served after a loss.
    pub(super) fn recovery(&self) -> SimDuration {
        Trouble::worst(self.deciding().flat_map(|row| [row.writes.trouble, row.reads.trouble])).recovery()
    }

    /// Whether, after any one site is lost, every other site can read and write.
    pub fn judgement(&self) -> Judgement {
        Judgement::of_all(self.deciding().map(Row::judgement))
    }
}
