//! Grades a solution to an exercise by searching for a run in which it fails.
//!
//! | concept | file |
//! |---|---|
//! | which runs are made, and in which order | `stages.rs` |
//! | the runs of one search, and their budget of work | `grading.rs` |
//! | the exhaustive searches | `schedules.rs` |

mod grading;
mod schedules;
mod stages;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::exercise::Exercise;
use netsplit_scenarios::pausing::finish;

pub use self::grading::Grading;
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

    fn followed_by(self, next: Self) -> Self {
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
    match exercise.record_with(text) {
        Ok(record) => {
            all_searches(exercise, &record, seed).await.unwrap_or_else(|error| Grade::refused(&error))
        }
        Err(error) => Grade::refused(&error),
    }
}

async fn all_searches(exercise: &Exercise, record: &RunRecord, seed: u64) -> Result<Grade, FindError> {
    let mut grade = stages::grade(exercise, record, seed).await?;
    for schedules in exercise.exhaustive() {
        if grade.has_passed {
            let search = search(record, seed, Some(schedules.nodes))?;
            grade = grade.followed_by(schedules::every_schedule(&search, *schedules).await?);
        }
    }
    Ok(grade)
}

fn search(record: &RunRecord, seed: u64, nodes: Option<u16>) -> Result<Search, FindError> {
    Search::new(record, &Options { seed, nodes, ..Options::default() })
}
