//! Does it serve a load? Some of its many requests are always slow, so shares count instead of single operations.

use netsplit_checkers::measures::Quantile;
use netsplit_scenarios::measure::{Measurements, Outage, Period, Selection, Summary};
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use super::availability::{Requests, Service};
use super::{Answer, Finding, Status};
use crate::format;

/// The period that counts as now.
const RECENT: SimDuration = SimDuration::from_secs(1);

/// The numbers of answers and failures.
#[derive(Clone, Copy, Default)]
pub(super) struct Ended {
    pub(super) served: u64,
    pub(super) failed: u64,
    /// The start of the latest interval that has any.
    latest: Option<SimTime>,
}

pub(super) fn answer(run: &dyn Run, requests: Requests) -> Answer {
    let recent = recent(run, None);
    let (served, failed) = (recent.iter().map(|it| it.served).sum(), recent.iter().map(|it| it.failed).sum());
    let unserved = run.topology().clients().zip(&recent).filter(|(_, it)| it.served == 0 && it.failed > 0);
    let unserved = Vec::from_iter(unserved.map(|(client, _)| client));
    let measurements = Measurements::of(run);
    let outage = outage(&measurements);
    let telemetry = run.telemetry();
    let last_failure = telemetry
        .intervals()
        .rfind(|it| it.groups.iter().any(|(_, counts)| counts.failures > 0))
        .map(|it| it.start);
    let detail = detail(requests.served, requests.failed(), || {
        measurements.summary(&Selection::default(), Period::Whole)
    });
    let mut verdict = match outage {
        _ if !unserved.is_empty() => Service::Unavailable.finding(&unserved, &detail),
        _ if failed > 0 => {
            let status = if failed > served { Status::Failed } else { Status::Degraded };
            Finding::new(
                "partly-available",
                status,
                &say!("{share} of requests fail now", share = share(failed, served)),
                &detail,
            )
        }
        Some(outage) if !outage.is_over => Finding::new(
            "waiting",
            Status::Pending,
            &say!("Requests waiting since {at}", at = outage.from),
            &detail,
        ),
        // The length of an outage would understate failures that went on long after it.
        Some(outage) if last_failure <= Some(outage.from + outage.length + RECENT) => {
            Service::AvailableAgain(outage.length).finding(&[], &detail)
        }
        _ if let Some(last) = last_failure => Finding::new(
            "available-again",
            Status::Degraded,
            &say!("Available again since {at}", at = telemetry.end_of(last)),
            &detail,
        ),
        _ if requests.failed() > 0 => requests.partly_failed(),
        _ if requests.served == 0 => Service::Starting.finding(&[], &detail),
        _ => Service::Available.finding(&[], &detail),
    };
    verdict.explanation.push(requests.text() + ".");
    let mut answer = Answer { verdict, findings: Vec::new() };
    super::map::extend(&mut answer, run, &measurements);
    answer
}

/// The latencies are merged only if they are shown.
pub(super) fn detail(served: u64, failed: u64, summary: impl Fn() -> Summary) -> String {
    let count = format::grouped(served);
    match failed {
        0 if let Some(p99) = summary().percentile(Quantile(990_000)) => {
            say!("{count} served, 99 % within {time}", count, time = format::elapsed(p99))
        }
        0 => say!("{count} served", count),
        _ => say!("{count} served, {share} failed", count, share = share(failed, served)),
    }
}

/// The outage of reads or of writes that still lasts, or else the longest. Without a fault there is no baseline.
fn outage(measurements: &Measurements) -> Option<Outage> {
    measurements.faults().first()?;
    let outages = [true, false].map(|reads| measurements.outage(&Selection::new(Some(reads), None), None));
    outages.into_iter().flatten().max_by_key(|outage| (!outage.is_over, outage.length))
}

/// By client, the requests that have ended shortly before its latest one: all, or those of a route.
pub(super) fn recent(run: &dyn Run, route: Option<u8>) -> Vec<Ended> {
    let mut ended = vec![Ended::default(); usize::from(run.topology().clients)];
    for interval in run.telemetry().intervals().rev() {
        let groups = interval.groups.iter().filter(|(group, _)| route.is_none() || group.route == route);
        for (group, counts) in groups.filter(|(_, it)| it.answers + it.failures > 0) {
            let own = &mut ended[usize::from(group.client.index())];
            if own.latest.get_or_insert(interval.start).since(interval.start) <= RECENT {
                own.served += counts.answers;
                own.failed += counts.failures;
            }
        }
    }
    ended
}

/// The share of the failed, to two digits. It is 0 % or 100 % only if that is exact.
pub(super) fn share(failed: u64, served: u64) -> String {
    let ppm = (failed * 1_000_000 / (failed + served)).max(1) as u32;
    format::percent(ppm - ppm % 10_u32.pow(ppm.ilog10().saturating_sub(1)))
}
