//! The branches of a session in storage. They are found by the run that is shown, which is all that an address has.

use std::rc::Rc;

use netsplit_parts::Missing;
use netsplit_scenarios::document::error::LinkError;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::input::needs;
use netsplit_scenarios::lesson::naming::key_of;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::link::{self, Position};
use netsplit_scenarios::open::open_read;
use netsplit_sim::time::SimTime;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::{Branch, BranchId, Fork, Session};
use crate::browser::Storage;

/// What storage has of a session.
#[derive(Default)]
pub(super) struct Stored {
    item: Option<String>,
    /// Whether a branch has changed since.
    pub(super) is_outdated: bool,
}

/// Runs are stored as links, which every later release opens.
#[derive(Serialize, Deserialize)]
struct StoredTree {
    /// The run that a reset restores.
    opened: String,
    others: Vec<StoredBranch>,
    shown: StoredBranch,
    /// The position of the shown branch among the others.
    position: usize,
}

#[derive(Serialize, Deserialize)]
struct StoredBranch {
    id: u32,
    name: String,
    is_named: bool,
    parent: Option<u32>,
    fork_nanos: u64,
    furthest_nanos: u64,
    link: String,
}

impl StoredBranch {
    fn of(branch: &Branch) -> Self {
        Self {
            id: branch.id.0,
            name: branch.name.clone(),
            is_named: branch.named,
            parent: branch.fork.map(|fork| fork.from.0),
            fork_nanos: branch.fork.map_or(0, |fork| fork.at.0),
            furthest_nanos: branch.furthest.0,
            link: link_to(&branch.record),
        }
    }

    /// Gives a branch everything but its run.
    fn describe(&self, branch: &mut Branch) {
        branch.name.clone_from(&self.name);
        branch.named = self.is_named;
        branch.fork = self.parent.map(|parent| Fork { from: BranchId(parent), at: SimTime(self.fork_nanos) });
        branch.furthest = branch.furthest.max(SimTime(self.furthest_nanos));
    }

    /// A hidden branch, replayed as far as it had been watched.
    fn open(&self) -> Result<Branch, LinkError> {
        let record = record_of(&self.link)?;
        let run = open_read(&record)?;
        let mut branch = Branch::new(BranchId(self.id), String::new(), Rc::new(record), run);
        self.describe(&mut branch);
        branch.leave();
        Ok(branch)
    }
}

impl Session {
    /// Stores the branches if they have changed. Returns whether storage accepted that, or `None` if nothing was due.
    pub(crate) fn store_branches(&mut self, storage: &dyn Storage) -> Option<bool> {
        if !std::mem::take(&mut self.stored.is_outdated) {
            return None;
        }
        let removed = self.stored.item.take().map(|item| storage.remove(&item));
        if self.branches().len() == 1 {
            return removed;
        }
        let shown = self.branch();
        let tree = StoredTree {
            opened: link_to(&self.opened),
            others: self.branches().iter().filter(|it| it.id != shown.id).map(StoredBranch::of).collect(),
            shown: StoredBranch::of(shown),
            position: self.branches().iter().take_while(|it| it.id != shown.id).count(),
        };
        let item = self.stored.item.insert(item_of(&tree.shown.link));
        Some(storage.set(item, &json!(tree).to_string()))
    }

    /// Adds the branches that were stored beside this run, unless it has been changed.
    pub(crate) fn restore_branches(
        &mut self,
        storage: &dyn Storage,
    ) -> Result<Result<(), LinkError>, Missing> {
        if self.can_undo() || self.can_redo() || self.branches().len() > 1 {
            return Ok(Ok(()));
        }
        let item = item_of(&link_to(self.record()));
        // Other pages of the site can write there too.
        let tree = storage.get(&item).and_then(|json| serde_json::from_value(json.parse().ok()?).ok());
        let Some(tree): Option<StoredTree> = tree else { return Ok(Ok(())) };
        // A lab that became another system has branches with different protocols.
        let links = tree.others.iter().map(|branch| &branch.link).chain([&tree.opened]);
        links.filter_map(|link| parse_fragment(link).ok()).try_for_each(|link| needs::of_fragment(&link))?;
        self.stored.item = Some(item);
        Ok(self.take_tree(&tree))
    }

    fn take_tree(&mut self, tree: &StoredTree) -> Result<(), LinkError> {
        let others = tree.others.iter().map(StoredBranch::open).collect::<Result<_, _>>()?;
        self.opened = Rc::new(record_of(&tree.opened)?);
        tree.shown.describe(self.branches.current_mut());
        self.branches.join(others, tree.position, BranchId(tree.shown.id));
        Ok(())
    }
}

fn item_of(shown_link: &str) -> String {
    ["netsplit-branches ", &key_of(&[shown_link])].concat()
}

fn link_to(record: &RunRecord) -> String {
    link::share(record, &Position::default(), &[]).to_string()
}

fn record_of(link: &str) -> Result<RunRecord, LinkError> {
    Ok(link::load(&parse_fragment(link)?)?.record)
}
