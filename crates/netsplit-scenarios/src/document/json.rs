//! JSON as people type it: with comments, trailing commas, and a `$schema` for their editor.

use netsplit_words::say;
use serde_json::Value;

use super::error::OpenError;
use super::limits;

/// Parses a document within its limits.
pub fn parse(text: &str) -> Result<Value, OpenError> {
    if text.len() > limits::DOCUMENT_BYTES {
        return Err(OpenError::TooLarge(limits::DOCUMENT_BYTES));
    }
    let text = strict(text);
    let mut document: Value = serde_json::from_str(&text).map_err(|error| not_json(&text, &error))?;
    if let Some(fields) = document.as_object_mut() {
        fields.remove("$schema");
    }
    Ok(document)
}

fn not_json(text: &str, error: &serde_json::Error) -> OpenError {
    let first = text.lines().find(|line| !line.trim().is_empty() && !line.starts_with(['#', '-']));
    let is_name = |name: &str| name.trim().bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_');
    let is_setting =
        |(name, value): (&str, &str)| is_name(name) && value.bytes().next().is_none_or(|byte| byte == b' ');
    if first.and_then(|line| line.split_once([':', '='])).is_some_and(is_setting) {
        return OpenError::Bad {
            place: "a scenario".to_owned(),
            allowed: r#"JSON, such as {"protocol": "raft", "nodes": 3}"#.to_owned(),
            given: "YAML or TOML".to_owned(),
        };
    }
    unreadable(error)
}

/// The place and the cause of a parser's error. `serde_json` tells its causes apart only in their messages.
pub(crate) fn unreadable(error: &serde_json::Error) -> OpenError {
    let message = error.to_string();
    let has = |words: &str| message.contains(words);
    let cause = if has("recursion limit") {
        say!("lists and objects are nested more than 127 levels deep")
    } else if has("out of range") {
        say!("the number is too large")
    } else if has("escape") {
        say!("a backslash in a string must be doubled, or begin a valid escape")
    } else if has("control character") {
        say!("a string lacks its closing quote, or contains a line break or a tab")
    } else if has("trailing characters") {
        say!("more text follows the end of the document")
    } else {
        say!("look there for a missing comma, double quote or bracket")
    };
    OpenError::NotJson { line: error.line(), column: error.column(), cause }
}

/// Replaces comments and trailing commas with spaces. Everything else keeps its line and column.
pub fn strict(text: &str) -> String {
    let mut bytes = text.as_bytes().to_vec();
    if json_strip_comments::strip_slice(&mut bytes).is_err() {
        // The text has a stray slash, which the parser will report.
        return text.to_owned();
    }
    for (at, _) in text.match_indices('\n') {
        bytes[at] = b'\n';
    }
    String::from_utf8_lossy_owned(bytes)
}
