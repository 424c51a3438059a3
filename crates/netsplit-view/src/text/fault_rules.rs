//! Fault rules on the page: their sentences, and the choices of their form.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::describe::Facts;
use netsplit_sim::extension::{Action, FaultRule, Target};
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use crate::format;
use crate::stage::regions::OUTAGE;

/// `Pause the leader at 10 s for 2 s, every 5 s`.
pub fn sentence(rule: &FaultRule) -> String {
    let (target, at) = (target_name(&rule.target), seconds(rule.at.0));
    let mut text = match rule.action {
        Action::Crash => say!("Crash {target} at {at}", target, at),
        Action::Pause => say!("Pause {target} at {at}", target, at),
        _ => say!("Cut off {target} at {at}", target, at),
    };
    if let Some(lasts) = rule.lasts {
        text = say!("{fault} for {length}", fault = text, length = seconds(lasts.0));
    }
    if let Some(every) = rule.every {
        text = say!("{fault}, every {period}", fault = text, period = seconds(every.0));
        if let Some(until) = rule.until {
            text = say!("{fault} until {end}", fault = text, end = seconds(until.0));
        }
    }
    text
}

/// Seconds as they were typed, without trailing zeros.
fn seconds(nanos: u64) -> String {
    let digits = format!("{}.{:09}", nanos / 1_000_000_000, nanos % 1_000_000_000);
    format!("{} s", format::decimal(digits.trim_end_matches('0').trim_end_matches('.')))
}

/// `the leader`, `Frankfurt`, `n1`.
pub fn target_name(target: &Target) -> String {
    match target {
        Target::Leader => say!("the leader").to_owned(),
        Target::LeaderRegion => say!("the leader's region").to_owned(),
        Target::PartOf(id) => say!("the whole part of {id}", id),
        named => format!("{named:#}"),
    }
}

/// The targets that a rule of this run can have, the most usual one first.
pub fn targets(record: &RunRecord, facts: &Facts) -> Vec<Target> {
    let regions = record.regions().map_or(&[][..], |regions| &regions.0[..]);
    let mut targets = Vec::new();
    if facts.has_cluster_leader() {
        targets.push(Target::Leader);
        targets.extend((!regions.is_empty()).then_some(Target::LeaderRegion));
    }
    targets.extend(regions.iter().map(|region| Target::Region(region.name.clone())));
    targets.extend(record.scenario.topology().servers().map(Target::Node));
    targets
}

/// The rule that the form proposes: a crash at 10 s for 5 s, or earlier and shorter if the run is.
pub fn usual(record: &RunRecord, target: Target) -> FaultRule {
    const MILLI: u64 = 1_000_000;
    let at = (record.scenario.until.0 / 3 / MILLI * MILLI).clamp(MILLI, OUTAGE[0].0);
    let mut rule = FaultRule::new(Action::Crash, target, SimTime(at));
    rule.lasts = Some(SimDuration(at / 2));
    rule
}
