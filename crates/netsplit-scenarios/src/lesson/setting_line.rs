//! Finds a setting in the text of a lesson, for errors that are noticed after it has been parsed.

use pulldown_cmark::{CodeBlockKind, Event, Tag};
use toml::de::DeTable;

use super::markdown::{events, line_at};

/// The line of a path such as `choice[1].expect`, in the first block of settings that starts on line `from` or later.
/// The path is followed as far as the text has it; `None` if its first key is missing.
pub(super) fn setting_line(text: &str, from: usize, path: &str) -> Option<usize> {
    let (block, first_line) = block(text, from)?;
    let table = DeTable::parse(&block).ok()?.into_inner();
    let mut names = path.split(['.', '[', ']']).filter(|name| !name.is_empty());
    let mut value = table.get(names.next()?)?;
    for name in names {
        let outer = value.get_ref();
        let Some(inner) = outer.get(name).or_else(|| outer.get(name.parse::<usize>().ok()?)) else { break };
        value = inner;
    }
    Some(line_at(&block, first_line, value.span().start))
}

/// The TOML between a block's fences, and its first line.
fn block(text: &str, from: usize) -> Option<(String, usize)> {
    let mut events = events(text).ok()?.into_iter();
    let (_, fence) = events.find(|(event, fence)| {
        fence + 1 >= from
            && matches!(event, Event::Start(Tag::MetadataBlock(_) | Tag::CodeBlock(CodeBlockKind::Fenced(_))))
    })?;
    let mut block = String::new();
    while let Some((Event::Text(part), _)) = events.next() {
        block.push_str(&part);
    }
    Some((block, fence + 1))
}
