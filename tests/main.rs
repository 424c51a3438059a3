//! The native cross-crate tests, as one binary.

mod addresses;
mod arrows;
mod bugs;
mod cap;
mod claims_models;
mod claims_multi_paxos;
mod claims_pbft;
mod claims_quorums;
mod claims_raft;
mod claims_register;
mod claims_scripts;
mod classic_bugs;
mod docs;
mod exercises;
mod find_figures;
mod find_nothing;
mod goals;
mod golden;
mod lessons;
mod outsider;
mod paper;
mod quorums;
mod released;
mod safety;
mod travel;
mod words;
