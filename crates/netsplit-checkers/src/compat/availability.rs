//! Availability in the sense of CAP (Gilbert & Lynch 2002): every request received by a non-failing node must
//! result in a non-error response. There is no time bound, so in a finite run an error refutes availability,
//! while a missing response refutes it only if no response can still arrive. No run can confirm it.
//!
//! For the number of requests answered within a deadline on each side of an active wall, see
//! [`Answers`](crate::measures::Answers).

use netsplit_words::{say, told};

use crate::history::{History, Row, Time};
use crate::measures::{Ending, Span};
use crate::words::{self, Names};

/// A request that a live node received.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Received {
    /// The request's operation.
    pub row: Row,
    /// When a live node first received it.
    pub at: Time,
    /// The status of the request.
    pub ending: Ending,
}

/// The availability verdict for a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Availability {
    /// No live node has received a request.
    Nothing,
    /// All requests that live nodes received have been answered so far.
    Answered {
        /// The number of requests.
        requests: u64,
    },
    /// No request was rejected, but at least one is still waiting.
    Silent {
        /// The request that has waited longest.
        row: Row,
        /// The time since it was received.
        waits: Span,
    },
    /// Not available: an error does not count as a response.
    Refused {
        /// The first request that got an error.
        row: Row,
        /// The time of the error.
        at: Time,
    },
    /// Not available: this request will never be answered.
    Never {
        /// The request that has waited longest.
        row: Row,
        /// The time since it was received.
        waits: Span,
    },
}

impl Received {
    /// The operations that a live node had received by time `by`, with their status at that time. `received`
    /// gives the time of receipt. If a client gave up, its request counts as still waiting.
    pub fn of(history: &History, by: Time, received: impl Fn(Row) -> Option<Time>) -> Vec<Self> {
        let row = |row: Row| {
            let at = received(row).filter(|at| *at <= by)?;
            Some(Self { row, at, ending: Ending::of(&history.operations()[row], by)? })
        };
        (0..history.operations().len()).filter_map(row).collect()
    }
}

impl Availability {
    /// Evaluates these requests as of time `by`. `hopeless` means that the partition is declared permanent
    /// and that no scheduled event can answer a waiting request.
    pub fn of(requests: &[Received], by: Time, hopeless: bool) -> Self {
        let refused = requests.iter().filter_map(|request| match request.ending {
            Ending::Refused(at) => Some((at, request.row)),
            _ => None,
        });
        let waiting = requests.iter().filter(|request| request.ending == Ending::Waiting);
        let longest = waiting.min_by_key(|request| (request.at, request.row));
        let longest = longest.map(|request| (request.row, Span(by.0.saturating_sub(request.at.0))));
        match (refused.min(), longest) {
            (Some((at, row)), _) => Self::Refused { row, at },
            (None, Some((row, waits))) if hopeless => Self::Never { row, waits },
            (None, Some((row, waits))) => Self::Silent { row, waits },
            (None, None) if requests.is_empty() => Self::Nothing,
            (None, None) => Self::Answered { requests: requests.len() as u64 },
        }
    }

    /// Whether availability is refuted.
    pub fn is_refuted(&self) -> bool {
        matches!(self, Self::Refused { .. } | Self::Never { .. })
    }

    /// Describes the verdict in a sentence.
    pub fn sentence(&self, names: &dyn Names, history: &History) -> String {
        let name = |row: Row| words::operation(names, history, row);
        let span = |span: Span| names.time(Time(span.0));
        match *self {
            Self::Nothing => told(words::NOTHING).to_owned(),
            Self::Answered { requests: 1 } => {
                say!("The only request that a live node received has been answered").to_owned()
            }
            Self::Answered { requests } => {
                say!(
                    "All {requests} requests that live nodes have received so far have been answered",
                    requests
                )
            }
            Self::Silent { row, waits } => {
                let (request, time) = (name(row), span(waits));
                say!("No answer to {request} for {time}; this is not a violation yet", request, time)
            }
            Self::Refused { row, at } => say!(
                "Not available in the sense of CAP: {request} was received by a live node and refused at {time}",
                request = name(row),
                time = names.time(at)
            ),
            Self::Never { row, waits } => say!(
                "Not available in the sense of CAP: {request} has waited for {time}, the cut is permanent, and \
                 no message in flight can lead to an answer",
                request = name(row),
                time = span(waits)
            ),
        }
    }
}
