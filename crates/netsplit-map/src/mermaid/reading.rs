//! How each box and arrow was read, and how the reader corrects that.

use std::collections::BTreeMap;

use netsplit_words::say;

use crate::Kind;

/// A box or an arrow, by its position in the flowchart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    /// A box.
    Box(usize),
    /// An arrow.
    Arrow(usize),
}

/// For some boxes and arrows, a position in their [choices](Subject::choices).
pub type Corrections = BTreeMap<Subject, usize>;

/// How one box or arrow was read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    /// Which one it is.
    pub subject: Subject,
    /// `Shop`, or `Shop → Redis`.
    pub title: String,
    /// A position in the subject's choices.
    pub chosen: usize,
    /// Why, and with which settings; may be empty.
    pub note: String,
    /// Whether another reading is likely too.
    pub is_doubtful: bool,
}

/// What an arrow becomes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Role {
    #[default]
    Call,
    Reads,
    Writes,
    Reversed,
    BothWays,
    /// It joins two boxes of one part.
    Within,
    Skipped,
    Optional,
}

impl Role {
    pub(super) const ALL: [Self; 8] = [
        Self::Call,
        Self::Reads,
        Self::Writes,
        Self::Reversed,
        Self::BothWays,
        Self::Within,
        Self::Skipped,
        Self::Optional,
    ];

    fn title(self) -> &'static str {
        match self {
            Self::Call => say!("requests or events"),
            Self::Reads => say!("reads only"),
            Self::Writes => say!("writes only"),
            Self::Optional => say!("requests that may fail"),
            Self::Reversed => say!("the other way"),
            Self::BothWays => say!("publishes and consumes"),
            Self::Within => say!("within one part"),
            Self::Skipped => say!("left out"),
        }
    }
}

impl Subject {
    /// What it can be read as, in the reader's language.
    pub fn choices(self) -> Vec<&'static str> {
        match self {
            Self::Box(_) => Kind::ALL.into_iter().map(Kind::title).chain([Role::Skipped.title()]).collect(),
            Self::Arrow(_) => Role::ALL.map(Role::title).to_vec(),
        }
    }
}

impl Reading {
    /// It on one line; `None` for an arrow that simply is a call.
    pub fn line(&self) -> Option<String> {
        if matches!(self.subject, Subject::Arrow(_))
            && self.chosen == Role::Call as usize
            && self.note.is_empty()
        {
            return None;
        }
        let note = if self.note.is_empty() { String::new() } else { format!(" ({})", self.note) };
        let line = format!("{}: {}{note}", self.title, self.subject.choices()[self.chosen]);
        Some(if self.is_doubtful { say!("doubtful: {line}", line) } else { line })
    }
}
