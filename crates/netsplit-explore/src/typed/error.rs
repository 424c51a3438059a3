//! Parse errors for typed input, each stating what was expected.

use thiserror::Error;

/// The input is not a valid delay or set of legs. Positions count characters from 1.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum BadText {
    /// Unexpected input.
    #[error("at character {place}: expected {wanted}, found {found}")]
    Expected {
        /// Position of the error.
        place: usize,
        /// The expected input.
        wanted: &'static str,
        /// The actual input.
        found: String,
    },
    /// A number that is too small or too large.
    #[error("at character {place}: {what} must be {allowed}")]
    OutOfRange {
        /// Position of the number.
        place: usize,
        /// The quantity that the number specifies.
        what: &'static str,
        /// The allowed range.
        allowed: &'static str,
    },
    /// The weights of a mixture do not add up to 100 %.
    #[error("the parts of a mixture must add up to 100 %, not {percent} %")]
    Sum {
        /// The sum of the weights.
        percent: String,
    },
    /// A leg without a delay.
    #[error(
        "leg {leg} has no delay; give one delay for all four legs first, then those that differ: 3ms; W = exp(5ms)"
    )]
    Missing {
        /// W, A, R or S.
        leg: char,
    },
}
