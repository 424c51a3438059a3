//! Draws walls of which only the sides are known, as in a lesson or after the cluster has changed.

use std::collections::BTreeSet;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::document::sketch::{Sketch, WallShape};
use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::intervention::Intervention;
use netsplit_view::stage::layout::Layout;
use netsplit_view::stage::{groups, wall};

/// Adds a drawing to each wall that has none, if a line can separate exactly its sides.
pub(crate) fn with_wall_lines(mut record: RunRecord) -> RunRecord {
    let layout = Layout::of(&record);
    let is_sequence = record.scenario.extension.sequence.is_some();
    for entry in &mut record.script {
        if let (Intervention::SetWall(_, cuts), None) = (&entry.what, &entry.sketch) {
            let with_clients = is_sequence.then(|| sketch_with_clients_at_home(cuts, &layout)).flatten();
            entry.sketch = with_clients.or_else(|| sketch(cuts, &layout));
        }
    }
    record
}

/// A client on no side keeps all its links, but should not be drawn across the wall from the server that it asks.
fn sketch_with_clients_at_home(cuts: &BTreeSet<Link>, layout: &Layout) -> Option<Sketch> {
    let is_free = |id: &NodeId| cuts.iter().all(|link| link.from != *id && link.to != *id);
    let side = |id: NodeId| if id.is_client() && is_free(&id) { layout.home(id) } else { id };
    let mut wider = BTreeSet::new();
    wider.extend(
        wall::links(layout.topology())
            .filter(|link| cuts.contains(&Link::new(side(link.from), side(link.to)))),
    );
    Some(Sketch { doors: layout.topology().everyone().filter(is_free).collect(), ..sketch(&wider, layout)? })
}

/// A line that cuts exactly these links in the current layout, if there is one.
pub(super) fn sketch(cuts: &BTreeSet<Link>, layout: &Layout) -> Option<Sketch> {
    // A server's links reveal the whole other side; a client has no links to other clients.
    let first = cuts.iter().find(|link| !link.from.is_client())?.from;
    let across = |id: NodeId| cuts.contains(&Link::new(first, id)) || cuts.contains(&Link::new(id, first));
    let mentioned = |id: NodeId| cuts.iter().any(|link| link.from == id || link.to == id);
    let everyone: Vec<NodeId> = layout.topology().everyone().collect();
    let left = everyone.iter().copied().filter(|id| mentioned(*id) && !across(*id)).collect();
    let doors = everyone.into_iter().filter(|id| !mentioned(*id)).collect();
    let one_way = !cuts.iter().all(|link| cuts.contains(&link.reversed()));
    let kind = Sketch { path: Vec::new(), shape: WallShape::Line, one_way, flipped: false, doors };
    groups::separating(cuts, &left, &kind, layout)
}
