//! Tracks the position in the input and skips whitespace.

use super::Place;

/// The remaining input and its position.
#[derive(Clone, Copy, Debug)]
pub(super) struct Cursor<'a> {
    rest: &'a str,
    at: Place,
}

impl<'a> Cursor<'a> {
    /// Creates a cursor at the start of an input, or of a slice of one.
    pub(super) fn new(rest: &'a str, at: Place) -> Self {
        Self { rest, at }
    }

    pub(super) fn at(&self) -> Place {
        self.at
    }

    pub(super) fn peek(&self) -> Option<char> {
        self.rest.chars().next()
    }

    /// The character after the next.
    pub(super) fn peek_second(&self) -> Option<char> {
        self.rest.chars().nth(1)
    }

    pub(super) fn next(&mut self) -> Option<char> {
        let next = self.peek()?;
        self.rest = &self.rest[next.len_utf8()..];
        self.at = match next {
            '\n' => Place { line: self.at.line.saturating_add(1), column: 1 },
            _ => Place { column: self.at.column.saturating_add(1), ..self.at },
        };
        Some(next)
    }

    /// Consumes characters while `wanted` returns true.
    pub(super) fn take_while(&mut self, wanted: impl Fn(char) -> bool) -> &'a str {
        let before = self.rest;
        while self.peek().is_some_and(&wanted) {
            self.next();
        }
        &before[..before.len() - self.rest.len()]
    }

    /// Skips spaces, line breaks, commas and comments.
    pub(super) fn skip_blank(&mut self) {
        loop {
            self.take_while(is_blank);
            if self.peek() != Some(';') {
                return;
            }
            self.take_while(|next| next != '\n');
        }
    }
}

pub(super) fn is_blank(next: char) -> bool {
    next.is_whitespace() || next == ','
}
