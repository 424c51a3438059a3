//! The shortest document of a record: no defaults, times with units, and names for numbers.
//!
//! No table here says which fields are times or have defaults. Each change is tried, and is kept if the reader still
//! gives the same record.

use netsplit_sim::describe::{ParamKind, ParamValue};
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use serde_json::{Map, Value, json};

use crate::document::defaults::Defaults;
use crate::document::run_record::RunRecord;
use crate::open::read_record;
use crate::registry::{self, presets};

pub(super) fn document(record: &RunRecord) -> Value {
    let defaults = Defaults::frozen();
    let mut fields: Map<String, Value> = serde_json::from_str(&record.to_slim_json()).expect("an object");
    // Each entry is shortened on its own, so that a trial reads only that entry.
    let mut rest = Map::new();
    for name in ["script", "expect"] {
        let Some(Value::Array(entries)) = fields.remove(name) else { continue };
        let short = |entry| shortened(json!({ name: [entry] }), &defaults)[name][0].take();
        rest.insert(name.to_owned(), entries.into_iter().map(short).collect());
    }
    // A record keeps its map as it was written.
    if let Some(map) = fields.remove("map") {
        rest.insert("map".to_owned(), map);
        remove_participants_of_map(&mut fields);
    }
    let mut document = shortened(fields.into(), &defaults);
    document.as_object_mut().expect("an object").extend(rest);
    document["protocol"] = record.scenario.protocol.as_str().into();
    shorten_params(&mut document, record);
    name_numbers(&mut document, record);
    document
}

fn remove_participants_of_map(fields: &mut Map<String, Value>) {
    fields.remove("nodes");
    let clients = fields.get("clients").and_then(Value::as_array);
    if clients.is_some_and(|clients| clients.iter().all(|client| *client == json!({}))) {
        fields.remove("clients");
    }
}

fn shortened(mut document: Value, defaults: &Defaults) -> Value {
    let read = |mut document: Value| {
        defaults.fill(&mut document);
        read_record(&document).ok()
    };
    let record = read(document.clone()).expect("a part of a document is a document");
    for pointer in pointers(&document, "") {
        let trials = [without_field(&document, &pointer), with_unit(&document, &pointer)];
        let is_same = |trial: &Value| read(trial.clone()).as_ref() == Some(&record);
        if let Some(shorter) = trials.into_iter().flatten().find(is_same) {
            document = shorter;
        }
    }
    document
}

/// The JSON pointer of everything inside a value, outermost first.
fn pointers(value: &Value, own: &str) -> Vec<String> {
    let children: Vec<(String, &Value)> = match value {
        Value::Object(fields) => fields.iter().map(|(name, it)| (format!("{own}/{name}"), it)).collect(),
        Value::Array(items) => (0..).zip(items).map(|(index, it)| (format!("{own}/{index}"), it)).collect(),
        _ => Vec::new(),
    };
    let mut all = Vec::new();
    for (pointer, child) in children {
        let inside = pointers(child, &pointer);
        all.push(pointer);
        all.extend(inside);
    }
    all
}

fn without_field(document: &Value, pointer: &str) -> Option<Value> {
    let (parent, name) = pointer.rsplit_once('/')?;
    let mut trial = document.clone();
    trial.pointer_mut(parent)?.as_object_mut()?.remove(name)?;
    Some(trial)
}

fn with_unit(document: &Value, pointer: &str) -> Option<Value> {
    let time = time(document.pointer(pointer)?)?;
    let mut trial = document.clone();
    *trial.pointer_mut(pointer)? = time;
    Some(trial)
}

/// Nanoseconds in the largest unit that fits, without rounding. Zero needs no unit.
fn time(nanoseconds: &Value) -> Option<Value> {
    let signed = nanoseconds.as_i64()?;
    let nanos = signed.unsigned_abs();
    let units = [("s", 9), ("ms", 6), ("us", 3), ("ns", 0)];
    let (unit, digits) = units.into_iter().find(|(_, digits)| nanos >= 10_u64.pow(*digits))?;
    let size = 10_u64.pow(digits);
    let decimal = format!("{}.{:0width$}", nanos / size, nanos % size, width = digits as usize);
    let sign = if signed < 0 { "-" } else { "" };
    Some(format!("{sign}{}{unit}", decimal.trim_end_matches('0').trim_end_matches('.')).into())
}

/// Only the protocol knows its presets, and which parameters are times.
fn shorten_params(document: &mut Value, record: &RunRecord) {
    let protocol = &record.scenario.protocol;
    if let Some(params) = document.get_mut("params").and_then(Value::as_object_mut) {
        for preset in presets::all_names(protocol) {
            let with_preset = params_beside(preset, record);
            if with_preset.len() < params.len() {
                *params = with_preset;
            }
        }
        if let Some(leader) = params.get_mut(presets::FIRST_LEADER)
            && let Some(index) = leader.as_u64().and_then(|number| number.checked_sub(1))
        {
            *leader = NodeId::server(index as u16).to_string().into();
        }
    }
    let rollouts = (0..record.scenario.rollouts.len()).map(|index| format!("/rollouts/{index}"));
    let described = (registry::find(protocol).expect("the record was validated").about)().params;
    for owner in rollouts.chain([String::new()]) {
        for param in described.iter().filter(|param| matches!(param.kind, ParamKind::Duration { .. })) {
            if let Some(value) = document.pointer_mut(&format!("{owner}/params/{}", param.name))
                && let Some(time) = time(value)
            {
                *value = time;
            }
        }
    }
}

/// A preset, and the record's parameters that differ from it.
fn params_beside(preset: &str, record: &RunRecord) -> Map<String, Value> {
    let named = json!({ "protocol": record.scenario.protocol, "params": { presets::PARAMETER: preset } });
    let base = RunRecord::from_json(&named.to_string()).expect("a preset is valid").scenario.params;
    let differs = |(name, value): &(&String, &ParamValue)| base.get(*name) != Some(value);
    let mut params = Map::from_iter([(presets::PARAMETER.to_owned(), preset.into())]);
    for (name, value) in record.scenario.params.iter().filter(differs) {
        params.insert(name.clone(), json!(value));
    }
    params
}

/// Names the timers, orders and ways to tamper. The changes of a map have no names.
fn name_numbers(document: &mut Value, record: &RunRecord) {
    let about = registry::about_in(&record.scenario).expect("the record was validated");
    for (index, entry) in record.script.iter().enumerate() {
        let (verb, field, name) = match entry.what {
            Intervention::FireTimer(_, timer) => {
                ("fire_timer", "timer", about.timers[usize::from(timer.0)].name.trim_end_matches(" timer"))
            }
            Intervention::Order(_, order) if !record.scenario.has_map() => {
                ("order", "order", about.orders[usize::from(order.0)].name)
            }
            Intervention::Tamper(_, how) => ("tamper", "how", about.tampers[usize::from(how.0)].name),
            _ => continue,
        };
        document["script"][index]["do"][verb][field] = name.replace(' ', "-").into();
    }
}
