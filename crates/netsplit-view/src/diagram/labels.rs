//! Finds a place for each label, once everything else is drawn.
//!
//! A label never covers a box or other words. Among the places beside its arrows, it takes the one that hides least.

use super::area::{Area, Areas};
use super::layout::{Arrow, Diagram, FONT_SIZE, LINE_HEIGHT, SpanKind, Text};
use super::story::{Fate, TextStyle};
use crate::geometry::Point;

const HEIGHT: f64 = FONT_SIZE + 0.5;
/// The distance between the middle of a label and its arrow.
const OFFSET: f64 = HEIGHT / 2.0 + 1.2;
/// Only so many arrows of a fan, and so many gaps along each, are tried.
const MOST_TRIED: usize = 5;

/// What a place costs for each thing that it touches, and for being less obvious.
mod cost {
    pub(crate) const ARROW: f64 = 10.0;
    pub(crate) const CROSS: f64 = 2.5;
    pub(crate) const LOST: f64 = 4.0;
    pub(crate) const BELOW: f64 = 3.0;
    pub(crate) const WALL: f64 = 8.0;
    pub(crate) const LANE: f64 = 1.5;
    pub(crate) const LATER: f64 = 1.0;
    pub(crate) const FURTHER: f64 = 0.4;
}

struct Obstacles {
    words: Areas,
    arrows: Areas,
    crosses: Areas,
    walls: Areas,
    lanes: Vec<f64>,
    /// The left and the right edge of the room for labels.
    edges: [f64; 2],
}

/// Adds the labels, given each arrow's [group](super::story::Message::group) and words. `taken` has all boxes and other
/// words, and `left` is where the room of the lanes begins.
pub(crate) fn place(diagram: &mut Diagram, labels: &[(usize, &str)], taken: Areas, left: f64) {
    let mut obstacles = Obstacles::new(diagram, taken, left);
    let mut groups = vec![Vec::new(); labels.len()];
    for ((group, _), arrow) in labels.iter().zip(&diagram.arrows).filter(|((_, label), _)| !label.is_empty())
    {
        groups[*group].push(*arrow);
    }
    for (group, arrows) in groups.iter_mut().enumerate().filter(|(_, arrows)| !arrows.is_empty()) {
        // The longest arrow of a fan is its upper edge. Of answers, the first has decided.
        if arrows.iter().all(|arrow| arrow.from == arrows[0].from) {
            tiny_sort::stable::sort_by_key(arrows, |arrow| -((arrow.to.x - arrow.from.x).abs() as i64));
        }
        let words = TextStyle::Label.of(labels[group].1);
        let width = words.style.width(&words.text);
        let top = diagram.bands.get(arrows[0].section).map_or(0.0, |[top, _]| *top);
        let area = obstacles.best(arrows, width, diagram, top).unwrap_or_else(|| {
            let middle = arrows[0].from.towards(arrows[0].to, 0.5);
            let area = obstacles.nearest_free(middle, width);
            diagram.leaders.push([middle, area.centre]);
            area
        });
        diagram.height = diagram.height.max(area.bounds()[1].y.ceil());
        obstacles.words.add(area);
        diagram.texts.push(Text { words, area, is_flush_left: false, group: Some(group) });
    }
}

impl Obstacles {
    fn new(diagram: &Diagram, words: Areas, left: f64) -> Self {
        let (mut arrows, mut crosses, mut walls) = <(Areas, Areas, Areas)>::default();
        for arrow in &diagram.arrows {
            arrows.add(Area::of_line(arrow.from, arrow.to));
            if arrow.fate.is_lost() {
                crosses.add(Area::upright(arrow.to, 7.0, 7.0));
            }
        }
        diagram.cut.iter().for_each(|[from, to]| walls.add(Area::of_line(*from, *to)));
        for span in diagram.spans.iter().filter(|it| !matches!(it.kind, SpanKind::Crashed | SpanKind::Paused))
        {
            let centre = Point::new(span.x, span.top.midpoint(span.bottom));
            walls.add(Area::upright(centre, 6.0, span.bottom - span.top));
        }
        let lanes = diagram.lanes.iter().map(|lane| lane.x).collect();
        Self { words, arrows, crosses, walls, lanes, edges: [left, diagram.width] }
    }

    /// The cheapest free place beside one of these arrows, below the top of their section.
    fn best(&self, arrows: &[Arrow], width: f64, diagram: &Diagram, top: f64) -> Option<Area> {
        let mut best: Option<(f64, Area)> = None;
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
        best.map(|(_, area)| area)
    }

    fn is_free(&self, area: &Area) -> bool {
        let [first, last] = area.bounds();
        first.x >= self.edges[0] && last.x <= self.edges[1] && self.words.overlapping(area).next().is_none()
    }

    fn cost(&self, area: &Area) -> f64 {
        let [first, last] = area.bounds();
        let lanes = self.lanes.iter().filter(|x| (first.x + 2.0..last.x - 2.0).contains(*x)).count();
        let touched = [(&self.arrows, cost::ARROW), (&self.crosses, cost::CROSS), (&self.walls, cost::WALL)];
        let others = touched.map(|(areas, cost)| cost * areas.overlapping(area).count() as f64);
        cost::LANE * lanes as f64 + others.iter().sum::<f64>()
    }

    /// The search ends, because there is nothing below the diagram.
    fn nearest_free(&self, near: Point, width: f64) -> Area {
        let [left, right] = [self.edges[0] + width / 2.0, self.edges[1] - width / 2.0];
        let mut distance = 0.0;
        loop {
            for shift in [0.0, -0.6, 0.6, -1.2, 1.2] {
                for y in [near.y - distance, near.y + distance].into_iter().filter(|y| *y >= HEIGHT) {
                    let x = (near.x + shift * width).max(left).min(right);
                    let area = Area::upright(Point::new(x, y), width, HEIGHT);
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
fn places(arrow: &Arrow, width: f64, pitch: f64) -> Vec<(f64, Area)> {
    let line = Area::of_line(arrow.from, arrow.to);
    let across = (arrow.to.x - arrow.from.x).abs();
    let mut places = Vec::new();
    let beside = |share: f64, own: f64| {
        [(1.0, 0.0), (-1.0, cost::BELOW)].map(|(side, extra)| {
            let centre = arrow.from.towards(arrow.to, share) + line.normal() * (side * OFFSET);
            (own + extra, Area { centre, width, height: HEIGHT, ..line })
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
