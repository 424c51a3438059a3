//! Everything the stage shows of the run at the cursor, read in one pass.

use std::collections::BTreeSet;
use std::rc::Rc;

use netsplit_sim::describe::Paper;
use netsplit_sim::history::{Moment, OpRow};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::{Run, Status};
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_view::drawing::layers::StageContent;
use netsplit_view::geometry::Point;
use netsplit_view::panels::describe_state;
use netsplit_view::stage::flights::{Dot, Flights, Motion};
use netsplit_view::stage::node_picture::{StorePicture, TimerArc};
use netsplit_view::stage::scene::Scene;
use netsplit_view::stage::{self, LegendItem, LegendKind};
use netsplit_view::summary::Summary;
use netsplit_view::text::narrator::Narrator;
use netsplit_view::text::sentence::Headline;

use super::draw::dim::Dim;
use super::draw::flight_stops::FlightStop;
use crate::state::model::Model;
use crate::state::msg::Selection;
use crate::state::stage_contract::Side;
use netsplit_view::stage::board::Board;

/// How long a sentence stays while the run plays, in milliseconds of real time.
const READING_MS: u64 = 2_500;

/// What a stage remembers from one snapshot to the next.
#[derive(Default)]
pub struct Memory {
    /// The roles seen as letters so far.
    roles: BTreeSet<&'static str>,
    narrator: Narrator,
    /// The value of [`Model::runs`] that the narrator tells of.
    runs: u64,
}

impl Memory {
    fn headline(&mut self, model: &Model, run: &dyn Run) -> Option<Headline> {
        let is_same_run = std::mem::replace(&mut self.runs, model.runs()) == model.runs();
        // Parts per million of real time are nanoseconds per millisecond.
        let hold = SimDuration(READING_MS * u64::from(model.playback().pace().0));
        self.narrator.headline(run, (is_same_run && model.playback().playing()).then_some(hold))
    }
}

/// A snapshot of the data that the stage shows.
#[derive(Clone, Debug, PartialEq)]
pub struct StageSnapshot {
    /// The scene that the view model was built from.
    pub scene: Rc<Scene>,
    /// The content of the drawing.
    pub content: StageContent,
    /// The headline that describes what is happening.
    pub headline: Option<Headline>,
    /// The papers that the headline may cite.
    pub papers: &'static [Paper],
    /// The summary, unless it is shown above the stage because there are two.
    pub summary: Option<Rc<Summary>>,
    /// Roles and kinds of messages.
    pub legend: Vec<LegendItem>,
    /// The focusable messages; empty while the run plays.
    pub flights: Vec<FlightStop>,
    /// Whether the run has no interventions yet.
    pub untouched: bool,
    /// Whether the cluster has been seen working: a client has received a response since the run was opened,
    /// or there are no clients.
    pub served: bool,
    /// The dimmed elements.
    pub dim: Rc<Dim>,
}

impl StageSnapshot {
    /// Reads the run. `moving` is the node being dragged and its new position. `motion` is how messages move,
    /// if they are focusable.
    pub fn read(
        model: &Model,
        side: Side,
        board: &Board,
        moving: Option<(NodeId, Point)>,
        motion: Option<Motion>,
        memory: &mut Memory,
    ) -> Self {
        let session = model.sides().side(side);
        let run = session.run();
        let mut scene = session.scene(board.size);
        if let Some((node, to)) = moving {
            scene.layout = scene.layout.with_moved(node, to);
        }
        let selected = match model.ui().selection {
            Some(Selection::Node(id)) if !id.is_client() => Some(id),
            _ => None,
        };
        let content = StageContent::new(run, session.scenario(), &scene, board, selected);
        let radius = scene.layout.sizes(scene.size).node;
        let lettered = content
            .picture
            .nodes
            .iter()
            .filter(|node| node.status != Status::Crashed && node.role_word(radius).is_none());
        memory.roles.extend(lettered.map(|node| node.role.name));
        Self {
            content,
            headline: memory.headline(model, run),
            papers: run.papers(),
            summary: model.sides().versus().is_none().then(|| model.summary(side)).flatten().map(Rc::new),
            legend: seen(stage::legend(run.about()), run, &memory.roles),
            flights: motion.map_or_else(Vec::new, |motion| flights(run, &scene, board, motion)),
            untouched: run.script().is_empty(),
            served: served(run, model.ui().opened_at),
            dim: Rc::default(),
            scene: Rc::new(scene),
        }
    }

    /// The timers that are drawn as arcs.
    pub fn timers(&self) -> Vec<(NodeId, TimerArc)> {
        let of_servers = self.content.picture.nodes.iter().filter_map(|node| Some((node.id, node.timer?)));
        of_servers.chain(self.content.timeouts.iter().copied()).collect()
    }

    /// Whether the legend has to explain arcs. Those of clients come and go, but the legend must not.
    pub fn has_arcs(&self) -> bool {
        let picture = &self.content.picture;
        picture.nodes.iter().any(|node| node.timer.is_some())
            || picture.clients.iter().any(|it| it.asked_at.is_some())
    }

    /// Whether the legend has to explain cells.
    pub fn has_cells(&self) -> bool {
        self.content.picture.nodes.iter().any(|node| matches!(node.store, StorePicture::Log { .. }))
    }
}

fn served(run: &dyn Run, opened: SimTime) -> bool {
    let between = |moment: &Moment| moment.time > opened && moment.step <= run.step();
    let answered = |row: &OpRow| row.returned.as_ref().is_some_and(|(moment, _)| between(moment));
    run.topology().clients == 0 || run.history().iter().any(answered)
}

/// Filters the legend to what this run has shown so far, so that it does not explain anything absent.
fn seen(legend: Vec<LegendItem>, run: &dyn Run, roles: &BTreeSet<&'static str>) -> Vec<LegendItem> {
    let sent = |item: &LegendItem| {
        let mut kinds = run.about().messages.iter().zip(run.sent_by_kind());
        kinds.any(|(kind, count)| (kind.short, kind.letter) == (item.text, item.letter) && *count > 0)
    };
    let known = |item: &LegendItem| match item.kind {
        LegendKind::Role => roles.contains(item.text),
        LegendKind::Message => sent(item),
    };
    // In a graph, a server in the first role shows no letter.
    legend.into_iter().skip(usize::from(run.graph().is_some())).filter(known).collect()
}

/// Returns the in-flight messages with their names, at the positions where the canvas draws them.
fn flights(run: &dyn Run, scene: &Scene, board: &Board, motion: Motion) -> Vec<FlightStop> {
    let mut dots: Vec<Dot> = Vec::new();
    Flights::new(run, scene).dots(run, scene, run.now(), motion, &mut dots);
    let named = describe_state::messages(run);
    let stops = dots.iter().filter_map(|dot| {
        let name = named.iter().find(|message| message.id == dot.id)?.text.clone();
        Some(FlightStop { id: dot.id, at: board.to_px(dot.at), name })
    });
    stops.collect()
}
