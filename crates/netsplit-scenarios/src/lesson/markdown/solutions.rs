//! The text of a lesson as students get it.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Tag};
use toml::de::DeTable;

use super::parser;

/// The text without the `solution` of each goal.
pub fn without_solutions(text: &str) -> String {
    let goals = parser(text).into_offset_iter().filter(
        |(event, _)| matches!(event, Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(kind))) if &**kind == "goal"),
    );
    let (mut kept, mut from) = (String::new(), 0);
    for (_, block) in goals {
        if let Some(solution) = solution_in(&text[block.clone()]) {
            kept.push_str(&text[from..block.start + solution.start]);
            from = block.start + solution.end;
        }
    }
    kept + &text[from..]
}

/// The whole lines that hold the solution, in a block with its fences.
fn solution_in(block: &str) -> Option<Range<usize>> {
    let (fence, body) = block.split_at(block.find('\n')?);
    let table = DeTable::parse(body.trim_end().trim_end_matches(['`', '~'])).ok()?.into_inner();
    let (key, value) = table.iter().find(|(key, _)| key.get_ref() == "solution")?;
    let start = body[..key.span().start].rfind('\n')?;
    let end = body[value.span().end..].find('\n').map_or(body.len(), |rest| value.span().end + rest);
    Some(fence.len() + start..fence.len() + end)
}
