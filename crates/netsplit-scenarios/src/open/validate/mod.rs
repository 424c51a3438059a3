//! Validation that needs the whole document: references to nonexistent participants, parameters that the
//! protocol does not have, and limits on totals.

mod extension;
mod map;

use netsplit_sim::conditions::Condition;
use netsplit_sim::describe::Facts;
use netsplit_sim::describe::{About, BadSetting, Settings};
use netsplit_sim::id::{Link, NodeId, Topology};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::SimDuration;
use netsplit_sim::workload::Workload;

use crate::document::Rollout;
use crate::document::error::{OpenError, clip, one_line};
use crate::document::expectation::Expectation;
use crate::document::run_record::{Entry, RunRecord};
use crate::document::{Scenario, limits};
use crate::registry::Description;
use crate::registry::{self, Registered};

pub(crate) use map::derive_participants;

/// Validates a parsed record, and returns its protocol and the settings to run it with.
pub(crate) fn validate(record: &RunRecord) -> Result<(&'static Registered, Settings), OpenError> {
    let scenario = &record.scenario;
    let protocol = registry::find(&scenario.protocol).ok_or_else(|| unknown_protocol(&scenario.protocol))?;
    let topology = scenario.topology();
    scenario.check_extension_limits()?;
    let extension = &scenario.extension;
    let outline = map::checked_map(scenario, extension.map.as_ref(), protocol)?;
    check_participants(scenario, topology)?;
    check_opening(scenario)?;
    check_script(record, topology)?;
    let calls =
        extension.sequence.as_ref().and_then(|it| it.calls.as_ref()).map(|calls| (calls.len(), "actions"));
    let calls = calls.filter(|_| protocol.texts.is_some());
    check_described(
        record,
        (protocol.about)(),
        outline.map(|outline| (outline.changes, "changes")).or(calls),
    )?;
    check_expectations(&record.expect, topology)?;
    let (settings, Description { about, facts }) = settings(scenario, protocol)?;
    check_kinds(scenario, about)?;
    check_deletes(record, &facts)?;
    for (index, entry) in record.script.iter().enumerate() {
        if let Some(problem) = unknown_kind(&entry.what, about).or_else(|| bad_regions(entry)) {
            return Err(impossible(format!("script[{index}]"), problem));
        }
    }
    extension::check(record, settings.extension(), about, &facts)?;
    Ok((protocol, settings))
}

/// The settings, and the protocol's description with them.
fn settings(scenario: &Scenario, protocol: &Registered) -> Result<(Settings, Description), OpenError> {
    let (about, topology) = ((protocol.about)(), scenario.topology());
    let mut settings = about.settings(&scenario.params, &scenario.flaws).map_err(bad_setting)?;
    settings.extend(scenario.extension.clone());
    let configured = (protocol.about_with)(&settings, topology).map_err(|error| match error {
        BadSetting::Combination(problem) if scenario.has_map() => impossible("map", one_line(&problem)),
        error => bad_setting(error),
    })?;
    for (index, rollout) in scenario.rollouts.iter().enumerate() {
        let place = format!("rollouts[{index}]");
        let refuse = |error: BadSetting| impossible(format!("{place}.params"), one_line(&error.to_string()));
        check_rollout(&format!("{place}.nodes"), rollout, topology, &configured.facts)?;
        about.roll_out(&mut settings, &rollout.nodes, &rollout.params).map_err(refuse)?;
        let check = |own: &Settings| (protocol.about_with)(own, topology).map(drop);
        settings.rolled_out().try_for_each(|(_, own)| check(&own)).map_err(refuse)?;
    }
    Ok((settings, configured))
}

fn check_rollout(place: &str, rollout: &Rollout, topology: Topology, facts: &Facts) -> Result<(), OpenError> {
    let (of_clients, of_servers): (Vec<_>, Vec<_>) =
        rollout.params.keys().partition(|name| facts.is_client_param(name));
    rollout.nodes.iter().try_for_each(|id| match of_clients.first() {
        Some(name) if !id.is_client() => {
            Err(impossible(place, format!("{} is set for clients, and {id} is a server", clip(name))))
        }
        Some(_) if of_servers.is_empty() => check_node(place, *id, topology),
        _ => check_server(place, *id, topology),
    })
}

fn check_deletes(record: &RunRecord, facts: &Facts) -> Result<(), OpenError> {
    let lists = record.scenario.clients.iter().position(|client| {
        matches!(&client.workload, Workload::Script(listed) if listed.iter().any(|(_, operation)| operation.is_delete()))
    });
    let requests = record.script.iter().position(
        |entry| matches!(entry.what, Intervention::Request { operation, .. } if operation.is_delete()),
    );
    let place = lists
        .map(|index| format!("clients[{index}].workload"))
        .or(requests.map(|index| format!("script[{index}]")));
    let remedy = "a delete needs quorum-replication with the preset cassandra, or with the reconciliation last_writer_wins";
    place.filter(|_| !facts.has_deletes()).map_or(Ok(()), |place| Err(impossible(place, remedy)))
}

fn unknown_protocol(name: &str) -> OpenError {
    let known: Vec<_> = registry::names().collect();
    if known.contains(&name) {
        return impossible("protocol", format!("{name} is still loading; try again in a moment"));
    }
    OpenError::UnknownProtocol { name: clip(name), known: known.join(", ") }
}

fn impossible(place: impl Into<String>, problem: impl Into<String>) -> OpenError {
    OpenError::Impossible { place: place.into(), problem: problem.into() }
}

pub(crate) fn bad_setting(error: BadSetting) -> OpenError {
    let place = match &error {
        BadSetting::UnknownFlaw { .. } => "flaws",
        _ => "params",
    };
    impossible(place, one_line(&error.to_string()))
}

fn check_participants(scenario: &Scenario, topology: Topology) -> Result<(), OpenError> {
    for (index, client) in scenario.clients.iter().enumerate() {
        if let Some(home) = client.home {
            check_server(&format!("clients[{index}].home"), home, topology)?;
        }
    }
    for (index, (link, _)) in scenario.network.links.iter().enumerate() {
        check_link(&format!("network.links[{index}].on"), *link, topology)?;
    }
    for (index, clock) in scenario.clocks.iter().enumerate() {
        check_node(&format!("clocks[{index}].node"), clock.node, topology)?;
    }
    Ok(())
}

fn check_opening(scenario: &Scenario) -> Result<(), OpenError> {
    if scenario.opens > scenario.until {
        return Err(impossible("opens", "the scenario would open after its end, `until`"));
    }
    if scenario.point.is_some_and(|point| point < scenario.opens || point > scenario.until) {
        return Err(impossible("point", "`point` must be between `opens` and `until`"));
    }
    let mut earliest = scenario.opens;
    for (index, moment) in scenario.extension.story().iter().enumerate() {
        if !(earliest..=scenario.until).contains(&moment.at) {
            let problem = "list the moments in the order of their times, between `opens` and `until`";
            return Err(impossible(format!("moments[{index}].at"), problem));
        }
        if moment.says.trim().is_empty() {
            return Err(impossible(format!("moments[{index}].says"), "a moment needs a sentence"));
        }
        earliest = moment.at + SimDuration(1);
    }
    Ok(())
}

fn check_kinds(scenario: &Scenario, about: &About) -> Result<(), OpenError> {
    for (index, (name, _)) in scenario.network.kinds.iter().enumerate() {
        if !about.messages.iter().any(|kind| kind.name == name) {
            let known: Vec<_> = about.messages.iter().map(|kind| kind.name).collect();
            let problem = format!(
                "{} has no message kind {}; its kinds are {}",
                about.title,
                clip(name),
                known.join(", ")
            );
            return Err(impossible(format!("network.kinds[{index}].kind"), problem));
        }
    }
    Ok(())
}

/// Checks for unknown message kinds, which the fault schedule refers to by number.
fn unknown_kind(what: &Intervention, about: &About) -> Option<String> {
    let highest = match (what, what.condition()) {
        (Intervention::ChangeLinks(change), _) => change.kind()?,
        (_, Some(Condition::Capacity(capacity))) => capacity.kinds.iter().map(|own| own.kind).max()?,
        _ => return None,
    };
    let known = about.messages.len();
    (usize::from(highest) >= known)
        .then(|| format!("{} has {known} kinds of messages, numbered from 0", about.title))
}

fn bad_regions(entry: &Entry) -> Option<String> {
    let Some(Condition::Regions(regions)) = entry.what.condition() else { return None };
    if entry.initial_condition().is_none() {
        return Some("regions apply to the whole run, so they must be set at time 0 with rank 0".to_owned());
    }
    regions.0.iter().enumerate().find_map(|(position, region)| {
        let name = clip(&region.name);
        if name.trim().is_empty() || regions.0[..position].iter().any(|other| other.name == region.name) {
            return Some(format!("each region needs a unique name, and “{name}” is blank or taken"));
        }
        if region.round_trips.len() != position + 1 {
            return Some(format!(
                "“{name}” needs a round-trip time to each earlier region, and one within itself"
            ));
        }
        let twice = region.members.iter().find(|id| regions.of(**id) != position)?;
        Some(format!("{twice} can be in only one region, but is also in “{name}”"))
    })
}

/// Checks the numbers of orders and tampering methods against the protocol's description. The orders of a
/// map are its changes, and those of a sequence are its actions: `own` has their number and their name.
fn check_described(record: &RunRecord, about: &About, own: Option<(usize, &str)>) -> Result<(), OpenError> {
    for (index, entry) in record.script.iter().enumerate() {
        let (number, described, called, place) = match entry.what {
            Intervention::Order(_, order) => {
                let (described, called) = own.unwrap_or((about.orders.len(), "orders"));
                (order.0, described, called, "order.order")
            }
            Intervention::Tamper(_, how) => {
                (how.0.into(), about.tampers.len(), "ways to tamper with a message", "tamper.how")
            }
            _ => continue,
        };
        if usize::from(number) >= described {
            let problem = format!("{} has {described} {called}, numbered from 0", about.title);
            return Err(impossible(format!("script[{index}].do.{place}"), problem));
        }
    }
    Ok(())
}

fn check_node(place: &str, id: NodeId, topology: Topology) -> Result<(), OpenError> {
    if topology.contains(id) {
        return Ok(());
    }
    Err(impossible(place, format!("{id} is not in this run, which has {}", shown(topology))))
}

fn shown(topology: Topology) -> String {
    match topology.clients {
        0 => format!("n1 to n{}", topology.servers),
        clients => format!("n1 to n{} and c1 to c{clients}", topology.servers),
    }
}

fn check_server(place: &str, id: NodeId, topology: Topology) -> Result<(), OpenError> {
    if id.is_client() {
        return Err(impossible(place, format!("{id} is a client, but a server is required")));
    }
    check_node(place, id, topology)
}

fn check_link(place: &str, link: Link, topology: Topology) -> Result<(), OpenError> {
    if link.from == link.to {
        return Err(impossible(place, format!("{} has no link to itself", link.from)));
    }
    if link.from.is_client() && link.to.is_client() {
        return Err(impossible(
            place,
            format!("{} and {} are clients, which have no link", link.from, link.to),
        ));
    }
    check_node(place, link.from, topology)?;
    check_node(place, link.to, topology)
}

fn check_script(record: &RunRecord, topology: Topology) -> Result<(), OpenError> {
    let mut cuts = 0;
    let mut previous = (Default::default(), 0);
    for (index, entry) in record.script.iter().enumerate() {
        let place = || format!("script[{index}]");
        entry.what.check(topology).map_err(|error| impossible(place(), error.to_string()))?;
        links_of(&entry.what).try_for_each(|link| check_link(&place(), link, topology))?;
        if (entry.at, entry.rank) < previous {
            return Err(impossible(
                place(),
                "interventions must be sorted by (at, rank), and this one is out of order",
            ));
        }
        previous = (entry.at, entry.rank);
        if let Intervention::SetWall(_, links) = &entry.what {
            cuts += links.len();
        }
        if let Some(door) =
            entry.sketch.iter().flat_map(|sketch| &sketch.doors).find(|id| !topology.contains(**id))
        {
            check_node(&format!("{}.do.wall.sketch.doors", place()), *door, topology)?;
        }
    }
    if cuts > limits::CUTS {
        let problem = format!("its walls cut {cuts} links in total, but the limit is {}", limits::CUTS);
        return Err(impossible("script", problem));
    }
    Ok(())
}

/// The links that an intervention names.
fn links_of(what: &Intervention) -> impl Iterator<Item = Link> {
    let (one, many) = match what {
        Intervention::SetLink(link, _) | Intervention::ResetLink(link) => (Some(*link), None),
        Intervention::SetWall(_, links) => (None, Some(links)),
        // A server can send a message to itself.
        _ => (what.message().map(|id| id.link).filter(|link| link.from != link.to), None),
    };
    one.into_iter().chain(many.into_iter().flatten().copied())
}

fn check_expectations(expectations: &[Expectation], topology: Topology) -> Result<(), OpenError> {
    expectations.iter().try_for_each(|expectation| match expectation {
        Expectation::Mark { node: Some(node), .. }
        | Expectation::Field { node, .. }
        | Expectation::Entry { node, .. } => check_node("expect", *node, topology),
        Expectation::Rule { node: Some(node), .. } => check_node("expect", *node, topology),
        Expectation::Op { client, .. }
        | Expectation::Ops { client: Some(client), .. }
        | Expectation::ServedBehindWall { client, .. }
        | Expectation::Took { client, .. } => check_node("expect", *client, topology),
        Expectation::All(parts) | Expectation::Any(parts) | Expectation::None(parts) => {
            check_expectations(parts, topology)
        }
        _ => Ok(()),
    })
}
