//! What led to what: causal cones, and where two runs diverge.

pub mod cone;
pub mod divergence;
pub(crate) mod events_by_time;
