//! Sorts the groups into tiers, and orders each tier so that few edges cross.

use netsplit_sim::describe::graph::{Edge, Graph, Symbol};

/// The positions of the groups, tier by tier. Every edge that closes no cycle leads to a later tier.
pub(super) fn tiers(graph: &Graph) -> Vec<Vec<usize>> {
    let depths = depths(graph);
    let mut tiers = vec![Vec::new(); depths.iter().max().map_or(0, |deepest| deepest + 1)];
    for (group, depth) in depths.iter().enumerate() {
        tiers[*depth].push(group);
    }
    let mut heights = vec![0.0; depths.len()];
    tiers.iter().for_each(|tier| spread(tier, &mut heights));
    // The barycenter heuristic: each group moves to the mean height of its callers, or of those that it calls.
    for is_forward in [true, false, true, false, true] {
        for step in 0..tiers.len() {
            let depth = if is_forward { step } else { tiers.len() - 1 - step };
            let wanted = |group: &usize| mean_height(&graph.edges, *group, is_forward, &heights);
            tiers[depth].sort_by(|a, b| wanted(a).total_cmp(&wanted(b)));
            spread(&tiers[depth], &mut heights);
        }
    }
    tiers
}

/// The length of the longest path to each group.
fn depths(graph: &Graph) -> Vec<usize> {
    let mut depths = vec![0_usize; graph.groups.len()];
    let (mut is_seen, mut order) = (vec![false; depths.len()], Vec::new());
    let sources = (0..depths.len()).filter(|group| graph.edges.iter().all(|edge| edge.to != *group));
    sources.chain(0..depths.len()).for_each(|group| visit(graph, group, &mut is_seen, &mut order));
    // In reverse postorder, exactly the edges that close a cycle lead back.
    while let Some(group) = order.pop() {
        for edge in graph.edges.iter().filter(|edge| edge.from == group && order.contains(&edge.to)) {
            depths[edge.to] = depths[edge.to].max(depths[group] + 1);
        }
    }
    depths
}

fn visit(graph: &Graph, group: usize, is_seen: &mut [bool], postorder: &mut Vec<usize>) {
    if !std::mem::replace(&mut is_seen[group], true) {
        for edge in graph.edges.iter().filter(|edge| edge.from == group && !is_subscription(graph, edge)) {
            visit(graph, edge.to, is_seen, postorder);
        }
        postorder.push(group);
    }
}

/// Whether an edge leads from a topic back to one of its publishers that has other callers. Such services belong side
/// by side, before their topic.
fn is_subscription(graph: &Graph, Edge { from, to }: &Edge) -> bool {
    graph.groups[*from].symbol == Symbol::Waves
        && graph.edges.contains(&Edge { from: *to, to: *from })
        && graph.edges.iter().any(|other| other.to == *to && other.from != *from)
}

fn spread(tier: &[usize], heights: &mut [f64]) {
    for (rank, group) in tier.iter().enumerate() {
        heights[*group] = (rank as f64 + 0.5) / tier.len() as f64;
    }
}

fn mean_height(edges: &[Edge], group: usize, of_callers: bool, heights: &[f64]) -> f64 {
    let ends = edges.iter().map(|edge| if of_callers { (edge.to, edge.from) } else { (edge.from, edge.to) });
    let others = ends.filter(|(own, _)| *own == group).map(|(_, other)| heights[other]);
    let (sum, count) = others.fold((0.0, 0_u32), |(sum, count), height| (sum + height, count + 1));
    if count == 0 { heights[group] } else { sum / f64::from(count) }
}
