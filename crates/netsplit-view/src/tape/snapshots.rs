//! What a run shows only at its cursor, as plain values.

use netsplit_sim::clock::LocalTime;
use netsplit_sim::describe::display::MessageLabel;
use netsplit_sim::describe::state_facts::ServerFacts;
use netsplit_sim::describe::{LogCell, Panel, Replicas, Window};
use netsplit_sim::id::{MessageId, NodeId};
use netsplit_sim::run::{Run, Status};

/// A picture shows so many of the latest entries of a log.
pub(crate) const END_OF_LOG: Window = Window { first: None, width: 4 };

/// What a message carries.
pub(crate) struct Content {
    pub(crate) label: MessageLabel,
    /// All of it, if that is more than the label has room for.
    pub(crate) text: Option<String>,
    pub(crate) timestamp: Option<LocalTime>,
    /// A script's vector time.
    pub(crate) vector: Option<String>,
    /// Whether it goes back to the sender of the message that has caused it.
    pub(crate) is_answer: bool,
    /// Whether servers pass its kind on.
    pub(crate) is_relayed: bool,
}

impl Content {
    /// That of a message in flight.
    pub(crate) fn of(run: &dyn Run, id: MessageId, kind: u8) -> Self {
        let (display, script) = (run.display(), run.checks().script());
        Self {
            label: display.message_label(id),
            text: display.message_content(id),
            timestamp: display.message_timestamp(id),
            vector: script.as_ref().and_then(|it| it.vector_in(id)),
            is_answer: run.facts().sequences().answers.contains(&kind)
                || script.as_ref().is_some_and(|it| it.is_answer(id)),
            is_relayed: script.is_some_and(|it| it.is_relayed(id)),
        }
    }
}

/// One server after one step.
pub(crate) struct ServerState {
    pub(crate) status: Status,
    pub(crate) role: u16,
    /// The entries of its log that were asked for, and the last index that it knows to be committed.
    pub(crate) entries: Vec<LogCell>,
    pub(crate) settled: u64,
    /// Its values under each key that it is a replica of, by ascending key.
    pub(crate) values: Vec<(u32, Vec<i64>)>,
    /// How many nanoseconds its clock is ahead.
    pub(crate) clock_offset: i64,
    pub(crate) facts: ServerFacts,
}

impl ServerState {
    /// That at the cursor.
    pub(crate) fn of(run: &dyn Run, server: NodeId, window: Window) -> Self {
        let view = run.node_in(server, window);
        let facts = run.state_facts().server(server, &view);
        let mut logs = view.panels.into_iter().filter_map(|panel| match panel {
            Panel::Log(log) => Some((log.entries, log.settled)),
            _ => None,
        });
        let (entries, settled) = logs.next().unwrap_or_default();
        let is_store = run.facts().shows_replicas() || run.facts().sequences().script.is_some();
        Self {
            status: run.status(server),
            role: view.role,
            entries,
            settled,
            values: if is_store { values_at(&run.replicas(), server) } else { Vec::new() },
            clock_offset: run.clock(server).0.0.saturating_sub_unsigned(run.now().0),
            facts,
        }
    }

    /// What it holds under a key, unless it is no replica of that.
    pub(crate) fn values_of(&self, key: u32) -> Option<&[i64]> {
        by_key(&self.values, key).map(Vec::as_slice)
    }
}

pub(super) fn values_at(replicas: &Replicas, server: NodeId) -> Vec<(u32, Vec<i64>)> {
    replicas.iter().filter_map(|(key, held)| Some((*key, held.get(&server)?.clone()))).collect()
}

/// Finds an item in a list that is sorted by key. A scan would make a diagram with many keys cubic.
pub(crate) fn by_key<T>(items: &[(u32, T)], key: u32) -> Option<&T> {
    Some(&items[items.binary_search_by_key(&key, |(own, _)| *own).ok()?].1)
}
