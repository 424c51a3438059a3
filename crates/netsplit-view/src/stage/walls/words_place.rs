//! Places labels on the stage so that they cover nothing. Works in pixels, because text does not shrink with the stage.

use netsplit_sim::describe::state_facts::{SideFacts, SideWords};

use super::wall_picture::SideLabel;
use crate::geometry::{self, Point};
use crate::stage::StagePicture;
use crate::stage::board::Board;
use crate::stage::node_labels::NodeLabels;
use crate::svg::path_data::text_width;
use crate::tokens;

/// The size of a regular font that is as wide as the bold one of side labels.
const SIDE_FONT: f64 = tokens::SIDE * 1.08;
/// The line height of side labels.
pub(crate) const LINE: f64 = 16.0;
/// Below this width a stage is a phone's.
pub(crate) const NARROW: f64 = 560.0;
/// The clearance between a label and a wall's line, which is thick.
const BESIDE_WALL: f64 = 9.0;
/// The clearance between a label and a link, along which messages travel as words.
const BESIDE_LINK: Point = Point { x: 22.0, y: 6.0 };
/// How far a label may move from its preferred position, in steps of [`STEP`].
const REACH: i32 = 20;
const STEP: f64 = 13.0;
/// A label is omitted if more than this fraction of it would cover something: a small stage has no room for all labels.
const MOST_COVERED: f64 = 0.02;

/// A rectangle in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Area {
    /// Its upper left corner.
    pub corner: Point,
    /// Its width.
    pub width: f64,
    /// Its height.
    pub height: f64,
}

impl Area {
    /// The area centred on this point.
    pub fn around(middle: Point, width: f64, height: f64) -> Self {
        Self { corner: middle - Point::new(width / 2.0, height / 2.0), width, height }
    }

    /// The overlap of the two areas, in square pixels.
    pub fn covered(&self, other: &Self) -> f64 {
        let shared = |a: f64, long: f64, b: f64, other: f64| ((a + long).min(b + other) - a.max(b)).max(0.0);
        shared(self.corner.x, self.width, other.corner.x, other.width)
            * shared(self.corner.y, self.height, other.corner.y, other.height)
    }

    /// The distance between the two areas; zero if they touch.
    fn gap(&self, other: &Self) -> f64 {
        let apart = |a: f64, long: f64, b: f64, other: f64| (a - b - other).max(b - a - long).max(0.0);
        apart(self.corner.x, self.width, other.corner.x, other.width).hypot(apart(
            self.corner.y,
            self.height,
            other.corner.y,
            other.height,
        ))
    }

    /// Whether a wall along this line would run through the area or graze it.
    pub(crate) fn touches_wall(&self, line: &[Point]) -> bool {
        self.with_margin(Point::new(BESIDE_WALL, BESIDE_WALL)).is_crossed(line)
    }

    fn with_margin(&self, margin: Point) -> Self {
        Self {
            corner: self.corner - margin,
            width: self.width + 2.0 * margin.x,
            height: self.height + 2.0 * margin.y,
        }
    }

    /// A line through a rectangle meets one of its diagonals, or turns inside it.
    pub(in crate::stage) fn is_crossed(&self, line: &[Point]) -> bool {
        let turns = line.iter().any(|at| self.covered(&Self::around(*at, 1.0, 1.0)) > 0.0);
        turns
            || [(0.0, self.height), (self.height, 0.0)].into_iter().any(|(left, right)| {
                let (from, to) =
                    (self.corner + Point::new(0.0, left), self.corner + Point::new(self.width, right));
                geometry::first_meeting(from, to, line).is_some()
            })
    }

    /// How far the area extends beyond the box of a board.
    pub(in crate::stage) fn outside(&self, board: &Board) -> f64 {
        let (low, high) = (board.origin, board.to_px(Point::new(1_000.0, 1_000.0)));
        (6.0 - self.corner.x)
            .max(self.corner.x + self.width + 6.0 - board.element.width)
            .max(low.y - self.corner.y)
            .max(self.corner.y + self.height - high.y)
            .max(0.0)
    }
}

/// What labels keep clear of.
#[derive(Clone, Debug, PartialEq)]
pub struct Obstacles {
    taken: Vec<Area>,
    links: Vec<[Point; 2]>,
}

impl Obstacles {
    /// The nodes with their labels, and the links that are always drawn.
    pub fn of(labels: &NodeLabels, picture: &StagePicture, board: &Board) -> Self {
        // Other links come and go with their messages, and labels would jump with them.
        let mesh = picture.links.iter().filter(|link| picture.nodes.len() <= 7 && !link.b.is_client());
        let links = mesh.map(|link| [board.to_px(link.from), board.to_px(link.to)]);
        Self { taken: labels.taken.clone(), links: links.chain(labels.home_links.iter().copied()).collect() }
    }
}

/// The free space on a stage, and the position of the label for each side of its walls.
#[derive(Clone, Debug)]
pub struct WordsPlace<'board> {
    board: &'board Board,
    taken: Vec<Area>,
    links: Vec<[Point; 2]>,
    /// The centre of each side's label, if it fits. A small stage has no room for all of them.
    pub sides: Vec<Option<Point>>,
    /// The labels, including those that fit only in brief.
    pub(crate) side_labels: Vec<PlacedSide>,
}

/// The label of a side as it is drawn.
#[derive(Clone, Debug)]
pub(crate) struct PlacedSide {
    pub(crate) lines: Vec<String>,
    /// `None` if the label does not say.
    pub(crate) able: Option<bool>,
    pub(crate) centre: Point,
}

impl<'board> WordsPlace<'board> {
    /// Places the labels of these sides near their preferred positions. `walls` are the wall lines in pixels.
    pub fn around(
        labels: &NodeLabels,
        picture: &StagePicture,
        sides: &[SideLabel],
        walls: &[Vec<Point>],
        board: &'board Board,
    ) -> Self {
        Self::avoiding(Obstacles::of(labels, picture, board), sides, walls, board)
    }

    /// The same, for a caller that places labels again only when its arguments have changed.
    pub fn avoiding(
        Obstacles { taken, links }: Obstacles,
        sides: &[SideLabel],
        walls: &[Vec<Point>],
        board: &'board Board,
    ) -> Self {
        Self { links, ..Self::among(taken, board) }.with_sides(sides, walls)
    }

    fn with_sides(mut self, sides: &[SideLabel], walls: &[Vec<Point>]) -> Self {
        for side in sides {
            let at = self.place_side(side, side_lines(&side.facts, self.board), walls);
            self.sides.push(at);
            if let (None, SideWords::Counted(share, _)) = (at, &side.facts.words) {
                let brief = format!("{} {share}", if side.facts.able { '✓' } else { '✗' });
                self.place_side(side, vec![brief], walls);
            }
        }
        self
    }

    fn place_side(&mut self, side: &SideLabel, lines: Vec<String>, walls: &[Vec<Point>]) -> Option<Point> {
        let width = lines.iter().map(|line| text_width(line, SIDE_FONT)).fold(0.0, f64::max);
        let height = LINE * lines.len() as f64 + 2.0;
        let at = self.free_place(self.board.to_px(side.at), width, height, walls);
        let area = Area::around(at, width, height);
        let covered: f64 = self.taken.iter().map(|other| area.covered(other)).sum();
        let fits = covered <= MOST_COVERED * width * height
            && area.outside(self.board) < 1.0
            && !walls.iter().any(|wall| area.touches_wall(wall));
        if fits {
            self.taken.push(area);
            let able = (!matches!(side.facts.words, SideWords::Size(_))).then_some(side.facts.able);
            self.side_labels.push(PlacedSide { lines, able, centre: at });
        }
        fits.then_some(at)
    }

    /// A stage on which these areas are occupied.
    pub(crate) fn among(taken: Vec<Area>, board: &'board Board) -> Self {
        Self { board, taken, links: Vec::new(), sides: Vec::new(), side_labels: Vec::new() }
    }

    /// The nearest position for a label of this size that covers nothing and is on the same side of every
    /// wall. If there is none, the position that covers the least.
    fn free_place(&self, wanted: Point, width: f64, height: f64, walls: &[Vec<Point>]) -> Point {
        let mut best = (f64::INFINITY, wanted);
        for ring in 0..=REACH {
            for (column, row) in on_ring(ring) {
                let at = wanted + Point::new(f64::from(column) * STEP, f64::from(row) * STEP);
                let area = Area::around(at, width, height);
                let covered: f64 = self.taken.iter().map(|other| area.covered(other)).sum();
                let mut cost = covered + area.outside(self.board) * 1_000.0 + f64::from(ring);
                // Checking walls is slower, and most positions are already ruled out without it.
                if cost < best.0 {
                    cost += walls.iter().map(|wall| across(wanted, at, &area, wall)).sum::<f64>();
                    if self.links.iter().any(|link| area.with_margin(BESIDE_LINK).is_crossed(link)) {
                        cost += f64::from(REACH);
                    }
                }
                if cost < best.0 {
                    best = (cost, at);
                }
            }
            // Every position farther out is worse than a free one.
            if best.0 <= f64::from(ring) {
                break;
            }
        }
        best.1
    }

    /// The upper left corner at which a wall label of this size covers the least. Later labels keep clear of
    /// it. The label avoids the middle of the wall, where the wall is dragged.
    pub fn label(&mut self, line: &[Point], width: f64, height: f64) -> Point {
        const GRIP: f64 = 28.0;
        self.taken.push(Area::around(super::wall::along(line, 0.5), GRIP, GRIP));
        let mut best = (f64::NEG_INFINITY, Area::around(Point::default(), width, height));
        // Search from the middle outwards, so that the most central position with enough clearance wins.
        for step in 0..37 {
            let aside = f64::from((step + 1) / 2) / 40.0;
            let on_wall = super::wall::along(line, 0.5 + if step % 2 == 0 { aside } else { -aside });
            let beside = [14.0, -14.0 - width].map(|x| Point::new(x, -height / 2.0));
            let above_or_below = [14.0, -14.0 - height].map(|y| Point::new(-width / 2.0, y));
            let astride = Point::new(-width / 2.0, -height / 2.0);
            for offset in [astride].into_iter().chain(beside).chain(above_or_below) {
                let area = Area { corner: on_wall + offset, width, height };
                let score = self.freedom(&area);
                if score > best.0 + 4.0 {
                    best = (score, area);
                }
            }
        }
        self.taken.push(best.1);
        best.1.corner
    }

    /// The distance from this area to everything else; negative if it covers something or leaves the box.
    fn freedom(&self, area: &Area) -> f64 {
        let covered: f64 = self.taken.iter().map(|other| area.covered(other)).sum();
        let bad = area.outside(self.board) * 10.0 + covered.sqrt();
        if bad > 0.0 {
            return -bad;
        }
        // This much clearance is enough; beyond it, prefer the middle of the wall, where the user looks.
        self.taken.iter().map(|other| area.gap(other)).fold(30.0, f64::min)
    }
}

/// Splits a side label into lines: two on a narrow stage, `2 of 5:` and `cannot commit`.
pub(crate) fn side_lines(side: &SideFacts, board: &Board) -> Vec<String> {
    if board.size.width < 800.0 { side.lines() } else { vec![side.text()] }
}

/// The offsets whose Chebyshev distance from the origin is `ring`.
fn on_ring(ring: i32) -> impl Iterator<Item = (i32, i32)> {
    let edge = move |row: i32| if row.abs() == ring { 1 } else { (2 * ring).max(1) };
    (-ring..=ring)
        .flat_map(move |row| (-ring..=ring).step_by(edge(row) as usize).map(move |column| (column, row)))
}

/// The penalty for moving a label across a wall or placing it on one.
fn across(from: Point, to: Point, area: &Area, wall: &[Point]) -> f64 {
    if geometry::first_meeting(from, to, wall).is_some() || area.touches_wall(wall) { 100_000.0 } else { 0.0 }
}

#[cfg(test)]
mod tests {
    use netsplit_scenarios::gallery::{GalleryItem, gallery};
    use netsplit_scenarios::open::open;
    use netsplit_sim::id::WallId;
    use netsplit_sim::intervention::Intervention;
    use netsplit_sim::run::Run;
    use netsplit_sim::time::SimTime;

    use super::*;
    use crate::stage::layout::{Layout, StageSize};
    use crate::stage::scene::{Scene, Sketches};
    use crate::stage::wall_lines::wall_lines;
    use crate::stage::{self, wall};

    /// A run with a wall drawn at this angle, and how it is laid out on this board.
    fn divided(item: &GalleryItem, board: &Board, turn: f64) -> (Box<dyn Run>, Scene) {
        let record = item.record().expect("it opens");
        let mut run = open(&record).expect("it runs");
        run.seek(SimTime::from_millis(400)).expect("it goes on");
        let topology = run.topology();
        let homes: Vec<_> = record.scenario.clients.iter().map(|client| client.home).collect();
        let layout = Layout::new(topology, &homes);
        let mut scene = Scene { layout, sketches: Sketches::new(), size: board.size };
        let sketch =
            wall::turned(&wall::palette(Point::new(480.0, 500.0), false), StageSize::default(), turn);
        let cuts = wall::cuts(&sketch, &scene.layout, topology);
        run.intervene(Intervention::SetWall(WallId(0), cuts)).expect("it stands");
        scene.sketches.insert(WallId(0), sketch);
        (run, scene)
    }

    #[test]
    fn words_about_sides_and_walls_cover_nothing_where_there_is_room() {
        for (width, height) in [(1_044.0, 582.0), (522.0, 470.0), (390.0, 600.0)] {
            let board = Board::new(width, height);
            let logs_and_tables = gallery()
                .iter()
                .filter(|item| item.path.ends_with("/playground") || item.path.ends_with("/cp-lab"));
            for item in logs_and_tables {
                let path = item.path;
                for turn in 0..8 {
                    let (run, scene) = divided(item, &board, f64::from(turn) * 0.4);
                    let picture = stage::stage(&*run, &scene);
                    let sizes = scene.layout.sizes(board.size);
                    let lines: Vec<Vec<Point>> = scene
                        .sketches
                        .values()
                        .map(|sketch| wall_lines(sketch, &scene.layout, &board).line)
                        .collect();
                    let labels = NodeLabels::of_servers(&picture, &board, sizes, Vec::new());
                    let mut words = WordsPlace::around(
                        &labels,
                        &picture,
                        &SideLabel::all(&*run, &picture.sides),
                        &lines,
                        &board,
                    );
                    words.label(&lines[0], 170.0, 30.0);
                    let nodes = labels.taken.len();
                    // Skip the middle of the wall, which is not a label.
                    let added = words.taken.iter().enumerate().skip(nodes);
                    for (place, own) in added.filter(|(_, area)| area.width > 100.0) {
                        let covered: f64 = words.taken[..place].iter().map(|other| own.covered(other)).sum();
                        let share = covered / (own.width * own.height);
                        // On a half-size stage and on a phone, some angles leave no room for all labels.
                        let most = if width > 1_000.0 { 0.001 } else { 0.3 };
                        assert!(share < most, "{path} at {width}, turned {turn}: {share:.2} of {own:?}");
                    }
                }
            }
        }
    }

    #[test]
    fn the_corner_of_a_loop_crosses_an_area_that_it_reaches_into() {
        let area = Area::around(Point::new(100.0, 50.0), 200.0, 100.0);
        let corner = |x| [Point::new(-50.0, 40.0), Point::new(x, 50.0), Point::new(-50.0, 60.0)];
        assert!(area.is_crossed(&corner(10.0)) && !area.is_crossed(&corner(-10.0)));
    }

    #[test]
    fn a_ring_has_each_offset_once() {
        let mut all: Vec<_> = (0..4).flat_map(on_ring).collect();
        assert_eq!(all.len(), 49);
        all.sort_unstable();
        all.dedup();
        assert_eq!(all.len(), 49);
    }

    #[test]
    fn areas_know_what_they_share() {
        let one = Area::around(Point::new(10.0, 10.0), 10.0, 10.0);
        assert!((one.covered(&Area::around(Point::new(15.0, 10.0), 10.0, 10.0)) - 50.0).abs() < 1e-9);
        assert!((one.gap(&Area::around(Point::new(30.0, 10.0), 10.0, 10.0)) - 10.0).abs() < 1e-9);
    }
}
