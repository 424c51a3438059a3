//! The form that makes a client send a request.

use netsplit_sim::describe::{About, shown_key};
use netsplit_sim::history::{Function, Operation, Value};
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_view::format;
use netsplit_words::{say, word};
use yew::prelude::{Callback, Html, html};

use crate::state::by_hand;
use crate::widgets::field::choice;

/// The current state of the form.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RequestEntry {
    asks: RequestOptions,
    /// A value that has never been written.
    fresh: i64,
    client: NodeId,
    via: Option<NodeId>,
    operation: Operation,
}

/// The requests that are possible in a run, and the nodes that can send and receive them.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RequestOptions {
    /// The servers and clients.
    pub topology: Topology,
    /// The operations that clients can request.
    pub functions: &'static [Function],
    /// Whether clients may specify how many replicas must respond.
    pub replica_choice: bool,
    /// Whether clients can delete.
    pub deletes: bool,
}

impl RequestOptions {
    /// Returns the options for this run.
    pub fn of(run: &dyn Run) -> Self {
        let About { functions, replica_choice, .. } = *run.about();
        Self { topology: run.topology(), functions, replica_choice, deletes: run.facts().has_deletes() }
    }
}

/// Number of keys to choose from.
const KEYS: u32 = 3;

impl RequestEntry {
    /// Starts with a write of a fresh value, or another supported operation. The client defaults to the first
    /// one; `via` optionally selects the server.
    pub fn new(asks: RequestOptions, fresh: i64, client: Option<NodeId>, via: Option<NodeId>) -> Self {
        let function = asks.functions.iter().find(|function| **function != Function::Read);
        let operation = operation(*function.unwrap_or(&Function::Read), 0, fresh);
        Self { asks, fresh, client: client.unwrap_or(NodeId::client(0)), via, operation }
    }

    /// Fills the form from an existing request.
    pub fn of(asks: RequestOptions, client: NodeId, operation: Operation, via: Option<NodeId>) -> Self {
        let fresh = if let Value::Number(number) = operation.value { number } else { 1 };
        Self { asks, fresh, client, via, operation }
    }

    /// Returns the interventions that the form describes.
    pub fn done(&self) -> Vec<Intervention> {
        vec![Intervention::Request { client: self.client, operation: self.operation, via: self.via }]
    }

    /// Returns a callback that applies the index of the chosen option to one field and emits the updated entry.
    fn change(&self, put: &Callback<Self>, set: fn(&mut Self, u16)) -> Callback<usize> {
        let entry = *self;
        put.reform(move |index: usize| {
            let mut next = entry;
            set(&mut next, index as u16);
            next
        })
    }

    /// The operations to choose from, with the current key and number of replicas.
    fn choices(&self) -> Vec<Operation> {
        let Operation { key, replicas, .. } = self.operation;
        let all = self.asks.functions.iter().map(|function| operation(*function, key, self.fresh));
        all.chain(self.asks.deletes.then_some(Operation::delete(key)))
            .map(|it| Operation { replicas, ..it })
            .collect()
    }

    /// Renders the fields; `put` receives the entry after each change.
    pub fn fields(&self, put: &Callback<Self>) -> Html {
        let names =
            |nodes: &mut dyn Iterator<Item = NodeId>| nodes.map(|id| format!("{id:#}")).collect::<Vec<_>>();
        let clients = names(&mut self.asks.topology.clients());
        let shown = |operation: &Operation| {
            let asked = by_hand::label(&Operation { replicas: None, ..*operation });
            if operation.function == Function::Cas {
                format!("{} {asked}", format::function(Function::Cas))
            } else {
                asked
            }
        };
        let operations: Vec<String> = self.choices().iter().map(shown).collect();
        let kind = |operation: &Operation| (operation.function, operation.is_delete());
        let function = self.choices().iter().position(|choice| kind(choice) == kind(&self.operation));
        let keys: Vec<String> = (0..KEYS).map(shown_key).collect();
        let mut servers = vec![say!("its preferred server").to_owned()];
        servers.extend(names(&mut self.asks.topology.servers()));
        let via = self.via.map_or(0, |id| usize::from(id.index()) + 1);
        let ask = self.change(put, |entry, index| entry.via = index.checked_sub(1).map(NodeId::server));
        let of_kind = self.change(put, |entry, index| {
            entry.operation = entry.choices().get(usize::from(index)).copied().unwrap_or(entry.operation);
        });
        let on_key = self.change(put, |entry, index| entry.operation.key = index.into());
        html! {
            <fieldset>
                { choice(word!("client"), &clients, usize::from(self.client.index()),
                    self.change(put, |entry, index| entry.client = NodeId::client(index))) }
                { choice(word!("operation"), &operations, function.unwrap_or_default(), of_kind) }
                { choice(word!("key"), &keys, self.operation.key as usize, on_key) }
                { choice(word!("send to"), &servers, via, ask) }
                if self.asks.replica_choice { { self.replicas(put) } }
            </fieldset>
        }
    }

    /// Renders the choice of how many replicas must respond.
    fn replicas(&self, put: &Callback<Self>) -> Html {
        let mut counts = vec![say!("default").to_owned()];
        counts.extend((1..=self.asks.topology.servers).map(|count| count.to_string()));
        let now = self.operation.replicas.map_or(0, usize::from);
        let set = self.change(put, |entry, index| {
            entry.operation.replicas = u8::try_from(index).ok().filter(|count| *count > 0);
        });
        choice(word!("replicas that answer"), &counts, now, set)
    }
}

/// Builds an operation of this kind: a write uses the fresh value, a counter changes by one, and a
/// compare-and-set expects the key to be absent.
fn operation(function: Function, key: u32, fresh: i64) -> Operation {
    match function {
        Function::Read => Operation::read(key),
        Function::Write => Operation::write(key, fresh),
        Function::Cas => Operation::cas(key, Value::Absent, fresh),
        Function::Add => Operation::add(key, 1),
        Function::Remove => Operation::remove(key, 1),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn asks() -> RequestOptions {
        let functions = &[Function::Read, Function::Write];
        RequestOptions {
            topology: Topology { servers: 5, clients: 2 },
            functions,
            replica_choice: true,
            deletes: false,
        }
    }

    #[test]
    fn an_operation_through_a_server_is_asked_of_it() {
        let server = NodeId::server(2);
        let entry = RequestEntry::new(asks(), 7, None, Some(server));
        let operation = Operation::write(0, 7);
        let asked = Intervention::Request { client: NodeId::client(0), operation, via: Some(server) };
        assert_eq!(entry.done(), [asked]);
    }
}
