//! The runs of one search on one solution, within a budget of work.

use netsplit_scenarios::edit::code;
use netsplit_scenarios::exercise::Exercise;
use netsplit_scenarios::pausing::pause;
use netsplit_words::say;

use super::Grade;
use super::ahead::Made;
use crate::find::{FindError, Outcome, Results, Search, Trial};
use crate::sweep::Shard;

/// One run in this many may be too long to judge. With more, a solution could hide its failures in a flood of
/// messages; with none, one hard history would fail a correct solution.
const RUNS_PER_UNDECIDED: u64 = 100;
/// The work that a solution's handlers may do, in units of about ten nanoseconds: this much at first, and
/// more with each finished run. It is counted and not timed, so that every machine gives the same grade.
pub(super) const WORK_AT_FIRST: u64 = 500_000_000;
const WORK_PER_RUN: u64 = 50_000_000;
/// The steps between two looks at the budget.
pub(super) const STEPS: u32 = 20;

/// The runs of one search on one solution, in slices.
pub struct Grading {
    pub(super) search: Search,
    pub(super) results: Results,
    trial: Option<Trial>,
    work: u64,
    /// The busiest timer of the last run that could not be judged.
    busiest_timer: Option<String>,
}

impl Grading {
    /// Fails with the reason if the text cannot run.
    pub fn new(exercise: &Exercise, text: &str, seed: u64, runs: u64) -> Result<Self, String> {
        let record = exercise.record_with(text).map_err(|error| error.to_string())?;
        let search = super::search(&record, seed, None).map_err(|error| error.to_string())?;
        Ok(Self::of(search, runs))
    }

    pub(super) fn of(search: Search, runs: u64) -> Self {
        Self {
            results: Results::new(&search, runs, Shard::WHOLE),
            search,
            trial: None,
            work: 0,
            busiest_timer: None,
        }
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
                let trial = self.trial.take().filter(|_| outcome.is_undecided);
                self.count(outcome, trial.and_then(|trial| trial.busiest_timer()).map(str::to_owned));
            }
            Some(None) => {}
        }
        Ok(())
    }

    fn count(&mut self, outcome: Outcome, busiest_timer: Option<String>) {
        if outcome.is_undecided {
            self.busiest_timer = busiest_timer;
        }
        self.results.add(outcome);
        // A grade names only the functions that never ran.
        if self.is_covered() {
            self.search.stop_tracing();
        }
    }

    pub(super) fn is_covered(&self) -> bool {
        self.results.functions_never_run().is_empty()
    }

    fn budget(&self) -> u64 {
        WORK_AT_FIRST + self.results.runs() * WORK_PER_RUN
    }

    fn verdict(&self) -> Option<Grade> {
        let results = &self.results;
        let (runs, undecided) = (results.runs(), results.undecided());
        let (has_passed, reason) = if let Some(failure) = results.finding() {
            (false, failure.sentence.clone())
        } else if undecided > results.planned() / RUNS_PER_UNDECIDED {
            let reason = say!(
                "{undecided} of {runs} runs could not be judged: they were too long, or a check gave up.",
                undecided,
                runs
            );
            (false, with_timer(&reason, self.busiest_timer.as_deref()))
        } else if self.work > self.budget() {
            let reason =
                say!("The solution exceeds its budget of work. Look for long loops and very short timers.");
            (false, with_timer(reason, self.trial.as_ref().and_then(Trial::busiest_timer)))
        } else if results.is_over() {
            (true, results.what_was_tried())
        } else {
            return None;
        };
        Some(Grade { has_passed, runs, reason, failure: results.finding().cloned() })
    }

    /// Counts the next run, which is made here unless a helper has made it. Returns the grade once it is known. A failure
    /// in the grade is shrunk.
    pub(super) async fn next_run(&mut self, made: Option<Made>) -> Option<Grade> {
        let runs = self.results.runs();
        // A run that exceeds the budget must stop where it would without helpers.
        let mut grade = made.filter(|made| self.work + made.work <= self.budget()).and_then(|made| {
            self.results.next_run()?;
            self.work += made.work;
            self.count(made.outcome, made.busiest_timer);
            self.verdict()
        });
        while grade.is_none() && self.results.runs() == runs {
            grade = self.advance();
            pause().await;
        }
        Some(shrunk(&self.search, grade?).await)
    }
}

fn with_timer(reason: &str, timer: Option<&str>) -> String {
    let advice = timer.map(|timer| say!("The timer “{timer}” fires most often.", timer));
    Vec::from_iter([reason.to_owned()].into_iter().chain(advice)).join(" ")
}

/// Shrinking has a budget of its own. If that does not suffice, the failure stays as it was found.
pub(super) async fn shrunk(search: &Search, grade: Grade) -> Grade {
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
