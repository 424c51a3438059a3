//! A verdict on one aspect of a run. Everything that judges a run produces these.

use netsplit_scenarios::subject::Subject;
use netsplit_sim::history::Moment;

/// One statement about a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    /// Its subject, for programs: `election-safety`, `linearizable`, `unavailable`.
    pub name: &'static str,
    /// Whether it is good or bad.
    pub status: Status,
    /// A few words: `Not consistent`.
    pub title: String,
    /// A line below them: `c1 read A after B was written`. May be empty.
    pub detail: String,
    /// Further sentences: a proof, or what a property means.
    pub explanation: Vec<String>,
    /// The moment that it refers to.
    pub moment: Option<Moment>,
    /// Whether the client history shows it.
    pub is_in_history: bool,
    /// What an explanation of it would be about, if it has gone wrong.
    pub subject: Option<Subject>,
}

/// Whether a finding is good or bad, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    /// It is violated, or clients are not served.
    Failed,
    /// Something went wrong, but only in part or for a time.
    Degraded,
    /// A check gave up, or does not cover this run.
    NotChecked,
    /// The result is not known yet.
    Pending,
    /// It was checked, could have failed, and did not.
    Ok,
    /// Nothing has happened that could fail.
    Untested,
}

impl Status {
    /// Its name in JSON and in style sheets.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Failed => "failed",
            Self::Degraded => "degraded",
            Self::NotChecked => "not-checked",
            Self::Pending => "pending",
            Self::Ok => "ok",
            Self::Untested => "untested",
        }
    }

    /// The sign before a title, so that colour is not the only cue.
    pub const fn sign(self) -> char {
        match self {
            Self::Failed => '✗',
            Self::Degraded => '!',
            Self::NotChecked => '?',
            Self::Pending => '…',
            Self::Ok => '✓',
            Self::Untested => '–',
        }
    }
}

impl Finding {
    pub(crate) fn new(name: &'static str, status: Status, title: &str, detail: &str) -> Self {
        let (title, detail) = (title.to_owned(), detail.trim_end_matches('.').to_owned());
        Self {
            name,
            status,
            title,
            detail,
            explanation: Vec::new(),
            moment: None,
            is_in_history: false,
            subject: None,
        }
    }

    /// The sign, the title and the detail on one line.
    pub fn line(&self) -> String {
        let colon = if self.detail.is_empty() { "" } else { ": " };
        format!("{} {}{colon}{}", self.status.sign(), self.title, self.detail)
    }
}
