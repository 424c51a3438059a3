//! Finds code blocks that were probably meant to be a step's settings, a prediction, a goal or a question.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Tag, TagEnd};

use super::{keys, parser};

pub(super) const LABELS: [&str; 4] = ["step", "predict", "goal", "question"];

/// The label that each such block should have, and its place in the text, including its fences.
pub(crate) fn blocks(text: &str) -> Vec<(&'static str, Range<usize>)> {
    let mut found = Vec::new();
    let mut begins_step = false;
    for (event, range) in parser(text).into_offset_iter() {
        let label = match &event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(label))) => Some(&**label),
            Event::Start(Tag::CodeBlock(CodeBlockKind::Indented)) => Some(""),
            _ => None,
        };
        if let Some(label) = label.filter(|label| !LABELS.contains(label)) {
            let meant = by_keys(&text[range.clone()], begins_step).or_else(|| by_label(label));
            found.extend(meant.map(|meant| (meant, range)));
        }
        begins_step = event == Event::End(TagEnd::Heading(HeadingLevel::H2));
    }
    found
}

/// The keys give a block away, however its label is spelled. It need not be valid TOML.
fn by_keys(block: &str, begins_step: bool) -> Option<&'static str> {
    let keys = Vec::from_iter(block.lines().filter_map(key_of));
    let has = |key| keys.contains(&key);
    if has("ask") && (has("choice") || has("expect")) {
        Some("predict")
    } else if has("expect") && (has("say") || has("solution")) {
        Some("goal")
    } else if keys == ["ask"] {
        Some("question")
    } else {
        (begins_step && keys::of_stage().contains(keys.first()?)).then_some("step")
    }
}

fn by_label(label: &str) -> Option<&'static str> {
    LABELS.into_iter().find(|known| label.to_ascii_lowercase().contains(known))
}

/// The key that a line sets, or the table that it begins. The line may stand in a quotation.
pub(super) fn key_of(line: &str) -> Option<&str> {
    let (path, _) = line.split_once(['=', ']'])?;
    path.split('.').next().map(|key| key.trim_matches([' ', '\t', '>', '[', '"', '\'']))
}
