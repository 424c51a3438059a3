//! The shape of a partition among the lanes.

use netsplit_sim::id::{Link, WallId};

use super::layout::{Diagram, Span, SpanKind};
use super::story::{Cut, Lane};

/// How far from its lane a fence stands, and a lost message ends.
const FENCE: f64 = 13.0;
/// On a wall, the cross of a lost message could not be seen.
const BEFORE_WALL: f64 = 7.0;

/// How a partition is drawn.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Shape {
    /// A wall stands to the right of each of these lanes, and nothing passes it.
    Walls(Vec<usize>),
    /// No walls would tell the truth, so these lanes are fenced in. Every cut link ends at one of them.
    Fences(Vec<usize>),
}

impl Shape {
    /// Its lines between two heights.
    pub(crate) fn spans(&self, diagram: &Diagram, id: WallId, [top, bottom]: [f64; 2]) -> Vec<Span> {
        let (kind, lanes, offsets) = match self {
            Self::Walls(lanes) => (SpanKind::Wall(id), lanes, vec![diagram.pitch / 2.0]),
            Self::Fences(lanes) => (SpanKind::Fence(id), lanes, vec![-FENCE, FENCE]),
        };
        let places =
            lanes.iter().flat_map(|lane| offsets.iter().map(|offset| diagram.lanes[*lane].x + offset));
        places.map(|x| Span { kind, x, top, bottom }).collect()
    }
}

/// A message between two lanes that is lost ends at the first wall of the cut that stops it, or else just before its
/// receiver.
pub(crate) fn place_of_loss(diagram: &Diagram, cut: Option<&Shape>, [from, to]: [usize; 2]) -> f64 {
    let wall = match cut {
        Some(Shape::Walls(walls)) if to > from => walls.iter().find(|wall| **wall >= from),
        Some(Shape::Walls(walls)) => walls.iter().rfind(|wall| **wall < from),
        _ => None,
    };
    let back = if to > from { -1.0 } else { 1.0 };
    let before_receiver =
        diagram.lanes[to].x + back * (FENCE + if cut.is_some() { BEFORE_WALL } else { 0.0 });
    wall.map_or(before_receiver, |wall| diagram.lanes[*wall].x + diagram.pitch / 2.0 + back * BEFORE_WALL)
}

pub(crate) fn shape(lanes: &[Lane], cut: &Cut) -> Shape {
    let is_cut = |from: usize, to: usize| cut.links.contains(&Link::new(lanes[from].node, lanes[to].node));
    let is_client = |lane: usize| lanes[lane].node.is_client();
    let all_pairs = (0..lanes.len()).flat_map(|right| (0..right).map(move |left| [left, right]));
    let pairs = Vec::from_iter(all_pairs.filter(|&[left, right]| is_cut(left, right) || is_cut(right, left)));
    // A client on no side is free to stand on either side of a wall.
    let is_involved = |lane: &usize| !is_client(*lane) || pairs.iter().any(|pair| pair.contains(lane));
    let involved = Vec::from_iter((0..lanes.len()).filter(is_involved));
    let divides = |place: &usize| {
        let (left, right) = involved.split_at(*place);
        let are_apart =
            |one, other| is_client(one) && is_client(other) || is_cut(one, other) && is_cut(other, one);
        let neighbours = [left[left.len() - 1], right[0]];
        !neighbours.into_iter().all(is_client)
            && left.iter().all(|one| right.iter().all(|other| are_apart(*one, *other)))
    };
    let walls = Vec::from_iter((1..involved.len()).filter(divides).map(|place| involved[place - 1]));
    if pairs.iter().all(|&[left, right]| walls.iter().any(|wall| (left..right).contains(wall))) {
        Shape::Walls(walls)
    } else {
        Shape::Fences(cover(pairs, lanes.len()))
    }
}

/// A few lanes among which each pair has one.
fn cover(mut pairs: Vec<[usize; 2]>, lanes: usize) -> Vec<usize> {
    let mut chosen = Vec::new();
    while !pairs.is_empty() {
        let count = |lane: &usize| pairs.iter().filter(|pair| pair.contains(lane)).count();
        let busiest = (0..lanes).rev().max_by_key(count).unwrap_or_default();
        pairs.retain(|pair| !pair.contains(&busiest));
        chosen.push(busiest);
    }
    chosen
}

#[cfg(test)]
mod tests {
    use netsplit_scenarios::sequence::Draft;

    use super::{Shape, shape};
    use crate::diagram::Story;

    #[test]
    fn a_wall_stands_only_where_nothing_passes() {
        for (lines, expected) in [
            ("cp 3; cut S1 | S2, S3", Shape::Walls(vec![0])),
            ("cp 3; cut S1 | S2 | S3", Shape::Walls(vec![0, 1])),
            ("cp 3; cut S1, S3 | S2", Shape::Fences(vec![1])),
            ("cp 3; cut S1 | S2", Shape::Fences(vec![0])),
            ("cp 3; cut S1 > S2, S3", Shape::Fences(vec![0])),
            ("cp 2; cut S1, Al | S2, Bo; Al reads at S2; Bo reads at S1", Shape::Walls(vec![1])),
            ("cp 2; cut Al | S1, S2; Al reads at S1", Shape::Walls(vec![0])),
        ] {
            let story = Story::of(&Draft::new(&lines.replace("; ", "\n")).unwrap(), &[]).unwrap();
            assert_eq!(shape(&story.lanes, &story.cuts[0]), expected, "{lines}");
        }
    }
}
