//! The work of all handlers together, for budgets that span many runs.

use std::cell::Cell;

thread_local! {
    static DONE: Cell<u64> = const { Cell::new(0) };
}

/// The units of work that handlers have done on this thread. Properties do not count: their results are cached,
/// so their work depends on earlier runs.
pub fn done() -> u64 {
    DONE.get()
}

pub(crate) fn add(units: u64) {
    DONE.set(DONE.get() + units);
}
