//! One run of a search, in slices.

use std::any::Any;
use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind};

use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::document::run_record::{Entry, RunRecord};
use netsplit_scenarios::edit::code;
use netsplit_scenarios::open::open_read;
use netsplit_scenarios::pausing::pause;
use netsplit_sim::event::EventKind;
use netsplit_sim::intervention::BadIntervention;
use netsplit_sim::run::Run;
use netsplit_words::say;
use serde::{Deserialize, Serialize};

use super::claims::Tested;
use super::finding::Finding;
use super::goal::Goal;
use super::judge::{Judge, Met};
use super::observe::here;
use super::scheduler::Scheduler;

/// A run is cut short after this many steps, so that a storm of messages cannot stall the search.
const MOST_STEPS: u64 = 200_000;
/// A timer that fires more rarely than once in this many events is not what makes a run long.
const EVENTS_PER_BUSY_TIMER: u64 = 100;

/// A run under way.
pub struct Trial {
    number: u64,
    /// The scenario. The fault schedule is in `run`.
    record: RunRecord,
    run: Box<dyn Run>,
    judge: Judge,
    scheduler: Scheduler,
    /// The run before its first step, if the scheduler may start over.
    start: Option<Box<dyn Run>>,
    /// The lines of the script that have run, if they are traced.
    lines: Option<BTreeSet<usize>>,
    most_steps: u64,
}

/// The result of one run. It can be serialised, to pass between workers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outcome {
    /// The number of the run in its search.
    pub run: u64,
    /// Set if the run meets the goal.
    pub finding: Option<Finding>,
    /// Whether the run or its history was too long to be judged in full, or a property gave up.
    pub is_undecided: bool,
    /// The lines of the script that ran.
    pub lines: BTreeSet<usize>,
    #[serde(default)]
    pub(super) tested: Tested,
}

/// How a slice of a run ended.
enum Slice {
    Underway,
    Ended(Option<Met>),
}

impl Trial {
    pub(super) fn new(
        number: u64,
        record: RunRecord,
        judge: Judge,
        scheduler: Scheduler,
        traces: bool,
    ) -> Result<Self, OpenError> {
        let mut lines = traces.then(BTreeSet::new);
        let run = traced(&mut lines, || open_read(&record))?;
        let start = matches!(scheduler, Scheduler::Walks(..)).then(|| run.fork());
        Ok(Self { number, record, run, judge, scheduler, start, lines, most_steps: MOST_STEPS })
    }

    /// Replaces the number of steps after which the run is cut short.
    pub(super) fn with_most_steps(self, most_steps: u64) -> Self {
        Self { most_steps, ..self }
    }

    /// Takes at most this many steps. Returns the outcome once the run is over.
    pub fn advance(&mut self, steps: u32) -> Option<Outcome> {
        let _names = self.run.use_names();
        let mut lines = self.lines.take();
        let slice = traced(&mut lines, || match catch_unwind(AssertUnwindSafe(|| self.slice(steps))) {
            Ok(Ok(slice)) => slice,
            Ok(Err(error)) => Slice::Ended(Some(self.aborted(&error.to_string()))),
            Err(panic) => Slice::Ended(Some(self.aborted(message_of(&*panic)))),
        });
        self.lines = lines;
        let Slice::Ended(met) = slice else { return None };
        Some(self.outcome(met))
    }

    /// Runs to the end.
    pub fn finish(mut self) -> Outcome {
        loop {
            if let Some(outcome) = self.advance(u32::MAX) {
                return outcome;
            }
        }
    }

    /// The outcome that this run has if its next step panics. WebAssembly cannot unwind, so a caller there asks
    /// for this beforehand.
    pub fn outcome_of_panic(&self, message: &str) -> Outcome {
        self.outcome(Some(self.aborted(message)))
    }

    /// Runs to the end, and makes that moment a finding for a reason that only many runs could show.
    pub(crate) async fn into_finding(mut self, sentence: String, steps: u32) -> Option<Finding> {
        while self.advance(steps).is_none() {
            pause().await;
        }
        self.outcome(Some(Met { goal: Goal::NoProgress, moment: here(&*self.run), sentence })).finding
    }

    /// The name of the timer that has fired most often, unless timers are a small part of the run.
    pub(crate) fn busiest_timer(&self) -> Option<&'static str> {
        let kinds = self.run.about().timers;
        let (mut counts, mut events) = (vec![0_u64; kinds.len()], 0);
        for event in self.run.past() {
            events += 1;
            if let EventKind::Timer { timer, .. } = event.kind
                && let Some(count) = counts.get_mut(usize::from(timer.0))
            {
                *count += 1;
            }
        }
        let (kind, count) =
            kinds.iter().zip(counts).filter(|(kind, _)| kind.on_stage).max_by_key(|it| it.1)?;
        (count > events / EVENTS_PER_BUSY_TIMER).then_some(kind.name)
    }

    pub(super) fn steps(&self) -> u64 {
        self.run.step().0
    }

    fn slice(&mut self, steps: u32) -> Result<Slice, BadIntervention> {
        for _ in 0..steps {
            let (run, scenario) = (&mut *self.run, &self.record.scenario);
            if let Some(met) = self.judge.after_step(run, scenario) {
                return Ok(Slice::Ended(Some(met)));
            }
            if run.step().0 >= self.most_steps {
                self.judge.is_undecided = true;
                return Ok(Slice::Ended(None));
            }
            if self.scheduler.step(run)? {
                continue;
            }
            match (self.judge.at_end(run, scenario), &self.start) {
                (None, Some(start)) if self.scheduler.start_over(scenario.nodes) => self.run = start.fork(),
                (met, _) => return Ok(Slice::Ended(met)),
            }
        }
        Ok(Slice::Underway)
    }

    fn aborted(&self, reason: &str) -> Met {
        let sentence = say!("The simulator cannot continue this run: {reason}.", reason);
        Met { goal: Goal::Abort, moment: here(&*self.run), sentence }
    }

    fn outcome(&self, met: Option<Met>) -> Outcome {
        let finding = met.map(|Met { goal, moment, sentence }| {
            let mut record = self.record.clone();
            record.script = self.run.own_script().into_iter().map(Entry::from).collect();
            record.scenario.opens = moment.time;
            let schedule = self.scheduler.taken().to_vec();
            Finding {
                run: self.number,
                record,
                goal,
                step: moment.step.0,
                time: moment.time,
                sentence,
                schedule,
            }
        });
        let lines = self.lines.clone().unwrap_or_default();
        Outcome {
            run: self.number,
            finding,
            is_undecided: self.judge.is_undecided,
            lines,
            tested: self.judge.tested.clone(),
        }
    }
}

/// Does the work and, unless `lines` is `None`, adds the lines of the script that it runs.
fn traced<T>(lines: &mut Option<BTreeSet<usize>>, work: impl FnOnce() -> T) -> T {
    match lines {
        Some(lines) => code::trace(lines, work),
        None => work(),
    }
}

fn message_of(panic: &(dyn Any + Send)) -> &str {
    let owned = || panic.downcast_ref::<String>().map(String::as_str);
    panic.downcast_ref::<&str>().copied().or_else(owned).unwrap_or("panic")
}
