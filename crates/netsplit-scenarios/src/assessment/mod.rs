//! Findings about a run at its cursor, without words: which writes are lost, and how much of the history can be checked.
//! The summary, a scenario's expectations, searches and sweeps ask here, so that they agree.

mod coverage;
mod hidden_losses;
mod last_writes;
mod writes;

pub use coverage::Coverage;
pub use writes::{Doubt, Writes, stored};
