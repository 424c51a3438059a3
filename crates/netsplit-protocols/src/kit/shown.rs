//! Formats state and operations as text.

use std::collections::BTreeSet;

use netsplit_sim::describe::display::MessageLabel;
use netsplit_sim::describe::state_facts::OnlyValue;
use netsplit_sim::describe::state_facts::{EntryKind, SideFacts};
use netsplit_sim::describe::{Field, notation, shown_key, shown_number, shown_value};
use netsplit_sim::history::{Function, OpRow, Operation, Value};
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::run::Run;
use netsplit_words::say;

/// A field with its description.
pub(crate) fn field(name: &'static str, value: impl ToString, meaning: &'static str) -> Field {
    Field { name, value: value.to_string(), meaning }
}

/// Formats an operation: `x = D`.
pub(crate) fn shown_operation(operation: &Operation) -> String {
    let (key, value) = (shown_key(operation.key), shown_value(operation.value));
    let number = match operation.value {
        Value::Number(number) => number,
        Value::Absent => 0,
    };
    match operation.function {
        Function::Read => say!("read {key}", key),
        Function::Write if operation.is_delete() => say!("delete {key}", key),
        Function::Write => format!("{key} = {value}"),
        Function::Cas => format!("{key} = {value} if it is {}", shown_value(operation.expected)),
        Function::Add if number < 0 => format!("{key} − {}", number.unsigned_abs()),
        Function::Add => format!("{key} + {number}"),
        Function::Remove => say!("{key} without {number}", key, number),
    }
}

/// Names a request: `c1's write x = D`.
pub(crate) fn shown_request(row: &OpRow) -> String {
    let (client, key, value) = (row.client, shown_key(row.operation.key), shown_value(row.operation.value));
    match row.operation.function {
        Function::Read => say!("{client}'s read of {key}", client, key),
        Function::Write => say!("{client}'s write {key} = {value}", client, key, value),
        Function::Cas => say!("{client}'s compare-and-set {key} = {value}", client, key, value),
        Function::Add => say!("{client}'s addition of {value} to {key}", client, value, key),
        Function::Remove => say!("{client}'s removal of {value} from {key}", client, value, key),
    }
}

/// At most three characters for a log cell: the value written, or `?x` for a read.
pub(crate) fn operation_in_a_cell(operation: &Operation) -> String {
    match operation.function {
        Function::Read => format!("?{}", shown_key(operation.key)),
        Function::Write | Function::Cas => short(shown_value(operation.value)),
        Function::Add => short(format!("+{}", shown_number(operation.value)).replacen("+-", "−", 1)),
        Function::Remove => short(format!("−{}", shown_number(operation.value))),
    }
}

/// What a diagram calls the log entry for an operation, or for none.
pub(crate) fn entry_in_a_diagram(operation: Option<&Operation>) -> String {
    match operation {
        Some(read) if read.is_read() => say!("read").to_owned(),
        Some(write) => notation::keyed(write.key, shown_value(write.value)),
        None => say!("no-op").to_owned(),
    }
}

/// Up to three entries, or else the first and the last.
pub(crate) fn briefly(entries: &[String]) -> String {
    match entries {
        [first, _, _, .., last] => [first, " … ", last].concat(),
        few => few.join(", "),
    }
}

/// The label of a message that carries this value.
pub(crate) fn value_label(value: Value) -> MessageLabel {
    MessageLabel::Carries(shown_value(value), Some(value))
}

/// The label of a client's request to read.
pub(crate) fn read_label() -> MessageLabel {
    MessageLabel::Content(say!("read").to_owned())
}

/// The label of a message that carries an operation: the value, if it writes one.
pub(crate) fn operation_label(operation: &Operation) -> MessageLabel {
    if operation.is_read() {
        MessageLabel::Kind
    } else {
        MessageLabel::Carries(operation_in_a_cell(operation), Some(operation.value))
    }
}

/// Keeps the start of a long word, and the last digits of a long number, which best distinguish adjacent values.
fn short(value: String) -> String {
    let letters = Vec::from_iter(value.chars());
    // Stored traces have the ends of lettered values, which are in capitals.
    let is_named = value.ends_with(char::is_lowercase);
    match letters[..] {
        [first, second, _, _, ..] if is_named => String::from_iter([first, second, '…']),
        [_, _, .., tens, ones] => String::from_iter(['…', tens, ones]),
        _ => value,
    }
}

/// The label of a log entry without a command.
pub(crate) const NO_OP_IN_A_CELL: &str = "·";

/// What a log entry with this operation is, unless it is a write.
pub(crate) fn entry_kind(operation: Option<&Operation>) -> Option<EntryKind> {
    let Some(operation) = operation else { return Some(EntryKind::NoOp) };
    operation.is_read().then(|| EntryKind::Read { key: shown_key(operation.key) })
}

/// The number of servers on a side of a partition.
pub(crate) fn servers_among(members: &BTreeSet<NodeId>) -> u32 {
    members.iter().filter(|id| !id.is_client()).count() as u32
}

/// Describes a side by its share of the servers, and what it can do.
pub(crate) fn counted_side(count: u32, topology: Topology, ability: &str, able: bool) -> SideFacts {
    SideFacts::counted(say!("{count} of {servers}", count, servers = topology.servers), ability, able)
}

/// Describes a side of a partition for protocols in which every server responds from its local state.
pub(crate) fn each_answers(topology: Topology, members: &BTreeSet<NodeId>) -> SideFacts {
    let count = servers_among(members);
    counted_side(count, topology, say!("answer, may be stale"), count > 0)
}

/// The fields with these names in a server's view, and its role if `role` is among them.
pub(crate) fn fields_named(run: &dyn Run, server: NodeId, names: &[&str]) -> Vec<(&'static str, String)> {
    let view = run.node(server);
    let role = ("role", run.about().roles[usize::from(view.role)].name.to_owned());
    let fields = view.fields.into_iter().map(|field| (field.name, field.value));
    [role].into_iter().chain(fields).filter(|(name, _)| names.contains(name)).collect()
}

/// A key with its value as the tables show it, where siblings are written `A | B`.
pub(crate) fn only_value(key: String, value: &str) -> OnlyValue {
    OnlyValue { key, versions: value.split(" | ").map(str::to_owned).collect() }
}
