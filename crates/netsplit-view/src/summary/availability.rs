//! Does it serve? Counts the requests, and follows each client's operations.

use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::registry::judge;
use netsplit_sim::fault::{self, Fault};
use netsplit_sim::history::{Function, Moment, OpRow, Outcome};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use super::{Answer, Finding, Status, load};
use crate::format;
use crate::stage::wall;
use crate::text::outcome::in_charge;

/// How requests have ended. A request includes its retries.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Requests {
    /// Answered. This includes a compare-and-set that found another value.
    pub served: u64,
    /// Known to have had no effect.
    pub refused: u64,
    /// Given up, with an unknown outcome.
    pub timed_out: u64,
    /// Not ended yet.
    pub waiting: u64,
}

impl Requests {
    fn of(run: &dyn Run, supported: &[Function]) -> Self {
        let in_flight = run.requests_in_flight();
        let timed_out = in_flight.iter().filter(|request| request.is_overdue).count() as u64;
        let mut requests = Self { waiting: in_flight.len() as u64 - timed_out, timed_out, ..Self::default() };
        for (_, counts) in run.telemetry().intervals().flat_map(|interval| &interval.groups) {
            requests.served += counts.answers;
            requests.refused += counts.refused + counts.shed;
            requests.timed_out += counts.timed_out;
        }
        // The kernel cannot tell "no" to a compare-and-set from the refusal of a store that has none.
        if !supported.contains(&Function::Cas) {
            let rows = run.history().iter().filter(|row| row.operation.function == Function::Cas);
            let refused = rows
                .filter(|row| matches!(row.returned_by(run.step()), Some((_, Outcome::Fail))))
                .count() as u64;
            requests.served = requests.served.saturating_sub(refused);
            requests.refused += refused;
        }
        requests
    }

    pub(super) fn failed(self) -> u64 {
        self.refused + self.timed_out
    }

    /// The verdict on failures that no operation or interval shows.
    pub(super) fn partly_failed(self) -> Finding {
        let title = say!("{share} of requests failed", share = load::share(self.failed(), self.served));
        Finding::new("partly-available", Status::Degraded, &title, &self.text())
    }

    /// `3 served, 2 refused`.
    pub(super) fn text(self) -> String {
        let some = |count| (count > 0).then(|| format::grouped(count));
        let parts = [
            Some(say!("{count} served", count = format::grouped(self.served))),
            some(self.refused).map(|count| say!("{count} refused", count)),
            some(self.timed_out).map(|count| say!("{count} timed out", count)),
            some(self.waiting).map(|count| say!("{count} waiting", count)),
        ];
        Vec::from_iter(parts.into_iter().flatten()).join(", ")
    }
}

pub(super) fn answer(run: &dyn Run, scenario: &Scenario) -> (Requests, Option<Answer>) {
    let supported = judge::supported(run, scenario);
    let requests = Requests::of(run, &supported);
    if requests == Requests::default() {
        let verdict = || {
            Finding::new(
                "no-requests",
                Status::Untested,
                say!("No requests yet"),
                &in_charge(run).unwrap_or_default(),
            )
        };
        return (
            requests,
            (!supported.is_empty()).then(|| Answer { verdict: verdict(), findings: Vec::new() }),
        );
    }
    let is_load = !run.extension().load.is_empty() || run.early_history().is_some();
    let mut answer =
        if is_load { load::answer(run, requests) } else { of_clients(run, requests, &supported) };
    if requests.timed_out > 0 {
        answer
            .verdict
            .explanation
            .push(say!("A request that timed out may or may not have taken effect.").to_owned());
    }
    (requests, Some(answer))
}

/// How a client is being served, best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Service {
    /// Its first request has not ended.
    Starting,
    Available,
    /// After going unserved for this long.
    AvailableAgain(SimDuration),
    /// Its last request failed, but the faults have ended since.
    WasUnavailable,
    /// For unusually long.
    Waiting,
    NoReads,
    NoWrites,
    Unavailable,
}

impl Service {
    pub(super) fn finding(self, clients: &[NodeId], detail: &str) -> Finding {
        let who = match clients.len() {
            ..=3 => format::names(clients.iter().copied()),
            count => say!("{count} clients", count),
        };
        let (name, status, title) = match self {
            Self::Starting => ("waiting", Status::Pending, say!("No answer yet").to_owned()),
            Self::Available => ("available", Status::Ok, say!("Available").to_owned()),
            Self::AvailableAgain(outage) => (
                "available-again",
                Status::Degraded,
                say!("Available again after {time}", time = format::elapsed(outage)),
            ),
            Self::WasUnavailable => {
                ("was-unavailable", Status::Degraded, say!("Was unavailable for {who}", who))
            }
            Self::Waiting => ("waiting", Status::Pending, say!("No answer yet for {who}", who)),
            Self::NoReads => ("unavailable", Status::Failed, say!("Reads unavailable for {who}", who)),
            Self::NoWrites => ("unavailable", Status::Failed, say!("Writes unavailable for {who}", who)),
            Self::Unavailable => ("unavailable", Status::Failed, say!("Unavailable for {who}", who)),
        };
        Finding::new(name, status, &title, detail)
    }
}

/// The verdict is that of the clients who fare worst.
fn of_clients(run: &dyn Run, requests: Requests, supported: &[Function]) -> Answer {
    let faults = fault::so_far(run);
    let mut operations = vec![Vec::new(); usize::from(run.topology().clients)];
    for row in run.history().iter().filter(|row| supported.contains(&row.operation.function)) {
        operations[usize::from(row.client.index())].push(row);
    }
    let (mut services, mut findings) = (Vec::new(), Vec::new());
    for (client, rows) in run.topology().clients().zip(&operations) {
        let Some(latest) = rows.last() else { continue };
        let (service, evidence) = service(run, rows, &faults);
        let row = evidence.unwrap_or(latest);
        findings.push(Finding {
            moment: evidence.map(|row| ended(run, row).map_or(row.invoked, |(end, _)| end)),
            is_in_history: true,
            ..service.finding(&[client], &fate(run, row))
        });
        services.push((service, client));
    }
    let worst = services.iter().map(|(service, _)| *service).max().unwrap_or(Service::Starting);
    let clients =
        Vec::from_iter(services.iter().filter(|(service, _)| *service == worst).map(|(_, client)| *client));
    // Requests that time out in a client's own queue never reach the history.
    let is_backed_up =
        worst < Service::Waiting && run.requests_in_flight().iter().any(|request| request.is_overdue);
    let latest_fault = faults.iter().rfind(|fault| fault.end.is_none() && fault.kind.is_measured());
    let has_ended_since =
        |at| run.history().iter().rev().any(|row| ended(run, row).is_some_and(|(end, _)| end.time >= at));
    let verdict = if is_backed_up || worst <= Service::Available && requests.failed() > 0 {
        requests.partly_failed()
    } else if worst == Service::Available
        && latest_fault.is_some_and(|fault| !has_ended_since(fault.start.at))
    {
        Finding::new("untested", Status::Untested, say!("No answer since the fault"), &requests.text())
    } else {
        worst.finding(&clients, &requests.text())
    };
    Answer { verdict, findings }
}

/// When an operation ended, and whether it failed.
fn ended(run: &dyn Run, row: &OpRow) -> Option<(Moment, bool)> {
    row.returned_by(run.step()).map(|(moment, outcome)| (moment, outcome.is_failure(row.operation.function)))
}

/// How the client of these operations is served, and the operation that shows its trouble.
fn service<'a>(run: &dyn Run, rows: &[&'a OpRow], faults: &[Fault<'_>]) -> (Service, Option<&'a OpRow>) {
    let first_fault = faults.first().map_or(SimTime::MAX, |fault| fault.start.at);
    let patience = patience(run, rows, first_fault);
    let mut found = (Service::Starting, None);
    // The first of the latest failures; and the latest write and read, if they failed.
    let (mut failing, mut failed) = (None, [None; 2]);
    for row in rows.iter().copied() {
        let Some((end, has_failed)) = ended(run, row) else {
            if run.now().since(row.invoked.time) > patience {
                found = (Service::Waiting, Some(row));
            }
            continue;
        };
        failed[usize::from(row.operation.is_read())] = has_failed.then_some(row);
        let was_held_up = end.time.since(row.invoked.time.max(first_fault)) > patience;
        if has_failed {
            failing.get_or_insert(row);
        } else if let Some(first) = failing.take().or(was_held_up.then_some(row)) {
            found = (Service::AvailableAgain(end.time.since(first.invoked.time)), Some(first));
        } else {
            found.0 = found.0.max(Service::Available);
        }
    }
    let ends = || faults.iter().map(|fault| fault.end.map_or(SimTime::MAX, |end| end.at));
    let healed = ends().max().filter(|at| *at < SimTime::MAX).unwrap_or_default();
    // Without a fault, one failure among answers says nothing about a whole kind of operation.
    let persists = |row: &OpRow| {
        ends().any(|at| at == SimTime::MAX) && ends().all(|at| at == SimTime::MAX || at <= row.invoked.time)
    };
    match (failing, failed) {
        (Some(_), _) if failed.iter().flatten().any(|row| row.invoked.time >= healed) => {
            (Service::Unavailable, failing)
        }
        (Some(_), _) => (Service::WasUnavailable, failing),
        (None, [Some(write), _]) if persists(write) => (Service::NoWrites, Some(write)),
        (None, [_, Some(read)]) if persists(read) => (Service::NoReads, Some(read)),
        _ => found,
    }
}

/// The longest ordinary wait: six round trips, or three times the client's median before the first fault.
fn patience(run: &dyn Run, rows: &[&OpRow], first_fault: SimTime) -> SimDuration {
    let links = wall::links(run.topology()).take(run.topology().len());
    let delay = links.map(|link| run.link_model(link).delay.median().0).max().unwrap_or_default();
    let normal = rows.iter().filter_map(|row| {
        let (end, has_failed) = ended(run, row)?;
        (!has_failed && end.time < first_fault).then(|| end.time.since(row.invoked.time).0)
    });
    let mut normal = Vec::from_iter(normal);
    normal.sort_unstable();
    let median = normal.get(normal.len().saturating_sub(1) / 2).copied().unwrap_or_default();
    SimDuration(delay.saturating_mul(12).max(3 * median)).max(SimDuration::from_millis(50))
}

/// What became of one operation.
fn fate(run: &dyn Run, row: &OpRow) -> String {
    let (client, what) = (row.client, format::function(row.operation.function));
    match row.returned_by(run.step()) {
        None => say!("{client}'s {what} has been waiting since {at}", client, what, at = row.invoked.time),
        Some((end, Outcome::Info)) => {
            say!("{client}'s {what} timed out at {at}", client, what, at = end.time)
        }
        Some((end, outcome)) if outcome.is_failure(row.operation.function) => {
            say!("{client}'s {what} was refused at {at}", client, what, at = end.time)
        }
        Some((end, _)) => say!(
            "{client}'s {what} took {time}",
            client,
            what,
            time = format::elapsed(end.time.since(row.invoked.time))
        ),
    }
}
