//! Editing the fault schedule. Edits apply within the current branch, so that the user keeps seeing the same list.

use std::ops::Range;

use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::document::run_record::{Entry, RunRecord};
use netsplit_scenarios::document::sketch::Sketch;
use netsplit_scenarios::faults::crash_while_sending::faults_and_changes;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::SimTime;

use super::Session;
use super::branch::Place;

/// An edit to the fault schedule; entries are identified by their index in the record. A crash while sending
/// is moved, muted, deleted and duplicated together with its unsent messages.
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
        let changed = edited(&mut record, edit);
        let at = fault_at(&record, changed).start;
        if record.script == self.record().script {
            return Ok((at, None));
        }
        record.forget_claims();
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

/// The entries that form one fault with the entry at `index`; none if there is no such entry.
fn fault_at(record: &RunRecord, index: usize) -> Range<usize> {
    faults_and_changes(&record.script, record.scenario.has_map())
        .find(|fault| fault.contains(&index))
        .unwrap_or(index..index)
}

/// Edits a record. A missing entry is not an error: the list may have changed since it was displayed.
fn edited(record: &mut RunRecord, edit: ScriptEdit) -> usize {
    let there = |index: usize| index < record.script.len();
    match edit {
        ScriptEdit::Move(index, at) if there(index) => {
            let (fault, at) = (fault_at(record, index), at.min(record.scenario.until));
            let moved: Vec<Entry> = record.script.drain(fault).collect();
            moved.into_iter().fold(0, |_, entry| record.insert(Entry { at, rank: 0, ..entry }))
        }
        ScriptEdit::Mute(index, muted) if there(index) => {
            let fault = fault_at(record, index);
            record.script[fault].iter_mut().for_each(|entry| entry.muted = muted);
            index
        }
        ScriptEdit::Delete(index) if there(index) => {
            let fault = fault_at(record, index);
            record.script.drain(fault);
            index
        }
        ScriptEdit::Duplicate(index) if there(index) => {
            let fault = fault_at(record, index);
            let (end, copy) = (fault.end, record.script[fault].to_vec());
            record.script.splice(end..end, copy);
            end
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
