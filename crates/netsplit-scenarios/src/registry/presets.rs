//! Presets: names for sets of ordinary parameters. Choosing one writes its values, so no run depends on this table.

use netsplit_sim::describe::ParamValue;
use netsplit_sim::time::SimDuration;

use crate::document::Scenario;

/// The name under which documents and the command line choose one.
pub const PARAMETER: &str = "preset";

type Values = &'static [(&'static str, &'static str)];

/// etcd 3.4. Its request timeout is 5 s and two election timeouts.
const ETCD: Values = &[
    ("forward_writes", "true"),
    ("election_timeout_min", "1s"),
    ("election_timeout_max", "2s"),
    ("heartbeat_interval", "100ms"),
    ("etcd_timers", "true"),
    ("pre_vote", "false"),
    ("check_quorum", "true"),
    ("disregard_request_vote", "true"),
    ("leader_noop", "true"),
    ("backtracking", "conflict_term"),
    ("max_entries_per_append", "1000"),
    ("read_mode", "read_index"),
    ("follower_reads", "read_index"),
    ("batch_reads", "true"),
    ("leader_disk", "blocks_next"),
    ("strict_reconfiguration", "true"),
    ("empty_disk_stays_out", "true"),
    ("client_timeout", "7s"),
    ("client_moves_on", "true"),
];

/// Here `preset` is also a released parameter, which alone changes only the servers.
const CASSANDRA: Values =
    &[(PARAMETER, "cassandra"), ("skip_dead_coordinator", "true"), ("client_timestamps", "true")];

/// A protocol; the name of the preset that restores its defaults; and that of a real system, with its values.
const PRESETS: [(&str, [&str; 2], Values); 2] =
    [("raft", ["paper", "etcd"], ETCD), ("quorum-replication", ["dynamo", "cassandra"], CASSANDRA)];

/// A protocol's presets: that of its paper, and that of a real system.
pub fn names(protocol: &str) -> &'static [&'static str] {
    PRESETS.iter().find(|(of, ..)| *of == protocol).map_or(&[], |(_, names, _)| names)
}

/// The parameters that a preset writes, the most characteristic first.
pub fn values(protocol: &str, preset: &str) -> Option<Vec<(&'static str, ParamValue)>> {
    let (_, [paper, _], values) =
        PRESETS.iter().find(|(of, names, _)| *of == protocol && names.contains(&preset))?;
    let params = (super::find(protocol)?.about)().params;
    let default = |name| Some(params.iter().find(|param| param.name == name)?.kind.default());
    values
        .iter()
        .map(|&(name, text)| Some((name, if preset == *paper { default(name)? } else { parse(text) })))
        .collect()
}

/// Whether `preset` is only a shorthand for this protocol, and no parameter of its own.
pub fn is_shorthand(protocol: &str) -> bool {
    PRESETS.iter().any(|(of, _, values)| *of == protocol && values[0].0 != PARAMETER)
}

/// Sets a parameter, or all those of a preset.
pub fn set(scenario: &mut Scenario, name: &str, value: ParamValue) {
    match &value {
        ParamValue::Name(preset)
            if name == PARAMETER
                && let Some(all) = values(&scenario.protocol, preset) =>
        {
            all.into_iter().for_each(|(name, value)| scenario.set_param(name, value));
        }
        _ => scenario.set_param(name, value),
    }
}

/// A value as it is typed: a number, a time, a switch, or else a name.
pub fn parse(text: &str) -> ParamValue {
    let nanos = text.parse::<SimDuration>().ok().map(|time| time.0);
    let number = text.parse().ok().or(nanos).map(ParamValue::Number);
    number.or(text.parse().ok().map(ParamValue::Switch)).unwrap_or_else(|| ParamValue::Name(text.to_owned()))
}
