//! Parses a lesson from Markdown into JSON. The build script does that for our lessons, so that the page needs
//! this module only for a teacher's own.
//!
//! Only the structure is checked here. Names, times, expectations and controls are validated when the JSON is
//! deserialized, and by running the lesson.

mod block;
mod comments;
mod keys;
pub(super) mod mislabelled;
mod prose;
mod solutions;
mod toml_json;

use std::fmt;

use pulldown_cmark::{Event, MetadataBlockKind, Options, Parser, Tag, TagEnd};
use serde_json::{Map, Value, json};

pub use solutions::without_solutions;

/// The parser and the page are recursive.
const DEEPEST: usize = 16;
/// Opening a lesson builds the run of each step.
const MOST_STEPS: usize = 100;

/// An error in a lesson, with its location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MarkdownError {
    /// The 1-based line in the file.
    pub line: usize,
    /// One sentence that states the problem and what is allowed.
    pub problem: String,
}

impl fmt::Display for MarkdownError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.line, self.problem)
    }
}

/// The result of parsing.
type Read<T> = Result<T, MarkdownError>;

/// A Markdown event with the line on which it starts.
type Line<'a> = (Event<'a>, usize);

/// Parses a lesson.
pub fn read(name: &str, text: &str) -> Read<Value> {
    let lines = events(text)?;
    let (front, rest) = front_matter(&lines)?;
    let mut lesson = keys::front(front.0, front.1)?;
    lesson.insert("name".to_owned(), checked_name(name)?.into());
    let mut prose = prose::Prose::new(rest);
    lesson.insert("intro".to_owned(), prose.blocks_until_heading(false)?.into());
    let (steps, lines) = steps(&mut prose)?;
    lesson.insert("steps".to_owned(), steps.into());
    lesson.insert("lines".to_owned(), lines.into());
    Ok(Value::Object(lesson))
}

pub(super) fn parser(text: &str) -> Parser<'_> {
    Parser::new_ext(text, Options::ENABLE_TABLES | Options::ENABLE_PLUSES_DELIMITED_METADATA_BLOCKS)
}

pub(super) fn events(text: &str) -> Read<Vec<Line<'_>>> {
    let starts: Vec<usize> =
        std::iter::once(0).chain(text.match_indices('\n').map(|(at, _)| at + 1)).collect();
    let line_of = |offset: usize| starts.partition_point(|start| *start <= offset);
    let (mut lines, mut depth) = (Vec::new(), 0);
    for (event, range) in parser(text).into_offset_iter() {
        let line = line_of(range.start);
        match event {
            Event::Start(_) if depth == DEEPEST => {
                return Err(error_at(line, format!("text can be nested at most {DEEPEST} levels deep")));
            }
            Event::Start(_) => depth += 1,
            Event::End(_) => depth -= 1,
            _ => {}
        }
        lines.push((event, line));
    }
    Ok(lines)
}

/// Returns the text of the front matter with its first line number, and the events that follow it.
fn front_matter<'a, 'b>(lines: &'b [Line<'a>]) -> Read<((&'b str, usize), &'b [Line<'a>])> {
    match lines {
        [
            (Event::Start(Tag::MetadataBlock(MetadataBlockKind::PlusesStyle)), line),
            (Event::Text(text), _),
            (Event::End(TagEnd::MetadataBlock(_)), _),
            rest @ ..,
        ] => Ok(((text, line + 1), rest)),
        _ => Err(error_at(
            1,
            "a lesson must start with front matter: its title and other settings, between two lines of +++",
        )),
    }
}

/// Parses the steps, with the line on which each starts.
fn steps(prose: &mut prose::Prose<'_, '_>) -> Read<(Vec<Value>, Vec<usize>)> {
    let (mut steps, mut lines) = (Vec::new(), Vec::new());
    while let Some((title, line)) = prose.step_heading()? {
        if steps.len() == MOST_STEPS {
            return Err(error_at(line, format!("a lesson has at most {MOST_STEPS} steps; split it")));
        }
        let stage = prose.stage()?;
        let body = prose.blocks_until_heading(true)?;
        if body.is_empty() {
            return Err(error_at(line, "a step must not be empty"));
        }
        steps.push(json!({ "title": title, "stage": stage, "body": body }));
        lines.push(line);
    }
    if steps.is_empty() {
        return Err(error_at(1, "a lesson needs at least one step: a heading that starts with ##"));
    }
    Ok((steps, lines))
}

/// Whether a fence with this label is a figure.
pub(super) fn is_figure(label: &str) -> bool {
    label.split([' ', ',']).next().is_some_and(|it| it.eq_ignore_ascii_case("netsplit"))
}

/// Validates the file name, which becomes part of links.
fn checked_name(name: &str) -> Read<&str> {
    let fine = |letter: char| letter.is_ascii_lowercase() || letter.is_ascii_digit() || letter == '-';
    if !name.is_empty() && name.chars().all(fine) {
        return Ok(name);
    }
    Err(error_at(1, "a lesson's file name may contain only lower-case letters, digits and hyphens"))
}

/// The line of a byte in a text that starts on `first_line`.
pub(super) fn line_at(text: &str, first_line: usize, offset: usize) -> usize {
    first_line + text.get(..offset).unwrap_or(text).matches('\n').count()
}

fn error_at(line: usize, problem: impl Into<String>) -> MarkdownError {
    MarkdownError { line, problem: problem.into() }
}

/// The fields of a JSON object.
type Fields = Map<String, Value>;
