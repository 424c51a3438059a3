//! One SVG that moves by itself. It uses SMIL, because content security policies forbid inline styles, and an image runs
//! no script. All its animations have the same duration, and without them it shows the end.

use std::ops::Range;

use super::cast::Cast;
use super::film::{Film, Flight};
use super::layout::Layout;
use super::pace::FADE;
use super::paint::Paint;
use super::shapes::{LAYERS, Layer};
use super::tokens::{route, up_to_wall};
use crate::picture::markup::{Markup, Tag};
use crate::svg::path_data;

type Shape = (Layer, Markup);
/// The shapes that are shown from a time on, in milliseconds.
pub(super) type Keyframe = (u32, Vec<Shape>);

/// How long all animations take, and whether they repeat.
#[derive(Clone, Copy)]
pub(super) struct Clock {
    pub(super) duration: u32,
    pub(super) is_loop: bool,
}

/// Writes shapes that stand still.
pub(super) fn still(markup: &mut Markup, shapes: &[(Layer, Markup)]) {
    for layer in LAYERS {
        shapes.iter().filter(|(own, _)| *own == layer).for_each(|(_, shape)| markup.append(shape.clone()));
    }
}

impl Clock {
    /// Writes each shape once, with the times at which it is shown.
    pub(super) fn shapes(self, markup: &mut Markup, keyframes: &[Keyframe]) {
        // Of the states of one instant, only the last is ever seen. The first state is there from before the start.
        let is_seen = |place: &usize| {
            *place == 0 || keyframes.get(place + 1).is_none_or(|next| next.0 > keyframes[*place].0)
        };
        let seen = Vec::from_iter((0..keyframes.len()).filter(is_seen).map(|place| &keyframes[place]));
        // Each shape, with the ranges of those states in which it is shown.
        let mut shapes: Vec<(&Shape, Vec<Range<usize>>)> = Vec::new();
        // Their positions, sorted by shape.
        let mut sorted: Vec<usize> = Vec::new();
        for (place, (_, own)) in seen.iter().enumerate() {
            for shape in own {
                let rank =
                    sorted.binary_search_by_key(&shape, |known| shapes[*known].0).unwrap_or_else(|rank| {
                        sorted.insert(rank, shapes.len());
                        shapes.push((shape, Vec::new()));
                        rank
                    });
                let known = sorted[rank];
                match shapes[known].1.last_mut() {
                    Some(last) if last.end >= place => last.end = place + 1,
                    _ => shapes[known].1.push(place..place + 1),
                }
            }
        }
        let times = Vec::from_iter(seen.iter().map(|(time, _)| *time));
        for layer in LAYERS {
            for ((_, shape), ranges) in shapes.iter().filter(|((own, _), _)| *own == layer) {
                self.fading(markup, shape, &times, ranges);
            }
        }
    }

    fn fading(self, markup: &mut Markup, shape: &Markup, times: &[u32], ranges: &[Range<usize>]) {
        if ranges[0] == (0..times.len()) {
            return markup.append(shape.clone());
        }
        let mut keys = vec![(0, if ranges[0].start == 0 { "1" } else { "0" })];
        let edges = ranges.iter().flat_map(|range| [(range.start, ["0", "1"]), (range.end, ["1", "0"])]);
        for (place, [from, to]) in edges.filter(|(place, _)| (1..times.len()).contains(place)) {
            keys.extend([(times[place], from), (times[place] + FADE, to)]);
        }
        let stays = ranges.last().is_some_and(|last| last.end == times.len());
        markup.group(Tag::new("g").opacity(f64::from(u8::from(stays))), |markup| {
            markup.append(shape.clone());
            markup.leaf(self.animation(Tag::new("animate").set("attributeName", "opacity"), "values", &keys));
        });
    }

    pub(super) fn flights(
        self,
        markup: &mut Markup,
        film: &Film,
        cast: &Cast,
        layout: &Layout,
        paint: Paint,
    ) {
        for Flight { link, token, period: [start, end], is_cut } in &film.flights {
            let Some(mut points) = route(cast, layout, *link) else { continue };
            // A message that a wall stops gets there earlier, and is seen to fade.
            let (mut arrival, mut gone) = (*end, end + FADE / 2);
            let earlier = &film.states[..film.states.partition_point(|(at, _)| at <= start)];
            if let Some((_, state)) = earlier.last().filter(|_| *is_cut) {
                points = up_to_wall(&points, layout, state);
                (arrival, gone) = (start.midpoint(*end), end + 2 * FADE);
            }
            let shown = (start + FADE / 2).min(arrival);
            let opacity = [(0, "0"), (*start, "0"), (shown, "1"), (*end, "1"), (gone, "0")];
            let way = Tag::new("animateMotion").set("path", &path_data::path(&points, false));
            let progress = [(0, "0"), (*start, "0"), (arrival, "1")];
            markup.group(Tag::new("g").opacity(0.0), |markup| {
                token.draw(paint, markup);
                markup.leaf(self.animation(
                    Tag::new("animate").set("attributeName", "opacity"),
                    "values",
                    &opacity,
                ));
                markup.leaf(self.animation(way.set("calcMode", "linear"), "keyPoints", &progress));
            });
        }
    }

    /// Gives an animation its values at some times. It keeps the last up to the end.
    fn animation(self, tag: Tag, attribute: &str, keys: &[(u32, &str)]) -> Tag {
        let mut latest = 0;
        let end = keys.last().map(|(_, value)| (self.duration, *value));
        let share = |(time, value): (u32, &str)| {
            // A fade may still go on when the next begins.
            latest = time.clamp(latest, self.duration);
            let parts = u64::from(latest) * 100_000 / u64::from(self.duration.max(1));
            let time = match parts {
                0 => "0".to_owned(),
                100_000 => "1".to_owned(),
                _ => format!("0.{parts:05}").trim_end_matches('0').to_owned(),
            };
            (time, value.to_owned())
        };
        let (times, values): (Vec<_>, Vec<_>) = keys.iter().copied().chain(end).map(share).unzip();
        let tag = tag.set(attribute, &values.join(";")).set("keyTimes", &times.join(";"));
        let tag = tag.set("dur", &format!("{}ms", self.duration));
        if self.is_loop { tag.set("repeatCount", "indefinite") } else { tag }
    }
}
