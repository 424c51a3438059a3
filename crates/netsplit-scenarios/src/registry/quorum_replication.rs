//! What quorum replication claims.

use netsplit_checkers::model::Model;
use netsplit_checkers::verdict::Consistency;
use netsplit_protocols::quorum_replication::level::{Level, always_overlap};
use netsplit_protocols::quorum_replication::{QuorumReplication, replication_factors};
use netsplit_sim::conditions::system_model::Delivery::FairLossy;
use netsplit_sim::conditions::system_model::Failures::CrashRecovery;
use netsplit_sim::conditions::system_model::Timing::{Asynchronous, PartiallySynchronous};
use netsplit_sim::describe::{Describe, ParamValue, Settings};
use netsplit_sim::intervention::Intervention;
use netsplit_words::word;

use super::claims::{Claims, Requirement, choice};
use super::judge;
use super::promises::{Promise, liveness, safety};
use super::tolerance::FaultType::PowerLoss;
use super::tolerance::Tolerance;
use crate::document::run_record::RunRecord;

pub(super) const CLAIMS: Claims = Claims {
    requirements: REQUIREMENTS,
    first_params: Some(19),
    ..Claims::new(PROMISES, |record| Ok(tolerance(record)))
};

/// Reads are regular if every read quorum meets every write quorum, on a ring that no server joins or leaves.
fn tolerance(record: &RunRecord) -> Tolerance {
    let scenario = &record.scenario;
    let [r, w, n] = ["r", "w", "n"].map(|name| match scenario.params.get(name) {
        Some(ParamValue::Number(number)) => *number,
        _ => 0,
    });
    let is_synced = scenario.params.get("sync_writes") != Some(&ParamValue::Switch(false));
    let has_orders = record.script.iter().any(|entry| matches!(entry.what, Intervention::Order(..)));
    let overlap = is_synced
        && if choice(scenario, "preset") == "cassandra" {
            changes_safely(record) && levels_overlap(record) == Some(true)
        } else {
            r + w > n && choice(scenario, "quorum") == "strict" && !has_orders
        };
    let consistency = judge::model(scenario).filter(|_| overlap).map(Consistency::Regular);
    Tolerance::promised(scenario, consistency).without(PowerLoss, !is_synced)
}

/// A gradual change keeps the overlap. Two may run at once behind a wall, and a removed server may come back.
fn changes_safely(record: &RunRecord) -> bool {
    let names = record.script.iter().filter_map(|entry| match entry.what {
        Intervention::Order(_, order) => {
            Some(QuorumReplication::about().orders.get(usize::from(order.0))?.name)
        }
        _ => None,
    });
    matches!(
        Vec::from_iter(names.filter(|name| !["repair", "clean up"].contains(name)))[..],
        [] | ["join" | "leave"]
    )
}

/// Whether every client's read level meets every client's write level. `None` if the settings are invalid.
fn levels_overlap(record: &RunRecord) -> Option<bool> {
    let (scenario, about) = (&record.scenario, QuorumReplication::about());
    let mut shared = about.settings(&scenario.params, &scenario.flaws).ok()?;
    for rollout in &scenario.rollouts {
        about.roll_out(&mut shared, &rollout.nodes, &rollout.params).ok()?;
    }
    let factors =
        replication_factors(&shared, scenario.topology(), &record.regions().cloned().unwrap_or_default())
            .ok()?;
    // The shared levels count too, since a search may add a client.
    let all = Vec::from_iter(shared.rolled_out().map(|(_, own)| own).chain([shared.clone()]));
    let levels = |parameter| all.iter().map(move |settings| Level::set_in(settings, parameter));
    Some(
        levels("write_level")
            .all(|write| levels("read_level").all(|read| always_overlap(write, read, &factors))),
    )
}

/// The model of quorum replication: a single value if the last writer wins, otherwise siblings.
pub(super) fn model(settings: &Settings) -> Model {
    if settings.choice("reconciliation") == "siblings" && settings.choice("preset") == "dynamo" {
        Model::Siblings
    } else {
        Model::Register
    }
}

const REQUIREMENTS: &[Requirement] = &[
    ("hinted_handoff hints-dropped", "quorum preset", "sloppy cassandra"),
    ("gc_grace", "reconciliation preset", "last_writer_wins cassandra"),
    (
        "read_level write_level speculative_retry hint_window region_n skip_dead_coordinator client_timestamps",
        "preset",
        "cassandra",
    ),
    ("read_timeout down_after relay_writes round_robin", "preset", "cassandra"),
    (
        "r w quorum reconciliation propagation failure_detector replica_timeout blind-repair",
        "preset",
        "dynamo",
    ),
    ("anti_entropy_interval", "anti_entropy", "true"),
    ("blind-repair", "read_repair", "true"),
    ("ack-before-durable", "sync_writes", "true"),
];

#[rustfmt::skip]
const PROMISES: &[Promise] = &[
    safety("quorum-replication", (Asynchronous, FairLossy, CrashRecovery),
        word!("With strict quorums and R + W > N, a read overlaps with the last acknowledged write, unless servers join or leave the ring.")),
    liveness("quorum-replication", (PartiallySynchronous, FairLossy, CrashRecovery),
        word!("A client that retries is answered while its server exchanges messages with R or W replicas.")),
];
