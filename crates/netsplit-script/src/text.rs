//! Information read directly from the source code, even if it cannot run: title, comments and positions.

use rhai::Position;

/// The 0-based line on which a function starts.
pub(crate) fn line_of(text: &str, function: &str) -> usize {
    text.lines().position(|line| begins(line, function)).unwrap_or(0)
}

fn begins(line: &str, function: &str) -> bool {
    let rest = line.trim_start().trim_start_matches("private ").strip_prefix("fn ");
    let rest = rest.and_then(|rest| rest.trim_start().strip_prefix(function));
    rest.is_some_and(|rest| rest.trim_start().starts_with('('))
}

/// The comment at the start of these lines.
pub(crate) fn comment<'a>(lines: impl Iterator<Item = &'a str>) -> String {
    let lines = lines.map(str::trim).skip_while(|line| line.is_empty());
    let said =
        lines.map_while(|line| line.strip_prefix("//")).map(|line| line.trim_start_matches('/').trim());
    said.collect::<Vec<_>>().join(" ").trim().to_owned()
}

/// The position of the first occurrence of a name in quotation marks.
pub(crate) fn quoted(text: &str, name: &str) -> Position {
    let quoted = format!("\"{name}\"");
    let found = text.lines().enumerate().find_map(|(line, words)| Some((line, words.find(&quoted)?)));
    let number = |number: usize| u16::try_from(number + 1).unwrap_or(u16::MAX);
    found.map_or(Position::NONE, |(line, column)| Position::new(number(line), number(column)))
}

/// A script's title: its leading comment up to the first colon, full stop or bracket.
pub fn title_of(text: &str) -> String {
    comment(text.lines()).split([':', '.', '(']).next().unwrap_or_default().trim().to_owned()
}
