//! What a script or a classic claims.

use netsplit_checkers::model::Model;
use netsplit_checkers::verdict::Consistency;
use netsplit_protocols::script;
use netsplit_sim::collections::inserted;
use netsplit_sim::conditions::system_model::Delivery::{FairLossy, Reliable};
use netsplit_sim::conditions::system_model::Failures::{Byzantine, CrashRecovery, CrashStop};
use netsplit_sim::conditions::system_model::Timing::{Asynchronous, PartiallySynchronous, Synchronous};
use netsplit_sim::describe::Settings;
use netsplit_words::word;

use super::claims::{Claims, choice, linearizable};
use super::promises::{Promise, liveness, promises, safety};
use super::tolerance::FaultType::PowerLoss;
use super::tolerance::{FaultTypes, Tolerance, USUAL, UnknownName, with_implied};
use super::{Texts, judge};
use crate::document::Scenario;
use crate::document::expectation::Claim;
use crate::document::run_record::RunRecord;
use crate::registry::source;

pub(super) const CLAIMS: Claims =
    Claims { promises: PROMISES, variant: classic, tolerance, requirements: &[], first_params: None };

pub(super) const TEXTS: Texts = Texts {
    text_of: script::text_of,
    model_of: script::model_of,
    warnings_of: script::warnings_of,
    constant_of: script::constant_of,
    statements_of: script::statements_of,
    reads_clock: script::reads_clock,
    latest_of: script::latest_of,
    part_of: script::part_of,
};

/// The name of a classic may be followed by a revision, and by overrides for its constants.
fn classic(scenario: &Scenario) -> String {
    choice(scenario, "code").chars().take_while(|letter| letter.is_alphanumeric() || *letter == '-').collect()
}

/// A script declares what it tolerates. The oldest classics are frozen, so their promises stand in for that.
fn tolerance(record: &RunRecord) -> Result<Tolerance, UnknownName> {
    let scenario = &record.scenario;
    let is_revised = choice(scenario, "code").contains('@');
    if promises(scenario).is_empty() || is_revised || source::constant(scenario, "SAFE_DESPITE").is_some() {
        return declared(record);
    }
    let holds = matches!(classic(scenario).as_str(), "zab" | "chain-replication" | "primary-backup");
    // The properties of a script see state that is not yet on disk, and that a power loss would undo.
    Ok(Tolerance { is_untimed: is_untimed(scenario), ..linearizable(record, holds).without(PowerLoss, true) })
}

fn is_untimed(scenario: &Scenario) -> bool {
    source::reader(scenario).is_some_and(|(texts, text)| !(texts.reads_clock)(&text))
}

fn declared(record: &RunRecord) -> Result<Tolerance, UnknownName> {
    let constant = |name| source::constant(&record.scenario, name);
    let types =
        |name| constant(name).map(|names| names.iter().map(|name| name.parse()).collect()).transpose();
    let safety: FaultTypes = types("SAFE_DESPITE")?.map_or_else(|| inserted(USUAL), with_implied);
    let liveness = types("LIVE_DESPITE")?.map_or_else(|| safety.clone(), with_implied);
    let consistency = match constant("CONSISTENCY").as_deref() {
        Some([name]) if name == "none" => None,
        Some([name]) => {
            let named = judge::model(&record.scenario).and_then(|model| Consistency::named(name, model));
            Some(named.ok_or_else(|| UnknownName::among(name, Claim::names().chain(["none"])))?)
        }
        _ => judge::headline(&record.scenario),
    };
    Ok(Tolerance {
        safety,
        liveness,
        consistency,
        is_byzantine: constant("TRAITORS").is_some(),
        expects_orders: false,
        is_untimed: is_untimed(&record.scenario),
    })
}

/// The model of a script, as declared in its source code.
pub(super) fn model(settings: &Settings) -> Model {
    script::model_of(settings.choice("code")).and_then(Model::named).unwrap_or(Model::Register)
}

#[rustfmt::skip]
const PROMISES: &[Promise] = &[
    safety("zab", (Asynchronous, FairLossy, CrashRecovery),
        word!("Clients see all operations in a single order.")),
    liveness("zab", (PartiallySynchronous, FairLossy, CrashRecovery),
        word!("A client that retries at a server of a running majority is answered, if walls divide the network cleanly: no link is cut one way only, and no server reaches both sides.")),
    safety("primary-backup", (Synchronous, Reliable, CrashStop),
        word!("There is at most one primary.")),
    liveness("gossip", (Asynchronous, FairLossy, CrashRecovery),
        word!("Most servers usually learn of a write, unless those that spread it crash or are behind a wall: then it may reach no others.")),
    safety("paxos ben-or two-phase-commit", (Asynchronous, FairLossy, CrashRecovery),
        word!("No two servers decide differently.")),
    liveness("paxos", (PartiallySynchronous, FairLossy, CrashRecovery),
        word!("A value is chosen once a single proposer can reach a majority.")),
    liveness("ben-or", (Asynchronous, Reliable, CrashStop),
        word!("With coin flips, the servers decide with probability 1 if a majority stays up.")),
    liveness("two-phase-commit saga", (PartiallySynchronous, Reliable, CrashRecovery),
        word!("A transaction ends once every crashed server is back.")),
    safety("three-phase-commit", (Synchronous, Reliable, CrashStop),
        word!("No two servers decide differently.")),
    liveness("three-phase-commit", (Synchronous, Reliable, CrashStop),
        word!("No server waits for a crashed coordinator.")),
    safety("byzantine-generals", (Synchronous, Reliable, Byzantine),
        word!("Loyal generals obey the same order, if fewer than a third are traitors or fail.")),
    safety("bully-election", (Synchronous, Reliable, CrashStop),
        word!("There is at most one leader.")),
    safety("ring-election", (Asynchronous, Reliable, CrashStop),
        word!("Only the server with the highest number is elected.")),
    safety("heartbeats", (Synchronous, Reliable, CrashStop),
        word!("Only servers that have crashed are suspected.")),
    liveness("heartbeats", (Asynchronous, FairLossy, CrashStop),
        word!("Every crashed server is eventually suspected.")),
    safety("chain-replication broker-log", (Asynchronous, FairLossy, CrashRecovery),
        word!("Acknowledged writes are not lost.")),
    safety("lease-lock", (Asynchronous, FairLossy, CrashRecovery),
        word!("With fencing tokens, an earlier holder never writes after a later one.")),
    safety("lamports-clock vector-clocks", (Asynchronous, FairLossy, CrashStop),
        word!("If a happened before b, a has the smaller timestamp.")),
    safety("snapshot", (Asynchronous, Reliable, CrashStop),
        word!("A snapshot accounts for all the money if links preserve order and no server crashes.")),
    safety("broadcast", (Asynchronous, FairLossy, CrashStop),
        word!("Each message is delivered at most once, and in the chosen order.")),
    liveness("broadcast", (Asynchronous, Reliable, CrashStop),
        word!("All running servers deliver the same messages, except with best effort. Total order stops if its sequencer crashes.")),
    safety("mutex-coordinator mutex-token-ring ricart-agrawala", (Asynchronous, Reliable, CrashStop),
        word!("At most one server is in the critical section.")),
    liveness("mutex-coordinator mutex-token-ring ricart-agrawala", (Asynchronous, Reliable, CrashStop),
        word!("Every server that waits enters the critical section, if no server crashes.")),
    safety("clock-sync", (Asynchronous, FairLossy, CrashRecovery),
        word!("A corrected clock is wrong by no more than its bound, if the source is right and no clock jumps or drifts more than assumed.")),
    safety("hybrid-clock", (Asynchronous, FairLossy, CrashStop),
        word!("If a happened before b, a has the smaller timestamp, whatever the physical clocks do.")),
    safety("truetime", (Asynchronous, FairLossy, CrashRecovery),
        word!("With commit wait, a later transaction never gets an earlier timestamp, if every clock is within its uncertainty.")),
    safety("two-generals", (Synchronous, Reliable, CrashStop),
        word!("No general attacks while the other retreats, if every messenger takes less than the time allowed for it.")),
    safety("phi-accrual", (Synchronous, Reliable, CrashStop),
        word!("Only servers that have crashed are suspected.")),
    liveness("phi-accrual", (Asynchronous, FairLossy, CrashStop),
        word!("If the monitored server crashes, every monitor eventually suspects it.")),
    safety("swim", (Synchronous, Reliable, CrashStop),
        word!("Only members that have crashed are removed.")),
    liveness("swim", (Asynchronous, FairLossy, CrashStop),
        word!("Every running member eventually removes every crashed member.")),
    liveness("rumor", (Asynchronous, FairLossy, CrashRecovery),
        word!("With probability 1, every running server hears the rumor, if one that knows it stays up and keeps spreading it.")),
    safety("causal-store", (Asynchronous, FairLossy, CrashRecovery),
        word!("No client sees a write without the writes on which it depends. Each client is served by one server only.")),
    liveness("causal-store", (Asynchronous, FairLossy, CrashRecovery),
        word!("A client that reaches its server is answered at once, behind any wall. Writes are refused if too many have not reached all servers.")),
    safety("text-crdt", (Asynchronous, FairLossy, CrashRecovery),
        word!("Servers that have applied the same edits show the same text.")),
    safety("blockchain", (Asynchronous, FairLossy, CrashRecovery),
        word!("Each honest miner follows the longest chain that it has received. No payment is final: confirmations make a reversal unlikely only while blocks spread quickly and most mining power is honest.")),
    safety("map-reduce", (Asynchronous, FairLossy, CrashRecovery),
        word!("A job that finishes has the same result as on one machine, whichever workers fail. It cannot finish without its master.")),
    safety("chord", (Synchronous, Reliable, CrashRecovery),
        word!("The members form one ordered ring, if at most two servers crash before it has repaired itself and one member survives.")),
    liveness("chord", (Synchronous, Reliable, CrashRecovery),
        word!("Every running server finds its place in the ring, if at most two crash before it has repaired itself and one member survives.")),
    safety("file-distribution", (Asynchronous, FairLossy, CrashRecovery),
        word!("A peer is done only when it has every chunk.")),
    liveness("file-distribution", (PartiallySynchronous, FairLossy, CrashRecovery),
        word!("Every peer that exchanges messages with the origin gets the whole file.")),
];
