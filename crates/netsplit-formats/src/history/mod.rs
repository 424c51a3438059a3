//! Parses histories of client operations in any of the supported formats.
//!
//! | concept | module |
//! |---|---|
//! | format detection | `form` |
//! | one row, written as a map | `half` |
//! | one row, written as a log line | `log_line` |
//! | rows and messages written in JSON | `json` |
//! | one message | `maelstrom` |
//! | names, arguments and results of operations | `function` |
//! | the key of an operation | `keyed` |
//! | matching invocations with completions | `pairing` |
//! | the times of rows | `times` |
//! | what the user may choose | `reading`, `initial` |
//! | what other choices would give | `alternatives` |
//! | building the history from its rows | `joining` |
//! | nemesis actions | `nemesis` |
//! | choosing the model to check against | `guess` |
//! | errors | [`bad`] |
//! | remarks on how a history was parsed | `remarks` |
//! | the input of exporters | `export_history` |
//!
//! ```
//! use netsplit_formats::history;
//!
//! let text = "
//!   {:process 0, :type :invoke, :f :write, :value 1}
//!   {:process 1, :type :invoke, :f :read,  :value nil}
//!   {:process 0, :type :ok,     :f :write, :value 1}
//!   {:process 1, :type :ok,     :f :read,  :value 1}";
//! let imported = history::read(text)?;
//! assert_eq!(imported.history.operations().len(), 2);
//! assert_eq!(imported.lines[1].called, 3);
//!
//! let wrong = history::read("{:process 0, :type :ok, :f :read, :value 1}").unwrap_err();
//! assert_eq!(wrong.to_string(), "line 1: process 0 completes an operation that it has not invoked");
//! # Ok::<(), netsplit_formats::history::bad::BadHistory>(())
//! ```

pub mod alternatives;
pub mod bad;
pub(crate) mod comments;
mod export_history;
pub(crate) mod form;
mod function;
mod guess;
mod half;
pub mod initial;
mod joining;
pub(crate) mod json;
mod keyed;
mod log_line;
pub(crate) mod maelstrom;
mod nemesis;
mod pairing;
pub mod reading;
mod remarks;
mod times;

use std::borrow::Cow;

use netsplit_checkers::history::History;
use netsplit_checkers::model::Model;

use crate::edn::reader::Elements;
use alternatives::Alternatives;
use bad::{BYTES, BadHistory, ROWS, Reason};
pub use export_history::ExportHistory;
use form::Form;
use half::RawRow;
use json::Objects;
use maelstrom::Clients;
pub use nemesis::Band;
use reading::Reading;
use remarks::Remark;

/// A parsed history, with the data needed to display it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Imported {
    /// The operations, in invocation order.
    pub history: History,
    /// The names of keys and processes.
    pub names: Names,
    /// The unit of the history's times.
    pub clock: Clock,
    /// The faults injected into the system.
    pub bands: Vec<Band>,
    /// The source lines of each operation, indexed by row.
    pub lines: Vec<Lines>,
    /// The most likely model that supports all operations, if any.
    pub model: Option<Model>,
}

/// The names used in a history.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names {
    /// Key names, by number. The single key of an unkeyed history has an empty name.
    pub keys: Vec<String>,
    /// Process names, by number.
    pub processes: Vec<String>,
}

/// The unit of a history's times.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Clock {
    /// Nanoseconds: every row has a time, and the times are in order.
    Nanoseconds,
    /// Line numbers.
    #[default]
    Lines,
    /// Row numbers, used when several rows share a line.
    Rows,
}

/// The line numbers, from 1, of an operation's invocation and completion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lines {
    /// The invocation.
    pub called: u32,
    /// The completion; `None` if there is none.
    pub returned: Option<u32>,
}

/// A history, with statistics from parsing it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ParsedHistory {
    /// The history.
    pub imported: Imported,
    /// Number of lines that are not part of the history, such as other log output.
    pub other_lines: usize,
    /// Number of operations whose completion has a different value from their invocation. The completion's
    /// value is used.
    pub completed_otherwise: usize,
    /// Number of reads that returned nil, which fits any state.
    pub unchecked_reads: usize,
    /// What other readings of the file give.
    pub alternatives: Alternatives,
    further_remarks: Vec<Remark>,
}

/// Finds the history in the input: EDN maps in a vector or one after another, the same in JSON, operations
/// among the lines of a log, or Maelstrom messages. Rejects input without any client operation.
pub fn find(text: &str) -> Result<ParsedHistory, BadHistory> {
    find_with(text, &Reading::default())
}

/// Like `find`, with the user's choices. Applying the initial value is left to the caller.
pub fn find_with(text: &str, reading: &Reading) -> Result<ParsedHistory, BadHistory> {
    let found = parsed(text, reading)?;
    let is_blank = || text.trim_start_matches('\u{feff}').trim().is_empty();
    let reason = match (found.imported.history.operations(), found.imported.model) {
        ([], _) if is_blank() => Reason::Empty,
        ([], _) => Reason::NoOperation { lines: found.other_lines },
        (_, None) => Reason::NoModel,
        (_, Some(_)) => return Ok(found),
    };
    Err(BadHistory { line: 1, reason })
}

/// Like `find`, but input without rows yields the empty history.
pub fn read(text: &str) -> Result<Imported, BadHistory> {
    let ParsedHistory { imported, other_lines: lines, .. } = parsed(text, &Reading::default())?;
    let is_other = lines > 0 && imported.history.operations().is_empty() && imported.bands.is_empty();
    match is_other {
        true => Err(BadHistory { line: 1, reason: Reason::NoOperation { lines } }),
        false => Ok(imported),
    }
}

fn parsed(text: &str, reading: &Reading) -> Result<ParsedHistory, BadHistory> {
    if text.len() > BYTES {
        return Err(BadHistory { line: 1, reason: Reason::TooLarge });
    }
    // Skip a byte order mark.
    let text = text.trim_prefix('\u{feff}');
    // A title could be a damaged row, so it is reported as any other line is.
    let titles = usize::from(comments::below_title(text).is_some());
    // The rows keep the numbers of their lines.
    let rows = comments::without_heading(text);
    let heading = text[..text.len() - rows.len()].matches('\n').count();
    let text = &if heading == 0 { Cow::from(rows) } else { Cow::from("\n".repeat(heading) + rows) };
    let mut clients = Clients::default();
    let (halves, other_lines) = match Form::of(text) {
        Form::Maps => (of_maps(text)?, 0),
        Form::Objects => of_objects(text, &mut clients)?,
        Form::Lines if form::has_objects_below_prose(text) => of_objects(text, &mut clients)?,
        Form::Lines => of_lines(text)?,
    };
    let mut parsed = joining::history(&halves, reading)?;
    if other_lines > 0 {
        let is_damaged = |text: &str| !log_line::holds_row(text) && log_line::resembles_row(text);
        parsed.alternatives.damaged_line = text.lines().position(is_damaged).map(|index| index + 1);
    }
    parsed.further_remarks.extend((clients.skipped > 0).then_some(Remark::SkippedMessages(clients.skipped)));
    Ok(ParsedHistory { other_lines: other_lines + titles, ..parsed })
}

fn of_maps(text: &str) -> Result<Vec<RawRow>, BadHistory> {
    let mut elements = Elements::of(text);
    let mut halves = Vec::new();
    while let Some(row) = elements.advance()? {
        keep(&mut halves, RawRow::of_map(&row)?)?;
    }
    Ok(halves)
}

/// Returns the rows in a log and the number of other lines.
fn of_lines(text: &str) -> Result<(Vec<RawRow>, usize), BadHistory> {
    let (mut halves, mut others) = (Vec::new(), 0);
    for (line, text) in (1..).zip(text.lines()) {
        match log_line::row(text, line)? {
            Some(half) => keep(&mut halves, half)?,
            None => others += usize::from(!text.trim().is_empty() && !text.trim_start().starts_with(';')),
        }
    }
    Ok((halves, others))
}

/// Returns the rows from JSON rows or messages, and the number of other lines.
fn of_objects(text: &str, clients: &mut Clients) -> Result<(Vec<RawRow>, usize), BadHistory> {
    let (mut objects, mut halves) = (Objects::of(text), Vec::new());
    while let Some((at, object)) = objects.advance()? {
        if maelstrom::is_message(&object) {
            clients.rows(&object, at)?.into_iter().try_for_each(|half| keep(&mut halves, half))?;
        } else {
            keep(&mut halves, RawRow::of_map(&json::datum(&object, at))?)?;
        }
    }
    Ok((halves, objects.other_lines))
}

fn keep(halves: &mut Vec<RawRow>, half: RawRow) -> Result<(), BadHistory> {
    if halves.len() >= ROWS {
        return Err(BadHistory { line: half.line, reason: Reason::TooLong });
    }
    halves.push(half);
    Ok(())
}
