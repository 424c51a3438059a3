//! The vertical axis of a chart: linear for rates, logarithmic for latencies.

use netsplit_scenarios::measure::Sample;
use netsplit_sim::time::SimDuration;

use super::quantity::Quantity;
use crate::metrics::per_second;
use crate::metrics::scale::DurationScale;
use crate::timeline::Tick;

/// Labels closer than this would touch in the lowest chart.
const NEAR: f64 = 290.0;

/// Maps values to heights.
#[derive(Clone, Copy, Debug)]
pub(super) enum ValueScale {
    /// From zero to this rate.
    Rate(f64),
    /// `None` if no request was answered.
    Latency(Option<DurationScale>),
}

impl ValueScale {
    /// A round scale that covers these quantities, which are all rates or all latencies.
    pub(super) fn over(quantities: &[Quantity], samples: &[&Sample]) -> Self {
        let values = samples.iter().flat_map(|sample| quantities.iter().filter_map(move |it| it.of(sample)));
        if quantities.iter().any(|quantity| quantity.is_latency()) {
            Self::Latency(DurationScale::over(values.map(|nanos| SimDuration(nanos as u64))))
        } else {
            Self::Rate(round_up(values.fold(0.0, f64::max)))
        }
    }

    pub(super) fn height(self, value: f64) -> f64 {
        match self {
            Self::Rate(top) => 1_000.0 * value / top,
            Self::Latency(scale) => scale.map_or(0.0, |scale| scale.x(SimDuration(value as u64))),
        }
    }

    /// The labelled values, from the bottom up.
    pub(super) fn levels(self) -> Vec<Tick> {
        match self {
            Self::Rate(top) => vec![
                Tick { x: 0.0, label: "0".to_owned() },
                Tick { x: 500.0, label: per_second(top / 2.0) },
                Tick { x: 1_000.0, label: per_second(top) },
            ],
            Self::Latency(scale) => {
                let mut ticks = scale.map(DurationScale::ticks).unwrap_or_default();
                ticks.dedup_by(|tick, below| tick.x - below.x < NEAR);
                ticks
            }
        }
    }
}

/// The next number that is round, has a round half, and is at least one.
fn round_up(rate: f64) -> f64 {
    let least = (rate.ceil() as u64).max(1);
    let power = 10_u64.pow(least.ilog10());
    let tops = [1, 2, 3, 4, 6, 8, 10].map(|factor| factor * power);
    tops.into_iter().find(|top| *top >= least).unwrap_or(least) as f64
}

#[cfg(test)]
mod tests {
    use super::round_up;

    #[test]
    fn the_top_is_round_and_close_above_the_highest_rate() {
        assert_eq!([0.0, 0.3, 7.2, 30.0, 5_050.0].map(round_up), [1.0, 1.0, 8.0, 30.0, 6_000.0]);
    }
}
