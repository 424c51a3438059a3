//! The definition of a study: its points, their seeds, and the length of each run.

use std::sync::Arc;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::link::{self, Position};
use netsplit_scenarios::measure::grid::GridAxis;
use netsplit_scenarios::measure::query::Query;
use netsplit_scenarios::measure::{Measure, Selection, Unit};
use netsplit_scenarios::open::open;
use netsplit_sim::limits;
use netsplit_sim::time::{SimDuration, SimTime};

use super::edit::Edit;
use super::{BadStudy, Variable, values};
use crate::batch::{BadRun, Batch, Checks, Probe};
use crate::sweep::Seeds;

/// The maximum number of points.
pub(super) const POINTS: usize = 400;
/// The maximum number of runs.
pub(super) const RUNS: u64 = 20_000;

/// A variable and its values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Axis {
    variable: Variable,
    /// At least one, ascending.
    values: Vec<u64>,
}

impl Axis {
    /// Parses the values of one of this many variables. Without text they cover the variable's default range.
    pub fn parse(variable: Variable, text: Option<&str>, variables: usize) -> Result<Self, BadStudy> {
        let parts = if variables > 1 { 7 } else { 12 };
        let variable = variable.written_as(text.unwrap_or_default());
        let values = match text {
            Some(text) => values::all(&variable.numbered(text)?, variable.unit, parts)?,
            None => values::spread(variable.range.0, variable.range.1, parts)?,
        };
        Ok(Self { variable, values })
    }

    /// Its variable.
    pub fn variable(&self) -> &Variable {
        &self.variable
    }

    pub(super) fn for_grid(&self) -> GridAxis {
        let (title, unit) = (self.variable.title.clone(), self.variable.unit);
        GridAxis {
            title,
            unit,
            values: self.values.iter().map(|value| values::in_unit(*value, unit)).collect(),
        }
    }
}

/// A scenario, and the points at which to run it. Points are numbered row by row.
#[derive(Clone, Debug)]
pub struct Plan {
    record: RunRecord,
    pub(super) x: Axis,
    pub(super) y: Option<Axis>,
    seeds: Seeds,
    /// The position of the part of a service map that is measured.
    part: Option<usize>,
    reads: Option<bool>,
    checks: Option<Checks>,
}

impl Plan {
    /// A study over one or two axes. The default length and seeds aim at a result within seconds.
    pub fn new(
        record: &RunRecord,
        axes: Vec<Axis>,
        length: Option<SimTime>,
        seeds: Option<Seeds>,
    ) -> Result<Self, BadStudy> {
        let mut axes = axes.into_iter();
        let (Some(x), y, None) = (axes.next(), axes.next(), axes.next()) else {
            return Err(BadStudy::Variables);
        };
        if y.as_ref().is_some_and(|y| y.variable.edit == x.variable.edit) {
            return Err(BadStudy::Variables);
        }
        let mut plan = Self {
            record: record.clone(),
            x,
            y,
            seeds: Seeds::new(0..1)?,
            part: None,
            reads: None,
            checks: None,
        };
        let length = length.unwrap_or_else(|| plan.usual_length());
        if !(1..=limits::UNTIL).contains(&length.0) {
            return Err(BadStudy::Length);
        }
        plan.record.set_until(length);
        // The scenario's own moments say nothing about the run of another point.
        plan.record.forget_claims();
        (plan.record.scenario.opens, plan.record.scenario.point) = (SimTime::ZERO, None);
        plan.seeds = match seeds {
            Some(seeds) => seeds,
            None => Seeds::new(0..plan.usual_seeds())?,
        };
        if plan.points() > POINTS || plan.runs() > RUNS { Err(BadStudy::TooManyRuns) } else { Ok(plan) }
    }

    /// Measures only the servers of one part of a service map, and its route if it has one.
    pub fn of_part(self, name: &str) -> Result<Self, BadStudy> {
        let part = open(&self.record)?.map().and_then(|map| map.graph().position(name));
        Ok(Self {
            part: Some(part.ok_or_else(|| BadStudy::UnknownPart(name.chars().take(60).collect()))?),
            ..self
        })
    }

    /// Measures only reads (`Some(true)`), or only the other requests.
    pub fn of_reads(self, reads: Option<bool>) -> Self {
        Self { reads, ..self }
    }

    /// Also checks the history of each run.
    pub fn with_checks(self, checks: Option<Checks>) -> Self {
        Self { checks, ..self }
    }

    /// The part's servers differ from point to point. A point that cannot open says so when it is run.
    fn selection(&self, point: usize) -> Option<Selection> {
        let (part, graph) = (self.part?, open(&self.record(point, 0).ok()?).ok()?.map()?.graph());
        Some(Selection::of_group(&graph, part))
    }

    /// Until 30 s after the last change. A run with changes and few requests is not shortened, since a recovery may
    /// take long.
    fn usual_length(&self) -> SimTime {
        const ENOUGH: SimDuration = SimDuration::from_secs(30);
        const FEW: f64 = 5_000.0;
        let last = last_change(&self.record);
        if last > SimTime::ZERO && self.requests_per_run() <= FEW {
            return self.length();
        }
        let longest_fault = self.axis_of(&Edit::FaultLength).and_then(|axis| axis.values.last().copied());
        let end = last.0 + longest_fault.unwrap_or(0);
        self.length().min(SimTime(end.next_multiple_of(1_000_000_000)) + ENOUGH)
    }

    fn usual_seeds(&self) -> u64 {
        /// About so many requests are simulated in a few seconds.
        const REQUESTS: f64 = 400_000.0;
        let each_seed = self.requests_per_run() * self.points() as f64;
        [10_u64, 3].into_iter().find(|seeds| *seeds as f64 * each_seed <= REQUESTS).unwrap_or(1)
    }

    /// The mean over all points. The rate of clients without a load is not known, and is guessed.
    fn requests_per_run(&self) -> f64 {
        const GUESS: f64 = 100.0;
        let rate = match self.axis_of(&Edit::Rate) {
            Some(axis) => axis.for_grid().values.iter().sum::<f64>() / axis.values.len() as f64,
            None if self.record.rate() > 0.0 => self.record.rate(),
            None => GUESS,
        };
        rate * values::in_unit(self.length().0, Unit::Seconds)
    }

    fn axis_of(&self, edit: &Edit) -> Option<&Axis> {
        self.axes().find(|axis| axis.variable.edit == *edit)
    }

    /// The first variable, then the second.
    pub fn axes(&self) -> impl Iterator<Item = &Axis> {
        [&self.x].into_iter().chain(&self.y)
    }

    /// The length of each run.
    pub fn length(&self) -> SimTime {
        self.record.scenario.until
    }

    /// The number of seeds of each point.
    pub fn seeds(&self) -> u64 {
        self.seeds.count()
    }

    /// The number of points.
    pub fn points(&self) -> usize {
        self.axes().map(|axis| axis.values.len()).product()
    }

    /// The number of runs.
    pub fn runs(&self) -> u64 {
        self.points() as u64 * self.seeds()
    }

    /// Its runs. Each has all measures, so choosing another one needs no new runs.
    pub fn batch(&self) -> Batch {
        let probe = |point| {
            let mut query =
                Query { selection: self.selection(point).unwrap_or_default(), ..Query::whole(Measure::ALL) };
            query.selection.reads = self.reads;
            Probe { until: self.length(), queries: vec![query], checks: self.checks.clone() }
        };
        let plan = self.clone();
        let record_of = move |point| plan.record(point, 0).map_err(|error| BadRun(error.to_string()));
        Batch::computed((0..self.points()).map(probe).collect(), Arc::new(record_of), self.seeds.clone())
    }

    /// The run of one point with one seed. It is validated when it is opened.
    pub fn record(&self, point: usize, seed: u64) -> Result<RunRecord, BadStudy> {
        let places = [point, point / self.x.values.len()];
        let edits = self
            .axes()
            .zip(places)
            .map(|(axis, place)| (&axis.variable.edit, axis.values[place % axis.values.len()]));
        let mut edits = Vec::from_iter(edits);
        edits.sort_unstable();
        let mut record = self.record.clone();
        for (edit, value) in edits {
            edit.apply(&mut record, value)?;
        }
        record.set_seed(seed);
        Ok(record)
    }

    /// The fragment of the link that opens that run.
    pub fn link(&self, point: usize, seed: u64) -> Result<String, BadStudy> {
        Ok(link::share(&self.record(point, seed)?, &Position::default(), &[]).to_string())
    }
}

/// The time of the last change to the system or its load. A fault that repeats counts once.
fn last_change(record: &RunRecord) -> SimTime {
    let extension = &record.scenario.extension;
    let mut changes: Vec<SimTime> = record.scheduled().iter().map(|entry| entry.at).collect();
    changes.extend(extension.faults.iter().map(|rule| rule.at + rule.lasts.unwrap_or_default()));
    changes.extend(extension.warm_up);
    for users in &extension.load {
        changes.push(users.start);
        changes.extend(users.ramp.map(|ramp| ramp.at + ramp.lasts));
        changes.extend(users.spike.map(|spike| spike.at + spike.lasts));
    }
    changes.into_iter().max().unwrap_or_default()
}
