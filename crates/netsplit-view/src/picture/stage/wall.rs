//! Wall labels. On the page these are buttons.

use netsplit_words::say;

use crate::geometry::Point;
use crate::stage::words_place::WordsPlace;

use super::super::Role;
use super::super::markup::{Anchor, Markup, Tag, rect, text};
use super::DrawContext;
use crate::svg::measure::{self, Weight};

/// Draws a label beside each wall.
pub(super) fn labels(markup: &mut Markup, ground: &DrawContext, place: &mut WordsPlace<'_>) {
    const SIZE: f64 = 13.0;
    const HEIGHT: f64 = 30.0;
    let theme = ground.theme;
    for wall in &ground.content.picture.walls {
        let words = if wall.stale { say!("cut: {wall}", wall = wall.name) } else { wall.label.clone() };
        let width = measure::width(&words, SIZE, Weight::Plain) + 28.0;
        let corner = place.label(&wall.label_anchors(&ground.board), width, HEIGHT);
        markup.group(Tag::new("g").at(corner), |markup| {
            let pill = rect(Point::default(), width, HEIGHT).num("rx", HEIGHT / 2.0);
            markup.leaf(pill.fill(theme.colour(Role::Panel)).stroke(theme.colour(Role::Wall), 1.0));
            let at = Point::new(width / 2.0, HEIGHT / 2.0 + 4.6);
            let line = text(at, Anchor::Middle).font(SIZE, Weight::Plain);
            markup.words(line.fill(theme.colour(Role::Ink)), &words);
        });
    }
}
