//! A crash while sending: a server stops halfway through a broadcast, so only some of its recipients hear it.
//!
//! In a fault schedule this is a `Crash`, directly followed by a `Drop` of each message that does not leave,
//! all at the same time and rank. This file recognises such entries as one fault, and `plan.rs` writes them.

mod broadcast;
mod plan;

use std::iter;
use std::ops::Range;

use netsplit_sim::intervention::{Intervention, Scheduled};

use crate::document::run_record::Entry;

pub use plan::{SEARCHED_STEPS, at_next_broadcast, at_random_broadcasts};

/// The positions of each fault in a record's schedule: one entry, or a crash with its unsent messages.
pub fn faults(script: &[Entry]) -> impl Iterator<Item = Range<usize>> {
    faults_and_changes(script, false)
}

/// Like [`faults`]; but in a run with a map, the orders of one change at one instant are one item too.
pub fn faults_and_changes(script: &[Entry], has_map: bool) -> impl Iterator<Item = Range<usize>> {
    grouped(script, move |first, entry| {
        (first.at, first.rank, first.muted) == (entry.at, entry.rank, entry.muted)
            && (is_unsent(&first.what, &entry.what) || has_map && is_same_order(&first.what, &entry.what))
    })
}

/// Whether both give the same order, to whichever servers.
pub fn is_same_order(one: &Intervention, other: &Intervention) -> bool {
    matches!((one, other), (Intervention::Order(_, one), Intervention::Order(_, other)) if one == other)
}

/// Like [`faults`], for the kernel's schedule.
pub fn scheduled_faults(script: &[Scheduled]) -> impl Iterator<Item = Range<usize>> {
    grouped(script, |first, entry| {
        (first.at, first.rank) == (entry.at, entry.rank) && is_unsent(&first.what, &entry.what)
    })
}

/// Whether `what` drops a message of the server that `first` crashes.
fn is_unsent(first: &Intervention, what: &Intervention) -> bool {
    matches!((first, what), (Intervention::Crash(server, _), Intervention::Drop(id)) if id.link.from == *server)
}

/// Splits `entries` into ranges in which every entry `belongs` to the first.
fn grouped<T>(entries: &[T], belongs: impl Fn(&T, &T) -> bool) -> impl Iterator<Item = Range<usize>> {
    let mut end = 0;
    iter::from_fn(move || {
        let start = end;
        let (first, rest) = entries.get(start..)?.split_first()?;
        end += 1 + rest.iter().take_while(|entry| belongs(first, entry)).count();
        Some(start..end)
    })
}
