//! The positions and sizes of servers and clients.

mod clients;

use std::collections::BTreeMap;
use std::f64::consts::{FRAC_PI_2, PI, TAU};
use std::rc::Rc;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::conditions::regions::Regions;
use netsplit_sim::id::{Link, NodeId, Topology};
use netsplit_sim::intervention::Intervention;

use super::regions;
use crate::geometry::Point;
use crate::stage::display::Plan;
use crate::stage::graph::Diagram;
use crate::stage::node_picture::LEAST_WITH_CAPTION;
use crate::stage::words_place::Area;

/// The stage in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct StageSize {
    /// Width in pixels, greater than zero.
    pub width: f64,
    /// Height in pixels, greater than zero.
    pub height: f64,
}

impl Default for StageSize {
    fn default() -> Self {
        Self { width: 1_044.0, height: 582.0 }
    }
}

impl StageSize {
    /// Converts a stage point to pixels.
    pub fn to_px(self, p: Point) -> Point {
        Point::new(p.x * self.width / 1_000.0, p.y * self.height / 1_000.0)
    }

    /// Converts pixels to a stage point.
    pub fn to_stage(self, px: Point) -> Point {
        Point::new(px.x * 1_000.0 / self.width.max(1.0), px.y * 1_000.0 / self.height.max(1.0))
    }
}

/// The sizes of stage elements, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sizes {
    /// Radius of a server's outline.
    pub node: f64,
    /// Radius of the timer arc around it.
    pub arc: f64,
    /// Half the side of a client's square.
    pub client: f64,
    /// Width of a log cell beneath a server; zero if there is no room for cells.
    pub cell: f64,
    /// Radius of a message.
    pub dot: f64,
    /// How many log cells fit beneath a server.
    pub cells: usize,
}

impl Sizes {
    /// Whether nodes are members of cards, which have no room around their outlines.
    pub fn is_tight(&self) -> bool {
        self.arc <= self.node
    }
}

/// The positions of all participants.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    topology: Topology,
    places: Vec<Point>,
    homes: Vec<Option<NodeId>>,
    moved: BTreeMap<NodeId, Point>,
    regions: Option<Rc<Regions>>,
    /// For each client, the one that it is drawn as; empty if all are drawn.
    drawn_as: Vec<NodeId>,
    /// The clients that have a load.
    loaded: Vec<NodeId>,
    diagram: Option<Rc<Diagram>>,
    plan: Option<Rc<Plan>>,
    /// What a button of the page covers, in pixels from the corner of the board's box. Labels keep clear of it.
    pub covered: Option<Area>,
}

/// The ellipse on which servers are placed.
const CENTRE: Point = Point::new(500.0, 470.0);
const RADII: Point = Point::new(270.0, 370.0);
/// A moved node stays this far inside the stage.
const EDGE: f64 = 30.0;
/// With more clients than this, those of each region are drawn as one group.
const MOST_CLIENTS: u16 = 8;

impl Layout {
    /// Places servers around an ellipse, the first at the top, and clients outside it near their home server.
    /// `homes` has one entry per client; a missing home defaults to the first server.
    pub fn new(topology: Topology, homes: &[Option<NodeId>]) -> Self {
        let mut places: Vec<Point> = topology.servers().map(|id| server_place(id, topology)).collect();
        places.extend(clients::places(topology, homes, &places));
        let (drawn_as, loaded) = (Vec::new(), Vec::new());
        Self {
            topology,
            places,
            homes: homes.to_vec(),
            moved: BTreeMap::new(),
            regions: None,
            drawn_as,
            loaded,
            diagram: None,
            plan: None,
            covered: None,
        }
    }

    /// The initial layout for a record, by region if it has any.
    pub fn of(record: &RunRecord) -> Self {
        let clients = record.scenario.topology().clients().zip(&record.scenario.clients);
        let homes =
            Vec::from_iter(clients.map(|(id, client)| client.home.or_else(|| beside_wall(record, id))));
        let mut layout = Self::new(record.scenario.topology(), &homes);
        let topology = layout.topology;
        layout.loaded = record.scenario.extension.load.iter().map(|users| users.client).collect();
        if topology.clients > MOST_CLIENTS {
            let region = |id: NodeId| record.regions().map(|regions| regions.of(id));
            let first =
                |id: NodeId| topology.clients().find(|other| region(*other) == region(id)).unwrap_or(id);
            layout.drawn_as = topology.clients().map(first).collect();
            // Without regions, the only group stands where a single client would.
            layout.places = Self::new(Topology { clients: 1, ..topology }, &homes).places;
        }
        if let Some(regions) = record.regions() {
            layout.regions = Some(Rc::new(regions.clone()));
            if regions.0.len() > 1 {
                layout.places = regions::places(regions, topology, |id| layout.drawn_as(id) == id);
            }
        }
        layout
    }

    /// Places everyone as in a graph's diagram.
    pub(crate) fn set_diagram(&mut self, diagram: Rc<Diagram>) {
        self.places.clone_from(&diagram.places);
        self.drawn_as.clear();
        self.diagram = Some(diagram);
    }

    /// The diagram, in the layout of a scene whose run has a graph.
    pub fn diagram(&self) -> Option<&Diagram> {
        self.diagram.as_deref()
    }

    /// The positions before anybody was moved: the servers, then the clients that are drawn.
    pub(crate) fn places(&self) -> &[Point] {
        &self.places
    }

    pub(crate) fn set_places(&mut self, places: Vec<Point>) {
        self.places = places;
    }

    /// The plan, in the layout of a scene whose run has a presentation.
    pub(crate) fn plan(&self) -> Option<&Plan> {
        self.plan.as_deref()
    }

    pub(crate) fn set_plan(&mut self, plan: Rc<Plan>) {
        self.plan = Some(plan);
    }

    /// The areas of a presentation's labels and figure, in pixels from the corner of the board's box.
    pub fn reserved(&self) -> &[Area] {
        self.plan().map(|plan| plan.reserved.as_slice()).unwrap_or_default()
    }

    /// Whether an arrow, a ring or a tree stands for this link, so that it shows only if there is something to see.
    pub fn is_implied(&self, link: Link) -> bool {
        match &self.diagram {
            Some(diagram) => !diagram.is_inside_card(link),
            None => {
                self.plan().is_some_and(Plan::has_shape) && !link.from.is_client() && !link.to.is_client()
            }
        }
    }

    /// The participant that this one is drawn as: the first client of its group, or else itself.
    pub fn drawn_as(&self, id: NodeId) -> NodeId {
        self.drawn_as.get(usize::from(id.index())).copied().filter(|_| id.is_client()).unwrap_or(id)
    }

    /// The participants that are drawn as this one; none if it is drawn as another.
    pub fn members(&self, id: NodeId) -> impl Iterator<Item = NodeId> {
        let may_have_others = id.is_client() && !self.drawn_as.is_empty();
        let others = if may_have_others { self.topology.clients } else { 0 };
        let others = (id.index() + 1..others).map(NodeId::client);
        std::iter::once(id).chain(others).filter(move |member| self.drawn_as(*member) == id)
    }

    /// Whether this client is drawn as a group: it has a load, or other clients are drawn as it.
    pub fn is_group(&self, id: NodeId) -> bool {
        self.loaded.contains(&id) || self.members(id).count() > 1
    }

    /// The clients that are drawn.
    pub(crate) fn drawn_clients(&self) -> impl Iterator<Item = NodeId> {
        self.topology.clients().filter(|id| self.drawn_as(*id) == *id)
    }

    /// The layout for a record that may have changed. Moved nodes stay where they are, unless the default
    /// positions have changed.
    pub fn following(&self, record: &RunRecord) -> Self {
        let layout = Self::of(record);
        if layout.places == self.places { Self { moved: self.moved.clone(), ..layout } } else { layout }
    }

    /// The regions of the layout, if any.
    pub fn regions(&self) -> Option<&Regions> {
        self.regions.as_deref()
    }

    /// A copy with one participant moved by the user. This affects only presentation, not cuts.
    pub fn with_moved(&self, id: NodeId, to: Point) -> Self {
        let mut layout = self.clone();
        if layout.topology.contains(id) {
            let inside = |v: f64| if v.is_finite() { v.clamp(EDGE, 1_000.0 - EDGE) } else { 500.0 };
            layout.moved.insert(self.drawn_as(id), Point::new(inside(to.x), inside(to.y)));
        }
        layout
    }

    /// The moved participants and their positions.
    pub fn moved(&self) -> &BTreeMap<NodeId, Point> {
        &self.moved
    }

    /// The servers and clients of the run.
    pub fn topology(&self) -> Topology {
        self.topology
    }

    /// A participant's position; the centre of the stage for a node that is not in this run.
    pub fn at(&self, id: NodeId) -> Point {
        let id = self.drawn_as(id);
        let place = || self.places.get(self.topology.position(id)).copied();
        self.moved.get(&id).copied().or_else(place).unwrap_or(CENTRE)
    }

    /// The server that a client contacts first.
    pub fn home(&self, client: NodeId) -> NodeId {
        let named = self.homes.get(usize::from(client.index())).copied().flatten();
        named.unwrap_or(NodeId::server(0))
    }

    /// The element sizes for a stage of this size.
    pub fn sizes(&self, stage: StageSize) -> Sizes {
        if let Some(diagram) = &self.diagram {
            return diagram.sizes;
        }
        if let Some(plan) = &self.plan {
            return plan.sizes;
        }
        let servers = f64::from(self.topology.servers.max(1));
        let (rx, ry) = (RADII.x * stage.width / 1_000.0, RADII.y * stage.height / 1_000.0);
        // The approximate distance between neighbours on the innermost ring, at their closest.
        let rings = rings(self.topology.servers);
        let gap = TAU * rx.min(ry) * ring(rings - 1) * f64::from(rings) / servers;
        // The two servers at the bottom are side by side.
        let apart = if servers > 1.0 { 2.0 * rx * (PI / servers).sin() } else { stage.width };
        // At the sides, servers are stacked vertically.
        let above = if servers > 1.0 { 2.0 * ry * (PI / servers).sin() } else { stage.height };
        let ((gap, apart), above) = match self.regions() {
            Some(regions) if regions.0.len() > 1 => {
                (regions::room(regions, self.topology, stage), f64::INFINITY)
            }
            _ => ((gap, apart), above),
        };
        // The topmost server stands a tenth of the height from the edge, and clients need the sides.
        let largest = (stage.height * 0.1).min(stage.width * 0.075);
        // A term or a value is worth a tighter fit.
        let largest = if largest >= 15.0 { largest.max(LEAST_WITH_CAPTION) } else { largest };
        // More clients than this stand in several columns, closer to the servers.
        let most = if self.drawn_clients().count() > 6 { 34.0 } else { 42.0 };
        let node = (gap * 0.33).min(largest).min(most).max(7.0);
        // At the sides of the ellipse a server's cells must fit above its lower neighbour.
        let cell = (node * 0.7).clamp(14.0, 25.0);
        // A row of cells, its margins and the neighbour's role letter do not shrink with the servers, because
        // text cannot.
        const TEXT: f64 = 32.0;
        let cell = if gap < node * 2.0 + cell + 5.0 || above < node * 2.4 + TEXT { 0.0 } else { cell };
        // Each server's cells are preceded by a number.
        const NUMBER: f64 = 26.0;
        // Where three fit, cells get the width that a value needs with its term.
        const LEGIBLE: f64 = 22.0;
        let may_grow = cell > 0.0 && node >= LEAST_WITH_CAPTION;
        let cell = if may_grow { cell.max(LEGIBLE.min((apart - NUMBER - 1.0) / 3.0)) } else { cell };
        let room = ((apart - NUMBER).max(0.0) / cell.max(1.0)) as usize;
        // On a small stage, more cells would take the room of the labels of a wall's sides.
        let cells = if cell == 0.0 { 0 } else { room.clamp(2, if node < 30.0 { 3 } else { 6 }) };
        let (arc, client) = ((node * 1.4).min(node * 1.14 + 4.0), (node * 0.7).min(node * 0.4 + 6.0));
        Sizes { node, arc, client, cell, dot: (node * 0.33).clamp(4.0, 10.5), cells }
    }
}

fn server_place(id: NodeId, topology: Topology) -> Point {
    if topology.servers == 1 {
        return CENTRE;
    }
    let angle = TAU * f64::from(id.index()) / f64::from(topology.servers) - FRAC_PI_2;
    let ring = ring(id.index() % rings(topology.servers));
    CENTRE + Point::new(RADII.x * angle.cos(), RADII.y * angle.sin()) * ring
}

/// The number of ellipses. Large clusters alternate between several, so that names stay legible.
fn rings(servers: u16) -> u16 {
    match servers {
        0..=24 => 1,
        25..=50 => 2,
        _ => 3,
    }
}

/// The size of a ring relative to the outermost.
fn ring(number: u16) -> f64 {
    1.0 - 0.22 * f64::from(number)
}

/// A client of a sequence that has not sent a request yet stands by a server on its side of the first wall.
fn beside_wall(record: &RunRecord, client: NodeId) -> Option<NodeId> {
    record.scenario.extension.sequence.as_ref()?;
    let cuts = record.script.iter().find_map(|entry| match &entry.what {
        Intervention::SetWall(_, cuts) if cuts.iter().any(|link| link.from == client) => Some(cuts),
        _ => None,
    })?;
    record.scenario.topology().servers().find(|server| !cuts.contains(&Link::new(client, *server)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn layout(servers: u16, clients: u16) -> Layout {
        let homes: Vec<_> = (0..clients).map(|i| Some(NodeId::server(i % servers))).collect();
        Layout::new(Topology { servers, clients }, &homes)
    }

    #[test]
    fn the_first_server_stands_on_top_and_the_rest_follow_clockwise() {
        let five = layout(5, 0);
        let at = |index| five.at(NodeId::server(index));
        assert!((at(0).x - 500.0).abs() < 1e-9 && at(0).y < 200.0);
        assert!(at(1).x > 700.0 && at(4).x < 300.0);
        assert!(at(2).y > 700.0 && at(2).x > at(3).x);
    }

    #[test]
    fn nobody_covers_anybody_in_ordinary_clusters() {
        for servers in [1, 2, 3, 4, 5, 7, 9, 24, 25, 50, 51, 100] {
            for clients in [0, 1, 2, 3, 6, 12, 20, 50] {
                let layout = layout(servers, clients);
                let stage = StageSize::default();
                let sizes = layout.sizes(stage);
                let radius = |id: NodeId| if id.is_client() { sizes.client } else { sizes.node };
                let everyone: Vec<NodeId> = layout.topology().everyone().collect();
                for (i, &a) in everyone.iter().enumerate() {
                    for &b in &everyone[i + 1..] {
                        let apart = stage.to_px(layout.at(a)).distance(stage.to_px(layout.at(b)));
                        assert!(
                            apart > radius(a) + radius(b),
                            "{servers}+{clients}: {a} and {b}, {apart} px"
                        );
                    }
                }
            }
        }
    }

    #[test]
    fn everybody_stands_inside_the_stage_up_to_the_limits() {
        let crowd = layout(100, 50);
        for id in crowd.topology().everyone() {
            let at = crowd.at(id);
            assert!((20.0..=980.0).contains(&at.x) && (100.0..=900.0).contains(&at.y), "{id}: {at:?}");
        }
        assert!(crowd.sizes(StageSize::default()).node >= 7.0);
    }

    #[test]
    fn logs_are_drawn_beneath_servers_as_long_as_they_cover_nobody() {
        let cells = |servers, stage| layout(servers, 0).sizes(stage).cells;
        let phone = StageSize { width: 370.0, height: 330.0 };
        for servers in [3, 4, 5, 7] {
            assert!(cells(servers, StageSize::default()) >= 5, "{servers} on a desktop");
            assert!(cells(servers, phone) >= 3, "{servers} on a phone");
        }
        assert_eq!(cells(25, StageSize::default()), 0);
    }

    #[test]
    fn a_flat_stage_has_no_cells_that_would_lie_over_the_servers_below() {
        let cells = |height| layout(5, 2).sizes(StageSize { width: 400.0, height }).cells;
        assert_eq!(cells(90.0), 0, "a lesson in a frame of 400 by 300 pixels");
        assert!(cells(200.0) >= 3);
    }

    #[test]
    fn a_moved_node_stays_inside() {
        let five = layout(5, 1);
        let moved = five.with_moved(NodeId::server(1), Point::new(5_000.0, f64::NAN));
        assert_eq!(moved.at(NodeId::server(1)), Point::new(970.0, 500.0));
    }
}
