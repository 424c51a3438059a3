//! Parses rows that Jepsen logs among other output: `INFO  jepsen.util - 0 :invoke :write 3`.

use super::bad::BadHistory;
use super::half::{Fields, RawRow};
use super::times::Stamp;
use crate::edn::Place;
use crate::edn::reader::Elements;

const TYPES: [&str; 4] = [":invoke", ":ok", ":fail", ":info"];
/// Time, level, thread and logger together take fewer words than this.
const HEADER: usize = 32;

/// Parses the row in a line; `None` if there is none.
pub(super) fn row(text: &str, line: u32) -> Result<Option<RawRow>, BadHistory> {
    let Some(start) = start(text) else { return Ok(None) };
    let column = text[..start].chars().count() as u32 + 1;
    let at = Place { line, column };
    let mut parts = Elements::side_by_side(&text[start..], at);
    let fields = Fields {
        process: parts.advance()?,
        kind: parts.advance()?,
        function: parts.advance()?,
        value: parts.advance()?,
        ..Fields::default()
    };
    let row = RawRow::of(fields, at).map_err(|reason| BadHistory { line, reason })?;
    Ok(Some(RawRow { stamp: Stamp::of_log(&text[..start], line), ..row }))
}

/// Returns whether a line contains a row.
pub(super) fn holds_row(text: &str) -> bool {
    start(text).is_some()
}

/// Whether a line without a row has most of one after its logger's name.
pub(super) fn resembles_row(text: &str) -> bool {
    let message = text.split_once(" - ").map_or(text, |(_, message)| message);
    let is_type = |word: &str| TYPES.iter().any(|kind| kind[1..].eq_ignore_ascii_case(word.trim_prefix(':')));
    match Vec::from_iter(message.split_whitespace().take(3))[..] {
        [process, kind] => is_process(process) && kind.starts_with(':'),
        [process, kind, function] if is_process(process) => {
            kind.starts_with(':') || is_type(kind) || function.starts_with(':')
        }
        [first, second, third] => {
            TYPES.contains(&first) && second.starts_with(':')
                || TYPES.contains(&second) && third.starts_with(':')
        }
        _ => false,
    }
}

/// The offset at which the row starts. Prefixes and logger names vary, but no other line has a process, a
/// type and a function in sequence.
fn start(text: &str) -> Option<usize> {
    let words: Vec<&str> = text.split_whitespace().take(HEADER).collect();
    let is_row = |words: &&[&str]| {
        is_process(words[0]) && TYPES.contains(&words[1]) && (words[2].starts_with(':') || words[2] == "nil")
    };
    Some(text.substr_range(words.windows(3).find(is_row)?[0])?.start)
}

fn is_process(word: &str) -> bool {
    word.starts_with(":nemesis") || word.bytes().all(|digit| digit.is_ascii_digit())
}
