//! A run again, with the same requests and fewer faults.

use netsplit_sim::history::Operation;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::{Progress, Run};
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_sim::workload::Workload;

use super::failure::{Failure, wanted};
use super::suspects::{Origin, Suspect, is_removable};
use super::{Checker, Counterfactual, Source, Unchecked};
use crate::document::Scenario;
use crate::document::run_record::RunRecord;
use crate::open::open_read;
use crate::pausing::pause;
use crate::registry::source;

/// The steps that all replays may take together, which is a few seconds. A script's steps are slower.
const STEPS: u64 = 3_000_000;
const STEPS_OF_SCRIPT: u64 = 300_000;
/// The steps between two pauses.
const AT_ONCE: u32 = 32;
/// Without a fault that does not matter, the same failure may come this much later.
const GRACE: SimDuration = SimDuration::from_secs(5);

pub(super) struct Replays<'a> {
    original: &'a dyn Run,
    source: Option<&'a dyn Source>,
    failure: &'a Failure,
    checker: Option<Checker>,
    suspects: &'a [Suspect],
    /// With the recorded requests.
    scenario: Scenario,
    end: SimTime,
    steps_left: u64,
    /// The sets of suspects that have been tried, and whether they failed.
    tried: Vec<(Vec<usize>, bool)>,
    progress: &'a dyn Fn(f64),
}

impl<'a> Replays<'a> {
    pub(super) fn new(
        original: &'a dyn Run,
        scenario: &Scenario,
        text: Option<&'a dyn Source>,
        failure: &'a Failure,
        checker: Option<Checker>,
        suspects: &'a [Suspect],
        progress: &'a dyn Fn(f64),
    ) -> Result<Self, Unchecked> {
        let steps_left = if source::param(scenario).is_some() { STEPS_OF_SCRIPT } else { STEPS };
        // Each cause takes a replay of its own, so a longer run would use up the budget in vain.
        if failure.moment(original).step.0 > steps_left / 4 {
            return Err(Unchecked::TooLong);
        }
        let mut scenario = scenario.clone();
        scenario.forget_moments();
        for (id, client) in scenario.topology().clients().zip(&mut scenario.clients) {
            // What such a client asks next depends on the faults.
            if client.workload.waits_for_answers() {
                client.workload = Workload::Script(recorded_requests(original, id));
            }
        }
        let end =
            failure.event(original).map_or(original.now(), |it| (it.time + GRACE).min(original.until()));
        Ok(Self {
            original,
            source: text,
            failure,
            checker,
            suspects,
            scenario,
            end,
            steps_left,
            tried: Vec::new(),
            progress,
        })
    }

    /// Whether the failure happens with only the suspects at these positions.
    pub(super) async fn fails_with(&mut self, kept: &[usize]) -> Result<bool, Unchecked> {
        if let Some((_, fails)) = self.tried.iter().find(|(tried, _)| tried == kept) {
            return Ok(*fails);
        }
        let fails = match self.record(&self.scenario, kept) {
            Some(record) => self.failure.is_in(&*self.play(&record).await?, self.checker).await?,
            None => false,
        };
        self.tried.push((kept.to_vec(), fails));
        (self.progress)((self.tried.len() as f64 / (2 * self.suspects.len() + 2) as f64).min(1.0));
        Ok(fails)
    }

    /// The first of these suspects without which the whole run does not fail. It is an error if there is none, and the
    /// text cannot be played without one of them.
    pub(super) async fn without_one_of(
        &mut self,
        causes: &[usize],
    ) -> Result<Option<Counterfactual>, Unchecked> {
        let mut otherwise = Ok(None);
        for cause in causes {
            let others = Vec::from_iter((0..self.suspects.len()).filter(|it| it != cause));
            let Some(record) = self.record(&self.scenario, &others) else {
                otherwise = Err(Unchecked::NotReproduced);
                continue;
            };
            let run = self.play(&record).await?;
            if !self.failure.is_in(&*run, self.checker).await? {
                return Ok(Some(Counterfactual { cause: self.suspects[*cause].clone(), record, run }));
            }
        }
        otherwise
    }

    /// The parameters whose default value prevents the failure of the run without faults.
    pub(super) async fn decisive_settings(&mut self) -> Result<Vec<&'static str>, Unchecked> {
        let mut names = Vec::new();
        let code = source::param(&self.scenario);
        for param in self.original.about().params.iter().filter(|param| Some(param.name) != code) {
            let mut scenario = self.scenario.clone();
            let default = param.kind.default();
            let is_set = scenario
                .params
                .insert(param.name.to_owned(), default.clone())
                .is_some_and(|it| it != default);
            let Some(record) = is_set.then(|| self.record(&scenario, &[])).flatten() else { continue };
            match self.play(&record).await {
                Ok(run) => {
                    names.extend((!self.failure.is_in(&*run, self.checker).await?).then_some(param.name));
                }
                // The default does not fit the other settings.
                Err(Unchecked::NotReproduced) => {}
                Err(error) => return Err(error),
            }
        }
        Ok(names)
    }

    fn record(&self, scenario: &Scenario, kept: &[usize]) -> Option<RunRecord> {
        if let Some(source) = self.source {
            let removed = (0..).zip(self.suspects).filter(|(position, _)| !kept.contains(position));
            let removed = Vec::from_iter(removed.map(|(_, suspect)| suspect));
            return source.without(&removed, scenario, self.failure.moment(self.original).time);
        }
        let kept = || kept.iter().map(|position| &self.suspects[*position]);
        let has = |origin: Origin| kept().any(|it| it.origin == origin);
        let mut scenario = scenario.clone();
        scenario.flaws.retain(|name| has(Origin::Flaw(name.clone())));
        let (mut clocks, mut rules) = (0.., 0..);
        scenario.clocks.retain(|_| clocks.next().map(Origin::Clock).is_some_and(has));
        scenario.extension.faults.retain(|_| rules.next().map(Origin::Rule).is_some_and(has));
        let own = (0..).zip(self.original.fault_schedule()).filter(|(entry, it)| {
            self.original.rule_of(*entry).is_none()
                && (!is_removable(self.original, &it.what)
                    || kept().any(|fault| fault.entries.contains(entry)))
        });
        Some(RunRecord {
            scenario,
            script: own.map(|(_, it)| it.clone().into()).collect(),
            expect: Vec::new(),
        })
    }

    async fn play(&mut self, record: &RunRecord) -> Result<Box<dyn Run>, Unchecked> {
        let mut run = open_read(record).map_err(|_| Unchecked::NotReproduced)?;
        let end = if self.source.is_some() { run.until() } else { self.end };
        while run.run_until(end, AT_ONCE).map_err(|_| Unchecked::TooLong)? == Progress::Underway {
            self.steps_left = self.steps_left.checked_sub(AT_ONCE.into()).ok_or(Unchecked::TooLong)?;
            pause().await;
        }
        Ok(run)
    }
}

/// What a client's workload has asked for. Its retries and the requests of the fault schedule come again by themselves.
fn recorded_requests(run: &dyn Run, client: NodeId) -> Vec<(SimTime, Operation)> {
    let is_retry = |step| {
        let place = run.deferred().binary_search_by_key(&step, |it| it.invoked);
        place.is_ok_and(|place| run.deferred()[place].retry_of.is_some())
    };
    let rows = run.history().iter().filter(|row| row.client == client && !is_retry(row.invoked.step));
    let mut requests = Vec::from_iter(rows.map(|row| (wanted(run, row), row.operation)));
    for entry in run.fault_schedule() {
        if let Intervention::Request { client: asker, operation, .. } = entry.what
            && asker == client
            && let Some(place) = requests.iter().position(|it| *it == (entry.at, operation))
        {
            requests.remove(place);
        }
    }
    requests
}
