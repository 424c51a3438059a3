//! Maps stage coordinates to the element: a box that excludes the text around its edge.

use super::layout::StageSize;
use crate::geometry::Point;

/// The element in pixels, and the inner box in which the system is drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Board {
    /// The whole element.
    pub element: StageSize,
    /// Upper left corner of the box.
    pub origin: Point,
    /// Size of the box.
    pub size: StageSize,
}

/// The space reserved for text at the top, at the bottom and on each side.
struct Inset {
    top: f64,
    bottom: f64,
    side: f64,
}

const WIDE: Inset = Inset { top: 88.0, bottom: 40.0, side: 0.0 };
const NARROW: Inset = Inset { top: 96.0, bottom: 46.0, side: 6.0 };
const SHORT: Inset = Inset { top: 56.0, bottom: 26.0, side: 0.0 };
const TINY: Inset = Inset { top: 30.0, bottom: 20.0, side: 0.0 };
/// Below this height there is not enough room for text.
const LOW: f64 = 340.0;

impl Board {
    /// Creates the board for a stage element of this size.
    pub fn new(width: f64, height: f64) -> Self {
        let inset = inset(width, height);
        let size = StageSize {
            width: (width - 2.0 * inset.side).max(1.0),
            height: (height - inset.top - inset.bottom).max(1.0),
        };
        Self { element: StageSize { width, height }, origin: Point::new(inset.side, inset.top), size }
    }

    /// Converts a stage point to element pixels.
    pub fn to_px(&self, p: Point) -> Point {
        self.origin + self.size.to_px(p)
    }

    /// Converts element pixels to a stage point.
    pub fn to_stage(&self, px: Point) -> Point {
        self.size.to_stage(px - self.origin)
    }

    /// Returns whether the stage is so short that symbols should replace text.
    pub fn is_low(&self) -> bool {
        self.element.height < LOW
    }

    /// Returns whether a pixel is far enough outside that an item dragged there is removed.
    pub fn is_off(&self, px: Point) -> bool {
        const MARGIN: f64 = 6.0;
        let beyond = |v: f64, size: f64| v < -MARGIN || v > size + MARGIN;
        beyond(px.x, self.element.width) || beyond(px.y, self.element.height)
    }

    /// The pixel nearest to `px` at which a centred item of this size is fully visible.
    pub fn keep_inside(&self, px: Point, width: f64, height: f64) -> Point {
        let keep =
            |v: f64, half: f64, size: f64| v.max(half.min(size / 2.0)).min((size - half).max(size / 2.0));
        Point::new(
            keep(px.x, width / 2.0 + 4.0, self.element.width),
            keep(px.y, height / 2.0 + 4.0, self.element.height),
        )
    }
}

/// The style sheet shrinks the text at the same breakpoints.
fn inset(width: f64, height: f64) -> Inset {
    match height {
        ..240.0 => TINY,
        ..LOW => SHORT,
        _ if width < 560.0 => NARROW,
        _ => WIDE,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pixels_and_stage_points_translate_both_ways() {
        for (width, height) in
            [(1044.0, 582.0), (664.0, 484.0), (390.0, 420.0), (480.0, 300.0), (320.0, 180.0)]
        {
            let board = Board::new(width, height);
            let there = Point::new(312.0, 740.0);
            let back = board.to_stage(board.to_px(there));
            assert!(back.distance(there) < 1e-9, "{width}×{height}: {back:?}");
        }
    }

    #[test]
    fn the_box_lies_inside_the_element_at_every_size() {
        for (width, height) in [(1044.0, 582.0), (390.0, 420.0), (200.0, 60.0)] {
            let board = Board::new(width, height);
            let corner = board.to_px(Point::new(1_000.0, 1_000.0));
            assert!(board.origin.y >= 0.0 && corner.x <= width, "{width}×{height}");
            assert!(corner.y <= height.max(board.origin.y + 1.0), "{width}×{height}");
        }
    }

    #[test]
    fn labels_are_kept_whole() {
        let board = Board::new(400.0, 300.0);
        let kept = board.keep_inside(Point::new(-50.0, 290.0), 100.0, 30.0);
        assert_eq!(kept, Point::new(54.0, 281.0));
    }
}
