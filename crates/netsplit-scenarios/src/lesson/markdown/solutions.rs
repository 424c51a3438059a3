//! The text of a lesson as students get it.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Tag};
use toml::de::DeTable;

use super::comments::without_comments;
use super::{mislabelled, parser};

/// The text without the `solution` of each goal and without comments, even in a block that has a wrong label.
pub fn without_solutions(text: &str) -> String {
    let text = &without_comments(text);
    let goals = parser(text).into_offset_iter().filter(
        |(event, _)| matches!(event, Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(kind))) if &**kind == "goal"),
    );
    let text = without(text, goals.map(|(_, block)| block), solution_in);
    let doubtful = mislabelled::blocks(&text).into_iter().map(|(_, block)| block);
    without(&text, doubtful, solution_and_rest)
}

fn without(
    text: &str,
    blocks: impl Iterator<Item = Range<usize>>,
    find: fn(&str) -> Option<Range<usize>>,
) -> String {
    let (mut kept, mut from) = (String::new(), 0);
    for block in blocks {
        if let Some(solution) = find(&text[block.clone()]) {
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

/// A mislabelled block may not parse, so nothing tells where its solution ends. Only the closing fence stays.
fn solution_and_rest(block: &str) -> Option<Range<usize>> {
    let block = block.trim_end();
    let mut line_starts = [0].into_iter().chain(block.match_indices('\n').map(|(at, _)| at + 1));
    let start = line_starts
        .find(|at| block[*at..].lines().next().and_then(mislabelled::key_of) == Some("solution"))?;
    let closing_fence = block[start..].rfind('\n').filter(|_| block.ends_with(['`', '~']));
    Some(start..closing_fence.map_or(block.len(), |at| start + at + 1))
}
