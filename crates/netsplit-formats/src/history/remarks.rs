//! Remarks for the user about how a history was parsed.

use std::collections::BTreeSet;

use netsplit_words::say;

use super::ParsedHistory;
use super::bad::clipped;
use super::half::RawRow;
use super::times;

/// A part of a file that does not count as its author may expect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Remark {
    UnusedFields(BTreeSet<String>),
    SkippedMessages(usize),
    UnsolicitedRows(usize),
    OtherKeys(usize),
    FalseSuccesses(usize),
    UntimedRows(usize),
    TimeGoesBack { from: u32, to: u32 },
    IndexGoesBack { line: u32 },
}

impl Remark {
    /// The remark about the rows' fields, if there is one.
    pub(super) fn on_fields(rows: &[RawRow]) -> Option<Self> {
        let mut names = BTreeSet::new();
        names.extend(rows.iter().flat_map(|row| row.unused.iter().cloned()));
        (!names.is_empty()).then_some(Self::UnusedFields(names))
    }

    /// The remark about client rows without a time, if others have one.
    pub(super) fn on_missing_times(rows: &[RawRow]) -> Option<Self> {
        let untimed = rows.iter().filter(|row| row.is_of_client() && row.stamp.is_none()).count();
        (untimed > 0 && rows.iter().any(|row| row.stamp.is_some())).then_some(Self::UntimedRows(untimed))
    }

    /// The remark about the first thing that contradicts the order of the lines.
    pub(super) fn on_order(rows: &[RawRow]) -> Option<Self> {
        if let Some((from, to)) = times::step_back(rows) {
            return Some(Self::TimeGoesBack { from, to });
        }
        let numbered = rows.iter().filter(|row| row.index >= Some(0));
        let (_, row) =
            numbered.clone().zip(numbered.skip(1)).find(|(first, second)| second.index < first.index)?;
        Some(Self::IndexGoesBack { line: row.line })
    }

    fn sentence(&self) -> String {
        match self {
            Self::UnusedFields(names) => {
                let names = Vec::from_iter(names.iter().map(String::as_str)).join(", ");
                say!("These fields are not used: {names}.", names = clipped(&names, 200))
            }
            Self::SkippedMessages(count) => say!(
                "{count, plural, one {# message was} other {# messages were}} skipped: only clients' requests and the replies that they still wait for are checked.",
                count
            ),
            Self::UnsolicitedRows(count) => say!(
                "{count, plural, one {# :info row has no :invoke and was} other {# :info rows have no :invoke and were}} skipped.",
                count
            ),
            Self::OtherKeys(count) => say!(
                "{count, plural, one {# operation was} other {# operations were}} answered with a different key from the one requested; the request's key is used.",
                count
            ),
            Self::FalseSuccesses(count) => say!(
                "A :cas that is :ok counts as done even with the value false ({count} here); write :fail if it changed nothing.",
                count
            ),
            Self::UntimedRows(count) => say!(
                "{count, plural, one {# row has no time and is placed by its line} other {# rows have no time and are placed by their lines}}.",
                count
            ),
            Self::TimeGoesBack { from, to } => say!(
                "Line {to} has an earlier time than line {from}. A verdict is given only if it holds both in the order of the lines and in that of the times.",
                from,
                to
            ),
            Self::IndexGoesBack { line } => {
                say!("The :index decreases on line {line}, but it is not used to order the rows.", line)
            }
        }
    }
}

impl ParsedHistory {
    /// The remarks as complete sentences; empty if there are none.
    pub fn remarks(&self) -> Vec<String> {
        let (lines, operations) = (self.other_lines, self.completed_otherwise);
        let passed_over = (lines > 0).then(|| {
            say!(
                "{lines, plural, one {# line contains no operation and was} other {# lines contain no operation \
                 and were}} skipped.",
                lines
            )
        });
        let otherwise = (operations > 0).then(|| {
            say!(
                "{operations, plural, one {# operation was} other {# operations were}} answered with a different \
                 value from the one requested; the answer's value is used, as in Knossos.",
                operations
            )
        });
        passed_over
            .into_iter()
            .chain(otherwise)
            .chain(self.further_remarks.iter().map(Remark::sentence))
            .collect()
    }

    /// The remark about reads of nil, which matters only to a check.
    pub fn remark_on_nil(&self) -> Option<String> {
        let count = self.unchecked_reads;
        (count > 0).then(|| say!("{count, plural, one {# read returned nil and was} other {# reads returned nil and were}} not checked: as in Knossos, nil is an unknown result.", count))
    }
}
