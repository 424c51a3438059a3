//! The work of all calls together, for budgets that span many of them.

use std::cell::Cell;

thread_local! {
    static DONE: Cell<u64> = const { Cell::new(0) };
    static CHECKED: Cell<u64> = const { Cell::new(0) };
}

/// The units of work that handlers have done on this thread.
pub fn done() -> u64 {
    DONE.get()
}

/// The units of work on this thread that change no server: properties, `remember`, and the trials of a sequence's lines.
pub fn checked() -> u64 {
    CHECKED.get()
}

pub(crate) fn add(units: u64) {
    DONE.set(DONE.get() + units);
}

pub(crate) fn add_checked(units: u64) {
    CHECKED.set(CHECKED.get() + units);
}
