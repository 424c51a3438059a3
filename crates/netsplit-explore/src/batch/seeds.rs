//! Seed ranges such as `0..100000`, and their division into shards.

use std::ops::Range;
use std::str::FromStr;

use thiserror::Error;

/// The maximum number of seeds in a sweep.
const MOST: u64 = 1_000_000_000;
/// The seeds that a verdict must hold for, unless the user names others.
const USUAL: Range<u64> = 0..20;

/// An ordered sequence of seeds. The default is those that a verdict must hold for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Seeds {
    /// A seed that comes before the others, whether or not the range has it.
    lead: Option<u64>,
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

impl Default for Seeds {
    fn default() -> Self {
        Self { lead: None, range: USUAL, shard: Shard::WHOLE }
    }
}

impl Seeds {
    /// All seeds in a range.
    pub fn new(range: Range<u64>) -> Result<Self, BadSeeds> {
        let count = range.end.saturating_sub(range.start);
        match (1..=MOST).contains(&count) {
            true => Ok(Self { lead: None, range, shard: Shard::WHOLE }),
            false => Err(BadSeeds::Count(count)),
        }
    }

    /// The usual seeds, after that of a scenario. Its author may have chosen it to show a problem.
    pub fn usual(own: u64) -> Self {
        Self { lead: Some(own), ..Self::default() }
    }

    /// One seed.
    pub fn only(seed: u64) -> Self {
        Self { lead: Some(seed), range: 0..0, shard: Shard::WHOLE }
    }

    /// Restricts the seeds to one shard.
    pub fn of_shard(self, shard: Shard) -> Self {
        Self { shard, ..self }
    }

    /// The number of seeds.
    pub fn count(&self) -> u64 {
        let is_extra = self.lead.is_some_and(|lead| !self.range.contains(&lead));
        self.shard.share_of(self.range.end - self.range.start + u64::from(is_extra))
    }

    /// The n-th seed.
    pub fn nth(&self, n: u64) -> Option<u64> {
        let position = self.shard.nth(n).filter(|_| n < self.count())?;
        Some(match self.lead {
            None => self.range.start + position,
            Some(lead) if position == 0 => lead,
            Some(lead) => {
                let seed = self.range.start + position - 1;
                seed + u64::from((self.range.start..=seed).contains(&lead))
            }
        })
    }

    /// The seeds from the n-th on.
    pub(crate) fn starting_at(&self, n: u64) -> impl Iterator<Item = u64> {
        (n..).map_while(|n| self.nth(n))
    }

    /// Only the first seed, for an answer that cannot wait for all.
    pub fn first_only(&self) -> Self {
        self.nth(0).map_or_else(|| self.clone(), Self::only)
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

#[cfg(test)]
mod tests {
    use super::Seeds;

    #[test]
    fn the_usual_seeds_begin_with_that_of_the_scenario_and_have_each_once() {
        for own in [0, 1, 19, 20, u64::MAX] {
            let expected = [own].into_iter().chain((0..20).filter(|seed| *seed != own));
            assert_eq!(Vec::from_iter(Seeds::usual(own).starting_at(0)), Vec::from_iter(expected));
            assert_eq!(Vec::from_iter(Seeds::only(own).starting_at(0)), [own]);
        }
    }
}
