//! Sorting outside the hot path.

use std::collections::BinaryHeap;

/// The items in ascending order. This crate is optimised for speed, so each use of `sort_unstable` would add 2 kB to
/// the page's initial download.
pub(crate) fn sorted<T: Ord>(items: Vec<T>) -> Vec<T> {
    BinaryHeap::from(items).into_sorted_vec()
}
