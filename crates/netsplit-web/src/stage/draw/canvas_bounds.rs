//! The part of the stage that the canvas covers. A browser copies the whole canvas in every frame, so it covers only
//! the places where messages have been.

use netsplit_view::geometry::Point;
use netsplit_view::stage::layout::StageSize;
use netsplit_view::svg::path_data::num;
use web_sys::HtmlCanvasElement;

/// How far a message's word, tail or count reaches from its centre, in pixels.
const REACH: Point = Point { x: 64.0, y: 36.0 };
/// The canvas grows in steps of this many pixels, which are whole device pixels at the usual ratios.
const STEP: f64 = 16.0;

/// The upper left and the lower right corner, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct CanvasBounds(pub(super) Point, Point);

impl CanvasBounds {
    /// Enough of a stage for a message at this point.
    pub(super) fn around(at: Point, stage: StageSize) -> Self {
        let (low, high) = (at - REACH, at + REACH);
        let down = |value: f64| ((value / STEP).floor() * STEP).max(0.0);
        let up = |value: f64, most: f64| ((value / STEP).ceil() * STEP).min(most);
        Self(
            Point::new(down(low.x), down(low.y)),
            Point::new(up(high.x, stage.width), up(high.y, stage.height)),
        )
    }

    pub(super) fn union(self, other: Self) -> Self {
        Self(
            Point::new(self.0.x.min(other.0.x), self.0.y.min(other.0.y)),
            Point::new(self.1.x.max(other.1.x), self.1.y.max(other.1.y)),
        )
    }

    /// Moves the canvas here, and gives it one pixel per device pixel.
    pub(super) fn fit(self, canvas: &HtmlCanvasElement, ratio: f64) {
        let size = self.1 - self.0;
        let pixels = |length: f64| (length * ratio).round().clamp(1.0, 8_192.0) as u32;
        canvas.set_width(pixels(size.x));
        canvas.set_height(pixels(size.y));
        for (name, value) in [("left", self.0.x), ("top", self.0.y), ("width", size.x), ("height", size.y)] {
            // Setting a known property to a length cannot fail.
            let _ = canvas.style().set_property(name, &(num(value) + "px"));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn they_hold_every_message_and_stay_on_the_stage() {
        let around = |x, y| CanvasBounds::around(Point::new(x, y), StageSize { width: 390.0, height: 300.0 });
        let both = around(10.0, 290.0).union(around(200.0, 100.0));
        assert_eq!(both, CanvasBounds(Point::new(0.0, 64.0), Point::new(272.0, 300.0)));
    }
}
