//! Presets and other shorthands: names for sets of ordinary parameters. Choosing one writes its values, so no run depends on this table.

use netsplit_sim::describe::ParamValue;
use netsplit_sim::id::NodeId;
use netsplit_sim::time::SimDuration;

use crate::document::Scenario;

/// The name under which documents and the command line choose one.
pub const PARAMETER: &str = "preset";

/// A shorthand for both bounds of Raft's election timeout.
pub const ELECTION_TIMEOUT: &str = "election_timeout";
/// A number of a server, which may also be written as its name.
pub const FIRST_LEADER: &str = "first_leader";
/// The switch by which the clients' clocks give the timestamps, and not the servers'.
pub(crate) const CLIENT_TIMESTAMPS: &str = "client_timestamps";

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
    &[(PARAMETER, "cassandra"), ("skip_dead_coordinator", "true"), (CLIENT_TIMESTAMPS, "true")];

/// What etcd 3.6 and its Go client add to [`ETCD`]. A member repeats an unanswered ReadIndex after half a second.
const ETCD_3_6: Values = &[
    ("client_routing", "round_robin"),
    ("client_retry", "500ms"),
    ("pre_vote", "true"),
    ("add_with_quorum", "true"),
    ("vote_at_start", "true"),
    ("snapshot_threshold", "10000"),
    ("trailing_entries", "5000"),
];

/// What Cassandra 5 and its Java driver 4 add to [`CASSANDRA`]. The failure detector convicts at φ = 8, which takes
/// 8 ln 10 heartbeats of a second each. The levels are the application's choice, so they are left alone.
const CASSANDRA_5: Values = &[
    ("round_robin", "true"),
    ("request_timeout", "2s"),
    ("read_timeout", "5s"),
    ("client_timeout", "2s"),
    ("down_after", "18s"),
    ("relay_writes", "true"),
    ("virtual_nodes", "16"),
    ("probe_interval", "1s"),
];

/// The presets of one protocol.
struct Family {
    protocol: &'static str,
    /// The preset that restores the defaults, the released one of a real system, and that system as it is today.
    names: [&'static str; 3],
    released: Values,
    /// On top of `released`. Its first parameter is one that no released run sets.
    current: Values,
}

static FAMILIES: [Family; 2] = [
    Family { protocol: "raft", names: ["paper", "etcd", "etcd-3.6"], released: ETCD, current: ETCD_3_6 },
    Family {
        protocol: "quorum-replication",
        names: ["dynamo", "cassandra", "cassandra-5"],
        released: CASSANDRA,
        current: CASSANDRA_5,
    },
];

fn family(protocol: &str) -> Option<&'static Family> {
    FAMILIES.iter().find(|family| family.protocol == protocol)
}

/// The presets of a protocol's lab, and of a sweep that names none: that of its paper, and that of a real system.
pub fn names(protocol: &str) -> &'static [&'static str] {
    family(protocol).map_or(&[], |family| &family.names[..2])
}

/// Those, and then the [`current`] one.
pub fn all_names(protocol: &str) -> &'static [&'static str] {
    family(protocol).map_or(&[], |family| &family.names)
}

/// The preset of the real system as it is run today.
pub fn current(protocol: &str) -> Option<&'static str> {
    all_names(protocol).last().copied()
}

/// Whether a scenario has the clients of the [`current`] preset, or a variant of them.
pub fn is_current(scenario: &Scenario) -> bool {
    family(&scenario.protocol).is_some_and(|family| {
        let (name, _) = family.current[0];
        scenario.params.get(name).is_some_and(|value| Some(value) != default(family, name).as_ref())
    })
}

fn default(family: &Family, name: &str) -> Option<ParamValue> {
    let params = (super::find(family.protocol)?.about)().params;
    Some(params.iter().find(|param| param.name == name)?.kind.default())
}

/// The parameters that a preset writes, the most characteristic first.
pub fn values(protocol: &str, preset: &str) -> Option<Vec<(&'static str, ParamValue)>> {
    let family = family(protocol)?;
    let parsed = |&(name, text): &(&'static str, &str)| (name, parse(text));
    match family.names.iter().position(|name| *name == preset)? {
        0 => family.released.iter().map(|&(name, _)| Some((name, default(family, name)?))).collect(),
        1 => Some(family.released.iter().map(parsed).collect()),
        _ => {
            let kept =
                family.released.iter().filter(|(name, _)| family.current.iter().all(|it| it.0 != *name));
            Some(kept.chain(family.current).map(parsed).collect())
        }
    }
}

/// What choosing a preset writes in this scenario: its values, and the defaults for what the current one leaves behind.
pub fn changes(scenario: &Scenario, preset: &str) -> Option<Vec<(&'static str, ParamValue)>> {
    let (family, mut all) = (family(&scenario.protocol)?, values(&scenario.protocol, preset)?);
    for &(name, _) in family.current.iter().filter(|_| is_current(scenario)) {
        if all.iter().all(|(own, _)| *own != name) {
            all.push((name, default(family, name)?));
        }
    }
    Some(all)
}

/// Whether `preset` is only a shorthand for this protocol, and no parameter of its own.
pub fn is_shorthand(protocol: &str) -> bool {
    family(protocol).is_some_and(|family| family.released[0].0 != PARAMETER)
}

/// Whether [`ELECTION_TIMEOUT`] is a shorthand for this protocol.
pub fn has_election_timeout(protocol: &str) -> bool {
    protocol == "raft"
}

/// What [`ELECTION_TIMEOUT`] stands for: etcd draws each timeout between its one setting and twice that.
pub fn election_timeouts(nanos: u64) -> [(&'static str, ParamValue); 2] {
    [("election_timeout_min", nanos), ("election_timeout_max", nanos.saturating_mul(2))]
        .map(|(name, nanos)| (name, ParamValue::Number(nanos)))
}

/// The value of [`FIRST_LEADER`] for a server's name, such as `n3`.
pub fn server_number(name: &str) -> Option<u64> {
    name.parse::<NodeId>().ok().filter(|id| !id.is_client()).map(|id| u64::from(id.index()) + 1)
}

/// Sets a parameter, or all those that a shorthand stands for.
pub fn set(scenario: &mut Scenario, name: &str, value: ParamValue) {
    let all = match (name, &value) {
        (PARAMETER, ParamValue::Name(preset)) => changes(scenario, preset),
        (ELECTION_TIMEOUT, ParamValue::Number(nanos)) if has_election_timeout(&scenario.protocol) => {
            Some(election_timeouts(*nanos).into())
        }
        (FIRST_LEADER, ParamValue::Name(server)) => {
            server_number(server).map(|number| vec![(FIRST_LEADER, ParamValue::Number(number))])
        }
        _ => None,
    };
    all.unwrap_or_else(|| vec![(name, value)])
        .into_iter()
        .for_each(|(name, value)| scenario.set_param(name, value));
}

/// A value as it is typed: a number, a time, a switch, or else a name.
pub fn parse(text: &str) -> ParamValue {
    let nanos = text.parse::<SimDuration>().ok().map(|time| time.0);
    let number = text.parse().ok().or(nanos).map(ParamValue::Number);
    number.or(text.parse().ok().map(ParamValue::Switch)).unwrap_or_else(|| ParamValue::Name(text.to_owned()))
}
