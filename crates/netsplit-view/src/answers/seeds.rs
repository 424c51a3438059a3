//! A question answered over many seeds, in pieces that fit between frames.

use netsplit_scenarios::error::OpenError;
use netsplit_scenarios::open::open;
use netsplit_scenarios::run_record::RunRecord;
use netsplit_sim::run::{Progress, Run, Stopped};
use netsplit_words::say;

use super::{Answers, Question, Report};

/// Runs a record with the seeds from 0, each up to the cursor of the run that was asked about.
#[doc(hidden)]
pub struct OverSeeds {
    record: RunRecord,
    answers: Answers,
    cells: Vec<Question>,
    count: u64,
    report: Report,
    /// The run of the next seed, once it has started.
    run: Option<Box<dyn Run>>,
}

/// Why the run of a seed could not be measured.
#[doc(hidden)]
#[derive(Debug)]
#[non_exhaustive]
pub enum SeedError {
    /// It did not start.
    Open(OpenError),
    /// It did not reach the cursor.
    Stopped(u64, Stopped),
}

impl SeedError {
    /// The error as a sentence.
    pub fn sentence(&self) -> String {
        match self {
            Self::Open(error) => say!("The run could not start: {error}.", error),
            Self::Stopped(seed, error) => say!("The run with seed {seed} stopped: {error}.", seed, error),
        }
    }
}

impl OverSeeds {
    /// `run` is the run of `record`.
    pub fn new(record: &RunRecord, run: &dyn Run, question: &Question, count: u64) -> Self {
        let answers = Answers::of(run);
        let cells = answers.cells(&answers.nearest(question));
        Self { record: record.clone(), answers, cells, count, report: Report::default(), run: None }
    }

    /// Whether the results apply to this record and answer this question.
    pub fn is_for(&self, record: &RunRecord, question: &Question) -> bool {
        self.record == *record && self.cells.contains(&self.answers.nearest(question))
    }

    /// Whether all seeds have run.
    pub fn is_done(&self) -> bool {
        self.report.runs() >= self.count
    }

    /// The run that was asked about, which names the faults and the clients.
    pub fn answers(&self) -> &Answers {
        &self.answers
    }

    /// The results so far.
    pub fn report(&self) -> &Report {
        &self.report
    }

    /// Advances by at most `budget` events.
    pub fn advance(&mut self, budget: u32) -> Result<(), SeedError> {
        if self.is_done() {
            return Ok(());
        }
        let seed = self.report.runs();
        let Some(run) = &mut self.run else {
            let mut record = self.record.clone();
            record.set_seed(seed);
            self.run = Some(open(&record).map_err(SeedError::Open)?);
            return Ok(());
        };
        let progress =
            run.run_until(self.answers.now, budget).map_err(|error| SeedError::Stopped(seed, error))?;
        if progress != Progress::Underway {
            self.report.merge(Answers::of(&**run).report(&self.cells));
            self.run = None;
        }
        Ok(())
    }
}
