//! Changes the number of a lab's servers and keeps what its walls mean: each side keeps its clients and its share
//! of the servers.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::intervention::Intervention;
use netsplit_view::geometry::distance_to_path;
use netsplit_view::stage::layout::Layout;
use netsplit_view::stage::wall;

use crate::state::wall_lines;

pub(super) fn resize(record: &mut RunRecord, servers: u16) {
    let counterparts = counterparts(record, usize::from(servers));
    let turned = |steps| {
        let (last, first) = counterparts.split_at(steps);
        with_servers(record, &[first, last].concat())
    };
    // The sides are turned around the ring no further than their walls need.
    if let Some(clearest) = (0..counterparts.len()).rev().map(turned).max_by_key(clearance) {
        *record = clearest;
    }
    if !record.script.iter().any(|entry| matches!(entry.what, Intervention::SetWall(..))) {
        put_clients_at_the_ends(record);
    }
}

/// With their homes furthest left and furthest right, every wall through the cluster parts two clients.
fn put_clients_at_the_ends(record: &mut RunRecord) {
    let layout = Layout::of(record);
    let x = |id: &NodeId| layout.at(*id).x.round() as i32;
    if let [left, right] = &mut record.scenario.clients[..] {
        left.home = layout.topology().servers().min_by_key(x);
        right.home = layout.topology().servers().max_by_key(x);
    }
}

/// The least distance between a node and a wall, up to one that is enough. A loop leaves no room inside.
fn clearance(record: &RunRecord) -> u32 {
    const ENOUGH: u32 = 110;
    let layout = Layout::of(record);
    let walls = record.script.iter().filter(|entry| matches!(entry.what, Intervention::SetWall(..)));
    let distances = walls.map(|entry| {
        let line = wall::extended_path(entry.sketch.as_ref().filter(|sketch| !wall::is_closed(sketch))?);
        layout.topology().everyone().map(|id| distance_to_path(layout.at(id), &line) as u32).min()
    });
    distances.map(Option::unwrap_or_default).fold(ENOUGH, u32::min)
}

/// The record with a server in the place of each of these.
fn with_servers(before: &RunRecord, counterparts: &[NodeId]) -> RunRecord {
    let old = |id: NodeId| if id.is_client() { id } else { counterparts[usize::from(id.index())] };
    let mut record = before.clone();
    record.scenario.nodes = counterparts.len() as u16;
    let topology = record.scenario.topology();
    for client in &mut record.scenario.clients {
        let home = client.home.unwrap_or(NodeId::server(0));
        let distance =
            |id: &NodeId| (!stay_together(before, old(*id), home), old(*id).index().abs_diff(home.index()));
        client.home = topology.servers().min_by_key(distance);
    }
    let layout = Layout::of(&record);
    for entry in &mut record.script {
        let Intervention::SetWall(_, cuts) = &mut entry.what else { continue };
        *cuts = wall::links(topology)
            .filter(|link| cuts.contains(&Link::new(old(link.from), old(link.to))))
            .collect();
        entry.sketch = wall_lines::sketch(cuts, &layout);
    }
    record
}

/// For each new server, the old one whose side it takes. They are in order, so neighbours remain neighbours.
fn counterparts(record: &RunRecord, count: usize) -> Vec<NodeId> {
    let old = Vec::from_iter(record.scenario.topology().servers());
    let is_home = |id: NodeId| record.scenario.clients.iter().any(|client| client.home == Some(id));
    let mut chosen = Vec::new();
    for _ in 0..count {
        // Every side gets one server, and the rest are shared out by the Sainte-Laguë method.
        let priority = |id: &NodeId| {
            let on_side =
                |all: &[NodeId]| all.iter().filter(|other| stay_together(record, *id, **other)).count();
            let quotient = 1_000 * on_side(&old) / (2 * on_side(&chosen) + 1);
            (on_side(&chosen) == 0, quotient, !chosen.contains(id), is_home(*id))
        };
        chosen.extend(old.iter().copied().rev().max_by_key(priority));
    }
    chosen.sort_unstable();
    chosen
}

/// Whether no wall ever comes between two servers.
fn stay_together(record: &RunRecord, one: NodeId, other: NodeId) -> bool {
    let link = Link::new(one, other);
    !record.script.iter().any(|entry| {
        matches!(&entry.what, Intervention::SetWall(_, cuts) if cuts.contains(&link) || cuts.contains(&link.reversed()))
    })
}
