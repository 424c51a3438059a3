//! Randomness keyed by identity: every draw is a function of (seed, stream, purpose, index).
//!
//! With a shared generator, one extra message would shift every later draw, so adding a wall would reshuffle
//! the whole run. Here the k-th message on a link keeps its delay no matter what happens to other messages.
//! Only the generator's `next_u64` is used; [`unit()`] and [`below()`] are implemented here and pinned by
//! test vectors, because a library's range sampling may change between releases.

use std::convert::Infallible;

use rand_xoshiro::SplitMix64;
use rand_xoshiro::rand_core::{Rng, SeedableRng, TryRng};

use crate::id::{Link, NodeId};

/// The entity that a draw belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stream {
    /// One directed link.
    Link(Link),
    /// One server or client.
    Node(NodeId),
    /// A profile of random faults, drawn before the run.
    Profile,
}

impl Stream {
    fn word(self) -> u64 {
        match self {
            Self::Link(link) => 1 << 40 | u64::from(link.from.raw()) << 16 | u64::from(link.to.raw()),
            Self::Node(id) => 2 << 40 | u64::from(id.raw()),
            Self::Profile => 3 << 40,
        }
    }
}

/// What a draw is used for. The numeric codes are frozen: changing one changes every run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// The delay of a message's n-th copy.
    Delay(u32),
    /// Whether the network loses the message.
    Loss,
    /// Whether the network duplicates the message.
    Duplicate,
    /// Whether the message is reordered, and its extra delay.
    Reorder,
    /// The duration of a disk sync.
    Disk,
    /// The arrival time of a workload's next operation.
    Arrival,
    /// Which operation a workload issues.
    Choice,
    /// A draw made by the protocol, which also assigns the number.
    Protocol(u8),
    /// A fault in a fault profile.
    Fault,
    /// The server that a roaming client contacts.
    Route,
    /// The extra delay that a message's kind adds to its n-th copy.
    Leg(u32),
    /// A server's service time for a message.
    Service,
    /// A client's backoff before a retry.
    Backoff,
    /// Whether a message is held up when delays are unbounded, and for how long.
    HeldUp,
}

impl Purpose {
    fn word(self) -> u64 {
        match self {
            Self::Delay(copy) => 1 << 32 | u64::from(copy),
            Self::Loss => 2 << 32,
            Self::Duplicate => 3 << 32,
            Self::Reorder => 4 << 32,
            Self::Disk => 5 << 32,
            Self::Arrival => 6 << 32,
            Self::Choice => 7 << 32,
            Self::Protocol(number) => 8 << 32 | u64::from(number),
            Self::Fault => 9 << 32,
            Self::Route => 10 << 32,
            Self::Leg(copy) => 11 << 32 | u64::from(copy),
            Self::Service => 12 << 32,
            Self::Backoff => 13 << 32,
            Self::HeldUp => 14 << 32,
        }
    }
}

/// SplitMix64's output function, used to fold one key word into the next.
const fn mix(mut word: u64) -> u64 {
    word = (word ^ (word >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    word = (word ^ (word >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    word ^ (word >> 31)
}

/// The generator for one draw; most draws take a single number from it.
#[derive(Clone, Debug)]
pub struct Draw(SplitMix64);

impl Draw {
    /// Creates the draw for this key. Equal keys give equal draws on every machine and in every version.
    #[inline(always)]
    pub fn keyed(seed: u64, stream: Stream, purpose: Purpose, index: u64) -> Self {
        // Mix each word before adding the next, so that two keys still diverge when their differences in two
        // words would cancel out.
        let mut key = mix(seed.wrapping_add(0x9e37_79b9_7f4a_7c15));
        key = mix(key ^ stream.word());
        key = mix(key ^ purpose.word());
        key = mix(key ^ index);
        Self(SplitMix64::seed_from_u64(key))
    }

    /// The next 64 random bits.
    pub fn next_u64(&mut self) -> u64 {
        self.0.next_u64()
    }

    /// A number in `0 .. n`; `n` must not be zero.
    pub fn below(&mut self, n: u64) -> u64 {
        below(self.next_u64(), n)
    }

    /// A position, chosen in proportion to these weights; `None` if all are zero.
    pub fn weighted(&mut self, weights: impl Iterator<Item = u64> + Clone) -> Option<usize> {
        let (point, mut sum) = (self.below(weights.clone().sum::<u64>().max(1)), 0);
        weights.into_iter().position(|weight| {
            sum += weight;
            point < sum
        })
    }

    /// A number in `low ..= high`.
    pub fn between(&mut self, low: u64, high: u64) -> u64 {
        low + self.below((high - low).saturating_add(1))
    }

    /// A number in the open interval (0, 1).
    pub fn unit(&mut self) -> f64 {
        unit(self.next_u64())
    }

    /// Returns `true` with a probability of `parts` per million.
    pub fn chance(&mut self, parts: u32) -> bool {
        self.below(1_000_000) < u64::from(parts)
    }
}

/// Lets searches and tests use the distributions of the `rand` crate. The kernel and the protocols use the
/// functions above, whose values are pinned.
impl TryRng for Draw {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        self.0.try_next_u32()
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        self.0.try_next_u64()
    }

    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), Infallible> {
        self.0.try_fill_bytes(bytes)
    }
}

/// Maps 64 random bits to `0 .. n` by multiplying and keeping the high word.
pub fn below(bits: u64, n: u64) -> u64 {
    assert!(n > 0, "the upper bound must be above zero");
    ((u128::from(bits) * u128::from(n)) >> 64) as u64
}

/// Maps 64 random bits to (0, 1) using 52 bits plus a half step, so that both endpoints are excluded.
pub fn unit(bits: u64) -> f64 {
    ((bits >> 12) as f64 + 0.5) * (1.0 / (1u64 << 52) as f64)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn first(seed: u64, stream: Stream, purpose: Purpose, index: u64) -> u64 {
        Draw::keyed(seed, stream, purpose, index).next_u64()
    }

    fn link(from: u16, to: u16) -> Stream {
        Stream::Link(Link::new(NodeId::server(from), NodeId::server(to)))
    }

    #[test]
    fn one_key_one_draw() {
        let again = first(7, link(0, 1), Purpose::Loss, 3);
        assert_eq!(first(7, link(0, 1), Purpose::Loss, 3), again);
        let others = [
            first(8, link(0, 1), Purpose::Loss, 3),
            first(7, link(1, 0), Purpose::Loss, 3),
            first(7, link(0, 1), Purpose::Duplicate, 3),
            first(7, link(0, 1), Purpose::Loss, 4),
            first(7, Stream::Node(NodeId::server(1)), Purpose::Loss, 3),
        ];
        assert!(others.iter().all(|&other| other != again));
    }

    /// Changing these numbers changes every run that has ever been shared.
    #[test]
    fn the_draws_are_frozen() {
        let client = Stream::Node(NodeId::client(2));
        assert_eq!(first(0, link(0, 1), Purpose::Delay(0), 0), 0xf484_fe73_e755_00a8);
        assert_eq!(first(7, client, Purpose::Protocol(3), 12), 0xe713_8e98_0231_a8ad);
        assert_eq!((below(1 << 63, 1_000), below(u64::MAX, 6)), (500, 5));
        assert_eq!((unit(1 << 63) * 1e6) as u64, 500_000);
        let mut draw = Draw::keyed(7, client, Purpose::Disk, 0);
        assert_eq!([draw.between(10, 20), draw.between(0, u64::MAX)], [10, 369_410_748_496_504_496]);
    }

    #[test]
    fn the_ends_of_the_unit_interval_are_never_reached() {
        assert!(unit(0) > 0.0);
        assert!(unit(u64::MAX) < 1.0);
    }

    /// Neighbouring keys must look unrelated: each output bit flips half the time when the index, the seed or
    /// the link changes by one, and the values fill 64 buckets evenly.
    #[test]
    fn neighbouring_keys_look_unrelated() {
        let keys: [fn(u64) -> u64; 3] = [
            |k| first(7, link(0, 1), Purpose::Delay(0), k),
            |k| first(k, link(0, 1), Purpose::Delay(0), 0),
            |k| first(7, link(k as u16 % 90, (k / 90) as u16), Purpose::Delay(0), 0),
        ];
        let rounds = 8_000u64;
        for key in keys {
            let mut flips = [0u64; 64];
            let mut cells = [0u64; 64];
            for k in 0..rounds {
                let changed = key(k) ^ key(k + 1);
                for (bit, count) in flips.iter_mut().enumerate() {
                    *count += changed >> bit & 1;
                }
                cells[below(key(k), 64) as usize] += 1;
            }
            // Five standard deviations for a fair coin, and chi-square with 63 degrees of freedom at 1 in 10^6.
            let tolerance = 5.0 * (rounds as f64 / 4.0).sqrt();
            assert!(flips.iter().all(|&n| (n as f64 - rounds as f64 / 2.0).abs() < tolerance));
            let expected = rounds as f64 / 64.0;
            let chi_square: f64 =
                cells.iter().map(|&n| (n as f64 - expected) * (n as f64 - expected) / expected).sum();
            assert!(chi_square < 130.0, "chi-square {chi_square}");
        }
    }
}
