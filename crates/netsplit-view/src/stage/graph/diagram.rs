//! The geometry of a graph on a stage of one size.

use std::collections::BTreeSet;
use std::rc::Rc;

use netsplit_sim::conditions::regions::Regions;
use netsplit_sim::describe::graph::Graph;
use netsplit_sim::id::{Link, NodeId, Topology};

use crate::geometry::Point;
use crate::stage::layout::{Sizes, StageSize};

use super::arrow::Arrow;
use super::card::{Card, Form};
use super::packing::{LARGEST_CLUSTER, Packing, pack};
use super::rect::{CenteredRect, turned};
use super::{grid, tiers};

/// The radius of a member where there is room, in half pixels.
const LARGEST_RADIUS: u8 = 26;
/// An edge with more pairs of members than this is only an arrow, without links.
const MOST_PAIRS: usize = 25;
/// The height of a region's name.
const REGION_NAME: f64 = 30.0;

/// Where the cards, members and arrows of a graph are.
#[derive(Clone, Debug, PartialEq)]
pub struct Diagram {
    /// In the order of the groups. A group that spans regions has a card in each of them.
    pub cards: Vec<Card>,
    pub(crate) graph: Rc<Graph>,
    /// The stage point of each participant, in the order of the topology.
    pub(crate) places: Vec<Point>,
    pub(crate) sizes: Sizes,
    /// The pairs that have a line, each as the link from its lower id, in order.
    pub(crate) links: Vec<Link>,
    pub(super) arrows: Vec<Arrow>,
    pub(super) form: Form,
    pub(super) size: StageSize,
}

impl Diagram {
    /// Whether the cards are too small for their figures.
    pub fn is_crowded(&self) -> bool {
        self.form != Form::Full
    }

    /// Lays out a graph. Regions stand side by side, as on every stage, so the tiers in them run downward.
    pub(super) fn new(
        graph: Rc<Graph>,
        topology: Topology,
        regions: Option<&Regions>,
        size: StageSize,
    ) -> Self {
        let regions = regions.filter(|regions| regions.0.len() > 1);
        let is_down = regions.is_some() || is_portrait(size);
        let mut cards = cards(&graph, regions);
        give_rooms(&mut cards, &graph, regions.map_or(1, |regions| regions.0.len()), size, is_down);
        let least = |of: fn(&Card) -> f64| cards.iter().map(of).fold(f64::INFINITY, f64::min);
        let form = Form::fitting(Point::new(least(|card| card.area.size.x), least(|card| card.area.size.y)));
        let (before, after) = form.margins();
        let (radius, packings) = packings(&cards, before + after);
        let mut places = vec![Point::default(); topology.len()];
        for (card, packing) in cards.iter_mut().zip(&packings) {
            let (room, needed) = (card.area.size, packing.size + before + after);
            card.area.size = Point::new(needed.x.max(form.width()).min(room.x), needed.y.min(room.y));
            let group = &graph.groups[card.group];
            if let Some(at) = group.at.filter(|_| group.members == card.members) {
                card.area.center = inside(size.to_px(point_of(at, size)), card.area.size, size);
            }
            let middle = card.area.center + (before - after) * 0.5;
            for (number, id) in card.members.iter().enumerate() {
                if let Some(place) = places.get_mut(topology.position(*id)) {
                    *place = size.to_stage(middle + packing.offsets.get(number).copied().unwrap_or_default());
                }
            }
        }
        let dot = (radius * 0.45).max(3.0);
        let sizes = Sizes { node: radius, arc: radius, client: radius * 0.85, cell: 0.0, dot, cells: 0 };
        let (arrows, links) = (arrows(&graph, &cards, size, is_down), links(&graph));
        Self { cards, graph, places, sizes, links, arrows, form, size }
    }

    /// The stage point at the center of a group's card.
    pub fn center(&self, group: usize) -> Option<Point> {
        self.cards.iter().find(|card| card.group == group).map(|card| self.size.to_stage(card.area.center))
    }

    /// The position of the group whose card is on top at a stage point.
    pub fn group_at(&self, point: Point) -> Option<usize> {
        self.cards.iter().rfind(|card| card.area.contains(self.size.to_px(point))).map(|card| card.group)
    }

    /// Whether both ends of a link are in one card.
    pub(crate) fn is_inside_card(&self, link: Link) -> bool {
        self.cards.iter().any(|card| card.members.contains(&link.from) && card.members.contains(&link.to))
    }
}

/// Whether tiers run downward on a stage of this size.
fn is_portrait(size: StageSize) -> bool {
    size.height >= size.width || (size.width < 560.0 && size.height * 1.55 > size.width)
}

/// The `at` that pins the center of a card to a stage point. `at` describes the wide stage; on a portrait stage,
/// pinned cards turn with the tiers.
pub fn at_of(point: Point, size: StageSize) -> [u16; 2] {
    let point = turned(point, is_portrait(size));
    [point.x, point.y].map(|value| (value.round() as u16).min(1_000))
}

/// The stage point that an `at` stands for.
pub fn point_of(at: [u16; 2], size: StageSize) -> Point {
    turned(Point::new(f64::from(at[0]), f64::from(at[1])), is_portrait(size))
}

/// The nearest center at which a card of this size is on the stage.
fn inside(center: Point, card: Point, stage: StageSize) -> Point {
    let keep = |value: f64, own: f64, whole: f64| value.min(whole - own / 2.0 - 2.0).max(own / 2.0 + 2.0);
    Point::new(keep(center.x, card.x, stage.width), keep(center.y, card.y, stage.height))
}

fn cards(graph: &Graph, regions: Option<&Regions>) -> Vec<Card> {
    let region_of = |id: &NodeId| regions.map_or(0, |regions| regions.of(*id));
    let mut cards = Vec::new();
    for (position, group) in graph.groups.iter().enumerate() {
        for region in 0..regions.map_or(1, |regions| regions.0.len()) {
            let members = Vec::from_iter(group.members.iter().copied().filter(|id| region_of(id) == region));
            let cluster = if members == group.members { usize::from(group.cluster) } else { 1 };
            if !members.is_empty() {
                cards.push(Card { group: position, area: CenteredRect::default(), members, cluster, region });
            }
        }
    }
    cards
}

/// Sets each card's area to the most that it may take. A pinned card keeps its room, so that moving one card
/// moves no other.
fn give_rooms(cards: &mut [Card], graph: &Graph, regions: usize, size: StageSize, is_down: bool) {
    let tiers = tiers::tiers(graph);
    let (top, side) = if regions > 1 { (REGION_NAME.min(size.height / 4.0), 0.96) } else { (0.0, 1.0) };
    let (width, height) = (size.width / regions as f64, size.height - top);
    for region in 0..regions {
        let claim = |group: &usize| {
            let position = cards.iter().position(|card| card.group == *group && card.region == region)?;
            Some((position, cards[position].weight()))
        };
        let claims: Vec<Vec<_>> = tiers.iter().map(|tier| tier.iter().filter_map(claim).collect()).collect();
        let center = Point::new(width * (region as f64 + 0.5), top + height / 2.0);
        let area = CenteredRect { center, size: Point::new(width * side, height) };
        for (card, room) in grid::rooms(&claims, area, is_down) {
            cards[card].area = room;
        }
    }
}

/// The largest radius at which the members of all cards fit, and their arrangements. On a stage that is too
/// small for any radius, members lie at the centers of their cards.
fn packings(cards: &[Card], margins: Point) -> (f64, Vec<Packing>) {
    let at_radius = |radius: f64| {
        let packed = |card: &Card| pack(card.members.len(), card.cluster, radius, card.area.size - margins);
        Some((radius, cards.iter().map(packed).collect::<Option<Vec<_>>>()?))
    };
    let fitting = (2..=LARGEST_RADIUS).rev().find_map(|halves| at_radius(f64::from(halves) / 2.0));
    fitting.unwrap_or_else(|| (1.0, cards.iter().map(|_| Packing::default()).collect()))
}

fn arrows(graph: &Graph, cards: &[Card], size: StageSize, is_down: bool) -> Vec<Arrow> {
    let whole = Point::new(size.width, size.height);
    let stage = CenteredRect { center: whole * 0.5, size: whole };
    let mut taken: Vec<CenteredRect> = cards.iter().map(|card| card.area).collect();
    let mut arrows = Vec::new();
    for (position, edge) in graph.edges.iter().enumerate() {
        let called = || cards.iter().filter(|card| card.group == edge.to);
        for from in cards.iter().filter(|card| card.group == edge.from) {
            // One arrow for each calling card is enough to show the structure.
            if let Some(to) = called().min_by_key(|card| card.region.abs_diff(from.region)) {
                arrows.push(Arrow::new(position, [from.area, to.area], &taken, stage, is_down));
            }
        }
    }
    let mut labeled = None;
    for arrow in &mut arrows {
        // The rate is that of the whole edge, so only one of its arrows shows it.
        if labeled.replace(arrow.edge) != Some(arrow.edge) {
            arrow.place_label(&taken);
            taken.extend(arrow.label);
        }
    }
    arrows
}

fn links(graph: &Graph) -> Vec<Link> {
    let mut links = BTreeSet::new();
    let mut join = |some: &[NodeId], others: &[NodeId]| {
        for &a in some {
            links.extend(others.iter().filter(|b| **b != a).map(|&b| Link::new(a.min(b), a.max(b))));
        }
    };
    for edge in &graph.edges {
        let (from, to) = (&graph.groups[edge.from].members, &graph.groups[edge.to].members);
        if from.len() * to.len() <= MOST_PAIRS {
            join(from, to);
        }
    }
    for group in
        graph.groups.iter().filter(|group| (2..=LARGEST_CLUSTER).contains(&usize::from(group.cluster)))
    {
        group.members.chunks(usize::from(group.cluster)).for_each(|cluster| join(cluster, cluster));
    }
    links.into_iter().collect()
}
