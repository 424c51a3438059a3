//! Draws numbers over time: a line for each server, with a band for its uncertainty.

use netsplit_sim::describe::display::{self, Figure, Plot, Presentation};
use netsplit_sim::id::NodeId;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use crate::geometry::Point;
use crate::stage::words_place::Area;
use crate::svg::element::{Content, element};
use crate::svg::measure::{self, Weight};
use crate::svg::path_data::path;

use super::figure::{LETTERS, THOUSANDTHS, text, tone};
use super::names;
use super::scale::{self, multiples, round_step, thinned};

/// The longest and the shortest time axis.
const LONGEST: SimDuration = SimDuration::from_millis(10_000);
const SHORTEST: SimDuration = SimDuration::from_millis(100);
/// The height of a name at the end of a line.
const NAME: f64 = 13.0;
/// The most servers that the summary lists.
const MOST_TOLD: usize = 12;

#[derive(Clone, Copy)]
struct Sample {
    /// In nanoseconds.
    at: f64,
    value: f64,
    uncertainty: f64,
}

impl Sample {
    fn of(point: &display::Point) -> Self {
        Self { at: point.at.0 as f64, value: point.value as f64, uncertainty: point.uncertainty as f64 }
    }
}

/// The visible part of a plot.
pub(super) struct Lines {
    from: f64,
    to: f64,
    /// The servers that have a line, each with its periods.
    servers: Vec<(NodeId, Vec<Vec<Sample>>)>,
    is_clocks: bool,
    is_total: bool,
    /// Whether the values are thousandths.
    is_scaled: bool,
}

/// Converts times and values to pixels.
struct Axes {
    area: Area,
    from: f64,
    to: f64,
    low: f64,
    high: f64,
}

impl Axes {
    fn at(&self, time: f64, value: f64) -> Point {
        let across = (time - self.from) / (self.to - self.from);
        let down = (self.high - value) / (self.high - self.low);
        self.area.corner + Point::new(across * self.area.width, down * self.area.height)
    }
}

/// The part of a period from a time on.
fn since(points: &[display::Point], from: SimTime) -> Vec<Sample> {
    let (before, after) = points.split_at(points.partition_point(|point| point.at < from));
    let entry = before.last().map(Sample::of).zip(after.first().map(Sample::of)).map(|(one, other)| {
        let at = from.0 as f64;
        let between = |old: f64, new: f64| old + (new - old) * (at - one.at) / (other.at - one.at).max(1.0);
        Sample {
            at,
            value: between(one.value, other.value),
            uncertainty: between(one.uncertainty, other.uncertainty),
        }
    });
    entry.into_iter().chain(after.iter().map(Sample::of)).collect()
}

impl Lines {
    pub(super) fn new(plot: &Plot, now: SimTime, figure: &Figure) -> Self {
        let from = SimTime(now.0.saturating_sub(LONGEST.0)).max(plot.since);
        let visible = |(index, periods): (u16, &Vec<Vec<display::Point>>)| {
            let periods: Vec<Vec<Sample>> = periods
                .iter()
                .map(|points| since(points, from))
                .filter(|period| !period.is_empty())
                .collect();
            (!periods.is_empty()).then_some((NodeId::server(index), periods))
        };
        Self {
            from: from.0 as f64,
            to: now.max(from + SHORTEST).0 as f64,
            servers: (0..u16::MAX).zip(&plot.lines).filter_map(visible).collect(),
            is_clocks: *figure == Figure::Clocks,
            is_total: matches!(figure, Figure::Total(_)),
            is_scaled: matches!(figure, Figure::Plot(name) if name.starts_with(THOUSANDTHS)),
        }
    }

    fn number(&self, value: f64) -> String {
        match self {
            Self { is_clocks: true, .. } => scale::thousandths(value),
            Self { is_scaled: true, .. } => scale::thousandths(value).trim_start_matches('+').to_owned(),
            _ => scale::whole(value),
        }
    }

    /// The last sample of each server.
    fn ends(&self) -> impl Iterator<Item = (NodeId, Sample)> {
        self.servers.iter().filter_map(|(id, periods)| Some((*id, *periods.last()?.last()?)))
    }

    /// What stands at the end of a line.
    fn name(&self, presentation: &Presentation, id: NodeId, last: Sample) -> String {
        if self.is_total { self.number(last.value) } else { names::of(presentation, id) }
    }

    /// The latest values in words.
    pub(super) fn summary(&self, presentation: &Presentation) -> String {
        let told = |(id, last): (NodeId, Sample)| {
            let mut words = self.name(presentation, id, last);
            if !self.is_total {
                words = format!("{words}: {}", self.number(last.value));
            }
            if last.uncertainty > 0.0 {
                words = format!("{words} ± {}", self.number(last.uncertainty).trim_start_matches('+'));
            }
            words
        };
        let mut values: Vec<String> = self.ends().take(MOST_TOLD).map(told).collect();
        if self.servers.len() > MOST_TOLD {
            values.push(say!("and {more} more", more = self.servers.len() - MOST_TOLD));
        }
        if values.is_empty() {
            return say!("No values yet.").to_owned();
        }
        say!("Latest values: {values}.", values = values.join("; "))
    }

    /// The lowest and the highest level, which include zero and the limit, and the step between levels.
    fn range(&self, height: f64, limit: f64) -> (f64, f64, f64) {
        let samples = self.servers.iter().flat_map(|(_, periods)| periods).flatten();
        let (low, high) = samples.fold((limit.min(0.0), limit.max(0.0)), |(low, high), sample| {
            (low.min(sample.value - sample.uncertainty), high.max(sample.value + sample.uncertainty))
        });
        // Clocks get at least a millisecond on both sides of true time.
        let (low, high) = if self.is_clocks { (low.min(-1_000.0), high.max(1_000.0)) } else { (low, high) };
        let step = round_step(high - low, (height / 22.0).max(2.0));
        let low = (low / step).floor() * step;
        (low, ((high / step).ceil() * step).max(low + step), step)
    }

    pub(super) fn draw(
        &self,
        presentation: &Presentation,
        area: Area,
        selected: Option<NodeId>,
    ) -> Vec<Content> {
        let height = area.height - 22.0;
        let limit = presentation.limit.map(|limit| limit as f64);
        let (low, high, step) = self.range(height, limit.unwrap_or(0.0));
        let width = |words: &str| measure::width(words, LETTERS, Weight::Strong);
        let zero = if self.is_clocks { say!("true time") } else { "0" };
        let level = |value: f64| if value == 0.0 { zero.to_owned() } else { self.number(value) };
        let left = multiples(step, low, high).map(|value| width(&level(value))).fold(14.0, f64::max) + 5.0;
        let widest =
            self.ends().map(|(id, last)| width(&self.name(presentation, id, last))).fold(16.0, f64::max);
        let is_crowded = self.servers.len() as f64 * NAME > height + NAME;
        let right = (widest + if is_crowded { 38.0 } else { 14.0 }).min(area.width * 0.3);
        let inner =
            Area { corner: area.corner + Point::new(left, 6.0), width: area.width - left - right, height };
        let axes = Axes { area: inner, from: self.from, to: self.to, low, high };

        let mut content = Vec::new();
        for value in multiples(step, low, high) {
            let ends = [self.from, self.to].map(|time| axes.at(time, value));
            let class = [Some("figure-level"), (value == 0.0 && self.is_clocks).then_some("is-true-time")];
            content.push(element!("path", "class" = class, "d" = path(&ends, false)).into());
            content.push(text("figure-note", ends[0] + Point::new(-5.0, 3.5), "end", level(value)));
        }
        for time in
            multiples(round_step(self.to - self.from, (inner.width / 70.0).max(2.5)), self.from, self.to)
        {
            let at = axes.at(time, low) + Point::new(0.0, 12.0);
            content.push(text("figure-note", at, "middle", scale::seconds(time)));
        }
        content.extend(limit.map(|limit| self.limit(&axes, limit)));
        let selected =
            selected.filter(|id| !self.is_total && self.servers.iter().any(|(other, _)| other == id));
        let lines = self.servers.iter().map(|(id, periods)| line(&axes, *id, periods, selected));
        vec![
            Content::List(content),
            Content::List(lines.collect()),
            self.names(presentation, &axes, right, selected),
        ]
    }

    fn limit(&self, axes: &Axes, value: f64) -> Content {
        let ends = [self.from, self.to].map(|time| axes.at(time, value));
        let words = say!("limit {value}", value = self.number(value));
        Content::List(vec![
            element!("path", "class" = "figure-level is-limit", "d" = path(&ends, false)).into(),
            text("figure-name", ends[0] + Point::new(4.0, 13.0), "start", words),
        ])
    }

    /// The names at the ends of the lines, moved apart. If they do not all fit, neighbors share a row.
    fn names(
        &self,
        presentation: &Presentation,
        axes: &Axes,
        room: f64,
        selected: Option<NodeId>,
    ) -> Content {
        let mut ends: Vec<(NodeId, Sample)> = self.ends().collect();
        ends.sort_by(|(_, one), (_, other)| other.value.total_cmp(&one.value));
        let Area { corner, width, height } = axes.area;
        let together = ends.len().div_ceil((height / NAME) as usize + 1).max(1);
        let rows = ends.len().div_ceil(together);
        let (mut content, mut above) = (Vec::new(), f64::NEG_INFINITY);
        for (row, members) in ends.chunks_mut(together).enumerate() {
            members.sort_by_key(|(id, _)| Some(*id) != selected);
            let Some(&(id, last)) = members.first() else { continue };
            let end = axes.at(last.at, last.value);
            let lowest = corner.y + height - NAME * (rows - 1 - row) as f64;
            let at = Point::new(corner.x + width + 12.0, end.y.max(above + NAME).min(lowest));
            above = at.y;
            // A line that has ended earlier must not seem to go on.
            let start = if end.x < corner.x + width - 2.0 { at - Point::new(8.0, 0.0) } else { end };
            let leader = path(&[start, at - Point::new(2.0, 0.0)], false);
            content.push(
                element!("path", "class" = [Some("figure-leader"), Some(tone(id))], "d" = leader).into(),
            );
            let all: Vec<String> =
                members.iter().map(|(id, last)| self.name(presentation, *id, *last)).collect();
            let class = if selected.is_some_and(|other| other != id) { "figure-note" } else { "figure-name" };
            content.push(text(
                class,
                at + Point::new(0.0, 3.5),
                "start",
                names::listed(&all, LETTERS, room - 8.0),
            ));
        }
        Content::List(content)
    }
}

/// A server's band and line.
fn line(axes: &Axes, id: NodeId, periods: &[Vec<Sample>], selected: Option<NodeId>) -> Content {
    let (mut line, mut band) = (String::new(), String::new());
    for period in periods {
        let edge = |side: f64| {
            let at = |sample: &Sample| axes.at(sample.at, sample.value + side * sample.uncertainty);
            thinned(&Vec::from_iter(period.iter().map(at)))
        };
        line.push_str(&path(&edge(0.0), false));
        if period.iter().any(|sample| sample.uncertainty > 0.0) {
            band.push_str(&path(
                &Vec::from_iter(edge(1.0).into_iter().chain(edge(-1.0).into_iter().rev())),
                true,
            ));
        }
    }
    let emphasis = selected.map(|other| if other == id { "is-selected" } else { "is-faint" });
    let band = (!band.is_empty()).then(|| element!("path", "class" = "figure-band", "d" = band));
    element!("g", "class" = [Some("figure-series"), Some(tone(id)), emphasis])
        .with(vec![band.into(), element!("path", "class" = "figure-line", "d" = line).into()])
        .into()
}
