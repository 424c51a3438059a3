//! What a message looks like: a tile with the value that it carries, a word, a speck, or else a disc with a letter.
//!
//! That depends on the message and on the stage, but not on where the message is, so it looks the same all the way.

use std::cell::LazyCell;

use netsplit_scenarios::edit::code::is_script;
use netsplit_sim::describe::Tone;
use netsplit_sim::describe::display::MessageLabel;
use netsplit_sim::id::{MessageId, NodeId};
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::flights::{Dot, DotLook, FlightPath, dot_at};
use crate::geometry::Point;
use crate::stage::held_values::ValueColours;
use crate::stage::layout::Sizes;
use crate::stage::logs::tone_of_entry;
use crate::stage::scene::Scene;
use crate::svg::path_data::text_width;
use crate::tokens;

/// With more messages than this, words would hide the stage.
const MOST_WORDS: usize = 30;
/// A smaller disc has no room for a letter, nor its stage for a word.
pub const LEAST_WITH_LETTER: f64 = 6.0;
/// The width of the rim of a pale pill, in pixels.
pub const PILL_RIM: f64 = 1.5;
/// How much of the stage's colour covers its inside.
pub const PILL_PALENESS: f64 = 0.7;
/// The radius of the corners of a tile, in pixels.
const TILE_CORNER: f64 = 4.0;
/// The most characters of a value on a tile.
const TILE: usize = 3;
/// The most characters of a word on a small stage.
const BRIEF: usize = 7;
/// The least width of a stage on which small servers are far enough apart for whole words.
const WIDE: f64 = 700.0;
/// How many places a message tries on each side of its link.
const LANES: u8 = 3;

/// The look of one [`Dot`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Face {
    /// What is written in place of its letter.
    pub word: Option<String>,
    /// Its outline.
    pub shape: Shape,
    /// Its colour.
    pub ink: Ink,
}

/// The outline of a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Shape {
    /// A disc around its letter, or a pill around its word.
    #[default]
    Round,
    /// Its word is a value, which looks as it does in a log.
    Tile,
    /// An acknowledgement is small and hollow.
    Ring,
    /// A heartbeat or a probe is small and faint.
    Speck,
}

impl Shape {
    /// Its radius on a stage whose discs have this one.
    pub fn radius(self, disc: f64) -> f64 {
        match self {
            Self::Round => disc,
            Self::Tile => disc + 1.0,
            Self::Ring => (disc * 0.45).max(3.0),
            Self::Speck => (disc * 0.35).max(2.5),
        }
    }

    /// The radius of the corners around a word.
    pub fn corner(self, disc: f64) -> f64 {
        if self == Self::Tile { TILE_CORNER } else { disc }
    }

    /// How opaque it is while it is in flight.
    pub fn opacity(self) -> f64 {
        if self == Self::Speck { 0.45 } else { 1.0 }
    }

    /// Whether it has neither a letter, a word nor a tail.
    pub const fn is_small(self) -> bool {
        matches!(self, Self::Ring | Self::Speck)
    }
}

/// Where the colour of a message comes from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Ink {
    /// Its kind.
    #[default]
    Kind,
    /// The value that it carries, in the colour that it has in a replica or a log.
    Value(Tone),
    /// It refuses something.
    Refusal,
    /// A Byzantine sender has made it up or altered it.
    Lie,
}

impl Ink {
    /// Whether a word stands on a pale ground. Small letters are hard to read on the colour of a kind or a value.
    pub const fn is_pale(self) -> bool {
        matches!(self, Self::Kind | Self::Value(_))
    }
}

impl Face {
    fn of(dot: &Dot, run: &dyn Run, label: &MessageLabel, room: Room) -> Self {
        let ink = match label {
            _ if run.state_facts().is_lie(dot.id) => Ink::Lie,
            MessageLabel::No => Ink::Refusal,
            _ => Ink::Kind,
        };
        // Duplicates and held messages are told by their rings.
        if dot.count > 1 || !matches!(dot.look, DotLook::Plain | DotLook::Dying) {
            return Self { ink, ..Self::default() };
        }
        let shape = if ink == Ink::Lie { Shape::Round } else { shape(run, label, room) };
        let kind = run
            .about()
            .messages
            .get(usize::from(dot.kind))
            .filter(|_| shape == Shape::Round && ink != Ink::Lie);
        Self { word: word(kind.map(|kind| kind.short), label, room), shape, ink }
    }

    /// Half its width on a stage whose discs have this radius, in pixels.
    pub fn half_width(&self, disc: f64) -> f64 {
        let padding = if self.shape == Shape::Tile { 4.0 } else { 6.0 };
        let of_word = self.word.as_ref().map_or(0.0, |word| text_width(word, tokens::NOTE) / 2.0 + padding);
        of_word.max(self.shape.radius(disc))
    }

    /// How much wider than a disc it is on each side, in pixels.
    fn reach(&self, disc: f64) -> f64 {
        (self.half_width(disc) - disc).max(0.0)
    }
}

fn shape(run: &dyn Run, label: &MessageLabel, room: Room) -> Shape {
    match label {
        MessageLabel::Background => Shape::Speck,
        MessageLabel::Acknowledgement => Shape::Ring,
        // The number in a script's message means nothing without the name of the message.
        MessageLabel::Carries(..) if room == Room::Letter || is_script(run) => Shape::Round,
        MessageLabel::Carries(value, _) if value.chars().count() <= TILE && !run.facts().has_phases() => {
            Shape::Tile
        }
        _ => Shape::Round,
    }
}

/// How much a message may say on a stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Room {
    Letter,
    /// Only what it carries.
    Brief,
    /// Its kind too.
    Full,
}

impl Room {
    fn of(run: &dyn Run, scene: &Scene, messages: usize) -> Self {
        let (layout, sizes) = (&scene.layout, scene.layout.sizes(scene.size));
        // A figure or a ring makes the servers smaller, but leaves a wide stage wide.
        let has_long_links = sizes.node >= 32.0 || layout.plan().is_some() && scene.size.width >= WIDE;
        if is_crowded(run, messages) || sizes.dot < LEAST_WITH_LETTER {
            Self::Letter
        } else if has_long_links && run.topology().servers <= 7 && layout.regions().is_none() {
            Self::Full
        } else {
            Self::Brief
        }
    }
}

fn is_crowded(run: &dyn Run, messages: usize) -> bool {
    messages > MOST_WORDS || !run.extension().load.is_empty()
}

/// The kinds of the messages in flight that do not say what they are, so that a legend has to.
pub fn unnamed_kinds(run: &dyn Run, scene: &Scene) -> Vec<u8> {
    let mut flights = Vec::new();
    run.flights(&mut flights);
    if !is_crowded(run, flights.len()) {
        let room = Room::of(run, scene, flights.len());
        flights.retain(|flight| {
            let label = run.display().message_label(flight.id);
            room != Room::Full && shape(run, &label, room) == Shape::Round
        });
    }
    flights.iter().map(|flight| flight.kind).collect()
}

fn word(kind: Option<&str>, label: &MessageLabel, room: Room) -> Option<String> {
    let kind = kind.filter(|_| room == Room::Full);
    match (label, kind) {
        _ if room == Room::Letter => None,
        (MessageLabel::Background | MessageLabel::Acknowledgement, _) => None,
        (MessageLabel::Kind, kind) => kind.map(str::to_owned),
        (MessageLabel::Carries(value, _), Some(kind)) => Some(format!("{kind} {value}")),
        (MessageLabel::Content(value), Some(_)) => Some(value.clone()),
        (MessageLabel::Carries(value, _) | MessageLabel::Content(value), None) => {
            (value.chars().count() <= BRIEF).then(|| value.clone())
        }
        (MessageLabel::Yes, kind) => Some(["✓ ", kind.unwrap_or(say!("yes"))].concat()),
        (MessageLabel::No, _) => Some(["✗ ", say!("no")].concat()),
    }
}

/// Returns the face of each dot, and moves the dots so that no word covers the nodes at the ends of its link.
pub fn arrange(run: &dyn Run, scene: &Scene, dots: &mut [Dot]) -> Vec<Face> {
    let (sizes, room) = (scene.layout.sizes(scene.size), Room::of(run, scene, dots.len()));
    let is_crowded = is_crowded(run, dots.len());
    let colours = LazyCell::new(|| ValueColours::of_single_key(run));
    let arranged = |dot: &mut Dot| {
        // Finding a message takes time in proportion to their number.
        let label = if is_crowded { MessageLabel::Kind } else { run.display().message_label(dot.id) };
        let mut face = Face::of(dot, run, &label, room);
        if let (Shape::Tile, MessageLabel::Carries(_, value)) = (face.shape, &label) {
            face.ink = value
                .and_then(|it| colours.tone(it))
                .or_else(|| tone_of_entry(run, dot.id))
                .map_or(face.ink, Ink::Value);
        }
        if face.word.is_some() {
            keep_off_nodes(dot, face.reach(sizes.dot), scene, sizes);
        }
        face
    };
    dots.iter_mut().map(arranged).collect()
}

/// Shortens the way at both ends by what the word adds to the disc in its direction.
fn keep_off_nodes(dot: &mut Dot, reach: f64, scene: &Scene, sizes: Sizes) {
    let way = FlightPath::new(scene, sizes, dot.id.link);
    let [start, end] = [0.0, 1.0].map(|progress| scene.size.to_px(way.at(way.along(progress))));
    let margin = (reach * dot.heading.cos().abs() / start.distance(end).max(1.0)).min(0.35);
    let progress = way.progress(way.nearest(scene, dot.at));
    dot.at = way.at(way.along(margin + (1.0 - 2.0 * margin) * progress));
}

/// Moves each message that covers an earlier one to the side of its link. Moving ones would jump, so this is for a
/// still picture.
pub fn fan_out(scene: &Scene, dots: &mut [Dot], faces: &[Face]) {
    if dots.len() > MOST_WORDS {
        return;
    }
    let sizes = scene.layout.sizes(scene.size);
    let place_of = |id| scene.size.to_px(scene.layout.at(id));
    let body = |id: NodeId| {
        let radius = if id.is_client() { sizes.client } else { sizes.node };
        // A message that has just been sent touches its sender.
        Capsule { centre: place_of(id), reach: 0.0, radius: radius - 2.0 }
    };
    let nodes = Vec::from_iter(scene.layout.topology().everyone().map(body));
    let mut placed: Vec<Capsule> = Vec::new();
    for (dot, face) in dots.iter_mut().zip(faces).filter(|(dot, _)| dot.fade > 0.0) {
        let own =
            Capsule { centre: scene.size.to_px(dot.at), reach: face.reach(sizes.dot), radius: sizes.dot };
        let (sin, cos) = dot.heading.sin_cos();
        let moved = |by: Point| Capsule { centre: own.centre + by * (2.0 * sizes.dot + 3.0), ..own };
        let others = (1..=LANES).map(f64::from).flat_map(|lane| {
            [Point::new(-sin, cos), Point::new(sin, -cos), Point::new(cos, sin)]
                .map(|side| moved(side * lane))
        });
        let is_free = |place: &Capsule| !placed.iter().any(|other| other.touches(place));
        let mut clear = others.filter(|place| !nodes.iter().any(|node| node.touches(place)));
        let place = Some(own).filter(is_free).or_else(|| clear.find(is_free)).unwrap_or(own);
        dot.at = scene.size.to_stage(place.centre);
        placed.push(place);
    }
}

/// The message at this pixel: the topmost that covers it, or else the nearest within reach of a finger.
pub fn message_at(scene: &Scene, dots: &[Dot], faces: &[Face], point: Point) -> Option<MessageId> {
    let radius = scene.layout.sizes(scene.size).dot;
    let pointer = Capsule { centre: point, reach: 0.0, radius: 0.0 };
    let covering = dots.iter().zip(faces).rfind(|(dot, face)| {
        dot.fade > 0.0
            && Capsule { centre: scene.size.to_px(dot.at), reach: face.reach(radius), radius }
                .touches(&pointer)
    });
    covering.map(|(dot, _)| dot.id).or_else(|| dot_at(dots, point, scene.size, radius))
}

/// The points within `radius` of a horizontal line, which extends by `reach` to each side of its centre.
#[derive(Clone, Copy)]
struct Capsule {
    centre: Point,
    reach: f64,
    radius: f64,
}

impl Capsule {
    fn touches(&self, other: &Self) -> bool {
        let offset = self.centre - other.centre;
        let across = (offset.x.abs() - self.reach - other.reach).max(0.0);
        across.hypot(offset.y) < self.radius + other.radius
    }
}
