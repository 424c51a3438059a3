//! What exists only because it has been released.

use crate::history::json::Objects;
use crate::history::maelstrom::is_message;
use crate::history::{ExportHistory, ParsedHistory};

/// The old name of [`ExportHistory`].
#[deprecated(note = "renamed to `ExportHistory`")]
pub type Told<'a> = ExportHistory<'a>;

/// The old name of [`ParsedHistory`].
#[deprecated(note = "renamed to `ParsedHistory`")]
pub type Found = ParsedHistory;

/// Returns whether the input consists of messages.
#[deprecated(note = "`read` recognises the format by itself")]
pub fn is_messages(text: &str) -> bool {
    matches!(Objects::of(text).advance(), Ok(Some((_, first))) if is_message(&first))
}
