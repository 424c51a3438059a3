//! Items of a link that do not affect its run, and warnings about unrecognized ones.

use netsplit_words::say;

use super::codec;
use super::fragment::{Fragment, Source};
use super::link_repair::{ITEMS, is_punctuation};
use crate::document::error::{LinkError, clip};
use crate::document::limits;
use crate::gallery::nearest_of;

/// Maximum number of warnings; more would not help.
const MOST: usize = 3;

/// The item that selects which answer is shown. It does not affect the run, so it is stored with the unknown items.
const ASK: &str = "ask";
/// The item that holds a script that is being edited and cannot run yet, packed like a run.
const DRAFT: &str = "draft";
/// The item that holds the exercise whose solution the run is, packed like a run.
pub(crate) const EXERCISE: &str = "exercise";
/// The item that holds the text of a teacher's own lesson, packed like a run.
pub(crate) const MARKDOWN: &str = "markdown";
/// The item that holds a layout of sites. Such a link opens a table, and no run.
const SITES: &str = "sites";
/// The item that holds the text of a sequence, or the name of an example.
const SEQUENCE: &str = "sequence";

impl Fragment {
    /// Removes and returns the sequence that the link opens, still packed. A link that names a run opens that.
    pub fn take_sequence(&mut self) -> Option<String> {
        (self.source == Source::Bare && self.lesson.is_none()).then(|| self.take_item(SEQUENCE))?
    }

    /// Removes and returns the layout whose table the link opens, still escaped. A link that names a run opens that.
    pub fn take_sites(&mut self) -> Option<String> {
        (self.source == Source::Bare && self.lesson.is_none()).then(|| self.take_item(SITES))?
    }

    /// Removes and returns the question that the link asks about its run.
    pub fn take_question(&mut self) -> Option<String> {
        self.take_item(ASK)
    }

    /// Sets the question that the link asks about its run.
    pub fn ask(&mut self, question: String) {
        self.take_question();
        self.unknown.push((ASK.to_owned(), Some(question)));
    }

    /// Removes and unpacks the draft of a script, if the link has one.
    pub fn take_draft(&mut self) -> Option<Result<String, LinkError>> {
        self.take_item(DRAFT).map(|packed| codec::decode(&packed))
    }

    /// Removes and unpacks the text of a teacher's own lesson, if the link has one.
    pub fn take_markdown(&mut self) -> Option<Result<String, LinkError>> {
        self.take_item(MARKDOWN).map(|packed| codec::decode(&packed))
    }

    /// Adds the draft of a script, unless the link would become too long to open.
    pub fn attach_draft(&mut self, draft: &str) {
        self.take_item(DRAFT);
        self.unknown.push((DRAFT.to_owned(), Some(codec::encode(draft))));
        if self.to_string().len() > limits::FRAGMENT_BYTES {
            self.unknown.pop();
        }
    }

    pub(crate) fn take_item(&mut self, wanted: &str) -> Option<String> {
        let position = self.unknown.iter().position(|(name, _)| name == wanted)?;
        let value = self.unknown.remove(position).1?;
        Some(value.trim_end_matches(is_punctuation).to_owned())
    }

    /// One warning for each unrecognized item, suggesting the nearest valid name.
    pub fn remarks(&self) -> Vec<String> {
        let means_nothing = |(name, value): &&(String, Option<String>)| {
            (value.is_some() || self.source != Source::Bare)
                && !is_of_a_tracker(name)
                && ![ASK, DRAFT, EXERCISE, MARKDOWN].contains(&name.as_str())
        };
        self.unknown.iter().filter(means_nothing).take(MOST).map(|(name, _)| remark(name)).collect()
    }
}

fn remark(name: &str) -> String {
    let nearest = nearest_of(name, ITEMS.into_iter()).first().copied().unwrap_or_default();
    say!(
        "“{name}” in this link is not recognized and was ignored; the closest known name is {nearest}.",
        name = clip(name),
        nearest
    )
}

/// Whether an item is a tracking parameter. Email services and social networks add these, so they are not typos.
fn is_of_a_tracker(name: &str) -> bool {
    name.starts_with("utm_") || name.ends_with("clid")
}
