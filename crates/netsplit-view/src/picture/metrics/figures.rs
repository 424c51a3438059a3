//! The metrics figures: the text, numbers and plot of each.

use netsplit_words::say;

use crate::drawing::plot;
use crate::geometry::Point;
use crate::metrics::cost::CostPicture;
use crate::metrics::latency::LatencyRow;
use crate::metrics::over_time::{TimeAxis, TimeRow};
use crate::metrics::overview::Overview;
use crate::metrics::staleness::{StalenessPicture, StalenessRow};
use crate::svg::element::{Content, element};
use crate::timeline::Tick;

use super::super::markup::{Anchor, Markup, Tag, rect, text};
use super::super::written::Writer;
use super::super::{Role, Theme};
use crate::svg::measure::{self, Weight};

/// A metrics figure.
#[derive(Clone, Copy)]
pub(super) enum Figure {
    Latency,
    Availability,
    Staleness,
    Cost,
}

impl Figure {
    /// All figures, in order.
    pub(super) const ALL: [Self; 4] = [Self::Latency, Self::Availability, Self::Staleness, Self::Cost];

    fn title(self) -> &'static str {
        match self {
            Self::Latency => say!("Latency"),
            Self::Availability => say!("Availability"),
            Self::Staleness => say!("Staleness of reads"),
            Self::Cost => say!("Cost per operation"),
        }
    }

    /// The message shown when there is nothing to measure yet.
    fn empty(self, found: &Overview) -> &'static str {
        match self {
            Self::Latency | Self::Availability => found.no_requests,
            Self::Cost => say!("Nothing has been answered yet."),
            Self::Staleness => say!("No read has been answered yet."),
        }
    }

    /// Draws the figure in a column of this width.
    pub(super) fn draw(self, markup: &mut Markup, theme: Theme, width: f64, found: &Overview) {
        let mut column = Column { markup, theme, width, y: 12.0 };
        column.words(self.title(), 13.0, Weight::Strong, Role::Ink);
        let drawn = match self {
            Self::Latency => found.latency.as_ref().and_then(|picture| {
                picture.rows.first().map(|row| latency(&mut column, row, &picture.ticks))
            }),
            Self::Availability => found.availability.as_ref().map(|picture| {
                picture.nines.iter().for_each(|nines| column.small(nines));
                availability(&mut column, &found.axis, &picture.rows);
            }),
            Self::Staleness => found.staleness.as_ref().and_then(|picture| {
                picture.rows.first().map(|row| staleness(&mut column, &found.axis, picture, row))
            }),
            Self::Cost => found.cost.as_ref().map(|picture| cost(&mut column, picture)),
        };
        if drawn.is_none() {
            column.small(self.empty(found));
        }
    }
}

/// A column that fills from the top.
struct Column<'a> {
    markup: &'a mut Markup,
    theme: Theme,
    width: f64,
    /// The bottom of the content written so far.
    y: f64,
}

impl Column<'_> {
    /// Writes text, wrapped to at most three lines.
    fn words(&mut self, words: &str, size: f64, weight: Weight, role: Role) {
        for line in measure::wrapped(words, size, self.width, 3) {
            let tag = text(Point::new(0.0, self.y), Anchor::Start).font(size, weight);
            self.markup.words(tag.fill(self.theme.colour(role)), &line);
            self.y += size * 1.45;
        }
    }

    fn small(&mut self, words: &str) {
        self.words(words, 11.5, Weight::Plain, Role::Soft);
    }

    /// Draws a plot with this height and content.
    fn plot(&mut self, height: f64, ticks: &[Tick], content: Vec<Content>) {
        let top = self.y - 6.0;
        let axis = if ticks.is_empty() { 1.0 } else { 18.0 };
        for (y, height, content) in [(top, height, content), (top + height, axis, plot::floor(ticks))] {
            let frame = Tag::new("svg").num("y", y).num("width", self.width).num("height", height);
            let drawn = element!("g", "class" = plot::of_run(0)).with(content);
            let writer = Writer::new(self.theme, "plot").of_size(self.width, height);
            self.markup.group(frame.set("overflow", "visible"), |markup| writer.write(markup, &drawn));
        }
        self.y += height + if ticks.is_empty() { 10.0 } else { 26.0 };
    }
}

fn latency(column: &mut Column<'_>, row: &LatencyRow, ticks: &[Tick]) {
    let step = column.width / row.percentiles.len().max(1) as f64;
    for (number, percentile) in row.percentiles.iter().enumerate() {
        let at = Point::new(number as f64 * step, column.y);
        let name = text(at, Anchor::Start).font(11.5, Weight::Plain);
        column.markup.words(name.fill(column.theme.colour(Role::Soft)), &percentile.name);
        let value = text(at + Point::new(0.0, 16.0), Anchor::Start).font(13.0, Weight::Strong);
        column.markup.words(value.fill(column.theme.colour(Role::Ink)), &percentile.text);
    }
    column.y += 34.0;
    column.plot(74.0, ticks, plot::distribution(row));
    column.small(&row.answered);
    if !row.unanswered.is_empty() {
        column.small(&row.unanswered);
    }
}

fn availability(column: &mut Column<'_>, axis: &TimeAxis, rows: &[TimeRow]) {
    const MOST: usize = 3;
    let last = rows.len().min(MOST).saturating_sub(1);
    for (index, row) in rows.iter().take(MOST).enumerate() {
        let words = [row.name.as_str(), " · ", &row.note].concat();
        let words = measure::clipped(&words, 11.5, Weight::Plain, column.width);
        column.words(&words, 11.5, Weight::Plain, Role::Ink);
        let ticks = if index == last { &axis.ticks[..] } else { &[] };
        column.plot(18.0, ticks, vec![plot::walls(axis), Content::List(plot::requests(&row.bars))]);
    }
}

fn staleness(column: &mut Column<'_>, axis: &TimeAxis, picture: &StalenessPicture, row: &StalenessRow) {
    let top = (!picture.top.is_empty()).then(|| plot::top(say!("{behind} behind", behind = picture.top)));
    column.plot(74.0, &axis.ticks, vec![plot::walls(axis), plot::stale_reads(0, row), top.into()]);
    column.small(&row.told);
}

/// Messages and bytes per answered operation, one line per kind.
fn cost(column: &mut Column<'_>, picture: &CostPicture) {
    const MOST: usize = 7;
    const NAMES: f64 = 0.42;
    picture.totals.iter().for_each(|total| column.small(total));
    let (theme, width) = (column.theme, column.width);
    let (left, room) = (width * NAMES, width * (0.98 - NAMES) - 98.0);
    for row in picture.kinds.iter().take(MOST) {
        let Some(bar) = row.bars.first() else { continue };
        let y = column.y;
        let mut small = |x: f64, anchor, words: &str, weight, role| {
            let tag = text(Point::new(x, y), anchor).font(11.5, weight);
            column.markup.words(tag.fill(theme.colour(role)), words);
        };
        let name = measure::clipped(&row.kind, 11.5, Weight::Plain, left - 6.0);
        small(0.0, Anchor::Start, &name, Weight::Plain, Role::Ink);
        small(width - 58.0, Anchor::End, &bar.messages, Weight::Mono, Role::Ink);
        small(width, Anchor::End, &bar.bytes, Weight::Mono, Role::Soft);
        let length = (bar.length * room / 1_000.0).max(0.0);
        let frame = rect(Point::new(left, y - 8.5), length, 9.0).set("rx", "1.5");
        column.markup.leaf(frame.fill(theme.colour(Role::Contend)));
        column.y += 17.0;
    }
}
