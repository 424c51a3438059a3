//! The elements of a diagram. They use only what every viewer of SVG knows: no markers, patterns, clipping or halos.

use std::ops::Range;

use super::fitted::LEADING;
use super::layout::{Arrow, Diagram, FONT_SIZE, HEAD_HEIGHT, SUBSCRIPT_DROP, Span, SpanKind, Text};
use super::rect::TurnedRect;
use super::story::{Aspect, Cell, Ending, Fate, TextStyle};
use crate::geometry::Point;
use crate::svg::element::{Content, Element, element};
use crate::svg::path_data::{num, path};

/// The class of the element around a diagram.
pub const CLASS: &str = "diagram";
/// How far the baseline of a text is below its middle.
const BASELINE: f64 = FONT_SIZE * 0.35;
/// Half the width of a request's bar, and of a wall.
const BAR: f64 = 3.0;

/// The names, in a row of the [height of the head](HEAD_HEIGHT).
pub fn head(diagram: &Diagram) -> Vec<Content> {
    let scale = diagram.scale_of_names();
    let name = |lane: &super::layout::PlacedLane| {
        let at = Point::new(lane.x, HEAD_HEIGHT / 2.0 + 1.0);
        set_words(&lane.name, TextStyle::Strong, at, "middle", scale, None).into()
    };
    diagram.lanes.iter().map(name).collect()
}

/// All that is between two heights, from back to front. An arrow that crosses either is drawn whole.
pub fn body(diagram: &Diagram, heights: Range<f64>) -> Vec<Content> {
    let texts = || diagram.texts.iter().filter(|text| heights.contains(&text.area.centre.y));
    let rules = diagram.bands.iter().map(|[top, _]| *top).filter(|top| heights.contains(top));
    let rules = rules.map(|y| path(&[Point::new(0.0, y), Point::new(diagram.width, y)], false));
    let lanes = diagram.lanes.iter().map(|lane| upright(lane.x, heights.start, heights.end));
    let leaders = diagram.leaders.iter().filter(|[from, _]| heights.contains(&from.y));
    let is_inside = |arrow: &&Arrow| arrow.from.y < heights.end && arrow.to.y >= heights.start;
    let mut all = vec![line("diagram-rule", rules.collect()), line("diagram-lane", lanes.collect())];
    for span in diagram.spans.iter().filter(|span| span.top < heights.end && span.bottom > heights.start) {
        let (top, bottom) = (span.top.max(heights.start), span.bottom.min(heights.end));
        all.extend(lasting(&Span { top, bottom, ..*span }));
    }
    all.push(line("diagram-leader", leaders.map(|ends| path(ends, false)).collect()));
    let left = diagram.lanes.first().map_or(0.0, |lane| lane.x - 2.0 * BAR);
    all.extend(texts().filter(|text| text.area.bounds()[1].x > left).map(|text| ground(&text.area)));
    let cut = diagram
        .cut
        .iter()
        .filter(|[one, other]| one.y.min(other.y) < heights.end && one.y.max(other.y) >= heights.start);
    all.push(line("diagram-snapshot", cut.map(|ends| path(ends, false)).collect()));
    all.extend(diagram.arrows.iter().filter(is_inside).flat_map(arrow));
    let crashes = diagram.crashes.iter().filter(|at| heights.contains(&at.y));
    all.push(line("diagram-crash", crashes.map(|at| cross(*at, 5.0)).collect()));
    all.extend(diagram.marks.iter().cloned());
    for placed in &diagram.boxes {
        let cells = placed.cells.iter().filter(|(_, area)| heights.contains(&area.centre.y));
        all.extend(cells.map(|(it, area)| cell(it, area, placed.aspect == Aspect::Discarded)));
    }
    all.extend(texts().map(text));
    all
}

pub(crate) fn line(class: &'static str, data: String) -> Content {
    (!data.is_empty()).then(|| element!("path", "class" = class, "d" = data)).into()
}

pub(crate) fn disc(class: &'static str, at: Point, radius: f64) -> Content {
    element!("circle", "class" = class, "cx" = at.x, "cy" = at.y, "r" = radius).into()
}

/// A disc with a number in it.
pub(crate) fn numbered(class: &'static str, at: Point, radius: f64, number: usize) -> [Content; 2] {
    [disc(class, at, radius), words(&number.to_string(), TextStyle::Label, at, "middle").into()]
}

fn upright(x: f64, top: f64, bottom: f64) -> String {
    path(&[Point::new(x, top), Point::new(x, bottom)], false)
}

fn cross(at: Point, half: f64) -> String {
    let stroke = |down: f64| path(&[at - Point::new(half, down), at + Point::new(half, down)], false);
    stroke(half) + stroke(-half).as_str()
}

fn lasting(&Span { kind, x, top, bottom }: &Span) -> [Content; 2] {
    let bar = |class| {
        let corners = [(-BAR, top), (BAR, top), (BAR, bottom), (-BAR, bottom)];
        line(class, path(&corners.map(|(offset, y)| Point::new(x + offset, y)), true))
    };
    let along = |class| line(class, upright(x, top, bottom));
    match kind {
        SpanKind::Crashed => [bar("diagram-ground"), along("diagram-down")],
        SpanKind::Paused => [bar("diagram-ground"), along("diagram-paused")],
        SpanKind::Request(Ending::Answered) => [bar("diagram-bar"), Content::Nothing],
        SpanKind::Request(Ending::Wrong) => [bar("diagram-bar is-wrong"), Content::Nothing],
        SpanKind::Request(Ending::Unserved) => [bar("diagram-bar is-open"), Content::Nothing],
        SpanKind::Bar => [along("diagram-lasting"), Content::Nothing],
        SpanKind::Fence(_) => [along("diagram-fence"), Content::Nothing],
        SpanKind::Wall(_) => {
            let heights = (0..).map(|number| top + 2.0 * BAR * f64::from(number));
            let hatch = heights.take_while(|y| y + 2.0 * BAR <= bottom);
            let hatch =
                hatch.map(|y| path(&[Point::new(x + BAR, y), Point::new(x - BAR, y + 2.0 * BAR)], false));
            [bar("diagram-wall"), line("diagram-hatch", hatch.collect())]
        }
    }
}

fn arrow(arrow: &Arrow) -> [Content; 2] {
    let [first, last] = arrow.bends.unwrap_or([arrow.to, arrow.from]);
    let along = direction(last, arrow.to);
    let margin = |is_client| if is_client { BAR } else { 0.5 };
    let start = arrow.from + direction(arrow.from, first) * margin(arrow.id.link.from.is_client());
    if arrow.fate.is_lost() && arrow.fate != Fate::InFlight {
        return [
            line("diagram-arrow is-lost", path(&[start, arrow.to], false)),
            line("diagram-loss", cross(arrow.to, 3.2)),
        ];
    }
    let tip = arrow.to - along * (margin(arrow.id.link.to.is_client()) + 0.5);
    let (base, side) = (tip - along * 7.5, Point::new(-along.y, along.x) * 2.7);
    let (shaft, head) = match arrow.fate {
        Fate::InFlight => ("diagram-arrow is-lost", "diagram-head is-open"),
        _ => ("diagram-arrow", "diagram-head"),
    };
    let course = match arrow.bends {
        Some([first, second]) => rounded([start, first, second, base]),
        None => path(&[start, base], false),
    };
    [line(shaft, course), line(head, path(&[tip, base + side, base - side], true))]
}

fn direction(from: Point, to: Point) -> Point {
    (to - from) * (1.0 / from.distance(to).max(1.0))
}

/// A line with two round corners, which show that it goes on where it meets another.
fn rounded(corners: [Point; 4]) -> String {
    const RADIUS: f64 = 9.0;
    let radius = RADIUS.min(corners[1].distance(corners[2]) / 2.0);
    let point = |at: Point| [num(at.x), num(at.y)].join(" ");
    let mut data = path(&corners[..1], false);
    for three in corners.windows(3) {
        let [before, after] =
            [three[0], three[2]].map(|end| point(three[1] + direction(three[1], end) * radius));
        data.extend(["L", &before, "Q", &point(three[1]), " ", &after]);
    }
    data + "L" + point(corners[3]).as_str()
}

/// The transformation that turns an area's content about its centre, unless it is upright.
fn turn(area: &TurnedRect) -> Option<String> {
    let degrees = area.direction.y.atan2(area.direction.x).to_degrees();
    (area.direction.y != 0.0)
        .then(|| ["rotate(", &num(degrees), " ", &num(area.centre.x), " ", &num(area.centre.y), ")"].concat())
}

fn frame(area: &TurnedRect, class: Option<&'static str>, radius: Option<f64>) -> Content {
    let corner = area.centre - Point::new(area.width, area.height) * 0.5;
    element!(
        "rect",
        "class" = class,
        "x" = corner.x,
        "y" = corner.y,
        "width" = area.width,
        "height" = area.height,
        "rx" = radius,
        "transform" = turn(area)
    )
    .into()
}

/// Hides the lanes behind a text.
fn ground(area: &TurnedRect) -> Content {
    frame(area, Some("diagram-ground"), None)
}

fn words(words: &str, style: TextStyle, at: Point, anchor: &'static str) -> Box<Element> {
    set_words(words, style, at, anchor, 1.0, None)
}

fn set_words(
    words: &str,
    style: TextStyle,
    at: Point,
    anchor: &'static str,
    scale: f64,
    turn: Option<String>,
) -> Box<Element> {
    element!(
        "text",
        "class" = style.class(),
        "x" = at.x,
        "y" = at.y + BASELINE * scale,
        "font-size" = (scale < 0.99).then_some(FONT_SIZE * scale),
        "text-anchor" = anchor,
        "transform" = turn
    )
    .words(words.to_owned())
}

fn text(Text { words, area, is_flush_left, .. }: &Text) -> Content {
    let (shift, anchor) = if *is_flush_left { (area.width / 2.0, "start") } else { (0.0, "middle") };
    let scale = (area.width / words.style.width(&words.text)).min(1.0);
    set_words(&words.text, words.style, area.centre - Point::new(shift, 0.0), anchor, scale, turn(area))
        .into()
}

/// A subscript is a text of its own, because viewers disagree on how to centre a `tspan`. A discarded value has its
/// cross on a corner, where it hides no letter.
fn cell(cell: &Cell, area: &TurnedRect, is_discarded: bool) -> Content {
    let class = [
        Some("diagram-cell"),
        cell.colour,
        cell.is_open.then_some("is-open"),
        is_discarded.then_some("is-discarded"),
    ];
    let fitted = cell.fitted(area.width, area.width);
    let corner = area.centre + Point::new(area.width / 2.0 - 1.0, -area.height / 2.0);
    let mut parts = vec![frame(area, None, Some(3.0))];
    parts.extend(is_discarded.then(|| line("diagram-strike", cross(corner, 2.8))));
    let mut centre = area.centre - Point::new(0.0, fitted.extra_height() / 2.0);
    for (words, number) in fitted.lines.iter().zip(1..) {
        let subscript = cell.subscript.filter(|_| number == fitted.lines.len());
        let width = cell.width_around(fitted.scale * TextStyle::Strong.width(words));
        let joint = centre + Point::new(width / 2.0 - cell.subscript_width() - 3.0, -1.0);
        let (at, anchor) = if subscript.is_some() { (joint, "end") } else { (centre, "middle") };
        parts.push(set_words(words, TextStyle::Strong, at, anchor, fitted.scale, None).into());
        parts.extend(subscript.map(|epoch| {
            let y = joint.y + BASELINE + SUBSCRIPT_DROP;
            let text = element!("text", "class" = "diagram-subscript", "x" = joint.x + 1.5, "y" = y);
            text.words(epoch.to_string()).into()
        }));
        centre.y += LEADING;
    }
    element!("g", "class" = class).with(parts).into()
}
