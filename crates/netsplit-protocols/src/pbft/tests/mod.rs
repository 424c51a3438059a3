//! Scenario tests for PBFT, organised by section of the paper.

mod agreement;
mod checkpoints;
mod clients;
mod description;
mod flaws;
pub(super) mod lab;
mod liars;
mod questions;
mod view_changes;
