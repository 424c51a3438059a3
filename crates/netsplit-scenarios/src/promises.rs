//! The guarantees of each protocol, and the weakest system model in which each holds.
//!
//! A guarantee applies to the protocol as published: with its usual parameters, no flaws, and timeouts that
//! suit the network. The fair-lossy model allows walls of any shape, so a liveness guarantee says which of them
//! it assumes away.

use netsplit_sim::conditions::system_model::Delivery::{self, FairLossy, Reliable};
use netsplit_sim::conditions::system_model::Failures::{self, Byzantine, CrashRecovery, CrashStop};
use netsplit_sim::conditions::system_model::Timing::{self, Asynchronous, PartiallySynchronous, Synchronous};
use netsplit_sim::describe::ParamValue;
use netsplit_words::word;

use crate::code;
use crate::document::Scenario;

/// A guarantee.
#[derive(Debug)]
#[non_exhaustive]
pub struct Promise {
    /// A space-separated list of the protocols (with the design after a slash) and classics that give the guarantee.
    pub of: &'static str,
    /// Whether this is a safety property rather than a liveness property.
    pub is_safety: bool,
    /// The weakest model in which it holds.
    pub needs: (Timing, Delivery, Failures),
    /// The statement of the guarantee, in English.
    pub sentence: &'static str,
}

const fn safety(of: &'static str, needs: (Timing, Delivery, Failures), sentence: &'static str) -> Promise {
    Promise { of, is_safety: true, needs, sentence }
}

const fn liveness(of: &'static str, needs: (Timing, Delivery, Failures), sentence: &'static str) -> Promise {
    Promise { of, is_safety: false, needs, sentence }
}

/// All guarantees.
#[rustfmt::skip]
pub static PROMISES: &[Promise] = &[
    safety("raft multi-paxos zab register/cp", (Asynchronous, FairLossy, CrashRecovery),
        word!("Clients see all operations in a single order.")),
    liveness("raft multi-paxos", (PartiallySynchronous, FairLossy, CrashRecovery),
        word!("Clients on the side of a running majority are answered, if walls divide the network cleanly: no link is cut one way only, and no server reaches both sides.")),
    liveness("zab register/cp", (PartiallySynchronous, FairLossy, CrashRecovery),
        word!("A client that retries at a server of a running majority is answered, if walls divide the network cleanly: no link is cut one way only, and no server reaches both sides.")),
    safety("pbft", (Asynchronous, FairLossy, Byzantine),
        word!("Honest servers execute the same requests in the same order, if fewer than a third lie or lose their disk.")),
    liveness("pbft", (PartiallySynchronous, FairLossy, Byzantine),
        word!("Requests are answered while more than two thirds are honest and exchange messages with each other and with the client.")),
    liveness("register/ap", (Asynchronous, FairLossy, CrashRecovery),
        word!("Every running server answers, and the replicas converge once all are up and no wall is up.")),
    safety("register/ca primary-backup", (Synchronous, Reliable, CrashStop),
        word!("There is at most one primary.")),
    safety("quorum-replication", (Asynchronous, FairLossy, CrashRecovery),
        word!("With strict quorums and R + W > N, a read overlaps with the last acknowledged write, unless servers join or leave the ring.")),
    liveness("quorum-replication", (PartiallySynchronous, FairLossy, CrashRecovery),
        word!("A client that retries is answered while its server exchanges messages with R or W replicas.")),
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
    safety("services", (Asynchronous, FairLossy, CrashRecovery),
        word!("A request is charged at most once if every call that can repeat it has an idempotency key.")),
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

/// The guarantees of a scenario's protocol; empty for a user-written script.
pub fn promises(scenario: &Scenario) -> Vec<&'static Promise> {
    let name = maker(scenario);
    PROMISES.iter().filter(|promise| promise.of.split(' ').any(|maker| maker == name)).collect()
}

/// The name under which a scenario's protocol appears in [`Promise::of`].
pub(crate) fn maker(scenario: &Scenario) -> String {
    let param = |name| match scenario.params.get(name) {
        Some(ParamValue::Name(value)) => Some(value.as_str()),
        _ => None,
    };
    match (code::param(scenario).and_then(param), param("design")) {
        // The name of a classic may be followed by overrides for its constants.
        (Some(text), _) => text
            .split(|letter: char| !letter.is_alphanumeric() && letter != '-')
            .next()
            .unwrap_or_default()
            .to_owned(),
        (None, Some(design)) => format!("{}/{design}", scenario.protocol),
        (None, None) => scenario.protocol.clone(),
    }
}
