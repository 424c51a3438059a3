//! The sequences in a lesson's Markdown: its figures, and the scenarios of its front matter and its steps.
//!
//! The build script has only the module `markdown`, which therefore cannot read a sequence.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Tag};
use serde_json::Value;
use toml::de::DeTable;

use super::markdown::{MarkdownError, is_figure, line_at, parser};
use crate::sequence::comments::without_comments;
use crate::sequence::{fence, is_sequence};

/// A fenced block, or the front matter.
struct Block {
    /// The front matter has the settings of a step, and so counts as one.
    label: String,
    start: usize,
    text: String,
    /// Where its text stands. In a list or a quotation, that includes the margins of all lines but the first.
    place: Range<usize>,
}

/// The lesson without the comments in its sequences.
pub(super) fn without_their_comments(lesson: &str) -> String {
    let mut kept = lesson.to_owned();
    for block in blocks(lesson).iter().rev() {
        let edit = match &*block.label {
            "step" => in_settings(block),
            label if is_figure(label) => in_figure(lesson, block),
            _ => None,
        };
        if let Some((place, text)) = edit {
            kept.replace_range(place, &text);
        }
    }
    kept
}

/// The fences that are shown as code, although their language is nearly that of a figure.
pub(super) fn mistyped_figures(lesson: &str) -> Vec<MarkdownError> {
    let is_mistyped = |block: &Block| {
        let language = block.label.split([' ', ',']).next().unwrap_or_default();
        fence::is_meant(&language.to_ascii_lowercase()) && !is_figure(&block.label)
    };
    let problem = |block: Block| MarkdownError {
        line: line_at(lesson, 1, block.start),
        problem: "this fence stays code; did you mean the language `netsplit`?".to_owned(),
    };
    blocks(lesson).into_iter().filter(is_mistyped).map(problem).collect()
}

fn blocks(lesson: &str) -> Vec<Block> {
    let mut blocks = Vec::new();
    let mut events = parser(lesson).into_offset_iter();
    while let Some((event, whole)) = events.next() {
        let label = match event {
            Event::Start(Tag::MetadataBlock(_)) => "step".to_owned(),
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(label))) => label.into_string(),
            _ => continue,
        };
        let mut block = Block { label, start: whole.start, text: String::new(), place: whole.end..whole.end };
        while let Some((Event::Text(text), place)) = events.next() {
            block.text.push_str(&text);
            block.place = block.place.start.min(place.start)..place.end;
        }
        blocks.push(block);
    }
    blocks
}

fn in_figure(lesson: &str, block: &Block) -> Option<(Range<usize>, String)> {
    let kept = Some(without_comments(&block.text)).filter(|kept| *kept != block.text)?;
    let before_fence = lesson[..block.start].rsplit('\n').next().unwrap_or_default();
    let margin = before_fence.replace(|letter| !"\t>".contains(letter), " ");
    let lines = Vec::from_iter(kept.split_inclusive('\n'));
    Some((block.place.clone(), lines.join(&margin)))
}

fn in_settings(block: &Block) -> Option<(Range<usize>, String)> {
    let table = DeTable::parse(&block.text).ok()?.into_inner();
    let value = table.get("scenario")?;
    let sequence = value.get_ref().as_str().filter(|text| is_sequence(text))?;
    let kept = Some(without_comments(sequence)).filter(|kept| kept != sequence)?;
    let written = &block.text[value.span()];
    // A string with escapes is written anew. Those of JSON are valid in TOML.
    let new = if written.contains(sequence) {
        written.replacen(sequence, &kept, 1)
    } else {
        Value::from(kept).to_string()
    };
    let mut settings = block.text.clone();
    settings.replace_range(value.span(), &new);
    Some((block.place.clone(), settings))
}
