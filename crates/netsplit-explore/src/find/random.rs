//! The distributions that a search draws from. They use integers only, so that every machine draws the same.

use netsplit_sim::random::{Draw, Purpose, Stream};
use netsplit_sim::time::SimDuration;

pub(super) trait Choose {
    /// True once in `n` times.
    fn one_in(&mut self, n: u64) -> bool;
    /// One of the items; `None` if there are none.
    fn any<T: Clone>(&mut self, items: &[T]) -> Option<T>;
    /// One of a fixed list.
    fn pick<T: Copy, const N: usize>(&mut self, items: [T; N]) -> T;
    /// A duration in this range, with every order of magnitude equally likely.
    fn log_uniform(&mut self, least: SimDuration, most: SimDuration) -> SimDuration;
}

impl Choose for Draw {
    fn one_in(&mut self, n: u64) -> bool {
        self.below(n) == 0
    }

    fn any<T: Clone>(&mut self, items: &[T]) -> Option<T> {
        items.get(self.below(items.len().max(1) as u64) as usize).cloned()
    }

    fn pick<T: Copy, const N: usize>(&mut self, items: [T; N]) -> T {
        items[self.below(N as u64) as usize]
    }

    fn log_uniform(&mut self, least: SimDuration, most: SimDuration) -> SimDuration {
        let (least, most) = (least.0.max(1), most.0.max(least.0).max(1));
        let from = least << self.below(u64::from((most / least).ilog2().max(1)));
        SimDuration(self.between(from, if from * 4 > most { most } else { from * 2 }))
    }
}

/// An independent stream of random numbers for each pair of keys.
pub(super) fn keyed(seed: u64, key: u64) -> Draw {
    Draw::keyed(seed, Stream::Profile, Purpose::Fault, key)
}
