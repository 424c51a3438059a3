//! The digest by which an answer sheet names the version of its lesson.
//!
//! It covers what decides a mark, and nothing else. So it is the same without the solutions, for a translation, and
//! after a correction of the prose. Sheets that were saved depend on it, so it must never change.

use serde_json::Value;

use super::content::{Block, Lesson};
use super::naming::{key_of, keys};
use super::own::is_named_so;

/// The fields that count, as JSON pointers into a lesson, a step, a block and a choice.
const OF_LESSON: &[&str] = &["/personal", "/setting", "/may"];
const OF_STEP: &[&str] = &["/stage/setting"];
const OF_BLOCK: &[&str] =
    &["/goal/name", "/goal/expect", "/goal/at", "/goal/may", "/predict/do", "/predict/at"];
const OF_CHOICE: &[&str] = &["/expect"];

impl Lesson {
    /// Whether a sheet with this digest was made from this version. The digest covers the comments in a scenario that
    /// is a sequence. The students' copy has none, but the copies of earlier releases do.
    pub fn has_digest(&self, digest: &str) -> bool {
        self.digest == digest || self.digest_for_students.as_deref() == Some(digest)
    }
}

/// The digest of a lesson that was read from this document.
pub(super) fn of(lesson: &Lesson, document: &Value) -> String {
    let mut parts = vec![lesson.name.clone()];
    add(&mut parts, document, OF_LESSON);
    for step in items(document, "/steps") {
        add(&mut parts, step, OF_STEP);
        for block in items(step, "/body") {
            add(&mut parts, block, OF_BLOCK);
            items(block, "/predict/choices").iter().for_each(|choice| add(&mut parts, choice, OF_CHOICE));
        }
    }
    // Sheets name the predictions of a teacher's lesson by their wording, and those of ours by their numbers.
    if is_named_so(&lesson.name) {
        for (step, block, key) in keys(lesson) {
            parts.extend(matches!(lesson.steps[step].body[block], Block::Predict(_)).then_some(key));
        }
    }
    key_of(&Vec::from_iter(parts.iter().map(String::as_str)))
}

fn add(parts: &mut Vec<String>, value: &Value, pointers: &[&str]) {
    for pointer in pointers {
        parts.extend(value.pointer(pointer).map(|field| format!("{pointer}={field}")));
    }
}

fn items<'a>(value: &'a Value, pointer: &str) -> &'a [Value] {
    value.pointer(pointer).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}
