//! Fault rules on the page: their sentences, the choices of their form, and the walls that they raise.

use netsplit_scenarios::run_record::RunRecord;
use netsplit_sim::describe::{About, Tone};
use netsplit_sim::extension::{Action, FaultRule, Target};
use netsplit_sim::id::WallId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::limits;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use crate::format;
use crate::regions::{self, OUTAGE};

/// How long a run that is extended for a fault goes on after it, so that the recovery shows.
pub(crate) const AFTERMATH: SimDuration = SimDuration::from_secs(10);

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
        named => named.to_string(),
    }
}

/// The targets that a rule of this run can have, the most usual one first.
pub fn targets(record: &RunRecord, about: &About) -> Vec<Target> {
    let regions = record.regions().map_or(&[][..], |regions| &regions.0[..]);
    let mut targets = Vec::new();
    if about.roles.iter().any(|role| role.tone == Tone::Lead) {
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

/// Adds a rule, in the place of `replaced` if the record has that. A run that would end before the rule
/// strikes is extended.
pub fn put(record: &mut RunRecord, replaced: Option<&FaultRule>, rule: &FaultRule) {
    record.change_extension(|extension| {
        let rules = &mut extension.faults;
        match rules.iter().position(|other| Some(other) == replaced) {
            Some(place) => rules[place] = rule.clone(),
            None if rules.contains(rule) => {}
            None => rules.push(rule.clone()),
        }
    });
    if rule.at >= record.scenario.until {
        record.scenario.until = (first_end(rule) + AFTERMATH).min(SimTime(limits::UNTIL));
    }
}

/// When a rule's first fault ends, or begins if it never ends.
pub(crate) fn first_end(rule: &FaultRule) -> SimTime {
    rule.at + rule.lasts.unwrap_or(SimDuration::ZERO)
}

/// Removes a rule. It is found by value, because a compared run may have it at another position.
pub fn remove(record: &mut RunRecord, rule: &FaultRule) {
    record.change_extension(|extension| extension.faults.retain(|other| other != rule));
}

/// The servers of the leader's region are down during the [`OUTAGE`].
fn leader_outage() -> FaultRule {
    let mut rule = FaultRule::new(Action::Crash, Target::LeaderRegion, OUTAGE[0]);
    rule.lasts = Some(OUTAGE[1].since(OUTAGE[0]));
    rule
}

/// Replaces the run's outage with a cut around the region at this position or, without one, with a crash of the
/// leader's region.
pub fn set_outage(record: &mut RunRecord, region: Option<usize>) {
    if let Some(position) = region {
        remove(record, &leader_outage());
        regions::add_outage(record, position);
    } else {
        regions::remove_outage(record);
        record.scenario.until = record.scenario.until.max(OUTAGE[2]);
        put(record, None, &leader_outage());
    }
}

/// Whether a fault rule has raised this wall.
pub fn owns_wall(run: &dyn Run, id: WallId) -> bool {
    run.script().iter().enumerate().any(|(index, entry)| {
        matches!(entry.what, Intervention::SetWall(wall, _) if wall == id) && run.rule_of(index).is_some()
    })
}
