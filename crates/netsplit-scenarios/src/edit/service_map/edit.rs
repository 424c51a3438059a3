//! Gives a record another map, and lets everything that refers to servers, clients and changes follow.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_map::{Kind, Map, Part, Problem, Routes};
use netsplit_protocols::services;
use netsplit_sim::extension::{Embedded, Rate, Users};
use netsplit_sim::id::{NodeId, OrderName};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::workload::{ClientSpec, Mix, Workload};
use netsplit_words::say;

use crate::document::limits;
use crate::document::run_record::{Entry, RunRecord};
use crate::document::versions::ENGINE;
use crate::registry;

/// The settings of a new map's run.
const NEW_RUN: &str =
    r#"{"until": "120s", "speed": 250000, "network": {"link": {"delay": {"constant": "1ms"}}}}"#;
/// The load of new users: keys, and the share of reads in parts per million.
const NEW_LOAD: (u32, u32) = (100, 800_000);

/// The old and the new names of parts.
type Renamed<'a> = &'a [(&'a str, &'a str)];

impl RunRecord {
    /// A run of this map, with the usual load.
    pub fn from_map(title: &str, map: &Map) -> Result<Self, Problem> {
        map.check()?;
        // The protocol is named afterwards, because the page may not have loaded it yet.
        let mut record = Self::from_json(NEW_RUN).map_err(|error| problem(error.to_string()))?;
        let scenario = &mut record.scenario;
        (scenario.protocol, scenario.engine) = (services::NAME.to_owned(), ENGINE);
        scenario.behaviour = registry::behaviour(services::NAME).unwrap_or(scenario.behaviour);
        scenario.title = title.chars().take(limits::TITLE).collect();
        scenario.params.clear();
        record.set_map(map, &[])?;
        Ok(record)
    }

    /// Replaces the map. Faults, regions, loads and retry policies follow their nodes by the names of the parts;
    /// `renamed` has the old and the new name of each renamed part. What no longer fits is dropped. On error,
    /// nothing changes.
    pub fn set_map(&mut self, map: &Map, renamed: &[(&str, &str)]) -> Result<(), Problem> {
        let map = with_fitting_changes(map, renamed)?;
        let text = text_of(&map)?;
        let before = self.scenario.map().transpose()?.unwrap_or_default();
        let kept = (unplaced(&before) == unplaced(&map)).then(|| self.expect.clone());
        self.follow_changes(&before, &map, renamed);
        self.follow_nodes(&before, &map, renamed);
        self.change_extension(|extension| extension.map = Some(text));
        self.expect = kept.unwrap_or_default();
        Ok(())
    }

    /// Lists `after` among the map's changes, and returns the orders that switch to it from `before`. They
    /// belong at one instant.
    pub fn add_change(&mut self, before: &Part, after: &Part) -> Result<Vec<Intervention>, Problem> {
        let mut map = self.scenario.map().transpose()?.unwrap_or_default();
        let change = Part { at: None, ..after.clone() };
        let number = map.changes.iter().position(|other| *other == change).unwrap_or(map.changes.len());
        if number == map.changes.len() {
            map.changes.push(change);
        }
        // This also limits the number.
        map.check()?;
        let text = text_of(&map)?;
        self.change_extension(|extension| extension.map = Some(text));
        let order = |id| Intervention::Order(id, OrderName(number as u16));
        Ok(map.affected(before, after).into_iter().map(order).collect())
    }

    fn follow_changes(&mut self, before: &Map, map: &Map, renamed: Renamed<'_>) {
        let number = |order: OrderName| {
            let change = with_names(before.changes.get(usize::from(order.0))?, renamed);
            u16::try_from(map.changes.iter().position(|other| *other == change)?).ok()
        };
        self.script.retain_mut(|entry| match &mut entry.what {
            Intervention::Order(_, order) => number(*order).map(|number| order.0 = number).is_some(),
            _ => true,
        });
    }

    fn follow_nodes(&mut self, before: &Map, map: &Map, renamed: Renamed<'_>) {
        let (successors, topology) = (successors(before, map, renamed), map.topology());
        let idle = ClientSpec { home: None, roaming: false, workload: Workload::Script(Vec::new()) };
        let mut clients = vec![idle; topology.clients.into()];
        for (old, spec) in self.scenario.topology().clients().zip(&self.scenario.clients) {
            if let Some(new) = successors.get(&old) {
                clients[usize::from(new.index())] = spec.clone();
            }
        }
        (self.scenario.nodes, self.scenario.clients) = (topology.servers, clients);
        self.rename(&|id| successors.get(&id).copied());
        self.change_extension(|extension| extension.load.sort_by_key(|users| users.client));
        let known = BTreeSet::from_iter(successors.into_values());
        let ((keys, reads), routes) = (NEW_LOAD, Routes::of(map));
        for (position, part) in map.parts.iter().enumerate() {
            let nodes = map.nodes(position);
            for (place, id) in nodes.iter().enumerate().filter(|(_, id)| !known.contains(*id)) {
                if part.kind == Kind::Users {
                    let rate = Rate::new(routes.usual_rate(position)).unwrap_or_default();
                    let reads = match [true, false].map(|is_read| routes.serves(position, is_read)) {
                        [false, true] => 0,
                        [true, false] => 1_000_000,
                        _ => reads,
                    };
                    self.set_users(Users::new(*id, rate, &Mix::uniform(keys, reads)));
                } else if let Some(neighbor) = nodes[..place].last() {
                    self.put_beside(*id, *neighbor);
                    self.copy_orders(*neighbor, *id);
                }
            }
        }
    }

    /// Gives a new instance the changes that another instance of its part gets.
    fn copy_orders(&mut self, from: NodeId, to: NodeId) {
        for entry in std::mem::take(&mut self.script) {
            let copy = match entry.what {
                Intervention::Order(id, order) if id == from => {
                    Some(Entry { what: Intervention::Order(to, order), ..entry.clone() })
                }
                _ => None,
            };
            self.script.extend([entry].into_iter().chain(copy));
        }
    }
}

/// The new id of each node that is still there. A replica keeps its shard and its place in it.
fn successors(before: &Map, map: &Map, renamed: Renamed<'_>) -> BTreeMap<NodeId, NodeId> {
    let mut successors = BTreeMap::new();
    for (position, part) in before.parts.iter().enumerate() {
        let Some(now) = map.position(new_name(&part.name, renamed)) else { continue };
        let [old_size, new_size] = [part, &map.parts[now]].map(|part| usize::from(part.replicas.max(1)));
        let (old, new) = (before.nodes(position), map.nodes(now));
        for (old, new) in old.chunks(old_size).zip(new.chunks(new_size)) {
            let pairs = old.iter().copied().zip(new.iter().copied());
            successors.extend(pairs.filter(|(old, new)| old.is_client() == new.is_client()));
        }
    }
    successors
}

/// The map with those of its changes that its parts can still switch to.
fn with_fitting_changes(map: &Map, renamed: Renamed<'_>) -> Result<Map, Problem> {
    let mut fitting = Map { parts: map.parts.clone(), changes: Vec::new() };
    fitting.check()?;
    // The caller may have renamed the part in the changes already.
    let pending = Vec::from_iter(renamed.iter().copied().filter(|(old, _)| map.part(old).is_none()));
    for change in &map.changes {
        fitting.changes.push(with_names(change, &pending));
        if fitting.check().is_err() {
            fitting.changes.pop();
        }
    }
    Ok(fitting)
}

fn new_name<'a>(name: &'a str, renamed: Renamed<'a>) -> &'a str {
    renamed.iter().find(|(old, _)| *old == name).map_or(name, |(_, new)| *new)
}

fn with_names(part: &Part, renamed: Renamed<'_>) -> Part {
    let mut part = part.clone();
    for name in part.calls.iter_mut().map(|call| &mut call.to).chain([&mut part.name]) {
        *name = new_name(name, renamed).to_owned();
    }
    part
}

/// The map without the places of its parts, which do not affect a run.
fn unplaced(map: &Map) -> Map {
    let mut map = map.clone();
    map.parts.iter_mut().for_each(|part| part.at = None);
    map
}

fn text_of(map: &Map) -> Result<Embedded, Problem> {
    let (text, most) = (map.to_json().to_string(), limits::MAP_BYTES);
    if text.len() > most {
        return Err(problem(say!(
            "the map exceeds the limit of {most} bytes; remove parts or changes",
            most
        )));
    }
    Ok(Embedded::new(&text))
}

pub(super) fn problem(text: String) -> Problem {
    Problem { part: None, call: None, text }
}
