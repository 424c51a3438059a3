//! The requests of a system that is a graph: a list to choose from, the trace of one as a waterfall of spans,
//! and the recent load of a server. Horizontal positions are per-mille.

pub mod requests;
pub mod series;
mod summary;
#[cfg(test)]
mod tests;
mod tree;
pub mod waterfall;

use netsplit_sim::describe::graph::Graph;
use netsplit_sim::id::NodeId;

/// How something ended, which decides its color. A word always says the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// As intended.
    Good,
    /// With a refusal, an error or a timeout.
    Bad,
    /// Neither, or not yet.
    Neutral,
}

impl Ending {
    /// The CSS class.
    pub const fn class(self) -> &'static str {
        match self {
            Self::Good => "is-good",
            Self::Bad => "is-bad",
            Self::Neutral => "is-open",
        }
    }
}

fn name(graph: &Graph, id: NodeId) -> String {
    graph.name(id).unwrap_or_else(|| id.to_string())
}
