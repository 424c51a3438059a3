//! Draws the cards and arrows of a diagram with the activity at the cursor.

mod card;
mod edge;
mod figures;
mod queues;
mod symbol;

use netsplit_sim::describe::graph::MapRun;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;

use crate::stage::board::Board;
use crate::svg::element::{Content, element};
use crate::svg::path_data::translate;

use super::Diagram;
use figures::Figures;

/// What a diagram adds to the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Drawing {
    /// The arrows, with class `edge` and `data-edge`, then the cards, with class `part` and `data-part`.
    pub content: Content,
    /// The servers that are in reserve.
    pub standby: Vec<NodeId>,
}

pub(super) fn draw(run: &dyn Run, diagram: &Diagram, board: &Board) -> Drawing {
    let (activity, graph) = (run.map().map(MapRun::activity).unwrap_or_default(), &diagram.graph);
    let arrows = diagram.arrows.iter().map(|arrow| {
        edge::edge(arrow, graph, &activity.edges.get(arrow.edge).cloned().unwrap_or_default(), diagram.form)
    });
    let cards = diagram.cards.iter().map(|own| {
        card::card(own, &graph.groups[own.group], &Figures::of(run, own, graph, &activity), diagram.form)
    });
    let all = element!("g", "class" = "graph", "transform" = translate(board.origin), "aria-hidden" = "true");
    let servers = run.topology().servers().zip(&activity.servers);
    Drawing {
        content: all
            .with(arrows.chain(cards).chain([queues::queues(run, diagram, &activity)]).collect())
            .into(),
        standby: servers.filter(|(_, server)| server.is_standby).map(|(id, _)| id).collect(),
    }
}
