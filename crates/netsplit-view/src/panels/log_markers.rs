//! The marked positions of all logs as markers. What one server records about another's log, such as how far
//! it matches, is drawn on that other log.

use netsplit_sim::describe::{LogMark, Panel};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::log_table::LAST_ENTRY;
use crate::format;

/// The markers on all logs.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct LogMarkers {
    /// The kinds of marker, in the protocol's order.
    pub kinds: Vec<MarkerKind>,
    /// The markers.
    pub markers: Vec<Marker>,
}

/// A kind of marker. Each kind has its own shape.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct MarkerKind {
    /// `commit`, `match`.
    pub name: String,
    /// The servers that record it for other servers' logs; empty if each server marks its own.
    pub recorders: Vec<NodeId>,
}

/// A marked position.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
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
            for panel in run.node_in(id, LAST_ENTRY).panels {
                let Panel::Log(log) = panel else { continue };
                for mark in log.positions() {
                    markers.add(id, mark);
                }
            }
        }
        markers
    }

    fn add(&mut self, by: NodeId, mark: &LogMark) {
        let (name, peer) = split(&mark.label);
        let kind = self.kinds.iter().position(|kind| kind.name == name).unwrap_or(self.kinds.len());
        if kind == self.kinds.len() {
            self.kinds.push(MarkerKind { name, recorders: Vec::new() });
        }
        let recorders = &mut self.kinds[kind].recorders;
        if peer.is_some() && !recorders.contains(&by) {
            recorders.push(by);
        }
        self.markers.push(Marker { on: peer.unwrap_or(by), by, index: mark.index, kind });
    }
}

/// Splits `match n2` into its kind and the server that it is about. A translation may put the server anywhere.
fn split(label: &str) -> (String, Option<NodeId>) {
    let mut words = label.split(|letter: char| !letter.is_ascii_alphanumeric());
    match words.find_map(|word| word.parse::<NodeId>().ok()) {
        Some(peer) => (label.replace(&peer.to_string(), "").trim().to_owned(), Some(peer)),
        None => (label.to_owned(), None),
    }
}
