//! Draws a chart over time: shades, lines, the vertical axis and the cursor.

use crate::geometry::Point;
use crate::metrics::charts::{Chart, Line, Shade};
use crate::svg::measure::{self, Weight};
use crate::svg::path_data::{path, percent};

use super::Content;
use crate::svg::element::element;

/// The size of labels.
const LETTERS: f64 = 11.5;

/// The shades and lines. Paths cannot use percentages, so these fill a box from the origin to `corner`.
pub fn lines(chart: &Chart, corner: Point) -> Vec<Content> {
    let at =
        |x: f64, height: f64| Point::new(x * corner.x / 1_000.0, (1_000.0 - height) * corner.y / 1_000.0);
    // One path for all shades of a kind, because a fault rule may strike thousands of times.
    let shaded = |is_fault: bool, class: &'static str| -> Content {
        let outline = |shade: &Shade| {
            let (from, to) = shade.x;
            path(&[at(from, 0.0), at(to, 0.0), at(to, 1_000.0), at(from, 1_000.0)], true)
        };
        let data: String =
            chart.shades.iter().filter(|shade| shade.is_fault == is_fault).map(outline).collect();
        (!data.is_empty()).then(|| element!("path", "class" = class, "d" = data)).into()
    };
    let line = |line: &Line| -> Option<Content> {
        let class = [Some("chart-line"), Some(line.class?)];
        let data = steps(chart, line, &at);
        (!data.is_empty()).then(|| element!("path", "class" = class, "d" = data).into())
    };
    let lines = Content::List(chart.lines.iter().filter_map(line).collect());
    vec![shaded(false, "chart-unmeasured"), shaded(true, "chart-fault"), lines]
}

/// A value holds for a whole stretch, so a line is drawn in steps. It is interrupted where it has no value.
fn steps(chart: &Chart, line: &Line, at: &dyn Fn(f64, f64) -> Point) -> String {
    let (mut data, mut points) = (String::new(), Vec::<Point>::new());
    for (stretch, height) in chart.stretches.iter().zip(&line.heights) {
        match *height {
            Some(height) => points.extend([at(stretch.x.0, height), at(stretch.x.1, height)]),
            None => data.push_str(&path(&std::mem::take(&mut points), false)),
        }
    }
    data + path(&points, false).as_str()
}

/// The grid lines, with their labels to the left of the chart.
pub fn levels(chart: &Chart) -> Vec<Content> {
    let levels = chart.levels.iter().flat_map(|level| -> [Content; 2] {
        let y = percent(1_000.0 - level.x);
        let line = element!(
            "line",
            "class" = "chart-level",
            "x1" = "0",
            "x2" = "100%",
            "y1" = y.clone(),
            "y2" = y.clone()
        );
        let label = element!("text", "x" = "-6", "y" = y, "dy" = "4", "text-anchor" = "end");
        [line.into(), label.words(level.label.clone()).into()]
    });
    levels.collect()
}

/// The labels of the shades, above a chart that is `width` pixels wide. One that would touch an earlier one is
/// left out, and faults come first.
pub fn labels(chart: &Chart, width: f64) -> Vec<Content> {
    /// Leaves room for typefaces that are wider than estimated.
    const SPARE: f64 = 1.2;
    let (faults, others): (Vec<&Shade>, Vec<&Shade>) = chart.shades.iter().partition(|shade| shade.is_fault);
    let (mut taken, mut labels) = (Vec::<(f64, f64)>::new(), Vec::new());
    for shade in faults.into_iter().chain(others) {
        let words = measure::clipped(&shade.label, LETTERS, Weight::Plain, width / SPARE);
        let wide = SPARE * measure::width(&words, LETTERS, Weight::Plain);
        let from = (shade.x.0 * width / 1_000.0).min(width - wide).max(0.0);
        if taken.iter().all(|(left, right)| from >= *right || from + wide <= *left) {
            taken.push((from, from + wide));
            let class = shade.is_fault.then_some("chart-fault-name");
            labels.push(element!("text", "class" = class, "x" = from, "y" = "-4").words(words).into());
        }
    }
    labels
}

/// A vertical line at a position in per-mille: the cursor, or the pointer.
pub fn marker(class: &'static str, x: f64) -> Content {
    let x = percent(x);
    element!("line", "class" = class, "x1" = x.clone(), "x2" = x, "y1" = "0", "y2" = "100%").into()
}

/// A sample of a line for the legend, 18 pixels long and 4 below the origin.
pub fn swatch(class: &'static str) -> Content {
    element!("path", "class" = [Some("chart-line"), Some(class)], "d" = "M0 4H18").into()
}
