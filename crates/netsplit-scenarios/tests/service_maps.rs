//! Documents with a service map, and edits of their map.

use netsplit_map::{Kind, Map, Part};
use netsplit_scenarios::document::run_record::{Entry, RunRecord};
use netsplit_scenarios::edit::service_map::settings_at;
use netsplit_scenarios::faults::whole_faults::whole_faults_of;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::link::{Position, load, share};
use netsplit_scenarios::open::{check, open};
use netsplit_sim::id::{NodeId, OrderName};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::SimTime;
use serde_json::{Value, json};

fn shop() -> Value {
    json!({ "parts": [
        { "name": "users", "kind": "users", "calls": ["api"] },
        { "name": "api", "kind": "service", "instances": 2, "calls": ["db"] },
        { "name": "db", "kind": "database" }
    ]})
}

fn record() -> (RunRecord, Map) {
    let map = Map::from_json(&shop()).expect("it is a map");
    (RunRecord::from_map("Shop", &map).expect("it can run"), map)
}

/// Gives a part 32 workers after one second.
fn change(record: &mut RunRecord, part: &Part) {
    for order in record.add_change(part, &Part { workers: 32, ..part.clone() }).expect("it fits") {
        record.insert(Entry::new(SimTime::from_millis(1_000), order));
    }
}

#[test]
fn the_participants_follow_from_the_map_and_survive_a_file_and_a_link() {
    let record = RunRecord::from_json(&json!({ "protocol": "services", "map": shop() }).to_string()).unwrap();
    assert_eq!((record.scenario.nodes, record.scenario.clients.len()), (3, 1));
    let written: Value = serde_json::from_str(&record.to_json()).unwrap();
    assert_eq!((&written["map"], &written["params"]), (&shop(), &json!({})));
    let link = share(&record, &Position::default(), &[]).to_string();
    assert_eq!(load(&parse_fragment(&link).unwrap()).unwrap().record, record);
}

#[test]
fn a_document_that_does_not_fit_its_map_is_refused_with_the_place() {
    let order = json!([{ "at": 1, "do": { "order": { "node": "n1", "order": 0 } } }]);
    for (document, expected) in [
        (json!({ "map": shop() }), "map: raft runs no map"),
        (json!({ "protocol": "services" }), "map: services needs a map"),
        (json!({ "protocol": "services", "map": { "parts": [] } }), "map: a map needs a part"),
        (json!({ "protocol": "services", "map": "x".repeat(300_000) }), "map: it exceeds the limit"),
        (json!({ "protocol": "services", "map": shop(), "nodes": 4 }), "map: its parts fix"),
        (json!({ "protocol": "services", "(map)": shop().to_string() }), "(map) is not a known field"),
        (json!({ "protocol": "services", "map": shop(), "script": order }), "has 0 changes"),
    ] {
        let error = RunRecord::from_json(&document.to_string()).unwrap_err().to_string();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn faults_and_loads_follow_their_parts() {
    let (mut record, mut map) = record();
    record.change_extension(|extension| extension.load[0].keys = 7);
    for server in [1, 2] {
        record.insert(Entry::new(SimTime(5), Intervention::Pause(NodeId::server(server))));
    }
    map.parts[1].instances = 1;
    (map.parts[1].calls[0].to, map.parts[2].name) = ("store".to_owned(), "store".to_owned());
    map.parts.insert(0, Part::new("robots", Kind::Users));
    record.set_map(&map, &[("db", "store")]).unwrap();
    check(&record).unwrap();
    assert_eq!(record.script, [Entry::new(SimTime(5), Intervention::Pause(NodeId::server(1)))]);
    assert_eq!(Vec::from_iter(record.scenario.extension.load.iter().map(|users| users.keys)), [100, 7]);
    let before = record.clone();
    assert!(record.set_map(&Map::default(), &[]).is_err());
    assert_eq!(record, before);
}

#[test]
fn a_change_is_one_entry_and_applies_from_its_time() {
    let (mut record, map) = record();
    change(&mut record, &map.parts[1]);
    assert_eq!(whole_faults_of(&record.script, true), [[0, 1]]);
    let (map, mut run) = (record.scenario.map().unwrap().unwrap(), open(&record).unwrap());
    for (millis, workers) in [(1_500, 32), (500, 16)] {
        run.seek(SimTime::from_millis(millis)).unwrap();
        assert_eq!(settings_at(&map, &*run, "api").unwrap().workers, workers);
    }
}

#[test]
fn a_change_that_no_longer_fits_goes_with_its_orders_and_the_others_are_renumbered() {
    let (mut record, map) = record();
    map.parts[1..].iter().for_each(|part| change(&mut record, part));
    let mut map = record.scenario.map().unwrap().unwrap();
    map.parts[1].instances = 3;
    record.set_map(&map, &[]).unwrap();
    check(&record).unwrap();
    assert_eq!(record.scenario.map().unwrap().unwrap().changes, map.changes[1..]);
    // The database's callers get its change too, the new one included.
    let orders = [3, 0, 1, 2].map(|server| Intervention::Order(NodeId::server(server), OrderName(0)));
    assert_eq!(Vec::from_iter(record.script.into_iter().map(|entry| entry.what)), orders);
}

#[test]
fn a_record_and_its_run_share_one_parsed_map() {
    let (record, _) = record();
    let [stored, running] = [record.scenario.extension.clone(), open(&record).unwrap().extension().clone()]
        .map(|it| it.map.unwrap());
    assert!(std::ptr::eq(Map::of(&stored).unwrap(), Map::of(&running).unwrap()));
}

#[test]
fn a_load_beyond_its_limits_is_reported_and_later_edits_lose_nothing() {
    let (mut record, map) = record();
    record.change_extension(|extension| extension.load[0].start = SimTime::MAX);
    let load = record.scenario.extension.load.clone();
    record.change_extension(|extension| extension.warm_up = Some(SimTime::ZERO));
    record.set_map(&map, &[]).unwrap();
    assert_eq!(record.scenario.extension.load, load);
    assert!(check(&record).unwrap_err().to_string().contains("load[0].start"));
}
