//! Tests of quorum replication, grouped by section of the paper.

mod anti_entropy;
mod description;
mod doubled;
mod flaws;
pub(super) mod lab;
mod questions;
mod quorums;
mod ring_changes;
mod sloppy;
mod swarm;
mod versions;
