//! The status of an operation at a point in time.

use crate::history::{Operation, Outcome, Request, Time};

/// The status of an operation at a point in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ending {
    /// Answered at this time.
    Answered(Time),
    /// Rejected at this time. An error does not count as a response.
    Refused(Time),
    /// No response has arrived. This includes operations whose client gave up.
    Waiting,
}

impl Ending {
    /// The status of `operation` at time `by`; `None` if it had not been called yet.
    pub(super) fn of(operation: &Operation, by: Time) -> Option<Self> {
        if operation.called > by {
            return None;
        }
        Some(match &operation.returned {
            Some((at, Outcome::Ok(_))) if *at <= by => Self::Answered(*at),
            Some((at, Outcome::Fail)) if *at <= by => Self::of_failed(&operation.request, *at),
            _ => Self::Waiting,
        })
    }

    /// A compare-and-set mismatch, an empty queue or a held mutex is a valid response, although the operation
    /// changed nothing. A failed read or write counts as rejected.
    fn of_failed(request: &Request, at: Time) -> Self {
        match request {
            Request::Cas { .. } | Request::Dequeue | Request::Acquire => Self::Answered(at),
            _ => Self::Refused(at),
        }
    }
}
