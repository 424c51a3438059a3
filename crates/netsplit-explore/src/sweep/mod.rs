//! A table with one row for each seed of a scenario. The runs are those of a batch with one point.
//!
//! A row is a function of the scenario and the seed, so the table is the same regardless of the order of the
//! runs or the number of machines. Merged shards are byte-identical to a single sweep over all seeds.

mod merge;
mod outliers;
mod plan;
mod row;
mod table;

pub use crate::batch::seeds::{BadSeeds, Seeds, Shard};
pub use merge::{BadMerge, merge};
pub use outliers::{Outlier, Outliers};
pub use plan::Plan;
pub use row::{Ended, Latency, Row, Stalest};
pub use table::Form;

#[cfg(test)]
mod tests;
