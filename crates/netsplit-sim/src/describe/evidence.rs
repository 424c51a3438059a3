//! Which events prove a violation or a decision, where the messages alone do not show that.

use crate::note::Note;

/// What an explanation needs to know of a protocol's rules. Without any of it, an explanation follows the messages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Evidence {
    /// The earlier events that a violation contradicts.
    pub conflicts: &'static [Clue],
    /// The events that a decision has counted, one for each server. A quorum is stated if its answers may belong to
    /// different requests, as the acknowledgements of a log do.
    pub quorums: &'static [Clue],
    /// The rules that say where a deliberate flaw has acted.
    pub flaws: &'static [u16],
    /// The rules whose answer is a no, and so counts towards no quorum.
    pub rejections: &'static [u16],
}

/// Describes the notes that belong to a later one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clue {
    /// The rule of the later note.
    pub of: u16,
    /// The rule of the earlier notes.
    pub rule: u16,
    /// What their values must satisfy.
    pub tests: &'static [Test],
    /// Whether the first of several such notes counts, and not the last.
    pub takes_first: bool,
}

/// Compares a value of the earlier note with one of the later note. Each is given by its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Test {
    /// They are equal.
    Same(usize, usize),
    /// The earlier note's value is not smaller.
    AtLeast(usize, usize),
}

impl Clue {
    /// The first note of `rule` that passes the tests.
    pub const fn first(of: u16, rule: u16, tests: &'static [Test]) -> Self {
        Self { of, rule, tests, takes_first: true }
    }

    /// The last such note.
    pub const fn last(of: u16, rule: u16, tests: &'static [Test]) -> Self {
        Self { of, rule, tests, takes_first: false }
    }

    /// Whether an earlier note belongs to a later one.
    pub fn links(&self, earlier: &Note, later: &Note) -> bool {
        let passes = |test: &Test| match *test {
            Test::Same(one, other) => earlier.args[one] == later.args[other],
            Test::AtLeast(one, other) => earlier.args[one] >= later.args[other],
        };
        (earlier.rule, later.rule) == (self.rule, self.of) && self.tests.iter().all(passes)
    }
}
