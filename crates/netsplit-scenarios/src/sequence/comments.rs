//! A sequence without its comments, in which authors keep answers and notes to themselves.

use super::read::words::Words;
use super::{Draft, clean, code, is_transcript};

impl Draft {
    /// The text as it is published. Its lines keep their numbers, to which `show` lines refer.
    pub fn text_without_comments(&self) -> String {
        removed(self.text(), &|number| self.plan().has_uncut_line(number))
    }
}

/// [`Draft::text_without_comments`] for a text whose protocol may not be loaded. Only that can tell the value in
/// `S1 writes C#` from a comment, so a `#` that touches a word stays.
pub(crate) fn without_comments(text: &str) -> String {
    let has_values = !is_transcript(text);
    removed(text, &|_| has_values)
}

/// A text without comments stays exactly as it is, because a reader's edit is stored under it.
fn removed(text: &str, is_uncut: &dyn Fn(usize) -> bool) -> String {
    let cleaned = clean(text);
    let heading = code::split(&cleaned).1.and_then(|code| code.heading).unwrap_or(usize::MAX);
    let kept = (1..).zip(cleaned.split('\n')).map(|(number, line)| {
        if number > heading { line } else { line_without_comment(number, line, is_uncut(number)) }
    });
    let kept = Vec::from_iter(kept).join("\n");
    if kept == cleaned { text.to_owned() } else { kept }
}

/// In an uncut line, only a `#` after a space begins a comment.
pub(super) fn line_without_comment(number: usize, line: &str, is_uncut: bool) -> &str {
    let words = Words::new(number, line);
    words.uncut().filter(|_| is_uncut).unwrap_or(words).without_comment(line)
}
