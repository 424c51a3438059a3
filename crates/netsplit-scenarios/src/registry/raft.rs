//! What Raft claims.

use netsplit_sim::conditions::system_model::Delivery::FairLossy;
use netsplit_sim::conditions::system_model::Failures::CrashRecovery;
use netsplit_sim::conditions::system_model::Timing::{Asynchronous, PartiallySynchronous};
use netsplit_words::word;

use super::claims::{Claims, Requirement, choice, linearizable};
use super::promises::{Promise, liveness, safety};
use super::tolerance::FaultType::Timer;
use super::tolerance::Tolerance;
use crate::document::run_record::RunRecord;

pub(super) const CLAIMS: Claims =
    Claims { requirements: REQUIREMENTS, ..Claims::new(PROMISES, |record| Ok(tolerance(record))) };

/// Local reads can be stale, and a lease relies on timers.
fn tolerance(record: &RunRecord) -> Tolerance {
    let read_mode = choice(&record.scenario, "read_mode");
    linearizable(record, read_mode != "local").without(Timer, read_mode == "lease")
}

const REQUIREMENTS: &[Requirement] = &[("clock_drift_bound", "read_mode", "lease")];

#[rustfmt::skip]
const PROMISES: &[Promise] = &[
    safety("raft", (Asynchronous, FairLossy, CrashRecovery),
        word!("Clients see all operations in a single order.")),
    liveness("raft", (PartiallySynchronous, FairLossy, CrashRecovery),
        word!("Clients on the side of a running majority are answered, if walls divide the network cleanly: no link is cut one way only, and no server reaches both sides.")),
];
