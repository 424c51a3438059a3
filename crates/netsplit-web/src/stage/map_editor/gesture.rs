//! What a click or a drag in edit mode means. Points are in pixels of the stage's element.

use netsplit_map::Kind;
use netsplit_sim::describe::graph::Graph;
use netsplit_view::geometry::Point;
use netsplit_view::stage::board::Board;
use netsplit_view::stage::graph::{Diagram, at_of};

use crate::state::model::map_editing::MapAction;

/// A press that moves less than this is a click.
const SLACK: f64 = 6.0;

/// What is dragged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Held {
    /// A new part from the palette.
    New(Kind),
    /// The card of the part at this position.
    Card(usize),
    /// A new call from the part at this position.
    Handle(usize),
}

/// A press, and where the pointer is now.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Drag {
    pub held: Held,
    pub from: Point,
    pub to: Point,
}

impl Drag {
    pub(super) fn has_moved(&self) -> bool {
        self.from.distance(self.to) > SLACK
    }
}

/// The map as it is drawn.
#[derive(Clone, Copy)]
pub(super) struct Drawn<'a> {
    pub graph: &'a Graph,
    pub diagram: &'a Diagram,
    pub board: Board,
}

impl Drawn<'_> {
    pub(super) fn name(&self, group: usize) -> Option<String> {
        Some(self.graph.groups.get(group)?.name.clone())
    }

    /// The names at both ends of an edge.
    pub(super) fn ends(&self, edge: usize) -> Option<(String, String)> {
        let edge = self.graph.edges.get(edge)?;
        self.name(edge.from).zip(self.name(edge.to))
    }

    pub(super) fn group_at(&self, point: Point) -> Option<usize> {
        self.diagram.group_at(self.board.to_stage(point))
    }

    fn call_at(&self, point: Point) -> Option<(String, String)> {
        self.ends(self.diagram.edge_near(point - self.board.origin)?)
    }

    /// A click beside the cards selects an arrow, or nothing.
    pub(super) fn clicked(&self, point: Point) -> MapAction {
        let (from, to) = self.call_at(point).unzip();
        MapAction::Select(from, to)
    }

    /// Moves a card by so many pixels.
    pub(super) fn moved(&self, group: usize, by: Point) -> Option<MapAction> {
        let center = self.board.to_px(self.diagram.center(group)?);
        Some(MapAction::Move(self.name(group)?, self.place(center + by)))
    }

    /// The end of a drag. One that ends outside the stage is cancelled.
    pub(super) fn dropped(&self, drag: Drag) -> Option<MapAction> {
        if self.board.is_off(drag.to) {
            return None;
        }
        let target = self.group_at(drag.to);
        Some(match drag.held {
            Held::Card(group) => self.moved(group, drag.to - drag.from)?,
            Held::Handle(group) => {
                MapAction::Connect(self.name(group)?, self.name(target.filter(|target| *target != group)?)?)
            }
            Held::New(kind) => match (target, self.call_at(drag.to)) {
                (Some(group), _) => MapAction::AddBeside(kind, self.name(group)?),
                (None, Some((from, to))) => MapAction::AddBetween(kind, from, to),
                (None, None) => MapAction::AddAt(kind, self.place(drag.to)),
            },
        })
    }

    fn place(&self, point: Point) -> [u16; 2] {
        at_of(self.board.to_stage(point), self.board.size)
    }
}
