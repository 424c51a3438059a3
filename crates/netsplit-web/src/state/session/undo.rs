//! Unlimited undo and redo: each change is stored as its inverse.

use std::rc::Rc;

use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::document::run_record::RunRecord;

use super::Session;
use super::branch::{BranchId, Place};
use super::tree::Removed;

/// A change, represented by the data needed to undo it.
pub(super) enum UndoableChange {
    /// A branch had this record, and the cursor was at `place`.
    Record { branch: BranchId, record: Rc<RunRecord>, place: Place },
    /// `branch` did not exist; `shown` was the current branch, with the cursor at `place`.
    Absent { branch: BranchId, shown: BranchId, place: Place },
    /// This branch existed.
    Present(Box<Removed>),
}

/// The sequence number of a user action. Changes that one action made to two runs are undone in both.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Act(pub u64);

/// The undo and redo stacks, with the action that made each change.
#[derive(Default)]
pub(super) struct History {
    now: Act,
    done: Vec<(Act, UndoableChange)>,
    undone: Vec<(Act, UndoableChange)>,
}

impl History {
    /// Records a change and clears the redo stack.
    pub(super) fn note(&mut self, change: UndoableChange) {
        self.done.push((self.now, change));
        self.undone.clear();
    }
}

impl Session {
    /// Attributes subsequent changes to this action.
    pub fn begin(&mut self, act: Act) {
        self.history.now = act;
    }

    /// The action of the next change to undo.
    pub(crate) fn last_done(&self) -> Option<Act> {
        self.history.done.last().map(|(act, _)| *act)
    }

    /// The action of the next change to redo.
    pub(crate) fn last_undone(&self) -> Option<Act> {
        self.history.undone.last().map(|(act, _)| *act)
    }

    /// Clears the redo stack after another action.
    pub(crate) fn forget_undone(&mut self) {
        self.history.undone.clear();
    }

    /// Returns whether there is a change to undo.
    pub fn can_undo(&self) -> bool {
        self.last_done().is_some()
    }

    /// Returns whether there is a change to redo.
    pub fn can_redo(&self) -> bool {
        self.last_undone().is_some()
    }

    /// Undoes the last change, if any. Returns the cursor position at the time of the change; the caller seeks there.
    pub fn undo(&mut self) -> Result<Option<Place>, OpenError> {
        let Some((act, change)) = self.history.done.pop() else { return Ok(None) };
        let (inverse, place) = self.swap(change)?;
        self.history.undone.push((act, inverse));
        self.follow_records();
        Ok(Some(place))
    }

    /// Redoes the most recently undone change. Returns the cursor position from before the undo.
    pub(crate) fn redo(&mut self) -> Result<Option<Place>, OpenError> {
        let Some((act, change)) = self.history.undone.pop() else { return Ok(None) };
        let (inverse, place) = self.swap(change)?;
        self.history.done.push((act, inverse));
        self.follow_records();
        Ok(Some(place))
    }

    /// Undoes a change; returns its inverse and the new cursor position.
    fn swap(&mut self, change: UndoableChange) -> Result<(UndoableChange, Place), OpenError> {
        match change {
            UndoableChange::Record { branch, record, place } => {
                self.branches.show(branch);
                let inverse = self.record_change();
                self.branches.current_mut().take(record)?;
                Ok((inverse, place))
            }
            UndoableChange::Absent { branch, shown, place } => {
                self.branches.show(shown);
                let removed = self.branches.remove(branch).expect("changes are undone in reverse order");
                Ok((UndoableChange::Present(Box::new(removed)), place))
            }
            UndoableChange::Present(removed) => {
                let (shown, back) = (self.branches.current().id, self.branches.current().place());
                let (branch, place) = (removed.branch.id, removed.branch.place());
                self.branches.restore(*removed);
                self.branches.show(branch);
                Ok((UndoableChange::Absent { branch, shown, place: back }, place))
            }
        }
    }

    /// The undo entry for a change to the current record.
    pub(super) fn record_change(&self) -> UndoableChange {
        let branch = self.branches.current();
        UndoableChange::Record { branch: branch.id, record: Rc::clone(&branch.record), place: branch.place() }
    }
}
