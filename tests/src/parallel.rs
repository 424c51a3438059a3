//! Loops over seeds that use all cores.

use rayon::iter::{IntoParallelIterator, ParallelIterator};

/// What `trial` returns for each seed, in the order of the seeds.
pub fn on_all_cores<T: Send>(
    seeds: impl IntoIterator<Item = u64>,
    trial: impl Fn(u64) -> T + Sync,
) -> Vec<T> {
    Vec::from_iter(seeds).into_par_iter().map(&trial).collect()
}
