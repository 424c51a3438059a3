//! Building blocks for plots: bars on a labelled axis, walls, percentiles and dots. Horizontal positions and
//! heights are per-mille, so that a plot scales to the available width.

use crate::metrics::latency::{LatencyRow, PercentileMark};
use crate::metrics::over_time::{TimeAxis, TimeBar};
use crate::metrics::staleness::{Dot, StalenessRow};
use crate::svg::path_data::percent;
use crate::timeline::Tick;

use super::{Content, Element};
use crate::svg::element::element;

/// The class for the first or second run.
pub const fn of_run(index: usize) -> &'static str {
    if index == 0 { "run-first" } else { "run-second" }
}

/// The horizontal axis, with as many tick labels as fit without touching.
pub fn floor(ticks: &[Tick]) -> Vec<Content> {
    /// Labels closer than this would touch.
    const LABEL: f64 = 210.0;
    let line = element!("line", "class" = "plot-line", "x1" = "0", "x2" = "100%", "y1" = "0.5", "y2" = "0.5");
    let mut last = f64::NEG_INFINITY;
    let shown = ticks.iter().filter(|tick| {
        let is_shown = tick.x - last >= LABEL;
        last = if is_shown { tick.x } else { last };
        is_shown
    });
    std::iter::once(line.into()).chain(shown.flat_map(tick)).collect()
}

fn tick(tick: &Tick) -> [Content; 2] {
    // Keep labels near either end inside the plot.
    let anchor = match tick.x {
        ..80.0 => "start",
        920.0.. => "end",
        _ => "middle",
    };
    let x = percent(tick.x);
    let line =
        element!("line", "class" = "plot-line", "x1" = x.clone(), "x2" = x.clone(), "y1" = "0", "y2" = "4");
    let label = element!("text", "x" = x, "y" = "15", "text-anchor" = anchor).words(tick.label.clone());
    [line.into(), label.into()]
}

/// Bands for the periods when walls are active.
pub fn walls(axis: &TimeAxis) -> Content {
    let bands = axis.walls.iter().flat_map(|wall| {
        let (from, to) = (wall.from_x.max(0.0), wall.to_x.min(1_000.0));
        let width = percent((to - from).max(0.0));
        let x = percent(from);
        let band = element!(
            "rect",
            "class" = "plot-wall",
            "x" = x.clone(),
            "width" = width,
            "y" = "0",
            "height" = "100%"
        )
        .with(vec![element!("title").words(wall.label.clone()).into()]);
        let edge =
            element!("line", "class" = "plot-wall", "x1" = x.clone(), "x2" = x, "y1" = "0", "y2" = "100%");
        [band.into(), edge.into()]
    });
    element!("g", "class" = "plot-walls").with(bands.collect()).into()
}

/// A stacked bar that starts at height `below`.
pub fn bar(class: &'static str, x: (f64, f64), below: f64, height: f64) -> Content {
    if height <= 0.0 {
        return Content::Nothing;
    }
    // Leave a thin gap between neighbouring bars.
    let width = ((x.1 - x.0) * 0.92).max(1.0);
    element!(
        "rect",
        "class" = class,
        "x" = percent(x.0),
        "width" = percent(width),
        "y" = percent(1_000.0 - below - height),
        "height" = percent(height),
    )
    .into()
}

/// A latency distribution with its percentile markers.
pub fn distribution(row: &LatencyRow) -> Vec<Content> {
    /// The fraction of the height left below the percentile labels.
    const ROOM: f64 = 0.78;
    let bars = row.bars.iter().flat_map(|found| {
        let x = (found.from_x, found.to_x);
        let answered = found.answered * ROOM;
        [bar("bar", x, 0.0, answered), bar("bar waiting", x, answered, found.unanswered * ROOM)]
    });
    let marks = row.marks.iter().enumerate().flat_map(|(index, found)| mark(index, found));
    bars.chain(marks).collect()
}

/// The first label goes left of its line; the others, and any label for several percentiles, go right, as
/// long as they stay inside the plot.
fn mark(index: usize, mark: &PercentileMark) -> [Content; 2] {
    let x = percent(mark.x);
    let is_short = !mark.label.contains('–');
    let is_left = if index == 0 && is_short { mark.x > 180.0 } else { mark.x > 650.0 };
    let (anchor, aside) = if is_left { ("end", "-3") } else { ("start", "3") };
    let line = element!(
        "line",
        "class" = "percentile",
        "x1" = x.clone(),
        "x2" = x.clone(),
        "y1" = "0",
        "y2" = "100%"
    );
    let label = element!("text", "x" = x, "dx" = aside, "y" = "9", "text-anchor" = anchor);
    [line.into(), label.words(mark.label.clone()).into()]
}

/// Requests over time, as stacked bars of answered, lost and waiting requests.
pub fn requests(bars: &[TimeBar]) -> Vec<Content> {
    let stacked = |found: &TimeBar| {
        let x = (found.from_x, found.to_x);
        [
            bar("bar", x, 0.0, found.answered),
            bar("bar lost", x, found.answered, found.lost),
            bar("bar waiting", x, found.answered + found.lost, found.waiting),
        ]
    };
    bars.iter().flat_map(stacked).collect()
}

/// The label for the value at the top of a plot.
pub fn top(label: String) -> Box<Element> {
    element!("text", "class" = "plot-top", "x" = "0", "y" = "11").words(label)
}

/// A line along the top of a plot.
pub fn edge() -> Box<Element> {
    element!("line", "class" = "plot-top", "x1" = "0", "x2" = "100%", "y1" = "0", "y2" = "0")
}

/// The stale reads of one of two runs; the second run's dots are hollow.
pub fn stale_reads(index: usize, row: &StalenessRow) -> Content {
    let radius = if index == 0 { "3.5" } else { "3" };
    let dot = |dot: &Dot| {
        let place =
            element!("circle", "cx" = percent(dot.x), "cy" = percent(940.0 - dot.height * 0.8), "r" = radius);
        place.with(vec![element!("title").words(dot.label.clone()).into()]).into()
    };
    let class = [Some("dots"), Some(of_run(index))];
    element!("g", "class" = class).with(row.dots.iter().map(dot).collect()).into()
}
