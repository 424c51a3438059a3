//! What servers have forgotten in their restarts.

use std::collections::BTreeMap;

use netsplit_sim::describe::Field;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::{Run, Status};
use netsplit_words::say;

use super::changes::shortened;

/// The most fields in one sentence.
const MOST: usize = 6;

/// Records the losses while a run is replayed.
pub(crate) struct Losses {
    /// The servers that will restart: their fields when they last ran, and whether they have crashed since.
    servers: BTreeMap<NodeId, (Vec<Field>, bool)>,
    pub(super) sentences: BTreeMap<Step, String>,
}

impl Losses {
    pub(crate) fn new(run: &dyn Run) -> Self {
        let servers = run.script().iter().filter_map(|entry| match entry.what {
            Intervention::Restart(id) => Some((id, (run.node(id).fields, false))),
            _ => None,
        });
        Self { servers: servers.collect(), sentences: BTreeMap::new() }
    }

    pub(crate) fn after_step(&mut self, run: &dyn Run, node: NodeId) {
        let Some((fields, has_crashed)) = self.servers.get_mut(&node) else { return };
        if run.status(node) == Status::Crashed {
            *has_crashed = true;
            return;
        }
        let before = std::mem::replace(fields, run.node(node).fields);
        if !std::mem::take(has_crashed) {
            return;
        }
        let lost = before.iter().filter(|field| !fields.contains(field));
        let mut lost = Vec::from_iter(lost.map(|it| format!("{} = {}", it.name, shortened(&it.value))));
        if lost.len() > MOST {
            lost.splice(MOST.., ["…".to_owned()]);
        }
        if !lost.is_empty() {
            self.sentences.insert(
                run.step(),
                say!("After the restart, {node} no longer has {fields}.", node, fields = lost.join(", ")),
            );
        }
    }
}
