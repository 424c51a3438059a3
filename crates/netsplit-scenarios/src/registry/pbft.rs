//! What PBFT claims.

use netsplit_sim::conditions::system_model::Delivery::FairLossy;
use netsplit_sim::conditions::system_model::Failures::Byzantine;
use netsplit_sim::conditions::system_model::Timing::{Asynchronous, PartiallySynchronous};
use netsplit_words::word;

use super::claims::{Claims, linearizable};
use super::promises::{Promise, liveness, safety};

pub(super) const CLAIMS: Claims = Claims::new(PROMISES, |record| Ok(linearizable(record, true)));

#[rustfmt::skip]
const PROMISES: &[Promise] = &[
    safety("pbft", (Asynchronous, FairLossy, Byzantine),
        word!("Honest servers execute the same requests in the same order, if fewer than a third lie or lose their disk.")),
    liveness("pbft", (PartiallySynchronous, FairLossy, Byzantine),
        word!("Requests are answered while more than two thirds are honest and exchange messages with each other and with the client.")),
];
