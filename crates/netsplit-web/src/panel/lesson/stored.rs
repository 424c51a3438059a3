//! The editor's text in the browser's storage. The address has only what students get, without errors or solutions.

use netsplit_scenarios::lesson::own::OwnLesson;

use crate::browser::{Storage, TAB_STORAGE};
use crate::state::drafts::{LESSONS, StoredDraft, StoredDrafts};

/// Set while this tab has the editor open.
const IS_EDITING: &str = "netsplit-editing";

/// Replaces the draft that had the text `before`. Returns whether the browser accepted it.
pub(super) fn keep(before: &str, text: &str, preview: Option<&OwnLesson>) -> bool {
    let fragment = preview.map(|own| own.fragment().to_string()).unwrap_or_default();
    StoredDrafts::update(LESSONS, |list| {
        list.note_edit(before, StoredDraft { code: text.to_owned(), fragment });
    })
}

/// The draft of which this lesson is the preview.
pub(super) fn draft_of(own: &OwnLesson) -> Option<String> {
    let fragment = own.fragment().to_string();
    StoredDrafts::load(LESSONS).all().iter().find(|it| it.fragment == fragment).map(|it| it.code.clone())
}

pub(super) fn set_editing(is_editing: bool) {
    // Without it, a reload closes the editor, and the gallery still has the draft.
    let _stored = TAB_STORAGE.set(IS_EDITING, &is_editing.to_string());
}

pub(super) fn was_editing() -> bool {
    TAB_STORAGE.get(IS_EDITING).as_deref() == Some("true")
}
