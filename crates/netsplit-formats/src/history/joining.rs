//! Builds a history from its rows, and those that other readings of the rows give.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_checkers::history::{History, Key, Time};

use super::alternatives::Change;
use super::bad::{BadHistory, DEEDS, Reason};
use super::half::{RawRow, RowOrigin};
use super::keyed::Keying;
use super::nemesis::Nemesis;
use super::pairing::Pairing;
use super::reading::{Nil, Reading, RowOrder};
use super::remarks::Remark;
use super::{Clock, Imported, ParsedHistory, guess, times};

/// The history of these rows, with its remarks and alternatives.
pub(super) fn history(rows: &[RawRow], reading: &Reading) -> Result<ParsedHistory, BadHistory> {
    let nil = reading.nil.unwrap_or(Nil::Unknown);
    let mut parsed = in_order(rows, reading.order, nil)?;
    parsed.further_remarks.extend(Remark::on_fields(rows).into_iter().chain(Remark::on_missing_times(rows)));
    parsed.alternatives.is_initial_open = reading.initial.is_none();
    parsed.alternatives.is_of_file = true;
    if reading.nil.is_none() && parsed.unchecked_reads > 0 {
        parsed.add_alternative(Change::NilIsEmpty, &in_order(rows, reading.order, Nil::Empty)?.imported);
    }
    if reading.order.is_none() {
        parsed.further_remarks.extend(Remark::on_order(rows));
        if times::step_back(rows).is_some() {
            match in_order(rows, Some(RowOrder::Times), nil) {
                Ok(other) => parsed.add_alternative(Change::ByTimes, &other.imported),
                Err(bad) => parsed.alternatives.bad_times = Some(bad),
            }
        } else if parsed.imported.clock == Clock::Nanoseconds && times::has_tie(rows) {
            parsed.add_alternative(Change::ByLines, &in_order(rows, Some(RowOrder::Lines), nil)?.imported);
        }
    }
    Ok(parsed)
}

impl ParsedHistory {
    /// Keys are numbered as they appear, so those of another order are given the numbers that they have here.
    fn add_alternative(&mut self, change: Change, other: &Imported) {
        let mut numbers = BTreeMap::new();
        numbers.extend(self.imported.names.keys.iter().zip((0..).map(Key)));
        let mut operations = other.history.operations().to_vec();
        for operation in &mut operations {
            operation.key = numbers[&other.names.keys[operation.key.0 as usize]];
        }
        let history = History::new(operations).expect("the same calls and returns as before");
        self.alternatives.histories.push((change, Arc::new(history)));
    }
}

fn in_order(rows: &[RawRow], order: Option<RowOrder>, nil: Nil) -> Result<ParsedHistory, BadHistory> {
    match order {
        None => joined(rows, Clock::of(rows), nil),
        Some(RowOrder::Lines) => joined(rows, Clock::of_positions(rows), nil),
        Some(RowOrder::Times) => {
            let untimed =
                BadHistory { line: rows.first().map_or(1, |row| row.line), reason: Reason::Lacks(":time") };
            joined(&times::sorted(rows).ok_or(untimed)?, Clock::Nanoseconds, nil)
        }
    }
}

fn joined(halves: &[RawRow], clock: Clock, nil: Nil) -> Result<ParsedHistory, BadHistory> {
    let mut pairing = Pairing::new(Keying::of(halves), nil);
    let mut nemesis = Nemesis::default();
    let mut deeds = 0;
    for (index, half) in halves.iter().enumerate() {
        let time = clock.time(index, half);
        match &half.who {
            RowOrigin::Client { process, function } => pairing.row(half, *process, *function, time)?,
            RowOrigin::Nemesis { .. } if deeds == DEEDS => {
                return Err(BadHistory { line: half.line, reason: Reason::TooManyDeeds });
            }
            RowOrigin::Nemesis { deed } => {
                deeds += 1;
                nemesis.row(deed, &half.value, time);
            }
        }
    }
    let Pairing {
        operations,
        lines,
        names,
        functions,
        completed_otherwise,
        unchecked,
        unsolicited,
        other_keys,
        false_successes,
        ..
    } = pairing;
    let model = guess::model(&functions, &operations);
    let history = History::new(operations).expect("times never decrease, and pairing prevents overlaps");
    let imported = Imported { history, names, clock, bands: nemesis.bands(), lines, model };
    let mut further_remarks = Vec::new();
    further_remarks.extend((unsolicited > 0).then_some(Remark::UnsolicitedRows(unsolicited)));
    further_remarks.extend((other_keys > 0).then_some(Remark::OtherKeys(other_keys)));
    further_remarks.extend((false_successes > 0).then_some(Remark::FalseSuccesses(false_successes)));
    Ok(ParsedHistory {
        imported,
        completed_otherwise,
        unchecked_reads: unchecked,
        further_remarks,
        ..ParsedHistory::default()
    })
}

impl Clock {
    fn of(halves: &[RawRow]) -> Self {
        if halves.iter().all(|half| half.time.is_some()) && halves.is_sorted_by_key(|half| half.time) {
            return Self::Nanoseconds;
        }
        Self::of_positions(halves)
    }

    fn of_positions(halves: &[RawRow]) -> Self {
        match halves.is_sorted_by(|half, next| half.line < next.line) {
            true => Self::Lines,
            false => Self::Rows,
        }
    }

    fn time(self, index: usize, half: &RawRow) -> Time {
        Time(match self {
            Self::Nanoseconds => half.time.unwrap_or_default(),
            Self::Lines => u64::from(half.line),
            Self::Rows => index as u64 + 1,
        })
    }
}
