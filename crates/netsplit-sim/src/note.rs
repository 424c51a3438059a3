//! Notes: records of the protocol rules that were applied. They cost nothing until they are read.

mod texts;

use crate::id::NodeId;

/// A rule of a protocol that was just applied, with the values it was applied to. The sentence is
/// rendered on demand from the protocol's [`Rule`](crate::describe::Rule) table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Note {
    /// Position in the protocol's rule table.
    pub rule: u16,
    /// Values for the placeholders of the rule's sentence, in order.
    pub args: [u64; 4],
}

impl Note {
    /// A note for this rule with these values. The remaining arguments are zero.
    pub fn new<const N: usize>(rule: u16, values: [u64; N]) -> Self {
        let mut args = [0; 4];
        args[..N].copy_from_slice(&values);
        Self { rule, args }
    }
}

/// A node as a note's argument.
pub fn node(id: NodeId) -> u64 {
    u64::from(id.raw())
}

/// A signed integer as a note's argument, for `{int}`.
pub const fn int(number: i64) -> u64 {
    number as u64
}

/// A computed string as a note's argument, for `{text}`.
pub fn text(text: &str) -> u64 {
    texts::store(text, texts::Kind::Explanation)
}

/// Like [`text`], for output that may be so frequent that old lines have to be dropped.
pub fn log_line(text: &str) -> u64 {
    texts::store(text, texts::Kind::LogLine)
}

/// The string that [`text`] or [`log_line`] made this argument from, or `…` if it was dropped.
pub fn text_of(argument: u64) -> String {
    texts::find(argument).unwrap_or_else(|| "…".to_owned())
}
