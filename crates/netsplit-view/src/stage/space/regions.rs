//! The layout of regions on the stage (side by side, servers above clients) and the wall around a region.

use std::collections::BTreeSet;
use std::f64::consts::{FRAC_PI_2, PI, TAU};

use netsplit_scenarios::document::run_record::{Entry, RunRecord};
use netsplit_scenarios::document::sketch::{Sketch, WallShape};
use netsplit_scenarios::faults::profile::Ground;
use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::regions::Regions;
use netsplit_sim::id::{Link, NodeId, Topology, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use super::layout::StageSize;
use crate::format;
use crate::geometry::Point;
use crate::stage::wall;

/// The ellipse of a region's servers: its vertical centre, its vertical radius, and its horizontal radius as
/// a fraction of the region's width.
const MIDDLE: f64 = 385.0;
const DOWN: f64 = 180.0;
const ACROSS: f64 = 0.3;
/// The ellipse is rotated slightly, so that no link passes through a server.
const TURN: f64 = 0.45;
/// The vertical position of clients.
const CLIENTS: f64 = 850.0;

/// The regions of a run, if it has any.
pub fn of(run: &dyn Run) -> Option<&Regions> {
    run.fault_schedule().iter().rev().find_map(|line| match line.initial_condition() {
        Some(Condition::Regions(regions)) => Some(regions),
        _ => None,
    })
}

/// Names a set of participants, using the region's name if they make up a whole region.
pub fn called(nodes: &BTreeSet<NodeId>, run: &dyn Run) -> String {
    let region = of(run).zip(nodes.first()).and_then(|(regions, first)| {
        let position = regions.of(*first);
        regions.0.get(position).filter(|_| regions.members(position, run.topology()) == *nodes)
    });
    region.map_or_else(|| format::names(nodes.iter().copied()), |region| region.name.clone())
}

/// The left and right edges of a region.
pub fn edges(regions: &Regions, position: usize) -> (f64, f64) {
    let width = 1_000.0 / regions.0.len().max(1) as f64;
    (width * position as f64, width * (position + 1) as f64)
}

/// The region that contains a point, or the nearest one.
pub fn at(regions: &Regions, point: Point) -> usize {
    ((point.x / edges(regions, 0).1) as usize).min(regions.0.len().saturating_sub(1))
}

/// The positions of all participants. Only those that `is_drawn` accepts take up room.
pub(crate) fn places(regions: &Regions, topology: Topology, is_drawn: impl Fn(NodeId) -> bool) -> Vec<Point> {
    let place = |id: NodeId| {
        let (left, right) = edges(regions, regions.of(id));
        let alike = || {
            topology
                .everyone()
                .filter(|other| is_drawn(*other))
                .filter(|other| other.is_client() == id.is_client() && regions.of(*other) == regions.of(id))
        };
        let (rank, count) = (alike().filter(|other| *other < id).count() as f64, alike().count() as f64);
        if id.is_client() {
            return Point::new(left + (right - left) * (rank + 0.5) / count, CLIENTS);
        }
        let angle = TAU * rank / count - FRAC_PI_2 - TURN;
        let middle = Point::new((left + right) / 2.0, MIDDLE);
        if count > 1.0 {
            middle + Point::new(ACROSS * (right - left) * angle.cos(), DOWN * angle.sin())
        } else {
            // Lone servers in neighbouring regions are placed at different heights.
            middle + Point::new(0.0, if regions.of(id) % 2 == 1 { -DOWN } else { 0.0 })
        }
    };
    topology.everyone().map(place).collect()
}

/// The distance between neighbours in the fullest region, and the width available for each server's stored
/// data, in pixels.
pub(crate) fn room(regions: &Regions, topology: Topology, stage: StageSize) -> (f64, f64) {
    let servers = |position| topology.servers().filter(|id| regions.of(*id) == position).count();
    let most = (0..regions.0.len()).map(servers).max().unwrap_or(0);
    let Point { x: width, y: down } = stage.to_px(Point::new(edges(regions, 0).1, DOWN));
    if most <= 2 {
        return ((1.8 * down).min(width * 0.75), width * 0.65);
    }
    (2.0 * down.min(ACROSS * width) * (PI / most as f64).sin(), width * ACROSS)
}

/// The cuts and the sketch of the wall around a region.
pub fn wall_round(regions: &Regions, position: usize, topology: Topology) -> (BTreeSet<Link>, Sketch) {
    let (left, right) = edges(regions, position);
    let sketch = if position == 0 || position + 1 == regions.0.len() {
        wall::palette(Point::new(if position == 0 { right } else { left }, 500.0), false)
    } else {
        let (left, right) = (left as i32, right as i32);
        let path = vec![(left, -20), (right, -20), (right, 1_020), (left, 1_020)];
        Sketch { path, shape: WallShape::Lasso, one_way: false, flipped: false, doors: Vec::new() }
    };
    (wall::cuts_between(&regions.members(position, topology), &sketch, topology), sketch)
}

/// The region that a wall with these cuts encloses.
pub(crate) fn cut_off_by(cuts: &BTreeSet<Link>, regions: &Regions, topology: Topology) -> Option<usize> {
    let round = (0..regions.0.len())
        .filter(|position| !cuts.is_empty() && wall_round(regions, *position, topology).0 == *cuts);
    // With two regions, each is cut off from the other; by convention, name the smaller one.
    round.min_by_key(|position| topology.servers().filter(|id| regions.of(*id) == *position).count())
}

/// The times at which [`add_outage`] adds its wall and removes it, and the end of an equally long period after that.
pub const OUTAGE: [SimTime; 3] =
    [SimTime::from_millis(10_000), SimTime::from_millis(20_000), SimTime::from_millis(30_000)];

/// Cuts off a region for the [`OUTAGE`], replacing any region that was cut off at that time.
pub fn add_outage(record: &mut RunRecord, position: usize) {
    let Some(regions) = record.regions() else { return };
    let topology = record.scenario.topology();
    let [from, to, end] = OUTAGE;
    let (cuts, sketch) = wall_round(regions, position, topology);
    let id = remove_outage(record).unwrap_or(Ground::of(record).free_wall);
    record.insert(Entry { sketch: Some(sketch), ..Entry::new(from, Intervention::SetWall(id, cuts)) });
    record.insert(Entry::new(to, Intervention::RemoveWall(id)));
    record.scenario.until = record.scenario.until.max(end);
}

/// Removes the wall that [`add_outage`] has added, if any, and returns its id.
pub fn remove_outage(record: &mut RunRecord) -> Option<WallId> {
    let (regions, topology) = (record.regions()?, record.scenario.topology());
    let id = record.script.iter().find_map(|entry| match &entry.what {
        Intervention::SetWall(id, cuts) if entry.at == OUTAGE[0] => {
            cut_off_by(cuts, regions, topology).map(|_| *id)
        }
        _ => None,
    })?;
    record.script.retain(|entry| !matches!(entry.what, Intervention::SetWall(wall, _) | Intervention::RemoveWall(wall) if wall == id));
    Some(id)
}

/// Updates walls that enclosed a region in `before`, so that they enclose its current members.
pub fn follow_with_walls(before: &RunRecord, record: &mut RunRecord) {
    let (Some(old), Some(new)) = (before.regions(), record.regions().cloned()) else { return };
    let topology = record.scenario.topology();
    if *old == new && topology == before.scenario.topology() {
        return;
    }
    for stood in &before.script {
        let Intervention::SetWall(id, cuts) = &stood.what else { continue };
        let Some(was) = cut_off_by(cuts, old, before.scenario.topology()) else { continue };
        let by_name = new.0.iter().position(|region| region.name == old.0[was].name);
        let position = by_name.or((old.0.len() == new.0.len()).then_some(was));
        let same = |entry: &&mut Entry| {
            entry.at == stood.at && matches!(entry.what, Intervention::SetWall(wall, _) if wall == *id)
        };
        if let Some((entry, position)) = record.script.iter_mut().find(same).zip(position) {
            let (cuts, sketch) = wall_round(&new, position, topology);
            (entry.what, entry.sketch) = (Intervention::SetWall(*id, cuts), Some(sketch));
        }
    }
}
