//! Verdicts on client histories, computed in slices between frames. Intermediate results are never wrong.
//!
//! | concept | module |
//! |---|---|
//! | distinguishing histories | [`fingerprint`] |
//! | cached verdicts, and when they stay valid | [`found`] |
//! | checking one claim at a time | [`judge`] |
//! | other readings of an imported file | [`conclusions`] |
//! | following the cursor of a run | [`live`] |

pub mod conclusions;
pub mod fingerprint;
pub mod found;
pub mod judge;
pub mod live;

pub(crate) use judge::begin_check;
pub use judge::{HistoryToCheck, Judge, Searched};
pub use live::LiveResults;
