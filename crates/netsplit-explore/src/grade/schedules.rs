//! The exhaustive searches of an exercise.

use netsplit_scenarios::edit::code;
use netsplit_scenarios::exercise::further::Schedules;
use netsplit_scenarios::pausing::pause;
use netsplit_sim::transitions::DrawCoverage;
use netsplit_words::say;

use super::Grade;
use super::grading::{Grading, STEPS, WORK_AT_FIRST, shrunk};
use crate::find::exhaustive::{Bounds, Ending, Exhaustive};
use crate::find::{FindError, Finding, Search};

/// The runs of random schedules that stand in for an exhaustive search.
const WALKS: u64 = 100;

/// The search of the Paxos exercise as stored copies and links have it, from before `steps` existed. No solution can
/// complete it.
const STORED_PAXOS: Schedules =
    Schedules { nodes: 3, requests: 2, restarts: 0, timers: 1, duplicates: 0, memory: 320, steps: None };

/// The length up to which every schedule must be tried; `None` for all of them.
fn required_steps(schedules: Schedules) -> Option<u8> {
    schedules.steps.map(u8::from).or((schedules == STORED_PAXOS).then_some(9))
}

/// A solution passes only if every schedule that the exercise asks for has been tried. The search goes on beyond those
/// for as long as it can, since any failing run counts.
pub(super) async fn every_schedule(search: &Search, schedules: Schedules) -> Result<Grade, FindError> {
    let Schedules { requests, restarts, timers, duplicates, memory, .. } = schedules;
    let start =
        || Exhaustive::new(search, Bounds { requests, keys: 1, restarts, timers, duplicates }.into(), memory);
    let mut all = match start() {
        Err(FindError::NotExhaustible(_)) => {
            let passed = || Grade::passed(say!("An exhaustive search could not try every schedule."));
            return Ok(random_schedules(search).await.unwrap_or_else(passed));
        }
        all => within_budget(all?).await?,
    };
    if all.judgement().is_pass() {
        return Ok(Grade::passed(say!("A small exhaustive search found nothing.")));
    }
    let otherwise = match all.cleared_depth().zip(required_steps(schedules)) {
        Some((depth, steps)) if depth >= u64::from(steps) => {
            Grade::passed(&say!("Nothing found in any schedule of up to {depth} steps.", depth))
        }
        _ => Grade::refused(&say!(
            "Inconclusive: the exhaustive search could not check every schedule that the exercise asks for ({progress}).",
            progress = all.progress()
        )),
    };
    if all.finding().is_none() && all.draws() != DrawCoverage::Irrelevant {
        // With one value for each draw, the same memory reaches deeper.
        drop(all);
        all = within_budget(start()?.with_fixed_draws()).await?;
    }
    Ok(match all.ending() {
        Some(Ending::Found(failure)) => shrunk(search, Grade::failed((**failure).clone())).await,
        _ => otherwise,
    })
}

async fn within_budget(mut all: Exhaustive) -> Result<Exhaustive, FindError> {
    let mut work = 0;
    while all.ending().is_none() && work <= WORK_AT_FIRST {
        let before = code::work_done();
        all.advance(STEPS)?;
        work += code::work_done() - before;
        pause().await;
    }
    Ok(all)
}

/// Takes the place of an exhaustive search for a solution that reads the clock. Time stands still in a walk, which
/// may break a right solution. So a failure counts only if it happens again in a run with ordinary delays.
async fn random_schedules(search: &Search) -> Option<Grade> {
    let mut grading = Grading::of(search.of_walks()?, WALKS);
    let grade = loop {
        if let Some(grade) = grading.next_run(None).await {
            break grade;
        }
    };
    grade.failure.as_ref().is_some_and(Finding::has_ordinary_delays).then_some(grade)
}

#[cfg(test)]
mod tests {
    use netsplit_scenarios::exercise::shipped;
    use serde_json::Value;

    use super::*;

    #[test]
    fn a_stored_paxos_exercise_requires_as_many_steps_as_the_shipped_one() {
        let mut exercise: Value = serde_json::from_str(shipped::document("paxos").unwrap()).unwrap();
        let shipped: Schedules = serde_json::from_value(exercise["exhaustive"][0].take()).unwrap();
        let stored = Schedules { steps: None, ..shipped };
        assert_eq!([shipped, stored].map(required_steps), [Some(9); 2]);
        assert_eq!(required_steps(Schedules { requests: 3, ..stored }), None);
    }
}
