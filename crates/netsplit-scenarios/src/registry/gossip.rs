//! What gossip claims.

use netsplit_sim::conditions::system_model::Delivery::FairLossy;
use netsplit_sim::conditions::system_model::Failures::CrashRecovery;
use netsplit_sim::conditions::system_model::Timing::Asynchronous;
use netsplit_words::word;

use super::claims::Claims;
use super::promises::{Promise, liveness};
use super::tolerance::Tolerance;

pub(super) const CLAIMS: Claims =
    Claims::new(PROMISES, |record| Ok(Tolerance::promised(&record.scenario, None)));

#[rustfmt::skip]
const PROMISES: &[Promise] = &[
    liveness("gossip", (Asynchronous, FairLossy, CrashRecovery),
        word!("Most servers usually learn of a write, unless those that spread it crash or are behind a wall: then it may reach no others.")),
];
