//! View models of PBFT's servers, clients and messages.

pub(super) mod client;
pub(super) mod log;
pub(super) mod message;
pub(super) mod server;

use netsplit_sim::id::NodeId;
use netsplit_words::say;

use super::proposal::Request;
pub(super) use crate::kit::shown::{field, shown_operation};

/// Formats a request with its client: `x = D (c1)`.
fn shown_request(request: Option<&Request>) -> String {
    match request {
        Some(request) => format!("{} ({:#})", shown_operation(&request.operation), request.client),
        None => say!("the null request").to_owned(),
    }
}

/// A comma-separated list of names, or `nobody`.
fn shown_nodes(nodes: impl Iterator<Item = NodeId>) -> String {
    let names: Vec<String> = nodes.map(|id| format!("{id:#}")).collect();
    if names.is_empty() { say!("nobody").to_owned() } else { names.join(", ") }
}
