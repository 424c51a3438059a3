//! Draws a region's area and name.

use netsplit_sim::conditions::regions::Regions;

use crate::geometry::Point;
use crate::stage::board::Board;
use crate::stage::regions;

use super::Content;
use crate::svg::element::element;

/// The margin between a region's area and its edges, in pixels.
const GAP: f64 = 5.0;

/// The upper left corner of a region and its width, in pixels.
pub fn top(all: &Regions, position: usize, board: &Board) -> (Point, f64) {
    let (left, right) = regions::edges(all, position);
    let [left, right] = [left, right].map(|x| board.to_px(Point::new(x, 0.0)));
    (left + Point::new(GAP, 0.0), (right.x - left.x - 2.0 * GAP).max(0.0))
}

/// The areas of all regions, with their names if `named` is set.
pub fn areas(all: &Regions, board: &Board, named: bool) -> Content {
    let areas = all.0.iter().enumerate().flat_map(|(position, region)| {
        let (at, width) = top(all, position, board);
        let area = element!(
            "rect",
            "class" = "region-area",
            "x" = at.x,
            "y" = at.y,
            "width" = width,
            "height" = board.size.height,
            "rx" = "12"
        );
        let name = named.then(|| {
            element!("text", "class" = "region-name", "x" = at.x + 12.0, "y" = at.y + 20.0)
                .words(region.name.clone())
        });
        [area.into(), name.into()]
    });
    element!("g").with(areas.collect()).into()
}
