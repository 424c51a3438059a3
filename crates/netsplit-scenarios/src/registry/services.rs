//! What a service map claims.

use netsplit_sim::conditions::system_model::Delivery::FairLossy;
use netsplit_sim::conditions::system_model::Failures::CrashRecovery;
use netsplit_sim::conditions::system_model::Timing::Asynchronous;
use netsplit_words::word;

use super::claims::Claims;
use super::promises::{Promise, safety};
use super::tolerance::FaultType::{Crash, Delay, Duplication, Loss, Pause, Reordering, Restart, Wall};
use super::tolerance::{FaultTypes, Tolerance};
use crate::document::run_record::RunRecord;

pub(super) const CLAIMS: Claims = Claims::new(PROMISES, |record| Ok(tolerance(record)));

/// What a service map should withstand. Its calls run over connections, which repeat nothing by themselves. Its
/// clients' history is not that of a register, so only its properties count.
fn tolerance(record: &RunRecord) -> Tolerance {
    let network = &record.scenario.network;
    let mut links = network.links.iter().map(|(_, link)| link).chain([&network.link]);
    let mut safety = FaultTypes::from([Crash, Restart, Pause, Wall, Loss, Delay, Reordering]);
    safety.extend(links.any(|link| link.duplicate_ppm > 0).then_some(Duplication));
    Tolerance {
        liveness: safety.clone(),
        safety,
        consistency: None,
        is_byzantine: false,
        expects_orders: false,
        is_untimed: false,
    }
}

#[rustfmt::skip]
const PROMISES: &[Promise] = &[
    safety("services", (Asynchronous, FairLossy, CrashRecovery),
        word!("A request is charged at most once if every call that can repeat it has an idempotency key.")),
];
