//! Adds and removes fault rules.

use netsplit_sim::extension::FaultRule;
use netsplit_sim::limits;
use netsplit_sim::time::{SimDuration, SimTime};

use crate::document::run_record::RunRecord;

/// How long a run that is extended for a fault goes on after it, so that the recovery shows.
pub(crate) const AFTERMATH: SimDuration = SimDuration::from_secs(10);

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
