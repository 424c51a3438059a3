//! Draws an in-flight message: its face, and a tail that points to where it came from.

use std::f64::consts::{FRAC_PI_4, TAU};

use crate::geometry::Point;
use crate::stage::faces::{Face, Ink, LEAST_WITH_LETTER, PILL_PALENESS, PILL_RIM, Shape};
use crate::stage::flights::{Dot, DotLook};
use crate::svg::path_data;

use super::super::Role;
use super::super::markup::{Anchor, Markup, Tag, circle, path, rect, text};
use super::DrawContext;
use crate::svg::measure::Weight;

pub(super) fn draw(markup: &mut Markup, ground: &DrawContext, dot: &Dot, face: &Face) {
    let (theme, radius) = (ground.theme, ground.sizes.dot);
    let (colour, ink) = match face.ink {
        Ink::Kind => (theme.tone(dot.tone), Role::on_message(dot.tone)),
        Ink::Value(tone) => (theme.tone(tone), Role::on_message(tone)),
        Ink::Refusal => (theme.colour(Role::BadText), Role::Stage),
        Ink::Lie => (theme.colour(Role::Ink), Role::Stage),
    };
    let dying = dot.look == DotLook::Dying;
    markup.group(Tag::new("g").at(ground.board.to_px(dot.at)).opacity(dot.fade), |markup| {
        if dot.count == 1 && dot.look != DotLook::Held && !face.shape.is_small() {
            let back = |reach: f64| direction(dot.heading) * -reach;
            let tail = path_data::path(&[back(radius), back(radius * 3.0)], false);
            markup.leaf(path(&tail).line(colour, 2.0).opacity(0.5));
        }
        let inside = Tag::new("g").opacity(if dying { 0.45 } else { face.shape.opacity() });
        let own = face.shape.radius(radius);
        markup.group(inside, |markup| match (&face.word, face.shape) {
            (Some(word), _) => pill(markup, ground, (word, face), colour, ink),
            (None, Shape::Speck) => markup.leaf(circle(own).fill(colour)),
            (None, Shape::Ring) => {
                markup.leaf(circle(own).fill(theme.colour(Role::Stage)).stroke(colour, PILL_RIM));
            }
            (None, Shape::Round | Shape::Tile) => disc(markup, ground, dot, colour, ink),
        });
        if dying {
            let reach = |turn: f64| direction(turn) * (own * 1.15).max(6.0);
            for turn in [FRAC_PI_4, 3.0 * FRAC_PI_4] {
                let stroke = path_data::path(&[reach(turn + TAU / 2.0), reach(turn)], false);
                markup.leaf(path(&stroke).line(theme.colour(Role::Wall), 2.5));
            }
        }
        if dot.count > 1 {
            let at = Point::new(radius * 2.1, -radius * 1.1 + radius * 0.38);
            let number = text(at, Anchor::Middle).font(radius * 1.08, Weight::Strong);
            markup.words(number.fill(theme.colour(Role::Ink)), &format!("×{}", dot.count));
        }
    });
}

/// A word in a pill, or a value on a tile.
fn pill(markup: &mut Markup, ground: &DrawContext, (word, face): (&str, &Face), colour: &str, ink: Role) {
    let (theme, disc) = (ground.theme, ground.sizes.dot);
    let is_pale = face.ink.is_pale();
    let shape = |inset: f64| {
        let half = Point::new(face.half_width(disc) - inset, face.shape.radius(disc) - inset);
        rect(half * -1.0, 2.0 * half.x, 2.0 * half.y).num("rx", face.shape.corner(disc) - inset)
    };
    markup.leaf(shape(0.0).fill(colour));
    if is_pale {
        markup.leaf(shape(PILL_RIM).fill(theme.colour(Role::Stage)).opacity(PILL_PALENESS));
    }
    let weight = if face.shape == Shape::Tile { Weight::Strong } else { Weight::Plain };
    let line = text(Point::new(0.0, 4.2), Anchor::Middle).font(12.0, weight);
    markup.words(line.fill(theme.colour(if is_pale { Role::Ink } else { ink })), word);
}

/// A filled disc for a message in flight, a ring for a duplicate, and two rings for a held message.
fn disc(markup: &mut Markup, ground: &DrawContext, dot: &Dot, colour: &str, on_disc: Role) {
    let (theme, radius) = (ground.theme, ground.sizes.dot);
    let hollow = matches!(dot.look, DotLook::Duplicate | DotLook::Held);
    if hollow {
        markup.leaf(circle(radius - 1.0).fill(theme.colour(Role::Stage)).stroke(colour, 2.2));
    } else {
        markup.leaf(circle(radius).fill(colour));
    }
    if dot.look == DotLook::Held {
        markup.leaf(circle(radius + 3.0).line(colour, 1.4));
    }
    if radius >= LEAST_WITH_LETTER {
        let letter = text(Point::new(0.0, radius * 0.38), Anchor::Middle).font(radius * 1.08, Weight::Strong);
        let ink = theme.colour(if hollow { Role::Ink } else { on_disc });
        markup.words(letter.fill(ink), dot.letter.encode_utf8(&mut [0; 4]));
    }
}

fn direction(turn: f64) -> Point {
    let (sin, cos) = turn.sin_cos();
    Point::new(cos, sin)
}
