//! Features of a run that span several crates.

pub(crate) mod availability;
mod cassandra_clients;
mod current_presets;
mod etcd;
mod facts;
mod fault_rules;
mod lost_writes;
mod one_verdict;
mod orders;
mod raft_client;
mod review_rows;
mod script_display;
mod summaries;
mod travel;
