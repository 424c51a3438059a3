//! The sides of a wall: which nodes could communicate while it was active.

use std::collections::BTreeSet;

use netsplit_sim::fault::{self, FaultKind};
use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_words::say;

use crate::format;
use crate::stage::groups;

/// A set of nodes that can reach each other, directly or indirectly.
#[derive(Clone, Debug, PartialEq)]
pub struct SideOf {
    /// `n1, n5, c1`; `everybody` if nothing separates them.
    pub name: String,
    /// The nodes on this side.
    pub members: BTreeSet<NodeId>,
}

/// The sides of the walls active at the cursor, or else of the most recent wall. If there never was a wall,
/// all nodes are on one side.
pub fn sides(run: &dyn Run) -> Vec<SideOf> {
    let _names = run.use_names();
    let cuts = standing(run).or_else(|| last(run)).unwrap_or_default();
    let everyone = run.topology().everyone();
    let free = |link: Link| {
        let clients = link.from.is_client() && link.to.is_client();
        !clients && !cuts.contains(&link) && !cuts.contains(&link.reversed())
    };
    let parts = groups::components(everyone, free);
    let alone = parts.len() == 1;
    let name = |members: &BTreeSet<NodeId>| match alone {
        true => say!("all nodes").to_owned(),
        false => format::names(members.iter().copied()),
    };
    parts.into_iter().map(|members| SideOf { name: name(&members), members }).collect()
}

fn standing(run: &dyn Run) -> Option<BTreeSet<Link>> {
    let walls = run.walls();
    (!walls.is_empty()).then(|| walls.into_iter().flat_map(|(_, cuts)| cuts).collect())
}

fn last(run: &dyn Run) -> Option<BTreeSet<Link>> {
    let raised = fault::so_far(run).into_iter().rfind(|fault| matches!(fault.kind, FaultKind::Wall(_)));
    match &run.fault_schedule().get(raised?.start.entry)?.what {
        Intervention::SetWall(_, cuts) => Some(cuts.clone()),
        _ => None,
    }
}
