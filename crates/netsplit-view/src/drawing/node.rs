//! Draws a server: its role outline, name, badge, letter, timer and faults.

use std::f64::consts::TAU;

use netsplit_sim::run::Status;
use netsplit_words::say;

use crate::geometry::Point;
use crate::stage::layout::Sizes;
use crate::stage::node_picture::{NodeFacts, NodePicture, has_small_name};
use crate::svg::outline::{self, BODY};
use crate::svg::path_data as svg;

use super::{Content, Element, value};
use crate::svg::element::element;

/// The class for the server's status.
pub const fn state(status: Status) -> Option<&'static str> {
    match status {
        Status::Up => None,
        Status::Paused => Some("is-paused"),
        Status::Crashed => Some("is-crashed"),
    }
}

/// The server's outline and name.
pub fn outline_and_name(picture: &NodePicture, facts: &NodeFacts, sizes: &Sizes) -> Vec<Content> {
    // The scale is written as an integer number of thousandths.
    let scale = ((sizes.node / BODY * 1_000.0).round() as i64).to_string();
    let body = element!(
        "path",
        "class" = [Some("node-body"), facts.value.as_ref().map(|_| "has-tile")],
        "d" = outline::of(picture.role.shape),
        "transform" = ["scale(", &scale, "e-3)"].concat(),
    );
    let (y, small) = if facts.value.is_some() {
        (value::name_baseline(sizes.node), Some("is-minor"))
    } else {
        let y = line_baseline(0, captions(picture, facts, sizes).count(), sizes);
        (y, has_small_name(&picture.name, sizes.node).then_some("is-small"))
    };
    let name = element!("text", "class" = [Some("node-name"), small], "y" = y);
    vec![body.into(), name.words(picture.name.clone()).into()]
}

/// The baseline that centers a name in its outline.
pub(super) fn baseline(sizes: &Sizes) -> f64 {
    if sizes.is_tight() { 3.5 } else { 4.5 }
}

/// The lines below a server's name: its role, and its term or value.
fn captions<'a>(
    picture: &'a NodePicture,
    facts: &'a NodeFacts,
    sizes: &Sizes,
) -> impl Iterator<Item = &'a str> {
    [facts.role_word(picture, sizes.node), facts.caption(picture, sizes.node)].into_iter().flatten()
}

/// The baseline of the name (line 0) or of one of the captions, which are centred together.
fn line_baseline(line: usize, captions: usize, sizes: &Sizes) -> f64 {
    let height = (sizes.node * 0.38).clamp(12.5, 16.0);
    // The last line is the widest, so the block stands a little high.
    baseline(sizes) + (line as f64 - captions as f64 * 0.55) * height
}

/// Everything around the outline except the stored data. `left` is the fraction remaining on the server's
/// timer; `door` is whether a wall has a door for the server.
pub fn surroundings(
    picture: &NodePicture,
    facts: &NodeFacts,
    sizes: &Sizes,
    left: f64,
    door: bool,
) -> Vec<Content> {
    // Signs do not shrink with the outline, and must stay clear of the name.
    let reach = (sizes.node * 0.98).max(if sizes.is_tight() { 0.0 } else { 14.0 });
    let scale = if sizes.is_tight() { " scale(.6)" } else { "" };
    let at = |x: f64, y: f64| svg::translate(Point::new(x * reach, y * reach)) + scale;
    let has_letter = !sizes.is_tight() && facts.has_letter(picture, sizes.node);
    vec![
        picture.timer.map(|_| timer(picture, sizes.arc, left)).into(),
        badges(picture, facts, sizes),
        has_letter.then(|| letter(picture.role.letter, sizes.node, at(0.9, -0.98))).into(),
        status(picture.status, at(-0.9, -0.98)).into(),
        picture.clock.clone().map(|clock| sign(None, at(0.92, 0.92), clock, "M0-5V0L3.5 2")).into(),
        door.then(|| {
            let words = say!("a door in the wall: the links of this node are not cut");
            sign(Some("is-door"), at(-0.92, 0.92), words.to_owned(), "M-3 5V-5H3V5M1 0H1.1")
        })
        .into(),
    ]
}

/// The dash pattern for a timer's arc: a stroke for the remaining fraction, then a gap of the full circumference.
pub fn arc(radius: f64, left: f64) -> String {
    let whole = TAU * radius;
    [&svg::num(left * whole), " ", &svg::num(whole)].concat()
}

fn timer(picture: &NodePicture, radius: f64, left: f64) -> Box<Element> {
    element!(
        "circle",
        "class" = "node-arc",
        "data-arc" = picture.id.to_string(),
        "r" = radius,
        "transform" = "rotate(-90)",
        "stroke-dasharray" = arc(radius, left),
    )
}

fn badges(picture: &NodePicture, facts: &NodeFacts, sizes: &Sizes) -> Content {
    if let Some(held) = &facts.value {
        return value::value_and_role(held, facts.role_word(picture, sizes.node), sizes.node);
    }
    let (count, large) =
        (captions(picture, facts, sizes).count(), (sizes.node >= 40.0).then_some("is-large"));
    let line = |(line, words): (usize, &str)| {
        let y = line_baseline(line, count, sizes);
        element!("text", "class" = [Some("node-badge"), large], "y" = y, "aria-hidden" = "true")
            .words(words.to_owned())
            .into()
    };
    Content::List((1..).zip(captions(picture, facts, sizes)).map(line).collect())
}

/// The letter of a role on the stage, where a capital is a value. A small L would be read as 1.
pub const fn role_sign(letter: char) -> char {
    if letter == 'L' { letter } else { letter.to_ascii_lowercase() }
}

fn letter(letter: char, size: f64, transform: String) -> Box<Element> {
    let disc = element!("circle", "r" = (size * 0.31).clamp(7.5, 10.0));
    let words = element!("text", "y" = "4").words(role_sign(letter).to_string());
    element!("g", "class" = "node-letter", "transform" = transform).with(vec![disc.into(), words.into()])
}

fn status(status: Status, transform: String) -> Option<Box<Element>> {
    let (class, path) = match status {
        Status::Up => return None,
        Status::Paused => ("node-sign is-bars", "M-2.6-4V4M2.6-4V4"),
        Status::Crashed => ("node-sign is-cross", "M-3.6-3.6 3.6 3.6M3.6-3.6-3.6 3.6"),
    };
    let (disc, path) = (element!("circle", "r" = "9.5"), element!("path", "d" = path));
    Some(element!("g", "class" = class, "transform" = transform).with(vec![disc.into(), path.into()]))
}

/// A small disc that indicates something unusual about a server.
fn sign(kind: Option<&'static str>, transform: String, words: String, path: &'static str) -> Box<Element> {
    element!("g", "class" = [Some("node-sign"), kind], "transform" = transform).with(vec![
        element!("title").words(words).into(),
        element!("circle", "r" = "9").into(),
        element!("path", "d" = path).into(),
    ])
}
