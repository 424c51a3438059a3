//! The inputs of a drawing: if they are unchanged, so is the drawing.

use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::panels::inspector::Selection;
use netsplit_view::spacetime::{Reach, SpaceTime, View, space_time};

use crate::state::model::Model;
use crate::state::model::ui::diagram::{Bounds, Diagram};

/// Above this number of arrows, similar ones are merged.
const ROOM: usize = 2_000;

/// The inputs of the view model. Equal sources give the same view model.
#[derive(Clone, Debug, PartialEq)]
pub struct Source {
    runs: u64,
    known: Step,
    horizon: SimTime,
    cursor: Option<Step>,
    view: View,
    moved: Vec<(NodeId, (f64, f64))>,
}

impl Source {
    /// The inputs for the model's current state.
    pub fn of(model: &Model) -> Self {
        let (session, diagram) = (model.session(), &model.ui().diagram);
        let run = session.run();
        let layout = session.layout();
        let at = |id| {
            let at = layout.at(id);
            (id, (at.x, at.y))
        };
        Self {
            runs: model.runs(),
            known: run.known().step,
            horizon: run.known().time.max(run.now()),
            // In causal order, the points where the cursor crosses the lanes are part of the view model.
            cursor: diagram.causal.then_some(run.step()),
            view: view(diagram, Bounds::of(model)),
            moved: run.topology().everyone().map(at).collect(),
        }
    }

    /// Builds the view model.
    pub fn picture(&self, model: &Model) -> SpaceTime {
        let session = model.session();
        space_time(session.run(), &self.view, session.layout(), &session.record().script)
    }
}

/// The inputs that determine the highlighting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Light {
    selection: Option<Selection>,
    plain: bool,
    /// The participant whose knowledge is shown, and up to which step.
    knows: Option<(NodeId, Step)>,
    /// An operation counts as answered once the cursor is past its response.
    answered: Option<Step>,
}

impl Light {
    /// The model's current highlighting.
    pub fn of(model: &Model) -> Self {
        let (diagram, selection) = (&model.ui().diagram, model.ui().selection);
        let cursor = model.session().run().step();
        Self {
            selection,
            plain: diagram.plain,
            knows: diagram.knows.map(|id| (id, cursor)),
            answered: matches!(selection, Some(Selection::Operation(_))).then_some(cursor),
        }
    }
}

fn view(diagram: &Diagram, bounds: Bounds) -> View {
    View {
        window: diagram.window(bounds),
        spacing: diagram.spacing(),
        hidden: diagram.hidden.clone(),
        has_heartbeats: diagram.has_heartbeats,
        reach: Reach::Known,
        room: ROOM,
    }
}

/// The participants that have a lane, from top to bottom.
pub fn lanes(run: &dyn Run, diagram: &Diagram) -> Vec<NodeId> {
    let topology = run.topology();
    let above = usize::from(topology.clients.div_ceil(2));
    let order =
        topology.clients().take(above).chain(topology.servers()).chain(topology.clients().skip(above));
    order.filter(|id| !diagram.hidden.contains(id)).collect()
}
