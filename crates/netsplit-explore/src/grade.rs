//! Grades a solution to an exercise by searching for a run in which it fails.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::exercise::Exercise;
use netsplit_scenarios::exercise::further::{Schedules, Size};
use netsplit_scenarios::pausing::{finish, pause};
use netsplit_words::say;

use crate::find::exhaustive::{Bounds, Ending, Exhaustive};
use crate::find::{FindError, Finding, Options, Results, Search, Trial};
use crate::sweep::Shard;

/// One run in this many may be too long to judge. With more, a solution could hide its failures in a flood of
/// messages; with none, one hard history would fail a correct solution.
const RUNS_PER_UNDECIDED: u64 = 100;
/// The work that a solution's handlers may do, in units of about ten nanoseconds: this much at first, and
/// more with each finished run. It is counted and not timed, so that every machine gives the same grade.
const WORK_AT_FIRST: u64 = 500_000_000;
const WORK_PER_RUN: u64 = 50_000_000;
/// The runs of random schedules that stand in for an exhaustive search.
const WALKS: u64 = 100;
/// The steps between two looks at the budget.
const STEPS: u32 = 20;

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
#[doc(hidden)]
pub async fn grade_with_pauses(exercise: &Exercise, text: &str, seed: u64) -> Grade {
    match exercise.record_with(text) {
        Ok(record) => {
            all_searches(exercise, &record, seed).await.unwrap_or_else(|error| Grade::refused(&error))
        }
        Err(error) => Grade::refused(&error),
    }
}

async fn all_searches(exercise: &Exercise, record: &RunRecord, seed: u64) -> Result<Grade, FindError> {
    let search =
        |record: &RunRecord, nodes| Search::new(record, &Options { seed, nodes, ..Options::default() });
    let mut grade = Grading::of(search(record, None)?, exercise.runs()).finish().await;
    for size @ &Size { nodes, runs, .. } in exercise.sizes() {
        if grade.has_passed {
            let mut next =
                Grading::of(search(&size.with_clients(record)?, Some(nodes))?, runs).finish().await;
            next.reason = match next.has_passed {
                true => say!("Nothing found in {runs} runs on {nodes} servers.", runs, nodes),
                false => say!(
                    "On {nodes} servers: {reason}",
                    nodes = next.failure.as_ref().map_or(nodes, |it| it.record.scenario.nodes),
                    reason = next.reason
                ),
            };
            grade = grade.followed_by(next);
        }
    }
    for schedules in exercise.exhaustive() {
        if grade.has_passed {
            grade =
                grade.followed_by(every_schedule(&search(record, Some(schedules.nodes))?, *schedules).await?);
        }
    }
    Ok(grade)
}

/// Only a failing run fails a solution. One that is too large is judged by the other runs.
async fn every_schedule(search: &Search, schedules: Schedules) -> Result<Grade, FindError> {
    let passed = |reason: &str| Grade { has_passed: true, ..Grade::refused(&reason) };
    let not_all = say!("An exhaustive search could not try every schedule.");
    let Schedules { requests, restarts, timers, duplicates, memory, .. } = schedules;
    let mut all = match Exhaustive::new(
        search,
        Bounds { requests, keys: 1, restarts, timers, duplicates }.into(),
        memory,
    ) {
        Err(FindError::NotExhaustible(_)) => {
            return Ok(random_schedules(search).await.unwrap_or(passed(not_all)));
        }
        all => all?,
    };
    let mut work = 0;
    while all.ending().is_none() && work <= WORK_AT_FIRST {
        let before = code::work_done();
        all.advance(STEPS)?;
        work += code::work_done() - before;
        pause().await;
    }
    Ok(match all.ending() {
        Some(Ending::Found(failure)) => {
            shrunk(search, Grade { failure: Some((**failure).clone()), ..Grade::refused(&failure.sentence) })
                .await
        }
        Some(Ending::Complete) => passed(say!("A small exhaustive search found nothing.")),
        _ => passed(not_all),
    })
}

/// Takes the place of an exhaustive search for a solution that reads the clock. Time stands still in a walk, which
/// may break a right solution. So a failure counts only if it happens again in a run with ordinary delays.
async fn random_schedules(search: &Search) -> Option<Grade> {
    let grade = Grading::of(search.of_walks()?, WALKS).finish().await;
    grade.failure.as_ref().is_some_and(Finding::has_ordinary_delays).then_some(grade)
}

/// The runs of one search on one solution, in slices.
#[doc(hidden)]
pub struct Grading {
    search: Search,
    results: Results,
    trial: Option<Trial>,
    work: u64,
}

impl Grading {
    /// Fails with the reason if the text cannot run.
    pub fn new(exercise: &Exercise, text: &str, seed: u64, runs: u64) -> Result<Self, String> {
        let record = exercise.record_with(text).map_err(|error| error.to_string())?;
        let search = Search::new(&record, &Options { seed, ..Options::default() })
            .map_err(|error| error.to_string())?;
        Ok(Self::of(search, runs))
    }

    fn of(search: Search, runs: u64) -> Self {
        Self { results: Results::new(&search, runs, Shard::WHOLE), search, trial: None, work: 0 }
    }

    /// Takes a few steps. Returns the grade once it is known; a failure in it is not yet shrunk.
    pub fn advance(&mut self) -> Option<Grade> {
        let before = code::work_done();
        if let Err(error) = self.take_steps() {
            return Some(Grade::refused(&error));
        }
        self.work += code::work_done() - before;
        self.verdict()
    }

    fn take_steps(&mut self) -> Result<(), FindError> {
        match self.trial.as_mut().map(|trial| trial.advance(STEPS)) {
            None => {
                self.trial = self.results.next_run().map(|number| self.search.trial(number)).transpose()?;
            }
            Some(Some(outcome)) => {
                self.results.add(outcome);
                self.trial = None;
            }
            Some(None) => {}
        }
        Ok(())
    }

    fn verdict(&self) -> Option<Grade> {
        let results = &self.results;
        let (runs, undecided) = (results.runs(), results.undecided());
        let (has_passed, reason) = if let Some(failure) = results.finding() {
            (false, failure.sentence.clone())
        } else if undecided > results.planned() / RUNS_PER_UNDECIDED {
            (
                false,
                say!(
                    "{undecided} of {runs} runs could not be judged: they were too long, or a check gave up.",
                    undecided,
                    runs
                ),
            )
        } else if self.work > WORK_AT_FIRST + runs * WORK_PER_RUN {
            (
                false,
                say!("The solution exceeds its budget of work. Look for long loops and very short timers.")
                    .to_owned(),
            )
        } else if results.is_over() {
            (true, results.summary())
        } else {
            return None;
        };
        Some(Grade { has_passed, runs, reason, failure: results.finding().cloned() })
    }

    async fn finish(mut self) -> Grade {
        loop {
            if let Some(grade) = self.advance() {
                return shrunk(&self.search, grade).await;
            }
            pause().await;
        }
    }
}

/// Shrinking has a budget of its own. If that does not suffice, the failure stays as it was found.
async fn shrunk(search: &Search, grade: Grade) -> Grade {
    let Some(failure) = grade.failure.clone() else { return grade };
    let (mut shrink, mut work, mut before) = (search.shrink(failure), 0, code::work_done());
    while !shrink.advance(STEPS) {
        work += code::work_done() - before;
        if work > WORK_AT_FIRST {
            return grade;
        }
        pause().await;
        // The page may have run another script meanwhile.
        before = code::work_done();
    }
    let failure = shrink.finish();
    Grade { reason: failure.sentence.clone(), failure: Some(failure), ..grade }
}
