//! What the author of a sequence has announced, so that it is no surprise in its run.

use netsplit_sim::history::Operation;
use netsplit_sim::time::SimTime;

use super::forms::{Announces, Kind};
use super::line::Written;
use super::{Draft, LineStatus};

/// What the `expect` lines that hold say about violations, reads and lost writes.
#[derive(Default)]
pub struct Expected {
    /// The properties that are to be violated.
    pub violated: Vec<u16>,
    /// The times at which a line states the result of the latest read.
    pub read_results: Vec<SimTime>,
    lost: Vec<Written>,
}

impl Expected {
    /// Collects them from the lines that were played.
    pub fn of(draft: &Draft) -> Self {
        let mut expected = Self::default();
        let played = draft.plan().lines.iter().zip(draft.steps());
        for (line, result) in played.filter(|(_, result)| result.verdict == LineStatus::Holds) {
            let violation = line.of_kind(Kind::Expectation(Announces::Violation)).filter(|it| it.is_true);
            expected.violated.extend(violation.map(|it| it.choice));
            let read = line.of_kind(Kind::Expectation(Announces::ReadResult));
            expected.read_results.extend(read.map(|_| result.period[1]));
            let loss = line.of_kind(Kind::Expectation(Announces::Loss)).filter(|it| it.is_true);
            expected.lost.extend(loss.into_iter().flat_map(|it| &it.values));
        }
        expected
    }

    /// Whether a line says that the value of this write is lost.
    pub fn is_lost(&self, write: &Operation) -> bool {
        self.lost.iter().any(|value| value.is_of(write))
    }
}
