//! Settings that a run ignores. A verdict on such a run is about another system than the one that its author meant.

use netsplit_map::{Map, Part};
use netsplit_sim::intervention::Intervention;
use netsplit_words::say;

use super::{inert, without_effect};
use crate::document::run_record::RunRecord;
use crate::document::{Scenario, json};

/// The settings of a database that only asynchronous replication uses.
const UNUSED_BY_CLUSTERS: [&str; 9] =
    ["workers", "time", "spread", "slow", "queue", "discipline", "lag", "failover", "rebuild"];

/// A sentence for each flaw that lacks a setting, and for each part of a map whose settings are not used.
pub fn ignored(record: &RunRecord) -> Vec<String> {
    // An altered message can do what a flaw otherwise needs a lying server for.
    let is_tampered = record.script.iter().any(|entry| matches!(entry.what, Intervention::Tamper(..)));
    let mut all = if is_tampered { Vec::new() } else { idle_flaws(&record.scenario) };
    all.extend(record.scenario.map().into_iter().flatten().flat_map(|map| ignored_in_map(&map)));
    all
}

/// A sentence for each flaw that lacks a setting.
pub fn idle_flaws(scenario: &Scenario) -> Vec<String> {
    without_effect(&Vec::from_iter(scenario.flaws.iter().map(String::as_str)), scenario)
}

/// A sentence for each parameter or flaw that the JSON of a scenario sets in vain.
pub fn ignored_in_file(text: &str, scenario: &Scenario) -> Vec<String> {
    json::parse(text).map_or_else(|_| Vec::new(), |document| inert::settings(&document["params"], scenario))
}

/// A sentence for each Raft or quorum cluster that was given settings which it does not use.
pub fn ignored_in_map(map: &Map) -> Vec<String> {
    let clusters = map.parts.iter().chain(&map.changes).filter(|part| part.is_cluster());
    let mut all = Vec::new();
    for sentence in clusters.filter_map(unused_settings) {
        if !all.contains(&sentence) {
            all.push(sentence);
        }
    }
    all
}

fn unused_settings(part: &Part) -> Option<String> {
    let usual = Part::new(&part.name, part.kind);
    let is_given = |setting: &&str| {
        part.get(setting) != usual.get(setting) && !part.assumed.iter().any(|assumed| assumed == setting)
    };
    let settings = Vec::from_iter(UNUSED_BY_CLUSTERS.into_iter().filter(is_given)).join(", ");
    (!settings.is_empty()).then(|| {
        say!(
            "{name} is a Raft or quorum cluster, which ignores these settings: {settings}. Remove them, or use asynchronous replication.",
            name = part.name,
            settings
        )
    })
}
