//! Lays out the bars of a drawing. Times keep their order and are spaced to fit the labels between them.

use std::collections::BTreeMap;

use netsplit_checkers::history::{Process, Row, Time};

use crate::history::{Band, ExportHistory};
use crate::porcupine::described;
use crate::porcupine::partition::is_open;

/// The height of a process's lane.
pub(super) const LANE: u32 = 30;
/// Space for labels above the first lane.
const ABOVE: u32 = 18;
/// Space for process names.
const GUTTER: u32 = 48;
/// The distance between two times with no label between them.
const GAP: u32 = 10;

/// A time and whether it is a return. At equal times, calls sort before returns, because intervals are closed.
type Moment = (Time, bool);

/// The bar of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Bar {
    pub(super) from: u32,
    pub(super) width: u32,
    pub(super) top: u32,
}

/// The positions of all elements.
pub(super) struct Layout {
    /// The processes, one lane each.
    pub(super) lanes: Vec<Process>,
    bars: BTreeMap<Row, Bar>,
    columns: BTreeMap<Moment, u32>,
    end: u32,
}

impl Layout {
    pub(super) fn of(told: &ExportHistory<'_>, rows: &[Row]) -> Self {
        let operations = told.history.operations();
        let mut lanes: Vec<Process> = rows.iter().map(|row| operations[*row].process).collect();
        lanes.sort_unstable();
        lanes.dedup();
        // The operations that end at each moment. Open operations end after all others.
        let mut moments: BTreeMap<Moment, Vec<Row>> = BTreeMap::new();
        let mut open = Vec::new();
        for row in rows {
            let operation = &operations[*row];
            moments.entry((operation.called, false)).or_default();
            match &operation.returned {
                Some((time, _)) if !is_open(told, *row) => {
                    moments.entry((*time, true)).or_default().push(*row);
                }
                _ => open.push(*row),
            }
        }
        let begins = |columns: &BTreeMap<Moment, u32>, row: &Row| columns[&(operations[*row].called, false)];
        let needed = |row: &Row| width(&described(&operations[*row]));
        let (mut columns, mut at) = (BTreeMap::new(), GUTTER);
        for (moment, ended) in &moments {
            let least = ended.iter().map(|row| begins(&columns, row) + needed(row)).max();
            at = least.unwrap_or_default().max(at);
            columns.insert(*moment, at);
            at += GAP;
        }
        let end =
            open.iter().map(|row| begins(&columns, row) + needed(row)).max().unwrap_or_default().max(at);
        let bar = |row: &Row| {
            let from = begins(&columns, row);
            let returned = operations[*row].returned.as_ref().filter(|_| !is_open(told, *row));
            let to = returned.map_or(end, |(time, _)| columns[&(*time, true)]);
            let lane = lanes.binary_search(&operations[*row].process).unwrap_or_default();
            (*row, Bar { from, width: to - from, top: Self::top(lane) })
        };
        let bars = rows.iter().map(bar).collect();
        Self { lanes, bars, columns, end }
    }

    pub(super) fn size(&self) -> (u32, u32) {
        (self.end + GAP, Self::top(self.lanes.len()) + GAP)
    }

    pub(super) fn top(lane: usize) -> u32 {
        ABOVE + lane as u32 * LANE
    }

    pub(super) fn bar(&self, row: Row) -> Bar {
        self.bars[&row]
    }

    /// The horizontal extent of a band, snapped to the nearest calls and returns within it.
    pub(super) fn band(&self, band: &Band) -> (u32, u32) {
        let column = |time: Time| self.columns.range((time, false)..).next().map_or(self.end, |(_, at)| *at);
        let from = column(band.from);
        (from, band.to.map_or(self.end, column).max(from + GAP / 2))
    }
}

/// Upper bound on a label's width, including its number and padding.
fn width(text: &str) -> u32 {
    text.chars().count() as u32 * 8 + 52
}
