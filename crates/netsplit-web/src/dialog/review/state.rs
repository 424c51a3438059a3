//! A review and its runs. It outlives the dialog, so that a look at one row's run does not cost the results.

use netsplit_explore::batch::BadRun;
use netsplit_explore::review::{Recommendation, Report, Review};
use netsplit_explore::study::values;
use netsplit_scenarios::measure::Unit;
use netsplit_sim::extension::Rate;
use netsplit_sim::time::SimDuration;
use netsplit_words::language;

use crate::workers::batch::BatchJob;
use crate::workers::rounds::Rounds;

/// The report is updated after this many further seeds.
const SEEDS_A_STEP: usize = 3;

pub(super) struct Reviewed {
    pub(super) review: Review,
    pub(super) rounds: Rounds<Result<Report, BadRun>>,
    pub(super) sizing: Option<Result<Rounds<Recommendation>, String>>,
}

impl Reviewed {
    pub(super) fn new(review: Review) -> Self {
        let subject = review.clone();
        let rounds = Rounds::new(review.base().clone(), async move |page| {
            let runner = async |purpose, batch| page.run(purpose, batch).await;
            let mut report = subject.first_report(&runner).await?;
            while !subject.is_complete(&report) {
                page.show(Ok(report.clone()));
                report = subject.refine(report, SEEDS_A_STEP, &runner).await?;
            }
            Ok(report)
        });
        Self { review, rounds, sizing: None }
    }

    /// `None` until the runs of the first seed have ended.
    pub(super) fn report(&self) -> Option<&Result<Report, BadRun>> {
        self.rounds.result()
    }

    /// Goes on with the work whose round has ended. Returns whether any did; its job is then paused.
    pub(super) fn advance(&mut self) -> bool {
        let sizing = self.sizing.as_mut().and_then(|sizing| sizing.as_mut().ok());
        sizing.is_some_and(Rounds::advance) | self.rounds.advance()
    }

    /// Acts on the job whose turn it is. The user waits for a size, so that comes before further seeds.
    pub(super) fn with_job(&self, act: impl FnOnce(&mut BatchJob)) {
        match &self.sizing {
            Some(Ok(sizing)) if !sizing.is_done() => sizing.with_round(|_, job| act(job)),
            _ => self.rounds.with_round(|_, job| act(job)),
        };
    }

    /// Takes the rate and the limit in milliseconds, as they were typed.
    pub(super) fn start_sizing(&mut self, rate: &str, limit: &str) {
        self.with_job(BatchJob::pause);
        let Some(Ok(report)) = self.rounds.result() else { return };
        let start = || -> Result<_, Box<dyn std::error::Error>> {
            let rate = Rate::new(values::limit(&rate.replace(language().group, ""), Unit::PerSecond)?)?;
            let limit = values::one(&format!("{limit}ms"), Unit::Seconds)
                .or_else(|_| values::one(limit, Unit::Seconds))?;
            let sizing = self.review.sizing(report, rate, SimDuration(limit))?;
            let seeds = self.review.seeds().clone();
            Ok(Rounds::new(self.review.base().clone(), async move |page| {
                let runner = async |purpose, batch| page.run(purpose, batch).await;
                page.show(sizing.answer(&seeds.first_only(), &runner).await);
                sizing.answer(&seeds, &runner).await
            }))
        };
        self.sizing = Some(start().map_err(|error| error.to_string()));
    }

    /// The size that the runs so far have found.
    pub(super) fn size(&self) -> Option<&Recommendation> {
        self.sizing.as_ref()?.as_ref().ok()?.result()
    }
}
