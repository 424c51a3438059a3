//! The title and the comments that people put above the rows of a file, though its format has neither.

use super::form::is_history;
use super::log_line;

/// The text from its first row on, if only a title and comments stand above that. Otherwise, the whole text.
pub(crate) fn without_heading(text: &str) -> &str {
    let rows = below_title(text).unwrap_or_else(|| after_comments(text));
    if begins_with_row(rows) && rows.len() < text.trim_start().len() { rows } else { text }
}

/// The rows, if the first line is a title. A log, too, may begin with a line of words and then a map.
pub(super) fn below_title(text: &str) -> Option<&str> {
    let (title, rest) = text.trim_start().split_once('\n')?;
    let rows = after_comments(rest);
    let is_row = begins_with_row(text.trim_start())
        || ["{:", "{\"", ":type ", "\"type\""].iter().any(|it| title.contains(it));
    let is_title = !is_row && !title.starts_with(['#', '/']) && begins_with_row(rows);
    (is_title && is_history(rows) && !text.lines().any(log_line::holds_row)).then_some(rows)
}

/// The comments of EDN begin with a semicolon, and its own reader skips them.
fn begins_with_row(text: &str) -> bool {
    text.trim_prefix(['[', '(']).trim_start().starts_with(['{', ';'])
}

fn after_comments(text: &str) -> &str {
    let mut rest = text.trim_start();
    while let Some(after) = after_comment(rest) {
        rest = after.trim_start();
    }
    rest
}

fn after_comment(text: &str) -> Option<&str> {
    if text.starts_with("/*") {
        return Some(text.split_once("*/")?.1);
    }
    let (line, rest) = text.split_once('\n')?;
    // In EDN, a `#` before a name or a brace begins a row.
    let is_remark =
        line.starts_with('#') && line.trim_start_matches('#').chars().next().is_none_or(char::is_whitespace);
    (is_remark || line.starts_with("//")).then_some(rest)
}
