//! Removes the comments from a lesson's TOML. Authors keep other solutions and notes to themselves there.

use pulldown_cmark::{CodeBlockKind, Event, Tag};
use toml_parser::Source;
use toml_parser::lexer::TokenKind;

use super::{mislabelled, parser};

/// The text without the comments in its front matter and its blocks. Code that is shown to students keeps its own.
pub(super) fn without_comments(text: &str) -> String {
    let doubtful = mislabelled::blocks(text);
    let (mut kept, mut from) = (String::new(), 0);
    for (event, block) in parser(text).into_offset_iter() {
        let is_toml = match &event {
            Event::Start(Tag::MetadataBlock(_)) => true,
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(label))) => {
                mislabelled::LABELS.contains(&&**label)
            }
            _ => false,
        };
        if is_toml || doubtful.iter().any(|(_, it)| *it == block && block.start >= from) {
            kept.push_str(&text[from..block.start]);
            kept.push_str(&block_without_comments(&text[block.clone()]));
            from = block.end;
        }
    }
    kept + &text[from..]
}

fn block_without_comments(block: &str) -> String {
    let fence = if block.starts_with(['`', '~', '+']) { block.find('\n').unwrap_or(block.len()) } else { 0 };
    let (fence, body) = block.split_at(fence);
    let (mut kept, mut from) = (String::new(), 0);
    for comment in Source::new(body).lex().filter(|token| token.kind() == TokenKind::Comment) {
        let before = body[from..comment.span().start()].trim_end_matches([' ', '\t']);
        // A comment on a line of its own takes the line with it.
        kept.push_str(before.trim_suffix('\n'));
        from = comment.span().end();
    }
    kept.push_str(&body[from..]);
    if fence.starts_with('+') {
        // Front matter that begins with an empty line is not recognised.
        return [fence, "\n", kept.trim_start()].concat();
    }
    [fence, &kept].concat()
}
