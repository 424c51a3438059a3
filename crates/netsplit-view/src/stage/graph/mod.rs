//! A run that has a [graph](netsplit_sim::describe::graph) as an architecture diagram: a card for each group,
//! with its members inside as ordinary nodes, and an arrow for each edge.
//!
//! The scene of such a run has a [`Diagram`] in its layout (`scene.layout.diagram()`). [`at_of`] and [`point_of`]
//! convert between stage points and the `at` that pins a card.
//!
//! The layout is the usual layered one. The crates for it (`dagre`, `graphlay`) are young, and they take boxes of
//! given sizes and return a drawing of any size. The stage has a size of its own, so most of the work here is
//! the reverse: fitting cards into a given size. What a crate would replace is the fifty lines of `tiers`.

mod arrow;
mod card;
mod diagram;
mod draw;
mod fit;
mod grid;
mod members;
mod packing;
mod picking;
mod rect;
#[cfg(test)]
mod tests;
mod tiers;

use netsplit_parts::{LazyPart, lazy};
use netsplit_sim::describe::graph::MapRun;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;

use super::board::Board;
use super::display;
use super::scene::Scene;
use crate::stage::StagePicture;

pub use card::Card;
pub use diagram::{Diagram, at_of, point_of};
pub use draw::Drawing;
pub(crate) use fit::refit_walls;
pub use rect::CenteredRect;

/// The entries to the code for graphs.
pub struct Graphs {
    fit: fn(&dyn Run, &mut Scene),
    picture: fn(&dyn Run, &Scene, &Diagram) -> StagePicture,
    draw: fn(&dyn Run, &Diagram, &Board) -> Drawing,
}

/// The code for graphs. Until it is loaded, the functions below treat a run as if it had no graph.
pub static GRAPHS: LazyPart<Graphs> = lazy!(
    graphs in services: Graphs =
        Graphs { fit: fit::fit, picture: members::picture, draw: draw::draw }
);

/// The scene with the run's diagram in its layout, if the run has a graph, or with the plan of its presentation.
pub fn fitted(run: &dyn Run, mut scene: Scene) -> Scene {
    if let Ok(graphs) = GRAPHS.get() {
        (graphs.fit)(run, &mut scene);
    }
    display::fit(run, &mut scene);
    super::sides::settle(run, &mut scene);
    scene
}

/// The nodes, links and walls of a scene that has a diagram.
pub(crate) fn picture(run: &dyn Run, scene: &Scene) -> Option<StagePicture> {
    Some((GRAPHS.get().ok()?.picture)(run, scene, scene.layout.diagram()?))
}

/// The cards and arrows of a scene that has a diagram.
pub fn drawing(run: &dyn Run, scene: &Scene, board: &Board) -> Option<Drawing> {
    Some((GRAPHS.get().ok()?.draw)(run, scene.layout.diagram()?, board))
}

/// Why the groups that have lost some of their members so far could not make up for them.
pub(crate) fn weaknesses(run: &dyn Run) -> Vec<String> {
    let Some(graph) = run.map().map(MapRun::graph) else { return Vec::new() };
    let has_failed = |id: &NodeId| {
        run.fault_schedule()[..run.applied()].iter().any(|entry| match &entry.what {
            Intervention::Crash(other, _) | Intervention::Pause(other) => other == id,
            Intervention::SetWall(_, cuts) => cuts.iter().all(|link| link.from == *id || link.to == *id),
            _ => false,
        })
    };
    let is_hit = |members: &[NodeId]| {
        (1..members.len().max(2)).contains(&members.iter().filter(|id| has_failed(id)).count())
    };
    let weak = graph.weaknesses.iter().filter(|(at, _)| is_hit(&graph.groups[*at].members));
    weak.map(|(_, why)| why.clone()).collect()
}
