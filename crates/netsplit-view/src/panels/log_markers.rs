//! The marked positions of all logs as markers. What one server records about another's log, such as how far
//! it matches, is drawn on that other log.

use netsplit_sim::describe::state_facts::LogPosition;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::log_table::LAST_ENTRY;
use crate::format;

/// The markers on all logs.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LogMarkers {
    /// The kinds of marker, in the protocol's order.
    pub kinds: Vec<MarkerKind>,
    /// The markers.
    pub markers: Vec<Marker>,
}

/// A kind of marker. Each kind has its own shape.
#[derive(Clone, Debug, PartialEq)]
pub struct MarkerKind {
    /// `commit`, `match`.
    pub name: String,
    /// The servers that record it for other servers' logs; empty if each server marks its own.
    pub recorders: Vec<NodeId>,
}

/// A marked position.
#[derive(Clone, Debug, PartialEq)]
pub struct Marker {
    /// The server on whose log it is drawn.
    pub on: NodeId,
    /// The server that records it.
    pub by: NodeId,
    /// The index of the marked entry; zero is before the first.
    pub index: u64,
    /// Position in [`LogMarkers::kinds`].
    pub kind: usize,
}

impl MarkerKind {
    /// The text for the legend: `commit`, or `match, according to n1`.
    pub fn legend(&self) -> String {
        if self.recorders.is_empty() {
            return self.name.clone();
        }
        let servers = format::names(self.recorders.iter().copied());
        say!("{name}, according to {servers}", name = self.name, servers)
    }
}

impl LogMarkers {
    /// The markers at the run's cursor.
    pub fn of(run: &dyn Run) -> Self {
        let mut markers = Self::default();
        for id in run.topology().servers() {
            for position in run.state_facts().server(id, &run.node_in(id, LAST_ENTRY)).positions {
                markers.add(id, position);
            }
        }
        markers
    }

    fn add(&mut self, by: NodeId, LogPosition { name, on, index }: LogPosition) {
        let kind = self.kinds.iter().position(|kind| kind.name == name).unwrap_or(self.kinds.len());
        if kind == self.kinds.len() {
            self.kinds.push(MarkerKind { name: name.into_owned(), recorders: Vec::new() });
        }
        let recorders = &mut self.kinds[kind].recorders;
        if on != by && !recorders.contains(&by) {
            recorders.push(by);
        }
        self.markers.push(Marker { on, by, index, kind });
    }
}
