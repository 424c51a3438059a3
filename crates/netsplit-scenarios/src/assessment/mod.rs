//! Findings about a run at its cursor, without words. The page, the commands, expectations and searches all ask here, so
//! that they agree.

mod coverage;
mod hidden_losses;
mod last_writes;
mod writes;

pub use coverage::Coverage;
pub use writes::{Doubt, Writes, stored};
