//! Reads a trace: the run in its first line, then the recorded events.

use std::io::{self, BufRead};

use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::encode::Digest;
use netsplit_sim::id::Step;
use netsplit_sim::run::Stopped;
use netsplit_sim::time::SimTime;
use serde_json::Value;
use thiserror::Error;

use super::VERSION;

/// Why a trace cannot be read or replayed.
#[derive(Debug, Error)]
pub enum TraceError {
    /// The file cannot be read.
    #[error("it cannot be read: {0}")]
    Io(#[from] io::Error),
    /// A line is not a valid trace line.
    #[error("line {line}: {problem}")]
    BadLine {
        /// The line number, from 1.
        line: u64,
        /// Describes the error and what is allowed.
        problem: String,
    },
    /// The run in the first line cannot be opened.
    #[error("line 1: {0}")]
    Document(#[from] OpenError),
    /// The replay stopped earlier than the recorded run.
    #[error(transparent)]
    Stopped(#[from] Stopped),
}

/// A trace whose first line has been read, but not yet its events.
pub struct Recorded<R> {
    /// The run.
    pub record: RunRecord,
    /// Number of recorded events.
    pub steps: Step,
    /// The time of the cursor.
    pub time: SimTime,
    /// The digest at the cursor.
    pub digest: Digest,
    /// The messages sent at boot; `None` if there are none, or if the trace was written before they were listed.
    pub(super) sent_at_boot: Option<Value>,
    lines: io::Lines<R>,
    line: u64,
}

/// Reads the first line.
pub fn read<R: BufRead>(input: R) -> Result<Recorded<R>, TraceError> {
    let mut lines = input.lines();
    let first = lines.next().transpose()?.unwrap_or_default();
    let head = object(&first, 1)?;
    let bad = |problem: &str| TraceError::BadLine { line: 1, problem: problem.to_owned() };
    let number = |name: &str| head.get(name).and_then(Value::as_u64);
    match number("trace") {
        Some(VERSION) => {}
        Some(newer) => {
            return Err(bad(&format!(
                "this trace has version {newer}; this program reads version {VERSION}"
            )));
        }
        None => {
            return Err(bad(
                "a trace must start with a line {\"trace\":1,…}; `netsplit run --trace` writes one",
            ));
        }
    }
    let digest =
        head.get("digest").and_then(Value::as_str).and_then(|text| u64::from_str_radix(text, 16).ok());
    let document = head.get("run").ok_or_else(|| bad("`run`, the recorded run, is missing"))?;
    Ok(Recorded {
        record: RunRecord::from_json(&document.to_string())?,
        steps: Step(number("steps").ok_or_else(|| bad("`steps` must be a whole number"))?),
        time: SimTime(number("time").ok_or_else(|| bad("`time` must be a whole number of nanoseconds"))?),
        digest: Digest(digest.ok_or_else(|| bad("`digest` must be 16 hex digits in quotes"))?),
        sent_at_boot: head.get("sent").cloned(),
        lines,
        line: 1,
    })
}

impl<R: BufRead> Recorded<R> {
    /// The next non-blank line, unparsed; `None` at the end.
    pub(super) fn next_line(&mut self) -> Result<Option<String>, TraceError> {
        for line in self.lines.by_ref() {
            self.line += 1;
            let line = line?;
            if !line.trim().is_empty() {
                return Ok(Some(line));
            }
        }
        Ok(None)
    }

    /// Parses a line of this trace as an object.
    pub(super) fn object(&self, text: &str) -> Result<Value, TraceError> {
        object(text, self.line)
    }
}

fn object(text: &str, line: u64) -> Result<Value, TraceError> {
    let cause = match serde_json::from_str::<Value>(text) {
        Ok(value) if value.is_object() => return Ok(value),
        Ok(_) => String::new(),
        Err(error) => format!(" ({})", error.to_string().replace(" line 1 ", " ")),
    };
    let problem = format!("every line of a trace must be a JSON object, and this one is not{cause}");
    Err(TraceError::BadLine { line, problem })
}
