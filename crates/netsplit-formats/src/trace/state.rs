//! The changes that an event made to a participant's visible state.

use netsplit_sim::describe::{LogCell, LogPanel, NodeView, Panel, Window};
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::{Run, Status};
use serde::Serialize;

/// Number of log entries that a line shows.
const TAIL: u64 = 4;

/// The visible state of all participants after the last event.
pub(super) struct VisibleState {
    everybody: Vec<(NodeId, Fields)>,
}

type Fields = Vec<(&'static str, String)>;

/// Fields appear and disappear with role changes and crashes. A missing field is `null`.
#[derive(Serialize)]
pub(super) struct FieldChange {
    node: String,
    field: &'static str,
    was: Option<String>,
    is: Option<String>,
}

impl VisibleState {
    pub(super) fn of(run: &dyn Run) -> Self {
        Self { everybody: run.topology().everyone().map(|id| (id, fields(run, id))).collect() }
    }

    /// Returns this step's changes and updates the stored state.
    pub(super) fn follow(&mut self, run: &dyn Run, step: Step) -> Vec<FieldChange> {
        let mut changes = Vec::new();
        for (id, was) in self.everybody.iter_mut().filter(|(id, _)| run.changed_at(*id) == step) {
            let is = fields(run, *id);
            changes.extend(changed(*id, was, &is));
            *was = is;
        }
        changes
    }
}

fn changed(id: NodeId, was: &Fields, is: &Fields) -> Vec<FieldChange> {
    let of = |fields: &Fields, name| {
        fields.iter().find(|(known, _)| *known == name).map(|(_, value)| value.clone())
    };
    let gone = was.iter().filter(|(name, _)| of(is, *name).is_none());
    let change = |field| FieldChange { node: id.to_string(), field, was: of(was, field), is: of(is, field) };
    is.iter().chain(gone).map(|(name, _)| change(*name)).filter(|change| change.was != change.is).collect()
}

fn fields(run: &dyn Run, id: NodeId) -> Fields {
    let view = run.node_in(id, Window { first: None, width: TAIL });
    let role = run.about().roles.get(usize::from(view.role)).map_or("", |role| role.name);
    let mut fields = vec![("status", status(run.status(id)).to_owned()), ("role", role.to_owned())];
    fields.extend(logs(&view));
    fields.extend(view.fields.into_iter().map(|field| (field.name, field.value)));
    fields
}

fn status(status: Status) -> &'static str {
    match status {
        Status::Up => "up",
        Status::Paused => "paused",
        Status::Crashed => "crashed",
    }
}

fn logs(view: &NodeView) -> Fields {
    let found = view.panels.iter().find_map(|panel| match panel {
        Panel::Log(log) => Some(log),
        Panel::Table(_) | Panel::Ring(_) => None,
    });
    found.map_or_else(Vec::new, log_fields)
}

/// Summarises a log by its tail, so that lines do not grow with the length of the run.
fn log_fields(log: &LogPanel) -> Fields {
    let entry = |entry: &LogCell| format!("{}:{}@{}", entry.index, entry.label, entry.epoch);
    let tail: Vec<String> = log.entries.iter().map(entry).collect();
    vec![
        ("log.last", log.last.to_string()),
        ("log.settled", log.settled.to_string()),
        ("log.tail", tail.join(" ")),
    ]
}
