//! Which writes have overwritten which. A log keeps an overwritten value, but a replica does not, and would make it
//! seem lost.

use netsplit_sim::describe::Replicas;
use netsplit_sim::history::{OpRow, Operation, Outcome};
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::Status;

use super::Player;
use crate::sequence::forms::{Announces, Kind};
use crate::sequence::line::Written;

impl Player<'_> {
    /// Whether a line will ask what is lost, and no log tells.
    pub(super) fn needs_overwrites(&self) -> bool {
        let asks = self.plan.lines.iter().any(|line| line.kind() == Some(Kind::Expectation(Announces::Loss)));
        asks && self.logged_writes(NodeId::server(0)).is_none()
    }

    /// What the running replicas hold, if overwrites are tracked.
    pub(super) fn held_values(&self) -> Replicas {
        if self.past.tracks_overwrites { self.run.replicas() } else { Replicas::new() }
    }

    /// Remembers the values that were replaced after a step, by a write that was not yet acknowledged or that the same
    /// named client made later. Any other write has not built on the value: the two were in conflict, and one is lost.
    pub(super) fn remember_overwrites(&mut self, before: &Replicas, since: Step) {
        if before.is_empty() {
            return;
        }
        let now = self.run.replicas();
        for (key, replicas) in before {
            for (server, old) in replicas.iter().filter(|(id, _)| self.run.status(**id) != Status::Crashed) {
                let new =
                    now.get(key).and_then(|replicas| replicas.get(server)).map_or(&[][..], Vec::as_slice);
                for gone in old.iter().filter(|value| !new.contains(value)) {
                    let gone = Operation::write(*key, *gone);
                    let rows = self.run.history();
                    let own = rows.iter().find(|row| row.operation == gone);
                    let names = &self.plan.names.clients;
                    let follows = |row: &OpRow| {
                        own.is_some_and(|own| own.client == row.client && own.invoked < row.invoked)
                            && usize::from(row.client.index()) < names.len()
                    };
                    let overwriting = rows.iter().filter(|row| {
                        (is_open_after(row, since) || follows(row))
                            && row.operation != gone
                            && leaves(&row.operation, *key, new)
                    });
                    for pair in overwriting.map(|row| [gone, row.operation]) {
                        if !self.past.overwrites.contains(&pair) {
                            self.past.overwrites.push(pair);
                        }
                    }
                }
            }
        }
    }

    /// The writes and deletes that have overwritten one of these values, directly or by way of others.
    pub(super) fn successors(&self, values: &[Written]) -> Vec<Operation> {
        let mut found: Vec<Operation> = Vec::new();
        loop {
            let known = found.len();
            for [old, new] in &self.past.overwrites {
                let is_reached =
                    values.iter().any(|it| it.is_of(old)) || found.iter().rev().any(|it| it == old);
                if is_reached && !found.contains(new) {
                    found.push(*new);
                }
            }
            if found.len() == known {
                return found;
            }
        }
    }
}

/// Whether a request could still take effect after a step. One that its client has given up can.
fn is_open_after(row: &OpRow, step: Step) -> bool {
    matches!(row.returned_by(step), None | Some((_, Outcome::Info)))
}

/// Whether an operation explains why a replica has these values under a key.
fn leaves(operation: &Operation, key: u32, values: &[i64]) -> bool {
    if operation.is_delete() {
        return operation.key == key && values.is_empty();
    }
    values.iter().any(|value| *operation == Operation::write(key, *value))
}
