//! Walls as the stage draws them, and what each side can still do.

use std::collections::BTreeSet;

use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::document::sketch::Sketch;
use netsplit_sim::describe::state_facts::{SideFacts, SideWords};
use netsplit_sim::id::{Link, NodeId, WallId};
use netsplit_sim::run::{Run, Status};
use netsplit_words::say;

use super::wall::detour::Detours;
use super::wall::{self, Handle, HandleKind, Side};
use super::wall_form::WallForm;
use crate::geometry::{self, Point};
use crate::stage::board::Board;
use crate::stage::layout::Layout;
use crate::stage::scene::Scene;
use crate::stage::{groups, placing};

/// An active wall.
#[derive(Clone, Debug, PartialEq)]
pub struct WallPicture {
    /// Identifies the wall.
    pub id: WallId,
    /// The line to draw, from edge to edge or closed; empty for a wall that is shown only on its links.
    pub path: Vec<Point>,
    /// Whether the line is closed.
    pub closed: bool,
    /// The handles by which the wall can be dragged.
    pub handles: Vec<Handle>,
    /// `wall, both ways`.
    pub label: String,
    /// The position of the label.
    pub label_at: Point,
    /// For a one-way wall: the position of its arrow, and the blocked direction as a unit vector.
    pub stops: Option<(Point, Point)>,
    /// `n1, n2 | n3, n4, n5`.
    pub name: String,
    /// The nodes whose links the wall does not cut.
    pub doors: Vec<NodeId>,
    /// Whether nodes have moved since the wall was drawn, so that the line no longer shows what is cut.
    pub stale: bool,
    /// How many directed links the wall cuts.
    pub cuts: usize,
}

impl WallPicture {
    /// The points that the wall's label is placed beside, in pixels.
    pub fn label_anchors(&self, board: &Board) -> Vec<Point> {
        let anchors =
            if self.path.is_empty() { std::slice::from_ref(&self.label_at) } else { &self.path[..] };
        anchors.iter().map(|&at| board.to_px(at)).collect()
    }

    /// The upper left corner of a button on the wall, as far from all nodes as possible. Unlike a label, it does not
    /// give way to words, so it stays where a finger expects it.
    pub fn button_place(&self, layout: &Layout, board: &Board, (width, height): (f64, f64)) -> Point {
        let (line, half) = (self.label_anchors(board), Point::new(width / 2.0, height / 2.0));
        let (least, most) = (board.origin + half, board.to_px(Point::new(1_000.0, 1_000.0)) - half);
        let along = line
            .windows(2)
            .flat_map(|ends| (0..=40).map(|step| ends[0].towards(ends[1], f64::from(step) / 40.0)));
        let inside =
            along.filter(|at| (least.x..=most.x).contains(&at.x) && (least.y..=most.y).contains(&at.y));
        let room = |at: &Point| {
            layout
                .topology()
                .everyone()
                .map(|id| board.to_px(layout.at(id)).distance(*at))
                .fold(f64::MAX, f64::min)
        };
        inside.max_by(|one, other| room(one).total_cmp(&room(other))).unwrap_or(board.to_px(self.label_at))
            - half
    }
}

/// A label that describes what a group of servers can do on its own.
#[derive(Clone, Debug, PartialEq)]
pub struct SideText {
    /// The position of the label.
    pub at: Point,
    /// `2 of 5: cannot commit`.
    pub text: String,
    /// Whether the group can make progress without the other servers.
    pub able: bool,
    /// The servers in the group.
    pub members: Vec<NodeId>,
}

/// A [`SideText`] in parts, so that it can be shortened.
#[derive(Clone, Debug, PartialEq)]
pub struct SideLabel {
    pub(crate) at: Point,
    pub(crate) facts: SideFacts,
}

impl SideLabel {
    /// The labels of these sides of a run.
    pub fn all(run: &dyn Run, sides: &[SideText]) -> Vec<Self> {
        let of = |side: &SideText| Self {
            at: side.at,
            facts: side_view(run, &side.members.iter().copied().collect()),
        };
        sides.iter().map(of).collect()
    }

    /// The same with only the side's share, unless what it can do follows from that. It does not if the protocol has a
    /// flaw, or if messages cross a wall in one direction.
    pub(crate) fn checked(mut self, run: &dyn Run, scenario: &Scenario) -> Self {
        let is_one_way = |link: &Link| !run.is_cut(link.reversed());
        let is_leaky = run.walls().iter().any(|(_, cuts)| cuts.iter().any(is_one_way));
        if let SideWords::Counted(share, _) = &self.facts.words
            && (is_leaky || !scenario.flaws.is_empty())
        {
            self.facts.words = SideWords::Size(share.clone());
        }
        self
    }
}

/// The walls that are active at the cursor.
pub fn walls(run: &dyn Run, scene: &Scene) -> Vec<WallPicture> {
    let pictures = run.walls().into_iter().map(|(id, cuts)| match WallForm::of(scene, id, &cuts) {
        WallForm::Line(sketch) => drawn(run, scene, id, &cuts, sketch),
        WallForm::Bars(links) => without_line(run, id, &cuts, middle_of(&links, scene)),
        WallForm::Label => without_line(run, id, &cuts, middle_of(&cuts, scene)),
    });
    pictures.collect()
}

fn drawn(run: &dyn Run, scene: &Scene, id: WallId, cuts: &BTreeSet<Link>, sketch: &Sketch) -> WallPicture {
    let straight = wall::drawn_path(sketch);
    WallPicture {
        id,
        closed: wall::is_closed(sketch),
        handles: wall::handles(sketch),
        label: match (cuts.is_empty(), sketch.one_way) {
            (true, _) => say!("this wall cuts nothing"),
            (false, true) => say!("wall, one way"),
            (false, false) => say!("wall, both ways"),
        }
        .to_owned(),
        label_at: label_place(sketch),
        stops: sketch.one_way.then(|| stops(sketch, &straight)),
        name: wall::name(cuts, run.topology()),
        doors: sketch.doors.clone(),
        stale: &wall::cuts(sketch, &scene.layout, run.topology()) != cuts,
        cuts: cuts.len(),
        path: Detours::of(sketch, &scene.layout, scene.size).applied(straight, false),
    }
}

fn middle_of(links: &BTreeSet<Link>, scene: &Scene) -> Point {
    let middle = |link: &Link| scene.layout.at(link.from).towards(scene.layout.at(link.to), 0.5);
    geometry::centroid(links.iter().map(middle))
}

fn without_line(run: &dyn Run, id: WallId, cuts: &BTreeSet<Link>, label_at: Point) -> WallPicture {
    let name = wall::name(cuts, run.topology());
    WallPicture {
        id,
        path: Vec::new(),
        closed: false,
        handles: Vec::new(),
        label: say!("cut: {name}", name),
        label_at,
        stops: None,
        name,
        doors: Vec::new(),
        stale: false,
        cuts: cuts.len(),
    }
}

/// The position of the wall's move handle, clamped far enough inside the stage for the label to fit.
fn label_place(sketch: &Sketch) -> Point {
    let grip = wall::handles(sketch).into_iter().find(|handle| handle.kind == HandleKind::Move);
    let at = grip.map_or(geometry::MIDDLE, |grip| grip.at);
    Point::new(at.x.clamp(40.0, 860.0), at.y.clamp(60.0, 920.0))
}

/// The blocked direction: from the left of the stroke to its right, unless the wall is flipped.
fn stops(sketch: &Sketch, path: &[Point]) -> (Point, Point) {
    let (at, ahead) = (wall::along(path, 0.35), wall::along(path, 0.36));
    let along = ahead - at;
    let length = along.length().max(f64::MIN_POSITIVE);
    let across = Point::new(-along.y / length, along.x / length);
    let leaves = wall::side_of(sketch, at + across * 3.0) == Side::Right;
    (at, across * if leaves != sketch.flipped { 1.0 } else { -1.0 })
}

/// A preview of a wall, with the same labels and positions as after it is raised.
#[derive(Clone, Debug, PartialEq)]
pub struct WallPreview {
    /// The participants left of the wall, or inside it.
    pub left: BTreeSet<NodeId>,
    /// The participants right of the wall, or outside it.
    pub right: BTreeSet<NodeId>,
    /// The links that the wall would cut.
    pub cuts: BTreeSet<Link>,
    /// `n1, n2 | n3, n4, n5`.
    pub name: String,
    /// The line to draw.
    pub path: Vec<Point>,
    /// What each side could still do.
    pub sides: Vec<SideText>,
}

/// Previews this wall. `instead_of` is the active wall that is being dragged.
pub fn preview(run: &dyn Run, scene: &Scene, sketch: &Sketch, instead_of: Option<WallId>) -> WallPreview {
    let _names = run.use_names();
    let (left, right) = wall::sides(sketch, &scene.layout);
    let cuts = wall::cuts(sketch, &scene.layout, run.topology());
    let mut standing = run.walls();
    standing.retain(|(id, _)| Some(*id) != instead_of);
    let mut sketches: Vec<&Sketch> = standing.iter().filter_map(|(id, _)| scene.sketches.get(id)).collect();
    sketches.push(sketch);
    let is_cut = |link: &Link| cuts.contains(link) || standing.iter().any(|(_, held)| held.contains(link));
    WallPreview {
        name: wall::name(&cuts, run.topology()),
        path: wall::drawn_path(sketch),
        sides: sides_under(run, scene, &sketches, is_cut),
        left,
        right,
        cuts,
    }
}

/// What the servers on each side can do, if the walls separate any. Crashed servers do not count on any side.
pub fn sides(run: &dyn Run, scene: &Scene) -> Vec<SideText> {
    let standing = run.walls();
    if standing.is_empty() {
        return Vec::new();
    }
    let sketches: Vec<&Sketch> = standing.iter().filter_map(|(id, _)| scene.sketches.get(id)).collect();
    sides_under(run, scene, &sketches, |link| run.is_cut(*link))
}

fn sides_under(
    run: &dyn Run,
    scene: &Scene,
    sketches: &[&Sketch],
    is_cut: impl Fn(&Link) -> bool,
) -> Vec<SideText> {
    // The servers of a graph do different jobs, so their number says nothing about a side. Its arrows do.
    if scene.layout.diagram().is_some() {
        return Vec::new();
    }
    let open = |link: Link| !is_cut(&link) && !is_cut(&link.reversed());
    let parts = groups::components(run.topology().servers(), open);
    let mut texts: Vec<SideText> = Vec::new();
    for part in if parts.len() < 2 { Vec::new() } else { parts } {
        let taken: Vec<Point> = texts.iter().map(|text| text.at).collect();
        let at = placing::free_place(&part, &scene.layout, sketches, &taken);
        let side = side_view(run, &part);
        texts.push(SideText { at, text: side.text(), able: side.able, members: part.into_iter().collect() });
    }
    texts
}

/// What these servers can do on their own. Crashed servers do not count.
pub(crate) fn side_view(run: &dyn Run, part: &BTreeSet<NodeId>) -> SideFacts {
    run.state_facts()
        .side(&BTreeSet::from_iter(part.iter().copied().filter(|&id| run.status(id) != Status::Crashed)))
}
