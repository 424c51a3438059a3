//! The views of servers, clients and messages.

pub(super) mod client;
pub(super) mod cluster;
pub(super) mod message;
mod ring;
pub(super) mod server;

use netsplit_sim::describe::{notation, shown_value};
use netsplit_sim::history::{Operation, Value};
use netsplit_sim::id::NodeId;
use netsplit_words::say;

use super::object::{Object, is_tombstone};
use crate::kit::shown::{self, field};
use crate::quorum::ServerSet;
use crate::version_vector::{Dot, VersionVector};

/// Formats an operation: `x = D (2 replicas)`.
fn shown_operation(operation: &Operation) -> String {
    let replicas =
        operation.replicas.map_or(String::new(), |replicas| say!(" ({replicas} replicas)", replicas));
    shown::shown_operation(operation) + replicas.as_str()
}

/// Formats sibling values: `A | B`. A tombstone is `†`.
fn shown_object(object: &Object) -> String {
    if is_tombstone(object) {
        return "†".to_owned();
    }
    let values: Vec<String> =
        object.versions().iter().map(|version| shown_value(Value::Number(version.value.number))).collect();
    if values.is_empty() { say!("nothing").to_owned() } else { values.join(" | ") }
}

/// An object as a diagram names it, with the server that it is meant for if it is a hint.
fn in_a_diagram(key: u32, object: &Object, home: Option<NodeId>) -> String {
    let value = if is_tombstone(object) { say!("tombstone").to_owned() } else { shown_object(object) };
    let value = notation::keyed(key, value);
    match home {
        Some(home) => say!("{value} for {home}", value, home),
        None => value,
    }
}

/// Formats the dot of a write: `n2:5`.
fn shown_dot(dot: Dot) -> String {
    format!("{:#}:{}", dot.actor.node, dot.counter)
}

/// Formats a version vector: `n1:3 n2:1`.
fn shown_vector(vector: &VersionVector) -> String {
    let entries: Vec<String> = vector.entries().iter().map(|dot| shown_dot(*dot)).collect();
    if entries.is_empty() { say!("nothing").to_owned() } else { entries.join(" ") }
}

/// Formats a set of servers: `n1 n3`.
fn shown_set(set: ServerSet) -> String {
    shown_list(set.iter())
}

fn shown_list(servers: impl Iterator<Item = NodeId>) -> String {
    let names: Vec<String> = servers.map(|id| format!("{id:#}")).collect();
    if names.is_empty() { say!("nobody").to_owned() } else { names.join(" ") }
}
