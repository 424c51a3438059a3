//! Draws the logs of all servers as one table.

use netsplit_sim::id::NodeId;
use netsplit_sim::run::Status;
use netsplit_words::say;

use super::store::log_cell;
use super::{Content, Element};
use crate::geometry::Point;
use crate::stage::board::PADDING;
use crate::stage::logs::room::{LINE, MARGIN, NAME};
use crate::stage::logs::{Authority, Logs, Row, colour};
use crate::stage::words_place::Area;
use crate::svg::element::element;
use crate::svg::path_data::{self as svg, text_width};
use crate::tokens;

/// The width of a letter of a name.
const LETTER: f64 = 8.0;
const TALLEST_ROW: f64 = 32.0;

/// The table in its area. `cut_off` are the servers on a side of a wall that cannot make progress.
pub(crate) fn table(logs: &Logs, area: &Area, cut_off: &[NodeId], is_of_sequence: bool) -> Content {
    let count = logs.rows.len().max(1) as f64;
    let left = NAME + room_for_long_names(logs);
    let step = ((area.width - 2.0 * MARGIN - left) / logs.columns.len().max(1) as f64).min(36.0);
    let pitch = ((area.height - 2.0 * LINE - 2.0) / count).min(TALLEST_ROW);
    let (width, height) = (left + step * logs.columns.len() as f64, pitch * count);
    let corner = Point::new((area.width - width) / 2.0, (area.height - height) / 2.0);
    let x = |column: usize| left + step * column as f64;
    let index = |(column, index): (usize, &Option<u64>)| {
        // Long numbers would touch each other.
        let shown = index.filter(|index| *index < 1_000 || column % 2 == 0);
        let words = if index.is_none() {
            "…".to_owned()
        } else {
            shown.map(|it| it.to_string()).unwrap_or_default()
        };
        element!("text", "class" = "log-index", "x" = x(column) + step / 2.0, "y" = "-4").words(words).into()
    };
    let line = |(place, of): (usize, &Row)| {
        let class = [
            Some("log-row"),
            cut_off.contains(&of.node).then_some("is-cut-off"),
            (of.status == Status::Crashed).then_some("is-down"),
        ];
        let cells = of.entries.iter().enumerate().filter_map(|(column, entry)| {
            Some(log_cell(entry.as_ref()?, Point::new(x(column), 1.0), step, pitch - 2.0).into())
        });
        let band =
            element!("rect", "class" = "log-band", "x" = "-4", "width" = width + 6.0, "height" = pitch);
        element!("g", "class" = class, "transform" = svg::translate(Point::new(0.0, pitch * place as f64)))
            .with(vec![
                band.into(),
                sign(of, pitch).into(),
                name(of, pitch).into(),
                Content::List(cells.collect()),
            ])
            .into()
    };
    let conflict = logs.conflict.map(|column| {
        let ends = [Point::new(x(column), -3.0), Point::new(x(column), height + 2.0)];
        element!("path", "class" = "log-conflict", "d" = svg::path(&ends, false))
    });
    let stranded = logs.stranded().map(|column| {
        element!(
            "rect",
            "class" = "log-stranded",
            "x" = x(column),
            "width" = step,
            "height" = height,
            "rx" = "4"
        )
    });
    let content = vec![
        Content::List(logs.columns.iter().enumerate().map(index).collect()),
        Content::List(logs.rows.iter().enumerate().map(line).collect()),
        conflict.into(),
        stranded.into(),
        note(logs, Point::new(width / 2.0, height + LINE - 3.0), area.width, is_of_sequence).into(),
    ];
    // The ground hides a wall, which runs to the edges of the stage.
    let above = if area.corner.x > 0.0 { PADDING } else { 0.0 };
    let ground = element!(
        "rect",
        "class" = "log-ground",
        "y" = -above,
        "width" = area.width,
        "height" = area.height + above
    );
    // Each server's own label tells a screen reader about its log.
    element!("g", "class" = "log-table", "transform" = svg::translate(area.corner), "aria-hidden" = "true")
        .with(vec![ground.into(), element!("g", "transform" = svg::translate(corner)).with(content).into()])
        .into()
}

/// How much wider than an id the longest name is.
fn room_for_long_names(logs: &Logs) -> f64 {
    let longest = logs.rows.iter().map(|row| row.name.chars().count()).max().unwrap_or(0);
    if longest > 3 { (longest - 2) as f64 * LETTER } else { 0.0 }
}

fn name(row: &Row, pitch: f64) -> Box<Element> {
    let leads = (row.authority == Authority::Leader).then_some("is-leader");
    element!("text", "class" = [Some("log-server"), leads], "x" = "15", "y" = pitch / 2.0 + 4.5)
        .words(row.name.clone())
}

/// A leader's outline in small.
fn sign(row: &Row, pitch: f64) -> Option<Box<Element>> {
    let old = match row.authority {
        Authority::None => return None,
        Authority::Leader => None,
        Authority::OldLeader => Some("is-old"),
    };
    Some(element!(
        "path",
        "class" = [Some("log-sign"), row.epoch.and_then(colour), old],
        "d" = "M0-6.5 5.6-3.2V3.2L0 6.5-5.6 3.2V-3.2Z",
        "transform" = svg::translate(Point::new(5.0, pitch / 2.0)),
    ))
}

/// Explains the most unusual thing in the table.
fn note(logs: &Logs, at: Point, room: f64, is_of_sequence: bool) -> Option<Box<Element>> {
    let (words, class) = if logs.entries().any(|entry| entry.is_doomed) {
        (say!("Crossed out: will be discarded"), Some("is-bad"))
    } else if logs.conflict.is_some() {
        (say!("The logs differ after the line"), Some("is-bad"))
    } else if logs.stranded().is_some() {
        (say!("Framed: only on crashed servers"), Some("is-bad"))
    } else if is_of_sequence {
        (say!("Dashed: not committed"), None)
    } else {
        (say!("Dashed: not yet final"), None)
    };
    (text_width(words, tokens::NOTE) <= room)
        .then(|| element!("text", "class" = [Some("log-note"), class], "x" = at.x, "y" = at.y).words(words))
}
