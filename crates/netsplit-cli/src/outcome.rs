//! What happened in a run with a few requests: what each returned, and the state that they left.

use std::io::{self, Write};

use netsplit_sim::describe::sequence_facts::FieldValue;
use netsplit_sim::describe::state_facts::{ServerFacts, StateDetail};
use netsplit_sim::describe::{LogPanel, NodeView, Window, shown_key, shown_value};
use netsplit_sim::history::{Function, OpRow, Outcome};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::{Run, Status};
use netsplit_view::format;
use serde_json::{Value, json};

use crate::columns;
use crate::diagnostics::visible;

/// More operations than this are a workload, which the verdicts sum up.
const MOST_OPERATIONS: usize = 30;
/// The state of more servers than this would bury the verdicts.
const MOST_SERVERS: u16 = 25;
const END_OF_LOG: Window = Window { first: None, width: 8 };

/// Writes a table of the requests, if they are few.
pub(crate) fn write_requests(run: &dyn Run, out: &mut dyn Write) -> io::Result<()> {
    let requests = operations(run).into_iter().map(|row| request_row(run, row));
    table(&["sent", "client", "request", "result"], requests.collect(), out)
}

/// Writes a table of the servers, if they are few.
pub(crate) fn write_servers(run: &dyn Run, out: &mut dyn Write) -> io::Result<()> {
    let (servers, facts) = (servers(run), run.facts());
    let contents = match facts.log() {
        Some(_) => "log (entries in brackets are not known there to be committed)",
        None if run.checks().script().is_some() => "fields",
        None if facts.shows_replicas() => "values",
        None => "",
    };
    table(&["server", "state", contents], servers.iter().map(|server| server.row(run)).collect(), out)
}

fn table(head: &[&str], mut rows: Vec<Vec<String>>, out: &mut dyn Write) -> io::Result<()> {
    if rows.is_empty() {
        return Ok(());
    }
    rows.insert(0, head.iter().map(ToString::to_string).collect());
    columns::write(&rows, head.len(), out)?;
    writeln!(out)
}

/// Adds the same to a report for programs.
pub(crate) fn add_json(run: &dyn Run, report: &mut Value) {
    report["operations"] = operations(run).into_iter().map(|row| request_json(run, row)).collect();
    report["servers"] = servers(run).iter().map(|server| server.json(run)).collect();
}

/// All operations if they are few or those of a sequence, and otherwise those that an entry of the fault schedule has started.
fn operations(run: &dyn Run) -> Vec<&OpRow> {
    let mut rows = Vec::from_iter(run.history());
    if run.names().is_some() {
        return rows;
    }
    if rows.len() > MOST_OPERATIONS {
        let steps =
            Vec::from_iter((0..run.applied()).filter_map(|entry| Some(run.outcome(entry)?.moment.step)));
        rows.retain(|row| steps.binary_search(&row.invoked.step).is_ok());
    }
    if rows.len() > MOST_OPERATIONS { Vec::new() } else { rows }
}

fn request_row(run: &dyn Run, row: &OpRow) -> Vec<String> {
    let result = match row.returned_by(run.step()) {
        None => "no answer yet".to_owned(),
        Some((at, Outcome::Info)) => {
            format!("timed out at {}; the client does not know the outcome", at.time)
        }
        Some((at, Outcome::Fail)) if row.operation.function == Function::Cas => {
            format!("changed nothing, at {}", at.time)
        }
        Some((at, Outcome::Fail)) => format!("refused at {}", at.time),
        Some((at, outcome)) => match format::returned(&row.operation, outcome, format::counts(run.history()))
        {
            Some(value) => format!("returned {value} at {}", at.time),
            None => format!("acknowledged at {}", at.time),
        },
    };
    vec![
        row.invoked.time.to_string(),
        visible(&run.name_of(row.client)).to_string(),
        format::operation(&row.operation),
        result,
    ]
}

fn request_json(run: &dyn Run, row: &OpRow) -> Value {
    let (end, outcome) = row.returned_by(run.step()).unzip();
    let (outcome, value) = match outcome {
        None => ("pending", Value::Null),
        Some(Outcome::Info) => ("info", Value::Null),
        Some(Outcome::Fail) => ("fail", Value::Null),
        Some(Outcome::Ok(value)) => ("ok", json!(value)),
        Some(Outcome::Many(values)) => ("ok", json!(*values)),
    };
    json!({
        "client": row.client,
        "op": row.operation,
        "sent": row.invoked.time.0,
        "ended": end.map(|end| end.time.0),
        "outcome": outcome,
        "value": value,
    })
}

struct Server {
    id: NodeId,
    status: Status,
    role: &'static str,
    leads: bool,
    /// Its term or ballot, in words.
    round: Option<String>,
    log: Option<LogPanel>,
    /// By key, with their siblings.
    values: Vec<(u32, Vec<i64>)>,
    /// What the boxes of its diagram show, if it runs a script in a sequence.
    details: Vec<String>,
}

/// The servers, if they have a leader, a log or the keys of the listed operations to show.
fn servers(run: &dyn Run) -> Vec<Server> {
    let (facts, operations) = (run.facts(), operations(run));
    let mut replicas = run.replicas();
    replicas.retain(|key, _| operations.iter().any(|row| row.operation.key == *key));
    let is_script = run.checks().script().is_some();
    let has_state = is_script || facts.has_cluster_leader() || facts.log().is_some() || !replicas.is_empty();
    if !has_state || run.map().is_some() || run.topology().servers > MOST_SERVERS {
        return Vec::new();
    }
    let window = if run.names().is_some() { Window::ALL } else { END_OF_LOG };
    let has_several_keys = run.names().is_some_and(|names| names.keys.len() > 1);
    let server = |id| {
        let (view, status) = (run.node_in(id, window), run.status(id));
        let own = run.state_facts().server(id, &view);
        let log = log_in_full(&view, &own, has_several_keys).filter(|_| !is_script);
        Server {
            id,
            status,
            role: run.about().roles[usize::from(view.role)].name,
            leads: status != Status::Crashed && facts.has_cluster_leader() && facts.is_leader(view.role),
            round: facts.log().map(|_| view.badge),
            log,
            details: if is_script { with_label(run, id, own.details) } else { Vec::new() },
            values: replicas.iter().filter_map(|(key, held)| Some((*key, held.get(&id)?.clone()))).collect(),
        }
    };
    run.topology().servers().map(server).collect()
}

/// The details that have a value, after the label that a script writes beside the server.
fn with_label(run: &dyn Run, id: NodeId, details: Vec<StateDetail>) -> Vec<String> {
    let label = run.display().annotations().servers.get(usize::from(id.index())).map(|it| it.label.clone());
    let details = details.into_iter().filter(|detail| !detail.is_unset).map(|detail| detail.text);
    label.into_iter().filter(|label| !label.is_empty()).chain(details).collect()
}

/// The log of a view, with the values that its cells abbreviate.
fn log_in_full(view: &NodeView, facts: &ServerFacts, with_keys: bool) -> Option<LogPanel> {
    let mut log = view.logs().next()?.clone();
    for (index, write) in facts.operations.iter().filter(|(_, it)| it.function == Function::Write) {
        if let Some(cell) = log.entries.iter_mut().find(|cell| cell.index == *index) {
            cell.label = if with_keys { format::operation(write) } else { shown_value(write.value) };
        }
    }
    Some(log)
}

impl Server {
    fn row(&self, run: &dyn Run) -> Vec<String> {
        let mut state = match self.status {
            Status::Up => vec![self.role],
            Status::Paused => vec![self.role, "paused"],
            Status::Crashed => vec!["crashed"],
        };
        state.extend(self.round.as_deref());
        state.retain(|part| !part.is_empty());
        let values = self
            .values
            .iter()
            .map(|(key, values)| format!("{}={}", shown_key(*key), format::shown_numbers(values)));
        let values = Some(Vec::from_iter(values).join(", ")).filter(|values| !values.is_empty());
        let fields = Vec::from_iter(values.into_iter().chain(self.details.iter().cloned())).join("; ");
        let contents = self.log.as_ref().map_or(fields, log_text);
        [run.name_of(self.id), state.join(", "), contents]
            .iter()
            .map(|cell| visible(cell).to_string())
            .collect()
    }

    fn json(&self, run: &dyn Run) -> Value {
        let entries = self.log.iter().flat_map(|log| &log.entries).map(|cell| {
            json!({ "index": cell.index, "epoch": cell.epoch, "label": cell.label, "settled": cell.settled })
        });
        let values = self.values.iter().map(|(key, values)| json!({ "key": key, "values": values }));
        let mut server = json!({
            "id": self.id,
            "up": self.status == Status::Up,
            "leads": self.leads,
            "log": Vec::from_iter(entries),
            "values": Vec::from_iter(values),
        });
        if let Some((script, facts)) = run.checks().script().zip(run.facts().sequences().script) {
            let flat = |name: &&str| match script.field(self.id, name) {
                FieldValue::Items(items) => Some(((*name).to_owned(), json!(items))),
                FieldValue::Nested => None,
            };
            server["fields"] = Value::Object(facts.fields.iter().filter_map(flat).collect());
        }
        server
    }
}

/// `… 9:A₁ [10:B₂]`: each entry's index, content and epoch.
fn log_text(log: &LogPanel) -> String {
    let Some(first) = log.entries.first() else { return "empty".to_owned() };
    let entries = log.entries.iter().map(|cell| {
        let epoch = if log.list_name().is_some() { String::new() } else { format::subscript(cell.epoch) };
        let entry = format!("{}:{}{epoch}", cell.index, cell.label);
        if cell.settled { entry } else { format!("[{entry}]") }
    });
    Vec::from_iter((first.index > 1).then(|| "…".to_owned()).into_iter().chain(entries)).join(" ")
}
