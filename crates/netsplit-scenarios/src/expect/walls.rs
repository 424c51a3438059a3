//! Finds the periods in which walls divided the servers.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use netsplit_sim::id::{Link, NodeId, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

/// The time spans, up to the cursor, in which walls divided the servers. Moving a wall by removing it and
/// adding another at the same instant does not end a span. The span of a wall that is still active has no
/// end.
pub(super) fn divided(run: &dyn Run) -> Vec<Range<SimTime>> {
    let servers: Vec<NodeId> = run.topology().servers().collect();
    let mut walls: BTreeMap<WallId, &BTreeSet<Link>> = BTreeMap::new();
    let mut spans: Vec<Range<SimTime>> = Vec::new();
    let mut stands = false;
    for entry in &run.fault_schedule()[..run.applied()] {
        match &entry.what {
            Intervention::SetWall(wall, cuts) => drop(walls.insert(*wall, cuts)),
            Intervention::RemoveWall(wall) => drop(walls.remove(wall)),
            _ => continue,
        }
        let divides = are_divided(&servers, &|link| walls.values().any(|cuts| cuts.contains(&link)));
        match spans.last_mut() {
            Some(last) if stands && !divides => last.end = entry.at,
            Some(last) if !stands && divides && last.end == entry.at => last.end = SimTime::MAX,
            _ if !stands && divides => spans.push(entry.at..SimTime::MAX),
            _ => {}
        }
        stands = divides;
    }
    spans
}

/// Whether the servers are split into sides with no round trip between them, that is, whether the
/// bidirectional links fail to connect them all.
fn are_divided(servers: &[NodeId], is_cut: &dyn Fn(Link) -> bool) -> bool {
    let talk = |one: NodeId, other: NodeId| !is_cut(Link::new(one, other)) && !is_cut(Link::new(other, one));
    let mut reached: Vec<NodeId> = servers.first().copied().into_iter().collect();
    let mut next = 0;
    while let Some(&from) = reached.get(next) {
        let new = servers.iter().filter(|id| !reached.contains(id) && talk(from, **id));
        let new: Vec<NodeId> = new.copied().collect();
        reached.extend(new);
        next += 1;
    }
    reached.len() < servers.len()
}
