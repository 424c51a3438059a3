//! Exports a client history for Jepsen and Knossos: one EDN map per line, in time order.
//!
//! If there is more than one key, each value is preceded by its key. EDN cannot represent the tuples of
//! `jepsen.independent`, so the file includes instructions for loading it.

mod nothing;
mod order;

use std::io::{self, Write};
use std::iter;

use netsplit_checkers::history::{Operation, Outcome, Request, Row, Time, Value};
use netsplit_checkers::model::Model;

use crate::edn::quoted;
use crate::history::ExportHistory;
use nothing::Nothing;
use order::{EventKind, Moment};

/// The header comment of an exported file.
const ABOUT: &str = "\
; Client history for Jepsen and Knossos, whose models begin with nil: a read that found nothing says nil, with
; :absent true beside it. If something had been there before, it says :absent, which no model accepts.
";

/// The additional header for histories with keys.
const ABOUT_KEYS: &str = "\
; Values are [key value]. jepsen.independent sees keys only in its own tuples, so read this file like this:
;   (defn tupled [op] (cond-> op (vector? (:value op)) (update :value #(apply jepsen.independent/tuple %))))
;   (mapv tupled (clojure.edn/read-string (str \"[\" (slurp \"history.edn\") \"]\")))
; From Jepsen 0.3 on, hand the result to jepsen.history/history. Knossos alone knows no keys: export one of them.
";

/// Writes a history.
pub fn write(told: &ExportHistory<'_>, out: &mut dyn Write) -> io::Result<()> {
    let keyed = told.history.operations().iter().any(|operation| operation.key.0 != first_key(told));
    write!(out, "{ABOUT}{}", if keyed { ABOUT_KEYS } else { "" })?;
    let moments = order::moments(told);
    let writer = Writer { told, keyed, nothing: Nothing::of(told, &moments) };
    let rows = moments.iter().flat_map(|moment| writer.rows(moment).map(|row| (moment.time, row)));
    for (index, (Time(time), row)) in rows.enumerate() {
        writeln!(out, "{{:index {index}, :time {time}, {row}}}")?;
    }
    Ok(())
}

fn first_key(told: &ExportHistory<'_>) -> u32 {
    told.history.operations().first().map_or(0, |operation| operation.key.0)
}

/// An operation's call or its return.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum CallOrReturn {
    Call,
    Return,
}

/// The context needed to write any row.
struct Writer<'a> {
    told: &'a ExportHistory<'a>,
    /// Whether values are preceded by their keys.
    keyed: bool,
    nothing: Nothing,
}

impl Writer<'_> {
    fn rows(&self, moment: &Moment) -> impl Iterator<Item = String> {
        let (row, count) = match moment.what {
            EventKind::Call(row) => (self.half(row, CallOrReturn::Call), 1),
            EventKind::Return(row) => (self.half(row, CallOrReturn::Return), 1),
            // Jepsen's nemesis logs one row when an action starts and one when it completes.
            EventKind::Begins(band) => (nemesis("start", &self.told.bands[band].label), 2),
            EventKind::Ends(band) => (nemesis("stop", &self.told.bands[band].label), 2),
        };
        iter::repeat_n(row, count)
    }

    fn half(&self, row: Row, half: CallOrReturn) -> String {
        let ExportHistory { history, names, model, .. } = self.told;
        let operation = &history.operations()[row];
        let outcome =
            operation.returned.as_ref().map(|(_, outcome)| outcome).filter(|_| half == CallOrReturn::Return);
        let kind = match outcome {
            None => "invoke",
            Some(Outcome::Ok(_)) => "ok",
            Some(Outcome::Fail) => "fail",
            Some(Outcome::Info) => "info",
        };
        let is_store = *model == Model::KeyValue;
        let function = function(&operation.request, is_store);
        let key = name(names.key(operation.key));
        let found_nothing = matches!(outcome, Some(Outcome::Ok(Some(Value::Absent))));
        let (plain, marked) = match found_nothing {
            true => self.nothing.written(row, *model),
            false => (value(operation, outcome, *model), ""),
        };
        let value = match (is_store, self.keyed) {
            (true, _) => format!(":key {key}, :value {plain}"),
            (false, true) => format!(":value [{key} {plain}]"),
            (false, false) => format!(":value {plain}"),
        };
        let process = names.process(operation.process);
        format!(":type :{kind}, :process {process}, :f :{function}, {value}{marked}")
    }
}

fn function(request: &Request, is_store: bool) -> &'static str {
    match (request, is_store) {
        (Request::Read, true) => "get",
        (Request::Write(_), true) => "put",
        (Request::Read, false) => "read",
        (Request::Write(_), false) => "write",
        (Request::Cas { .. }, _) => "cas",
        (Request::Append(_), _) => "append",
        (Request::Add(_), _) => "add",
        (Request::Remove(_), _) => "remove",
        (Request::Enqueue(_), _) => "enqueue",
        (Request::Dequeue, _) => "dequeue",
        (Request::Acquire, _) => "acquire",
        (Request::Release, _) => "release",
    }
}

/// The operation's argument or result.
fn value(operation: &Operation, outcome: Option<&Outcome>, model: Model) -> String {
    match (&operation.request, outcome) {
        (Request::Read | Request::Dequeue, Some(Outcome::Ok(Some(seen)))) => stored(seen, model),
        (Request::Read | Request::Dequeue | Request::Acquire | Request::Release, _) => "nil".to_owned(),
        (Request::Write(value) | Request::Enqueue(value), _) => stored(value, model),
        (Request::Cas { expected, new }, _) => {
            format!("[{} {}]", stored(expected, model), stored(new, model))
        }
        (Request::Append(text), _) => quoted(text),
        (Request::Add(number) | Request::Remove(number), _) => number.to_string(),
    }
}

fn stored(value: &Value, model: Model) -> String {
    match value {
        Value::Absent => "nil".to_owned(),
        Value::Number(number) => number.to_string(),
        Value::Text(text) => quoted(text),
        Value::Many(numbers) => {
            let numbers: Vec<String> = numbers.iter().map(i64::to_string).collect();
            // Knossos compares a set's contents with an EDN set.
            let open = if model == Model::Set { "#{" } else { "[" };
            let close = if model == Model::Set { "}" } else { "]" };
            format!("{open}{}{close}", numbers.join(" "))
        }
    }
}

/// Formats a key's name: a number or a keyword verbatim, anything else as a string.
fn name(name: &str) -> String {
    let bare = name.trim_prefix(':');
    let is_plain = bare.chars().all(|next| next.is_ascii_alphanumeric() || next == '-') && !bare.is_empty();
    match is_plain && (name.starts_with(':') || name.parse::<i64>().is_ok()) {
        true => name.to_owned(),
        false => quoted(name),
    }
}

/// The label `wall: n1 | n2` becomes the action `start-wall` with the value "n1 | n2".
fn nemesis(verb: &str, label: &str) -> String {
    let (subject, value) = match label.split_once(": ") {
        Some((subject, value)) => (subject, quoted(value)),
        None => (label, "nil".to_owned()),
    };
    let deed: String =
        subject.chars().map(|next| if next.is_ascii_alphanumeric() { next } else { '-' }).collect();
    format!(":type :info, :process :nemesis, :f :{verb}-{deed}, :value {value}")
}
