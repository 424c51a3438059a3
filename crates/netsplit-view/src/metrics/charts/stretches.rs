//! How long the stretches of a chart are: short enough to show a fault, and long enough that a low rate is not
//! mere noise.

use netsplit_scenarios::measure::{Measurements, Sample, Selection, series};
use netsplit_sim::run::Run;

/// The fewest requests in an average stretch. A Poisson count of 20 varies by 22 %.
const REQUESTS: u64 = 20;
/// The bounds for the number of stretches. Their length is a power of two, so there may be only half as many.
const FEWEST: u64 = 16;
const MOST: u64 = 160;

/// The known part of a run, in stretches.
pub(super) fn known(run: &dyn Run) -> Vec<Sample> {
    joined(series(run, &Selection::default(), MOST as usize))
}

/// The part up to the cursor.
pub(super) fn past(run: &dyn Run) -> Vec<Sample> {
    joined(Measurements::of(run).series(&Selection::default(), MOST as usize))
}

fn joined(short: Vec<Sample>) -> Vec<Sample> {
    let requests: u64 = short.iter().map(|sample| sample.summary.asked()).sum();
    let wanted = (requests / REQUESTS).clamp(FEWEST, MOST) as usize;
    let each = short.len().div_ceil(wanted).next_power_of_two();
    let mut samples: Vec<Sample> = Vec::new();
    for (index, sample) in short.into_iter().enumerate() {
        match samples.last_mut() {
            Some(last) if !index.is_multiple_of(each) => last.summary.merge(&sample.summary),
            _ => samples.push(sample),
        }
    }
    // The rate in a short remainder would jump about while the run plays.
    if let [.., before, last] = &mut samples[..]
        && 2 * last.summary.span.0 < before.summary.span.0
    {
        before.summary.merge(&last.summary);
        samples.pop();
    }
    samples
}
