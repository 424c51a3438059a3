//! Lays out a typed history: a row for each client, and a bar for each operation, with its label above it.
//!
//! The ends of the bars keep their order, but not their distances, so that every label has room.

use netsplit_checkers::history::Time;
use netsplit_scenarios::sequence::transcript::history::{
    Finding, Model, Operation, OperationId, TypedHistory,
};
use netsplit_words::say;

use super::figure::{self, Figure};
use crate::diagram::draw;
use crate::diagram::layout::{Diagram, LINE_HEIGHT, MARGIN, Text};
use crate::diagram::rect::TurnedRect;
use crate::diagram::story::{Remark, TextStyle};
use crate::geometry::Point;
use crate::svg::path_data::path;

/// In a narrower figure, the answers would take too many lines.
pub(super) const LEAST_WIDTH: f64 = 440.0;
const ROW: f64 = 44.0;
/// The least distance between two ends, at which their order can still be seen.
const GAP: f64 = 8.0;
/// The greatest width of a column of the text.
const COLUMN: u8 = 12;
/// The radius of a numbered point.
const POINT: f64 = 8.0;
/// Half the height of a bar's end.
const TICK: f64 = 6.0;

pub(super) fn figure(history: &TypedHistory, width: f64) -> Figure {
    let names = history.clients.iter().map(|name| TextStyle::Strong.width(name)).fold(0.0, f64::max);
    let left = names + 3.0 * MARGIN;
    let in_width = |column: u8| extents(history, left, f64::from(column));
    let right_of = |extents: &[[f64; 2]]| extents.iter().map(|[_, to]| *to).fold(left, f64::max) + MARGIN;
    let mut all = (1..=COLUMN).rev().map(in_width);
    let extents = all.find(|extents| right_of(extents) <= width).unwrap_or_else(|| in_width(0));
    let mut drawing = Drawing {
        history,
        diagram: Diagram {
            width: right_of(&extents).max(width.min(LEAST_WIDTH)).ceil(),
            height: ROW * history.clients.len() as f64 + MARGIN,
            ..Diagram::default()
        },
        extents,
    };
    for (client, name) in history.clients.iter().enumerate() {
        let y = line_of(client);
        drawing
            .write(TextStyle::Strong.of(name), Point::new(MARGIN + TextStyle::Strong.width(name) / 2.0, y));
        let ends = [left - MARGIN, drawing.diagram.width - MARGIN].map(|x| Point::new(x, y));
        drawing.diagram.marks.push(draw::line("diagram-rule", path(&ends, false)));
    }
    // Numbers on bars would pass for points in time, so only a linearization gets them.
    let shown = history
        .findings
        .iter()
        .find(|it| it.holds.is_some() && (it.model == Model::Linearizable || !history.has_bars()));
    let of_shown = |holds| shown.filter(|it| it.holds == Some(holds)).map_or(&[][..], |it| &it.operations);
    (0..history.operations.len()).for_each(|id| drawing.add_bar(id, of_shown(false).contains(&id)));
    drawing.add_points(of_shown(true));
    let notes = legend(history, shown).into_iter().chain(figure::findings(history)).collect();
    Figure { diagram: drawing.diagram, dots: Vec::new(), notes, description: description(history) }
}

/// The height of a client's line.
fn line_of(client: usize) -> f64 {
    ROW * (client + 1) as f64 - 12.0
}

/// The left and the right end of each operation, if a column is at least so wide.
fn extents(history: &TypedHistory, left: f64, column: f64) -> Vec<[f64; 2]> {
    const END: Time = Time(u64::MAX);
    let periods = Vec::from_iter(
        (0..history.operations.len())
            .map(|id| history.period(id))
            .map(|(from, to)| [from, to.unwrap_or(END)]),
    );
    let mut times = periods.concat();
    tiny_sort::stable::sort(&mut times);
    times.dedup();
    let place = |time: Time| times.partition_point(|other| *other < time);
    let mut places: Vec<f64> = Vec::new();
    for (index, time) in times.iter().enumerate() {
        let columns =
            |before: usize| if *time == END { 4.0 } else { (time.0 - times[before].0) as f64 / 3.0 };
        let mut x =
            index.checked_sub(1).map_or(left, |before| places[before] + GAP.max(column * columns(before)));
        for ([from, _], operation) in
            periods.iter().zip(&history.operations).filter(|([_, to], _)| to == time)
        {
            x = x.max(places[place(*from)] + TextStyle::Alarm.width(&operation.label()) + MARGIN);
        }
        places.push(x);
    }
    periods.iter().map(|period| period.map(|time| places[place(time)])).collect()
}

struct Drawing<'a> {
    history: &'a TypedHistory,
    diagram: Diagram,
    extents: Vec<[f64; 2]>,
}

impl Drawing<'_> {
    fn write(&mut self, words: Remark, centre: Point) {
        let area = TurnedRect::upright(centre, words.style.width(&words.text), LINE_HEIGHT - 3.0);
        self.diagram.texts.push(Text { words, area, is_flush_left: false, group: None });
    }

    fn add_bar(&mut self, id: OperationId, is_witness: bool) {
        let operation = &self.history.operations[id];
        let y = line_of(operation.client);
        let [from, to] = self.extents[id].map(|x| Point::new(x, y));
        let style = if is_witness { TextStyle::Alarm } else { TextStyle::Label };
        self.write(
            style.of(operation.label()),
            from.towards(to, 0.5) - Point::new(0.0, POINT + LINE_HEIGHT / 2.0),
        );
        let class = if is_witness { "diagram-operation is-wrong" } else { "diagram-operation" };
        let tick = |at: Point| path(&[at - Point::new(0.0, TICK), at + Point::new(0.0, TICK)], false);
        let marks = &mut self.diagram.marks;
        if operation.bar.is_none() {
            marks.push(draw::disc("diagram-dot", from.towards(to, 0.5), 3.0));
        } else if operation.is_unfinished() {
            let class_of_rest =
                if is_witness { "diagram-operation is-wrong is-open" } else { "diagram-operation is-open" };
            marks
                .extend([draw::line(class, tick(from)), draw::line(class_of_rest, path(&[from, to], false))]);
        } else {
            marks.push(draw::line(class, [tick(from), path(&[from, to], false), tick(to)].concat()));
        }
    }

    /// Numbers the operations of an order. On bars, the numbers also go from left to right.
    fn add_points(&mut self, order: &[OperationId]) {
        let extents = Vec::from_iter(order.iter().map(|id| self.extents[*id]));
        let places = if self.history.has_bars() {
            ascending(&extents)
        } else {
            extents.iter().map(|[from, to]| from.midpoint(*to)).collect()
        };
        for ((id, x), number) in order.iter().zip(places).zip(1..) {
            let at = Point::new(x, line_of(self.history.operations[*id].client));
            self.diagram.marks.extend(draw::numbered("diagram-point", at, POINT, number));
        }
    }
}

/// A place in each extent, such that the places ascend. They keep as far from the ends and from each other as all can.
fn ascending(extents: &[[f64; 2]]) -> Vec<f64> {
    let with_margin = |margin: f64| {
        let after = |last: &mut f64, [from, _]: &[f64; 2]| {
            *last = last.max(*from) + margin;
            Some(*last)
        };
        let before = |next: &mut f64, [_, to]: &[f64; 2]| {
            *next = next.min(*to) - margin;
            Some(*next)
        };
        let latest = Vec::from_iter(extents.iter().rev().scan(f64::MAX, before));
        Vec::from_iter(extents.iter().scan(0.0, after).zip(latest.into_iter().rev()))
    };
    let mut all = [POINT + 4.0, POINT, POINT / 2.0, 1.0].into_iter().map(with_margin);
    let ranges = all.find(|ranges| ranges.iter().all(|(earliest, latest)| earliest <= latest));
    ranges
        .unwrap_or_else(|| with_margin(0.0))
        .into_iter()
        .map(|(earliest, latest)| earliest.midpoint(latest))
        .collect()
}

fn legend(history: &TypedHistory, shown: Option<&Finding>) -> Option<Remark> {
    let mut sentences =
        Vec::from_iter(history.initial.iter().map(|value| say!("Every key starts as {value}.", value)));
    if history.operations.iter().any(|operation| operation.bar.is_none()) {
        sentences.push(say!("The rows have no times, so only the order within each counts.").to_owned());
    }
    sentences.extend(shown.filter(|finding| !finding.operations.is_empty()).map(|finding| {
        match (finding.holds, finding.model) {
            (Some(true), Model::Linearizable) => {
                say!("The numbers mark points at which the operations can take effect.")
            }
            (Some(true), _) => say!("The numbers give an order that explains the history."),
            _ => say!("The operations in bold contradict each other."),
        }
        .to_owned()
    }));
    (!sentences.is_empty()).then(|| TextStyle::Note.of(sentences.join(" ")))
}

/// A line for each operation, with its columns.
fn description(history: &TypedHistory) -> String {
    let line = |operation: &Operation| {
        let what = format!("{}: {}", history.clients[operation.client], operation.label());
        match operation.bar.map(|bar| (bar.from, bar.to)) {
            Some((from, Some(to))) => say!("{what}, from column {from} to {to}", what, from, to),
            Some((from, None)) => say!("{what}, from column {from}, without an end", what, from),
            None => what,
        }
    };
    Vec::from_iter(history.operations.iter().map(line)).join("\n")
}
