//! Why the primary does not change (§4.4, §4.5.2).

use netsplit_sim::describe::Sentence;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Status;
use netsplit_sim::sentence;

use super::Facts;
use crate::pbft::about::timer;
use crate::pbft::server::Role;
use crate::pbft::types::View;

/// Returns whether an honest server is waiting for a request or for another view.
pub(super) fn is_doubted(facts: Facts<'_>) -> bool {
    let waits = |id: NodeId| {
        let server = facts.world.server(id).filter(|_| !facts.lies(id));
        server.is_some_and(|server| server.role == Role::Waiting || !server.waiting.is_empty())
    };
    facts.servers().any(waits)
}

/// Explains which servers want a new primary and which are still needed.
pub(super) fn stays(facts: Facts<'_>) -> Vec<Sentence> {
    let disk = |id: NodeId| facts.world.disk(id);
    let view = facts.servers().map(|id| disk(id).new_view.view).max().unwrap_or_default();
    let primary = view.primary(facts.world.topology().servers);
    let mut told =
        vec![sentence!("{primary} is the primary of view {view}.", primary, view = view.0).of("§4")];
    let asking: Vec<NodeId> = facts
        .servers()
        .filter(|id| disk(*id).view > view && facts.run.status(*id) != Status::Crashed)
        .collect();
    let Some(wanted) = asking.iter().map(|id| disk(*id).view).max() else {
        told.push(sentence!("No server is requesting a new view.").of("§4.4"));
        told.extend(first_to_ask(facts));
        return told;
    };
    told.push(tally(facts, &asking));
    if asking.len() as u32 >= facts.world.config().quorum() {
        told.extend(next_primary(facts, wanted, &asking));
    } else {
        let others: Vec<NodeId> = facts.servers().filter(|id| !asking.contains(id)).collect();
        told.extend(facts.past().obstacles(asking[0], &others));
        told.extend(first_to_ask(facts));
    }
    told
}

/// `A later view is wanted by n3: 1 of 4 servers. …`
fn tally(facts: Facts<'_>, asking: &[NodeId]) -> Sentence {
    let (config, count) = (facts.world.config(), asking.len() as u32);
    let told = sentence!(
        "A later view is requested by {asking}: {count} of {servers} servers.",
        asking,
        count,
        servers = config.servers
    );
    let rule = sentence!(
        "Once {weak} request it, at least one of them is honest, and the others follow. Once {quorum} do, the \
         next primary can start its view.",
        weak = config.weak_quorum(),
        quorum = config.quorum()
    );
    told.then(rule).of("§4.5.2")
}

/// Explains what blocks the next primary once enough servers have requested its view.
fn next_primary(facts: Facts<'_>, wanted: View, asking: &[NodeId]) -> Vec<Sentence> {
    let (next, wanted) = (wanted.primary(facts.world.topology().servers), wanted.0);
    let told = sentence!("{next} must start view {wanted}.", next, wanted).of("§4.4");
    let why = match facts.run.status(next) {
        Status::Up if facts.lies(next) => vec![sentence!("{next} does not follow the protocol.", next)],
        Status::Up => facts.past().obstacles(next, asking),
        Status::Paused | Status::Crashed => vec![facts.past().outage(next)],
    };
    std::iter::once(told).chain(why).collect()
}

/// Names the server whose view change timer fires first.
fn first_to_ask(facts: Facts<'_>) -> Option<Sentence> {
    let due = |id: NodeId| {
        let timers = facts.run.timers(id).into_iter();
        timers.filter(|timer| timer.timer == timer::VIEW_CHANGE).map(|timer| timer.due_at).next()
    };
    let (due, first) = facts.servers().filter_map(|id| Some((due(id)?, id))).min()?;
    let left = due.since(facts.run.now());
    let told = sentence!(
        "{first} is waiting on a request. Unless it is executed within {left}, the server asks for the next view.",
        first,
        left
    );
    Some(told.of("§4.4"))
}
