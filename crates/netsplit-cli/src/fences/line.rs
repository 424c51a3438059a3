//! A line of a document, from which its containers take their markers and indentation.

/// The distance between tab stops, and the indentation that makes a line code.
pub(super) const TAB: usize = 4;

#[derive(Clone, Copy)]
pub(super) struct Line<'a> {
    /// Its number in the file, from one.
    pub(super) number: usize,
    whole: &'a str,
    /// What the containers have left. A tab that they took only in part is still there.
    pub(super) rest: &'a str,
    /// The column at which the rest begins.
    column: usize,
}

impl<'a> Line<'a> {
    pub(super) fn new(whole: &'a str, number: usize) -> Self {
        Self { number, whole, rest: whole, column: 0 }
    }

    /// The rest without the white space around it.
    pub(super) fn words(self) -> &'a str {
        self.rest.trim_matches([' ', '\t'])
    }

    pub(super) fn is_blank(self) -> bool {
        self.words().is_empty()
    }

    /// What the containers have taken.
    pub(super) fn prefix(self) -> &'a str {
        &self.whole[..self.whole.len() - self.rest.len()]
    }

    /// The number of columns before the words.
    pub(super) fn indent(self) -> usize {
        self.dedented(usize::MAX).column - self.column
    }

    /// The line without at most this many columns of white space.
    pub(super) fn dedented(mut self, columns: usize) -> Self {
        let goal = self.column.saturating_add(columns);
        while self.column < goal && self.rest.starts_with([' ', '\t']) {
            self.column += 1;
            if self.rest.starts_with(' ') || self.column.is_multiple_of(TAB) {
                self.rest = &self.rest[1..];
            }
        }
        self
    }

    /// The line after a marker with which its words begin.
    pub(super) fn after(self, marker: &str) -> Self {
        let start = self.dedented(usize::MAX);
        Self { rest: &start.rest[marker.len()..], column: start.column + marker.chars().count(), ..start }
    }
}
