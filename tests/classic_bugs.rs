//! The properties of each classic catch its textbook bugs, which `classic_bugs/` lists as edits of the script.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use netsplit_scenarios::open::open;
use netsplit_scenarios::run_record::RunRecord;
use netsplit_scenarios::{code, gallery};
use netsplit_seeds::is_full;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::time::SimTime;
use rayon::prelude::{IntoParallelRefIterator, ParallelIterator};
use serde_json::{Map, Value};

/// The latest revision of every classic that the gallery runs.
fn classics() -> BTreeSet<String> {
    let records = gallery::gallery().iter().map(|item| item.record().expect("a gallery scenario is valid"));
    let names = records.filter_map(|record| match record.scenario.params.get("code") {
        Some(ParamValue::Name(code)) if !code.contains('\n') => code.split(' ').next().map(str::to_owned),
        _ => None,
    });
    names.collect()
}

/// A gallery scenario with some of its fields replaced.
fn scenario(path: &str, fields: &str) -> RunRecord {
    let record = gallery::find(path).expect(path).record().expect("a gallery scenario is valid");
    let mut document: Map<String, Value> =
        serde_json::from_str(&record.to_json()).expect("a document is JSON");
    document.extend(serde_json::from_str::<Map<String, Value>>(fields).expect(fields));
    document.remove("expect");
    RunRecord::from_json(&Value::from(document).to_string()).expect(fields)
}

fn violated(record: &RunRecord) -> BTreeSet<&'static str> {
    let mut run = open(record).expect("it opens");
    run.seek(run.until()).expect("it runs");
    run.violations()
        .iter()
        .map(|(_, found)| run.about().properties[usize::from(found.property)].name)
        .collect()
}

fn check(bug: &toml::Value) {
    let field = |name| bug.get(name).and_then(toml::Value::as_str);
    let [name, old, new, property, path] =
        ["name", "old", "new", "caught_by", "scenario"].map(|it| field(it).expect(it));
    let mut record = scenario(path, field("with").unwrap_or("{}"));
    let (text, without) = (code::text(&record.scenario).expect("a script").into_owned(), violated(&record));
    assert_eq!(text.matches(old).count(), 1, "{name}: the edit must apply in one place");
    record.scenario.set_param("code", ParamValue::Name(text.replace(old, new)));
    let with = violated(&record);
    assert!(with.contains(property) && !with.contains("no-mistake"), "{name}: {with:?}");
    assert!(!without.contains(property), "{name}: {property} fails without the bug too");
}

#[test]
fn every_classic_catches_at_least_four_textbook_bugs() {
    classics().par_iter().for_each(|classic| {
        let name = classic.split('@').next().unwrap_or_default();
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("classic_bugs/{name}.toml"));
        let listed: toml::Table = fs::read_to_string(file).expect(name).parse().expect(name);
        let bugs = listed["bug"].as_array().expect("a list of bugs");
        assert!(bugs.len() >= 4, "{name}");
        bugs.iter().for_each(check);
    });
}

#[test]
fn every_classic_runs_on_few_servers_or_says_how_many_it_needs() {
    for (classic, servers) in
        classics().iter().flat_map(|classic| [1, 2, 3].map(|servers| (classic, servers)))
    {
        let mut run =
            open(&RunRecord::from_json(&code::document(classic, servers)).expect("valid")).expect("it opens");
        run.seek(SimTime::from_millis(2_000)).expect("it runs");
        let error = code::stopped(&*run);
        assert!(error.as_ref().is_none_or(|error| error.contains("needs at least")), "{classic}: {error:?}");
    }
}

/// The default tier runs the first twenty seconds.
#[test]
fn every_classic_runs_ten_minutes_with_busy_clients() {
    classics().par_iter().for_each(|classic| {
        let mut document: Value =
            serde_json::from_str(&code::document(classic, 5)).expect("a document is JSON");
        document["until"] = if is_full() { "600s" } else { "20s" }.into();
        for client in document["clients"].as_array_mut().into_iter().flatten() {
            client["workload"]["closed"]["think"] = serde_json::json!({ "constant": 10_000_000 });
            client["workload"]["closed"]["count"] = 100_000.into();
        }
        let record = RunRecord::from_json(&document.to_string()).expect("it is a scenario");
        assert!(!violated(&record).contains("no-mistake"), "{classic}");
    });
}
