//! Seed ranges such as `0..100000`, and their division into shards.

use std::ops::Range;
use std::str::FromStr;

use thiserror::Error;

/// The maximum number of seeds in a sweep.
const MOST: u64 = 1_000_000_000;

/// An ordered sequence of seeds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Seeds {
    range: Range<u64>,
    shard: Shard,
}

/// One of several equal parts: every `of`-th seed, so that all shards take about the same time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shard {
    index: u64,
    of: u64,
}

/// An invalid seed range or shard.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum BadSeeds {
    /// Not a valid range.
    #[error("seeds must be a range such as 0..1000 (end excluded) or a single seed such as 17")]
    NotARange,
    /// The range is empty or too large.
    #[error("a sweep needs 1 to {MOST} seeds, but this range has {0}")]
    Count(u64),
    /// Not a valid shard.
    #[error("a shard index must be less than the number of shards, such as 0/8, 1/8 … 7/8")]
    NotAShard,
}

impl Shard {
    /// The shard that contains all seeds.
    pub const WHOLE: Self = Self { index: 0, of: 1 };

    /// The n-th of the numbers 0, 1, 2 … that belong to this shard.
    pub(crate) fn nth(self, n: u64) -> Option<u64> {
        n.checked_mul(self.of)?.checked_add(self.index)
    }

    /// How many of the numbers below `count` belong to this shard.
    pub(crate) fn share_of(self, count: u64) -> u64 {
        count.saturating_sub(self.index).div_ceil(self.of)
    }
}

impl Seeds {
    /// All seeds in a range.
    pub fn new(range: Range<u64>) -> Result<Self, BadSeeds> {
        let count = range.end.saturating_sub(range.start);
        match (1..=MOST).contains(&count) {
            true => Ok(Self { range, shard: Shard::WHOLE }),
            false => Err(BadSeeds::Count(count)),
        }
    }

    /// One seed. A range cannot hold the largest, for which the one before it stands.
    pub(crate) fn only(seed: u64) -> Self {
        let end = seed.saturating_add(1);
        Self { range: end - 1..end, shard: Shard::WHOLE }
    }

    /// Restricts the seeds to one shard.
    pub fn of_shard(self, shard: Shard) -> Self {
        Self { shard, ..self }
    }

    /// The number of seeds.
    pub fn count(&self) -> u64 {
        self.shard.share_of(self.range.end - self.range.start)
    }

    /// The n-th seed.
    pub fn nth(&self, n: u64) -> Option<u64> {
        (n < self.count()).then(|| self.range.start + self.shard.index + n * self.shard.of)
    }
}

impl FromStr for Seeds {
    type Err = BadSeeds;

    fn from_str(text: &str) -> Result<Self, BadSeeds> {
        let number = |text: &str| text.trim().parse::<u64>().map_err(|_| BadSeeds::NotARange);
        match text.split_once("..") {
            Some((first, end)) => Self::new(number(first)?..number(end)?),
            None => {
                let seed = number(text)?;
                Self::new(seed..seed.checked_add(1).ok_or(BadSeeds::NotARange)?)
            }
        }
    }
}

impl FromStr for Shard {
    type Err = BadSeeds;

    fn from_str(text: &str) -> Result<Self, BadSeeds> {
        let parts =
            text.split_once('/').and_then(|(index, of)| Some((index.parse().ok()?, of.parse().ok()?)));
        match parts {
            Some((index, of)) if index < of => Ok(Self { index, of }),
            _ => Err(BadSeeds::NotAShard),
        }
    }
}
