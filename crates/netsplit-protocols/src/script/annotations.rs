//! The values of the fields that a script's `SHOW` names. A value of the wrong type is not shown.

use netsplit_script::Data;
use netsplit_script::functions::index_of;
use netsplit_script::show::Show;
use netsplit_sim::describe::display::{Annotations, Block, Figure, ServerAnnotation};
use netsplit_sim::time::SimTime;

use super::{Scripted, plot};
use crate::kit::prelude::*;

pub(super) fn at(world: &World<Scripted>, now: SimTime) -> Annotations {
    let script = &world.config().script;
    let Some(show) = script.show() else { return Annotations::default() };
    let topology = world.topology();
    let mut blocks = BTreeMap::new();
    let annotate = |id: NodeId| {
        let state =
            world.server(id).map_or_else(|| world.disk(id).state(script).into(), |up| up.state.clone());
        let field = |name: &Option<String>| state.get(name.as_ref()?);
        let mut arrows = show.arrows.iter().map(|name| servers_in(state.get(name), topology));
        let held = blocks_in(show, &state, topology);
        let tip = field(&show.tip).and_then(id_of).or_else(|| Some(held.last()?.id.clone()));
        blocks.extend(held.into_iter().map(|block| (block.id.clone(), block)));
        let has_clock = show.presentation.figure == Some(Figure::Clocks);
        ServerAnnotation {
            label: field(&show.label).map(|value| label(&value)).unwrap_or_default(),
            arrows: arrows.next().unwrap_or_default(),
            minor_arrows: arrows.flatten().collect(),
            tip,
            clock: plot::reading(show, world, id, now).filter(|_| has_clock).map(|reading| reading.point),
        }
    };
    let servers = topology.servers().map(annotate).collect();
    Annotations { servers, blocks: blocks.into_values().collect() }
}

fn label(value: &Data) -> String {
    match value.items() {
        Some(items) => Vec::from_iter(items.iter().map(Data::to_string)).join(" "),
        None if value.value().is_unit() => String::new(),
        None => value.to_string(),
    }
}

/// The servers in a list, or a single one.
fn servers_in(value: Option<Data>, topology: Topology) -> Vec<NodeId> {
    let items = value.map(|value| value.items().unwrap_or_else(|| vec![value])).unwrap_or_default();
    let indices = items.iter().filter_map(|item| index_of(item.value().as_int().ok()?));
    indices.filter(|index| *index < topology.servers).map(NodeId::server).collect()
}

fn blocks_in(show: &Show, state: &Data, topology: Topology) -> Vec<Block> {
    let field = show.figure.as_ref().filter(|_| show.presentation.figure == Some(Figure::Blocks));
    let items = field.and_then(|name| state.get(name)?.items()).unwrap_or_default();
    let block = |item: &Data| {
        Some(Block {
            id: id_of(item.get("id")?)?,
            parent: item.get("parent").and_then(id_of),
            by: servers_in(item.get("by"), topology).first().copied(),
            label: item.get("label").map(|value| label(&value)).unwrap_or_default(),
        })
    };
    items.iter().filter_map(block).collect()
}

fn id_of(value: Data) -> Option<String> {
    (!value.value().is_unit()).then(|| value.to_string())
}
