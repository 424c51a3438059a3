//! What a run has that its protocol or its system model assumes away. The titles begin in lower case.

use std::collections::BTreeSet;

use netsplit_sim::describe::Assumption;
use netsplit_sim::history::Moment;
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::{Finding, Status};
use crate::format;
use crate::text::model_conflicts::conflicts;

fn finding(title: &str, detail: &str, moment: Option<Moment>) -> Finding {
    Finding { moment, ..Finding::new("assumption", Status::NotChecked, title, detail) }
}

/// The rules that are broken on purpose. `flaws` are their names.
pub(crate) fn modified<'a>(run: &dyn Run, flaws: impl IntoIterator<Item = &'a str>) -> Option<Finding> {
    let described = run.about().flaws;
    let meanings: Vec<&str> = flaws
        .into_iter()
        .map(|name| described.iter().find(|flaw| flaw.name == name).map_or(name, |flaw| flaw.meaning))
        .collect();
    (!meanings.is_empty()).then(|| finding(say!("modified protocol"), &meanings.join(" "), None))
}

/// Faults that are present although the system model rules them out.
pub(crate) fn outside_model(run: &dyn Run) -> Option<Finding> {
    let faults = Some(conflicts(run)).filter(|faults| !faults.is_empty())?;
    let detail = say!(
        "The model prevents new faults of this kind, but does not end those that began before it applied. \
         Its guarantees do not cover this run."
    );
    Some(finding(&say!("system model violated ({faults})", faults = format::joined(&faults)), detail, None))
}

/// The first loss of each server's disk.
pub(crate) fn lost_disks(run: &dyn Run) -> Vec<Finding> {
    let Some(banner) = banner(run, Assumption::StableStorage) else { return Vec::new() };
    let mut seen = BTreeSet::new();
    let first_loss = |(what, moment): (&Intervention, Moment)| match *what {
        Intervention::Crash(id, CrashKind::LoseDisk) if seen.insert(id) => {
            Some(finding(&say!("assumption violated ({id}'s disk)", id), &banner, Some(moment)))
        }
        _ => None,
    };
    effective(run).filter_map(first_loss).collect()
}

/// The first message that was tampered with.
pub(crate) fn forged(run: &dyn Run) -> Option<Finding> {
    let banner = banner(run, Assumption::GenuineMessages)?;
    effective(run).find_map(|(what, moment)| {
        let Intervention::Tamper(id, _) = what else { return None };
        Some(finding(&say!("assumption violated (a message {link})", link = id.link), &banner, Some(moment)))
    })
}

/// Clocks that run, or have run, fast or slow. The tolerated drift is a parameter of the protocol, so this
/// only reports that they drift.
pub(crate) fn drift(run: &dyn Run) -> Option<Finding> {
    let banner = banner(run, Assumption::BoundedDrift)?;
    let made = run.fault_schedule().iter().take(run.applied()).filter_map(|entry| match entry.what {
        Intervention::ClockDrift(id, ppm) if ppm != 0 => Some(id),
        _ => None,
    });
    let now = run.topology().servers().filter(|&id| run.clock(id).1 != 0);
    let who = BTreeSet::from_iter(made.chain(now));
    (!who.is_empty()).then(|| finding(&say!("clocks drift ({who})", who = format::names(who)), &banner, None))
}

/// The protocol's description of an assumption, if it makes that assumption.
fn banner(run: &dyn Run, assumption: Assumption) -> Option<String> {
    let found = run.about().intolerable.iter().find(|(known, _)| *known == assumption);
    found.map(|(_, banner)| format::capital(banner))
}

/// The interventions that have taken effect so far.
fn effective(run: &dyn Run) -> impl Iterator<Item = (&Intervention, Moment)> {
    run.fault_schedule().iter().enumerate().take(run.applied()).filter_map(|(index, entry)| {
        Some((&entry.what, run.outcome(index).filter(|applied| applied.refused.is_none())?.moment))
    })
}
