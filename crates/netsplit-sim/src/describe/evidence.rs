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
    /// The name of each deliberate flaw, with the rule that says where it has acted.
    pub flaws: &'static [(&'static str, u16)],
    /// The rules whose answer is a no, and so counts towards no quorum.
    pub rejections: &'static [u16],
    /// The rules by which a Byzantine server sends something false.
    pub lies: &'static [u16],
    /// The [number](super::Ask::number) of the question why a server does not lead.
    pub why_not_leader: Option<u8>,
}

impl Evidence {
    /// Whether this rule says where a flaw has acted.
    pub fn is_flaw(&self, rule: u16) -> bool {
        self.flaws.iter().any(|(_, own)| *own == rule)
    }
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
    /// Whether an earlier note belongs to a later one.
    pub fn links(&self, earlier: &Note, later: &Note) -> bool {
        let passes = |test: &Test| match *test {
            Test::Same(one, other) => earlier.args[one] == later.args[other],
            Test::AtLeast(one, other) => earlier.args[one] >= later.args[other],
        };
        (earlier.rule, later.rule) == (self.rule, self.of) && self.tests.iter().all(passes)
    }
}
