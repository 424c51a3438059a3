//! A state as a list of shapes. Motion needs no more than that: a shape that two states share stays, and others fade.

use netsplit_sim::id::{Link, NodeId};
use netsplit_words::say;

use super::buttons;
use super::cast::Cast;
use super::frame::{Control, Look};
use super::layout::{Area, BRACKET_ROW, Layout, NAME, RESULT, SMALL, strong_width, within};
use super::paint::{BAD, CARD, GOOD, GROUND, INK, LINE, Paint, SOFT, Type, WALL};
use super::state::{ClientResult, Ending, Responders, State};
use super::tokens::route;
use crate::geometry::Point;
use crate::picture::markup::{Markup, disc, path};
use crate::svg::path_data::{self, num};

const WALL_WIDTH: f64 = 11.0;

/// What is drawn above what, from the bottom.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Layer {
    Lines,
    Walls,
    Cards,
    Contents,
    Marks,
    Controls,
}

pub(super) const LAYERS: [Layer; 6] =
    [Layer::Lines, Layer::Walls, Layer::Cards, Layer::Contents, Layer::Marks, Layer::Controls];

/// The shapes of one state.
pub(super) struct Shapes<'a> {
    pub(super) cast: &'a Cast,
    pub(super) layout: &'a Layout,
    pub(super) paint: Paint,
    pub(super) all: Vec<(Layer, Markup)>,
}

impl<'a> Shapes<'a> {
    pub(super) fn of(cast: &'a Cast, layout: &'a Layout, paint: Paint, state: &State) -> Self {
        let mut shapes = Self { cast, layout, paint, all: Vec::new() };
        shapes.links(state);
        shapes.walls(state);
        shapes.cards(state);
        (0..cast.people.len()).for_each(|person| shapes.person(person, state));
        if cast.has_brackets {
            state.answered.iter().for_each(|responders| shapes.brackets(responders));
        }
        shapes
    }

    pub(super) fn add(&mut self, layer: Layer, draw: impl FnOnce(&mut Markup)) {
        let mut markup = Markup::default();
        draw(&mut markup);
        self.all.push((layer, markup));
    }

    /// With more than three servers, the arcs between them would be a tangle. They are drawn only where they are cut.
    fn links(&mut self, state: &State) {
        let (paint, count) = (self.paint, state.cards.len());
        for (left, right) in (0..count).flat_map(|left| (left + 1..count).map(move |right| (left, right))) {
            let link = Link::new(NodeId::server(left as u16), NodeId::server(right as u16));
            let cuts = [link, link.reversed()].map(|link| state.cuts.contains(&link));
            let is_cut_alone = cuts.contains(&true) && !(left..right).any(|gap| state.has_wall(gap));
            let is_drawn = right == left + 1 || count == 3 || is_cut_alone;
            let Some(points) = route(self.cast, self.layout, link).filter(|_| is_drawn) else { continue };
            let line = path(&path_data::path(&points, false)).line(&paint.colour(LINE), 1.5);
            let line = if cuts == [true; 2] { line.set("stroke-dasharray", "3 4") } else { line };
            self.add(Layer::Lines, |markup| markup.leaf(line));
            if is_cut_alone {
                let middle = points[(points.len() - 1) / 2].towards(points[points.len() / 2], 0.5);
                self.add(Layer::Marks, |markup| cut_link(paint, markup, middle, cuts));
            }
        }
    }

    fn walls(&mut self, state: &State) {
        let (paint, layout) = (self.paint, self.layout);
        let [top, bottom] = [if layout.handles.is_empty() { 12.0 } else { 30.0 }, layout.card_bottom() + 4.0];
        for (gap, &x) in layout.gaps.iter().enumerate() {
            if state.has_wall(gap) {
                let area = Area::new(x, top.midpoint(bottom), WALL_WIDTH, bottom - top);
                self.add(Layer::Walls, |markup| wall(paint, markup, area));
            } else if !layout.handles.is_empty() {
                let line = path(&path_data::path(&[Point::new(x, top), Point::new(x, bottom)], false));
                let line = line.line(&paint.colour(WALL), 1.5).set("stroke-dasharray", "3 5").opacity(0.6);
                self.add(Layer::Lines, |markup| markup.leaf(line));
            }
        }
    }

    fn person(&mut self, place: usize, state: &State) {
        let (paint, layout, person) = (self.paint, self.layout, &self.cast.people[place]);
        let x = layout.people[place];
        let link = Link::new(person.clients[0], NodeId::server(person.home as u16));
        let line = path_data::path(&route(self.cast, layout, link).unwrap_or_default(), false);
        self.add(Layer::Lines, |markup| markup.leaf(path(&line).line(&paint.colour(LINE), 1.5).round()));
        let [left, right] = layout.room_among(x, &layout.people);
        let edges =
            layout.handles.iter().flat_map(|it| [it.corner().x - 2.0, it.corner().x + it.width + 2.0]);
        let free = [
            edges.clone().filter(|edge| *edge < x).fold(left, f64::max),
            edges.filter(|edge| *edge > x).fold(right, f64::min),
        ];
        let room = free[1] - free[0];
        let width = strong_width(&person.name, NAME).min(room);
        self.add(Layer::Contents, |markup| {
            let name = |x, y| Area::new(x, y, room, NAME);
            let set = Type::strong(NAME, INK);
            if !layout.is_stacked {
                paint.label(markup, name(within(free, x, width), 14.0), &person.name, set);
                figurine(paint, markup, Point::new(x, buttons::BESIDE[1] - 2.0), 1.0);
            } else if width + 20.0 <= room {
                let x = within(free, x, width + 20.0);
                paint.label(markup, name(x + 9.0, 21.0), &person.name, set);
                figurine(paint, markup, Point::new(x - width / 2.0 - 1.0, 27.0), 0.6);
            } else {
                paint.label(markup, name(within(free, x, width), 21.0), &person.name, set);
            }
        });
        if let Some(result) = state.results.iter().rfind(|result| person.clients.contains(&result.client)) {
            self.result(result, x, [left, right]);
        }
    }

    /// Where words and value do not both fit, a write keeps its words, and a read its value.
    fn result(&mut self, result: &ClientResult, x: f64, room: [f64; 2]) {
        let (paint, y, most) = (self.paint, self.layout.results, room[1] - room[0]);
        let colour = match result.ending {
            Ending::Done | Ending::Read => GOOD,
            Ending::Waits => SOFT,
            _ => BAD,
        };
        let mut words = result.ending.words();
        let mut tile =
            result.tile.as_ref().map(|tile| (tile, (strong_width(&tile.label, SMALL) + 8.0).max(18.0)));
        let needed = |words: &str, tile: f64| {
            tile + if words.is_empty() { 6.0 } else { strong_width(words, SMALL) + 14.0 }
        };
        if tile.is_some_and(|(_, width)| needed(words, width) > most) {
            match result.ending {
                Ending::Read | Ending::Stale | Ending::Older | Ending::Inconsistent => words = "",
                _ => tile = None,
            }
        }
        let tile_width = tile.map_or(0.0, |(_, width)| width.min(most - 6.0));
        let width = needed(words, tile_width).min(most);
        let area = Area::new(within(room, x, width), y, width, RESULT);
        self.add(Layer::Marks, |markup| {
            markup.leaf(paint.framed(area, 7.0, [CARD, colour], 1.3));
            let left = area.corner().x + 3.0;
            if let Some((tile, _)) = tile {
                paint.tile(markup, Area::new(left + tile_width / 2.0, y, tile_width, 18.0), tile, SMALL);
            }
            let rest = width - tile_width - 6.0;
            let line = Area::new(left + tile_width + rest / 2.0, y, (rest - 2.0).max(0.0), RESULT);
            if !words.is_empty() {
                paint.label(markup, line, words, Type::strong(SMALL, colour));
            }
        });
    }

    /// A bracket below each server that has answered. Those of neighbours join, and the widest has the words.
    fn brackets(&mut self, responders: &Responders) {
        let (paint, layout) = (self.paint, self.layout);
        let y = layout.brackets + BRACKET_ROW * (f64::from(u8::from(responders.is_read)) + 0.5);
        let servers = Vec::from_iter(responders.servers.iter().copied());
        let edges = |run: &[NodeId]| {
            let [first, last] = [run[0], run[run.len() - 1]].map(|server| layout.card(server));
            [first.corner().x, last.corner().x + last.width]
        };
        let spans = Vec::from_iter(servers.chunk_by(|one, next| one.index() + 1 == next.index()).map(edges));
        let (Some([left, _]), Some([_, right])) = (spans.first(), spans.last()) else { return };
        let name = self.cast.person_of(responders.client).map(|person| &self.cast.people[person].name);
        let count = servers.len();
        let words = match (name.filter(|name| !name.is_empty()), responders.is_read) {
            (Some(name), true) => say!("{name} read from {count}", name, count),
            (Some(name), false) => say!("{name} wrote to {count}", name, count),
            (None, true) => say!("read from {count}", count),
            (None, false) => say!("written to {count}", count),
        };
        let width = strong_width(&words, SMALL) + 6.0;
        // Words that would hide their bracket stand beside it.
        let x = match right - left > width + 16.0 {
            true => left.midpoint(*right),
            false if left.midpoint(*right) > layout.width / 2.0 => left - width / 2.0 - 2.0,
            false => right + width / 2.0 + 2.0,
        };
        let area = Area::new(within([4.0, layout.width - 4.0], x, width), y, width, BRACKET_ROW - 4.0);
        let colour = if responders.is_read { INK } else { SOFT };
        let bracket =
            |[left, right]: &[f64; 2]| format!("M{} {}v6H{}v-6", num(*left), num(y - 6.0), num(*right));
        let brackets = path(&String::from_iter(spans.iter().map(bracket))).line(&paint.colour(colour), 1.5);
        self.add(Layer::Marks, |markup| {
            markup.leaf(brackets.round());
            markup.leaf(paint.block(area, 0.0, GROUND));
            paint.label(markup, area, &words, Type::strong(SMALL, colour));
        });
    }

    pub(super) fn controls(&mut self, controls: &[Control], switch_labels: &[String]) {
        let paint = self.paint;
        for (areas, label) in self.layout.switches.iter().zip(switch_labels) {
            let [first, last] = [areas.values[0], areas.values[areas.values.len() - 1]];
            let [left, right] = [first.corner().x, last.corner().x + last.width];
            let track = Area::new(left.midpoint(right), first.centre.y, right - left, first.height);
            self.add(Layer::Controls, |markup| {
                markup.leaf(paint.framed(track, first.height / 2.0, [CARD, INK], 1.2));
                if areas.label.width > 16.0 {
                    let line = Area { width: areas.label.width - 8.0, ..areas.label };
                    paint.label(markup, line, label, Type::plain(NAME, SOFT));
                }
            });
        }
        for control in controls {
            self.add(Layer::Controls, |markup| control.draw(paint, markup));
        }
    }
}

impl Control {
    fn draw(&self, paint: Paint, markup: &mut Markup) {
        let (area, radius) = (self.area, self.area.height / 2.0);
        let line = Area { width: area.width - 6.0, ..area };
        match self.look {
            Look::Button { is_first } => {
                markup.leaf(paint.framed(area, radius, [if is_first { INK } else { CARD }, INK], 1.2));
                paint.label(markup, line, &self.label, Type::strong(NAME, if is_first { CARD } else { INK }));
            }
            Look::Choice { is_chosen: true } => {
                markup.leaf(paint.block(area, radius, INK));
                paint.label(markup, line, &self.label, Type::strong(NAME, CARD));
            }
            Look::Choice { is_chosen: false } => {
                paint.label(markup, line, &self.label, Type::strong(NAME, INK));
            }
            Look::Wall { is_standing } => {
                markup.leaf(paint.framed(area, radius, [CARD, WALL], 1.5));
                let sign = |data| path(data).at(area.centre).line(&paint.colour(BAD), 1.8).round();
                match is_standing {
                    true => markup.leaf(sign("M-3.5-3.5l7 7m0-7l-7 7")),
                    false if area.width == area.height => markup.leaf(sign("M0-5v10m-4-4l4 4 4-4")),
                    false => paint.label(markup, line, &self.label, Type::strong(SMALL, BAD)),
                }
            }
        }
    }
}

/// A head and shoulders, which stand on a point.
fn figurine(paint: Paint, markup: &mut Markup, feet: Point, scale: f64) {
    let [radius, across] = [13.0 * scale, 26.0 * scale].map(num);
    let shoulders = format!(
        "M{} {}a{radius} {} 0 0 1 {across} 0z",
        num(feet.x - 13.0 * scale),
        num(feet.y),
        num(11.5 * scale)
    );
    markup.leaf(path(&shoulders).fill(&paint.colour(INK)));
    markup.leaf(disc(feet - Point::new(0.0, 20.0 * scale), 7.0 * scale).fill(&paint.colour(INK)));
}

/// The hatching is a path, because a pattern would need an id, which two figures of one document must not share.
fn wall(paint: Paint, markup: &mut Markup, area: Area) {
    const HATCH: f64 = 7.9;
    let (corner, colour) = (area.corner(), paint.colour(WALL));
    let stroke = |number: u32| {
        let from = corner + Point::new(1.0, area.width + HATCH * f64::from(number));
        path_data::path(&[from, from + Point::new(area.width - 2.0, 2.0 - area.width)], false)
    };
    let strokes = String::from_iter((0..=((area.height - area.width - 1.0) / HATCH) as u32).map(stroke));
    markup.leaf(paint.framed(area, 2.5, [CARD, WALL], 1.5));
    markup.leaf(path(&strokes).line(&colour, 2.4));
}

/// A piece of wall on one link. An arrow shows the direction that it still lets through.
fn cut_link(paint: Paint, markup: &mut Markup, at: Point, [rightwards, leftwards]: [bool; 2]) {
    wall(paint, markup, Area { centre: at, width: WALL_WIDTH - 2.0, height: 26.0 });
    if rightwards != leftwards {
        let arrow = path(if leftwards { "M-5-6l12 6-12 6z" } else { "M5-6l-12 6 12 6z" }).at(at);
        markup.leaf(arrow.fill(&paint.colour(WALL)).stroke(&paint.colour(CARD), 1.5));
    }
}
