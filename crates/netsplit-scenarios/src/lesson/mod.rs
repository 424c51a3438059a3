//! Lessons: prose with steps, predictions and goals that refer to runs. They are written in Markdown
//! (`lessons/README.md`). Ours are converted at build time, and a teacher's own when they are opened.
//!
//! | concept | module |
//! |---|---|
//! | the content of a lesson | [`content`], [`control`], [`action`], [`allowed_changes`] |
//! | the run behind a step, prediction or goal | [`stage`] |
//! | whether a run is eligible for a goal | [`admit`], `map_settings` |
//! | when a goal is met, and what is missing until then | [`watch`], [`missing`], `transcript_goal` |
//! | links as solutions, and per-student seeds | [`solution`], `replay`, [`student`] |
//! | what answer sheets and stored work call a question, and a version of a lesson | `naming`, `digest` |
//! | the parser, a teacher's own lesson, and the checks that every lesson gets | `markdown`, `own`, `sequences`, `setting_line`, `verify` |

pub mod action;
pub mod admit;
mod admit_lines;
pub mod allowed_changes;
pub mod beats;
pub mod content;
pub mod control;
mod digest;
pub mod map_settings;
pub mod markdown;
pub mod missing;
pub mod naming;
pub mod own;
mod read;
mod replay;
mod sequences;
mod setting_line;
pub mod solution;
pub mod stage;
pub mod student;
mod transcript_goal;
pub mod verify;
pub mod watch;

use netsplit_parts::{LazyPart, lazy};
use thiserror::Error;

use crate::document::error::OpenError;
pub use content::{Block, Goal, Lesson, Predict, Question, Span};
pub use control::Control;

/// A lesson as listed in the gallery.
#[derive(Debug)]
pub struct LessonItem {
    /// Its name in links: `first-cut`.
    pub name: &'static str,
    /// A short title.
    pub title: &'static str,
    /// The topic that the lesson teaches.
    pub topic: &'static str,
    /// Difficulty, from 1 (introductory) to 3.
    pub level: u8,
    /// The expected duration.
    pub minutes: u16,
    summary: &'static str,
    document: &'static str,
}

/// A lesson in another language.
struct Translation {
    /// The language code, which is also its folder name in `lessons/`: `de`.
    language: &'static str,
    name: &'static str,
    /// Its title and its summary.
    card: [&'static str; 2],
}

/// The documents of `TRANSLATIONS`, in their order. Readers of English do not wait for them.
pub(crate) static TRANSLATED: LazyPart<&[&str]> =
    lazy!(translations in translations: &'static [&'static str] = TRANSLATED_DOCUMENTS);

include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

/// An error in a lesson or in a link to one.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum LessonError {
    /// No lesson has this name.
    #[error("{}", unknown(name, nearest))]
    Unknown {
        /// The name given.
        name: String,
        /// Similar names.
        nearest: String,
    },
    /// The lesson file is invalid.
    #[error("lessons/{name}.md: {problem}")]
    Bad {
        /// The lesson.
        name: String,
        /// The error and its location.
        problem: OpenError,
    },
    /// The lesson has no such goal.
    #[error("the lesson “{lesson}” has no goal “{goal}”; it has {known}")]
    NoGoal {
        /// The lesson.
        lesson: String,
        /// The name given.
        goal: String,
        /// The names of the lesson's goals.
        known: String,
    },
}

fn unknown(name: &str, nearest: &str) -> String {
    if own::is_named_so(name) {
        format!("“{name}” is a teacher's own lesson; open its file first, or pass it with --lesson FILE")
    } else {
        format!("there is no lesson “{name}”; the closest matches are {nearest}")
    }
}

impl LessonItem {
    /// One sentence on what the reader will learn.
    pub fn summary(&self) -> &'static str {
        self.summary
    }

    /// The title and summary in the reader's language.
    pub fn card(&self) -> [&'static str; 2] {
        let language = netsplit_words::language().code;
        let translated =
            TRANSLATIONS.iter().find(|known| (known.name, known.language) == (self.name, language));
        translated.map_or_else(|| [self.title, self.summary()].map(netsplit_words::told), |known| known.card)
    }

    /// The lesson in the reader's language, falling back to English.
    pub fn lesson(&self) -> Result<Lesson, LessonError> {
        self.lesson_in(netsplit_words::language().code).unwrap_or_else(|| self.english())
    }

    /// The English original of the lesson.
    pub fn english(&self) -> Result<Lesson, LessonError> {
        Lesson::from_json(self.name, self.document)
    }

    /// The lesson in another language, if that translation exists.
    pub fn lesson_in(&self, language: &str) -> Option<Result<Lesson, LessonError>> {
        let position =
            TRANSLATIONS.iter().position(|known| (known.name, known.language) == (self.name, language))?;
        Some(Lesson::from_json(self.name, TRANSLATED.get().ok()?[position]))
    }

    /// The JSON that the build generated for the lesson, for comparing translations.
    pub fn document(&self) -> &'static str {
        self.document
    }
}

/// All lessons in course order: from easy to hard, then from short to long, with topics grouped together.
pub fn all() -> &'static [LessonItem] {
    LESSONS
}

/// Looks up a lesson by name.
pub fn find(name: &str) -> Result<&'static LessonItem, LessonError> {
    LESSONS.iter().find(|item| item.name == name).ok_or_else(|| LessonError::Unknown {
        name: crate::document::error::clip(name),
        nearest: crate::gallery::nearest_of(name, LESSONS.iter().map(|item| item.name)).join(", "),
    })
}
