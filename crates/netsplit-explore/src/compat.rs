//! What exists only because it has been released.

use crate::pbs::seen::TrialResults;

/// The old name of [`TrialResults`].
#[deprecated(note = "renamed to `TrialResults`")]
pub type Seen = TrialResults;
