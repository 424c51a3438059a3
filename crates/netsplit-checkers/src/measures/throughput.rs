//! The number of operations that ended in each time bucket.

use super::{Ending, Span};
use crate::history::{Operation, Time};

/// The counts for one bucket.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rate {
    /// Operations called.
    pub called: u64,
    /// Operations answered.
    pub answered: u64,
    /// Operations rejected.
    pub refused: u64,
}

/// Operations per time bucket, starting at time 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Throughput {
    width: Span,
    stretches: Vec<Rate>,
}

impl Throughput {
    /// Counts `operations` as of time `by` in buckets of `width`, widened if there would be more than 10,000.
    pub fn of<'a>(operations: impl IntoIterator<Item = &'a Operation>, by: Time, width: Span) -> Self {
        let mut throughput = Self { width: super::stretch_width(width, by), stretches: Vec::new() };
        for operation in operations {
            let Some(ending) = Ending::of(operation, by) else { continue };
            throughput.stretch(operation.called).called += 1;
            match ending {
                Ending::Answered(at) => throughput.stretch(at).answered += 1,
                Ending::Refused(at) => throughput.stretch(at).refused += 1,
                Ending::Waiting => {}
            }
        }
        throughput
    }

    fn stretch(&mut self, at: Time) -> &mut Rate {
        let index = usize::try_from(at.0 / self.width.0).expect("at most 10,000 intervals");
        if index >= self.stretches.len() {
            self.stretches.resize(index + 1, Rate::default());
        }
        &mut self.stretches[index]
    }

    /// The width of a bucket.
    pub fn width(&self) -> Span {
        self.width
    }

    /// The buckets in time order; the first starts at time 0.
    pub fn stretches(&self) -> &[Rate] {
        &self.stretches
    }

    /// Adds the counts of another run. Returns `false` and adds nothing if the bucket widths differ.
    #[must_use]
    pub fn merge(&mut self, other: &Self) -> bool {
        if self.width != other.width {
            return false;
        }
        self.stretches.resize(self.stretches.len().max(other.stretches.len()), Rate::default());
        for (mine, theirs) in self.stretches.iter_mut().zip(&other.stretches) {
            mine.called += theirs.called;
            mine.answered += theirs.answered;
            mine.refused += theirs.refused;
        }
        true
    }
}
