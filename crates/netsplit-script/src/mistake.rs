//! Errors in a script, with their location.

use std::fmt;

use netsplit_words::say;
use rhai::{EvalAltResult, ParseError, Position};

/// A compile-time or run-time error in a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptError {
    /// The 1-based line; zero if unknown.
    pub line: u16,
    /// The 1-based column; zero if unknown.
    pub column: u16,
    /// The error message, without a final full stop.
    pub what: String,
}

impl ScriptError {
    /// An error at this position.
    pub(crate) fn at(position: Position, what: String) -> Self {
        let number = |found: Option<usize>| found.and_then(|found| u16::try_from(found).ok()).unwrap_or(0);
        Self { line: number(position.line()), column: number(position.position()), what }
    }
}

/// Extracts the line and column from a formatted error. They come first in every language.
pub fn place_in(told: &str) -> Option<(usize, usize)> {
    let (place, _) = told.split_once(':')?;
    let mut numbers =
        place.split(|letter: char| !letter.is_ascii_digit()).filter_map(|digits| digits.parse().ok());
    numbers.next().zip(numbers.next())
}

impl std::error::Error for ScriptError {}

impl fmt::Display for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (line, column, what) = (self.line, self.column, &self.what);
        if self.line == 0 {
            return f.write_str(what);
        }
        f.write_str(&say!("line {line}, column {column}: {what}", line, column, what))
    }
}

impl ScriptError {
    /// Converts a parse error in this source code.
    pub(crate) fn in_reading(text: &str, error: &ParseError) -> Self {
        let position = error.position();
        let line = position.line().and_then(|line| text.lines().nth(line - 1)).unwrap_or_default();
        let rest: String = line.chars().skip(position.position().unwrap_or(1) - 1).collect();
        // Arrow function syntax from other languages.
        if rest.starts_with("=>") {
            return Self::at(
                position,
                say!("anonymous functions are written |x| x > 1, without =>").to_owned(),
            );
        }
        Self::at(position, plain(&error.err_type().to_string()))
    }
}

/// Converts a run-time error. The innermost call has the position.
impl From<Box<EvalAltResult>> for ScriptError {
    fn from(error: Box<EvalAltResult>) -> Self {
        use EvalAltResult as Error;
        let mut error = *error;
        while let Error::ErrorInFunctionCall(_, _, inner, _) = error {
            error = *inner;
        }
        let position = error.position();
        let what = match &error {
            Error::ErrorParsing(kind, _) => plain(&kind.to_string()),
            Error::ErrorVariableNotFound(name, _) => say!("{name} is not defined here", name),
            Error::ErrorFunctionNotFound(name, _) => {
                say!("there is no function {name}", name = signature(name))
            }
            Error::ErrorTooManyOperations(_) => {
                say!("this takes too long; there may be an infinite loop").to_owned()
            }
            Error::ErrorStackOverflow(_) => say!("function calls are nested too deeply").to_owned(),
            Error::ErrorDataTooLarge(..) => say!("this list or string is too large").to_owned(),
            Error::ErrorUnboundThis(_) => {
                say!("`this` is only available in a function called as a method, as in this.name()")
                    .to_owned()
            }
            Error::ErrorDotExpr(said, _) if said.contains("getter") => no_such_field(said),
            Error::ErrorRuntime(said, _) => said.to_string(),
            _ => {
                let mut error = error;
                error.clear_position();
                plain(&error.to_string())
            }
        };
        Self::at(position, what)
    }
}

/// Turns `Unknown property 'length' - a getter is not registered for type 'array'` into a helpful message.
fn no_such_field(said: &str) -> String {
    match said.split('\'').nth(1).unwrap_or_default() {
        "length" | "size" | "count" => say!("use len() to get the length").to_owned(),
        name => say!("it has no field {name}", name),
    }
}

/// Rewrites a signature such as `max (i64, ())` with readable type names.
fn signature(name: &str) -> String {
    let words = [
        ("i64", "number"),
        ("&str | ImmutableString | String", "string"),
        ("&str", "string"),
        ("()", "nothing"),
    ];
    words.iter().fold(name.to_owned(), |name, (from, to)| name.replace(from, to))
}

/// Reformats a Rhai error message so that it can continue a sentence.
fn plain(message: &str) -> String {
    let mut letters = message.trim_end_matches('.').chars();
    letters.next().map_or_else(String::new, |first| first.to_lowercase().chain(letters).collect())
}

/// The old name of [`ScriptError`].
#[deprecated(note = "renamed to `ScriptError`")]
pub type Mistake = ScriptError;
