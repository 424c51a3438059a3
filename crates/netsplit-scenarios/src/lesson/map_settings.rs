//! The settings of a service map, as lessons name them: `api.workers` for a part, `api>db.timeout` for a call.

use std::collections::BTreeSet;

use netsplit_map::Part;
use netsplit_sim::intervention::Intervention;
use netsplit_words::say;
use serde_json::Value;

use super::action::{Done, LessonAction, perform};
use super::allowed_changes::AllowedChanges;
use super::control::time;
use crate::document::Scenario;
use crate::document::error::OpenError;
use crate::document::run_record::RunRecord;
use crate::edit::service_map::settings_at;
use crate::open::open;
use crate::registry;

/// The disallowed differences from the lesson's map, whether they hold from the start or are ordered later.
pub(super) fn differences(lesson: &RunRecord, given: &RunRecord, may: &AllowedChanges) -> Vec<String> {
    let (Some(ours), Some(theirs)) = (json(&lesson.scenario), json(&given.scenario)) else {
        return Vec::new();
    };
    let (own, parts) = (list(&ours["parts"]), list(&theirs["parts"]));
    if !own.iter().map(shape).eq(parts.iter().map(shape)) {
        return vec![say!("its map has other parts or calls than the lesson’s").to_owned()];
    }
    let mut changed = BTreeSet::new();
    let is_new = |change: &&Value| !ordered(lesson, &ours).any(|known| known == *change);
    for part in parts.iter().chain(ordered(given, &theirs).filter(is_new)) {
        let before = own.iter().find(|own| own["name"] == part["name"]).map(settings).unwrap_or_default();
        changed.extend(before.symmetric_difference(&settings(part)).map(|(name, ..)| name.clone()));
    }
    let forbidden = changed.iter().filter(|name| !may.setting(name));
    forbidden.map(|name| say!("the setting {name} may not be changed here", name)).collect()
}

/// The map without its defaults. It is read through the registry, so that other lessons load no code of maps.
fn json(scenario: &Scenario) -> Option<Value> {
    let read = registry::find(&scenario.protocol)?.outline?;
    read(scenario.extension.map.as_ref()?).ok().map(|outline| outline.json)
}

/// The changes that a run applies. A map keeps those whose orders were removed.
fn ordered<'a>(record: &'a RunRecord, map: &'a Value) -> impl Iterator<Item = &'a Value> {
    record.script.iter().filter(|entry| !entry.muted).filter_map(move |entry| match &entry.what {
        Intervention::Order(_, order) => map["changes"].get(usize::from(order.0)),
        _ => None,
    })
}

fn list(json: &Value) -> &[Value] {
    json.as_array().map_or(&[][..], Vec::as_slice)
}

/// A part's name and kind, and what it calls.
fn shape(part: &Value) -> (&Value, &Value, Vec<&str>) {
    (&part["name"], &part["kind"], list(&part["calls"]).iter().map(callee).collect())
}

fn callee(call: &Value) -> &str {
    call.as_str().or(call["to"].as_str()).unwrap_or_default()
}

/// The name and value of each setting of a part and of its calls. A position tells two calls to one part apart.
fn settings(part: &Value) -> BTreeSet<(String, usize, String)> {
    let name = part["name"].as_str().unwrap_or_default();
    let calls = list(&part["calls"]).iter().map(|call| (format!("{name}>{}", callee(call)), call));
    let mut all = BTreeSet::new();
    for (position, (owner, json)) in std::iter::once((name.to_owned(), part)).chain(calls).enumerate() {
        for (setting, value) in json.as_object().into_iter().flatten() {
            if !["at", "calls", "to"].contains(&setting.as_str()) {
                all.insert((format!("{owner}.{setting}"), position, value.to_string()));
            }
        }
    }
    all
}

/// Changes a setting as the editor does: `api.workers=4` from the start, `20s api>db.timeout=300ms` during the run.
/// This links the code of maps, and only sample solutions need it.
pub fn change(record: &mut RunRecord, text: &str) -> Result<(), OpenError> {
    let bad = |problem: String| OpenError::Impossible { place: text.to_owned(), problem };
    let timed = text.split_once(' ').and_then(|(at, rest)| Some((time(at)?, rest)));
    let (owner, setting, value) = assignment(timed.map_or(text, |(_, rest)| rest))
        .ok_or_else(|| bad("expected a setting, such as api.workers=4 or 20s api>db.timeout=300ms".into()))?;
    let (name, to) = owner.split_once('>').map_or((owner, None), |(name, to)| (name, Some(to)));
    let map = record.scenario.map().ok_or_else(|| bad("this run has no map".into()))?;
    let mut map = map.map_err(|problem| bad(problem.to_string()))?;
    let unknown = || bad(format!("the map has no part {name}"));
    let Some((at, _)) = timed else {
        let part = map.parts.iter_mut().find(|part| part.name == name).ok_or_else(unknown)?;
        set(part, to, setting, value).map_err(bad)?;
        return record.set_map(&map, &[]).map_err(|problem| bad(problem.to_string()));
    };
    let mut run = open(record)?;
    let _as_far_as_it_goes = run.seek(at.min(run.until()));
    let before = settings_at(&map, &*run, name).ok_or_else(unknown)?;
    let mut after = before.clone();
    set(&mut after, to, setting, value).map_err(bad)?;
    let orders = record.add_change(&before, &after).map_err(|problem| bad(problem.to_string()))?;
    let actions: Vec<Done> =
        orders.into_iter().map(|what| Done { at, what: LessonAction::One(what) }).collect();
    perform(record, &actions)
}

/// Splits `api>db.timeout=300ms`. A value that is not JSON is a string.
fn assignment(text: &str) -> Option<(&str, &str, Value)> {
    let (name, value) = text.split_once('=')?;
    let (owner, setting) = name.rsplit_once('.')?;
    Some((owner, setting, serde_json::from_str(value).unwrap_or_else(|_| value.into())))
}

fn set(part: &mut Part, to: Option<&str>, setting: &str, value: Value) -> Result<(), String> {
    let done = match to {
        None => part.set(setting, value),
        Some(to) => match part.calls.iter_mut().find(|call| call.to == to) {
            Some(call) => call.set(&part.name, part.kind, setting, value),
            None => return Err(format!("{} does not call {to}", part.name)),
        },
    };
    done.map_err(|problem| problem.to_string())
}
