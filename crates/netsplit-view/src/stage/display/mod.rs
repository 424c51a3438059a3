//! What a protocol [asks the stage to show](netsplit_sim::describe::display): names, a ring or a tree, arrows,
//! labels and a figure.
//!
//! The scene of such a run has a `Plan` in its layout, which says where everything stands. All lengths here are
//! in pixels from the corner of the board's box.

mod arrange;
mod arrows;
mod blocks;
mod chains;
mod figure;
mod labels;
mod names;
mod plan;
mod plot;
mod scale;
#[cfg(test)]
mod tests;

use netsplit_parts::{AnyPart, LazyPart, Missing, lazy};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;

use super::board::Board;
use super::graph::GRAPHS;
use super::scene::Scene;
use crate::stage::StagePicture;
use crate::svg::element::{Content, element};
use crate::svg::path_data::translate;

pub(crate) use plan::Plan;

/// The entries to the code for presentations.
pub struct Displays {
    fit: fn(&dyn Run, &mut Scene),
    annotate: fn(&dyn Run, &Plan, &mut StagePicture),
    draw: fn(&dyn Run, &Scene, &Board, Option<NodeId>) -> Option<Drawing>,
    sentence: fn(&dyn Run) -> Option<String>,
}

/// The code for presentations. Until it is loaded, the functions below treat a run as if it had none.
pub static DISPLAYS: LazyPart<Displays> = lazy!(
    displays in script: Displays = Displays {
        fit: plan::fit,
        annotate: names::annotate,
        draw,
        sentence: figure::sentence,
    }
);

/// What a presentation adds to the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Drawing {
    /// The ring or tree and the arrows, which lie under the walls.
    pub lines: Content,
    /// The labels and the figure, which lie over the walls.
    pub words: Content,
}

/// The part that has to be loaded before this run's stage can be drawn, if any.
pub fn missing_part(run: &dyn Run) -> Option<Missing> {
    run.map()
        .and_then(|_| GRAPHS.missing())
        .or_else(|| run.display().presentation().and_then(|_| DISPLAYS.missing()))
}

/// Puts a plan into the scene's layout, if the run has a presentation.
pub(crate) fn fit(run: &dyn Run, scene: &mut Scene) {
    if let Ok(displays) = DISPLAYS.get() {
        (displays.fit)(run, scene);
    }
}

/// Adds names and labels to the nodes, links and walls of a scene that has a plan.
pub(crate) fn annotate(run: &dyn Run, scene: &Scene, picture: &mut StagePicture) {
    if let (Some(plan), Ok(displays)) = (scene.layout.plan(), DISPLAYS.get()) {
        (displays.annotate)(run, plan, picture);
    }
}

/// The additions to a scene that has a plan. The arrows and the line of the `selected` server stand out.
pub fn drawing(run: &dyn Run, scene: &Scene, board: &Board, selected: Option<NodeId>) -> Option<Drawing> {
    (DISPLAYS.get().ok()?.draw)(run, scene, board, selected)
}

/// The run's figure in words, if it has one.
pub fn figure_sentence(run: &dyn Run) -> Option<String> {
    (DISPLAYS.get().ok()?.sentence)(run)
}

fn draw(run: &dyn Run, scene: &Scene, board: &Board, selected: Option<NodeId>) -> Option<Drawing> {
    let plan = scene.layout.plan()?;
    let annotations = run.display().annotations();
    let layer = |content: Vec<Content>| -> Content {
        element!("g", "class" = "display", "transform" = translate(board.origin)).with(content).into()
    };
    let lines =
        vec![arrows::shape(run, scene, plan), arrows::pointers(run, scene, plan, &annotations, selected)];
    let words =
        vec![labels::draw(scene, plan, &annotations), figure::draw(run, plan, &annotations, selected)];
    Some(Drawing { lines: layer(lines), words: layer(words) })
}
