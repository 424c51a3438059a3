//! Which faults a failure needs. Runs are deterministic, so nothing is guessed: a fault is removed, and the run replayed.
//!
//! | what | module |
//! |---|---|
//! | what "the same failure" means in another run | `failure` |
//! | what can be removed | `suspects` |
//! | the run with some of those, and the recorded requests | `replays` |
//! | the order in which they are removed | `reduction` |

mod failure;
mod reduction;
mod replays;
mod suspects;

use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use crate::document::Scenario;
use crate::document::run_record::RunRecord;
pub use failure::{Checker, Failure, Request, served_after, wanted};
pub use reduction::{Reduction, chunks};
use replays::Replays;
pub use suspects::{Origin, Suspect, suspects};

/// The text that a run was played from. Its fault schedule depends on the faults, so a replay must begin with that text:
/// a message that a wall has stopped, for example, would otherwise have been withheld.
pub trait Source {
    /// The suspects of its run up to a time, as its author has written them.
    fn written(&self, suspects: Vec<Suspect>, until: SimTime) -> Vec<Suspect>;
    /// The run of the text up to a time, with the parameters of a scenario and without these suspects. `None` if it cannot
    /// be played so.
    fn without(&self, removed: &[&Suspect], scenario: &Scenario, until: SimTime) -> Option<RunRecord>;
}

/// What replays have shown about a failure.
pub struct Diagnosis {
    /// With these alone the failure still happens, and none of them can be left out.
    pub causes: Vec<Suspect>,
    /// The others.
    pub harmless: Vec<Suspect>,
    /// The run without one of the causes.
    pub without: Option<Counterfactual>,
    /// Whether there is no such run, because other faults would stand in for each cause.
    pub is_overdetermined: bool,
    /// If there is no cause: the parameters with whose default value the failure does not happen.
    pub settings: Vec<&'static str>,
}

/// A run that lacks one cause, and does not fail.
pub struct Counterfactual {
    /// That cause.
    pub cause: Suspect,
    /// The run as data.
    pub record: RunRecord,
    /// The run, a little after the time of the failure.
    pub run: Box<dyn Run>,
}

/// Why the causes are not known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unchecked {
    /// A replay of the recorded requests does not fail, even with all faults.
    NotReproduced,
    /// The replays would take too long.
    TooLong,
}

/// Finds the causes of a failure up to the cursor. If the suspects that pass `is_preferred` suffice, the causes are among
/// them. `progress` is told the share of the work that is done.
pub async fn diagnose(
    run: &dyn Run,
    scenario: &Scenario,
    source: Option<&dyn Source>,
    failure: &Failure,
    checker: Option<Checker>,
    is_preferred: &dyn Fn(&Suspect) -> bool,
    progress: &dyn Fn(f64),
) -> Result<Diagnosis, Unchecked> {
    let mut all = suspects(run, scenario, failure.moment(run).step);
    if let Some(source) = source {
        all = source.written(all, failure.moment(run).time);
    }
    let mut replays = Replays::new(run, scenario, source, failure, checker, &all, progress)?;
    let mut kept = Vec::from_iter(0..all.len());
    if !replays.fails_with(&kept).await? {
        return Err(Unchecked::NotReproduced);
    }
    let preferred = Vec::from_iter(kept.iter().copied().filter(|it| is_preferred(&all[*it])));
    if replays.fails_with(&preferred).await? {
        kept = preferred;
    }
    // Preferred faults that do not suffice may merely have been in the way, so they are questioned first.
    let removals = |kept: &[usize]| {
        let (first, later): (Vec<usize>, Vec<_>) = kept.iter().partition(|it| is_preferred(&all[**it]));
        let of_group = |group: Vec<usize>| chunks(group.len()).map(move |chunk| group[chunk].to_vec());
        Vec::from_iter(of_group(first).chain(of_group(later)))
    };
    let mut reduction = Reduction::new(removals(&kept));
    while let Some(removed) = reduction.candidate(|_| false) {
        let rest = Vec::from_iter(kept.iter().copied().filter(|it| !removed.contains(it)));
        if replays.fails_with(&rest).await? {
            kept = rest;
            reduction.accept(removals(&kept));
        } else {
            reduction.reject();
        }
    }
    let (first, later): (Vec<_>, Vec<_>) = kept.iter().rev().partition(|it| is_preferred(&all[**it]));
    // The causes stand even if there is no time left for these two.
    let without = replays.without_one_of(&[first, later].concat()).await;
    let is_overdetermined = !kept.is_empty() && matches!(without, Ok(None));
    let without = without.unwrap_or_default();
    let settings =
        if kept.is_empty() { replays.decisive_settings().await.unwrap_or_default() } else { Vec::new() };
    let those = |are_kept| {
        (0..).zip(&all).filter(|(it, _)| kept.contains(it) == are_kept).map(|(_, it)| it.clone()).collect()
    };
    Ok(Diagnosis { causes: those(true), harmless: those(false), without, is_overdetermined, settings })
}
