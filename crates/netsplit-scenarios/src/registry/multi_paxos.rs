//! What Multi-Paxos claims.

use netsplit_sim::conditions::system_model::Delivery::FairLossy;
use netsplit_sim::conditions::system_model::Failures::CrashRecovery;
use netsplit_sim::conditions::system_model::Timing::{Asynchronous, PartiallySynchronous};
use netsplit_words::word;

use super::claims::{Claims, linearizable};
use super::promises::{Promise, liveness, safety};
use super::tolerance::Tolerance;

pub(super) const CLAIMS: Claims = Claims {
    first_params: Some(6),
    ..Claims::new(PROMISES, |record| Ok(Tolerance { is_untimed: true, ..linearizable(record, true) }))
};

#[rustfmt::skip]
const PROMISES: &[Promise] = &[
    safety("multi-paxos", (Asynchronous, FairLossy, CrashRecovery),
        word!("Clients see all operations in a single order.")),
    liveness("multi-paxos", (PartiallySynchronous, FairLossy, CrashRecovery),
        word!("Clients on the side of a running majority are answered, if walls divide the network cleanly: no link is cut one way only, and no server reaches both sides.")),
];
