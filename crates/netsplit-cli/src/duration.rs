//! Parses human-readable times in a run: `1.5s`, `300ms`, `2m`.

use netsplit_scenarios::document::limits;
use netsplit_sim::time::{NotADuration, SimDuration, SimTime};
use thiserror::Error;

/// A string that is not a valid time, or exceeds the maximum length of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub(crate) enum BadTime {
    /// Not a number with a unit.
    #[error(transparent)]
    NotATime(#[from] NotADuration),
    /// Zero, or too long.
    #[error("a run must last more than 0 and at most 2h of virtual time")]
    OutOfRange,
}

/// Parses a time.
pub(crate) fn parse(text: &str) -> Result<SimTime, BadTime> {
    let SimDuration(nanos) = text.parse()?;
    if (1..=limits::UNTIL).contains(&nanos) { Ok(SimTime(nanos)) } else { Err(BadTime::OutOfRange) }
}

#[cfg(test)]
mod tests {
    use super::{BadTime, parse};

    #[test]
    fn a_run_lasts_more_than_nothing_and_two_hours_at_most() {
        assert_eq!(parse("2h").map(|time| time.0), Ok(7_200_000_000_000));
        for text in ["0s", "0.0ms", "3h", "99999999999999999999999s"] {
            assert_eq!(parse(text), Err(BadTime::OutOfRange), "{text}");
        }
    }
}
