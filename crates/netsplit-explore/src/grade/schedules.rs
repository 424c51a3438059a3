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

/// A solution passes only if every schedule that the exercise asks for has been tried. The search goes on beyond those
/// for as long as it can, since any failing run counts.
pub(super) async fn every_schedule(search: &Search, schedules: Schedules) -> Result<Grade, FindError> {
    let Schedules { requests, restarts, timers, duplicates, memory, steps, .. } = schedules;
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
    let otherwise = match all.cleared_depth().zip(steps) {
        Some((depth, steps)) if depth >= u64::from(steps.get()) => {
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
    let grade = Grading::of(search.of_walks()?, WALKS).up_to(u64::MAX).await?;
    grade.failure.as_ref().is_some_and(Finding::has_ordinary_delays).then_some(grade)
}
