//! Errors in a history, each with a line and a reason.

use netsplit_words::say;
use thiserror::Error;

use crate::edn::{BadEdn, Datum};

/// Maximum size of a history, in bytes.
pub const BYTES: usize = 16 << 20;
/// Maximum number of rows; an operation takes two.
pub const ROWS: usize = 200_000;

/// Maximum number of nemesis rows.
pub const DEEDS: usize = 5_000;

/// The input is not a valid history.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}{reason}", self.place())]
pub struct BadHistory {
    /// The line, from 1.
    pub line: u32,
    /// Cause of the error.
    pub reason: Reason,
}

/// The cause of an error in a history.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum Reason {
    /// More bytes than allowed.
    #[error("this history is larger than {} MB", BYTES >> 20)]
    TooLarge,
    /// More rows than allowed.
    #[error("this history has more than {ROWS} rows")]
    TooLong,
    /// More nemesis rows than allowed.
    #[error("this history has more than {DEEDS} nemesis rows")]
    TooManyDeeds,
    /// The row is not valid EDN.
    #[error("column {column}: {reason}")]
    Edn {
        /// The character within the line.
        column: u32,
        /// The EDN error.
        reason: crate::edn::Reason,
    },
    /// The input is empty or contains only comments.
    #[error("{}", say!("it is empty"))]
    Empty,
    /// The input contains no client operation.
    #[error("{}", no_operation(*.lines))]
    NoOperation {
        /// Number of lines with other content.
        lines: usize,
    },
    /// No single model supports all the operations.
    #[error("{}", say!("no model supports all of its operations: all objects in a history must be of one kind"))]
    NoModel,
    /// The input ends before the bracket that encloses all rows is closed.
    #[error("{}", say!("the input ends before the closing bracket; it may have been truncated"))]
    CutShort,
    /// The row or message is not valid JSON.
    #[error("column {column}: invalid JSON: {reason}")]
    Json {
        /// The character within the line.
        column: usize,
        /// The JSON parser's message.
        reason: String,
    },
    /// The row is not a map.
    #[error("a row must be a map such as {{:process 0, :type :invoke, :f :read, :value nil}}; this is {0}")]
    NotAMap(String),
    /// The line matches none of the formats.
    #[error(
        "a row must be an EDN map, or a line such as INFO  jepsen.util - 0 :invoke :read nil; this is {0}"
    )]
    NotALine(String),
    /// A field is missing.
    #[error("this row has no {0}")]
    Lacks(&'static str),
    /// A field appears twice.
    #[error("this row has {0} twice")]
    Twice(String),
    /// Invalid process.
    #[error("a process must be a number or :nemesis; this is {0}")]
    BadProcess(String),
    /// Invalid type.
    #[error("a type must be :invoke, :ok, :fail or :info; this is {0}")]
    BadType(String),
    /// No model has this function.
    #[error("no model has a function {0}; the functions are {known}", known = super::function::KNOWN)]
    BadFunction(String),
    /// Invalid time.
    #[error("a time must be a non-negative whole number of nanoseconds; this is {0}")]
    BadTime(String),
    /// A value that the function does not accept or return.
    #[error("{function} {wanted}; this is {found}")]
    BadValue {
        /// The function's name.
        function: &'static str,
        /// The expected value.
        wanted: &'static str,
        /// The actual value.
        found: String,
    },
    /// A completion's value lacks the key that all other values have.
    #[error("values in this history must be [key value]; this is {0}")]
    NoKey(String),
    /// A process has two operations in progress.
    #[error("process {process} invokes again before its operation on line {line} has completed")]
    Overlaps {
        /// The process number.
        process: i64,
        /// The line that invoked its first operation.
        line: u32,
    },
    /// A process continues after an operation with an unknown outcome.
    #[error(
        "process {process} continues after its :info on line {line}: later operations must belong to a new process"
    )]
    Reappears {
        /// The process number.
        process: i64,
        /// The line where the process ended.
        line: u32,
    },
    /// A completion without an invocation.
    #[error("process {0} completes an operation that it has not invoked")]
    NotInvoked(i64),
    /// The model has no such operation.
    #[error("the model {model} does not support {function}")]
    NotOfModel {
        /// The model's name.
        model: &'static str,
        /// The operation's name.
        function: &'static str,
    },
    /// A completion does not match its invocation.
    #[error("this completes {what}{found}, but line {line} invoked {invoked}")]
    OtherHalf {
        /// The part that differs.
        what: &'static str,
        /// Its value in the completion.
        found: String,
        /// The line of the invocation.
        line: u32,
        /// Its value in the invocation.
        invoked: String,
    },
}

impl BadHistory {
    /// The line prefix of the message; empty if the error has no single location.
    fn place(&self) -> String {
        match self.reason {
            Reason::Empty | Reason::NoOperation { .. } | Reason::NoModel => String::new(),
            _ => format!("line {}: ", self.line),
        }
    }
}

fn no_operation(lines: usize) -> String {
    if lines == 0 {
        return say!("it contains no client operations").to_owned();
    }
    say!(
        "{lines, plural, one {its only line is not a} other {none of its # lines is a}} client operation: \
         operations are EDN maps, JSON objects, or lines such as {row}",
        lines,
        row = "jepsen.util - 0 :invoke :read nil",
    )
}

impl From<BadEdn> for BadHistory {
    fn from(BadEdn { at, reason }: BadEdn) -> Self {
        Self { line: at.line, reason: Reason::Edn { column: at.column, reason } }
    }
}

/// Formats a datum for an error message.
pub(super) fn shown(datum: &Datum) -> String {
    short(&datum.to_string())
}

/// Truncates `text` to fit in an error message.
pub(super) fn short(text: &str) -> String {
    clipped(text, 60)
}

/// Truncates `text` to `most` characters.
pub(super) fn clipped(text: &str, most: usize) -> String {
    match text.char_indices().nth(most) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
