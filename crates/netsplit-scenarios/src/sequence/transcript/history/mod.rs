//! Typed histories: reads and writes as exams print them, judged by the checkers that judge runs.
//!
//! | step | module |
//! |---|---|
//! | from a row to its operations and their columns | `row`, with `notation` for one operation and `widths` for the columns |
//! | from a text to rows and expectations | `reader` |
//! | from operations to verdicts, and to the values of each `?` | `judge`, with `views` for causal consistency |
//! | the sentences about those | `wording` |

mod judge;
mod notation;
mod reader;
mod row;
mod views;
mod widths;
mod wording;

use netsplit_words::say;

pub(super) use reader::{completions, read, topics};

/// The position of an operation in [`TypedHistory::operations`].
pub type OperationId = usize;

/// How an empty key is written.
const NIL: &str = "nil";

/// The rows of a text, with their verdicts.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TypedHistory {
    /// The name of each row.
    pub clients: Vec<String>,
    /// The operations, row by row and from left to right.
    pub operations: Vec<Operation>,
    /// What every key holds at the start, unless it is empty.
    pub initial: Option<String>,
    /// One for each [model](Model::ALL). There are none if a row has a mistake, or if they are hidden.
    pub findings: Vec<Finding>,
    /// One for each `?`, under the same conditions.
    pub answers: Vec<Answer>,
}

/// A bar, or an item of a row without bars.
#[derive(Clone, Debug, PartialEq)]
pub struct Operation {
    /// The position of its row.
    pub client: usize,
    /// Its key. It is empty if the history is about a single object.
    pub key: String,
    /// What it does.
    pub action: Action,
    /// Where it stands, if it is a bar.
    pub bar: Option<Bar>,
}

/// What an operation does, and how it ends.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// It writes this value.
    Write(String),
    /// It appends this to the string.
    Append(String),
    /// It reads this value.
    Read(String),
    /// It reads, and the value is asked for.
    Asks,
    /// It reads, and never finishes.
    Waits,
    /// It replaces the first value by the second if it finds it.
    CompareAndSet {
        /// The value that it looks for.
        expected: String,
        /// The value that it writes.
        new: String,
        /// Whether it has found another value.
        has_failed: bool,
    },
}

/// The columns of an operation, counted from one, or the times that are written after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bar {
    /// That of its left end.
    pub from: u64,
    /// That of its right end, unless it never finishes.
    pub to: Option<u64>,
}

/// A consistency model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Model {
    /// Some order of the operations explains all results and agrees with real time.
    Linearizable,
    /// One order explains all operations, and keeps that of each client.
    Sequential,
    /// Causal memory: each client has an order of its own, which keeps that of cause and effect.
    Causal,
}

/// The verdict of one model.
#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    /// The model.
    pub model: Model,
    /// Whether the history is consistent; `None` if there is no verdict.
    pub holds: Option<bool>,
    /// The order that explains the history, or the operations that no order explains.
    pub operations: Vec<OperationId>,
    /// If the history is only causally consistent: each client's order, up to its last read.
    pub views: Vec<Vec<OperationId>>,
    /// The verdict as a sentence.
    pub heading: &'static str,
    /// Why it is so.
    pub reason: String,
}

/// What a `?` can return.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    /// The read.
    pub read: OperationId,
    /// Its values under each [model](Model::ALL); `None` where there is no verdict.
    pub values: [Option<Vec<String>>; 3],
    /// The same as a sentence.
    pub sentence: String,
}

impl Model {
    /// All models. Each implies those after it.
    pub const ALL: [Self; 3] = [Self::Linearizable, Self::Sequential, Self::Causal];

    /// Its word in an `expect` line, and in JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Linearizable => "linearizable",
            Self::Sequential => "sequential",
            Self::Causal => "causal",
        }
    }
}

impl Operation {
    /// Whether its bar has no right end.
    pub fn is_unfinished(&self) -> bool {
        self.bar.is_some_and(|bar| bar.to.is_none())
    }

    /// The operation in one notation, which shows how it was read: `W(x)1`, `R(x)?`, `cas(x,1,2) ok`.
    pub fn label(&self) -> String {
        let plain = |letter: &str, value: &str| match (&*self.key, value) {
            (key, "") if matches!(self.action, Action::Waits) => format!("{letter}({key})"),
            ("", value) => format!("{letter}({value})"),
            (key, value) => format!("{letter}({key}){value}"),
        };
        match &self.action {
            Action::Write(value) => plain("W", value),
            Action::Append(text) => plain("A", text),
            Action::Read(value) => plain("R", value),
            Action::Asks => plain("R", "?"),
            Action::Waits => plain("R", ""),
            Action::CompareAndSet { expected, new, has_failed } => {
                let comma = if self.key.is_empty() { "" } else { "," };
                let result = match has_failed {
                    _ if self.is_unfinished() => "",
                    true => " false",
                    false => " ok",
                };
                format!("cas({}{comma}{expected},{new}){result}", self.key)
            }
        }
    }
}

impl TypedHistory {
    /// Whether its columns are time.
    pub fn has_bars(&self) -> bool {
        self.operations.iter().any(|operation| operation.bar.is_some())
    }

    /// Warns if the verdicts may only be due to a missing `set initial`.
    pub fn doubt(&self) -> Option<String> {
        let is_written = |key: &str, value: &str| {
            self.operations.iter().filter(|operation| operation.key == key).any(|operation| {
                matches!(&operation.action, Action::Write(new) | Action::CompareAndSet { new, .. } if new == value)
            })
        };
        let value = self.operations.iter().find_map(|operation| match &operation.action {
            Action::Read(value) | Action::CompareAndSet { expected: value, has_failed: false, .. } => {
                Some(value).filter(|value| *value != NIL && !is_written(&operation.key, value))
            }
            _ => None,
        })?;
        (self.initial.is_none() && !self.has_appends() && !self.findings.is_empty()).then(|| {
            say!("Nothing writes {value}, and keys start as nil. If they start as {value}, add “set initial={value}”.", value)
        })
    }

    /// Whether its values are strings, to which operations append.
    fn has_appends(&self) -> bool {
        self.operations.iter().any(|operation| matches!(operation.action, Action::Append(_)))
    }
}
