//! Replaces whole lines of a text, and keeps the rest, whatever its line ends are.

use std::ops::Range;

/// A text as lines, each with its end.
pub(crate) struct Lines<'a>(Vec<&'a str>);

impl<'a> Lines<'a> {
    pub(crate) fn of(text: &'a str) -> Self {
        let mut lines = Vec::new();
        let mut rest = text;
        while let Some(end) = rest.find(['\r', '\n']) {
            let (line, next) = rest.split_at(end + if rest[end..].starts_with("\r\n") { 2 } else { 1 });
            lines.push(line);
            rest = next;
        }
        lines.push(rest);
        Self(lines)
    }

    /// Each line with its end.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &'a str> {
        self.0.iter().copied()
    }

    /// A line with its end. Beyond the text, it is empty.
    pub(crate) fn line(&self, position: usize) -> &'a str {
        self.0.get(position).copied().unwrap_or_default()
    }

    /// The text with replacements for these lines, which must be in order.
    pub(crate) fn with(&self, replacements: &[(Range<usize>, String)]) -> String {
        let mut text = String::new();
        let mut copied = 0;
        for (lines, replacement) in replacements {
            text.extend((copied..lines.start).map(|position| self.line(position)));
            text.push_str(replacement);
            copied = lines.end;
        }
        text.extend(self.0.iter().skip(copied).copied());
        text
    }
}
