//! Words for streams of requests and their outages.

use netsplit_sim::availability::Outage;
use netsplit_sim::describe::graph::MapRun;
use netsplit_sim::run::Run;
use netsplit_sim::telemetry::Group;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use crate::format;

/// `writes of c1`.
pub(crate) fn requests(client: &str, is_read: bool) -> String {
    if is_read { say!("reads of {client}", client) } else { say!("writes of {client}", client) }
}

/// The same, with the route if there are several.
fn stream(run: &dyn Run, Group { client, is_read, route, .. }: Group) -> String {
    let requests = requests(&format!("{client:#}"), is_read);
    let graph = run.map().map(MapRun::graph).filter(|graph| graph.routes.len() > 1);
    match graph.iter().flat_map(|graph| graph.named_routes()).find(|(number, _)| Some(*number) == route) {
        Some((_, route)) => say!("{requests} on {route}", requests, route),
        None => requests,
    }
}

/// `6.10 s`, or `1.10 s to 59.10 s` if the client sent nothing for most of it.
pub(crate) fn length(outage: &Outage) -> String {
    let most = format::elapsed(outage.length());
    match outage.unobserved.0 {
        0 => most,
        pause => {
            say!("{least} to {most}", least = format::elapsed(SimDuration(outage.length().0 - pause)), most)
        }
    }
}

/// `writes of c1 were not served for 6.10 s from 2.000 s`.
pub(crate) fn clause(run: &dyn Run, group: Group, outage: &Outage) -> String {
    let (requests, at) = (stream(run, group), outage.from);
    if outage.is_over {
        say!("{requests} were not served for {time}, from {at}", requests, time = length(outage), at)
    } else {
        say!("{requests} have not been served since {at}", requests, at)
    }
}
