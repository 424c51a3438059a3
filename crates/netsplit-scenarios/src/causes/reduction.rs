//! The loop of delta debugging (Zeller and Hildebrandt 2002), which the search for causes shares with shrinking.

use std::ops::Range;

/// Offers the edits of a failing case in turn, until a whole pass has accepted none. The caller tries each.
pub struct Reduction<E> {
    edits: Vec<E>,
    next: usize,
    /// Whether this pass has accepted an edit.
    has_improved: bool,
}

impl<E> Reduction<E> {
    /// Begins with the first of these edits.
    pub fn new(edits: Vec<E>) -> Self {
        Self { edits, next: 0, has_improved: false }
    }

    /// The edit to try; `None` once the case is minimal. An edit that `is_final` waits until no earlier one helps.
    pub fn candidate(&mut self, is_final: impl Fn(&E) -> bool) -> Option<&E> {
        // A fault may be needed only to undo another, so a removal is a reason to try the others again.
        if self.edits.get(self.next).is_none_or(is_final) && std::mem::take(&mut self.has_improved) {
            self.next = 0;
        }
        self.edits.get(self.next)
    }

    /// Whether every edit has been rejected.
    pub fn is_done(&self) -> bool {
        self.next >= self.edits.len()
    }

    /// The candidate has ended the failure.
    pub fn reject(&mut self) {
        self.next += 1;
    }

    /// The case still fails, and now has these edits. The one in the candidate's place is a new one.
    pub fn accept(&mut self, edits: Vec<E>) {
        (self.edits, self.has_improved) = (edits, true);
    }

    /// Goes back to the first edit, for a case that is not merely a part of the last.
    pub fn rewind(&mut self) {
        self.next = 0;
    }
}

/// The ranges that are removed from this many items: all, each half and so on, later ones first.
pub fn chunks(count: usize) -> impl Iterator<Item = Range<usize>> {
    let sizes = std::iter::successors(Some(count), |size| (*size > 1).then(|| size.div_ceil(2)));
    sizes
        .filter(|size| *size > 0)
        .flat_map(move |size| (1..=count).rev().step_by(size).map(move |end| end.saturating_sub(size)..end))
}
