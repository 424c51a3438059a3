//! Removes the comments of every dialect from a document. In an exam, they may hold the model answers.

use std::ops::Range;
use std::path::Path;

use anyhow::{Result, bail};
use netsplit_scenarios::input::text;

use super::containers::begins_block;
use super::html::after_span;
use super::line::Line;
use super::templates::{self, Tag};
use crate::splice::Lines;

/// The brackets of a comment in HTML, MDX and Jinja.
const BRACKETS: [(&str, &str); 3] = [("<!--", "-->"), ("{/*", "*/}"), ("{# ", "#}")];
/// What begins a comment that takes its whole line: that of MyST, and the links that are defined only to hold one.
const LINE_MARKERS: [&str; 4] = ["%", "[//]: #", "[comment]: #", "[comment]: <>"];
const LINE_ENDS: [char; 2] = ['\r', '\n'];

/// The document without its comments. Code keeps what looks like one, and every line keeps its number.
pub(crate) fn without_comments(file: &Path, document: &str) -> Result<String> {
    let code = super::find(file, &text::clean(document)).code;
    let lines = Lines::of(document);
    let head = Head::of(&lines);
    let mut kept = String::new();
    let mut position = 0;
    let mut line_start = 0;
    for (number, line) in (1..).zip(lines.iter()) {
        let line_end = line_start + line.len();
        let is_literal = code.iter().any(|code| code.contains(&number)) || number <= head.title_lines;
        let words = line.trim_start_matches([' ', '\t', '>']);
        let is_comment = LINE_MARKERS.iter().any(|marker| words.starts_with(marker))
            || head.yaml.contains(&number) && line.starts_with('#');
        while position < line_end {
            let rest = &document[position..];
            let piece = match position == line_start {
                true if is_literal => Piece::Text(line.len()),
                _ if is_comment && position == line_end - words.len() => {
                    Piece::Comment(words.trim_end_matches(LINE_ENDS).len())
                }
                _ => Piece::at_start_of(rest),
            };
            position += match piece {
                Piece::Text(length) => {
                    kept.push_str(&rest[..length]);
                    length
                }
                Piece::Comment(length) => {
                    leave_out(rest.split_at(length), &mut kept);
                    length
                }
                Piece::UnclosedComment => {
                    bail!(
                        "{}:{number}: this comment does not end, so students could see it; close it",
                        file.display()
                    )
                }
            };
        }
        line_start = line_end;
    }
    Ok(kept)
}

/// Keeps only the line ends of a comment. Spaces that it leaves at the end of a line would break that line.
fn leave_out((comment, after): (&str, &str), kept: &mut String) {
    if comment.contains(LINE_ENDS) || after.starts_with(LINE_ENDS) {
        kept.truncate(kept.trim_end_matches([' ', '\t']).len());
    }
    kept.extend(comment.matches(LINE_ENDS));
}

/// The metadata with which a document begins, as numbers of lines.
struct Head {
    /// Pandoc's title block looks like comments of MyST.
    title_lines: usize,
    yaml: Range<usize>,
}

impl Head {
    fn of(lines: &Lines<'_>) -> Self {
        let is_edge = |line: &str| line.trim_end() == "---";
        let end = lines.iter().skip(1).position(is_edge).filter(|_| is_edge(lines.line(0)));
        Self {
            title_lines: lines.iter().take(3).take_while(|line| line.starts_with('%')).count(),
            yaml: end.map_or(0..0, |end| 2..end + 2),
        }
    }
}

/// A part of a document, with its length.
enum Piece {
    Text(usize),
    Comment(usize),
    UnclosedComment,
}

impl Piece {
    fn at_start_of(text: &str) -> Self {
        let comment = |end: Option<usize>| end.map_or(Self::UnclosedComment, Self::Comment);
        if let Some((_, closing)) = BRACKETS.iter().find(|(opening, _)| text.starts_with(opening)) {
            comment(text.find(closing).map(|start| start + closing.len()))
        } else if Tag::at_start_of(text).is_some_and(|tag| tag.name() == "comment") {
            let end = templates::tags(text).find(|(_, tag)| tag.closes() == Some("comment"));
            comment(end.map(|(start, tag)| start + tag.length))
        } else if text.starts_with('`') {
            Self::Text(length_of_span(text))
        } else {
            let is_escape =
                text.strip_prefix('\\').is_some_and(|rest| rest.starts_with(['`', '<', '{', '\\']));
            Self::Text(if is_escape { 2 } else { text.ceil_char_boundary(1) })
        }
    }
}

/// The length of a span of code that ends in its paragraph, or else of the backticks with which the text begins.
fn length_of_span(text: &str) -> usize {
    let mut lines = text.split_inclusive('\n');
    let first = lines.next().unwrap_or_default();
    let goes_on = |line: &&str| !line.trim().is_empty() && !begins_block(Line::new(line.trim_end(), 1));
    let paragraph = &text[..first.len() + lines.take_while(goes_on).map(str::len).sum::<usize>()];
    let after = paragraph.trim_start_matches('`');
    paragraph.len() - after_span(after, paragraph.len() - after.len()).unwrap_or(after).len()
}
