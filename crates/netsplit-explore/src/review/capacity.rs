//! The highest rate that a map carries. Utilization gives an estimate, and a run on either side of it must agree.
//! If they do not, as with a short timeout or a cache whose hit rate changes, further runs bisect.

use netsplit_map::{Kind, Map};
use netsplit_sim::conditions::Condition;
use netsplit_sim::describe::graph::Usage;
use netsplit_sim::extension::Rate;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use super::demand::with_room;
use super::impact::unusual_failures;
use super::survey::Survey;
use super::{Bottleneck, Report, Review, Runner};
use crate::batch::{BadRun, Batch, PointResults, Task};

/// The factor between a capacity and the runs on either side of it.
const MARGIN: f64 = 1.13;
/// The rates that are tried. A faster run would take longer than the rest of a review.
const SLOWEST: f64 = 0.01;
const FASTEST: f64 = 20_000.0;
/// The requests at the bottleneck that tell a growing queue from chance, and the most that users send for that.
const REQUESTS: f64 = 2_500.0;
const MOST_REQUESTS: f64 = 20_000.0;
/// A server is saturated if it is this busy, or if it has not kept up with this share and number of its requests.
const BUSY_PPM: u32 = 985_000;
const BEHIND: (f64, u64) = (0.04, 20);
/// The share of a route's requests that may fail because of the load.
const TOLERATED: f64 = 0.01;

/// How much a map carries, in requests a second of all users.
#[derive(Clone, Debug, PartialEq)]
pub struct Capacity {
    /// The busiest part or pool at that rate.
    pub bottleneck: Bottleneck,
    /// The rate at which the map stops keeping up.
    pub rate: f64,
    /// The highest rate that a run has carried.
    pub carried: Option<f64>,
    /// The lowest that a run has not carried.
    pub too_much: Option<f64>,
    /// False if requests fail while the bottleneck still has room.
    pub is_at_bottleneck: bool,
}

impl Capacity {
    fn add_run(&mut self, rate: f64, is_carried: bool) {
        if !is_carried {
            self.too_much = Some(self.too_much.map_or(rate, |other| other.min(rate)));
        } else if self.too_much.is_none_or(|limit| rate < limit) {
            self.carried = Some(rate);
        }
    }

    fn next_rate(&self) -> Option<f64> {
        match (self.carried, self.too_much) {
            (Some(low), Some(high)) => (high / low > 1.01 * MARGIN * MARGIN).then(|| (low * high).sqrt()),
            (Some(low), None) => (low < FASTEST).then(|| FASTEST.min(1.6 * low)),
            (None, high) => high.map(|high| high / 1.6).filter(|rate| *rate > SLOWEST),
        }
    }
}

impl Review {
    /// `None` if no part with a limit gets requests.
    pub(super) async fn capacity(
        &self,
        survey: &Survey,
        runner: &impl Runner,
    ) -> Result<Option<Capacity>, BadRun> {
        let Some(bottleneck) = self.bottleneck(&survey.roomy.usage) else { return Ok(None) };
        let estimate = self.rate() / bottleneck.utilization;
        let mut found =
            Capacity { bottleneck, rate: estimate, carried: None, too_much: None, is_at_bottleneck: true };
        let first = [estimate / MARGIN, estimate * MARGIN].map(|rate| rate.clamp(SLOWEST, FASTEST));
        let mut rates = first.to_vec();
        rates.dedup();
        while !rates.is_empty() {
            for (rate, run) in rates.iter().zip(self.runs_at(&rates, &self.map, survey, runner).await?) {
                found.add_run(*rate, self.keeps_up(&run, survey));
            }
            rates = Vec::from_iter(found.next_rate());
        }
        let low = found.carried.unwrap_or(SLOWEST);
        found.rate = found.too_much.map_or(estimate.max(low), |high| (low * high).sqrt());
        if found.carried != Some(first[0]) {
            let roomy = self.runs_at(&[low], &with_room(&self.map), survey, runner).await?;
            found.bottleneck = self.bottleneck(&roomy[0].usage).unwrap_or(found.bottleneck);
            found.is_at_bottleneck = found.bottleneck.utilization * MARGIN.powi(3) > 1.0;
        }
        Ok(Some(found))
    }

    /// Whether the map carries a rate with every seed. This takes further runs unless those of the report decide it.
    pub async fn carries(&self, rate: f64, report: &Report, runner: &impl Runner) -> Result<bool, BadRun> {
        let survey = &report.findings.survey;
        Ok(match report.capacity() {
            Some(_) if report.is_healthy && rate <= self.rate() => true,
            Some(capacity) if capacity.rate >= rate || capacity.too_much.is_none() => {
                let task = self.task_at(rate, self.map.clone(), survey)?;
                let tasks = self.seeds.starting_at(0).map(|seed| task.with_seed(seed));
                let results = runner(say!("Finding the highest rate…"), Batch::once(tasks.collect())).await;
                results.points.iter().all(|run| self.keeps_up(run, survey))
            }
            _ => false,
        })
    }

    async fn runs_at(
        &self,
        rates: &[f64],
        map: &Map,
        survey: &Survey,
        runner: &impl Runner,
    ) -> Result<Vec<PointResults>, BadRun> {
        let tasks: Result<_, _> = rates.iter().map(|rate| self.task_at(*rate, map.clone(), survey)).collect();
        Ok(runner(say!("Finding the highest rate…"), Batch::once(tasks?)).await.points)
    }

    fn task_at(&self, rate: f64, mut map: Map, survey: &Survey) -> Result<Task, BadRun> {
        // The run is too short for an autoscaler.
        for part in map.parts.iter_mut().filter(|part| part.autoscale.is_some()) {
            (part.autoscale, part.running) = (None, None);
        }
        let sent: u64 = survey.roomy.aggregates.iter().map(|route| route.pooled.ended()).sum();
        let reached = self.bottleneck(&survey.roomy.usage).map_or(sent, |it| it.requests).max(1);
        let requests =
            (REQUESTS * sent as f64 / reached as f64).clamp(REQUESTS * self.lengthening(), MOST_REQUESTS);
        // Idle workers take the first requests, so a queue grows only after many service times.
        let settling = map.parts.iter().map(|part| 30.0 * part.time.0 as f64 / 1e9).fold(0.0, f64::max);
        let seconds = (requests / rate).max(settling.min(4.0 * MOST_REQUESTS / rate)).clamp(4.0, 3_600.0);
        let mut record = self.base_with(&map)?;
        record.set_rate(Rate::new(rate).map_err(|error| BadRun(error.to_string()))?);
        record.set_until(SimTime::ZERO + SimDuration::from_secs(seconds as u64));
        Ok(self.task(record))
    }

    /// The factor by which runs are longer if calls retry. A chance burst can then start a storm that never ends.
    pub(super) fn lengthening(&self) -> f64 {
        let mut calls = self.map.parts.iter().flat_map(|part| &part.calls);
        let mut conditions = self.base.script.iter().filter_map(|entry| entry.initial_condition());
        let has_retries =
            calls.any(|call| call.retries > 0) || conditions.any(|it| matches!(it, Condition::Retries(_)));
        if has_retries { 8.0 } else { 1.0 }
    }

    /// Whether no server is saturated, and the routes fare as they do with room to spare.
    pub(super) fn keeps_up(&self, run: &PointResults, survey: &Survey) -> bool {
        let (mut routes, mut parts) =
            (run.aggregates.iter().zip(&survey.roomy.aggregates), self.map.parts.iter().enumerate());
        run.problem().is_none()
            && routes.all(|(all, usual)| {
                unusual_failures(&all.pooled, &usual.pooled) <= TOLERATED * all.pooled.ended() as f64
            })
            && !parts.any(|(at, part)| match part.kind {
                Kind::View => self.demand_of_view(at, &run.usage) >= 1.0,
                _ => self.servers(at, &run.usage).any(is_saturated),
            })
    }
}

fn is_saturated(server: &Usage) -> bool {
    let (behind, (share, count)) = (server.queued + server.dropped, BEHIND);
    let is_behind = behind > count && behind as f64 > share * server.received as f64;
    is_behind || server.utilization_ppm > Some(BUSY_PPM)
}
