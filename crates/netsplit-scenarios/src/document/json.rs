//! JSON as people type it: with comments, trailing commas, and a `$schema` for their editor.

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
    OpenError::NotJson { line: error.line(), column: error.column() }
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
    String::from_utf8_lossy(&bytes).into_owned()
}
