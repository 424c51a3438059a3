//! Does it serve a load? Some of its many requests are always slow, so shares count instead of single operations.

use netsplit_checkers::measures::Quantile;
use netsplit_scenarios::measure::{Measurements, Period, Selection};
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
struct Ended {
    served: u64,
    failed: u64,
}

pub(super) fn answer(run: &dyn Run, requests: Requests) -> Answer {
    let recent = recent(run);
    let (served, failed) = (recent.iter().map(|it| it.served).sum(), recent.iter().map(|it| it.failed).sum());
    let unserved = run.topology().clients().zip(&recent).filter(|(_, it)| it.served == 0 && it.failed > 0);
    let unserved = Vec::from_iter(unserved.map(|(client, _)| client));
    let measurements = Measurements::of(run);
    let outage = measurements.faults().first().and_then(|_| measurements.outage(&Selection::default(), None));
    let count = format::grouped(requests.served);
    let p99 = || measurements.summary(&Selection::default(), Period::Whole).percentile(Quantile(990_000));
    let detail = match requests.failed() {
        0 if let Some(p99) = p99() => {
            say!("{count} served, 99 % within {time}", count, time = format::elapsed(p99))
        }
        0 => say!("{count} served", count),
        failed => say!("{count} served, {share} failed", count, share = share(failed, requests.served)),
    };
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
        Some(outage) if outage.is_over => Service::AvailableAgain(outage.length).finding(&[], &detail),
        Some(outage) => {
            Finding::new("waiting", Status::Pending, &say!("No answer since {at}", at = outage.from), &detail)
        }
        None if requests.failed() > 0 => {
            Finding::new("available-again", Status::Degraded, say!("Available again"), &detail)
        }
        None if requests.served == 0 => Service::Starting.finding(&[], &detail),
        None => Service::Available.finding(&[], &detail),
    };
    verdict.explanation.push(requests.text() + ".");
    Answer { verdict, findings: Vec::new() }
}

/// By client, the requests that have ended shortly before the latest one.
fn recent(run: &dyn Run) -> Vec<Ended> {
    let telemetry = run.telemetry();
    let latest = telemetry
        .intervals()
        .rfind(|it| it.groups.iter().any(|(_, counts)| counts.answers + counts.failures > 0));
    let from = telemetry.start_of(SimTime(latest.map_or(0, |it| it.start.0).saturating_sub(RECENT.0)));
    let mut ended = vec![Ended::default(); usize::from(run.topology().clients)];
    for (group, counts) in telemetry.intervals().filter(|it| it.start >= from).flat_map(|it| &it.groups) {
        let own = &mut ended[usize::from(group.client.index())];
        own.served += counts.answers;
        own.failed += counts.failures;
    }
    ended
}

/// The share of the failed, to two digits. It is 0 % or 100 % only if that is exact.
fn share(failed: u64, served: u64) -> String {
    let ppm = (failed * 1_000_000 / (failed + served)).max(1) as u32;
    format::percent(ppm - ppm % 10_u32.pow(ppm.ilog10().saturating_sub(1)))
}
