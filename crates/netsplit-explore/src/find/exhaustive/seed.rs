//! Finds a seed with which a run makes the draws of a schedule, so that the failure is an ordinary run.

use netsplit_sim::id::NodeId;
use netsplit_sim::limits;
use netsplit_sim::random::{Draw, Purpose, Stream};
use netsplit_sim::transitions::Draws;

/// The most seeds that a match may be expected to take. Trying one takes some nanoseconds.
const MOST_EXPECTED: u64 = 1 << 22;
/// A search that gives up after this many times the expected number misses a match once in 20,000 cases.
const PATIENCE: u64 = 10;
/// About as long as a step of a script takes.
const SEEDS_PER_STEP: u64 = 2_000;

pub(super) struct SeedSearch {
    /// Each handler call. Only the draws that matter have to match.
    calls: Vec<(NodeId, Draws)>,
    first: u64,
    tried: u64,
    limit: u64,
    /// Whether the draws were too unlikely together, so that some are left to chance.
    pub(super) is_partial: bool,
}

impl SeedSearch {
    /// Starts at the seed of the search, which often fits.
    pub(super) fn new(mut calls: Vec<(NodeId, Draws)>, first: u64) -> Self {
        let (mut is_partial, is_own) = (false, fits(&calls, first));
        loop {
            let draws = calls.iter_mut().flat_map(|(_, draws)| &mut draws.values).filter(|it| it.matters);
            let mut draws = Vec::from_iter(draws);
            let expected = draws.iter().fold(1_u64, |product, it| product.saturating_mul(it.span));
            // A large draw is most likely a name or a duration, whose exact value the failure does not need.
            match draws.iter_mut().max_by_key(|it| it.span).filter(|_| expected > MOST_EXPECTED && !is_own) {
                Some(largest) => (largest.matters, is_partial) = (false, true),
                None => {
                    return Self {
                        calls,
                        first,
                        tried: 0,
                        limit: expected.saturating_mul(PATIENCE),
                        is_partial,
                    };
                }
            }
        }
    }

    /// Works for about as long as this many steps take. Returns the seed once it is known.
    pub(super) fn advance(&mut self, steps: u32) -> Option<u64> {
        for _ in 0..u64::from(steps) * SEEDS_PER_STEP {
            let seed = (self.first + self.tried) % limits::NUMBER;
            if self.tried == self.limit || fits(&self.calls, seed) {
                return Some(seed);
            }
            self.tried += 1;
        }
        None
    }
}

fn fits(calls: &[(NodeId, Draws)], seed: u64) -> bool {
    calls.iter().filter(|(_, draws)| !draws.values.is_empty()).all(|(server, Draws { index, values })| {
        let mut draw = Draw::keyed(seed, Stream::Node(*server), Purpose::Protocol(0), *index);
        values.iter().all(|it| draw.below(it.span) == it.value || !it.matters)
    })
}
