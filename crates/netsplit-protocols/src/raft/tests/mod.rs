//! Tests of Raft, grouped by section of the paper.

mod clients;
mod commitment;
mod description;
mod elections;
mod flaws;
pub(super) mod lab;
mod questions;
mod reads;
mod replication;
mod safety;
mod swarm;
