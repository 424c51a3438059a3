//! Loops over seeds that use all cores.

use rayon::iter::{IntoParallelIterator, ParallelIterator};

/// Returns the result of `trial` for each seed, in seed order.
pub fn on_all_cores<T: Send>(
    seeds: impl IntoIterator<Item = u64>,
    trial: impl Fn(u64) -> T + Sync,
) -> Vec<T> {
    Vec::from_iter(seeds).into_par_iter().map(&trial).collect()
}
