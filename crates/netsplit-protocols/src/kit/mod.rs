//! Shared code that every protocol needs in addition to its algorithm.
//!
//! | concept | file |
//! |---|---|
//! | tables of rules, roles, messages, timers and properties; each row also defines a constant | `tables.rs` |
//! | parameters and flaws: the form's table, and the values that servers use | `params.rs` |
//! | a client that sends requests, follows redirects, retries and times out | `client.rs` |
//! | a last-write-wins store | `store.rs` |
//! | what the replicas of a store hold, and what they give up | `replicas.rs` |
//! | the key-value state that operations are executed on | `key_values.rs` |
//! | a long vector that is cheap to clone | `cow_vec.rs` |
//! | booting a run | `boots.rs` |
//! | which properties are violated, tested or not checked | `findings.rs` |
//! | the servers that properties see | `cluster.rs` |
//! | formatting state and operations | `shown.rs` |
//! | questions about a request | `questions.rs` |
//! | reachability and message outcomes, for answering questions | `past.rs` |
//! | a cluster for tests | `lab.rs` |

pub(crate) mod boots;
pub(crate) mod client;
pub(crate) mod cluster;
pub(crate) mod cow_vec;
pub(crate) mod findings;
pub(crate) mod key_values;
#[cfg(test)]
pub(crate) mod lab;
pub(crate) mod params;
pub(crate) mod past;
pub(crate) mod prelude;
pub(crate) mod questions;
mod replicas;
pub(crate) mod shown;
pub(crate) mod store;
pub(crate) mod tables;

pub(crate) use replicas::{copies, copies_in_log, replicas, report_change, values};
