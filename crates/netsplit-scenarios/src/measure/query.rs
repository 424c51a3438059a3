//! What to measure in a run, and the result. Both are data, so that a web worker can do the measuring.

use netsplit_sim::time::SimTime;
use serde::{Deserialize, Serialize};

use super::{Measure, Measurements, Outage, Period, Recovery, Selection, Summary};

/// Some requests of a run, and what to find out about them besides their [`Summary`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Query {
    /// Whose requests.
    pub selection: Selection,
    /// From when. Seeds can differ in their number of faults, so a fault that a run lacks stands for its last.
    pub period: Period,
    /// The measures whose value is wanted for each run.
    pub measures: Vec<Measure>,
    /// Whether their outage and recovery are wanted in full.
    pub with_disruption: bool,
    /// The first and the last moment that measures of servers cover; `None` for the whole run. Whoever makes the run
    /// must stop at both, for [`Measurements::with_earlier_loads`].
    pub window: Option<[SimTime; 2]>,
}

impl Query {
    /// These measures of all requests of the whole run.
    pub fn whole(measures: &[Measure]) -> Self {
        Self {
            selection: Selection::default(),
            period: Period::Whole,
            measures: measures.to_vec(),
            with_disruption: false,
            window: None,
        }
    }

    /// Measures servers only while a fault lasts. Its end is left out, since a restart erases a server's figures.
    #[must_use]
    pub fn with_servers_during(self, from: SimTime, to: SimTime) -> Self {
        let is_needed = self.measures.iter().any(|measure| measure.is_of_servers());
        Self { window: is_needed.then_some([from, SimTime(to.0.saturating_sub(1)).max(from)]), ..self }
    }
}

/// One run's answer to a [`Query`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reading {
    /// What became of the requests.
    pub summary: Summary,
    /// One for each measure of the query.
    pub values: Vec<Value>,
    /// The longest outage, and the recovery.
    pub disruption: Option<(Option<Outage>, Recovery)>,
    /// With that: by when the last request of the whole run that failed had arrived.
    pub failures_until: Option<SimTime>,
    /// When the load stopped at the protocol's limit, if it did.
    pub load_stopped: Option<SimTime>,
    /// Whether the period has a fault that no request has met.
    pub has_untested_fault: bool,
    /// Whether that fault is not over.
    pub ends_with_untested_fault: bool,
    /// Whether it has a passing fault that began before the load.
    pub has_fault_before_load: bool,
    /// The least and the most nanoseconds that the longest outage can have lasted, if that measure is wanted.
    pub outage_bounds: Option<[u64; 2]>,
}

/// The values of a measure in one run. They are kept as bits, because JSON has no infinity.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Value([Option<u64>; 3]);

impl Value {
    /// `None` stands for nothing to measure.
    pub fn new(plain: Option<f64>, strict: Option<f64>) -> Self {
        Self::of([plain, strict, strict])
    }

    fn of(values: [Option<f64>; 3]) -> Self {
        Self(values.map(|value| value.map(f64::to_bits)))
    }

    /// See [`Measurements::value`].
    pub fn plain(self) -> Option<f64> {
        self.0[0].map(f64::from_bits)
    }

    /// See [`Measurements::strict_value`].
    pub fn strict(self) -> Option<f64> {
        self.0[1].map(f64::from_bits)
    }

    /// The strict value if the stalled requests time out.
    pub fn at_worst(self) -> Option<f64> {
        self.0[2].map(f64::from_bits)
    }
}

impl Measurements {
    /// Answers a query. A run without faults has nothing before, during or after one.
    pub fn read(&self, query: &Query) -> Reading {
        let (selection, last) = (&query.selection, self.faults.len().checked_sub(1));
        let load_stopped = self.load_stopped();
        let period = match (query.period, last) {
            (Period::Whole | Period::Between(..), _) => query.period,
            (Period::Before(fault), Some(last)) => Period::Before(fault.min(last)),
            (Period::During(fault), Some(last)) => Period::During(fault.min(last)),
            (Period::After(fault), Some(last)) => Period::After(fault.min(last)),
            (_, None) => {
                let values = vec![Value::default(); query.measures.len()];
                return Reading { values, load_stopped, ..Reading::default() };
            }
        };
        let summary = self.summary(selection, period);
        let loads_at = |time| self.earlier_loads.iter().find(|(at, _)| *at == time).map(|(_, loads)| loads);
        let loads = query.window.map(|[from, to]| Some(loads_at(to)?.since(loads_at(from)?)));
        let value = |&measure: &Measure| {
            if let Some(loads) = loads.as_ref().filter(|_| measure.is_of_servers()) {
                let value = loads.as_ref().and_then(|loads| measure.of_servers(loads, selection));
                return Value::new(value, value);
            }
            if measure.is_of_summary() {
                let at_worst = measure.strict_of_summary(&summary.at_worst());
                return Value::of([
                    measure.of_summary(&summary),
                    measure.strict_of_summary(&summary),
                    at_worst,
                ]);
            }
            let strict = self.strict_value(measure, selection, period);
            let may_not_end = measure.is_outage() && summary.stalled > 0;
            let at_worst = strict.map(|value| if may_not_end { f64::INFINITY } else { value });
            Value::of([self.value(measure, selection, period), strict, at_worst])
        };
        let values = query.measures.iter().map(value).collect();
        let disruption = query.with_disruption.then(|| {
            let recovery = self.recovery_in(selection, period);
            (self.outage(selection, period.fault()), recovery.unwrap_or(Recovery::Unknown))
        });
        let has_untested_fault = self.has_untested_fault(selection, period);
        let failures_until = query.with_disruption.then(|| self.failures_until(selection)).flatten();
        let wants_outage = query.measures.iter().any(|measure| measure.is_outage());
        Reading {
            summary,
            values,
            disruption,
            failures_until,
            load_stopped,
            has_untested_fault,
            ends_with_untested_fault: self.ends_with_untested_fault(selection, period),
            has_fault_before_load: self.has_fault_before_load(period),
            outage_bounds: wants_outage.then(|| self.outage_bounds(selection, period).map(|bound| bound.0)),
        }
    }
}
