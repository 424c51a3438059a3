//! One run of a batch, in slices: its events, then each query, then each check of its history.

use std::mem::take;

use netsplit_checkers::evidence::{Doubt, Judgement};
use netsplit_checkers::history::History;
use netsplit_checkers::measures::Stale;
use netsplit_checkers::search::Budget;
use netsplit_checkers::verdict::Consistency;
use netsplit_scenarios::assessment::{Assessment, Writes, unchecked_property};
use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::document::expectation::Answer;
use netsplit_scenarios::measure::query::Reading;
use netsplit_scenarios::measure::{Measurements, ServerLoads, experiment};
use netsplit_scenarios::open::open;
use netsplit_scenarios::registry::judge;
use netsplit_sim::describe::graph::MapRun;
use netsplit_sim::describe::graph::Usage;
use netsplit_sim::run::{Limits, Progress, Run};
use netsplit_sim::time::SimTime;
use netsplit_words::say;
use serde::{Deserialize, Serialize};

use super::{Probe, Task};

/// Without checks, a run needs hardly any of its events.
const SMALL_LOG_BYTES: usize = 1 << 20;

/// What was found out about one run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sample {
    /// The run's seed.
    pub seed: u64,
    /// One for each query.
    pub readings: Vec<Reading>,
    /// What went wrong, if anything.
    pub verdict: Findings,
    /// By server, in a service map.
    pub usage: Vec<Usage>,
    /// What did not happen or was not checked, as clauses in the user's language.
    pub shortfalls: Vec<String>,
}

/// What went wrong in one run. The default is nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Findings {
    /// Why it stopped early, as a clause in the user's language.
    pub stopped: Option<String>,
    /// The first fault or order of the scenario that did not take place, as such a clause.
    pub left_out: Option<String>,
    /// The names of the violated properties, each once, in the order of the protocol's list.
    pub violated: Vec<String>,
    /// When the first of them was violated.
    pub first_violation: Option<SimTime>,
    /// The name of the first safety property that gave up.
    pub unchecked: Option<String>,
    /// The answer to each claim, by its name.
    pub claims: Vec<(String, Answer)>,
    /// Whether a claim is unknown because its check gave up, and not merely for lack of reads.
    pub has_given_up: bool,
    /// Counted only if the history is checked.
    pub staleness: Staleness,
    /// Whether an acknowledged write is lost, if that is checked.
    pub has_lost_write: bool,
    /// Whether an acknowledged write is only on crashed servers, if that is checked.
    pub has_write_only_on_crashed: bool,
}

/// How stale the reads of a history were.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Staleness {
    /// Reads with a known result.
    pub reads: u64,
    /// Reads that returned a superseded value.
    pub stale_reads: u64,
    /// The most versions that a read was behind.
    pub versions: u64,
    /// The longest that a returned value had been superseded.
    pub nanos: u64,
    /// When the last stale read began.
    pub latest: Option<SimTime>,
}

/// A run in progress.
pub struct Trial {
    pub(crate) run: Box<dyn Run>,
    scenario: Scenario,
    probe: Probe,
    claims: Vec<Consistency>,
    /// Those at the ends of the queries' windows that the run has passed, in order.
    loads: Vec<(SimTime, ServerLoads)>,
    /// Set once the run has ended.
    measured: Option<Measurements>,
    pub(crate) history: Option<History>,
    /// Set once the run has ended.
    pub(crate) assessment: Option<Assessment>,
    sample: Sample,
}

impl Trial {
    /// Boots the run.
    pub fn begin(task: Task) -> Result<Self, OpenError> {
        let mut run = open(&task.record)?;
        let limits = Limits::default().forward_only();
        run.limit(if task.probe.checks.is_some() {
            limits
        } else {
            Limits { log_bytes: SMALL_LOG_BYTES, ..limits }
        });
        Ok(Self::of_run(run, task))
    }

    /// Continues a run of the task's record that is open already.
    pub fn of_run(run: Box<dyn Run>, Task { record, probe }: Task) -> Self {
        let sample = Sample { seed: record.scenario.seed, ..Sample::default() };
        let claims = match probe.checks.as_ref().map(|checks| &checks.claims) {
            Some(Some(named)) => {
                let model = judge::model(&record.scenario);
                named.iter().filter_map(|claim| Some(claim.of(model?))).collect()
            }
            Some(None) => Vec::from_iter(judge::shown_claim(&record.scenario)),
            None => Vec::new(),
        };
        Self {
            run,
            scenario: record.scenario,
            probe,
            claims,
            loads: Vec::new(),
            measured: None,
            history: None,
            assessment: None,
            sample,
        }
    }

    /// Takes about this many events or steps of a checker. Returns the sample once it is complete.
    pub fn advance(&mut self, steps: u32) -> Option<Sample> {
        match (&self.measured, self.probe.queries.get(self.sample.readings.len())) {
            (None, _) => self.simulate(steps),
            (Some(measured), Some(query)) => self.sample.readings.push(measured.read(query)),
            (Some(_), None) => return self.check(steps).then(|| self.sample.clone()),
        }
        None
    }

    /// Runs to the end.
    pub fn finish(&mut self) -> Sample {
        loop {
            if let Some(sample) = self.advance(u32::MAX) {
                return sample;
            }
        }
    }

    fn simulate(&mut self, events: u32) {
        let mark = self.next_mark();
        match (self.run.run_until(mark.unwrap_or(self.probe.until), events), mark) {
            (Ok(Progress::Underway), _) => {}
            (Ok(_), Some(mark)) => self.loads.push((mark, ServerLoads::of(&*self.run))),
            (progress, _) => {
                self.sample.verdict.stopped = progress.err().map(|reason| reason.to_string());
                self.stop();
            }
        }
    }

    /// The next time at which a query needs the servers' loads.
    fn next_mark(&self) -> Option<SimTime> {
        let last = self.loads.last().map(|(at, _)| *at);
        let marks = self.probe.queries.iter().filter_map(|query| query.window).flatten();
        marks.filter(|mark| Some(*mark) > last && *mark <= self.probe.until).min()
    }

    /// Ends the run at its cursor.
    pub fn stop(&mut self) {
        self.sample.usage = self.run.map().map(MapRun::usage).unwrap_or_default();
        self.sample.shortfalls = experiment::shortfalls(&*self.run);
        let cut_short = experiment::cut_short(&*self.run);
        self.sample.shortfalls.extend(cut_short.clone());
        self.sample.verdict.left_out = experiment::undone(&*self.run).into_iter().next().or(cut_short);
        self.measured = Some(Measurements::of(&*self.run).with_earlier_loads(take(&mut self.loads)));
        let checks = self.probe.checks.as_ref();
        let assessment =
            Assessment::begin(&*self.run, self.claims.clone(), Budget(checks.map_or(0, |it| it.steps)));
        let verdict = &mut self.sample.verdict;
        verdict.violated = assessment.violated.iter().copied().map(str::to_owned).collect();
        verdict.first_violation = self.run.violations().first().map(|(moment, _)| moment.time);
        verdict.unchecked = unchecked_property(&*self.run, &self.scenario).map(str::to_owned);
        verdict.has_lost_write = assessment.writes.lost().next().is_some();
        verdict.has_write_only_on_crashed =
            checks.is_some_and(|it| it.only_on_crashed) && Writes::of(&*self.run).is_any_missing();
        self.assessment = Some(assessment);
        if checks.is_some_and(|it| it.counts) {
            self.count();
        }
    }

    fn count(&mut self) {
        self.history = judge::history(&*self.run, self.run.step());
        self.sample.verdict.staleness = self.history.as_ref().map(Staleness::of).unwrap_or_default();
        if self.history.is_none() {
            let clause =
                say!("the history was too long to keep, so its operations are neither checked nor counted");
            self.sample.shortfalls.push(clause.to_owned());
        }
    }

    /// Returns whether every claim has its answer.
    fn check(&mut self, steps: u32) -> bool {
        let Some(assessment) = &mut self.assessment else { return true };
        if !assessment.advance(steps.into()) {
            return false;
        }
        let counts = self.probe.checks.as_ref().is_some_and(|it| it.counts);
        for (claim, judgement) in self.claims.iter().zip(take(&mut assessment.judgements)) {
            let answer = match judgement {
                Judgement::Pass(_) => Answer::Ok,
                Judgement::Inconclusive(_) => Answer::Unknown,
                Judgement::Fail => Answer::Violation,
            };
            self.sample.verdict.claims.push((claim.name().to_owned(), answer));
            self.sample.verdict.has_given_up |= judgement.doubt() == Some(Doubt::Unfinished);
            // Only a table has a column to explain. A scenario without clients claims nothing about them.
            let doubt = judgement
                .doubt()
                .filter(|_| counts && self.history.is_some() && self.run.topology().clients > 0);
            self.sample.shortfalls.extend(
                doubt.map(|doubt| {
                    say!("the check of the history is inconclusive: {why}", why = doubt.reason())
                }),
            );
        }
        self.claims.clear();
        true
    }
}

impl Staleness {
    fn of(history: &History) -> Self {
        let mut all = Self::default();
        for read in Stale::reads(history) {
            all.reads += 1;
            all.stale_reads += u64::from(read.versions > 0);
            all.versions = all.versions.max(read.versions);
            all.nanos = all.nanos.max(read.time.0);
            let began = SimTime(history.operations()[read.read].called.0);
            all.latest = all.latest.max((read.versions > 0).then_some(began));
        }
        all
    }
}
