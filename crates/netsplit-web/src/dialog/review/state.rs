//! A review and its runs. It outlives the dialog, so that a look at one row's run does not cost the results.

use std::cell::OnceCell;

use netsplit_explore::batch::BadRun;
use netsplit_explore::review::{Report, Review, Sizing};
use netsplit_explore::study::values;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::measure::Unit;
use netsplit_sim::extension::Rate;
use netsplit_sim::time::SimDuration;
use netsplit_words::language;

use crate::workers::batch::BatchJob;

pub(super) struct Reviewed {
    pub(super) review: Review,
    pub(super) job: BatchJob,
    pub(super) sizing: Option<Result<(Sizing, BatchJob), String>>,
    report: OnceCell<Result<Report, BadRun>>,
}

impl Reviewed {
    pub(super) fn new(review: Review) -> Self {
        let job = BatchJob::new(review.batch(), vec![review.base().clone()]);
        Self { review, job, sizing: None, report: OnceCell::new() }
    }

    /// `None` until all runs have ended.
    pub(super) fn report(&self) -> Option<&Result<Report, BadRun>> {
        (!self.job.is_busy()).then(|| self.report.get_or_init(|| self.review.report(&self.job.results())))
    }

    /// The job that may have runs left.
    pub(super) fn latest_job(&mut self) -> &mut BatchJob {
        match &mut self.sizing {
            Some(Ok((_, job))) => job,
            _ => &mut self.job,
        }
    }

    /// Takes the rate and the limit in milliseconds, as they were typed.
    pub(super) fn start_sizing(&mut self, rate: &str, limit: &str) {
        let start = || -> Result<_, Box<dyn std::error::Error>> {
            let rate = Rate::new(values::limit(&rate.replace(language().group, ""), Unit::PerSecond)?)?;
            let limit = values::one(&format!("{limit}ms"), Unit::Seconds)
                .or_else(|_| values::one(limit, Unit::Seconds))?;
            let sizing = self.review.sizing(&self.job.results(), rate, SimDuration(limit))?;
            let job = BatchJob::new(sizing.batch(), vec![self.review.base().clone()]);
            Ok((sizing, job))
        };
        self.sizing = Some(start().map_err(|error| error.to_string()));
    }

    /// The run of the size that was found, and the answer in words.
    pub(super) fn size(&self) -> Option<(&RunRecord, String)> {
        let (sizing, job) = self.sizing.as_ref()?.as_ref().ok()?;
        sizing.answer(&job.results()).map(|verdict| (&verdict.candidate.record, verdict.sentence))
    }
}
