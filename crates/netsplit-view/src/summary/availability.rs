//! Does it serve? Puts the verdicts of `netsplit_sim::availability` into words.

use netsplit_checkers::evidence::{Doubt, Evidence, Judgement};
use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::measure::{Measurements, Period, Selection};
use netsplit_scenarios::registry::judge;
use netsplit_scenarios::subject::Subject;
use netsplit_sim::availability::{Availability, Outage, Service, StreamReport};
use netsplit_sim::fault;
use netsplit_sim::history::{OpRow, Outcome};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_sim::telemetry::InFlight;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::requests::{self, Requests};
use super::{Answer, Finding, Status, map};
use crate::format;
use crate::text::leadership::in_charge;
use crate::text::outage;

pub(super) fn answer(run: &dyn Run, scenario: &Scenario) -> (Requests, Option<Answer>) {
    let measurements = Measurements::of(run);
    let (requests, all) = (Requests::of(run, measurements.in_flight()), measurements.availability());
    let Some(mut verdict) = headline(&all.streams) else {
        return (requests, without_requests(run, scenario));
    };
    let evidence = Evidence::Requests {
        sent: requests.served + requests.failed() + requests.waiting,
        counted: requests.served,
    };
    let judgement =
        Judgement::unviolated(evidence).unless(has_untested_fault(run, all), Doubt::UntestedFault);
    if verdict.status == Status::Ok && !judgement.is_pass() {
        verdict = Finding::new("untested", Status::Untested, say!("No answer since the fault"), "");
    }
    if let (Status::Ok, Some(who)) = (verdict.status, waiting_since_fault(run, all, measurements.in_flight()))
    {
        verdict =
            Finding::new("waiting", Status::Pending, &say!("No answer to {who} since the fault", who), "");
    }
    if run.extension().load.is_empty() && run.early_history().is_none() {
        verdict.detail = requests.text();
    } else {
        let whole = || measurements.summary(&Selection::default(), Period::Whole);
        verdict.detail = requests::of_load(requests.served, requests.failed(), whole);
        verdict.explanation.push(requests.text() + ".");
    }
    point_to_longest(&mut verdict, run, all);
    let was_unavailable = verdict.status == Status::Degraded && all.longest().is_some();
    verdict.subject = (verdict.status == Status::Failed || was_unavailable).then_some(Subject::Outage);
    verdict.explanation.extend(run.state_facts().reached_limit());
    if requests.timed_out > 0 {
        verdict
            .explanation
            .push(say!("A request that timed out may or may not have taken effect.").to_owned());
    }
    let clients = by_client(&all.streams).filter(|_| run.map().is_none());
    let mut answer = Answer { verdict, findings: clients.filter_map(|own| of_client(run, own)).collect() };
    map::extend(&mut answer, run, &measurements);
    (requests, Some(answer))
}

fn without_requests(run: &dyn Run, scenario: &Scenario) -> Option<Answer> {
    // The time of a sequence is artificial.
    judge::supported(run, scenario).first().filter(|_| run.names().is_none())?;
    let leader = in_charge(run).unwrap_or_default();
    let verdict = Finding::new("no-requests", Status::Untested, say!("No requests yet"), &leader);
    Some(Answer { verdict, findings: Vec::new() })
}

/// Whether a fault lasts, and nobody has been served since.
fn has_untested_fault(run: &dyn Run, all: &Availability) -> bool {
    lasting_fault(run)
        .is_some_and(|start| !by_client(&all.streams).any(|own| is_served_since(run, own, start)))
}

/// Whether the client of these streams has been served since a time. An answer that was already in flight does not count.
fn is_served_since(run: &dyn Run, own: &[StreamReport], start: SimTime) -> bool {
    let is_answered_since = |row: &OpRow| {
        let Some((end, Outcome::Ok(_) | Outcome::Many(_))) = row.returned_by(run.step()) else {
            return false;
        };
        let sent = run.event(end.step).and_then(|answer| run.event(answer.cause?));
        sent.is_some_and(|sent| sent.time > start)
    };
    // A load has many requests that are nearly done, and soon sends one that meets the whole fault.
    let earlier = if run.extension().load.is_empty() { run.history() } else { &[] };
    own.iter().any(|stream| stream.latest_served >= Some(start))
        || earlier.iter().filter(|row| row.client == own[0].group.client).any(is_answered_since)
}

/// A client that waits, and has not been served since a fault that lasts. That others have says nothing about it.
fn waiting_since_fault(run: &dyn Run, all: &Availability, in_flight: &[InFlight]) -> Option<NodeId> {
    let start = lasting_fault(run).filter(|_| run.map().is_none())?;
    let is_served = |client| {
        by_client(&all.streams).any(|own| own[0].group.client == client && is_served_since(run, own, start))
    };
    in_flight.iter().map(|request| request.group.client).find(|client| !is_served(*client))
}

/// The start of the latest fault that has not ended.
fn lasting_fault(run: &dyn Run) -> Option<SimTime> {
    let latest =
        fault::so_far(run).into_iter().rfind(|fault| fault.end.is_none() && fault.kind.is_measured());
    latest.map(|fault| fault.start.at)
}

fn by_client(streams: &[StreamReport]) -> impl Iterator<Item = &[StreamReport]> {
    streams.chunk_by(|one, other| one.group.client == other.group.client)
}

/// The name and the status of a finding with this verdict.
pub(super) fn grade(verdict: Service) -> (&'static str, Status) {
    match verdict {
        Service::Available => ("available", Status::Ok),
        Service::NoAnswerYet | Service::Straggling(_) | Service::Stalled(_) => ("waiting", Status::Pending),
        Service::ServedSince(_) | Service::Recovered(_) => ("available-again", Status::Degraded),
        Service::SomeFailed | Service::SomeFail(_) | Service::PartlyServed => {
            ("partly-available", Status::Degraded)
        }
        Service::NotTriedAgain => ("was-unavailable", Status::Degraded),
        Service::MostFail(_) => ("partly-available", Status::Failed),
        Service::Unavailable => ("unavailable", Status::Failed),
    }
}

/// The verdict of the worst of these streams, without a detail.
fn headline(streams: &[StreamReport]) -> Option<Finding> {
    let worst = StreamReport::worst(streams)?;
    let who = || clients_with(worst.verdict, streams);
    let total = |count: fn(&StreamReport) -> u64| streams.iter().map(count).sum::<u64>();
    let title = match worst.verdict {
        Service::Available => say!("Available").to_owned(),
        Service::NoAnswerYet if total(|it| it.served) == 0 => say!("No answer yet").to_owned(),
        Service::NoAnswerYet => say!("No answer yet for {who}", who = who()),
        Service::Straggling(time) => {
            say!("Some requests have waited for {time}", time = format::elapsed(time))
        }
        Service::ServedSince(at) => say!("Available again since {at}", at),
        Service::SomeFailed => {
            say!(
                "{share} of requests failed",
                share = requests::share(total(|it| it.failed), total(|it| it.served))
            )
        }
        Service::Recovered(_) => {
            say!("Available again after {time}", time = outage::length(worst.longest()?))
        }
        Service::PartlyServed => say!("Some requests of {who} get no answer", who = who()),
        Service::NotTriedAgain => say!("Was unavailable for {who}", who = who()),
        Service::SomeFail(ppm) | Service::MostFail(ppm) if worst.group.is_read => {
            say!("{share} of reads fail now for {who}", share = requests::percent(ppm), who = who())
        }
        Service::SomeFail(ppm) | Service::MostFail(ppm) => {
            say!("{share} of writes fail now for {who}", share = requests::percent(ppm), who = who())
        }
        Service::Stalled(time) => {
            say!("No answer to {who} for {time}", who = who(), time = format::elapsed(time))
        }
        Service::Unavailable if !is_one_kind_down(worst, streams) => {
            say!("Unavailable for {who}", who = who())
        }
        Service::Unavailable if worst.group.is_read => say!("Reads unavailable for {who}", who = who()),
        Service::Unavailable => say!("Writes unavailable for {who}", who = who()),
    };
    let (name, status) = grade(worst.verdict);
    Some(Finding::new(name, status, &title, ""))
}

fn clients_with(verdict: Service, streams: &[StreamReport]) -> String {
    let mut clients =
        Vec::from_iter(streams.iter().filter(|it| it.verdict == verdict).map(|it| it.group.client));
    clients.dedup();
    match clients.len() {
        ..=3 => format::names(clients),
        count => say!("{count} clients", count),
    }
}

/// Whether all unavailable streams are of this one's kind, and their clients have been served the other kind since.
fn is_one_kind_down(worst: &StreamReport, streams: &[StreamReport]) -> bool {
    by_client(streams).all(|own| {
        let others = own.iter().filter(|it| it.group.is_read != worst.group.is_read && it.open.is_none());
        let served = others.filter_map(|it| it.latest_served).max();
        let mut down = own.iter().filter(|it| it.verdict == Service::Unavailable);
        down.all(|it| it.group.is_read == worst.group.is_read && it.open.map(|open| open.from) < served)
    })
}

fn point_to(finding: &mut Finding, run: &dyn Run, outage: &Outage) {
    finding.moment = Some(outage.first_request);
    finding.is_in_history = run.map().is_none();
}

fn point_to_longest(verdict: &mut Finding, run: &dyn Run, all: &Availability) {
    let Some((group, longest)) = all.longest() else { return };
    point_to(verdict, run, longest);
    verdict.explanation.push(say!("The longest outage: {what}.", what = outage::clause(run, group, longest)));
    if let Some(count @ 2..) = all.streams.iter().find(|it| it.group == group).map(|it| it.outages().count())
    {
        verdict.explanation.push(say!("They had at least {count} outages.", count));
    }
    if longest.is_over && longest.unobserved.0 > 0 {
        verdict.explanation.push(say!(
            "Its length is not known exactly, because none was sent for {time}.",
            time = format::elapsed(longest.unobserved)
        ));
    }
    if all.worst().is_some_and(|worst| worst.verdict == Service::NotTriedAgain) {
        verdict.explanation.push(say!("What failed has not been tried again.").to_owned());
    }
}

/// One client's verdict, with the outage that it rests on.
fn of_client(run: &dyn Run, streams: &[StreamReport]) -> Option<Finding> {
    let (worst, mut finding) = (StreamReport::worst(streams)?, headline(streams)?);
    finding.is_in_history = true;
    if let Some(outage) = worst.open.as_ref().or(worst.longest()) {
        finding.detail = outage::clause(run, worst.group, outage);
        point_to(&mut finding, run, outage);
    } else {
        let served = format::grouped(streams.iter().map(|it| it.served).sum());
        finding.detail = format!("{:#}: {}", worst.group.client, say!("{count} served", count = served));
    }
    Some(finding)
}
