//! Draws each message as a slanted arrow, ending in a dot if it arrived and in a cross if it was lost.

use std::collections::BTreeSet;

use crate::causality::cone::Influence;
use crate::geometry::Point;
use crate::spacetime::arrows::Arrow;
use crate::spacetime::course::End;
use netsplit_sim::describe::Tone;

use super::labels::Letters;
use super::pen::{Dash, Pen};
use super::place::Place;
use crate::svg::ink::Role;

/// The opacity of a dimmed arrow.
const DIM: f64 = 0.14;
/// With more arrows than this, letters are omitted because they would cover the lines.
const LETTERED: usize = 600;

const TONES: [Tone; 6] = [Tone::Plain, Tone::Info, Tone::Assent, Tone::Lead, Tone::Contend, Tone::Client];
const DASHES: [Dash; 4] = [Dash::Solid, Dash::Dashed, Dash::Dotted, Dash::Long];

/// Draws all arrows, with the dimmed ones underneath. `lies` gives each arrow's causal relation to the
/// selection. `blind` is set when showing what one participant knows: no participant knows that a message was
/// lost.
pub fn draw(
    ink: &dyn Pen,
    arrows: &[Arrow],
    place: &Place,
    lies: impl Fn(&Arrow) -> Option<Influence>,
    blind: bool,
    letters: &mut Letters,
) {
    let all: Vec<(&Arrow, Option<Influence>)> = arrows.iter().map(|arrow| (arrow, lies(arrow))).collect();
    for dim in [true, false] {
        ink.alpha(if dim { DIM } else { 1.0 });
        let shown: Vec<_> = all.iter().filter(|(_, lies)| (*lies == Some(Influence::Apart)) == dim).collect();
        for tone in TONES {
            for dash in DASHES {
                let alike =
                    shown.iter().filter(|(arrow, lies)| arrow.tone == tone && dash_of(arrow, *lies) == dash);
                lines(ink, alike.map(|(arrow, _)| *arrow), place, (tone, dash));
            }
            ends(ink, shown.iter().map(|(arrow, _)| *arrow).filter(|arrow| arrow.tone == tone), place, tone);
        }
        ink.alpha(if dim || blind { DIM } else { 1.0 });
        crosses(ink, shown.iter().map(|(arrow, _)| *arrow), place);
    }
    ink.alpha(1.0);
    if all.len() <= LETTERED {
        let lit = all.iter().filter(|(_, lies)| *lies != Some(Influence::Apart));
        words(ink, lit.map(|(arrow, _)| *arrow), place, letters);
    }
}

/// Dashed while in flight or held, dotted for a duplicate, and long dashes in the causal future of the selection.
fn dash_of(arrow: &Arrow, lies: Option<Influence>) -> Dash {
    match (arrow.end, lies) {
        (End::UnderWay | End::Held, _) => Dash::Dashed,
        _ if arrow.id.copy > 0 => Dash::Dotted,
        (_, Some(Influence::Future)) => Dash::Long,
        _ => Dash::Solid,
    }
}

/// Draws all arrows of the same style as one path; stroking each separately would dominate the drawing time.
fn lines<'a>(
    ink: &dyn Pen,
    arrows: impl Iterator<Item = &'a Arrow>,
    place: &Place,
    (tone, dash): (Tone, Dash),
) {
    let mut arrows = arrows.peekable();
    if arrows.peek().is_none() {
        return;
    }
    ink.line(ink.tone(tone), 1.5, dash);
    ink.begin();
    for arrow in arrows {
        let mut last = place.plot.to_px(arrow.from);
        for point in arrow.bends.iter().chain([&arrow.to]) {
            let next = place.plot.to_px(*point);
            ink.segment(last, next);
            last = next;
        }
    }
    ink.trace();
}

/// Draws a dot where a message arrived, a box where it waits, a ring where a duplicate arrived or a message
/// is now, and a small box at every bend.
fn ends<'a>(ink: &dyn Pen, arrows: impl Iterator<Item = &'a Arrow> + Clone, place: &Place, tone: Tone) {
    let px = |point: Point| place.plot.to_px(point);
    ink.begin();
    for arrow in arrows.clone().filter(|arrow| !arrow.stub) {
        match arrow.end {
            End::Arrived if arrow.id.copy == 0 => ink.circle(px(arrow.to), 2.6),
            End::Waited | End::Queued => {
                ink.shape(px(arrow.to), &[(-3.2, -3.2), (3.2, -3.2), (3.2, 3.2), (-3.2, 3.2)]);
            }
            _ => {}
        }
        for bend in &arrow.bends {
            ink.shape(px(*bend), &[(0.0, -3.4), (3.4, 0.0), (0.0, 3.4), (-3.4, 0.0)]);
        }
    }
    ink.fill(ink.tone(tone));
    ink.begin();
    let hollow = |arrow: &&Arrow| match arrow.end {
        End::Arrived => arrow.id.copy > 0,
        End::UnderWay | End::Held => true,
        End::Waited | End::NobodyThere | End::Queued | End::QueueFull | End::Lost(_) => false,
    };
    for arrow in arrows.filter(hollow) {
        ink.circle(px(arrow.to), 3.0);
    }
    ink.fill(ink.colour(Role::Panel));
    ink.line(ink.tone(tone), 1.5, Dash::Solid);
    ink.trace();
}

/// Draws a cross where a message was lost.
fn crosses<'a>(ink: &dyn Pen, arrows: impl Iterator<Item = &'a Arrow>, place: &Place) {
    ink.line(ink.colour(Role::Wall), 1.8, Dash::Solid);
    ink.begin();
    for arrow in arrows.filter(|arrow| arrow.end.is_lost()) {
        ink.cross(place.plot.to_px(arrow.to), 3.6);
    }
    ink.trace();
}

/// Draws the letter of the message kind on one arrow of each fan-out, unless the arrow is too short or
/// another letter is in the way. Bundled arrows also get their count.
fn words<'a>(ink: &dyn Pen, arrows: impl Iterator<Item = &'a Arrow>, place: &Place, letters: &mut Letters) {
    const RADIUS: f64 = 6.0;
    const LEAST: f64 = 30.0;
    // Off centre, because crossing arrows meet in the middle.
    const ALONG: f64 = 0.42;
    ink.font(true, 0.78);
    let mut fans = BTreeSet::new();
    for arrow in arrows {
        let (from, to) = (place.plot.to_px(arrow.from), place.plot.to_px(arrow.to));
        let at = from.towards(to, ALONG);
        let inside = at.x > place.plot.left && at.x < place.right();
        let fan = (arrow.id.link.from, arrow.sent.step, arrow.kind);
        if !arrow.bends.is_empty() || !inside || from.distance(to) < LEAST || fans.contains(&fan) {
            continue;
        }
        if letters.take(at) {
            fans.insert(fan);
            ink.letter(arrow.letter, ink.tone(arrow.tone), at, RADIUS);
            if arrow.count > 1 {
                let count = ["×", &arrow.count.to_string()].concat();
                ink.text(ink.colour(Role::Ink), &count, Point::new(at.x + RADIUS + 2.0, at.y));
            }
        }
    }
}
