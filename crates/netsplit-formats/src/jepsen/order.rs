//! The order in which calls and returns are written.

use std::collections::BTreeMap;

use netsplit_checkers::history::{Process, Row, Time};

use crate::history::ExportHistory;

/// An event that is written as its own row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Moment {
    pub(super) time: Time,
    /// Orders events with the same time. Intervals are closed, so an operation that ends when another starts
    /// is concurrent with it: calls come first and returns last, except where a process ends one operation
    /// and starts the next.
    level: u32,
    pub(super) what: EventKind,
}

/// The kind of event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum EventKind {
    Begins(usize),
    Call(Row),
    Return(Row),
    Ends(usize),
}

/// The level of a return that is its process's last event at that time.
const LAST: u32 = u32::MAX - 1;

/// All events in time order.
///
/// If two processes each end an operation and start the next at the same time, no row order preserves all
/// concurrency among the four operations. Some of them then appear sequential in the file.
pub(super) fn moments(told: &ExportHistory<'_>) -> Vec<Moment> {
    // The latest call or return of each process, and its rank among those with the same time.
    let mut latest: BTreeMap<Process, (usize, u32)> = BTreeMap::new();
    let mut moments: Vec<Moment> = Vec::new();
    for (row, operation) in told.history.operations().iter().enumerate() {
        let returned = operation.returned.as_ref().map(|(time, _)| (*time, EventKind::Return(row)));
        for (time, what) in [(operation.called, EventKind::Call(row))].into_iter().chain(returned) {
            let is_return = matches!(what, EventKind::Return(_));
            let step = match latest.get(&operation.process) {
                Some(&(before, step)) if moments[before].time == time => {
                    moments[before].level = step;
                    step + 1
                }
                _ => u32::from(is_return),
            };
            latest.insert(operation.process, (moments.len(), step));
            moments.push(Moment { time, level: if is_return { LAST } else { step }, what });
        }
    }
    for (index, band) in told.bands.iter().enumerate() {
        moments.push(Moment { time: band.from, level: 0, what: EventKind::Begins(index) });
        moments.extend(band.to.map(|time| Moment { time, level: u32::MAX, what: EventKind::Ends(index) }));
    }
    moments.sort_unstable();
    moments
}
