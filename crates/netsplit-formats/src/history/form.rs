//! Detects the format of a history's rows.

use super::json::Objects;
use super::log_line;
use super::maelstrom::is_message;

/// The supported formats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    /// EDN maps, in a vector or one after another.
    Maps,
    /// JSON objects, in an array or one after another.
    Objects,
    /// Log lines, mixed with other log output.
    Lines,
}

impl Form {
    /// Detects the format from the start of the input.
    pub(crate) fn of(text: &str) -> Self {
        let begun = begun(text);
        // A bracket may enclose all rows or, in a log, a timestamp.
        let first = begun.strip_prefix(['[', '(']).map_or(begun, self::begun);
        let inside = first.strip_prefix('{').map(str::trim_start);
        match inside.and_then(|inside| inside.chars().next()) {
            Some('"' | '}') => Self::Objects,
            Some(':' | '#') => Self::Maps,
            _ if is_tagged(first) || first.starts_with([']', ')']) || ["[", "("].contains(&begun) => {
                Self::Maps
            }
            _ => Self::Lines,
        }
    }
}

/// Returns whether the input is a history, valid or not: rows in one of the formats, or client messages. A
/// JSON object could also be a document.
pub(crate) fn is_history(text: &str) -> bool {
    match Form::of(text) {
        Form::Maps => !begun(text).is_empty(),
        Form::Objects => text.trim_start().starts_with('[') || is_of_history(text),
        Form::Lines => text.lines().any(log_line::holds_row),
    }
}

/// Returns whether a text that begins like a log has rows or messages in JSON instead of log lines.
pub(super) fn has_objects_below_prose(text: &str) -> bool {
    is_of_history(text) && !text.lines().any(log_line::holds_row)
}

/// Returns whether the first object is a row or a message. A malformed object is recognised by the field
/// names in its first line.
fn is_of_history(text: &str) -> bool {
    match Objects::of(text).advance() {
        Ok(first) => first.is_some_and(|(_, object)| {
            is_message(&object) || ["type", ":type"].iter().any(|name| object.get(name).is_some())
        }),
        Err(_) => {
            let line = text.trim_start().lines().next().unwrap_or_default();
            line.contains("\"type\"") && (line.contains("\"process\"") || line.contains("\"dest\""))
        }
    }
}

/// Skips leading whitespace and EDN comments.
fn begun(text: &str) -> &str {
    let mut rest = text.trim_start();
    while rest.starts_with(';') {
        rest = rest.split_once('\n').map_or("", |(_, rest)| rest.trim_start());
    }
    rest
}

/// Returns whether this is a tagged map, such as `#jepsen.history.Op{…}`, or a discarded map, rather than a link.
fn is_tagged(text: &str) -> bool {
    let is_of_name = |next: char| next.is_alphanumeric() || "._-/".contains(next);
    let tag = text.strip_prefix('#').map(|tag| tag.trim_start_matches(is_of_name));
    tag.is_some_and(|rest| rest.trim_start().starts_with('{'))
}
