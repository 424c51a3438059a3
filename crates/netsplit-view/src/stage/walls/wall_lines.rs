//! A wall's sketch as lines and regions in pixels, up to the edges of the element.

use std::collections::BTreeSet;

use super::wall::detour::Detours;
use super::wall::{self, HandleKind, Side};
use crate::geometry::{self, Point};
use crate::stage::layout::Layout;
use netsplit_scenarios::document::sketch::Sketch;
use netsplit_sim::id::NodeId;

use crate::stage::board::Board;

/// The geometry needed to draw a wall, in pixels.
#[derive(Clone, Debug, PartialEq)]
pub struct WallLines {
    /// The line of the wall.
    pub line: Vec<Point>,
    /// Whether the line is closed.
    pub closed: bool,
    /// The direction of the hatching, in degrees.
    pub hatch: f64,
    /// The tinted side: the inside of a lasso, otherwise the side with fewer servers.
    pub tinted: Side,
    /// The tinted side as a polygon.
    pub region: Vec<Point>,
    /// The rotation handles; a lasso has none.
    pub handles: Vec<(HandleKind, Point)>,
    /// For a one-way wall: the positions of its arrows, and the direction in degrees in which messages pass.
    pub passing: Vec<(Point, f64)>,
}

/// How far beyond the box a line is drawn, in per-mille of the box: past every edge of the element.
const BEYOND: f64 = 900.0;

/// The lines of a sketch. They bend around any node that it runs through.
pub fn wall_lines(sketch: &Sketch, layout: &Layout, board: &Board) -> WallLines {
    let (detours, closed) = (Detours::of(sketch, layout, board.size), wall::is_closed(sketch));
    let in_pixels =
        |path, closed| Vec::from_iter(detours.applied(path, closed).into_iter().map(|at| board.to_px(at)));
    let line = in_pixels(to_the_edges(sketch), closed);
    let tinted = smaller_side(sketch, layout);
    WallLines {
        passing: if sketch.one_way { passing(sketch, board) } else { Vec::new() },
        handles: handles(sketch, board),
        region: in_pixels(region(sketch, tinted), true),
        tinted,
        closed,
        hatch: hatch(&line),
        line,
    }
}

fn to_the_edges(sketch: &Sketch) -> Vec<Point> {
    if wall::is_closed(sketch) {
        return wall::points(sketch);
    }
    let mut path = wall::extended_path(sketch);
    let last = path.len().saturating_sub(1);
    if last >= 3 {
        for (end, inner) in [(0, 1), (last, last - 1)] {
            let kept = geometry::clipped(path[inner], path[end], BEYOND);
            path[end] = kept.map_or(path[inner], |(_, edge)| edge);
        }
    }
    path
}

/// The direction from the line's first point to its last, rotated by 45 degrees.
fn hatch(line: &[Point]) -> f64 {
    let ends = line.first().zip(line.last());
    ends.map_or(45.0, |(a, b)| (b.y - a.y).atan2(b.x - a.x).to_degrees() - 45.0)
}

fn smaller_side(sketch: &Sketch, layout: &Layout) -> Side {
    let (left, right) = wall::sides(sketch, layout);
    let servers = |side: &BTreeSet<NodeId>| side.iter().filter(|id| !id.is_client()).count();
    if !wall::is_closed(sketch) && servers(&right) < servers(&left) { Side::Right } else { Side::Left }
}

fn region(sketch: &Sketch, side: Side) -> Vec<Point> {
    let mut path = wall::points(sketch);
    if side == Side::Right {
        path.reverse();
    }
    if !wall::is_closed(sketch) {
        path = geometry::left_region(&path);
    }
    path
}

fn handles(sketch: &Sketch, board: &Board) -> Vec<(HandleKind, Point)> {
    let turning = wall::handles(sketch).into_iter().filter(|handle| handle.kind != HandleKind::Move);
    turning.map(|handle| (handle.kind, board.to_px(handle.at))).collect()
}

/// Arrows across the line at a few points of its visible part.
fn passing(sketch: &Sketch, board: &Board) -> Vec<(Point, f64)> {
    let line: Vec<Point> = wall::drawn_path(sketch).into_iter().map(|p| board.to_px(p)).collect();
    let places = [0.1, 0.32, 0.68, 0.95].into_iter().map(|along| (along, along + 0.01));
    let arrows = places.map(|(here, ahead)| {
        let at = wall::along(&line, here);
        let along = wall::along(&line, ahead) - at;
        let across = Point::new(-along.y, along.x) * (6.0 / along.length().max(f64::MIN_POSITIVE));
        let leads_left = wall::side_of(sketch, board.to_stage(at + across)) == Side::Left;
        // Messages from left to right are cut, so those going left pass, unless the wall is flipped.
        let passes = across * if leads_left != sketch.flipped { 1.0 } else { -1.0 };
        (at, passes.y.atan2(passes.x).to_degrees())
    });
    arrows.collect()
}

#[cfg(test)]
mod tests {
    use netsplit_sim::id::Topology;

    use super::*;
    use crate::stage::words_place::WordsPlace;

    fn layout() -> Layout {
        Layout::new(Topology { servers: 5, clients: 2 }, &[None, None])
    }

    fn board() -> Board {
        Board::new(1044.0, 582.0)
    }

    fn upright(x: i32, one_way: bool) -> Sketch {
        wall::palette(Point::new(f64::from(x), 500.0), one_way)
    }

    #[test]
    fn an_open_wall_reaches_the_edges_of_the_element() {
        let shape = wall_lines(&upright(400, false), &layout(), &board());
        let (first, last) = (shape.line[0], shape.line[shape.line.len() - 1]);
        assert!(first.y < 0.0 && last.y > 582.0, "{first:?} {last:?}");
        assert_eq!(shape.handles.len(), 2);
        assert!(shape.passing.is_empty());
    }

    #[test]
    fn the_side_with_fewer_servers_is_tinted() {
        for (x, tinted) in [(330, Point::new(20.0, 300.0)), (680, Point::new(1_020.0, 300.0))] {
            let shape = wall_lines(&upright(x, false), &layout(), &board());
            assert!(geometry::inside(&shape.region, tinted), "{x}");
            assert!(!geometry::inside(&shape.region, Point::new(522.0, 300.0)), "{x}");
        }
    }

    #[test]
    fn arrows_show_what_passes_and_turn_when_flipped() {
        // For a downward stroke, its left is the screen's right; messages from there to the screen's left are cut.
        let one_way = upright(400, true);
        let shape = wall_lines(&one_way, &layout(), &board());
        assert!(shape.passing.iter().all(|(_, turn)| turn.abs() < 1.0), "{:?}", shape.passing);
        let flipped = wall_lines(&wall::flipped(&one_way), &layout(), &board());
        assert!(flipped.passing.iter().all(|(_, turn)| turn.abs() > 179.0), "{:?}", flipped.passing);
    }

    #[test]
    fn a_sketch_without_points_does_not_panic() {
        let empty = Sketch { path: Vec::new(), ..upright(0, true) };
        let shape = wall_lines(&empty, &layout(), &board());
        assert!(shape.line.is_empty());
        WordsPlace::among(Vec::new(), &board()).label(&shape.line, 100.0, 30.0);
    }
}
