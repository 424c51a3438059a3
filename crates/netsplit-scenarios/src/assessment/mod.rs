//! Findings about a run at its cursor, without words. The page, the commands, expectations and searches ask here, so that
//! they agree. `tests/arrows.rs` checks that nothing else calls the checkers on a run.
//!
//! | finding | asked of |
//! |---|---|
//! | whether a history has a consistency model | [`ClientHistory`], and [`IncrementalCheck`] during playback |
//! | how much of it can be checked | [`Coverage`] |
//! | which writes are lost, or have lost a conflict | [`Writes`], and [`fates`] for particular ones |
//! | which servers have held a write, and until when | [`Copies`] |
//! | whether a read is stale, or older than an earlier one | [`missed_write`], [`goes_back`] |
//! | whether a property may have missed a violation | [`unchecked_property`] |
//! | a whole run's properties, claims and writes, in slices | [`Assessment`] |

mod clients;
mod copies;
mod coverage;
mod holdings;
mod incremental;
mod marks;
mod succession;
mod whole;
mod writes;

pub use clients::ClientHistory;
pub use copies::{Copies, ValueCopy};
pub use coverage::Coverage;
pub use holdings::stored;
pub use incremental::{IncrementalCheck, is_lasting};
pub use marks::{goes_back, missed_write};
pub use whole::{Assessment, has_given_up, unchecked_property};
pub use writes::{Doubt, Loss, WriteFate, Writes, fates, is_any_lost};
