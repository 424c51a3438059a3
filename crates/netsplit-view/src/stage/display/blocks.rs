//! Draws the newest blocks as linked boxes from left to right, with forks in rows of their own.

use std::collections::BTreeMap;

use netsplit_sim::describe::display::Presentation;
use netsplit_sim::id::NodeId;
use netsplit_words::say;

use crate::geometry::Point;
use crate::stage::words_place::{Area, NARROW};
use crate::svg::element::{Content, element};
use crate::svg::measure::{self, Weight};
use crate::svg::path_data::{path, translate};

use super::chains::{Chains, Linked};
use super::figure::{LETTERS, text, tone};
use super::names;

/// The height of a box, and of a row with the names below its boxes.
const BOX: f64 = 30.0;
const ROW: f64 = 40.0;
/// The length of the link between two boxes.
const LINK: f64 = 16.0;

/// The blocks and the servers' tips in words.
pub(super) fn summary(chains: &Chains<'_>, presentation: &Presentation) -> String {
    let mut words = say!(
        "Blocks in the longest chain: {length}. Abandoned blocks: {abandoned}.",
        length = chains.length(),
        abandoned = chains.blocks.iter().filter(|block| block.is_abandoned).count(),
    );
    for tip in chains.blocks.iter().filter(|block| !block.tips.is_empty()) {
        let servers = named(&tip.tips, presentation).join(", ");
        words.push(' ');
        words.push_str(&say!(
            "The chain of {servers} ends in block {id}.",
            servers,
            id = tip.block.id.as_str()
        ));
    }
    words
}

fn named(servers: &[NodeId], presentation: &Presentation) -> Vec<String> {
    servers.iter().map(|id| names::of(presentation, *id)).collect()
}

/// The row and column of each block that is shown. Column 0 has the blocks of depth `first`.
pub(super) fn cells(chains: &Chains<'_>, first: usize, rows: usize) -> BTreeMap<usize, (usize, usize)> {
    let mut cells = BTreeMap::new();
    // The row and the depths of each branch, including the depth at which it leaves its parent.
    let mut taken: Vec<(usize, usize, usize)> = Vec::new();
    // The longest chain gets the middle row, and forks go below and above it in turn.
    let middle = rows.saturating_sub(1) / 2;
    let in_turn = |turn: usize| if turn % 2 == 1 { middle + turn.div_ceil(2) } else { middle - turn / 2 };
    for branch in &chains.branches {
        let depth = |index: &usize| chains.blocks[*index].depth;
        let shown = &branch[branch.partition_point(|index| depth(index) < first)..];
        let (Some(start), Some(end)) = (shown.first().map(depth), shown.last().map(depth)) else { continue };
        let start = start.saturating_sub(1);
        let is_free =
            |row: &usize| taken.iter().all(|(other, from, to)| other != row || end < *from || *to < start);
        let Some(row) = (0..rows).map(in_turn).find(is_free) else { continue };
        taken.push((row, start, end));
        cells.extend(shown.iter().map(|index| (*index, (row, depth(index) - first))));
    }
    cells
}

pub(super) fn draw(
    chains: &Chains<'_>,
    presentation: &Presentation,
    area: Area,
    selected: Option<NodeId>,
) -> Vec<Content> {
    let (widest, for_tips) = if area.width < NARROW { (70.0, 62.0) } else { (110.0, 130.0) };
    let lines = chains.blocks.iter().flat_map(|block| words(block, presentation));
    let needed =
        lines.map(|(_, line)| measure::width(&line, LETTERS, Weight::Strong) + 9.0).fold(38.0, f64::max);
    let width = needed.min(widest);
    let columns = (((area.width - for_tips) / (width + LINK)) as usize).max(1);
    let rows = ((area.height / ROW) as usize).max(1);
    let cells = cells(chains, chains.length().saturating_sub(columns), rows);
    let origin = area.corner + Point::new(LINK / 2.0, (area.height - rows as f64 * ROW) / 2.0 + 1.0);
    let corner =
        |(row, column): (usize, usize)| origin + Point::new(column as f64 * (width + LINK), row as f64 * ROW);

    let (mut links, mut boxes, mut tips) = (Vec::<Content>::new(), Vec::new(), Vec::new());
    for (&index, &(row, column)) in &cells {
        let (block, at) = (&chains.blocks[index], corner((row, column)));
        let entry = at + Point::new(0.0, BOX / 2.0);
        let bend = entry - Point::new(LINK / 2.0, 0.0);
        let course = match block.parent.and_then(|parent| cells.get(&parent)) {
            Some(parent) => {
                let exit = corner(*parent) + Point::new(width, BOX / 2.0);
                vec![entry, bend, Point::new(bend.x, exit.y), exit]
            }
            // A stub stands for the blocks that are out of sight.
            None => vec![entry, bend],
        };
        if block.parent.is_some() {
            let class = [Some("block-link"), block.is_abandoned.then_some("abandoned")];
            links.push(element!("path", "class" = class, "d" = path(&course, false)).into());
        }
        boxes.push(framed(block, presentation, at, width, selected));
        if !block.tips.is_empty() {
            let later = cells.values().filter(|cell| cell.0 == row && cell.1 > column).min();
            let end = later.map_or(area.corner.x + area.width + 6.0, |cell| corner(*cell).x - LINK / 2.0);
            let (beside, all) = (entry + Point::new(width + 5.0, 3.5), named(&block.tips, presentation));
            tips.push(if later == Some(&(row, column + 1)) {
                let below = at + Point::new(width / 2.0, BOX + 10.0);
                text("block-tip", below, "middle", names::listed(&all, LETTERS, width + LINK - 4.0))
            } else {
                text("block-tip", beside, "start", names::listed(&all, LETTERS, end - beside.x))
            });
        }
    }
    let hidden = chains.blocks.iter().enumerate().filter(|(index, _)| !cells.contains_key(index));
    let hidden: Vec<String> = hidden.flat_map(|(_, block)| named(&block.tips, presentation)).collect();
    if !hidden.is_empty() {
        let note =
            say!("out of sight: {servers}", servers = names::listed(&hidden, LETTERS, area.width * 0.25));
        tips.push(text("figure-note", area.corner + Point::new(area.width, -6.0), "end", note));
    }
    vec![Content::List(links), Content::List(boxes), Content::List(tips)]
}

/// The lines in a box, with their classes: its maker and its label, or else its id.
fn words(linked: &Linked<'_>, presentation: &Presentation) -> Vec<(&'static str, String)> {
    let block = linked.block;
    let mut lines = Vec::from_iter(block.by.map(|id| ("block-maker", names::of(presentation, id))));
    if !block.label.is_empty() {
        lines.push(("block-label", block.label.clone()));
    } else if lines.is_empty() {
        lines.push(("block-label", block.id.clone()));
    }
    lines
}

fn framed(
    block: &Linked<'_>,
    presentation: &Presentation,
    at: Point,
    width: f64,
    selected: Option<NodeId>,
) -> Content {
    let lines = words(block, presentation);
    let first = if lines.len() > 1 { 11.5 } else { 17.0 };
    let mut content: Vec<Content> =
        vec![element!("rect", "width" = width, "height" = BOX, "rx" = "4").into()];
    for (number, (class, line)) in lines.into_iter().enumerate() {
        let line = measure::clipped(&line, LETTERS, Weight::Strong, width - 6.0);
        content.push(text(class, Point::new(width / 2.0, first + 13.0 * number as f64), "middle", line));
    }
    let class = [
        Some("block"),
        block.is_abandoned.then_some("abandoned"),
        Some(block.block.by.map_or("tone-plain", tone)),
        selected.is_some_and(|id| block.tips.contains(&id)).then_some("is-selected"),
    ];
    element!("g", "class" = class, "transform" = translate(at)).with(content).into()
}
