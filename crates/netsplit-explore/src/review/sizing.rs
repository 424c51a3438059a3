//! How many instances serve a rate within a latency. All parts are sized for one utilization, and runs decide how
//! high that may be.

use std::cmp::max_by_key;

use netsplit_map::{Kind, Map, Part};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::measure::query::Query;
use netsplit_sim::describe::graph::{JobCounts, Usage};
use netsplit_sim::extension::Rate;
use netsplit_sim::time::SimDuration;
use netsplit_words::{grouped, say};

use super::demand::usable;
use super::impact::P99;
use super::report::percent;
use super::{Report, Review, measurable};
use crate::batch::{BadRun, Batch, PointResults, Probe, Runner, Task};
use crate::sweep::Seeds;

/// From the smallest system to the largest.
const UTILIZATIONS: [f64; 6] = [0.97, 0.9, 0.8, 0.7, 0.55, 0.4];

/// Some sizes of a map to try.
#[derive(Clone, Debug)]
pub struct Sizing {
    /// At least one, ascending.
    candidates: Vec<Candidate>,
    limit: SimDuration,
    /// The parts whose callers do not get around a dead instance.
    weak: Vec<String>,
    /// A view that is too slow for the rate. No size helps it, and no request shows it.
    slow_view: Option<String>,
    /// See [`Review::unknown_limits`].
    unknown_limits: Option<String>,
}

/// One size of a map.
#[derive(Clone, Debug)]
pub struct Candidate {
    /// Its run at the wanted rate.
    pub record: RunRecord,
    /// The run that is judged: the same without the spares.
    degraded: RunRecord,
    /// The parts that had several instances, and so get one more than they need.
    spares: Vec<String>,
    /// The settings that were sized: `api.instances`, and its value.
    pub settings: Vec<(String, u32)>,
}

/// The smallest size that suffices, or else the largest that was tried.
#[derive(Clone, Debug)]
pub struct Recommendation {
    /// That size.
    pub candidate: Candidate,
    /// Whether it suffices with every seed.
    pub is_enough: bool,
    /// The answer in words.
    pub sentence: String,
}

impl Review {
    /// The sizes to try for a rate and a limit on the 99th percentile, given the review's report.
    pub fn sizing(&self, report: &Report, rate: Rate, limit: SimDuration) -> Result<Sizing, BadRun> {
        if rate.per_second() == 0.0 {
            return Err(BadRun(say!("the rate must be more than 0").to_owned()));
        }
        let roomy = &report.findings.survey.roomy.usage;
        let mut all = UTILIZATIONS.iter().map(|it| self.candidate(roomy, rate, *it));
        let smallest = all.next().transpose()?;
        // The larger ones may exceed the limit of instances.
        let mut candidates = Vec::from_iter(smallest.into_iter().chain(all.map_while(Result::ok)));
        candidates.dedup_by(|one, other| one.settings == other.settings);
        let parts = self.map.parts.iter().enumerate();
        let weak = parts.clone().filter(|(at, _)| self.map.weakness(*at).is_some());
        let is_slow = |at| self.demand_of_view(at, roomy) * rate.per_second() >= self.rate();
        let slow_view = parts.filter(|(_, part)| part.kind == Kind::View).find(|(at, _)| is_slow(*at));
        let name = |(_, part): (usize, &Part)| part.name.clone();
        Ok(Sizing {
            candidates,
            limit,
            weak: weak.map(name).collect(),
            slow_view: slow_view.map(name),
            unknown_limits: self.unknown_limits(),
        })
    }

    fn candidate(&self, roomy: &[Usage], rate: Rate, utilization: f64) -> Result<Candidate, BadRun> {
        let (mut degraded, mut settings, mut spares) = (self.map.clone(), Vec::new(), Vec::new());
        let scale = rate.per_second() / self.rate() / utilization;
        for (at, part) in degraded.parts.iter_mut().enumerate() {
            let needed = self.demands(at, roomy).iter().sum::<f64>() * scale;
            let has_spare = needed > 0.0 && part.kind.is_service() && usable(part) > 1;
            spares.extend(has_spare.then(|| part.name.clone()));
            for (setting, value) in if needed > 0.0 { resize(part, needed) } else { Vec::new() } {
                settings.push((format!("{}.{setting}", part.name), value + u32::from(has_spare)));
            }
            let instances = f64::from(usable(part));
            for (number, call) in part.calls.iter_mut().enumerate() {
                let needed = (self.connections(at, number, roomy) * scale / instances).ceil() as u32;
                call.pool = call.pool.map(|pool| pool.max(needed));
                settings.extend(call.pool.map(|pool| (format!("{}.{}.pool", part.name, call.to), pool)));
            }
        }
        let mut whole = degraded.clone();
        for part in whole.parts.iter_mut().filter(|part| spares.contains(&part.name)) {
            part.instances = part.instances.saturating_add(1);
        }
        Ok(Candidate {
            record: self.sized(&whole, rate)?,
            degraded: self.sized(&degraded, rate)?,
            spares,
            settings,
        })
    }

    fn sized(&self, map: &Map, rate: Rate) -> Result<RunRecord, BadRun> {
        let mut record = self.base_with(map).map_err(|problem| {
            BadRun(say!(
                "this rate needs a larger map than can run ({problem}); try a lower rate, or more workers",
                problem
            ))
        })?;
        record.set_rate(rate);
        record.set_until(measurable(rate.per_second() / self.lengthening()));
        Ok(record)
    }
}

/// Gives a part the capacity of this many instances or shards, and returns the settings for that.
fn resize(part: &mut Part, needed: f64) -> Vec<(&'static str, u32)> {
    let count = needed.ceil() as u16;
    match part.kind {
        Kind::Limiter => {
            let limits = [("rate", &mut part.rate), ("concurrency", &mut part.concurrency)];
            let raised = |(setting, limit): (_, &mut Option<u32>)| {
                // A limiter has no queue, so it needs room for bursts.
                *limit = limit.map(|limit| limit.max((1.25 * needed * f64::from(limit)) as u32));
                Some((setting, (*limit)?))
            };
            limits.into_iter().filter_map(raised).collect()
        }
        Kind::Database => {
            part.shards = count;
            vec![("shards", count.into())]
        }
        Kind::View => Vec::new(),
        // With fewer instances, a cache would hold fewer keys.
        Kind::Cache | Kind::Cdn if count <= part.instances => Vec::new(),
        _ => {
            (part.instances, part.autoscale) = (count, None);
            let settings = ["instances"].into_iter().chain(part.running.take().map(|_| "running"));
            settings.map(|setting| (setting, count.into())).collect()
        }
    }
}

impl Candidate {
    fn task(&self) -> Task {
        let until = self.degraded.scenario.until;
        let probe = Probe { until, queries: vec![Query::whole(&[])], checks: None };
        Task { record: self.degraded.clone(), probe }
    }
}

impl Sizing {
    /// Runs each size with the first seed, and those that pass with the other seeds, until one passes them all.
    pub async fn answer(&self, seeds: &Seeds, runner: &impl Runner) -> Recommendation {
        let purpose = say!("Trying sizes…");
        let tasks = Vec::from_iter(self.candidates.iter().map(Candidate::task));
        let firsts = runner(purpose, Batch::new(tasks.clone(), seeds.first_only())).await.points;
        let mut at = 0;
        loop {
            let others = seeds.starting_at(1).filter(|_| self.suffices(&firsts[at]));
            let batch = Batch::once(others.map(|seed| tasks[at].with_seed(seed)).collect());
            let others = runner(purpose, batch).await.points;
            let harm = |run: &PointResults| (!self.suffices(run), run.aggregates[0].pooled.percentile(P99));
            let worst = others.iter().fold(&firsts[at], |one, other| max_by_key(one, other, |run| harm(run)));
            if self.suffices(worst) || at + 1 == self.candidates.len() {
                return self.verdict(&self.candidates[at], worst);
            }
            at += 1;
        }
    }

    /// `point` is the candidate's worst run.
    fn verdict(&self, candidate: &Candidate, point: &PointResults) -> Recommendation {
        let (is_enough, all) = (self.suffices(point), &point.aggregates[0].pooled);
        let sizes = Vec::from_iter(candidate.settings.iter().map(|(name, value)| format!("{name} {value}")))
            .join(", ");
        let rate = grouped(candidate.record.rate().round() as u64);
        let p99 = all.percentile(P99).map_or_else(|| "–".to_owned(), |time| time.to_string());
        let sentence = if is_enough {
            let mut sentences = vec![
                say!("{rate} requests a second have a p99 of {p99} with: {sizes}.", rate, p99, sizes),
                self.about_spares(&candidate.spares),
            ];
            sentences.extend(self.unknown_limits.clone());
            sentences.push(say!("Review this size to try faults at that rate.").to_owned());
            sentences.join(" ")
        } else if let Some(name) = &self.slow_view {
            say!("{name} cannot apply its events at that rate, and has only one instance.", name)
        } else if let Some(error) = point.problem() {
            say!("No size could be confirmed: {error}.", error)
        } else {
            let (share, count) =
                (percent(all.failed_share().unwrap_or_default()), grouped(backlog(point).waiting));
            say!(
                "No size that was tried suffices. The largest has a p99 of {p99}, {share} failures and {count} waiting jobs: {sizes}.",
                p99,
                share,
                count,
                sizes
            )
        };
        Recommendation { candidate: candidate.clone(), is_enough, sentence }
    }

    fn about_spares(&self, spares: &[String]) -> String {
        if spares.is_empty() {
            return say!("This includes no spare for a failure.").to_owned();
        }
        let mut sentences = vec![say!(
            "That run left one instance each to spare for a failure: {names}.",
            names = spares.join(", ")
        )];
        let useless = spares.iter().filter(|name| self.weak.contains(name));
        sentences.extend(
            useless
                .map(|name| say!("But with these settings, the spare of {name} does not take over.", name)),
        );
        sentences.join(" ")
    }

    /// A failed request is infinitely slow, and the workers must keep up with their jobs.
    fn suffices(&self, point: &PointResults) -> bool {
        let (p99, jobs) = (point.aggregates[0].pooled.percentile_with_failures(P99), backlog(point));
        point.problem().is_none()
            && self.slow_view.is_none()
            && p99.is_some_and(|p99| p99 * 1e9 < self.limit.0 as f64)
            && jobs.waiting + jobs.dead <= jobs.finished / 50
    }
}

fn backlog(point: &PointResults) -> JobCounts {
    JobCounts::total(&point.usage).unwrap_or_default()
}
