//! The three longest of a stream's last 200 ordinary waits. Every keyframe has a copy, so a wait is dropped as soon as
//! three later ones are as long. That leaves about fifteen.

use crate::time::SimDuration;

const WINDOW: u8 = 200;
const LONGEST: u8 = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Candidate {
    length: SimDuration,
    /// The numbers of later waits, and of those that are at least as long.
    later: u8,
    longer: u8,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LongestWaits {
    /// Longest first.
    candidates: Vec<Candidate>,
    /// The number of all waits that were added.
    pub(super) count: u64,
}

impl LongestWaits {
    pub(super) fn add(&mut self, length: SimDuration) {
        self.count += 1;
        self.candidates.retain_mut(|earlier| {
            earlier.later += 1;
            earlier.longer += u8::from(length >= earlier.length);
            earlier.later < WINDOW && earlier.longer < LONGEST
        });
        let place = self.candidates.partition_point(|other| other.length > length);
        self.candidates.insert(place, Candidate { length, later: 0, longer: 0 });
    }

    /// A multiple of their mean. A percentile would miss a long tail, and one hiccup would set the maximum.
    pub(super) fn mean_times(&self, factor: u64) -> u64 {
        let sum: u64 = self.candidates.iter().take(LONGEST.into()).map(|it| it.length.0).sum();
        factor * sum / self.count.clamp(1, LONGEST.into())
    }

    pub(super) fn bytes(&self) -> usize {
        self.candidates.capacity() * size_of::<Candidate>()
    }
}
