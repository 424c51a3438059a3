//! Switches that are off when omitted, so that stored runs stay as they are, but that this run probably wants.

use netsplit_sim::describe::ParamValue;
use netsplit_sim::extension::Action;
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::workload::Workload;
use netsplit_words::say;
use serde_json::Value;

use crate::document::run_record::RunRecord;
use crate::registry::{self, presets};

/// A switch, whether it would matter, and what happens without it.
type Switch = (&'static str, bool, &'static str);

/// `written` has the parameters that the file names. Whoever has written `false` needs no note.
pub(super) fn notes(written: &Value, record: &RunRecord) -> Vec<String> {
    let switches = match record.scenario.protocol.as_str() {
        "raft" => of_raft(record),
        _ if has(record, "preset", "cassandra") => of_cassandra(record),
        _ => Vec::new(),
    };
    let missing = switches
        .into_iter()
        .filter(|(name, matters, _)| *matters && written[name].is_null() && has(record, name, "false"));
    let mut notes = Vec::from_iter(
        missing.map(|(name, _, effect)| say!("{effect} To change that, set {name} to true.", effect, name)),
    );
    // A file that names any of the newer parameters was written when it had the choice.
    if has(record, "leader_disk", "blocks_all") && written["batch_reads"].is_null() {
        notes.push(say!("With blocks_all a write takes two syncs. For one, as in etcd, set leader_disk to blocks_next.").to_owned());
    }
    notes
}

fn has(record: &RunRecord, name: &str, value: &str) -> bool {
    record.scenario.params.get(name) == Some(&presets::parse(value))
}

fn schedules(record: &RunRecord, is_it: impl Fn(&Intervention) -> bool) -> bool {
    record.script.iter().any(|entry| is_it(&entry.what))
}

fn has_crash(record: &RunRecord) -> bool {
    schedules(record, |what| matches!(what, Intervention::Crash(..)))
        || record.scenario.extension.faults.iter().any(|rule| rule.action == Action::Crash)
}

fn of_raft(record: &RunRecord) -> Vec<Switch> {
    let scenario = &record.scenario;
    let [timeout, retry] = ["client_timeout", "client_retry"].map(|name| match scenario.params.get(name) {
        Some(ParamValue::Number(nanos)) => *nanos,
        _ => 0,
    });
    let orders = registry::find(&scenario.protocol).map_or(&[][..], |it| (it.about)().orders);
    let has_order = |name| {
        schedules(
            record,
            |what| matches!(what, Intervention::Order(_, order) if orders.get(usize::from(order.0)).is_some_and(|it| it.name == name)),
        )
    };
    let has_wall = schedules(record, |what| matches!(what, Intervention::SetWall(..)));
    let cuts_only_clients = schedules(
        record,
        |what| matches!(what, Intervention::SetWall(_, cuts) if cuts.iter().all(|it| it.from.is_client() || it.to.is_client())),
    );
    let keeps_asking =
        record.rate() > 0.0 || scenario.clients.iter().any(|it| !matches!(it.workload, Workload::Script(_)));
    vec![
        (
            "client_moves_on",
            keeps_asking
                && !presets::is_current(scenario)
                && (has_wall || has_crash(record))
                && timeout <= retry * u64::from(scenario.nodes / 2 + 1),
            say!(
                "A client may time out before it reaches a live server, and start at the old leader each time."
            ),
        ),
        (
            "forward_writes",
            cuts_only_clients,
            say!("Followers only redirect, so a client that cannot reach the leader cannot write."),
        ),
        (
            "batch_reads",
            has(record, "read_mode", "read_index")
                && scenario.extension.load.iter().any(|it| it.mix().reads_ppm > 0),
            say!("Every read starts a round of heartbeats of its own."),
        ),
        (
            "strict_reconfiguration",
            has_order("add voter") && has_crash(record),
            say!("A voter is added even if that costs the quorum."),
        ),
        (
            "empty_disk_stays_out",
            has_order("remove")
                && schedules(record, |what| matches!(what, Intervention::Crash(_, CrashKind::LoseDisk))),
            say!("A server that restarts with an empty disk may take itself for a voter."),
        ),
    ]
}

fn of_cassandra(record: &RunRecord) -> Vec<Switch> {
    let sets_clock = record.scenario.clocks.iter().any(|clock| clock.node.is_client())
        || schedules(
            record,
            |what| matches!(what, Intervention::ClockOffset(id, _) | Intervention::ClockDrift(id, _) if id.is_client()),
        );
    vec![
        (
            "skip_dead_coordinator",
            has_crash(record),
            say!("Unlike Cassandra's drivers, a client stays with a coordinator that has crashed."),
        ),
        (
            "client_timestamps",
            sets_clock,
            say!("Timestamps come from the coordinator, so a client's clock has no effect."),
        ),
    ]
}
