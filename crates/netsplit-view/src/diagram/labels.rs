//! Finds a place for each label, once everything else is drawn.
//!
//! A label never covers a box or other words. Among the places beside its arrows, it takes the one that hides least.
//! If a line would run through it even there, its caller can make more room.

use super::layout::{Arrow, Diagram, FONT_SIZE, LINE_HEIGHT, SpanKind, Text};
use super::rect::{RectIndex, TurnedRect};
use super::story::{Fate, TextStyle};
use crate::geometry::Point;

const HEIGHT: f64 = FONT_SIZE + 0.5;
/// The distance between the middle of a label and its arrow.
const OFFSET: f64 = HEIGHT / 2.0 + 1.2;
/// The length of an arrow's head.
const HEAD: f64 = 11.0;
/// Only so many arrows of a fan, and so many gaps along each, are tried.
const MOST_TRIED: usize = 5;

/// What a place costs for each thing that it touches, and for being less obvious.
mod cost {
    /// More than all the others together.
    pub(crate) const LINE: f64 = 100.0;
    pub(crate) const LOST: f64 = 4.0;
    pub(crate) const BELOW: f64 = 3.0;
    pub(crate) const WALL: f64 = 8.0;
    pub(crate) const LANE: f64 = 1.5;
    pub(crate) const LATER: f64 = 1.0;
    pub(crate) const FURTHER: f64 = 0.4;
}

struct Obstacles {
    words: RectIndex,
    /// What no label may hide: arrows, bars and a snapshot's cut.
    lines: RectIndex,
    walls: RectIndex,
    lanes: Vec<f64>,
    /// The left and the right edge of the room for labels.
    edges: [f64; 2],
}

/// Adds the labels, given each arrow's [group](super::story::Message::group) and words. `taken` has all boxes and other
/// words, and `left` is where the room of the lanes begins. Returns the groups whose labels have found no clear place
/// beside their arrows.
pub(crate) fn place(
    diagram: &mut Diagram,
    labels: &[(usize, &str)],
    taken: RectIndex,
    left: f64,
) -> Vec<usize> {
    let mut crowded = Vec::new();
    let mut obstacles = Obstacles::new(diagram, taken, left);
    let mut groups = vec![Vec::new(); labels.len()];
    for ((group, _), arrow) in labels.iter().zip(&diagram.arrows).filter(|((_, label), _)| !label.is_empty())
    {
        // The label of a bent arrow stands on its longer slope.
        let slopes = arrow.bends.map(|[first, second]| [[arrow.from, first], [second, arrow.to]]);
        let slope = slopes.into_iter().flatten().max_by_key(|[from, to]| (to.x - from.x).abs() as u32);
        groups[*group].push(slope.map_or(*arrow, |[from, to]| Arrow {
            from,
            to,
            fate: Fate::Arrives,
            ..*arrow
        }));
    }
    for (group, arrows) in groups.iter_mut().enumerate().filter(|(_, arrows)| !arrows.is_empty()) {
        // The longest arrow of a fan is its upper edge. Of answers, the first has decided.
        if arrows.iter().all(|arrow| arrow.from == arrows[0].from) {
            tiny_sort::stable::sort_by_key(arrows, |arrow| -((arrow.to.x - arrow.from.x).abs() as i64));
        }
        let words = TextStyle::Label.of(labels[group].1);
        let width = words.style.width(&words.text);
        let top = diagram.bands.get(arrows[0].section).map_or(0.0, |[top, _]| *top);
        let best = obstacles.best(arrows, width, diagram, top);
        crowded.extend(best.is_none_or(|(cost, _)| cost >= cost::LINE).then_some(group));
        let area = best.map(|(_, area)| area).unwrap_or_else(|| {
            let middle = arrows[0].from.towards(arrows[0].to, 0.5);
            let area = obstacles.nearest_free(middle, width);
            diagram.leaders.push([middle, area.centre]);
            area
        });
        diagram.height = diagram.height.max(area.bounds()[1].y.ceil());
        obstacles.words.add(area);
        diagram.texts.push(Text { words, area, is_flush_left: false, group: Some(group) });
    }
    crowded
}

impl Obstacles {
    fn new(diagram: &Diagram, words: RectIndex, left: f64) -> Self {
        let (mut lines, mut walls) = <(RectIndex, RectIndex)>::default();
        diagram.arrows.iter().flat_map(Arrow::areas).for_each(|area| lines.add(area));
        for [from, to] in diagram.arrows.iter().filter_map(|arrow| arrow.parts().last()) {
            let base = to.towards(from, HEAD / from.distance(to).max(HEAD));
            lines.add(TurnedRect { height: 4.0, ..TurnedRect::of_line(base, to) });
        }
        // A round corner leaves the straight parts.
        let corners = diagram.arrows.iter().filter_map(|arrow| arrow.bends).flatten();
        corners.for_each(|corner| lines.add(TurnedRect::upright(corner, 8.0, 8.0)));
        diagram.cut.iter().for_each(|[from, to]| lines.add(TurnedRect::of_arrow(*from, *to)));
        for span in &diagram.spans {
            let centre = Point::new(span.x, span.top.midpoint(span.bottom));
            let area = TurnedRect::upright(centre, 6.0, span.bottom - span.top);
            match span.kind {
                SpanKind::Request(_) | SpanKind::Bar => lines.add(area),
                SpanKind::Wall(_) | SpanKind::Fence(_) => walls.add(area),
                SpanKind::Crashed | SpanKind::Paused => {}
            }
        }
        let lanes = diagram.lanes.iter().map(|lane| lane.x).collect();
        Self { words, lines, walls, lanes, edges: [left, diagram.width] }
    }

    /// The cheapest free place beside one of these arrows, below the top of their section, with its cost.
    fn best(&self, arrows: &[Arrow], width: f64, diagram: &Diagram, top: f64) -> Option<(f64, TurnedRect)> {
        let mut best: Option<(f64, TurnedRect)> = None;
        // If a fan arrives only on one side, its label belongs there.
        let is_rightward = |arrow: &Arrow| arrow.to.x > arrow.from.x;
        let is_in_vain = |arrow: &Arrow| {
            arrows.iter().all(|other| other.fate.is_lost() || is_rightward(other) != is_rightward(arrow))
        };
        for (number, arrow) in arrows.iter().take(MOST_TRIED).enumerate() {
            for (own, area) in places(arrow, width, diagram.pitch) {
                let own =
                    own + cost::LATER * number as f64 + if is_in_vain(arrow) { cost::LOST } else { 0.0 };
                let [first, last] = area.bounds();
                let is_inside = first.y >= top - 2.0 && first.y >= 0.0 && last.y <= diagram.height;
                if is_inside && best.is_none_or(|(least, _)| own < least) && self.is_free(&area) {
                    let total = own + self.cost(&area);
                    best = best.filter(|(least, _)| *least <= total).or(Some((total, area)));
                }
            }
        }
        best
    }

    fn is_free(&self, area: &TurnedRect) -> bool {
        let [first, last] = area.bounds();
        first.x >= self.edges[0] && last.x <= self.edges[1] && self.words.overlapping(area).next().is_none()
    }

    fn cost(&self, area: &TurnedRect) -> f64 {
        let [first, last] = area.bounds();
        let lanes = self.lanes.iter().filter(|x| (first.x + 2.0..last.x - 2.0).contains(*x)).count();
        let touched = [(&self.lines, cost::LINE), (&self.walls, cost::WALL)];
        let others = touched.map(|(areas, cost)| cost * areas.overlapping(area).count() as f64);
        cost::LANE * lanes as f64 + others.iter().sum::<f64>()
    }

    /// The search ends, because there is nothing below the diagram.
    fn nearest_free(&self, near: Point, width: f64) -> TurnedRect {
        let [left, right] = [self.edges[0] + width / 2.0, self.edges[1] - width / 2.0];
        let mut distance = 0.0;
        loop {
            for shift in [0.0, -0.6, 0.6, -1.2, 1.2] {
                for y in [near.y - distance, near.y + distance].into_iter().filter(|y| *y >= HEIGHT) {
                    let x = (near.x + shift * width).max(left).min(right);
                    let area = TurnedRect::upright(Point::new(x, y), width, HEIGHT);
                    if self.words.overlapping(&area).next().is_none() {
                        return area;
                    }
                }
            }
            distance += LINE_HEIGHT / 2.0;
        }
    }
}

/// The places for a label beside an arrow, each with what it costs even if it touches nothing.
fn places(arrow: &Arrow, width: f64, pitch: f64) -> Vec<(f64, TurnedRect)> {
    let line = TurnedRect::of_line(arrow.from, arrow.to);
    let across = (arrow.to.x - arrow.from.x).abs();
    let mut places = Vec::new();
    let beside = |share: f64, own: f64| {
        [(1.0, 0.0), (-1.0, cost::BELOW)].map(|(side, extra)| {
            let centre = arrow.from.towards(arrow.to, share) + line.normal() * (side * OFFSET);
            (own + extra, TurnedRect { centre, width, height: HEIGHT, ..line })
        })
    };
    if arrow.fate == Fate::Late {
        // From the middle outwards.
        let shares = (0..18)
            .map(|number| 0.5 + 0.05 * f64::from(number / 2) * if number % 2 == 0 { 1.0 } else { -1.0 });
        return shares.flat_map(|share| beside(share, (share - 0.5).abs())).collect();
    }
    for gap in 0..((across / pitch).ceil() as usize).min(MOST_TRIED) {
        for shift in [0.0, 0.1, -0.1, 0.2, -0.2, 0.35, -0.35, 0.5] {
            let along = (pitch.min(across) / 2.0 + (gap as f64 + shift) * pitch) / across;
            let own = cost::FURTHER * (gap as f64 + 4.0 * f64::abs(shift));
            places.extend(beside(along, own).into_iter().filter(|_| along < 1.0));
        }
    }
    places
}
