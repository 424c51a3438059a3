//! Controls how many seeds a test tries. One environment variable scales every loop over seeds or random cases.
//!
//! Each loop states its full count. `NETSPLIT_SEEDS` is the number of seeds tried by a loop with a full count
//! of 1,000, and all other loops scale in proportion: 100 by default, 1000 in the long tier, 100000 for an
//! overnight search.
#![warn(missing_docs)]

const FULL: u64 = 1_000;
const DEFAULT: u64 = 100;

/// The number of seeds for a loop with this full count; at least one.
pub fn scaled(full: u64) -> u64 {
    scale(full, setting())
}

/// Like `scaled`, but a quarter of that unless loops run in full. For the longest searches.
pub fn few(full: u64) -> u64 {
    scaled(if is_full() { full } else { full.div_ceil(4) })
}

/// Like `scaled`, but never less than `count`. For loops that are cheap, or whose seeds have found a bug.
pub fn at_least(count: u64) -> u64 {
    scaled(count).max(count)
}

/// [`at_least`], as a proptest case count.
pub fn cases(count: u32) -> u32 {
    u32::try_from(at_least(count.into())).unwrap_or(u32::MAX)
}

/// All cases if loops run in full, otherwise every fourth. For slow tests over many moments or views.
pub fn sample<T>(cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    quarter(0, cases)
}

/// Like [`sample`], from the case at this position on. Four tests that take turns cover all cases together.
pub fn quarter<T>(turn: usize, cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    let step = if is_full() { 1 } else { 4 };
    cases.into_iter().skip(turn % step).step_by(step)
}

/// Whether loops run in full, in which case a test must not skip anything.
pub fn is_full() -> bool {
    setting() >= FULL
}

fn scale(full: u64, setting: u64) -> u64 {
    full.saturating_mul(setting).div_ceil(FULL)
}

fn setting() -> u64 {
    #[cfg(not(target_arch = "wasm32"))]
    let given = std::env::var("NETSPLIT_SEEDS").ok();
    // A browser has no environment variables, so the value is read at compile time.
    #[cfg(target_arch = "wasm32")]
    let given = option_env!("NETSPLIT_SEEDS").map(str::to_owned);
    parse(given.as_deref())
}

fn parse(given: Option<&str>) -> u64 {
    let Some(given) = given else { return DEFAULT };
    let number = given.parse().ok().filter(|number| *number >= DEFAULT);
    // With fewer, tests that wait for a rare event would fail without a bug.
    number.unwrap_or_else(|| {
        panic!("NETSPLIT_SEEDS is `{given}`; it must be a whole number of at least {DEFAULT}")
    })
}

#[cfg(test)]
mod tests {
    use super::{parse, scale};

    #[test]
    fn counts_follow_the_setting_in_proportion_and_are_rounded_up() {
        assert_eq!([1_000, 100_000, 6].map(|full| scale(full, parse(None))), [100, 10_000, 1]);
        assert_eq!([1_000, 20].map(|full| scale(full, parse(Some("1000")))), [1_000, 20]);
        assert_eq!(scale(1_000, parse(Some("100000"))), 100_000);
    }

    #[test]
    #[should_panic = "NETSPLIT_SEEDS is `0`"]
    fn a_setting_that_would_test_nothing_is_refused() {
        parse(Some("0"));
    }
}
