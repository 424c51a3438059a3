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

/// The space between the row of narration and the box. The outline of the topmost server reaches into it.
pub(crate) const PADDING: f64 = 10.0;
/// Below this height there is not enough room for text.
const LOW: f64 = 340.0;

impl Board {
    /// Creates the board for a picture of this size, with the usual rows for its words.
    pub fn new(width: f64, height: f64) -> Self {
        let (head, foot) = rows(StageSize { width, height });
        Self::with_rows(width, height, head, foot)
    }

    /// The board of a stage that has rows of these heights above and below its drawing.
    pub fn with_rows(width: f64, height: f64, head: f64, foot: f64) -> Self {
        let element = StageSize { width, height };
        let size = StageSize { width: width.max(1.0), height: (height - head - PADDING - foot).max(1.0) };
        Self { element, origin: Point::new(0.0, head + PADDING), size }
    }

    /// The board of one of two stages. Its verdicts are outside it, so one line of narration is its only row.
    pub fn of_pane(width: f64, height: f64) -> Self {
        let top = PADDING + if height < LOW { 0.0 } else { 26.0 };
        let size = StageSize { width: width.max(1.0), height: (height - top - 4.0).max(1.0) };
        Self { element: StageSize { width, height }, origin: Point::new(0.0, top), size }
    }

    /// The heights of the rows above and below the box, as the variables of `stage_rows.css`.
    pub fn row_style(&self) -> String {
        let (head, foot) = (self.origin.y - PADDING, self.element.height - self.origin.y - self.size.height);
        format!("--head-height: {}px; --foot-height: {}px", head.round() as u32, foot.round() as u32)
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

/// The heights of the rows above and below the drawing of an exported picture.
pub(crate) fn rows(StageSize { width, height }: StageSize) -> (f64, f64) {
    match height {
        ..240.0 => (28.0, 4.0),
        ..LOW => (42.0, 4.0),
        _ if width < 700.0 => (78.0, 32.0),
        _ => (66.0, 32.0),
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
