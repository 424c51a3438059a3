//! Grades a solution to an exercise by searching for a run in which it fails.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::exercise::Exercise;
use netsplit_words::say;

use crate::find::{FindError, Finding, Options, Search};

/// One run in this many may be too long to judge. With more, a solution could hide its failures in a flood of
/// messages; with none, one hard history would fail a correct solution.
const RUNS_PER_UNDECIDED: u64 = 100;

/// The verdict on one solution.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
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
    /// The grade of a submission that cannot run.
    pub fn refused(reason: &dyn ToString) -> Self {
        Self { has_passed: false, runs: 0, reason: reason.to_string(), failure: None }
    }
}

/// Grades a student's text on the calling thread. The same search seed gives the same grade.
pub fn grade(exercise: &Exercise, text: &str, seed: u64) -> Grade {
    match exercise.record_with(text) {
        Ok(record) => searched(&record, exercise.runs(), seed).unwrap_or_else(|error| Grade::refused(&error)),
        Err(error) => Grade::refused(&error),
    }
}

fn searched(record: &RunRecord, runs: u64, seed: u64) -> Result<Grade, FindError> {
    let search = Search::new(record, &Options { seed, ..Options::default() })?;
    let results = search.run(runs)?;
    let failure = results.finding().map(|finding| search.shrink(finding.clone()).finish());
    let (runs, undecided) = (results.runs(), results.undecided());
    let is_decided = undecided <= runs / RUNS_PER_UNDECIDED;
    let reason = match &failure {
        Some(failure) => failure.sentence.clone(),
        None if is_decided => results.summary(),
        None => say!(
            "{undecided} of {runs} runs could not be judged: they were too long, or a check gave up.",
            undecided,
            runs
        ),
    };
    Ok(Grade { has_passed: failure.is_none() && is_decided, runs, reason, failure })
}
