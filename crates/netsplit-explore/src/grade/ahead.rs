//! Runs that are made before their turn, so that one solution can use every core.
//!
//! A grade is still worked out run by run, on one thread. That thread takes a run from here if it is ready, and
//! otherwise makes it. So it never waits for a helper, and helpers change nothing but the time.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use netsplit_scenarios::edit::code;
use netsplit_scenarios::pausing::pause;
use serde::{Deserialize, Serialize};

use super::grading::{STEPS, WORK_AT_FIRST};
use super::stages::{Planned, ROUNDS};
use crate::find::{FindError, Outcome, Trial};

/// While a helper has the run that is due, the grading thread makes at most so many later ones. Then it gives up on
/// the helper, which may be gone.
const PATIENCE: u32 = 256;

/// A run that a helper is to make.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Loan {
    stage: u8,
    number: u32,
    /// Whether it must report the lines that it runs.
    traces: bool,
}

/// Workers know their runs by numbers.
impl From<Loan> for u64 {
    fn from(Loan { stage, number, traces }: Loan) -> Self {
        Self::from(number) << 9 | Self::from(stage) << 1 | Self::from(traces)
    }
}

impl From<u64> for Loan {
    fn from(run: u64) -> Self {
        Self { stage: (run >> 1) as u8, number: (run >> 9) as u32, traces: run & 1 == 1 }
    }
}

/// A finished run, with what a grade needs to know besides its outcome.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Made {
    pub(super) outcome: Outcome,
    pub(super) work: u64,
    /// Set if the run could not be judged, and one timer made it long.
    pub(super) busiest_timer: Option<String>,
}

/// A helper's run, in slices.
pub struct LentRun {
    trial: Trial,
    work: u64,
}

impl LentRun {
    /// Takes a few steps, and returns the result once the run is over. That is `None` for a run that may exceed the
    /// budget of work, since only the earlier runs tell where it must stop.
    pub fn advance(&mut self) -> Option<Option<Made>> {
        let before = code::work_done();
        let outcome = self.trial.advance(STEPS);
        self.work += code::work_done() - before;
        let Some(outcome) = outcome else { return (self.work > WORK_AT_FIRST).then_some(None) };
        let busiest_timer = outcome.is_undecided.then(|| self.trial.busiest_timer()).flatten();
        Some(Some(Made { outcome, work: self.work, busiest_timer: busiest_timer.map(str::to_owned) }))
    }
}

/// The random runs of one solution, as threads share them.
pub struct RunQueue {
    pub(super) stages: Vec<Planned>,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// By stage, the number of its runs that somebody has taken.
    taken: Vec<u64>,
    /// By stage and number, the runs that are back and not yet counted.
    back: BTreeMap<(usize, u64), Option<Made>>,
    /// Whether all of the script's functions have run.
    is_covered: bool,
    /// Whether a run has failed or is too costly. Later ones will probably not count.
    has_failed: bool,
    is_closed: bool,
}

impl RunQueue {
    pub(super) fn new(stages: Vec<Planned>) -> Self {
        Self { state: Mutex::new(State { taken: vec![0; stages.len()], ..State::default() }), stages }
    }

    /// The earliest run that nobody has taken; `None` if no further one is needed.
    pub fn lend(&self) -> Option<Loan> {
        let mut state = self.state();
        let is_open = |round: u64, stage: usize| {
            let Planned { kind, runs, .. } = &self.stages[stage];
            round >= kind.first_round() && state.taken[stage] < round.min(*runs)
        };
        let open = |round| (0..self.stages.len()).find(|stage| is_open(round, *stage));
        let stage = ROUNDS.into_iter().find_map(open).filter(|_| !state.has_failed && !state.is_closed)?;
        let (number, traces) = (state.taken[stage].try_into().ok()?, !state.is_covered);
        let loan = Loan { stage: stage.try_into().ok()?, number, traces };
        state.taken[stage] += 1;
        Some(loan)
    }

    /// Starts a run. It may have been lent by another queue for the same solution and seed.
    pub fn begin(&self, Loan { stage, number, traces }: Loan) -> Result<LentRun, FindError> {
        let before = code::work_done();
        let trial = self.stages[usize::from(stage)].search.trial_tracing(number.into(), traces)?;
        Ok(LentRun { trial, work: code::work_done() - before })
    }

    /// Takes a run back. Without a result, the grading thread makes it again.
    pub fn settle(&self, loan: Loan, made: Option<Made>) {
        let mut state = self.state();
        state.has_failed |= made.as_ref().is_none_or(|made| made.outcome.finding.is_some());
        state.back.insert((loan.stage.into(), loan.number.into()), made);
    }

    /// Makes a run on this thread, and settles it.
    pub async fn make(&self, loan: Loan) {
        // The grading thread will meet the same error, and report it.
        let Ok(mut run) = self.begin(loan) else { return self.settle(loan, None) };
        while !self.state().is_closed {
            if let Some(made) = run.advance() {
                return self.settle(loan, made);
            }
            pause().await;
        }
    }

    /// The result of a run that is due, unless the caller has to make it.
    pub(super) async fn take(&self, stage: usize, number: u64) -> Option<Made> {
        if self.claim(stage, number) {
            return None;
        }
        for _ in 0..PATIENCE {
            if self.state().back.contains_key(&(stage, number)) {
                break;
            }
            let Some(loan) = self.lend() else { break };
            self.make(loan).await;
        }
        self.state().back.remove(&(stage, number)).flatten()
    }

    /// Whether nobody had taken this run.
    fn claim(&self, stage: usize, number: u64) -> bool {
        let taken = &mut self.state().taken[stage];
        let is_free = number >= *taken;
        *taken = (*taken).max(number + 1);
        is_free
    }

    /// Later runs need not report their lines.
    pub(super) fn stop_tracing(&self) {
        self.state().is_covered = true;
    }

    /// No further run of this stage is needed.
    pub(super) fn end_stage(&self, stage: usize) {
        self.state().taken[stage] = u64::MAX;
    }

    /// Stops all helpers, also in the middle of a run.
    pub fn close(&self) {
        self.state().is_closed = true;
    }

    fn state(&self) -> MutexGuard<'_, State> {
        // No change to the state can be left half done.
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use netsplit_scenarios::exercise::{Exercise, shipped};
    use netsplit_scenarios::pausing::{advance, finish};
    use serde_json::Value;

    use super::super::{Grade, Grader, grade};
    use super::Loan;

    const RIGHT: &str = include_str!("../../../../tests/exercises/two-phase-commit.rhai");

    fn exercise() -> Exercise {
        let mut document: Value =
            serde_json::from_str(shipped::document("two-phase-commit").unwrap()).unwrap();
        document["runs"] = 25.into();
        Exercise::from_json(&document.to_string()).unwrap()
    }

    /// Grades with a helper that takes three runs at each of the first pauses, and does this with each.
    fn helped(text: &str, help: fn(&Grader, Loan)) -> Grade {
        let grader = Grader::new(&exercise(), text, 1).unwrap();
        let mut grading = Box::pin(grader.grade());
        for pause in 0.. {
            let loans = Vec::from_iter((0..3).filter(|_| pause < 30).filter_map(|_| grader.runs().lend()));
            loans.into_iter().rev().for_each(|loan| help(&grader, u64::from(loan).into()));
            if let Some(grade) = advance(grading.as_mut()) {
                return grade;
            }
        }
        unreachable!("a grade comes")
    }

    #[test]
    fn a_grade_is_the_same_whatever_helpers_do() {
        let right = exercise().text_in(RIGHT).to_owned();
        // Each run stays within the first budget, and a few together exceed it. A character is charged like the longest
        // string, and takes no time.
        let waste = r#"fn on_resend() { let s = ""; s.pad(60000, 'x'); for i in 0..90 { let c = 'a'; }"#;
        let costly = right.replacen("fn on_resend() {", waste, 1);
        let skeleton = exercise().skeleton().to_owned();
        for (text, reason) in
            [(&right, "Nothing found"), (&skeleton, "is violated"), (&costly, "budget of work")]
        {
            let alone = grade(&exercise(), text, 1);
            assert!(
                alone.reason.contains(reason) && (alone.runs > 1 || alone.failure.is_some()),
                "{alone:?}"
            );
            assert_eq!(helped(text, |grader, loan| finish(grader.runs().make(loan))), alone);
            assert_eq!(helped(text, |_, _| {}), alone, "the helper is gone");
        }
    }
}
