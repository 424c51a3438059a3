//! What exists only because it has been released.

use crate::mistake::ScriptError;

/// The old name of [`ScriptError`].
#[deprecated(note = "renamed to `ScriptError`")]
pub type Mistake = ScriptError;
