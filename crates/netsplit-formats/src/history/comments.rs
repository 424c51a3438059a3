//! The comments that people put above the rows of a file, though its format has none.

/// The text from its first row on, if only comments stand above that. Otherwise, the whole text.
pub(crate) fn without_heading(text: &str) -> &str {
    let mut rest = text.trim_start();
    while let Some(after) = after_comment(rest) {
        rest = after.trim_start();
    }
    // The comments of EDN begin with a semicolon, and its own reader skips them.
    let is_row = rest.trim_prefix(['[', '(']).trim_start().starts_with(['{', ';']);
    if is_row && rest.len() < text.trim_start().len() { rest } else { text }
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
