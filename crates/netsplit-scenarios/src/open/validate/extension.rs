//! Validation of a scenario's load, fault rules and access links.

use netsplit_sim::describe::{About, Facts};
use netsplit_sim::extension::{Action, Extension, FaultRule, Target, Users};
use netsplit_sim::id::NodeId;
use netsplit_sim::limits::STRIKES;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_sim::workload::Workload;

use super::{check_node, check_server, impossible};
use crate::document::error::{OpenError, clip};
use crate::document::limits;
use crate::document::run_record::RunRecord;

pub(super) fn check(
    record: &RunRecord,
    extension: &Extension,
    about: &About,
    facts: &Facts,
) -> Result<(), OpenError> {
    let scenario = &record.scenario;
    for (index, users) in extension.load.iter().enumerate() {
        let (place, client) = (format!("load[{index}].client"), users.client);
        check_node(&place, client, scenario.topology())?;
        check_daily(users).map_err(|problem| impossible(format!("load[{index}].daily"), problem))?;
        let problem = if !client.is_client() {
            format!("{client} is a server, but a client is required")
        } else if about.functions.is_empty() {
            format!("{} serves no requests", about.title)
        } else if extension.load[..index].iter().any(|other| other.client == client) {
            format!("{client} already has a load; add a client for the second one")
        } else if scenario.clients[usize::from(client.index())].workload != Workload::Script(Vec::new()) {
            format!("{client} has a workload and a load; remove one, or add a client for it")
        } else {
            continue;
        };
        return Err(impossible(place, problem));
    }
    for (index, access) in extension.access.iter().enumerate() {
        let place = format!("access[{index}].node");
        access.node.map_or(Ok(()), |node| check_node(&place, node, scenario.topology()))?;
    }
    let (mut strikes, mut cuts) = (0, 0);
    for (index, rule) in extension.faults.iter().enumerate() {
        let place = format!("faults[{index}]");
        check_times(rule).map_err(|problem| impossible(&place, problem))?;
        check_target(rule, record, about, facts, &format!("{place}.target"))?;
        let times = rule.times(scenario.until).take(STRIKES + 1).count();
        strikes += times;
        if rule.action == Action::Cut {
            cuts += times * scenario.topology().len().pow(2) / 2;
        }
    }
    if strikes > STRIKES || cuts > limits::CUTS {
        let problem = format!(
            "they may strike {STRIKES} times and cut {} links in all; raise `every`, or set `until`",
            limits::CUTS
        );
        return Err(impossible("faults", problem));
    }
    Ok(())
}

fn check_daily(users: &Users) -> Result<(), &'static str> {
    match users.daily {
        Some(_) if users.ramp.is_some() => Err("a load has a ramp or a daily wave; remove one"),
        Some(daily) if daily.every < SimDuration::from_millis(1) => Err("`every` must be at least 1 ms"),
        _ => Ok(()),
    }
}

fn check_times(rule: &FaultRule) -> Result<(), &'static str> {
    if rule.at == SimTime::ZERO {
        Err("`at` must be after 0, since nothing has started by then")
    } else if [rule.lasts, rule.every].contains(&Some(SimDuration::ZERO)) {
        Err("`for` and `every` must be longer than 0, or left out")
    } else if rule.lasts.zip(rule.every).is_some_and(|(lasts, every)| lasts >= every) {
        Err("`for` must be shorter than `every`, so that the fault ends before it strikes again")
    } else if rule.until.is_some_and(|until| until <= rule.at) {
        Err("`until` must be after `at`")
    } else {
        Ok(())
    }
}

fn check_target(
    rule: &FaultRule,
    record: &RunRecord,
    about: &About,
    facts: &Facts,
    place: &str,
) -> Result<(), OpenError> {
    let (topology, regions) = (record.scenario.topology(), record.regions().cloned().unwrap_or_default());
    let problem = match &rule.target {
        Target::Node(id) if rule.action == Action::Cut => return check_node(place, *id, topology),
        Target::PartOf(_) if !record.scenario.has_map() => {
            "only a service map has parts; name a server".to_owned()
        }
        Target::Node(id) | Target::PartOf(id) => return check_server(place, *id, topology),
        Target::Leader | Target::LeaderRegion if !facts.has_leaders() => {
            format!("{} has no leader; name a server or a region", about.title)
        }
        Target::LeaderRegion if regions.0.is_empty() => "this run has no regions; use leader".to_owned(),
        Target::Region(name) if regions.0.iter().all(|region| region.name != *name) => {
            let names = regions.0.iter().map(|region| region.name.as_str());
            let known =
                Vec::from_iter(["a server such as n1", "leader", "leader-region"].into_iter().chain(names));
            format!("there is no region “{}”; a target is one of: {}", clip(name), known.join(", "))
        }
        Target::Region(name) if rule.action != Action::Cut => {
            if rule.target.members(NodeId::server(0), &regions, topology).iter().any(|id| !id.is_client()) {
                return Ok(());
            }
            format!("“{}” has no servers; move one there, or use cut", clip(name))
        }
        _ => return Ok(()),
    };
    Err(impossible(place, problem))
}
