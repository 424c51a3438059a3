//! The random runs of a grade: those that the exercise asks for, and others that keep luck out of the result.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::exercise::Exercise;
use netsplit_words::say;

use super::ahead::RunQueue;
use super::grading::{Grading, STEPS};
use super::{Grade, search};
use crate::find::{FindError, Method, Search};

/// Most wrong solutions fail within the first runs of some stage, so the stages take turns, up to this many runs.
pub(super) const ROUNDS: [u64; 3] = [20, 200, u64::MAX];
/// For this many runs of an exercise, each type of fault gets one of its own.
const RUNS_PER_FOCUSED: u64 = 60;
const FEWEST_FOCUSED: u64 = 4;
/// For this many, there is one long run, which costs as much as about ten.
const RUNS_PER_LONG: u64 = 120;
const FEWEST_LONG: u64 = 4;
/// The runs for each fault that can be repeated. One lasts almost three simulated minutes.
const RUNS_PER_REPEATED: u64 = 2;

/// The runs of one search, before any is made.
pub(super) struct Planned {
    pub(super) kind: Kind,
    pub(super) search: Search,
    pub(super) runs: u64,
}

impl Planned {
    fn new(kind: Kind, mut search: Search, runs: u64) -> Self {
        if kind != Kind::Own {
            search.stop_tracing();
        }
        Self { kind, search, runs }
    }
}

/// What they have shown so far.
pub(super) struct Stage {
    kind: Kind,
    grading: Grading,
    /// Set once it has ended.
    grade: Option<Grade>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    /// On the exercise's own scenario.
    Own,
    /// On this many servers.
    Size(u16),
    Focused,
    Long,
    Repeated,
    Blackout,
}

impl Kind {
    /// Costly runs wait for the round in which each stage goes on to this many runs.
    pub(super) const fn first_round(self) -> u64 {
        match self {
            Self::Own | Self::Size(_) | Self::Focused => ROUNDS[0],
            Self::Long => ROUNDS[1],
            Self::Repeated | Self::Blackout => ROUNDS[2],
        }
    }
}

impl Stage {
    pub(super) fn new(Planned { kind, search, runs }: &Planned) -> Self {
        Self { kind: *kind, grading: Grading::of(search.clone(), *runs), grade: None }
    }

    pub(super) fn runs(&self) -> u64 {
        self.grading.results.runs()
    }

    /// Goes on up to this many runs, as the stage at this position of the queue. Returns the grade if the solution fails.
    async fn failure_within(&mut self, runs: u64, queue: &RunQueue, position: usize) -> Option<Grade> {
        while self.grade.is_none() && self.runs() < runs {
            let made = queue.take(position, self.runs()).await;
            self.grade = self.grading.next_run(made).await;
            if self.kind == Kind::Own && self.grading.is_covered() {
                queue.stop_tracing();
            }
        }
        if self.grade.is_some() {
            queue.end_stage(position);
        }
        let grade = self.grade.clone().filter(|grade| !grade.has_passed)?;
        match self.kind {
            Kind::Own => Some(grade),
            Kind::Size(nodes) => {
                let nodes = grade.failure.as_ref().map_or(nodes, |it| it.record.scenario.nodes);
                Some(Grade {
                    reason: say!("On {nodes} servers: {reason}", nodes, reason = grade.reason),
                    ..grade
                })
            }
            // If these runs are given up, the other stages go on, since a failing run is the better explanation.
            Kind::Focused | Kind::Long | Kind::Repeated | Kind::Blackout => {
                grade.failure.is_some().then_some(grade)
            }
        }
    }

    /// The grade if its runs were given up. They may have hidden a failure, so that is no pass.
    fn refusal(&self) -> Option<Grade> {
        let reason = &self.grade.as_ref().filter(|grade| !grade.has_passed)?.reason;
        Some(Grade::refused(&match self.kind {
            Kind::Blackout => {
                say!("The runs with an outage of up to an hour were given up: {reason}", reason)
            }
            _ => say!("Further runs were given up: {reason}", reason),
        }))
    }

    /// What it has tried without a failure.
    fn sentence(&self) -> Option<String> {
        let (grade, runs) = (self.grade.as_ref()?, self.grading.results.runs());
        Some(match self.kind {
            Kind::Own => grade.reason.clone(),
            Kind::Size(nodes) => say!("Nothing found in {runs} runs on {nodes} servers.", runs, nodes),
            Kind::Focused => say!("Nothing found in {runs} runs with one type of fault each.", runs),
            Kind::Long => say!("Nothing found in {runs} long runs.", runs),
            Kind::Repeated => say!("Nothing found in {runs} runs that repeat one fault.", runs),
            Kind::Blackout => say!("Nothing found in {runs} runs with an outage of up to an hour.", runs),
        })
    }
}

/// The stages, cheapest runs first. The exercise's own come before all, since their first run has no faults.
pub(super) fn stages(exercise: &Exercise, record: &RunRecord, seed: u64) -> Result<Vec<Planned>, FindError> {
    let own = search(record, seed, None)?;
    let mut stages = vec![Planned::new(Kind::Own, own.clone(), exercise.runs())];
    let focused = (exercise.runs() / RUNS_PER_FOCUSED).max(FEWEST_FOCUSED) * own.faults().len() as u64;
    stages.extend((focused > 0).then(|| Planned::new(Kind::Focused, own.by(Method::Focused), focused)));
    for size in exercise.sizes() {
        let search = search(&size.with_clients(record)?, seed, Some(size.nodes))?;
        stages.push(Planned::new(Kind::Size(size.nodes), search, size.runs));
    }
    stages.push(Planned::new(
        Kind::Long,
        own.by(Method::Long),
        (exercise.runs() / RUNS_PER_LONG).max(FEWEST_LONG),
    ));
    let repeated = RUNS_PER_REPEATED * own.repeatable_faults() as u64;
    stages.extend((repeated > 0).then(|| Planned::new(Kind::Repeated, own.by(Method::Repeated), repeated)));
    let blackouts = own.blackouts() as u64;
    stages.extend((blackouts > 0).then(|| Planned::new(Kind::Blackout, own.by(Method::Blackout), blackouts)));
    Ok(stages)
}

/// Lets each stage go on to the number of runs of a round. Returns the grade if the solution fails.
pub(super) async fn failure_in_round(runs: u64, stages: &mut [Stage], queue: &RunQueue) -> Option<Grade> {
    for (position, stage) in stages.iter_mut().enumerate().filter(|(_, it)| runs >= it.kind.first_round()) {
        if let Some(failed) = stage.failure_within(runs, queue, position).await {
            return Some(failed);
        }
    }
    None
}

/// A solution that ignores its clients violates nothing, and fails for that. What the exercise itself gives no evidence
/// for is only mentioned.
pub(super) async fn without_failure(exercise: &Exercise, stages: &[Stage]) -> Result<Grade, FindError> {
    let own = &stages[0].grading;
    let doubt = own.results.verdicts().sentence();
    if let Some(doubt) = &doubt
        && own.results.has_ignored_requests()
        && !exercise.answers_requests()
        && let Some(failure) = own.search.trial(0)?.into_finding(doubt.clone(), STEPS).await
    {
        return Ok(Grade::failed(failure));
    }
    let passed =
        || Grade::passed(&Vec::from_iter(stages.iter().filter_map(Stage::sentence).chain(doubt)).join(" "));
    Ok(stages.iter().find_map(Stage::refusal).unwrap_or_else(passed))
}

#[cfg(test)]
mod tests {
    use netsplit_scenarios::exercise::{Exercise, shipped};

    use super::{Kind, Stage, stages};

    /// A whole grade would spend seconds on the other stages, and on shrinking.
    #[test]
    fn repeating_a_fault_fails_a_growing_timeout_unless_it_has_a_cap() {
        let growing =
            include_str!("../../../../tests/exercises/wrong/failure-detector--patience-without-cap.rhai");
        let capped = growing.replace("+= 70", "= min(this.patience + 70, 1200)");
        let exercise = Exercise::from_json(shipped::document("failure-detector").unwrap()).unwrap();
        let failing = (1..=10).map(|seed| (growing, seed, false));
        for (text, seed, passes) in failing.chain([(&*capped, 1, true)]) {
            let stages = stages(&exercise, &exercise.record_with(text).unwrap(), seed).unwrap();
            let mut stage = Stage::new(stages.iter().find(|stage| stage.kind == Kind::Repeated).unwrap());
            let grade = std::iter::repeat_with(|| stage.grading.advance()).flatten().next().unwrap();
            assert_eq!(grade.has_passed, passes, "seed {seed}: {}", grade.reason);
        }
    }
}
