//! What a history file leaves open, and the user may choose.

use super::initial::Initial;

/// How to read a history.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    /// What a read of nil means. Without a choice, a pass must hold for both meanings.
    pub nil: Option<Nil>,
    /// What puts the rows in order. Without a choice, a verdict must hold for both.
    pub order: Option<RowOrder>,
    /// The value that every key starts with.
    pub initial: Option<Initial>,
}

/// The meaning of a read that returned nil.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Nil {
    /// Its result was not recorded, so it fits any state.
    Unknown,
    /// It found no value.
    Empty,
}

/// The source of the rows' order in real time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowOrder {
    /// Their positions in the file.
    Lines,
    /// Their times.
    Times,
}
