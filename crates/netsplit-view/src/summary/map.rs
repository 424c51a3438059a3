//! Does a service map serve? Each route must, and its jobs must get done.

use netsplit_scenarios::measure::{Measurements, Period, Selection};
use netsplit_sim::availability::Service;
use netsplit_sim::describe::graph::{Activity, Graph, JobCounts, MapRun};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::{Answer, Finding, Status, availability, requests};
use crate::format;
use crate::stage::graph;

/// Adds a finding for each route and one for the jobs. The verdict becomes theirs if they are worse.
pub(super) fn extend(answer: &mut Answer, run: &dyn Run, measurements: &Measurements) {
    let Some(map) = run.map() else { return };
    let graph = map.graph();
    let mut down = Vec::new();
    for (route, name) in graph.named_routes().filter(|_| graph.routes.len() > 1) {
        let selection = Selection::default().on_route(Some(route));
        let all = measurements.summary(&selection, Period::Whole);
        let streams = measurements.availability().streams.iter().filter(|it| it.group.route == Some(route));
        let worst = streams.map(|stream| stream.verdict).max();
        down.extend((worst == Some(Service::Unavailable)).then_some(name));
        let status = worst.map_or(Status::Untested, |worst| availability::grade(worst).1);
        let detail = requests::of_load(all.answered(), all.failed(), || all.clone());
        answer.findings.push(Finding::new("route", status, &say!("Route {name}", name), &detail));
    }
    let verdict = &mut answer.verdict;
    if (1..graph.routes.len()).contains(&down.len()) {
        let names = if down.len() > 2 { say!("{count} routes", count = down.len()) } else { down.join(", ") };
        verdict.title = say!("Unavailable: {names}", names);
    }
    if verdict.status <= Status::Degraded {
        verdict.explanation.splice(..0, failing_part(&graph, &map.activity()));
        verdict.explanation.extend(graph::weaknesses(run));
    }
    if let Some(jobs) = jobs(map, run.now()) {
        if jobs.status < verdict.status.min(Status::Pending) {
            *verdict = Finding { explanation: verdict.explanation.clone(), ..jobs.clone() };
        }
        answer.findings.push(jobs);
    }
}

/// Where requests fail at the moment: the last call on the way along those that fail most, and the queue behind it.
fn failing_part(graph: &Graph, activity: &Activity) -> Vec<String> {
    let failing = || graph.edges.iter().zip(&activity.edges).filter(|(_, flow)| flow.errors > 0.0);
    let worst_from = |is_caller: &dyn Fn(usize) -> bool| {
        failing()
            .filter(|(edge, _)| is_caller(edge.from))
            .max_by(|(_, one), (_, other)| one.errors.total_cmp(&other.errors))
    };
    let first = worst_from(&|group| graph.groups[group].members.iter().any(|id| id.is_client()));
    // Edges may form a cycle.
    let way = std::iter::successors(first, |(edge, _)| worst_from(&|group| group == edge.to))
        .take(graph.edges.len());
    let Some((edge, flow)) = way.last() else { return Vec::new() };
    let (caller, part) = (&graph.groups[edge.from].name, &graph.groups[edge.to]);
    let members = part.members.iter().filter_map(|id| activity.servers.get(usize::from(id.index())));
    let count: u64 = members.map(|it| u64::from(it.now.queue)).sum();
    let (part, rate) = (&part.name, format::rate_text(flow.errors.into()));
    let fails = say!("Requests fail at {part}: {rate} of the calls from {caller}.", part, rate, caller);
    let waits = (count > 0).then(|| {
        say!(
            "{count, plural, one {# request waits} other {# requests wait}} in its queue.",
            count = format::grouped(count)
        )
    });
    [fails].into_iter().chain(waits).collect()
}

fn jobs(map: &dyn MapRun, now: SimTime) -> Option<Finding> {
    /// A backlog is what more than this many seconds bring, and more than a few jobs.
    const SECONDS: u64 = 2;
    const FEW: u64 = 10;
    let JobCounts { finished, waiting, dead } = JobCounts::total(&map.usage())?;
    let is_backlog =
        waiting > FEW && waiting * (now.0 / 1_000_000_000) > SECONDS * (finished + waiting + dead);
    let (status, title) = match (dead, finished) {
        _ if dead > finished => (Status::Failed, say!("Most jobs die")),
        (1.., _) => (Status::Degraded, say!("Jobs have died")),
        _ if is_backlog => (Status::Degraded, say!("Jobs pile up")),
        (_, 0) => (Status::Untested, say!("No job finished yet")),
        _ => (Status::Ok, say!("Jobs get done")),
    };
    let [finished, waiting, dead] = [finished, waiting, dead].map(format::grouped);
    Some(Finding::new(
        "jobs",
        status,
        title,
        &say!("{finished} finished, {waiting} waiting, {dead} dead", finished, waiting, dead),
    ))
}
