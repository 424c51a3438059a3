//! What PBFT claims.

use netsplit_sim::conditions::system_model::Delivery::FairLossy;
use netsplit_sim::conditions::system_model::Failures::Byzantine;
use netsplit_sim::conditions::system_model::Timing::{Asynchronous, PartiallySynchronous};
use netsplit_words::word;

use super::claims::{Claims, Requirement, linearizable};
use super::promises::{Promise, liveness, safety};

pub(super) const CLAIMS: Claims =
    Claims { requirements: REQUIREMENTS, ..Claims::new(PROMISES, |record| Ok(linearizable(record, true))) };

/// These flaws remove a defence against one kind of lie.
const REQUIREMENTS: &[Requirement] = &[
    ("accept-twice unproven-view-change unproven-new-view", "behaviour", "equivocates"),
    ("first-reply", "behaviour", "lies_to_clients"),
];

#[rustfmt::skip]
const PROMISES: &[Promise] = &[
    safety("pbft", (Asynchronous, FairLossy, Byzantine),
        word!("Honest servers execute the same requests in the same order, if fewer than a third lie or lose their disk.")),
    liveness("pbft", (PartiallySynchronous, FairLossy, Byzantine),
        word!("Requests are answered while more than two thirds are honest and exchange messages with each other and with the client.")),
];
