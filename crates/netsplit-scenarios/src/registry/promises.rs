//! The guarantees that a protocol registers, and the weakest system model in which each holds.
//!
//! A guarantee applies to the protocol as published: with its usual parameters, no flaws, and timeouts that
//! suit the network. The fair-lossy model allows walls of any shape, so a liveness guarantee says which of them
//! it assumes away.

use netsplit_sim::conditions::system_model::{Delivery, Failures, Timing};

use crate::document::Scenario;
use crate::registry;

/// A guarantee.
#[derive(Debug)]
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

pub(crate) const fn safety(
    of: &'static str,
    needs: (Timing, Delivery, Failures),
    sentence: &'static str,
) -> Promise {
    Promise { of, is_safety: true, needs, sentence }
}

pub(crate) const fn liveness(
    of: &'static str,
    needs: (Timing, Delivery, Failures),
    sentence: &'static str,
) -> Promise {
    Promise { of, is_safety: false, needs, sentence }
}

/// All guarantees.
pub static PROMISES: &[Promise] = &registry::ALL_PROMISES;

/// The guarantees of a scenario's protocol; empty for a user-written script.
pub fn promises(scenario: &Scenario) -> Vec<&'static Promise> {
    let Some(claims) = registry::claims(&scenario.protocol) else { return Vec::new() };
    let name = (claims.variant)(scenario);
    claims.promises.iter().filter(|promise| promise.of.split(' ').any(|maker| maker == name)).collect()
}
