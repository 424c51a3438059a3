//! Parses the subset of EDN, Clojure's data notation, that histories use.
//!
//! | concept | module |
//! |---|---|
//! | parsing, one datum at a time | [`reader`] |
//! | input position and whitespace | `cursor` |
//! | numbers, strings and names | `atom` |
//! | printing | `print` |
//!
//! Input is untrusted: nesting depth and the number of values are bounded, and every input yields either data
//! or an error with a position.

mod atom;
mod cursor;
mod print;
pub mod reader;

use thiserror::Error;

pub(crate) use print::quoted;

/// Maximum nesting depth of collections and tags.
pub const DEPTH: u32 = 32;
/// Maximum number of values in one element of a history. A read of a large set contains thousands.
pub const DATA: u32 = 200_000;

/// A position in the input. Both numbers start at 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Place {
    /// The line.
    pub line: u32,
    /// The character within the line.
    pub column: u32,
}

/// A datum and its start position.
#[derive(Clone, Debug, PartialEq)]
pub struct Datum {
    /// The start position.
    pub at: Place,
    /// The value.
    pub form: Form,
}

/// The kinds of data.
#[derive(Clone, Debug, PartialEq)]
pub enum Form {
    /// `nil`.
    Nil,
    /// `true` or `false`.
    Boolean(bool),
    /// An integer of at most 64 bits.
    Integer(i64),
    /// Any other number, a character or a symbol, kept verbatim. No operation needs it parsed, and JVM errors
    /// contain many that are barely valid EDN.
    Other(String),
    /// A string.
    Text(String),
    /// A keyword, without its colon.
    Keyword(String),
    /// A vector `[…]` or a list `(…)`: histories use either.
    Sequence(Vec<Datum>),
    /// A set `#{…}`.
    Set(Vec<Datum>),
    /// A map.
    Map(Vec<(Datum, Datum)>),
    /// A tag and the tagged datum.
    Tagged(String, Box<Datum>),
}

impl Datum {
    /// The name of a keyword, or the string that replaces one in files without keywords.
    pub(crate) fn name(&self) -> Option<&str> {
        match &self.form {
            Form::Keyword(name) | Form::Text(name) => Some(name),
            _ => None,
        }
    }

    /// The datum with all tags removed.
    pub fn untagged(&self) -> &Datum {
        match &self.form {
            Form::Tagged(_, inner) => inner.untagged(),
            _ => self,
        }
    }
}

/// An EDN syntax error.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("line {}, column {}: {reason}", at.line, at.column)]
pub struct BadEdn {
    /// Position of the error.
    pub at: Place,
    /// Cause of the error.
    pub reason: Reason,
}

/// The cause of an EDN syntax error.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum Reason {
    /// The input ends unexpectedly.
    #[error("the input ends inside the {0} that starts here")]
    Unfinished(&'static str),
    /// An unmatched closing bracket.
    #[error("unmatched closing {0}")]
    Unmatched(char),
    /// A key without a value.
    #[error("this map ends with a key that has no value")]
    OddMap,
    /// A tag or a discard is not followed by a datum.
    #[error("nothing follows this {0}")]
    NothingFollows(&'static str),
    /// An unknown escape sequence.
    #[error("\\{0} is not a valid escape in a string; use \\n, \\t, \\r, \\b, \\f, \\\", \\\\ or \\uXXXX")]
    BadEscape(char),
    /// A keyword without a name.
    #[error("a keyword needs a name after its colon")]
    NamelessKeyword,
    /// No datum starts with this character.
    #[error("a value cannot start with {0:?}")]
    Unreadable(char),
    /// Nested too deeply.
    #[error("nested more than {DEPTH} levels deep")]
    TooDeep,
    /// Input after the closing bracket.
    #[error("nothing may follow the closing bracket")]
    After,
    /// Too many values in one element.
    #[error("more than {DATA} values in one element")]
    TooMany,
}
