//! Arranges the heading, rows of equally wide panels, and the legend.

use netsplit_words::say;

use super::canvas::{Canvas, Paragraph, TextStyle};
use super::grid::{Grid, SIGN};
use super::panels::Panel;
use super::table::{Cell, Sign};
use crate::geometry::Point;
use crate::picture::markup::Anchor;
use crate::svg::ink::Role;

const MARGIN: f64 = 12.0;
const GUTTER: f64 = 16.0;
const SPACE: f64 = 6.0;
const LEAST_PANEL: f64 = 140.0;
/// Panels grow, up to this width, so that a caption takes about `CAPTION_LINES` and an answer takes one.
const WIDEST_FOR_TEXT: f64 = 300.0;
const CAPTION_LINES: f64 = 6.0;
const LEGEND_LINE: f64 = 24.0;

/// The width below which a name or a value would be cut off.
pub(super) fn least_width(panels: &[Panel]) -> f64 {
    let tables = panels.iter().map(|panel| Grid::new(&panel.table).least_width());
    (tables.fold(LEAST_PANEL, f64::max) + 2.0 * MARGIN).ceil()
}

/// Draws everything, and returns the height.
pub(super) fn draw(canvas: &mut Canvas, head: &[Paragraph], panels: &[Panel], width: f64) -> f64 {
    let room = width - 2.0 * MARGIN;
    let needed = panels.iter().map(wanted_width).fold(LEAST_PANEL, f64::max);
    let fitting = (((room + GUTTER) / (needed + GUTTER)) as usize).max(1);
    // Five panels look better as three and two than as four and one.
    let count = panels.len().max(1);
    let across = count.div_ceil(count.div_ceil(fitting));
    let mut top = canvas.paragraphs(head, Point::new(MARGIN, MARGIN), room);
    for panels in panels.chunks(across) {
        top = row(canvas, panels, top + SPACE, (room + GUTTER) / across as f64) + SPACE;
    }
    (legend(canvas, panels, top, width - MARGIN) + SPACE).ceil()
}

fn wanted_width(panel: &Panel) -> f64 {
    let caption: f64 = panel.caption.iter().map(|it| TextStyle::Caption.width(&it.text)).sum();
    let notes = panel.notes.iter().map(|it| TextStyle::Note.width(&it.text));
    notes.fold(caption / CAPTION_LINES, f64::max).min(WIDEST_FOR_TEXT).max(Grid::new(&panel.table).width())
}

/// Draws panels side by side with their captions aligned, and returns the lower edge.
fn row(canvas: &mut Canvas, panels: &[Panel], top: f64, pitch: f64) -> f64 {
    let room = pitch - GUTTER;
    let placed = || panels.iter().enumerate().map(|(place, panel)| (MARGIN + pitch * place as f64, panel));
    let states = placed().map(|(x, panel)| {
        canvas.rule(Role::Line, Point::new(x, top), room, 1.0);
        let below = Grid::new(&panel.table).draw(canvas, Point::new(x, top + SPACE), room);
        canvas.paragraphs(&panel.notes, Point::new(x, below + SPACE / 2.0), room)
    });
    let below = states.fold(top, f64::max) + SPACE / 2.0;
    placed().map(|(x, it)| canvas.paragraphs(&it.caption, Point::new(x, below), room)).fold(below, f64::max)
}

/// Explains the signs that are used, and returns the lower edge.
fn legend(canvas: &mut Canvas, panels: &[Panel], top: f64, right: f64) -> f64 {
    const SAMPLE: f64 = 20.0;
    let mut next = Point::new(right, top - LEGEND_LINE / 2.0);
    let mut add = |canvas: &mut Canvas, indent: f64, words: &str| {
        let width = indent + TextStyle::Note.width(words);
        let at = if next.x + width > right { Point::new(MARGIN, next.y + LEGEND_LINE) } else { next };
        canvas.label(TextStyle::Note, words, at + Point::new(indent, 0.0), Anchor::Start);
        next = at + Point::new(width + GUTTER, 0.0);
        at
    };
    let rows = || panels.iter().flat_map(|panel| &panel.table.rows);
    for sign in Sign::ALL.into_iter().filter(|sign| rows().any(|row| row.signs.contains(sign))) {
        let at = add(canvas, SIGN, sign.name());
        canvas.sign(sign, at);
    }
    let entries = || rows().flat_map(|row| row.cells.iter().flatten()).filter(|cell| cell.epoch.is_some());
    for is_committed in [true, false].into_iter().filter(|it| entries().any(|cell| cell.is_committed == *it))
    {
        let sample = Cell { label: String::new(), epoch: Some(0), hue: 0, is_committed };
        let at = add(canvas, SAMPLE + SPACE, sample.state());
        canvas.cell(&sample, at, SAMPLE);
    }
    if let Some(epoch) = panels.iter().find_map(|it| it.table.epoch_name.as_ref()) {
        if entries().any(|cell| cell.epoch == Some(0) && cell.label == cell.hue.to_string()) {
            add(canvas, 0.0, &say!("number alone: the entry’s {epoch}", epoch));
        }
        if entries().any(|cell| cell.epoch > Some(0)) {
            add(canvas, 0.0, &say!("subscript: the entry’s {epoch}", epoch));
        }
    }
    next.y + LEGEND_LINE / 2.0
}
