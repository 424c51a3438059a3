//! Turns the blocks of all servers into a forest, and that into straight runs of blocks.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use netsplit_sim::describe::display::{Annotations, Block};
use netsplit_sim::id::NodeId;

/// A block in the forest.
pub(super) struct Linked<'a> {
    pub block: &'a Block,
    /// `None` if the parent is unknown, or if the link to it would close a cycle.
    pub parent: Option<usize>,
    /// The number of blocks before it.
    pub depth: usize,
    /// The servers whose chain ends here.
    pub tips: Vec<NodeId>,
    /// Whether it is in no server's chain.
    pub is_abandoned: bool,
}

/// The forest of blocks.
pub(super) struct Chains<'a> {
    /// In the order of their ids.
    pub blocks: Vec<Linked<'a>>,
    /// Each block is in one branch, which follows the longest way on from its first block. The longest chain comes
    /// first, then the branches that are in use, each kind from old to new.
    pub branches: Vec<Vec<usize>>,
}

impl<'a> Chains<'a> {
    pub(super) fn new(annotations: &'a Annotations) -> Self {
        let by_id: BTreeMap<&str, &Block> =
            annotations.blocks.iter().map(|block| (block.id.as_str(), block)).collect();
        let ids: Vec<&str> = by_id.keys().copied().collect();
        let find = |id: Option<&str>| ids.binary_search(&id?).ok();
        let linked = |block: &'a Block| Linked {
            block,
            parent: find(block.parent.as_deref()),
            depth: 0,
            tips: Vec::new(),
            is_abandoned: true,
        };
        let mut blocks: Vec<Linked<'a>> = by_id.values().copied().map(linked).collect();
        for (index, server) in (0..u16::MAX).zip(&annotations.servers) {
            if let Some(tip) = find(server.tip.as_deref()) {
                blocks[tip].tips.push(NodeId::server(index));
                blocks[tip].is_abandoned = false;
            }
        }
        let order = parents_first(&mut blocks);
        // For each block, the depth that its branch reaches, and the child that the branch goes on with.
        let mut reach: Vec<usize> = blocks.iter().map(|block| block.depth).collect();
        let mut next: Vec<Option<usize>> = vec![None; blocks.len()];
        for &index in order.iter().rev() {
            let Some(parent) = blocks[index].parent else { continue };
            let rank = |child: usize| (reach[child], !blocks[child].is_abandoned, Reverse(child));
            if next[parent].is_none_or(|other| rank(index) > rank(other)) {
                next[parent] = Some(index);
                reach[parent] = reach[index];
            }
            if !blocks[index].is_abandoned {
                blocks[parent].is_abandoned = false;
            }
        }
        let mut firsts = order;
        firsts.retain(|index| blocks[*index].parent.is_none_or(|parent| next[parent] != Some(*index)));
        let roots = firsts.iter().copied().filter(|first| blocks[*first].parent.is_none());
        let longest = roots.max_by_key(|root| (reach[*root], !blocks[*root].is_abandoned, Reverse(*root)));
        firsts.sort_by_key(|&first| {
            (Some(first) != longest, blocks[first].is_abandoned, blocks[first].depth, first)
        });
        let branch = |first: usize| -> Vec<usize> {
            std::iter::successors(Some(first), |index| next[*index]).collect()
        };
        Self { branches: firsts.into_iter().map(branch).collect(), blocks }
    }

    /// The number of blocks in the longest chain.
    pub(super) fn length(&self) -> usize {
        self.branches.first().map_or(0, Vec::len)
    }
}

/// Sets the depths and breaks cycles. Returns the blocks in an order in which parents precede their children.
fn parents_first(blocks: &mut [Linked<'_>]) -> Vec<usize> {
    let mut order = Vec::with_capacity(blocks.len());
    let mut is_seen = vec![false; blocks.len()];
    for start in 0..blocks.len() {
        let (mut trail, mut at) = (Vec::new(), Some(start));
        while let Some(index) = at.filter(|index| !is_seen[*index]) {
            is_seen[index] = true;
            trail.push(index);
            at = blocks[index].parent;
        }
        if let (Some(end), Some(&oldest)) = (at, trail.last())
            && trail.contains(&end)
        {
            blocks[oldest].parent = None;
        }
        for index in trail.into_iter().rev() {
            blocks[index].depth = blocks[index].parent.map_or(0, |parent| blocks[parent].depth + 1);
            order.push(index);
        }
    }
    order
}
