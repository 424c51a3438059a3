//! Editing the fault schedule. Edits apply within the current branch, so that the user keeps seeing the same list.

use netsplit_scenarios::error::OpenError;
use netsplit_scenarios::run_record::{Entry, RunRecord};
use netsplit_scenarios::sketch::Sketch;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::SimTime;

use super::Session;
use super::branch::Place;

/// An edit to the fault schedule; entries are identified by their index in the record.
#[derive(Clone, Debug, PartialEq)]
pub enum ScriptEdit {
    /// Moves an entry to another time, before all events at that instant.
    Move(usize, SimTime),
    /// Excludes an entry from the run, or includes it again.
    Mute(usize, bool),
    /// Deletes an entry.
    Delete(usize),
    /// Inserts a copy right after an entry.
    Duplicate(usize),
    /// Replaces an entry's intervention and keeps its time; the sketch is how a wall is drawn.
    Replace(usize, Intervention, Option<Sketch>),
    /// Adds entries.
    Add(Vec<Entry>),
}

impl Session {
    /// Edits the fault schedule of the current branch. Returns the index of the changed entry, and the
    /// previous cursor position if it must be restored.
    pub fn edit(&mut self, edit: ScriptEdit) -> Result<(usize, Option<Place>), OpenError> {
        let mut record = self.record().clone();
        let at = edited(&mut record, edit);
        if record.script == self.record().script {
            return Ok((at, None));
        }
        record.expect.clear();
        let change = self.record_change();
        let before = (self.run().now(), self.run().step());
        self.branches.current_mut().take(record.into())?;
        self.noted(change);
        let moved = before != (self.run().now(), self.run().step());
        // An entry added at the cursor is applied immediately.
        let due = self.run().next_at().is_some_and(|next| next <= before.0);
        Ok((at, (moved || due).then_some(Place::At(before.0))))
    }
}

/// Edits a record. A missing entry is not an error: the list may have changed since it was displayed.
fn edited(record: &mut RunRecord, edit: ScriptEdit) -> usize {
    let there = |index: usize| index < record.script.len();
    match edit {
        ScriptEdit::Move(index, at) if there(index) => {
            let entry = record.script.remove(index);
            let at = at.min(record.scenario.until);
            record.insert(Entry { at, rank: 0, ..entry })
        }
        ScriptEdit::Mute(index, muted) if there(index) => {
            record.script[index].muted = muted;
            index
        }
        ScriptEdit::Delete(index) if there(index) => {
            record.script.remove(index);
            index
        }
        ScriptEdit::Duplicate(index) if there(index) => {
            let copy = record.script[index].clone();
            record.script.insert(index + 1, copy);
            index + 1
        }
        ScriptEdit::Replace(index, what, sketch) if there(index) => {
            let entry = &mut record.script[index];
            (entry.what, entry.sketch) = (what, sketch);
            index
        }
        ScriptEdit::Add(entries) => entries.into_iter().fold(0, |_, entry| record.insert(entry)),
        ScriptEdit::Move(index, _)
        | ScriptEdit::Mute(index, _)
        | ScriptEdit::Delete(index)
        | ScriptEdit::Duplicate(index)
        | ScriptEdit::Replace(index, ..) => index,
    }
}
