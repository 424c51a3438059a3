//! Fits a scene to its run's graph. Positions depend on the size of the stage, so a wall that was drawn at another
//! size, or before a card was moved, is drawn again between the nodes that it separates.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::f64::consts::FRAC_PI_4;
use std::rc::Rc;

use netsplit_scenarios::document::sketch::{Sketch, WallShape};
use netsplit_sim::conditions::regions::Regions;
use netsplit_sim::describe::graph::{Graph, MapRun};
use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::run::Run;

use crate::geometry::{self, Point};
use crate::stage::layout::StageSize;
use crate::stage::scene::Scene;
use crate::stage::words_place::Area;
use crate::stage::{groups, wall};

use super::{Card, Diagram};

/// The most results that are kept: enough for two stages, their thumbnails and the text view.
const KEPT: usize = 12;

type Memo<Key, Value> = RefCell<Vec<(Key, Value)>>;
type DiagramKey = (StageSize, Rc<Graph>, Option<Regions>);
type WallKey = (Vec<Point>, Option<Sketch>, BTreeSet<Link>);

thread_local! {
    /// A scene is built for every frame, but these change rarely.
    static DIAGRAMS: Memo<DiagramKey, Rc<Diagram>> = const { RefCell::new(Vec::new()) };
    static WALLS: Memo<WallKey, Option<Sketch>> = const { RefCell::new(Vec::new()) };
}

fn remembered<Key: PartialEq, Value: Clone>(
    memo: &Memo<Key, Value>,
    key: Key,
    make: impl FnOnce(&Key) -> Value,
) -> Value {
    let mut known = memo.borrow_mut();
    let entry = match known.iter().position(|(other, _)| *other == key) {
        Some(position) => known.remove(position),
        None => {
            let value = make(&key);
            (key, value)
        }
    };
    let value = entry.1.clone();
    known.insert(0, entry);
    known.truncate(KEPT);
    value
}

pub(super) fn fit(run: &dyn Run, scene: &mut Scene) {
    let Some(graph) = run.map().map(MapRun::graph) else { return };
    let diagram = DIAGRAMS.with(|memo| {
        remembered(memo, (scene.size, graph, scene.layout.regions().cloned()), |(size, graph, regions)| {
            Rc::new(Diagram::new(graph.clone(), run.topology(), regions.as_ref(), *size))
        })
    });
    scene.layout.set_diagram(diagram);
    refit_walls(run, scene);
}

/// Gives each wall a line that separates the same nodes in the scene's layout.
pub(crate) fn refit_walls(run: &dyn Run, scene: &mut Scene) {
    for (id, cuts) in run.walls() {
        let places = run.topology().everyone().map(|node| scene.layout.at(node)).collect();
        let key = (places, scene.sketches.remove(&id), cuts);
        let line =
            WALLS.with(|memo| remembered(memo, key, |(_, drawn, cuts)| line(scene, drawn.as_ref(), cuts)));
        scene.sketches.extend(line.map(|line| (id, line)));
    }
}

/// A line that shows exactly these cuts: the one that was drawn, if it still does.
pub(super) fn line(scene: &Scene, drawn: Option<&Sketch>, cuts: &BTreeSet<Link>) -> Option<Sketch> {
    let (layout, topology) = (&scene.layout, scene.layout.topology());
    let is_exact = |sketch: &Sketch| wall::cuts(sketch, layout, topology) == *cuts;
    if let Some(drawn) = drawn.filter(|drawn| is_exact(drawn)) {
        return Some(between_cards(scene, drawn, is_exact).unwrap_or_else(|| drawn.clone()));
    }
    let first = *cuts.first()?;
    let touched = BTreeSet::from_iter(cuts.iter().flat_map(|link| [link.from, link.to]));
    let (right, left): (BTreeSet<NodeId>, BTreeSet<NodeId>) =
        touched.iter().partition(|id| cuts.contains(&Link::new(first.from, **id)));
    let kind = Sketch {
        path: Vec::new(),
        shape: WallShape::Lasso,
        one_way: !cuts.contains(&first.reversed()),
        flipped: false,
        doors: topology.everyone().filter(|id| !touched.contains(id)).collect(),
    };
    let (few, flipped) = if left.len() <= right.len() { (&left, false) } else { (&right, true) };
    let close = Sketch { path: close_loop(scene, few), flipped, ..kind.clone() };
    groups::separating(cuts, &left, &kind, layout).or_else(|| Some(close).filter(is_exact))
}

/// The nearest parallel of a line that runs through no card, if one makes the same cuts.
fn between_cards(scene: &Scene, drawn: &Sketch, is_exact: impl Fn(&Sketch) -> bool) -> Option<Sketch> {
    const STRIDE: f64 = 6.0;
    let cards = &scene.layout.diagram()?.cards;
    let is_clear = |sketch: &Sketch| {
        let line = Vec::from_iter(wall::extended_path(sketch).into_iter().map(|at| scene.size.to_px(at)));
        let area = |card: &Card| Area::around(card.area.center, card.area.size.x, card.area.size.y);
        !cards.iter().any(|card| area(card).touches_wall(&line))
    };
    let directions = [(1.0, 0.0), (-1.0, 0.0), (0.0, 1.0), (0.0, -1.0)].map(|(x, y)| Point::new(x, y));
    let shifts = (0..=20).flat_map(|step| directions.map(|direction| direction * (STRIDE * f64::from(step))));
    shifts.map(|shift| wall::moved(drawn, scene.size.to_stage(shift))).find(|it| is_clear(it) && is_exact(it))
}

/// A loop that passes between these nodes and their neighbors in a card.
fn close_loop(scene: &Scene, nodes: &BTreeSet<NodeId>) -> Vec<(i32, i32)> {
    let reach = scene.layout.sizes(scene.size).node * 1.7;
    let around = |id: &NodeId| {
        let center = scene.layout.at(*id);
        (0..8_u8).map(move |corner| {
            let (sin, cos) = (FRAC_PI_4 * f64::from(corner)).sin_cos();
            center + scene.size.to_stage(Point::new(cos, sin) * reach)
        })
    };
    let hull = geometry::convex_hull(&Vec::from_iter(nodes.iter().flat_map(around)));
    hull.iter().map(|at| (at.x.round() as i32, at.y.round() as i32)).collect()
}
