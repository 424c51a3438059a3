//! Single-line and multi-line text.

use crate::geometry::Point;
use crate::stage::words_place::LINE;

use super::Element;
use crate::svg::element::element;

/// A text element whose first line is at `at`.
pub(super) fn words(class: [Option<&'static str>; 2], at: Point, lines: &[&str]) -> Box<Element> {
    if let [line] = lines {
        return element!("text", "class" = class, "x" = at.x, "y" = at.y).words((*line).to_owned());
    }
    let lines = lines.iter().enumerate().map(|(number, line)| {
        element!("tspan", "x" = at.x, "y" = at.y + LINE * number as f64).words((*line).to_owned()).into()
    });
    element!("text", "class" = class).with(lines.collect())
}
