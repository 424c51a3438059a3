//! The script that a sequence plays: where its code comes from, its constants, and where its errors are.

use std::ops::Range;

use netsplit_words::{found, say};

use super::Mistake;
use crate::document::error::clip;
use crate::registry::sequence_scripts::{self, PROTOCOL, place_in};
use crate::registry::textbooks;

/// A line stops its messages after so many in a row, each caused by the one before.
pub const MOST_HOPS: usize = 50;
/// A line that sends more messages is not played.
pub const MOST_MESSAGES: usize = 2_000;
/// The line below which a text has its script.
const HEADING: &str = "code:";

/// A script with the constants that `set` lines have given it.
#[derive(Clone)]
pub(super) struct Code {
    pub(super) text: String,
    /// The number of the line `code:`, unless the script is only named.
    pub(super) heading: Option<usize>,
    /// Whether it is one of the six systems, which stops only to say what is wrong with a line or a setting.
    pub(super) is_system: bool,
}

/// A constant that `set` can change.
pub(super) struct Constant {
    /// Its name in small letters.
    pub(super) name: String,
    pub(super) kind: ConstantKind,
    value: Range<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ConstantKind {
    Number,
    Switch,
    Word,
}

/// Divides a text into its lines and its code. Only a script has code, so elsewhere `code` stays a name.
pub(super) fn split(text: &str) -> (&str, Option<Code>) {
    let mut start = 0;
    for (number, line) in (1..).zip(text.split_inclusive('\n')) {
        if is_heading(line) && textbooks::script_name(text).is_some() {
            // The end of a fence may have been copied too.
            let code = text[start + line.len()..].trim_end().trim_end_matches('`');
            return (
                &text[..start],
                Some(Code {
                    text: code.trim_end().to_owned() + "\n",
                    heading: Some(number),
                    is_system: false,
                }),
            );
        }
        start += line.len();
    }
    (text, None)
}

fn is_heading(line: &str) -> bool {
    line.split('#').next().unwrap_or_default().trim().eq_ignore_ascii_case(HEADING)
}

/// What a built-in system has thrown, without the place in its script.
pub(super) fn thrown(error: &str) -> String {
    let what = error.split_once(": ").map_or(error, |(_, what)| what);
    found(what).unwrap_or(what).to_owned()
}

/// A text with a script below its lines.
pub fn appended(lines: &str, code: &str) -> String {
    [lines.trim_end(), "\n\n", HEADING, "\n", code].concat()
}

/// The file in a first line such as `script my.rhai S1 S2`, unless the text has its code.
pub fn file_named_in(text: &str) -> Option<&str> {
    let first = textbooks::saying_lines(text).next().filter(|_| split(text).1.is_none())?;
    let (_, rest) = textbooks::at_start_of(first).filter(|(it, _)| it.name == PROTOCOL)?;
    textbooks::script_file(rest).0
}

/// A short sequence that any script can play, with its code.
pub fn starter(servers: u16, code: &str) -> String {
    appended(&format!("{PROTOCOL} {servers}\nwait 1s\nS1 crashes\nwait 1s"), code)
}

impl Code {
    /// The code of the system or the classic with which a text begins.
    pub(super) fn named_in(text: &str) -> Option<Self> {
        let name = textbooks::script_name(text)?;
        Some(Self { text: sequence_scripts::code_of(&name)?, heading: None, is_system: !name.contains('@') })
    }

    /// The constants that have a number, a Boolean or a word on a line of their own.
    pub(super) fn constants(&self) -> Vec<Constant> {
        let constant = |line: &str| {
            let (name, rest) = line.trim_start().strip_prefix("const ")?.split_once('=')?;
            let value = rest.split_once(';')?.0.trim();
            let kind = match value {
                "true" | "false" => ConstantKind::Switch,
                _ if value.replace('_', "").parse::<i64>().is_ok() => ConstantKind::Number,
                _ if value.strip_circumfix('"', '"')?.contains('"') => return None,
                _ => ConstantKind::Word,
            };
            let value = self.text.substr_range(value)?.into();
            Some(Constant { name: name.trim().to_ascii_lowercase(), kind, value })
        };
        self.text.lines().filter_map(constant).collect()
    }

    /// The values of a constant, if they can be listed. Those of `ORDER` are in `ORDERS`.
    pub(super) fn choices(&self, constant: &Constant) -> Vec<String> {
        let listed = || {
            (sequence_scripts::texts()?.constant_of)(&self.text, &(constant.name.to_ascii_uppercase() + "S"))
        };
        match constant.kind {
            ConstantKind::Switch => vec!["true".to_owned(), "false".to_owned()],
            ConstantKind::Word => listed().filter(|all| all.len() > 1).unwrap_or_default(),
            ConstantKind::Number => Vec::new(),
        }
    }

    pub(super) fn value_of(&self, constant: &Constant) -> &str {
        self.text[constant.value.clone()].trim_matches('"')
    }

    pub(super) fn set(&mut self, constant: &Constant, value: &str) {
        let quote = if constant.kind == ConstantKind::Word { "\"" } else { "" };
        self.text.replace_range(constant.value.clone(), &[quote, value, quote].concat());
    }

    /// An error of the script, which begins with its line and column. The text may have no numbers beside its lines, so
    /// the author's own line is quoted.
    pub(super) fn explained(&self, error: &str) -> String {
        let (Some((line, _)), Some((_, what))) = (place_in(error), error.split_once(": ")) else {
            return error.to_owned();
        };
        match self.text.lines().nth(line.saturating_sub(1)).filter(|_| self.heading.is_some()) {
            Some(code) if ["expect ", "wait ", "impossible:"].iter().any(|start| code.starts_with(start)) => {
                say!("all that follows `code:` is the script; move `{line}` above it", line = clip(code))
            }
            Some(code) => {
                say!("{what} (line {line} of the script: `{code}`)", what, line, code = clip(code.trim()))
            }
            None => say!("{what} (line {line} of the script)", what, line),
        }
    }

    /// That error as a mistake in its line of the text, or else in this one.
    pub(super) fn mistake(&self, error: &str, otherwise: usize) -> Mistake {
        let line = place_in(error).map_or(0, |(line, _)| line);
        Mistake::new(self.heading.map_or(otherwise, |heading| heading + line), self.explained(error))
    }

    /// What its author has probably not meant.
    pub(super) fn warnings(&self) -> Vec<String> {
        let texts = sequence_scripts::texts().filter(|_| self.heading.is_some());
        let all = texts.map(|texts| (texts.warnings_of)(&self.text)).unwrap_or_default();
        all.iter().take(1).map(|it| say!("Warning: {warning}.", warning = self.explained(it))).collect()
    }
}
