//! Controls how many seeds a test tries. One environment variable scales every loop over seeds or random cases.
//!
//! Each loop states its full count. `NETSPLIT_SEEDS` is the number of seeds tried by a loop with a full count
//! of 1,000, and all other loops scale in proportion: 100 by default, 1000 in the long tier, 100000 for an
//! overnight search.
//!
//! Below the full count, some tests try only a sample of their cases. The sample changes with each release, so that no
//! case is always skipped, and not with an edit, which could hide a failure. `NETSPLIT_SAMPLE` chooses another one.
#![warn(missing_docs)]

const FULL: u64 = 1_000;
const DEFAULT: u64 = 100;

/// The number of the default sample. It is that of the files in `tests/released/`, to which each release adds.
pub const SAMPLE: u32 = 12;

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

/// Every case with every variant if loops run in full. Otherwise the variants take turns, so that each case and each
/// variant is still tried at least once. For checks that are too slow for all combinations.
pub fn combinations<C: Clone, V: Clone>(cases: impl IntoIterator<Item = C>, variants: &[V]) -> Vec<(C, V)> {
    combine(&Vec::from_iter(cases), variants, inner_sample())
}

/// All moments of one run if loops run in full, otherwise every fourth and the last, which span the same time.
pub fn spread<T>(moments: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut moments = Vec::from_iter(moments);
    let last = moments.pop();
    thin_out(moments, 4, inner_sample()).chain(last).collect()
}

/// All cases if loops run in full, otherwise one in so many, and at least one. For cases that are much alike.
pub fn one_in<T>(step: usize, cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    thin_out(Vec::from_iter(cases), step, sample())
}

/// Whether loops run in full, in which case a test must not skip anything.
pub fn is_full() -> bool {
    setting() >= FULL
}

fn combine<C: Clone, V: Clone>(cases: &[C], variants: &[V], sample: Option<usize>) -> Vec<(C, V)> {
    let pair = |(case, variant): (&C, &V)| (case.clone(), variant.clone());
    let Some(sample) = sample else {
        return cases.iter().flat_map(|case| std::iter::repeat(case).zip(variants)).map(pair).collect();
    };
    let turns = variants.iter().cycle().skip(sample % variants.len());
    cases.iter().cycle().zip(turns).take(cases.len().max(variants.len())).map(pair).collect()
}

fn thin_out<T>(all: Vec<T>, step: usize, sample: Option<usize>) -> impl Iterator<Item = T> {
    let (first, step) = sample.map_or((0, 1), |sample| (sample % step.min(all.len()).max(1), step));
    all.into_iter().skip(first).step_by(step)
}

fn scale(full: u64, setting: u64) -> u64 {
    full.saturating_mul(setting).div_ceil(FULL)
}

/// The value of an environment variable. A browser has none, so there it is read at compile time.
macro_rules! variable {
    ($name:literal) => {{
        #[cfg(not(target_arch = "wasm32"))]
        let given = std::env::var($name).ok();
        #[cfg(target_arch = "wasm32")]
        let given = option_env!($name).map(str::to_owned);
        given
    }};
}

fn setting() -> u64 {
    parse(variable!("NETSPLIT_SEEDS").as_deref())
}

/// The number that chooses the samples, unless loops run in full.
fn sample() -> Option<usize> {
    let parse = |given: String| {
        given
            .parse()
            .unwrap_or_else(|_| panic!("NETSPLIT_SAMPLE is `{given}`; it must be a whole number below 2^32"))
    };
    (!is_full()).then(|| variable!("NETSPLIT_SAMPLE").map_or(SAMPLE, parse) as usize)
}

/// The number for a sample within a sample. With the same number, each case would always get the same part.
fn inner_sample() -> Option<usize> {
    sample().map(|number| number + number / 4)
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
    use super::{combine, parse, scale, thin_out};

    #[test]
    fn a_sample_of_combinations_has_every_case_and_every_variant() {
        assert_eq!(combine(&[1, 2, 3], &['a', 'b'], Some(0)), [(1, 'a'), (2, 'b'), (3, 'a')]);
        assert_eq!(combine(&[1, 2, 3], &['a', 'b'], Some(7)), [(1, 'b'), (2, 'a'), (3, 'b')]);
        assert_eq!(combine(&[1], &['a', 'b'], Some(0)), [(1, 'a'), (1, 'b')]);
        assert_eq!(combine(&[1, 2], &['a', 'b'], None), [(1, 'a'), (1, 'b'), (2, 'a'), (2, 'b')]);
    }

    #[test]
    fn no_sample_is_empty_and_consecutive_samples_have_every_case() {
        for count in 1..10 {
            let cases = Vec::from_iter(0..count);
            let samples = [40, 41, 42, 43].map(|it| Vec::from_iter(thin_out(cases.clone(), 4, Some(it))));
            assert!(samples.iter().all(|sample| (1..=3).contains(&sample.len())), "{samples:?}");
            assert!(cases.iter().all(|case| samples.concat().contains(case)), "{samples:?}");
            assert_eq!(Vec::from_iter(thin_out(cases.clone(), 4, None)), cases);
        }
    }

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
