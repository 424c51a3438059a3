//! Intervals: each operation from its invocation to its end, with a label if there is room.

use netsplit_checkers::history::{Operation, Row, Time};

use crate::geometry::Point;
use crate::svg::path_data::path;

use super::account::Account;
use super::lanes::Lane;
use super::words::{self, Standing};
use super::{Look, Scale, text_width};

/// The font size in and beside intervals.
pub const LETTERS: f64 = 11.5;

/// An operation.
#[derive(Clone, Debug, PartialEq)]
pub struct BarPicture {
    /// Identifies the operation.
    pub row: Row,
    /// Its lane.
    pub lane: usize,
    /// The start position, clamped to the left edge of the drawing.
    pub from: f64,
    /// The position of its end or of the history's end, clamped to the right edge of the drawing.
    pub to: f64,
    /// The middle of its lane.
    pub y: f64,
    /// Whether it was invoked before the left edge of the drawing.
    pub begins_before: bool,
    /// Whether it has no end, or ends beyond the right edge of the drawing.
    pub goes_on: bool,
    /// The operation's status.
    pub standing: Standing,
    /// Its role in a violation.
    pub part: ViolationRole,
    /// `x=D ✓`.
    pub label: String,
    /// The label's start position; `None` if there is no room.
    pub label_x: Option<f64>,
    /// The full description, for screen readers.
    pub spoken: String,
}

impl BarPicture {
    /// The outline, extending `half` above and below the lane. Unless `closed` is set, it has vertical edges
    /// only where the operation starts or ends, and is open where it continues.
    pub fn outline(&self, half: f64, closed: bool) -> String {
        let (left, right) = (Point::new(self.from, self.y), Point::new(self.to, self.y));
        let (up, down) = (Point::new(0.0, -half), Point::new(0.0, half));
        let [a, b, c, d] = [left + up, right + up, right + down, left + down];
        match (closed, self.begins_before, self.goes_on) {
            (true, ..) | (false, false, false) => path(&[a, b, c, d], true),
            (false, false, true) => path(&[b, a, d, c], false),
            (false, true, false) => path(&[a, b, c, d], false),
            (false, true, true) => path(&[a, b], false) + path(&[d, c], false).as_str(),
        }
    }
}

/// An operation's role in a violation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ViolationRole {
    /// There is no violation.
    #[default]
    Fine,
    /// The operation is not part of the witness.
    Beside,
    /// The operation is part of the witness.
    Witness,
    /// The operation cannot be explained.
    Stuck,
}

/// The minimum width, so that a pointer can hit the interval.
const LEAST: f64 = 6.0;
/// The padding between a label and the ends of its interval.
const PAD: f64 = 6.0;

/// The bars of these operations, which are in ascending order.
pub(super) fn bars(
    account: &Account,
    look: &Look,
    scale: Scale,
    lanes: &[Lane],
    rows: &[Row],
) -> Vec<BarPicture> {
    let mut bars = Vec::new();
    for (lane, shown) in lanes.iter().enumerate() {
        let own = rows.iter().map(|row| (*row, &account.operations()[*row]));
        let own = own.filter(|(_, operation)| operation.process == shown.process);
        let first = bars.len();
        bars.extend(own.map(|(row, operation)| bar(account, look, scale, (lane, shown.y), row, operation)));
        place_labels(&mut bars[first..], look.width);
    }
    bars
}

/// When an operation ended, or the end of the history if it is open.
pub(super) fn end(account: &Account, operation: &Operation) -> Time {
    let ended = operation.returned.as_ref().map(|(at, _)| *at);
    ended.filter(|_| !Standing::of(operation).is_open()).unwrap_or(account.until).max(operation.called)
}

fn bar(
    account: &Account,
    look: &Look,
    scale: Scale,
    (lane, y): (usize, f64),
    row: Row,
    operation: &Operation,
) -> BarPicture {
    let (from, to) = (scale.x(operation.called), scale.x(end(account, operation)));
    let standing = Standing::of(operation);
    // A tick would vouch for the answer that breaks the model.
    let sign = if look.stuck == Some(row) && standing == Standing::Done { '!' } else { standing.sign() };
    let begin = from.clamp(0.0, look.width - LEAST);
    BarPicture {
        row,
        lane,
        from: begin,
        to: to.max(begin + LEAST).min(look.width),
        y,
        begins_before: from < 0.0,
        goes_on: standing.is_open() || to > look.width,
        standing,
        part: part(look, row),
        label: format!("{} {sign}", words::short(&account.naming, operation)),
        label_x: None,
        spoken: words::spoken(account, row),
    }
}

fn part(look: &Look, row: Row) -> ViolationRole {
    if look.stuck == Some(row) {
        ViolationRole::Stuck
    } else if look.witness.contains(&row) {
        ViolationRole::Witness
    } else if look.witness.is_empty() {
        ViolationRole::Fine
    } else {
        ViolationRole::Beside
    }
}

/// Places each label inside its interval if it fits, or else after it if the next interval is far enough
/// away. Otherwise the label is omitted.
fn place_labels(bars: &mut [BarPicture], width: f64) {
    for at in 0..bars.len() {
        let next = bars.get(at + 1).map_or(width, |next| next.from);
        let before = at.checked_sub(1).map_or(0.0, |before| bars[before].from);
        let bar = &mut bars[at];
        let wide = text_width(&bar.label, LETTERS);
        let fits = |from: f64, to: f64| to - from >= wide + 2.0 * PAD;
        bar.label_x = if fits(bar.from, bar.to) {
            Some(bar.from + PAD)
        } else if fits(bar.to - PAD, next) && !bar.goes_on {
            Some(bar.to + PAD / 2.0)
        } else if bar.part == ViolationRole::Stuck && fits(before, bar.from) {
            Some(bar.from - wide - PAD / 2.0)
        } else {
            None
        };
    }
}
