//! `cp`: reads and writes make two round trips to a majority (Lynch and Shvartsman 1997, §3).
//! `coordination.rs` implements both.

use super::design::Rules;

/// The rules of this design.
pub(super) struct Consistent;

impl Rules for Consistent {}
