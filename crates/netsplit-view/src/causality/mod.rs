//! What led to what: causal cones, the story of a failure, and where two runs diverge.

pub mod cone;
pub mod divergence;
pub(crate) mod events_by_time;
pub mod story;
