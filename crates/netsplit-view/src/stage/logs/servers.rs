//! What the servers on the stage show of the logs.

use netsplit_words::say;

use super::{Authority, Logs, Row};
use crate::stage::layout::Sizes;
use crate::stage::node_picture::{NodeFacts, NodePicture, StorePicture};

impl Logs {
    /// Marks the old leaders. Beside a table, a server shows no entries of its own. Without one, each shows a strip.
    pub(crate) fn annotate(
        &self,
        nodes: &mut [NodePicture],
        facts: &mut [NodeFacts],
        sizes: Sizes,
        has_table: bool,
    ) {
        for row in &self.rows {
            let place = usize::from(row.node.index());
            let (node, facts) = (&mut nodes[place], &mut facts[place]);
            if row.authority == Authority::OldLeader {
                let role = say!("old {role}", role = node.role.name);
                node.accessible = format!("{}, {role}", node.accessible);
                facts.old_role = Some(role);
            }
            if !has_table {
                // A strip has so few cells that it leaves the end of its log only to show a conflict.
                if self.conflict.is_some() {
                    facts.entries = row.entries.iter().flatten().cloned().collect();
                    node.store = strip(row, sizes);
                }
            } else if row.authority != Authority::None && facts.role_word(node, sizes.node).is_none() {
                node.store = StorePicture::Rows { rows: vec![facts.role(node).to_owned()], more: 0 };
            } else {
                node.store = StorePicture::Nothing.below(facts.progress.clone());
            }
        }
    }

    /// Leaves out the epochs of the entries if they are all the same, and that of each server that has the leader's.
    pub(crate) fn omit_repeated_epochs(&mut self, nodes: &mut [NodePicture], facts: &mut [NodeFacts]) {
        let first = self.entries().next().map(|entry| entry.epoch);
        if self.entries().all(|entry| Some(entry.epoch) == first) {
            let entries = self.rows.iter_mut().flat_map(|row| row.entries.iter_mut().flatten());
            entries.for_each(|entry| entry.cell.epoch.clear());
        }
        let Some(leader) = self.rows.iter().find(|row| row.authority == Authority::Leader) else { return };
        let repeats = |row: &&Row| row.authority == Authority::None && row.badge == leader.badge;
        for row in self.rows.iter().filter(repeats).filter(|row| row.epoch.is_some()) {
            let place = usize::from(row.node.index());
            nodes[place].badge.clear();
            facts[place].brief_badge = None;
        }
    }
}

fn strip(row: &Row, sizes: Sizes) -> StorePicture {
    let cells = Vec::from_iter(row.entries.iter().flatten().map(|entry| entry.cell.clone()));
    match cells.first().filter(|_| sizes.cells > 0) {
        Some(first) => StorePicture::Log { earlier: first.index - 1, cells },
        None => StorePicture::Nothing,
    }
}
