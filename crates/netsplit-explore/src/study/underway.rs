//! Runs a study in slices, so that the page can draw frames in between.

use netsplit_scenarios::measure::{Measure, Measurements, Period, Selection, Summary};
use netsplit_scenarios::open::open;
use netsplit_sim::run::{Limits, Progress, Run};

use super::{BadStudy, Plan, Results};

/// Nobody seeks in these runs, and the measures need no events.
const SMALL: Limits = Limits { stride: 32_768, keyframe_bytes: 1 << 20, log_bytes: 1 << 20 };

/// The result of one run.
#[derive(Clone, Debug, Default)]
pub struct Sample {
    pub(super) seed: u64,
    pub(super) summary: Summary,
    /// The value and the strict value of each of [`Measure::ALL`].
    pub(super) values: Vec<[Option<f64>; 2]>,
    pub(super) violated: bool,
    pub(super) livelock: bool,
    pub(super) load_stopped: bool,
}

/// One run in progress: first its events, then one measure at a time.
pub struct Trial {
    run: Box<dyn Run>,
    measured: Option<Measurements>,
    sample: Sample,
}

impl Trial {
    fn begin(plan: &Plan, point: usize, seed: u64) -> Result<Self, BadStudy> {
        let mut run = open(&plan.record(point, seed)?)?;
        run.limit(SMALL);
        Ok(Self { run, measured: None, sample: Sample { seed, ..Sample::default() } })
    }

    /// Runs one point with one seed to completion.
    pub fn whole(plan: &Plan, point: usize, seed: u64) -> Result<Sample, BadStudy> {
        let mut trial = Self::begin(plan, point, seed)?;
        loop {
            if let Some(sample) = trial.go_on(u32::MAX) {
                return Ok(sample);
            }
        }
    }

    fn go_on(&mut self, events: u32) -> Option<Sample> {
        let Some(measured) = &self.measured else {
            self.simulate(events);
            return None;
        };
        let Some(&measure) = Measure::ALL.get(self.sample.values.len()) else {
            return Some(std::mem::take(&mut self.sample));
        };
        let (all, summary) = (Selection::default(), &self.sample.summary);
        let values = if measure.is_of_summary() {
            [measure.of_summary(summary), measure.strict_of_summary(summary)]
        } else {
            [
                measured.value(measure, &all, Period::Whole),
                measured.strict_value(measure, &all, Period::Whole),
            ]
        };
        self.sample.values.push(values);
        None
    }

    fn simulate(&mut self, events: u32) {
        let until = self.run.until();
        let progress = self.run.run_until(until, events);
        if progress == Ok(Progress::Underway) {
            return;
        }
        let measured = Measurements::of(&*self.run);
        self.sample.summary = measured.summary(&Selection::default(), Period::Whole);
        self.sample.violated = !self.run.violations().is_empty();
        self.sample.livelock = progress.is_err();
        self.sample.load_stopped = measured.load_stopped().is_some();
        self.measured = Some(measured);
    }
}

/// A study in progress. Dropping it cancels it.
pub struct Study {
    plan: Plan,
    results: Results,
    trial: Option<Trial>,
}

impl Study {
    /// Starts at the first run.
    pub fn new(plan: Plan) -> Self {
        Self { results: Results::new(&plan), plan, trial: None }
    }

    /// Runs for about this many events. Returns whether work may remain.
    pub fn go_on(&mut self, events: u32) -> bool {
        let Some((point, seed)) = self.plan.run(self.results.runs()) else { return false };
        if let Some(trial) = &mut self.trial {
            if let Some(sample) = trial.go_on(events) {
                self.results.add(point, Ok(sample));
                self.trial = None;
            }
        } else {
            match Trial::begin(&self.plan, point, seed) {
                Ok(trial) => self.trial = Some(trial),
                Err(error) => self.results.add(point, Err(error)),
            }
        }
        true
    }

    /// Frees the run in progress. The next call of `go_on` would start it again.
    pub fn pause(&mut self) {
        self.trial = None;
    }

    /// Its plan.
    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    /// The results so far.
    pub fn results(&self) -> &Results {
        &self.results
    }
}
