//! An axis for numbers of any unit: linear, or logarithmic if they span decades.

use netsplit_scenarios::measure::Unit;

use super::words::exact;
use crate::timeline::Tick;

/// Values that differ by this factor get a logarithmic axis.
const DECADES: f64 = 99.9;

#[derive(Clone, Copy, Debug)]
pub(super) struct Axis {
    pub(super) from: f64,
    pub(super) to: f64,
    /// The distance between ticks; `None` on a logarithmic axis.
    step: Option<f64>,
    unit: Unit,
}

impl Axis {
    /// An axis with round ends that covers the finite values. A linear one begins at zero.
    pub(super) fn over(values: impl Iterator<Item = f64>, unit: Unit) -> Self {
        let finite = values.filter(|value| value.is_finite());
        let (low, high) =
            finite.fold((f64::INFINITY, 0.0_f64), |(low, high), value| (low.min(value), high.max(value)));
        if low > 0.0 && high / low >= DECADES {
            let (from, to) = (decade(low), 1.0 / decade(1.0 / high));
            return Self { from, to, step: None, unit };
        }
        let high = if high > 0.0 { high } else { 1.0 };
        // The tolerance keeps a rounding error from adding a step.
        let (fourth, power) = (high / 4.0 * (1.0 - 1e-9), decade(high / 4.0));
        let step = [1.0, 2.0, 2.5, 5.0].into_iter().map(|factor| factor * power).find(|step| *step >= fourth);
        let step = step.unwrap_or(10.0 * power);
        Self { from: 0.0, to: (high / step - 1e-9).ceil() * step, step: Some(step), unit }
    }

    /// The same axis, ending at this value.
    pub(super) fn until(self, to: f64) -> Self {
        if to > self.from { Self { to, ..self } } else { self }
    }

    /// The position of a value, in per-mille.
    pub(super) fn place(self, value: f64) -> f64 {
        let share = match self.step {
            Some(_) => value / self.to,
            None => (value / self.from).ln() / (self.to / self.from).ln(),
        };
        1_000.0 * share.clamp(0.0, 1.0)
    }

    pub(super) fn ticks(self) -> Vec<Tick> {
        let nth = |n: i32| self.step.map_or(self.from * 10_f64.powi(n), |step| f64::from(n) * step);
        let values = (0..20).map(nth).take_while(|value| *value <= self.to * (1.0 + 1e-9));
        // A tick at 1 s must not be labelled 1,000 ms because of a rounding error.
        values
            .map(|value| Tick { x: self.place(value), label: exact(value * (1.0 + 1e-12), self.unit) })
            .collect()
    }
}

/// The largest power of ten that does not exceed a positive value.
fn decade(value: f64) -> f64 {
    10_f64.powi((value.log10() + 1e-9).floor() as i32)
}
