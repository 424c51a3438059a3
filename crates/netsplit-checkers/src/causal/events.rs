//! A history of reads and writes as events, related by session order and reads-from.

use std::collections::{BTreeMap, BTreeSet};

use crate::history::{History, Key, Operation, Outcome, Request, Row, Value};
use crate::session::Sessions;
use crate::verdict::Stopped;

/// The index of an event.
pub(crate) type EventId = usize;

/// The origin of the value that an event read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    /// The event read nothing, or the value was not recorded.
    Unread,
    /// The initial value.
    Initial,
    /// The value of one write, or the sibling values of several.
    Writes(Vec<EventId>),
    /// A value that was never written.
    Nobody,
}

/// A read, a write, or a compare-and-set, which is both.
#[derive(Clone, Debug)]
pub(crate) struct Event {
    pub row: Row,
    /// The events of a chain are totally ordered. A session is one chain, but an operation of unknown outcome
    /// that has successors gets a chain of its own, because it may have taken effect after them.
    pub chain: usize,
    /// The 1-based position in the chain.
    pub at: u32,
    /// The previous event in the same session.
    pub previous: Option<EventId>,
    pub key: Key,
    pub source: Source,
    pub writes: bool,
    /// Whether the operation was answered. If not, it is known to have taken effect only because its value was read.
    pub happened: bool,
}

/// The events of a history. Omits failed operations, reads without a response, and writes of unknown outcome
/// that were never read: they may not have taken effect, and if they did, it is unobservable.
#[derive(Clone, Debug, Default)]
pub(crate) struct Events {
    pub all: Vec<Event>,
    /// The events of each chain, in order.
    pub chains: Vec<Vec<EventId>>,
    /// The writes to each key, grouped by chain and in chain order.
    pub writes: BTreeMap<Key, BTreeMap<usize, Vec<EventId>>>,
}

/// Why a history cannot be converted to events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum UnsupportedHistory {
    /// The operation is not a read, write or compare-and-set.
    NoRegister(Row),
    /// The operation read a value that was written more than once.
    Ambiguous(Row),
}

impl UnsupportedHistory {
    /// The reason to report when this error stops a search.
    pub(crate) fn stopped(self) -> Stopped {
        match self {
            Self::NoRegister(row) => Stopped::NoRegister { row },
            Self::Ambiguous(read) => Stopped::Repeated { read },
        }
    }
}

/// The value that an operation observed, if known.
fn found(operation: &Operation) -> Option<&Value> {
    match (&operation.request, &operation.returned) {
        (Request::Read, Some((_, Outcome::Ok(answer)))) => answer.as_ref(),
        (Request::Cas { expected, .. }, _) => Some(expected),
        _ => None,
    }
}

/// The value that an operation writes, unless it failed.
pub(crate) fn left(operation: &Operation) -> Option<&Value> {
    match (&operation.request, &operation.returned) {
        (_, Some((_, Outcome::Fail))) => None,
        (Request::Write(value) | Request::Cas { new: value, .. }, _) => Some(value),
        _ => None,
    }
}

/// Whether an operation is known to have taken effect.
pub(crate) fn happened(operation: &Operation) -> bool {
    matches!(operation.returned, Some((_, Outcome::Ok(_))))
}

/// The rows whose responses reveal the value they read, in response order.
pub(crate) fn answers(history: &History) -> Vec<Row> {
    let operations = history.operations();
    let mut rows: Vec<Row> = (0..operations.len())
        .filter(|row| happened(&operations[*row]) && found(&operations[*row]).is_some())
        .collect();
    tiny_sort::stable::sort_by_key(&mut rows, |row| {
        (operations[*row].returned.as_ref().map(|(at, _)| *at), *row)
    });
    rows
}

/// The length of the shortest prefix of `answers` that covers the responses of `rows`.
pub(crate) fn rank_after(answers: &[Row], rows: &[Row]) -> usize {
    answers.iter().rposition(|row| rows.binary_search(row).is_ok()).map_or(0, |last| last + 1)
}

/// Finds the writes that each row read from.
struct Reads<'a> {
    history: &'a History,
    /// Whether each row's response is known yet.
    known: Vec<bool>,
    writers: BTreeMap<(Key, &'a Value), Vec<Row>>,
}

/// The origin of the value that a row read, in terms of rows.
enum Read {
    Unread,
    Initial,
    Writes(Vec<Row>),
    Nobody,
}

impl<'a> Reads<'a> {
    fn new(history: &'a History, known: &[Row]) -> Self {
        let operations = history.operations();
        let mut flags = vec![false; operations.len()];
        known.iter().for_each(|row| flags[*row] = true);
        let mut writers = BTreeMap::<_, Vec<Row>>::new();
        for (row, operation) in operations.iter().enumerate() {
            if let Some(value) = left(operation) {
                writers.entry((operation.key, value)).or_default().push(row);
            }
        }
        Self { history, known: flags, writers }
    }

    /// The origin of the value that a row read. If a compare-and-set of unknown outcome took effect, it read
    /// its expected value.
    fn of(&self, row: Row) -> Result<Read, UnsupportedHistory> {
        let operation = &self.history.operations()[row];
        let (Some(value), true) = (found(operation), self.known[row] || !happened(operation)) else {
            return Ok(Read::Unread);
        };
        match value {
            Value::Many(siblings) if siblings.is_empty() => Ok(Read::Initial),
            Value::Many(siblings) => {
                let mut rows = Vec::new();
                for sibling in siblings.iter() {
                    match self.writer(row, &Value::Number(*sibling))? {
                        Some(writer) => rows.push(writer),
                        None => return Ok(Read::Nobody),
                    }
                }
                Ok(Read::Writes(rows))
            }
            value => Ok(match (self.writer(row, value)?, value) {
                (None, Value::Absent) => Read::Initial,
                (None, _) => Read::Nobody,
                (Some(_), Value::Absent) => return Err(UnsupportedHistory::Ambiguous(row)),
                (Some(writer), _) => Read::Writes(vec![writer]),
            }),
        }
    }

    /// Finds the write of a value that a row read. An operation never reads from itself.
    fn writer(&self, row: Row, value: &Value) -> Result<Option<Row>, UnsupportedHistory> {
        let key = self.history.operations()[row].key;
        let mut writers =
            self.writers.get(&(key, value)).into_iter().flatten().filter(|other| **other != row);
        match (writers.next(), writers.next()) {
            (_, Some(_)) => Err(UnsupportedHistory::Ambiguous(row)),
            (writer, None) => Ok(writer.copied()),
        }
    }
}

impl Events {
    /// Builds the events of a history, using only the responses in `known`.
    pub(crate) fn new(
        history: &History,
        sessions: &Sessions,
        known: &[Row],
    ) -> Result<Self, UnsupportedHistory> {
        let operations = history.operations();
        let is_register =
            |request: &Request| matches!(request, Request::Read | Request::Write(_) | Request::Cas { .. });
        if let Some(row) = operations.iter().position(|operation| !is_register(&operation.request)) {
            return Err(UnsupportedHistory::NoRegister(row));
        }
        let reads = Reads::new(history, known);
        let included = included(history, &reads)?;
        let mut events = Self::default();
        let mut event_of = vec![None; operations.len()];
        for rows in sessions.rows(history) {
            events.add_session(history, &included, &rows, &mut event_of);
        }
        events.add_sources(&reads, &event_of)?;
        Ok(events)
    }

    /// Appends the events of one session.
    fn add_session(
        &mut self,
        history: &History,
        included: &[bool],
        rows: &[Row],
        event_of: &mut [Option<EventId>],
    ) {
        let rows: Vec<Row> = rows.iter().copied().filter(|row| included[*row]).collect();
        let chain = self.chains.len();
        self.chains.push(Vec::new());
        let mut previous = None;
        for (position, row) in rows.iter().enumerate() {
            let operation = &history.operations()[*row];
            let apart = !happened(operation) && position + 1 < rows.len();
            if apart {
                self.chains.push(Vec::new());
            }
            let chain = if apart { self.chains.len() - 1 } else { chain };
            let id = self.all.len();
            self.chains[chain].push(id);
            self.all.push(Event {
                row: *row,
                chain,
                at: u32::try_from(self.chains[chain].len()).expect("a history's length fits in a u32"),
                previous,
                key: operation.key,
                source: Source::Unread,
                writes: left(operation).is_some(),
                happened: happened(operation),
            });
            if left(operation).is_some() {
                self.writes.entry(operation.key).or_default().entry(chain).or_default().push(id);
            }
            event_of[*row] = Some(id);
            previous = if apart { previous } else { Some(id) };
        }
    }

    fn add_sources(
        &mut self,
        reads: &Reads<'_>,
        event_of: &[Option<EventId>],
    ) -> Result<(), UnsupportedHistory> {
        for event in &mut self.all {
            event.source = match reads.of(event.row)? {
                Read::Unread => Source::Unread,
                Read::Initial => Source::Initial,
                Read::Nobody => Source::Nobody,
                Read::Writes(rows) => {
                    let written = |row: &Row| event_of[*row].expect("a write that was read has an event");
                    Source::Writes(rows.iter().map(written).collect())
                }
            };
        }
        Ok(())
    }

    /// The rows of `events` in ascending order, plus the rows needed to preserve their meaning: the writes
    /// that they read from, and one reader of each unanswered operation.
    pub(crate) fn with_context(&self, events: &[EventId]) -> Vec<Row> {
        let mut work = events.to_vec();
        let mut rows = BTreeSet::new();
        while let Some(event) = work.pop() {
            if !rows.insert(self.all[event].row) {
                continue;
            }
            if let Source::Writes(sources) = &self.all[event].source {
                work.extend(sources);
            }
            if !self.all[event].happened {
                let reads = |reader: &EventId| matches!(&self.all[*reader].source, Source::Writes(from) if from.contains(&event));
                work.extend(
                    (0..self.all.len()).filter(reads).max_by_key(|reader| self.all[*reader].happened),
                );
            }
        }
        rows.into_iter().collect()
    }

    /// The rows of a proof, plus the rows needed to preserve their meaning, given all responses. A
    /// compare-and-set whose value is read before its own response arrives has itself read a value too.
    pub(crate) fn in_context(history: &History, sessions: &Sessions, rows: Vec<Row>) -> Vec<Row> {
        let Ok(events) = Self::new(history, sessions, &answers(history)) else { return rows };
        let named = |event: &EventId| rows.binary_search(&events.all[*event].row).is_ok();
        let named: Vec<EventId> = (0..events.all.len()).filter(named).collect();
        events.with_context(&named)
    }

    /// The immediate predecessors of an event: the previous event in its session, and the writes that it read from.
    pub(crate) fn before(&self, event: EventId) -> impl Iterator<Item = EventId> {
        let Event { previous, source, .. } = &self.all[event];
        let read = if let Source::Writes(writes) = source { writes.as_slice() } else { &[] };
        previous.iter().chain(read).copied()
    }
}

/// Flags the operations known to have taken effect: answered ones and, transitively, the writes that they read from.
fn included(history: &History, reads: &Reads<'_>) -> Result<Vec<bool>, UnsupportedHistory> {
    let operations = history.operations();
    let tells = |row: &Row| {
        let operation = &operations[*row];
        happened(operation) && (left(operation).is_some() || reads.known[*row])
    };
    let mut work: Vec<Row> = (0..operations.len()).filter(tells).collect();
    let mut included = vec![false; operations.len()];
    work.iter().for_each(|row| included[*row] = true);
    while let Some(row) = work.pop() {
        let Read::Writes(writers) = reads.of(row)? else { continue };
        for writer in writers {
            if !included[writer] {
                included[writer] = true;
                work.push(writer);
            }
        }
    }
    Ok(included)
}
