//! Runs one scenario with many seeds. Each seed yields a row, from which distributions, outliers and
//! probabilities are derived.
//!
//! A row is a function of the scenario and the seed, so the table is the same regardless of the order of the
//! runs or the number of machines. Merged shards are byte-identical to a single sweep over all seeds.

mod merge;
mod outliers;
mod plan;
mod row;
mod seeds;
mod slices;
mod table;
mod underway;

pub use merge::{BadMerge, merge};
pub use outliers::{Outlier, Outliers};
pub use plan::Plan;
pub use row::{Ended, Latency, Row, Stalest};
pub use seeds::{BadSeeds, Seeds, Shard};
pub use slices::{Progress, Sweep};
pub use table::Form;
pub use underway::Underway;

#[cfg(test)]
mod tests;
