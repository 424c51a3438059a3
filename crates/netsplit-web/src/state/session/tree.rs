//! The branches of a session: the list, the current branch, and their shared past.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_sim::time::SimTime;

use super::branch::{Branch, BranchId, Fork};
use super::naming::{by_setup, numbered, set_apart};

/// One or more branches, one of which is shown. Each branch comes after its parent.
pub(super) struct Branches {
    list: Vec<Branch>,
    current: BranchId,
    next: u32,
}

/// A branch that was taken out of the tree, so that it can be put back where it was.
pub(super) struct Removed {
    pub(super) branch: Branch,
    position: usize,
    children: Vec<BranchId>,
}

impl Branches {
    /// A tree with one branch, which is shown.
    pub(super) fn new(first: Branch) -> Self {
        let (current, next) = (first.id, first.id.0 + 1);
        Self { list: vec![first], current, next }
    }

    /// Puts the only branch into a list of others, at this position.
    pub(super) fn join(&mut self, mut others: Vec<Branch>, position: usize, id: BranchId) {
        self.list.iter_mut().for_each(|only| only.id = id);
        let after = others.split_off(position.min(others.len()));
        self.list.splice(..0, others);
        self.list.extend(after);
        self.current = id;
        self.next = self.list.iter().map(|branch| branch.id.0.saturating_add(1)).max().unwrap_or_default();
    }

    /// All branches.
    pub(super) fn all(&self) -> &[Branch] {
        &self.list
    }

    /// The branch with this ID, if it exists.
    pub(super) fn get(&self, id: BranchId) -> Option<&Branch> {
        self.list.iter().find(|branch| branch.id == id)
    }

    pub(super) fn get_mut(&mut self, id: BranchId) -> Option<&mut Branch> {
        self.list.iter_mut().find(|branch| branch.id == id)
    }

    /// The current branch.
    pub(super) fn current(&self) -> &Branch {
        self.get(self.current).expect("the current branch is never removed")
    }

    pub(super) fn current_mut(&mut self) -> &mut Branch {
        self.get_mut(self.current).expect("the current branch is never removed")
    }

    /// Allocates a new branch ID.
    pub(super) fn fresh(&mut self) -> BranchId {
        let id = BranchId(self.next);
        self.next += 1;
        id
    }

    /// Shows another branch; the previous one records its outcome. Returns whether the branch exists.
    pub(super) fn show(&mut self, id: BranchId) -> bool {
        if self.get(id).is_none() {
            return false;
        }
        if id != self.current {
            self.current_mut().leave();
            self.current = id;
            self.current_mut().enter();
        }
        true
    }

    /// Inserts a new branch after its parent.
    pub(super) fn insert(&mut self, branch: Branch) {
        let parent = branch.fork.map(|fork| fork.from);
        let place = self.list.iter().position(|other| Some(other.id) == parent);
        self.list.insert(place.map_or(self.list.len(), |place| place + 1), branch);
    }

    /// Removes a branch and attaches its children to its parent. The only branch and the current branch
    /// cannot be removed.
    pub(super) fn remove(&mut self, id: BranchId) -> Option<Removed> {
        let position = self.list.iter().position(|branch| branch.id == id)?;
        if id == self.current {
            return None;
        }
        let branch = self.list.remove(position);
        let mut children = Vec::new();
        for child in &mut self.list {
            if let Some(fork) = child.fork.filter(|fork| fork.from == id) {
                child.fork = branch.fork.map(|parent| Fork { from: parent.from, at: parent.at.min(fork.at) });
                children.push(child.id);
            }
        }
        Some(Removed { branch, position, children })
    }

    /// Puts a branch back where it was.
    pub(super) fn restore(&mut self, removed: Removed) {
        let Removed { branch, position, children } = removed;
        for child in self.list.iter_mut().filter(|child| children.contains(&child.id)) {
            let at = parting(&branch.record, &child.record).unwrap_or(child.run.now());
            child.fork = Some(Fork { from: branch.id, at });
        }
        self.list.insert(position.min(self.list.len()), branch);
    }

    /// Where a branch forks from its parent, given their current records: an edit may have moved the fork
    /// earlier, and a different experiment shares nothing.
    pub(super) fn fork_of(&self, branch: &Branch) -> Option<Fork> {
        let fork = branch.fork?;
        let parent = self.get(fork.from)?;
        if parent.record.scenario != branch.record.scenario {
            return None;
        }
        let at = parting(&parent.record, &branch.record).map_or(fork.at, |at| at.min(fork.at));
        Some(Fork { at, ..fork })
    }

    /// Names each branch that the user has not named after what now distinguishes it, in order of creation.
    pub(super) fn name_by_difference(&mut self, opened: &RunRecord, first_name: &str) {
        let named = self.list.iter().filter(|branch| branch.named);
        let mut taken: Vec<String> = named.map(|branch| branch.name.clone()).collect();
        for id in (0..self.next).map(BranchId) {
            let Some(branch) = self.get(id).filter(|branch| !branch.named) else { continue };
            let wanted = self.difference(branch, opened);
            let name = numbered(wanted.as_deref().unwrap_or(first_name), &taken);
            if let Some(branch) = self.get_mut(id) {
                branch.name.clone_from(&name);
            }
            taken.push(name);
        }
    }

    /// Describes how a branch differs from its parent, or from the run that was opened. The original branch
    /// keeps its name despite interventions, unless it becomes a different experiment.
    fn difference(&self, branch: &Branch, opened: &RunRecord) -> Option<String> {
        if branch.id == BranchId(0) {
            return by_setup(&branch.record.scenario, &opened.scenario, branch.run.about());
        }
        // Two versions of an edited script are closer to each other than to the script that was opened.
        let is_edited = |one: &Branch| code::text(&one.record.scenario) != code::text(&opened.scenario);
        let parent = branch.fork.and_then(|fork| self.get(fork.from));
        let parent = parent
            .filter(|parent| self.fork_of(branch).is_some() || (is_edited(branch) && is_edited(parent)));
        set_apart(&branch.record, parent.map_or(opened, |parent| &parent.record), &*branch.run)
    }
}

/// The time at which two fault schedules first differ.
fn parting(one: &RunRecord, other: &RunRecord) -> Option<SimTime> {
    let (one, other) = (one.scheduled(), other.scheduled());
    let shared = one.iter().zip(&other).take_while(|(one, other)| one == other).count();
    let next = [one.get(shared), other.get(shared)];
    next.into_iter().flatten().map(|line| line.at).min()
}
