//! Minimizes a proof by removing ever smaller chunks (Zeller & Hildebrandt 2002), so that even a long history
//! needs few attempts.

use std::collections::BTreeSet;

use super::timeline::OpId;

/// Tries to drop units of operations, each unit as a whole.
pub(crate) struct Minimiser {
    /// The units that may still be dropped.
    units: Vec<Vec<OpId>>,
    /// The number of units tried at once.
    chunk: usize,
    /// The index of the first unit in the current chunk.
    at: usize,
    /// The operations dropped so far.
    pub gone: BTreeSet<OpId>,
}

impl Minimiser {
    /// Starts with these units, which are tried in order.
    pub(crate) fn new(units: Vec<Vec<OpId>>) -> Self {
        Self { chunk: units.len(), units, at: 0, gone: BTreeSet::new() }
    }

    /// The dropped operations plus the next chunk, or `None` if nothing is left to try.
    pub(crate) fn attempt(&self) -> Option<BTreeSet<OpId>> {
        let chunk = self.units.get(self.at..self.end()).filter(|chunk| !chunk.is_empty())?;
        let mut gone = self.gone.clone();
        gone.extend(chunk.iter().flatten());
        Some(gone)
    }

    fn end(&self) -> usize {
        (self.at + self.chunk).min(self.units.len())
    }

    /// Drops the current chunk.
    pub(crate) fn accept(&mut self) {
        let end = self.end();
        self.gone.extend(self.units.drain(self.at..end).flatten());
        self.halve_at_the_end();
    }

    /// Keeps the current chunk.
    pub(crate) fn refuse(&mut self) {
        self.at = self.end();
        self.halve_at_the_end();
    }

    /// Halves the chunk size after each pass. One pass over single units suffices: a unit that was needed
    /// once is still needed when fewer operations remain.
    fn halve_at_the_end(&mut self) {
        if self.at >= self.units.len() && self.chunk > 1 {
            self.chunk = self.chunk.div_ceil(2);
            self.at = 0;
        }
    }
}
