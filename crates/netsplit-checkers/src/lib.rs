//! Consistency checkers for histories of client operations: linearizability and weaker models.
//!
//! A checker sees only what clients observed, and knows nothing of protocols, nodes or messages. Its verdict
//! is ok, violation (with a self-contained witness), or unknown if its step budget runs out.

#![warn(missing_docs)]

pub mod causal;
pub mod convergence;
pub mod evidence;
pub mod generated;
pub mod history;
pub mod linear;
pub mod measures;
pub mod model;
pub mod regular;
pub mod search;
pub mod sequential;
pub mod session;
pub mod verdict;
pub mod words;
