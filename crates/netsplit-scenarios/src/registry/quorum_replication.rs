//! What quorum replication claims.

use netsplit_checkers::model::Model;
use netsplit_checkers::verdict::Consistency;
use netsplit_sim::conditions::system_model::Delivery::FairLossy;
use netsplit_sim::conditions::system_model::Failures::CrashRecovery;
use netsplit_sim::conditions::system_model::Timing::{Asynchronous, PartiallySynchronous};
use netsplit_sim::describe::{ParamValue, Settings};
use netsplit_sim::intervention::Intervention;
use netsplit_words::word;

use super::claims::{Claims, Requirement, choice};
use super::judge;
use super::promises::{Promise, liveness, safety};
use super::tolerance::FaultType::PowerLoss;
use super::tolerance::Tolerance;
use crate::document::run_record::RunRecord;

pub(super) const CLAIMS: Claims =
    Claims { requirements: REQUIREMENTS, ..Claims::new(PROMISES, |record| Ok(tolerance(record))) };

/// Reads are regular if every read quorum meets every write quorum, on a ring that no server joins or leaves.
fn tolerance(record: &RunRecord) -> Tolerance {
    let scenario = &record.scenario;
    let [r, w, n] = ["r", "w", "n"].map(|name| match scenario.params.get(name) {
        Some(ParamValue::Number(number)) => *number,
        _ => 0,
    });
    let is_synced = scenario.params.get("sync_writes") != Some(&ParamValue::Switch(false));
    let has_orders = record.script.iter().any(|entry| matches!(entry.what, Intervention::Order(..)));
    let overlap = r + w > n && choice(scenario, "quorum") == "strict" && is_synced && !has_orders;
    let consistency = judge::model(scenario).filter(|_| overlap).map(Consistency::Regular);
    Tolerance::promised(scenario, consistency).without(PowerLoss, !is_synced)
}

/// The model of quorum replication: a single value if the last writer wins, otherwise siblings.
pub(super) fn model(settings: &Settings) -> Model {
    if settings.choice("reconciliation") == "siblings" { Model::Siblings } else { Model::Register }
}

const REQUIREMENTS: &[Requirement] = &[
    ("hinted_handoff hints-dropped", "quorum", "sloppy"),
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
