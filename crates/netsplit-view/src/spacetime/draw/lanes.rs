//! Draws lanes: a line for each participant, with its roles and, for a client, its operations.

use crate::geometry::Point;
use crate::spacetime::SpaceTime;
use crate::spacetime::lanes::{Lane, OperationBar, RoleSegment, Stroke};
use crate::stage::node_picture::{Answer, RolePicture};
use netsplit_sim::describe::Tone;

use super::labels::{Letters, Row};
use super::pen::{Dash, Pen};
use super::place::Place;
use crate::svg::ink::Role;

/// The opacity of a dimmed lane.
pub const DIM: f64 = 0.28;

/// The highlighted spans of a lane; the whole lane if nothing is dimmed.
pub type Lit = Vec<(f64, f64)>;

/// Draws all lanes. `lit` holds the highlighted spans of each.
pub fn draw(ink: &dyn Pen, picture: &SpaceTime, place: &Place, lit: &[Lit], letters: &mut Letters) {
    for (number, lane) in picture.lanes.iter().enumerate() {
        let y = place.y(number).round() + 0.5;
        let end = place.x(picture.horizon_x.clamp(0.0, 1_000.0));
        ink.line(ink.colour(Role::Line), 1.0, Dash::Dotted);
        ink.stroke(Point::new(end, y), Point::new(place.right(), y));
        ink.line(ink.colour(Role::Line), 1.5, Dash::Solid);
        ink.stroke(Point::new(place.plot.left, y), Point::new(end, y));
        segments(ink, lane, place, y, lit.get(number));
        operations(ink, lane, place, (y, end), lit.get(number));
    }
    for (number, lane) in picture.lanes.iter().enumerate() {
        names(ink, lane, place, lit.get(number), (place.y(number), letters));
    }
}

fn segments(ink: &dyn Pen, lane: &Lane, place: &Place, y: f64, lit: Option<&Lit>) {
    for segment in &lane.roles {
        let (from, to) = (place.x(segment.from_x), place.x(segment.to_x));
        let Some(lit) = lit else {
            line(ink, segment, (from, to), y);
            continue;
        };
        ink.alpha(DIM);
        line(ink, segment, (from, to), y);
        ink.alpha(1.0);
        for (start, end) in lit {
            if start.max(from) < end.min(to) {
                line(ink, segment, (start.max(from), end.min(to)), y);
            }
        }
    }
}

fn line(ink: &dyn Pen, segment: &RoleSegment, (from, to): (f64, f64), y: f64) {
    let colour = ink.tone(segment.role.tone);
    match segment.stroke {
        Stroke::Thin => ink.line(ink.colour(Role::Link), 1.5, Dash::Solid),
        Stroke::Thick => ink.line(colour, 5.0, Dash::Solid),
        Stroke::Dashed => ink.line(colour, 4.0, Dash::Long),
    }
    ink.stroke(Point::new(from, y), Point::new(to, y));
}

/// Draws the letter of each role that starts in the window, and of each prominent role that started before it.
fn names(ink: &dyn Pen, lane: &Lane, place: &Place, lit: Option<&Lit>, (y, letters): (f64, &mut Letters)) {
    const LEAST: f64 = 12.0;
    ink.font(true, 0.8);
    for segment in &lane.roles {
        let (from, to) = (place.x(segment.from_x), place.x(segment.to_x));
        let stands_out = segment.stroke != Stroke::Thin;
        // The letter of a role that started earlier goes beside the lane, clear of its events.
        let at = Point::new(if segment.from_x > 0.0 { from } else { from - 4.0 }, y);
        if to - from < LEAST || !(stands_out || segment.from_x > 0.0) || !letters.take(at) {
            continue;
        }
        let is_lit = lit.is_none_or(|lit| lit.iter().any(|(start, end)| *start <= from && from <= *end));
        ink.alpha(if is_lit { 1.0 } else { DIM });
        name(ink, &segment.role, at);
    }
    ink.alpha(1.0);
}

/// A role's letter on a disc.
fn name(ink: &dyn Pen, role: &RolePicture, at: Point) {
    const RADIUS: f64 = 6.5;
    ink.begin();
    ink.circle(at, RADIUS);
    ink.fill(ink.colour(Role::Panel));
    ink.line(ink.tone(role.tone), 1.5, Dash::Solid);
    ink.trace();
    ink.centred(ink.colour(Role::Ink), role.letter.encode_utf8(&mut [0; 4]), Point::new(at.x, at.y + 0.5));
}

/// Draws a client's operations, each from invocation to response, with the response above it.
fn operations(ink: &dyn Pen, lane: &Lane, place: &Place, (y, end): (f64, f64), lit: Option<&Lit>) {
    let mut row = Row::default();
    ink.font(false, 0.92);
    for bar in &lane.operations {
        let from = place.x(bar.from_x.max(0.0));
        let to = place.x(bar.to_x.min(1_000.0)).max(from + 2.0);
        let is_lit = lit.is_none_or(|lit| lit.iter().any(|(start, end)| *start <= to && from <= *end));
        ink.alpha(if is_lit { 1.0 } else { DIM });
        ink.line(ink.tone(Tone::Client), 4.0, dash(bar));
        ink.stroke(Point::new(from, y), Point::new(to, y));
        let width = ink.width(&bar.label);
        // Labels must not extend past the diagram's horizon.
        let words = from.min(end - width - 4.0).max(place.plot.left);
        if row.take(words, width) {
            ink.text(ink.colour(Role::Soft), &bar.label, Point::new(words, y - 8.5));
        }
    }
    ink.alpha(1.0);
}

/// Solid for a completed operation; dashed for one that has no response or was rejected.
const fn dash(bar: &OperationBar) -> Dash {
    match bar.answer {
        Answer::Done | Answer::Idle => Dash::Solid,
        Answer::Pending | Answer::Refused | Answer::Unknown => Dash::Dashed,
    }
}
