//! Rows and messages written in JSON: one array of objects, or one object after another.

use serde_json::{Deserializer, Value as Json};

use super::bad::{BadHistory, Reason, short};
use crate::edn::{Datum, Form, Place};

/// Parses objects one at a time, so that a long history is never in memory as a whole parse tree.
#[derive(Debug)]
pub(crate) struct Objects<'a> {
    rest: &'a str,
    at: Place,
    /// Whether a bracket encloses all objects.
    within: bool,
    /// Number of non-JSON lines between objects, such as other output of the program that logged the messages.
    pub(super) other_lines: usize,
}

impl<'a> Objects<'a> {
    pub(crate) fn of(text: &'a str) -> Self {
        let mut objects =
            Self { rest: text, at: Place { line: 1, column: 1 }, within: false, other_lines: 0 };
        objects.skip_blank();
        if objects.rest.starts_with('[') {
            objects.pass(1);
            objects.within = true;
        }
        objects
    }

    /// The next object and its start position; `None` at the end.
    pub(crate) fn advance(&mut self) -> Result<Option<(Place, Json)>, BadHistory> {
        self.skip_blank();
        if self.within && self.rest.starts_with(']') {
            self.pass(1);
            self.within = false;
            self.skip_blank();
        }
        while !self.within && !self.rest.is_empty() && !self.rest.starts_with('{') {
            self.pass(self.rest.find('\n').unwrap_or(self.rest.len()));
            self.other_lines += 1;
            self.skip_blank();
        }
        if self.rest.is_empty() && !self.within {
            return Ok(None);
        }
        let at = self.at;
        let mut values = Deserializer::from_str(self.rest).into_iter::<Json>();
        let value = values.next().unwrap_or(Ok(Json::Null)).map_err(|error| no_json(at, &error))?;
        if !value.is_object() {
            let reason = match self.rest.is_empty() {
                true => Reason::CutShort,
                false => Reason::NotAMap(short(&value.to_string())),
            };
            return Err(BadHistory { line: at.line, reason });
        }
        self.pass(values.byte_offset());
        Ok(Some((at, value)))
    }

    /// Skips whitespace and the commas between objects.
    fn skip_blank(&mut self) {
        let is_blank = |next: char| next.is_whitespace() || next == ',';
        self.pass(self.rest.find(|next| !is_blank(next)).unwrap_or(self.rest.len()));
    }

    fn pass(&mut self, bytes: usize) {
        let (passed, rest) = self.rest.split_at(bytes);
        let last_line = passed.rsplit('\n').next().unwrap_or_default().chars().count() as u32;
        let lines = passed.matches('\n').count() as u32;
        self.at = match lines {
            0 => Place { column: self.at.column + last_line, ..self.at },
            _ => Place { line: self.at.line + lines, column: last_line + 1 },
        };
        self.rest = rest;
    }
}

fn no_json(at: Place, error: &serde_json::Error) -> BadHistory {
    let told = error.to_string();
    // The JSON parser counts lines and columns from the start of the object.
    let reason = told.split(" at line ").next().unwrap_or_default().to_owned();
    let before = if error.line() <= 1 { at.column as usize - 1 } else { 0 };
    let line = at.line + (error.line().max(1) - 1) as u32;
    BadHistory { line, reason: Reason::Json { column: before + error.column(), reason } }
}

/// Converts JSON to EDN. A string that starts with a colon becomes a keyword, which JSON lacks, and a number
/// without a fractional part becomes an integer, however it was written.
pub(super) fn datum(json: &Json, at: Place) -> Datum {
    let all = |items: &[Json]| items.iter().map(|item| datum(item, at)).collect();
    let form = match json {
        Json::Null => Form::Nil,
        Json::Bool(value) => Form::Boolean(*value),
        Json::Number(number) => whole(number).map_or_else(|| Form::Other(number.to_string()), Form::Integer),
        Json::String(text) => match text.strip_prefix(':').filter(|name| !name.is_empty()) {
            Some(name) => Form::Keyword(name.to_owned()),
            None => Form::Text(text.clone()),
        },
        Json::Array(items) => Form::Sequence(all(items)),
        Json::Object(fields) => Form::Map(
            fields
                .iter()
                .map(|(name, value)| (datum(&Json::String(name.clone()), at), datum(value, at)))
                .collect(),
        ),
    };
    Datum { at, form }
}

fn whole(number: &serde_json::Number) -> Option<i64> {
    /// Above this limit, floating-point numbers cannot represent every integer.
    const EXACT: f64 = 9_007_199_254_740_992.0;
    let float = || number.as_f64().filter(|float| float.fract() == 0.0 && float.abs() <= EXACT);
    number.as_i64().or_else(|| float().map(|float| float as i64))
}
