//! The protocols, lessons and sequences that the user has edited in this browser, which the gallery offers again.

use netsplit_scenarios::document::limits;
use netsplit_scenarios::link::Position;
use serde_json::{Value, json};

use super::model::Model;
use super::model::teaching::learning::Learning;
use crate::browser::{LOCAL_STORAGE, Storage};

/// The keys of the lists in local storage.
pub(crate) const PROTOCOLS: &str = "netsplit-protocols";
pub(crate) const LESSONS: &str = "netsplit-lessons";
pub(crate) const SEQUENCES: &str = "netsplit-sequences";
/// More cards would push the rest of the gallery out of view.
const MOST_OFFERED_FIRST: usize = 12;

/// A protocol, a lesson or a sequence as it was last edited.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredDraft {
    /// Its text, which may have an error.
    pub code: String,
    /// The fragment that opens it.
    pub fragment: String,
}

impl StoredDraft {
    /// The protocol in the editor, if it belongs in the list. The edits that a lesson asks for are not the user's own.
    pub fn of(model: &Model) -> Option<Self> {
        if !model.keeps_in_browser() || model.lesson().is_some_and(Learning::shows_its_run) {
            return None;
        }
        let fits = |code: &String| !code.trim().is_empty() && code.len() <= limits::FRAGMENT_BYTES;
        let code = model.code_in_editor().filter(fits)?;
        Some(Self { code, fragment: model.fragment(&Position::default()) })
    }

    /// The sequence that is shown, if it belongs in the list. A first line alone is no work yet.
    pub fn of_sequence(model: &Model) -> Option<Self> {
        let text = model.sequence().filter(|_| model.keeps_in_browser())?.text();
        let fits = text.trim().contains('\n') && text.len() <= limits::FRAGMENT_BYTES;
        fits.then(|| Self { code: text.to_owned(), fragment: model.fragment(&model.sides().position()) })
    }

    /// The packed exercise that this is an attempt at, if it is one.
    fn exercise(&self) -> Option<&str> {
        self.fragment.split('&').find_map(|item| item.strip_prefix("exercise="))
    }
}

/// The list, most recently edited first. Only the user removes a draft.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoredDrafts(Vec<StoredDraft>);

impl StoredDrafts {
    /// Reads the stored form. Anything else counts as an empty list, since other pages of a site can write there.
    pub fn from_json(json: &str) -> Self {
        // The errors of a typed reader would add float formatting to the download of every sequence.
        let Ok(Value::Array(pairs)) = serde_json::from_str(json) else { return Self::default() };
        let drafts = pairs.iter().map(|pair| match &pair.as_array()?[..] {
            [Value::String(code), Value::String(fragment)] => {
                Some(StoredDraft { code: code.clone(), fragment: fragment.clone() })
            }
            _ => None,
        });
        Self(drafts.collect::<Option<_>>().unwrap_or_default())
    }

    /// The stored form: a list of pairs of a script and its fragment.
    pub fn to_json(&self) -> String {
        self.0.iter().map(|own| json!([own.code, own.fragment])).collect::<Value>().to_string()
    }

    /// All drafts, each text once.
    pub fn all(&self) -> Vec<&StoredDraft> {
        let is_first =
            |(place, own): &(usize, &StoredDraft)| self.0[..*place].iter().all(|it| it.code != own.code);
        self.0.iter().enumerate().filter(is_first).map(|(_, own)| own).collect()
    }

    /// The drafts to offer first, and the others: earlier attempts at an exercise, and whatever is beyond a screenful.
    pub fn latest_and_earlier(&self) -> (Vec<&StoredDraft>, Vec<&StoredDraft>) {
        let (mut latest, mut earlier) = (Vec::<&StoredDraft>::new(), Vec::new());
        for draft in self.all() {
            let has_later =
                draft.exercise().is_some() && latest.iter().any(|it| it.exercise() == draft.exercise());
            if has_later || latest.len() == MOST_OFFERED_FIRST {
                earlier.push(draft);
            } else {
                latest.push(draft);
            }
        }
        (latest, earlier)
    }

    /// Whether it has a draft with this text.
    pub(crate) fn has(&self, code: &str) -> bool {
        self.0.iter().any(|own| own.code == code)
    }

    /// Puts a draft first.
    pub fn add(&mut self, draft: StoredDraft) {
        self.remove(&draft.code);
        self.0.insert(0, draft);
    }

    /// Removes the draft with this text.
    pub fn remove(&mut self, code: &str) {
        self.0.retain(|own| own.code != code);
    }

    /// Records an edit of the script `before`. An entry is found by its script, so it is the same entry after
    /// a reload. An edit that replaces most of a script starts a new entry and leaves the old one.
    pub fn note_edit(&mut self, before: &str, edited: StoredDraft) {
        if let Some(own) = self.0.iter().position(|own| own.code == before)
            && keeps_half(before, &edited.code)
        {
            self.0.remove(own);
        }
        // A text that equals an older one for one keystroke must not take its place.
        self.0.insert(0, edited);
    }

    /// The stored list; empty if storage is unavailable.
    pub(crate) fn load(key: &str) -> Self {
        Self::read(&LOCAL_STORAGE, key)
    }

    pub(crate) fn read(storage: &dyn Storage, key: &str) -> Self {
        storage.get(key).map(|json| Self::from_json(&json)).unwrap_or_default()
    }

    /// Changes the stored list, which another tab may have changed too. Returns whether it was stored.
    pub(crate) fn update(key: &str, change: impl FnOnce(&mut Self)) -> bool {
        let mut list = Self::load(key);
        change(&mut list);
        LOCAL_STORAGE.set(key, &list.to_json())
    }
}

/// Stores the protocol in the editor, whose script was `before` until the last edit.
pub fn keep(model: &mut Model, storage: &dyn Storage, before: &str) {
    if let Some(edited) = StoredDraft::of(model) {
        model.note_draft(store(storage, PROTOCOLS, before, edited));
    }
}

/// Stores the sequence that is shown, unless its text is still `before`.
pub(crate) fn keep_sequence(model: &mut Model, storage: &dyn Storage, before: &str) {
    if model.sequence().is_some_and(|sequence| sequence.text() != before)
        && let Some(edited) = StoredDraft::of_sequence(model)
    {
        model.note_draft(store(storage, SEQUENCES, before, edited));
    }
}

fn store(storage: &dyn Storage, key: &str, before: &str, edited: StoredDraft) -> bool {
    let mut list = StoredDrafts::read(storage, key);
    list.note_edit(before, edited);
    storage.set(key, &list.to_json())
}

/// Whether the text that is unchanged at the start and at the end is at least half of `before`.
fn keeps_half(before: &str, after: &str) -> bool {
    let start = before.bytes().zip(after.bytes()).take_while(|(old, new)| old == new).count();
    let end = before.bytes().rev().zip(after.bytes().rev()).take_while(|(old, new)| old == new).count();
    2 * (start + end).min(after.len()) >= before.len()
}
