//! Grades a solution to an exercise by searching for a run in which it fails.
//!
//! | concept | file |
//! |---|---|
//! | which runs are made, and in which order | `stages.rs` |
//! | the runs of one search, and their budget of work | `grading.rs` |
//! | making runs ahead, on other threads | `ahead.rs` |
//! | the exhaustive searches | `schedules.rs` |

mod ahead;
mod grading;
mod schedules;
mod stages;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::exercise::Exercise;
use netsplit_scenarios::pausing::finish;

pub use self::ahead::{LentRun, Loan, Made, RunQueue};
pub use self::grading::Grading;
use self::stages::{ROUNDS, Stage};
use crate::find::{FindError, Finding, Options, Search};

/// The verdict on one solution.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grade {
    /// Whether the solution held in all the runs that the exercise asks for.
    pub has_passed: bool,
    /// The number of runs that were made; zero if the solution was refused.
    pub runs: u64,
    /// What was tried or what went wrong.
    pub reason: String,
    /// The shrunk failing run, if there is one.
    pub failure: Option<Finding>,
}

impl Grade {
    /// The grade of a submission that cannot run, or cannot be judged.
    pub fn refused(reason: &dyn ToString) -> Self {
        Self { has_passed: false, runs: 0, reason: reason.to_string(), failure: None }
    }

    fn passed(reason: &str) -> Self {
        Self { has_passed: true, ..Self::refused(&reason) }
    }

    fn failed(failure: Finding) -> Self {
        Self { has_passed: false, runs: 0, reason: failure.sentence.clone(), failure: Some(failure) }
    }

    fn with_runs_of(self, stages: &[Stage]) -> Self {
        Self { runs: stages.iter().map(Stage::runs).sum(), ..self }
    }

    fn followed_by(self, next: Self) -> Self {
        if !self.has_passed {
            return self;
        }
        let reason = if next.has_passed { [self.reason, next.reason].join(" ") } else { next.reason };
        Self { runs: self.runs + next.runs, reason, ..next }
    }
}

/// Grades a student's text on the calling thread. The same search seed gives the same grade.
pub fn grade(exercise: &Exercise, text: &str, seed: u64) -> Grade {
    finish(grade_with_pauses(exercise, text, seed))
}

/// Like [`grade`], for the page.
pub async fn grade_with_pauses(exercise: &Exercise, text: &str, seed: u64) -> Grade {
    match Grader::new(exercise, text, seed) {
        Ok(grader) => grader.grade().await,
        Err(refused) => *refused,
    }
}

/// A solution that is ready to be graded. Other threads can help with its [runs](Self::runs).
pub struct Grader {
    exercise: Exercise,
    record: RunRecord,
    seed: u64,
    runs: RunQueue,
}

impl Grader {
    /// Fails with the grade if the text cannot run.
    pub fn new(exercise: &Exercise, text: &str, seed: u64) -> Result<Self, Box<Grade>> {
        let record = exercise.record_with(text).map_err(|error| Grade::refused(&error))?;
        let stages = stages::stages(exercise, &record, seed).map_err(|error| Grade::refused(&error))?;
        Ok(Self { exercise: exercise.clone(), record, seed, runs: RunQueue::new(stages) })
    }

    /// The exercise's scenario with the solution's code.
    pub fn record(&self) -> &RunRecord {
        &self.record
    }

    /// Where helpers get runs.
    pub fn runs(&self) -> &RunQueue {
        &self.runs
    }

    /// Works out the grade, which is the same with any number of helpers.
    pub async fn grade(&self) -> Grade {
        let mut stages = Vec::from_iter(self.runs.stages.iter().map(Stage::new));
        let grade = self.all_searches(&mut stages).await;
        self.runs.close();
        grade.unwrap_or_else(|error| Grade::refused(&error))
    }

    async fn all_searches(&self, stages: &mut [Stage]) -> Result<Grade, FindError> {
        let [early @ .., last] = ROUNDS;
        for runs in early {
            if let Some(failed) = stages::failure_in_round(runs, stages, &self.runs).await {
                return Ok(failed.with_runs_of(stages));
            }
        }
        // These take one thread, so they come while helpers have most of the random runs before them.
        let exhaustive = self.exhaustive_searches().await?;
        if let Some(failed) = exhaustive.iter().find(|grade| grade.failure.is_some()) {
            return Ok(Grade::passed("").with_runs_of(stages).followed_by(failed.clone()));
        }
        if let Some(failed) = stages::failure_in_round(last, stages, &self.runs).await {
            return Ok(failed.with_runs_of(stages));
        }
        let random = stages::without_failure(&self.exercise, stages).await?.with_runs_of(stages);
        Ok(exhaustive.into_iter().fold(random, Grade::followed_by))
    }

    /// Their grades, up to the first that is no pass.
    async fn exhaustive_searches(&self) -> Result<Vec<Grade>, FindError> {
        let mut grades = Vec::<Grade>::new();
        for schedules in self.exercise.exhaustive() {
            if grades.iter().all(|grade| grade.has_passed) {
                let search = search(&self.record, self.seed, Some(schedules.nodes))?;
                grades.push(schedules::every_schedule(&search, *schedules).await?);
            }
        }
        Ok(grades)
    }
}

fn search(record: &RunRecord, seed: u64, nodes: Option<u16>) -> Result<Search, FindError> {
    Search::new(record, &Options { seed, nodes, ..Options::default() })
}
