//! The runs inside a worker. Records, options and outcomes come and go as JSON.

use netsplit_explore::batch::{self, BadRun, Task};
use netsplit_explore::find::{self, FindError, Search};
use netsplit_explore::grade::{Grader, LentRun, Made};
use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::exercise::{Exercise, ExerciseError};
use serde_json::to_string;
use thiserror::Error;

use super::message::Source;

#[derive(Default)]
pub(super) struct Engine {
    search: Option<Search>,
    grader: Option<Grader>,
    trial: Option<Trial>,
}

/// Events in one step of a batch's run. Unlike a search, it need not know which of them panics.
const BATCH_STEP: u32 = 32;

enum Trial {
    OfSearch(Box<find::Trial>),
    OfBatch(Box<batch::Trial>),
    OfSolution(Box<LentRun>),
    /// A point of a batch that cannot be run.
    Invalid(BadRun),
}

/// Why a worker gives up. It is written to the browser's console.
#[derive(Debug, Error)]
pub(super) enum EngineError {
    #[error(transparent)]
    Record(#[from] OpenError),
    #[error(transparent)]
    Json(#[from] serde_json::Error),
    #[error(transparent)]
    Find(#[from] FindError),
    #[error(transparent)]
    Exercise(#[from] ExerciseError),
    #[error("the solution cannot run: {0}")]
    Refused(String),
    #[error("no search is prepared")]
    NoSearch,
    #[error("no run has begun")]
    NoRun,
}

impl Engine {
    /// Replaces the search or the solution. The record's protocol must be loaded.
    pub(super) fn prepare(&mut self, record: &str, options: &str) -> Result<(), EngineError> {
        *self = Self::default();
        match serde_json::from_str(options)? {
            Source::Search(options) => {
                self.search = Some(Search::new(&RunRecord::from_json(record)?, &options)?);
            }
            Source::Solution { exercise, text, seed } => {
                let grader = Grader::new(&Exercise::from_json(&exercise)?, &text, seed);
                self.grader = Some(grader.map_err(|grade| EngineError::Refused(grade.reason))?);
            }
        }
        Ok(())
    }

    pub(super) fn begin(&mut self, run: u64, task: Option<&str>) -> Result<(), EngineError> {
        self.trial = Some(match task {
            None if let Some(grader) = &self.grader => {
                Trial::OfSolution(Box::new(grader.runs().begin(run.into())?))
            }
            None => Trial::OfSearch(Box::new(self.search.as_ref().ok_or(EngineError::NoSearch)?.trial(run)?)),
            Some(task) => {
                let (record, probe): (String, _) = serde_json::from_str(task)?;
                match RunRecord::from_json(&record)
                    .and_then(|record| batch::Trial::begin(Task { record, probe }))
                {
                    Ok(trial) => Trial::OfBatch(Box::new(trial)),
                    Err(error) => Trial::Invalid(error.into()),
                }
            }
        });
        Ok(())
    }

    /// Takes one step, so that the caller knows which step panics. Returns the outcome once the run is over.
    pub(super) fn step(&mut self) -> Result<Option<String>, EngineError> {
        let outcome = match self.trial.as_mut().ok_or(EngineError::NoRun)? {
            Trial::OfSearch(trial) => trial.advance(1).as_ref().map(to_string),
            Trial::OfBatch(trial) => {
                trial.advance(BATCH_STEP).map(|sample| to_string(&batch::Outcome::Ok(sample)))
            }
            Trial::OfSolution(run) => run.advance().as_ref().map(to_string),
            Trial::Invalid(error) => Some(to_string(&batch::Outcome::Err(error.clone()))),
        };
        Ok(outcome.transpose()?)
    }

    /// The outcome of the run, given that its next step panics.
    pub(super) fn outcome_of_panic(&self, reason: &str) -> Result<String, EngineError> {
        Ok(match self.trial.as_ref().ok_or(EngineError::NoRun)? {
            Trial::OfSearch(trial) => to_string(&trial.outcome_of_panic(reason))?,
            Trial::OfSolution(_) => to_string(&None::<Made>)?,
            Trial::OfBatch(_) | Trial::Invalid(_) => {
                to_string(&batch::Outcome::Err(BadRun(reason.to_owned())))?
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use netsplit_explore::find::{Goal, Options, Outcome};
    use serde_json::Value;

    use super::*;
    use crate::workers::message::JobRequest;

    /// Returns the page's search, and an engine that was prepared from the page's message.
    fn both_sides() -> (Search, Engine) {
        let record = RunRecord::from_json(r#"{ "schema": 1, "nodes": 3 }"#).unwrap();
        let options = Options { seed: u64::MAX, ..Options::default() };
        let request: Value =
            serde_json::from_str(&JobRequest::search(&record, &options).message(1, None)).unwrap();
        let mut engine = Engine::default();
        engine
            .prepare(request["records"][0].as_str().unwrap(), request["options"].as_str().unwrap())
            .unwrap();
        (Search::new(&record, &options).unwrap(), engine)
    }

    #[test]
    fn a_run_has_the_same_outcome_as_on_the_page() {
        let (search, mut engine) = both_sides();
        engine.begin(5, None).unwrap();
        let outcome = (0..u32::MAX).find_map(|_| engine.step().unwrap()).unwrap();
        assert_eq!(serde_json::from_str::<Outcome>(&outcome).unwrap(), search.trial(5).unwrap().finish());
    }

    #[test]
    fn a_panic_is_a_finding_at_the_step_before_it() {
        let (search, mut engine) = both_sides();
        let mut trial = search.trial(5).unwrap();
        assert_eq!(trial.advance(10), None);
        engine.begin(5, None).unwrap();
        assert!((0..10).all(|_| engine.step().unwrap().is_none()));
        let outcome: Outcome = serde_json::from_str(&engine.outcome_of_panic("overflow").unwrap()).unwrap();
        assert_eq!(outcome, trial.outcome_of_panic("overflow"));
        assert_eq!(outcome.finding.unwrap().goal, Goal::Abort);
    }
}
