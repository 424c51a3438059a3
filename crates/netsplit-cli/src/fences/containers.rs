//! The containers that mark or indent their lines: quotes, the items of every kind of list, and admonitions.

use super::line::{Line, TAB};
use super::opening::Opening;

/// How MkDocs begins an admonition or a tab.
const ADMONITIONS: [&str; 6] = ["!!! ", "??? ", "???+ ", "=== \"", "===+ \"", "===! \""];

/// What begins an item.
enum Marker {
    /// The content is aligned with the text after the marker.
    Aligned,
    /// The content is indented by a tab, however wide the marker is.
    Tabbed,
    /// The content is indented by a tab for Pandoc, and by as little as two columns for MyST.
    Definition,
}

/// The lines of the container that begins with this one, without its markers and indentation.
pub(super) fn content<'a>(first: Line<'a>, following: &[Line<'a>]) -> Option<Vec<Line<'a>>> {
    let indented = |width: usize| {
        move |line: Line<'a>| (line.is_blank() || line.indent() >= width).then(|| line.dedented(width))
    };
    if let Some(inside) = quoted(first) {
        let inside_quote = |line: Line<'a>| quoted(line).filter(|_| line.indent() < first.indent() + TAB);
        return Some(gather(inside, following, inside_quote));
    }
    if is_admonition(first) {
        return Some(gather(first.after(first.words()), following, indented(first.indent() + TAB)));
    }
    let (marker, kind) = marker(first)?;
    let after = first.after(marker);
    // After a wider gap, the item begins with indented code.
    let gap = if after.is_blank() || after.indent() > TAB { 1 } else { after.indent() };
    let aligned = first.indent() + marker.len() + gap;
    let width = match kind {
        Marker::Aligned => aligned,
        Marker::Tabbed => aligned.min(first.indent() + TAB),
        Marker::Definition => width_of_definition(first, following),
    };
    Some(gather(after.dedented(gap), following, indented(width)))
}

/// The least indented line of a definition shows which dialect its author follows.
fn width_of_definition(first: Line<'_>, following: &[Line<'_>]) -> usize {
    let least = first.indent() + 2;
    let indents = following.iter().filter(|line| !line.is_blank()).map(|line| line.indent());
    indents.take_while(|indent| *indent >= least).fold(least.next_multiple_of(TAB), usize::min)
}

/// Whether a line begins something other than a paragraph.
pub(super) fn begins_block(line: Line<'_>) -> bool {
    quoted(line).is_some()
        || is_admonition(line)
        || marker(line).is_some()
        || Opening::of(line).is_some()
        || stands_alone(line)
        || line.words().starts_with('<')
}

/// Whether a line is a heading, a rule or the edge of a fenced div, which the next line cannot continue.
pub(super) fn stands_alone(line: Line<'_>) -> bool {
    let words = line.words();
    let is_heading = words.starts_with('#') && words.trim_start_matches('#').starts_with(' ');
    let is_rule = ['-', '*', '_', '='].into_iter().any(|sign| {
        words.matches(sign).count() >= 3 && words.chars().all(|letter| letter == sign || letter == ' ')
    });
    is_heading || is_rule || words.starts_with(":::")
}

/// A paragraph may go on without the marker or the indentation of its container.
fn gather<'a>(
    first: Line<'a>,
    following: &[Line<'a>],
    inside: impl Fn(Line<'a>) -> Option<Line<'a>>,
) -> Vec<Line<'a>> {
    let mut lines = vec![first];
    for &line in following {
        let follows_text = lines.last().is_some_and(|above| !above.is_blank());
        let is_lazy = follows_text && !line.is_blank() && !begins_block(line);
        let Some(next) = inside(line).or(is_lazy.then_some(line)) else { break };
        lines.push(next);
    }
    lines
}

fn quoted(line: Line<'_>) -> Option<Line<'_>> {
    line.words().starts_with('>').then(|| line.after(">").dedented(1))
}

fn is_admonition(line: Line<'_>) -> bool {
    ADMONITIONS.iter().any(|start| line.words().starts_with(start))
}

fn marker(line: Line<'_>) -> Option<(&str, Marker)> {
    let word = line.words().split([' ', '\t']).next().filter(|_| !stands_alone(line))?;
    let is_footnote = word.starts_with("[^") && word.ends_with("]:");
    let is_field = word.len() > 2 && word.starts_with(':') && word.ends_with(':');
    let kind = match word {
        "-" | "+" | "*" => Marker::Aligned,
        ":" | "~" => Marker::Definition,
        _ if is_field => Marker::Definition,
        _ if is_footnote => Marker::Tabbed,
        _ => match word
            .strip_prefix('(')
            .filter(|_| word.ends_with(')'))
            .unwrap_or(word)
            .strip_suffix(['.', ')'])?
        {
            example if example.starts_with('@') => Marker::Tabbed,
            number if is_number(number) => Marker::Aligned,
            _ => return None,
        },
    };
    Some((word, kind))
}

/// Pandoc also counts with letters, Roman numerals and `#`.
fn is_number(text: &str) -> bool {
    let consists_of = |digits: &str| text.chars().all(|letter| digits.contains(letter));
    match text.as_bytes() {
        [] => false,
        [only] => only.is_ascii_alphanumeric() || *only == b'#',
        _ => ["0123456789", "ivxlc", "IVXLC"].into_iter().any(consists_of),
    }
}
