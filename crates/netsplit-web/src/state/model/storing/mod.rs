//! What the page keeps in the browser's storage, and takes from there on the next visit.
//!
//! | what | where |
//! |---|---|
//! | work on a lesson, and the place in it | `teaching/keeping.rs` |
//! | the latest draft of an exercise, and its passing solution | `exercise.rs` |
//! | a reader's changes to an embedded sequence or script | `figure.rs` |
//! | the branches of a run | here, and `session/stored.rs` |
//!
//! `lifetime.rs` knows for how long the browser keeps all this.

mod exercise;
mod figure;
pub(super) mod lifetime;

use netsplit_words::say;

use super::{Effects, Model};
use crate::browser::Storage;
use crate::state::drafts::{SEQUENCES, StoredDrafts};

/// What has been stored or restored so far.
#[derive(Default)]
pub(super) struct Storing {
    /// Whether the run comes from the address bar, as after a reload, and its branches have not been looked for.
    pub(super) may_have_branches: bool,
    /// Whether a run has been opened, and the draft and the solution of its exercise have not been looked for.
    pub(super) may_have_draft: bool,
    /// How many of the model's solutions have been stored.
    solutions: usize,
    figure: Option<figure::Edit>,
    /// The sequence that was edited last before this visit, or an empty text; `None` until it has been looked for.
    pub(super) last_sequence: Option<String>,
    /// Whether the last attempt to store failed.
    pub(super) has_failed: bool,
    pub(super) lifetime: lifetime::Lifetime,
}

pub(super) fn refusal() -> &'static str {
    say!("This browser does not keep your work: its storage is blocked or full.")
}

impl Model {
    /// Takes in what is stored for the lesson, exercise or figure that is open, and stores what has changed.
    /// `has_changed` says that another tab wrote something.
    pub fn keep_work(&mut self, storage: &dyn Storage, has_changed: bool) -> Effects {
        self.recognise_lesson();
        if !self.keeps_in_browser() {
            return self.take_in_file();
        }
        if self.storing.last_sequence.is_none() {
            let drafts = StoredDrafts::read(storage, SEQUENCES);
            self.storing.last_sequence =
                Some(drafts.all().first().map(|it| it.code.clone()).unwrap_or_default());
        }
        let of_student = self.find_students(storage);
        // A file only adds to the stored work, so it comes between reading that and storing the result.
        let of_lesson = self
            .keep_lesson(storage, has_changed)
            .and(self.take_in_file())
            .and(self.keep_lesson(storage, false));
        of_student.and(of_lesson).and(self.keep_exercise(storage)).and(self.keep_figure(storage))
    }

    /// Stores the branches in the tab's own storage, or restores them. The address has only the one that is shown,
    /// and an embedded page has no address to return to.
    pub fn keep_branches(&mut self, tab: &dyn Storage) {
        if self.options.embed || self.sequence().is_some() {
            return;
        }
        if self.storing.may_have_branches {
            // This is called again whenever a part has loaded.
            let Ok(restored) = self.sides.active.restore_branches(tab) else { return };
            self.storing.may_have_branches = false;
            self.revision += 1;
            if let Err(error) = restored {
                self.ui.warn(say!("The run was opened without its other branches: {error}.", error));
            }
        }
        if let Some(is_stored) = self.sides.active.store_branches(tab) {
            self.note_stored(is_stored);
        }
    }

    /// Warns when storing begins to fail. A warning on every keystroke would not help.
    pub(crate) fn note_stored(&mut self, is_stored: bool) {
        if !is_stored && !self.storing.has_failed {
            self.ui.warn(refusal().to_owned());
        }
        self.storing.has_failed = !is_stored;
    }
}
