//! Draws a wall: hatched, tinted on one side, and with arrows if it lets messages pass one way.

use std::f64::consts::{FRAC_PI_4, SQRT_2};

use crate::geometry::Point;
use crate::stage::layout::StageSize;
use crate::stage::wall_lines::WallLines;
use crate::stage::words_place::{LINE, PlacedSide, WordsPlace};
use crate::svg::path_data as svg;

use super::words::words;
use super::{Content, Element};
use crate::svg::element::element;

/// The thickness of a wall between its edges.
const BROAD: f64 = 8.4;
/// The spacing of the hatch strokes along the wall.
const HATCH: f64 = 7.9;

/// The wall's tinted side, if it has sides.
pub fn tint(lines: &WallLines) -> Content {
    if lines.region.is_empty() {
        return Content::Nothing;
    }
    element!("path", "class" = "wall-tint", "d" = svg::path(&lines.region, true)).into()
}

/// The wall's edges and hatching, in a drawing of this size.
pub fn body(lines: &WallLines, size: StageSize) -> Vec<Content> {
    let line = svg::path(&lines.line, lines.closed);
    vec![
        element!("path", "class" = "wall-edge", "d" = line.clone()).into(),
        element!("path", "class" = "wall-ground", "d" = line).into(),
        element!("path", "class" = "wall-hatch", "d" = hatch(lines, size)).into(),
    ]
}

/// Arrows in the direction that the wall lets through.
pub fn arrows(lines: &WallLines) -> Vec<Content> {
    let arrow = |&(at, turn): &(Point, f64)| {
        let transform = svg::translate(at) + svg::rotate(turn).as_str();
        element!("path", "class" = "wall-arrow", "d" = "M-6-8 9 0-6 8Z", "transform" = transform).into()
    };
    lines.passing.iter().map(arrow).collect()
}

/// A label that describes what one side can still do.
pub(crate) fn placed_side(PlacedSide { lines, able, centre }: &PlacedSide) -> Box<Element> {
    let class = match able {
        Some(true) => None,
        Some(false) => Some("is-unable"),
        None => Some("is-neutral"),
    };
    // The middle of a line of text is above its baseline.
    let first = centre.y + 4.5 - LINE * (lines.len() - 1) as f64 / 2.0;
    let lines = Vec::from_iter(lines.iter().map(String::as_str));
    words([Some("stage-side"), class], Point::new(centre.x, first), &lines)
}

/// The labels of all sides that have found a place.
pub fn sides(place: &WordsPlace<'_>) -> Vec<Content> {
    place.side_labels.iter().map(|side| placed_side(side).into()).collect()
}

/// Short strokes at 45° across the visible part of the wall. An SVG pattern would need an id, and two images
/// in one document must not share an id.
fn hatch(lines: &WallLines, size: StageSize) -> String {
    let mut line = lines.line.clone();
    line.extend(lines.line.first().filter(|_| lines.closed));
    let mut strokes = String::new();
    let mut before = 0.0;
    for pair in line.windows(2) {
        let length = pair[0].distance(pair[1]);
        let along = (pair[1] - pair[0]) * (1.0 / length.max(f64::MIN_POSITIVE));
        let (sin, cos) = (along.y.atan2(along.x) + FRAC_PI_4).sin_cos();
        let half = Point::new(cos, sin) * (BROAD / 2.0 * SQRT_2);
        let (enter, leave) = in_sight(size, pair[0], along, length);
        // Keep the stroke spacing constant around corners.
        let mut at = enter + (HATCH - (before + enter) % HATCH);
        while at < leave {
            let middle = pair[0] + along * at;
            strokes.push_str(&svg::path(&[middle - half, middle + half], false));
            at += HATCH;
        }
        before += length;
    }
    strokes
}

/// The range of distances along a segment in which it may be visible.
fn in_sight(size: StageSize, from: Point, along: Point, length: f64) -> (f64, f64) {
    const MARGIN: f64 = 20.0;
    let (mut enter, mut leave) = (0.0_f64, length);
    for (start, run, edge) in [(from.x, along.x, size.width), (from.y, along.y, size.height)] {
        if run.abs() > 1e-9 {
            let (one, two) = ((-MARGIN - start) / run, (edge + MARGIN - start) / run);
            enter = enter.max(one.min(two));
            leave = leave.min(one.max(two));
        }
    }
    (enter, leave)
}
