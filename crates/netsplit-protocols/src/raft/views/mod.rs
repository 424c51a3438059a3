//! The views of Raft's servers, clients and messages.

pub(super) mod client;
pub(super) mod cluster;
pub(super) mod log;
pub(super) mod message;
pub(super) mod server;

use netsplit_sim::id::NodeId;
use netsplit_words::say;

use super::types::LogIndex;
pub(super) use crate::kit::shown::{field, shown_operation};

/// Formats an optional node.
fn shown_node(id: Option<NodeId>) -> String {
    id.map_or_else(|| say!("nobody").to_owned(), |id| format!("{id:#}"))
}

/// Formats an index, where zero means none.
fn shown_index(index: LogIndex) -> String {
    if index == LogIndex::NONE { say!("none").to_owned() } else { index.to_string() }
}
