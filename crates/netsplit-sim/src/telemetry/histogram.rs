//! A sparse histogram of durations. A run has thousands of them and copies them into its keyframes, so the
//! dense arrays of HdrHistogram would be too large.

use serde::{Deserialize, Serialize};

use crate::footprint::Footprint;
use crate::time::SimDuration;

/// A bucket holds the durations that agree in this many leading bits, and so differ by less than 0.8 %.
const BITS: u32 = 8;

/// A multiset of durations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Histogram {
    /// The longest duration and the count of each bucket that is not empty, ascending.
    buckets: Vec<(SimDuration, u64)>,
    count: u64,
    sum: u128,
}

/// The shortest duration in the bucket of this one.
fn floor(duration: SimDuration) -> u64 {
    let dropped = (u64::BITS - duration.0.leading_zeros()).saturating_sub(BITS);
    duration.0 >> dropped << dropped
}

impl Histogram {
    /// Adds one duration.
    pub fn record(&mut self, duration: SimDuration) {
        self.add(duration, 1);
        self.sum += u128::from(duration.0);
    }

    /// Adds all durations of another histogram.
    pub fn merge(&mut self, other: &Self) {
        other.buckets.iter().for_each(|(longest, count)| self.add(*longest, *count));
        self.sum += other.sum;
    }

    fn add(&mut self, duration: SimDuration, count: u64) {
        self.count += count;
        match self.buckets.binary_search_by_key(&floor(duration), |(longest, _)| floor(*longest)) {
            Ok(at) => self.buckets[at] = (self.buckets[at].0.max(duration), self.buckets[at].1 + count),
            Err(at) => self.buckets.insert(at, (duration, count)),
        }
    }

    /// The number of durations.
    pub fn count(&self) -> u64 {
        self.count
    }

    /// Their exact mean.
    pub fn mean(&self) -> Option<SimDuration> {
        self.sum.checked_div(self.count.into()).map(|mean| SimDuration(mean as u64))
    }

    /// The `rank`-th shortest duration, counted from 1, or one that occurred and is at most 0.8 % longer.
    pub fn at_rank(&self, rank: u64) -> Option<SimDuration> {
        self.cumulative().find(|(_, count)| *count >= rank).map(|(longest, _)| longest)
    }

    /// The steps of the distribution, ascending: a duration, and how many are at most that long.
    pub fn cumulative(&self) -> impl Iterator<Item = (SimDuration, u64)> {
        self.buckets.iter().scan(0, |sum, (longest, count)| {
            *sum += count;
            Some((*longest, *sum))
        })
    }

    /// How many durations are in buckets that reach above `limit`.
    pub fn count_above(&self, limit: SimDuration) -> u64 {
        self.buckets.iter().rev().take_while(|(longest, _)| *longest > limit).map(|(_, count)| count).sum()
    }
}

impl Footprint for Histogram {
    fn heap(&self, _: Option<&Self>) -> usize {
        self.buckets.heap(None)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::{prop, prop_assert, prop_assert_eq, proptest};

    use super::*;

    proptest! {
        #[test]
        fn every_rank_is_within_the_stated_error_however_the_durations_are_split(
            mut nanos in prop::collection::vec((0..40_u32, 0..4_096_u64), 1..200),
            split in 0..200_usize,
        ) {
            let mut nanos = Vec::from_iter(nanos.drain(..).map(|(shift, digits)| digits << shift));
            let [mut all, mut rest] = [Histogram::default(), Histogram::default()];
            for (index, nanos) in nanos.iter().enumerate() {
                if index < split { &mut all } else { &mut rest }.record(SimDuration(*nanos));
            }
            all.merge(&rest);
            nanos.sort_unstable();
            for (rank, exact) in (1..).zip(&nanos) {
                let found = all.at_rank(rank).unwrap().0;
                prop_assert!((*exact..=exact + exact / 128).contains(&found), "{found} for {exact}");
            }
            prop_assert_eq!(all.mean(), Some(SimDuration(nanos.iter().sum::<u64>() / nanos.len() as u64)));
            prop_assert_eq!(all.at_rank(nanos.len() as u64 + 1), None);
        }
    }
}
