//! Converts the user's drawing, in pixels, to a wall's sketch, in stage coordinates.

use netsplit_scenarios::document::sketch::Sketch;
use netsplit_sim::id::NodeId;
use netsplit_view::geometry::{self, Point};
use netsplit_view::stage::layout::Layout;
use netsplit_view::stage::wall;

use super::gesture::{Drawn, Edit, WallDirection};
use netsplit_view::stage::board::Board;

/// A palette wall is tilted slightly so that it does not run along a row of nodes.
const LEAN: f64 = 0.16;
/// Half the length of the stored segment of a palette wall; it is extended to the edges when drawn.
const HALF: f64 = 160.0;

/// Returns the sketch that results from an edit; `standing` is the wall's previous sketch, if any. Returns
/// `None` for a zero-length stroke or a wall that was never drawn.
pub(crate) fn sketch_of(
    edit: &Edit,
    board: &Board,
    layout: &Layout,
    standing: Option<&Sketch>,
) -> Option<Sketch> {
    match edit {
        Edit::New { way, drawn } => drawn_anew(drawn, *way == WallDirection::One, board, layout),
        Edit::Reshape { about, angle, by, .. } => {
            let place = |p: Point| board.to_stage(board.to_px(p).turned(*about, *angle) + *by);
            standing.map(|sketch| placed(sketch, place))
        }
    }
}

fn drawn_anew(drawn: &Drawn, one_way: bool, board: &Board, layout: &Layout) -> Option<Sketch> {
    let to_stage = |points: &[Point]| points.iter().map(|&px| board.to_stage(px)).collect::<Vec<_>>();
    let is_inside = |p: &Point| [p.x, p.y].iter().all(|v| (0.0..=1_000.0).contains(v));
    match drawn {
        Drawn::Line(through) => {
            let arm = if is_column(layout, board) {
                Point::new(1.0, 0.0)
            } else {
                Point::new(-LEAN.sin(), LEAN.cos())
            } * HALF;
            let upright = wall::palette(board.to_stage(*through), one_way);
            let ends = to_stage(&[*through - arm, *through + arm]).into_iter().map(whole);
            Some(Sketch { path: ends.collect(), ..upright })
        }
        // It has stayed outside the drawing, perhaps to select text there.
        Drawn::Stroke(points) if !to_stage(points).iter().any(is_inside) => None,
        Drawn::Stroke(points) => wall::stroke(&to_stage(points), one_way),
        Drawn::Lasso(points) => wall::lasso(&to_stage(points), one_way),
    }
}

/// Whether the nodes stand above each other, so that an upright wall would run along their links.
fn is_column(layout: &Layout, board: &Board) -> bool {
    if layout.diagram().is_some() {
        // A map on a phone runs downward from its users, however wide a card is. Regions stand side by side.
        let middle =
            |nodes: Vec<NodeId>| board.to_px(geometry::centroid(nodes.into_iter().map(|id| layout.at(id))));
        let flow =
            middle(layout.topology().servers().collect()) - middle(layout.topology().clients().collect());
        return layout.regions().is_none() && flow.y > flow.x.abs();
    }
    let extent = |axis: fn(Point) -> f64| {
        let all = || layout.topology().everyone().map(|id| axis(board.to_px(layout.at(id))));
        all().fold(f64::MIN, f64::max) - all().fold(f64::MAX, f64::min)
    };
    extent(|at| at.y) > 2.0 * extent(|at| at.x)
}

/// Returns the sketch with `place` applied to every point.
fn placed(sketch: &Sketch, place: impl Fn(Point) -> Point) -> Sketch {
    let path = wall::points(sketch).into_iter().map(place);
    Sketch { path: path.map(whole).collect(), ..sketch.clone() }
}

/// Rounds a point to whole thousandths and clamps it to a reasonable range.
fn whole(p: Point) -> (i32, i32) {
    let whole = |v: f64| v.round().clamp(-2_000.0, 3_000.0) as i32;
    (whole(p.x), whole(p.y))
}

#[cfg(test)]
mod tests {
    use netsplit_sim::id::{Topology, WallId};
    use netsplit_view::stage::wall::Side;

    use super::*;

    fn board() -> Board {
        Board::new(1044.0, 582.0)
    }

    fn servers(servers: u16) -> Layout {
        Layout::new(Topology { servers, clients: 0 }, &[])
    }

    #[test]
    fn a_palette_wall_turns_to_cut_the_link_of_two_servers_above_each_other() {
        let (board, layout) = (board(), servers(2));
        for x in [300.0, 522.0, 602.0] {
            let edit = Edit::New { way: WallDirection::Both, drawn: Drawn::Line(Point::new(x, 300.0)) };
            let sketch = sketch_of(&edit, &board, &layout, None).expect("a line has length");
            assert_eq!(wall::cuts(&sketch, &layout, layout.topology()).len(), 2, "{x}");
            assert_eq!(sketch.path[0].1, sketch.path[1].1);
        }
    }

    fn palette_wall(at: Point) -> Sketch {
        let edit = Edit::New { way: WallDirection::One, drawn: Drawn::Line(at) };
        sketch_of(&edit, &board(), &servers(5), None).expect("a line has length")
    }

    #[test]
    fn a_palette_wall_runs_downwards_through_the_pointer() {
        let sketch = palette_wall(Point::new(522.0, 300.0));
        assert!(sketch.one_way && !wall::is_closed(&sketch));
        assert!(sketch.path[0].1 < sketch.path[1].1, "{:?}", sketch.path);
        // Facing down the screen, the left side is towards the screen's right edge.
        assert_eq!(wall::side_of(&sketch, Point::new(900.0, 500.0)), Side::Left);
        assert_eq!(wall::side_of(&sketch, Point::new(100.0, 500.0)), Side::Right);
    }

    #[test]
    fn a_wall_that_is_moved_keeps_its_doors_and_direction() {
        let mut standing = palette_wall(Point::new(522.0, 300.0));
        standing.flipped = true;
        standing.doors.push(NodeId::server(2));
        let by = Point::new(104.4, 0.0);
        let edit = Edit::Reshape { wall: WallId(0), about: Point::default(), angle: 0.0, by };
        let moved = sketch_of(&edit, &board(), &servers(5), Some(&standing)).expect("it was drawn");
        assert_eq!(moved.path[0].0, standing.path[0].0 + 100);
        assert_eq!((moved.flipped, &moved.doors), (true, &standing.doors));
    }

    #[test]
    fn a_quarter_turn_makes_a_lying_wall_of_a_standing_one() {
        let centre = Point::new(522.0, 300.0);
        let standing = palette_wall(centre);
        let angle = std::f64::consts::FRAC_PI_2 - LEAN;
        let edit = Edit::Reshape { wall: WallId(0), about: centre, angle, by: Point::default() };
        let turned = sketch_of(&edit, &board(), &servers(5), Some(&standing)).expect("it was drawn");
        assert!((turned.path[0].1 - turned.path[1].1).abs() <= 2, "{:?}", turned.path);
    }
}
