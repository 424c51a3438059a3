//! The metrics as a standalone image: the charts over time, then latency, availability, staleness and cost.

mod charts;
mod figures;

use crate::geometry::Point;
use crate::metrics::Measured;
use crate::metrics::overview::overview;
use crate::stage::layout::StageSize;

use super::markup::{Anchor, Markup, Tag, rect, text};
use super::{Options, Role, Subject};
use crate::svg::measure::{self, Weight};
use figures::Figure;

/// The gap between columns, and the outer margin.
const GAP: f64 = 30.0;
const EDGE: f64 = 20.0;
/// The height of a row of figures.
const ROW: f64 = 232.0;
/// The height of the notes between the charts and the figures.
const NOTES: f64 = 44.0;

/// The size of the metrics image.
pub(super) fn size(options: &Options) -> StageSize {
    let rows = Figure::ALL.len().div_ceil(columns(options));
    StageSize { width: options.size.width, height: 2.0 * EDGE + charts::HEIGHT + NOTES + rows as f64 * ROW }
}

/// The number of columns that fit at a legible width.
fn columns(options: &Options) -> usize {
    let fit = ((options.size.width - 2.0 * EDGE + GAP) / 320.0) as usize;
    // Three columns would leave the fourth figure alone in its row.
    if fit >= Figure::ALL.len() { Figure::ALL.len() } else { fit.clamp(1, 2) }
}

/// Draws the metrics.
pub(super) fn draw(markup: &mut Markup, subject: &Subject<'_>, options: &Options) {
    let size = size(options);
    markup.leaf(rect(Point::default(), size.width, size.height).fill(options.theme.colour(Role::Panel)));
    let inner = size.width - 2.0 * EDGE;
    markup.group(Tag::new("g").at(Point::new(EDGE, EDGE)), |markup| {
        charts::draw(markup, options.theme, inner, subject.run);
    });
    let found = overview(Measured { name: "", run: subject.run }, None);
    for (number, line) in measure::wrapped(&found.notes.join(" "), 11.5, inner, 2).iter().enumerate() {
        let at = Point::new(EDGE, EDGE + charts::HEIGHT + 12.0 + 16.0 * number as f64);
        let tag = text(at, Anchor::Start).font(11.5, Weight::Plain);
        markup.words(tag.fill(options.theme.colour(Role::Soft)), line);
    }
    let columns = columns(options);
    let width = (size.width - 2.0 * EDGE + GAP) / columns as f64 - GAP;
    for (number, figure) in Figure::ALL.into_iter().enumerate() {
        let (column, row) = ((number % columns) as f64, (number / columns) as f64);
        let at = Point::new(EDGE + column * (width + GAP), EDGE + charts::HEIGHT + NOTES + row * ROW);
        markup.group(Tag::new("g").at(at), |markup| {
            figure.draw(markup, options.theme, width, &found);
        });
    }
}
