//! The one rule for a pass: nothing went wrong, and something happened that could have.
//!
//! Every command and the page state their verdicts as a [`Judgement`]. A [`Pass`] can be made only from [`Evidence`]
//! that suffices, so “nothing wrong was seen” is never enough.

use std::borrow::Borrow;
use std::collections::BTreeSet;

use netsplit_words::say;
use serde::{Deserialize, Serialize};

use crate::history::{History, Key, Operation, Outcome, Request, Time, Value};
use crate::session::Sessions;
use crate::verdict::{Consistency, Verdict};

/// The verdict on one claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Judgement {
    /// It was put to the test, and held.
    Pass(Pass),
    /// It was not violated, but that shows nothing.
    Inconclusive(Doubt),
    /// It was violated.
    Fail,
}

/// Evidence that suffices.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pass(Evidence);

/// What was answered, checked or explored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Evidence {
    /// For a consistency model: the clients' operations.
    History(Answers),
    /// For a claim about requests.
    Requests {
        /// How many of those that it is about were sent.
        sent: u64,
        /// How many of them have a result that tests it.
        counted: u64,
    },
    /// For a property, which needs no clients: the runs, states or faults in which it could have failed.
    Checks(u64),
}

/// Why a claim is inconclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// No client asked for anything.
    NothingSent,
    /// Everything was refused, timed out or is still waiting.
    NoneAnswered,
    /// Updates alone cannot violate a consistency model.
    NoRead,
    /// Nor can a store that never changes.
    NoUpdate,
    /// Nor one that is never asked for what it has stored.
    NoReadAfterUpdate,
    /// The reads that could have shown something have no recorded result.
    UncheckedReads,
    /// A file's times and the order of its lines give different verdicts.
    TwoOrders,
    /// A file's verdict depends on what its reads of nil mean.
    AmbiguousNil,
    /// A file has a line that was meant as an operation, and could not be read.
    DamagedLine,
    /// The claim would be violated if the requests that are stuck failed.
    StillWaiting,
    /// No request has met a fault that lasts, or any of those that have ended.
    UntestedFault,
    /// The result depends on a time in which nobody asked.
    Unobserved,
    /// The run has no value for a measure.
    NothingToMeasure,
    /// The situation that the claim is about never arose.
    NotTested,
    /// A check or a search gave up.
    Unfinished,
}

/// The operations of one or more histories, counted by what they can show.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answers {
    /// All operations.
    pub sent: u64,
    /// Those that succeeded.
    pub answered: u64,
    /// Those of them whose result depends on the state.
    pub reads: u64,
    /// The operations that were meant to change the state.
    pub updates: u64,
    /// Those of them that succeeded.
    pub acknowledged: u64,
    /// The reads that test such a change: they follow one on their key, or return its value.
    pub effects: u64,
}

impl Judgement {
    /// The verdict on a claim that was not violated.
    pub fn unviolated(evidence: Evidence) -> Self {
        evidence.doubt().map_or(Self::Pass(Pass(evidence)), Self::Inconclusive)
    }

    /// The verdict on any claim.
    pub fn of(is_violated: bool, evidence: Evidence) -> Self {
        if is_violated { Self::Fail } else { Self::unviolated(evidence) }
    }

    /// The verdict on a consistency model, from that of its checker.
    pub fn of_history(history: &History, verdict: &Verdict) -> Self {
        match verdict {
            Verdict::Ok(_) => Self::unviolated(Evidence::History(Answers::of(history.operations()))),
            Verdict::Violation(_) => Self::Fail,
            Verdict::Unknown(_) => Self::Inconclusive(Doubt::Unfinished),
        }
    }

    /// Like [`Self::of_history`], with the doubts that depend on the claim or arise only in files.
    pub fn of_claim(claim: Consistency, history: &History, sessions: &Sessions, verdict: &Verdict) -> Self {
        use Consistency::{MonotonicReads, MonotonicWrites, ReadYourWrites, WritesFollowReads};
        let operations = history.operations();
        let judgement = Self::of_history(history, verdict);
        let lacks_reads = matches!(judgement.doubt(), Some(Doubt::NoRead | Doubt::NoReadAfterUpdate));
        if lacks_reads && operations.iter().any(Operation::is_unchecked_read) {
            return Self::Inconclusive(Doubt::UncheckedReads);
        }
        // A session guarantee relates two operations of one session.
        let is_of_sessions =
            matches!(claim, ReadYourWrites | MonotonicReads | MonotonicWrites | WritesFollowReads);
        let mut seen = BTreeSet::new();
        let is_alone = |it: &Operation| seen.insert(sessions.0.get(&it.process).ok_or(it.process));
        let mut checked = operations.iter().filter(|it| !it.is_unchecked_read());
        judgement.unless(is_of_sessions && checked.all(is_alone), Doubt::NotTested)
    }

    /// Withdraws a pass if a doubt applies.
    #[must_use]
    pub fn unless(self, applies: bool, doubt: Doubt) -> Self {
        if applies && self.is_pass() { Self::Inconclusive(doubt) } else { self }
    }

    /// The first of the worst verdicts. Without any claim, nothing has passed.
    pub fn of_all(all: impl IntoIterator<Item = Self>) -> Self {
        let worst =
            all.into_iter().reduce(|one, other| if other.severity() > one.severity() { other } else { one });
        worst.unwrap_or(Self::Inconclusive(Doubt::NotTested))
    }

    /// Higher is worse.
    pub fn severity(self) -> u8 {
        match self {
            Self::Pass(_) => 0,
            Self::Inconclusive(_) => 1,
            Self::Fail => 2,
        }
    }

    /// Whether it is a pass.
    pub fn is_pass(self) -> bool {
        matches!(self, Self::Pass(_))
    }

    /// Why it is inconclusive, if it is.
    pub fn doubt(self) -> Option<Doubt> {
        if let Self::Inconclusive(doubt) = self { Some(doubt) } else { None }
    }

    /// Its name in JSON.
    pub fn name(self) -> &'static str {
        ["pass", "inconclusive", "fail"][usize::from(self.severity())]
    }
}

impl Pass {
    /// What it rests on.
    pub fn evidence(self) -> Evidence {
        self.0
    }
}

impl Evidence {
    fn doubt(self) -> Option<Doubt> {
        match self {
            Self::History(Answers { sent: 0, .. }) | Self::Requests { sent: 0, .. } => {
                Some(Doubt::NothingSent)
            }
            Self::History(Answers { answered: 0, .. }) | Self::Requests { counted: 0, .. } => {
                Some(Doubt::NoneAnswered)
            }
            Self::History(Answers { reads: 0, .. }) => Some(Doubt::NoRead),
            Self::History(Answers { updates: 1.., acknowledged: 0, effects: 0, .. }) => Some(Doubt::NoUpdate),
            Self::History(Answers { updates: 1.., effects: 0, .. }) => Some(Doubt::NoReadAfterUpdate),
            Self::Checks(0) => Some(Doubt::NotTested),
            _ => None,
        }
    }
}

impl Doubt {
    /// It as a clause in the user's language.
    pub fn reason(self) -> &'static str {
        match self {
            Self::NothingSent => say!("no such request was sent"),
            Self::NoneAnswered => say!("no operation was answered, so there is nothing to check"),
            Self::NoRead => say!("no read has been answered"),
            Self::NoUpdate => say!("no write has been answered"),
            Self::NoReadAfterUpdate => say!("no read has followed a write"),
            Self::UncheckedReads => say!("no read after a write has a known result"),
            Self::TwoOrders => say!("the times and the order of the lines disagree"),
            Self::AmbiguousNil => say!("the verdict depends on what nil means"),
            Self::DamagedLine => say!("an operation could not be read"),
            Self::StillWaiting => say!("requests were still waiting at the end, and may yet fail"),
            Self::UntestedFault => say!("a fault has met no request"),
            Self::Unobserved => say!(
                "no request was sent during part of a fault or an outage; send requests earlier or more often"
            ),
            Self::NothingToMeasure => say!("there is nothing to measure"),
            Self::NotTested => say!("nothing put it to the test"),
            Self::Unfinished => say!("the check did not finish"),
        }
    }
}

impl Answers {
    /// Counts operations, which are in the order of their calls.
    pub fn of(operations: impl IntoIterator<Item = impl Borrow<Operation>>) -> Self {
        let (mut all, mut first_updates) = (Self::default(), Vec::new());
        let (mut writes_zero, mut reads_zero) = (false, false);
        for operation in operations {
            let operation = operation.borrow();
            all.add(operation, &mut first_updates);
            writes_zero |= matches!(operation.request, Request::Write(Value::Number(0)));
            reads_zero |= matches!(operation.returned, Some((_, Outcome::Ok(Some(Value::Number(0))))));
        }
        // Zero is where a counter starts, but in a register it shows a write like any other value.
        all.effects = all.effects.max(u64::from(writes_zero && reads_zero));
        all
    }

    /// `first_updates` has the time at which each key first had an acknowledged update, by key.
    fn add(&mut self, operation: &Operation, first_updates: &mut Vec<(Key, Time)>) {
        let (reads, updates) = match operation.request {
            Request::Read => (true, false),
            Request::Cas { .. } | Request::Dequeue | Request::Acquire => (true, true),
            _ => (false, true),
        };
        let reads = reads && !operation.is_unchecked_read();
        self.sent += 1;
        self.updates += u64::from(updates);
        let Some((ended, Outcome::Ok(result))) = &operation.returned else { return };
        let place = first_updates.binary_search_by_key(&operation.key, |(key, _)| *key);
        let follows = place.is_ok_and(|place| first_updates[place].1 <= operation.called);
        // A write that has timed out may still show in a read, and a compare-and-set says what it has found.
        let shows_state =
            result.as_ref().is_some_and(is_written) || matches!(operation.request, Request::Cas { .. });
        self.answered += 1;
        self.reads += u64::from(reads);
        self.acknowledged += u64::from(updates);
        self.effects += u64::from(reads && (follows || shows_state));
        match place {
            Ok(place) if updates => first_updates[place].1 = first_updates[place].1.min(*ended),
            Err(place) if updates => first_updates.insert(place, (operation.key, *ended)),
            _ => {}
        }
    }

    /// Adds the counts of another history.
    pub fn merge(&mut self, other: Self) {
        self.sent += other.sent;
        self.answered += other.answered;
        self.reads += other.reads;
        self.updates += other.updates;
        self.acknowledged += other.acknowledged;
        self.effects += other.effects;
    }
}

/// Whether a value differs from the initial one of every model.
fn is_written(value: &Value) -> bool {
    match value {
        Value::Absent => false,
        Value::Number(number) => *number != 0,
        Value::Text(text) => !text.is_empty(),
        Value::Many(values) => !values.is_empty(),
    }
}
