//! The charts over time, each under its title and its values at the cursor.

use netsplit_sim::run::Run;
use netsplit_words::say;

use crate::drawing::{chart as drawing, plot};
use crate::geometry::Point;
use crate::metrics::charts::{Chart, charts_so_far};
use crate::svg::element::{Content, element};

use super::super::markup::{Anchor, Markup, Tag, text};
use super::super::written::Writer;
use super::super::{Role, Theme};
use crate::svg::measure::{self, Weight};

/// The space for the labels of the vertical axis.
const GUTTER: f64 = 62.0;
/// The heights of the text above a chart, of the chart, and of the time axis.
const HEAD: f64 = 56.0;
const PLOT: f64 = 84.0;
const AXIS: f64 = 24.0;
/// The height of all three charts.
pub(super) const HEIGHT: f64 = 3.0 * (HEAD + PLOT) + AXIS;

/// Draws the charts in a column of this width.
pub(super) fn draw(markup: &mut Markup, theme: Theme, width: f64, run: &dyn Run) {
    let Some(found) = charts_so_far(run) else {
        let tag = text(Point::new(0.0, 12.0), Anchor::Start).font(11.5, Weight::Plain);
        markup.words(tag.fill(theme.colour(Role::Soft)), say!("No client has sent a request yet."));
        return;
    };
    let (cursor, width) = (found.x(run.now()), (width - GUTTER).max(1.0));
    let mut y = 0.0;
    for chart in &found.charts {
        head(markup, theme, y, chart, cursor);
        let mut content = drawing::levels(chart);
        content.extend(drawing::lines(chart, Point::new(width, PLOT)));
        if chart.is_first {
            content.extend(drawing::labels(chart, width));
        }
        content.push(drawing::marker("chart-cursor", cursor));
        framed(markup, theme, Point::new(GUTTER, y + HEAD), (width, PLOT), content);
        y += HEAD + PLOT;
    }
    framed(markup, theme, Point::new(GUTTER, y), (width, AXIS), plot::floor(&found.ticks));
}

/// The title, and below it the legend with the values at a position.
fn head(markup: &mut Markup, theme: Theme, y: f64, chart: &Chart, cursor: f64) {
    // The first chart has the labels of the faults below its legend, and no chart above its title.
    let y = y + if chart.is_first { 12.0 } else { 28.0 };
    let title =
        Vec::from_iter([chart.title.as_str()].into_iter().chain(chart.stretch_label(cursor))).join(" · ");
    let tag = text(Point::new(GUTTER, y), Anchor::Start).font(13.0, Weight::Strong);
    markup.words(tag.fill(theme.colour(Role::Ink)), &title);
    let mut x = GUTTER;
    for (line, value) in chart.readout(cursor) {
        if let Some(class) = line.class {
            framed(markup, theme, Point::new(x, y + 10.0), (18.0, 8.0), vec![drawing::swatch(class)]);
            x += 23.0;
        }
        let words = [line.name, value].join(" ");
        let tag = text(Point::new(x, y + 18.0), Anchor::Start).font(11.5, Weight::Plain);
        markup.words(tag.fill(theme.colour(Role::Soft)), &words);
        x += measure::width(&words, 11.5, Weight::Plain) + 14.0;
    }
}

/// Writes content whose percentages refer to a box at `corner`.
fn framed(
    markup: &mut Markup,
    theme: Theme,
    corner: Point,
    (width, height): (f64, f64),
    content: Vec<Content>,
) {
    let frame =
        Tag::new("svg").num("x", corner.x).num("y", corner.y).num("width", width).num("height", height);
    let (writer, drawn) = (Writer::new(theme, "plot"), element!("g").with(content));
    markup.group(frame.set("overflow", "visible"), |markup| writer.write(markup, &drawn));
}
