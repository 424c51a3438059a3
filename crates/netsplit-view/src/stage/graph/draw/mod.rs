//! Draws the cards and arrows of a diagram with the activity at the cursor.

mod card;
mod edge;
mod figures;
mod queues;
mod symbol;

use netsplit_sim::describe::graph::MapRun;
use netsplit_sim::id::{Link, NodeId};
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
    let usage = run.map().map(MapRun::usage).unwrap_or_default();
    let arrows = diagram.arrows.iter().map(|arrow| {
        let [from, to] =
            [graph.edges[arrow.edge].from, graph.edges[arrow.edge].to].map(|end| &graph.groups[end].members);
        let is_cut = from.iter().all(|from| to.iter().all(|to| run.is_cut(Link::new(*from, *to))));
        edge::edge(
            arrow,
            graph,
            &activity.edges.get(arrow.edge).cloned().unwrap_or_default(),
            diagram.form,
            is_cut,
        )
    });
    let cards = diagram.cards.iter().map(|own| {
        card::card(
            own,
            &graph.groups[own.group],
            &Figures::of(run, own, graph, &activity, &usage),
            diagram.form,
        )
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
