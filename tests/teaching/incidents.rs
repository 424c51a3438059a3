//! Each model of a real incident cites its report, and the fix that its summary names removes the failure.

use netsplit_explore::find::{Goal, Options, Search};
use netsplit_scenarios::document::run_record::{Entry, RunRecord};
use netsplit_scenarios::edit::code;
use netsplit_scenarios::expect::check;
use netsplit_scenarios::gallery;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::time::SimTime;
use netsplit_tests::words::dictionary;
use netsplit_view::text::source_link::split;
use netsplit_words::{Language, Table, told, within};
use serde_json::{Value, json};

/// The runs that a search may need.
const RUNS: u64 = 1_000;

fn incident(path: &str) -> RunRecord {
    gallery::find(path).expect(path).record().expect(path)
}

/// The expectation `healthy` is not met in the incident, and is met after the fix.
fn assert_fixed(path: &str, fix: impl FnOnce(&mut RunRecord), healthy: &Value) {
    let checked = |mut record: RunRecord| {
        record.expect = vec![serde_json::from_str(&healthy.to_string()).expect("it is an expectation")];
        check(&record).map_err(|unmet| Vec::from_iter(unmet.iter().map(ToString::to_string)))
    };
    let mut record = incident(path);
    assert!(checked(record.clone()).is_err(), "{path} is healthy without the fix");
    fix(&mut record);
    assert_eq!(checked(record), Ok(()), "{path}");
}

fn holds(property: &str) -> Value {
    json!({ "property": { "name": property, "holds": true } })
}

fn set_to_true(record: &mut RunRecord, constant: &str) {
    let text = code::text(&record.scenario).expect("it is a script");
    let fixed = text.replace(&format!("const {constant} = false;"), &format!("const {constant} = true;"));
    code::set(&mut record.scenario, &fixed);
}

/// Changes a setting of a part, or of its call to `call`, as *Apply from the start* does.
fn prevent(record: &mut RunRecord, name: &str, call: Option<&str>, setting: &str, value: Value) {
    let mut map = record.scenario.map().expect("it has a map").expect("the map is valid");
    let part = map.parts.iter_mut().find(|part| part.name == name).expect(name);
    let kind = part.kind;
    let changed = match call {
        Some(to) => {
            part.calls.iter_mut().find(|call| call.to == to).expect(to).set(name, kind, setting, value)
        }
        None => part.set(setting, value),
    };
    changed.expect(setting);
    record.set_map(&map, &[]).expect("the map can run");
}

/// Changes a setting of a part at 30 s, long after the system has collapsed.
fn rescue(record: &mut RunRecord, name: &str, setting: &str, value: Value) {
    let map = record.scenario.map().expect("it has a map").expect("the map is valid");
    let before = map.changes.last().or(map.part(name)).expect(name);
    let mut after = before.clone();
    after.set(setting, value).expect(setting);
    for order in record.add_change(before, &after).expect("the change is allowed") {
        record.insert(Entry::new(SimTime::from_millis(30_000), order));
    }
}

#[test]
fn every_incident_is_called_a_model_and_cites_its_report_in_both_languages() {
    let table = dictionary("de").table(Language::GERMAN).expect("a table without collisions");
    let table = Table::parse(&table).expect("a table made from sorted rows is in order");
    let summaries = gallery::gallery()
        .iter()
        .filter(|item| item.topic == "Incidents")
        .map(netsplit_scenarios::gallery::GalleryItem::summary);
    let summaries = Vec::from_iter(summaries);
    let german = within(table, || Vec::from_iter(summaries.iter().copied().map(told)));
    assert_eq!(summaries.len(), 7);
    for (english, german) in summaries.into_iter().zip(german) {
        assert!(english.starts_with("A model") && german.starts_with("Ein Modell"), "{english}");
        assert!(split(english).1.is_some(), "{english}");
        assert_eq!(split(english).1, split(german).1);
    }
}

#[test]
fn cloudflare_2020_keeps_its_leader_with_pre_vote() {
    let fix = |record: &mut RunRecord| record.scenario.set_param("pre_vote", ParamValue::Switch(true));
    let healthy = json!({ "all": [
        { "mark": { "kind": "election", "at_most": 1 } },
        { "ops": { "outcome": "ok", "after": "1s", "by": "4s", "at_least": 44 } },
    ] });
    assert_fixed("raft/cloudflare-2020", fix, &healthy);
}

#[test]
fn dynamodb_2025_keeps_its_record_if_each_write_is_checked() {
    let fix = |record: &mut RunRecord| set_to_true(record, "CHECK_ON_WRITE");
    assert_fixed("script/dynamodb-2025", fix, &holds("never-an-empty-record"));
}

#[test]
fn a_search_finds_the_race_of_dynamodb_2025_and_nothing_after_the_fix() {
    let first_goal = |record: &RunRecord| {
        let search = Search::new(record, &Options::default()).expect("it can be searched");
        let finding = (0..RUNS).find_map(|number| search.trial(number).expect("it runs").finish().finding);
        finding.map(|finding| finding.goal)
    };
    let mut record = incident("script/dynamodb-2025");
    assert!(first_goal(&record) == Some(Goal::Property("never-an-empty-record".to_owned())));
    set_to_true(&mut record, "CHECK_ON_WRITE");
    assert!(first_goal(&record).is_none());
}

#[test]
fn google_cloud_2025_recovers_with_randomized_backoff() {
    let fix = |record: &mut RunRecord| set_to_true(record, "BACKOFF");
    let healthy = json!({ "together": { "name": "role", "is": "serving", "at_least": 11 } });
    assert_fixed("script/google-cloud-2025", fix, &healthy);
}

#[test]
fn github_2018_does_not_diverge_without_failover() {
    let fix = |record: &mut RunRecord| prevent(record, "MySQL", None, "failover", Value::Null);
    assert_fixed("services/github-2018", fix, &holds("nothing-lost"));
}

#[test]
fn dynamodb_2015_recovers_once_requests_are_turned_away_and_capacity_is_added() {
    let fix = |record: &mut RunRecord| {
        rescue(record, "metadata", "queue", json!(0));
        rescue(record, "metadata", "workers", json!(10));
    };
    let healthy = json!({ "ops": { "outcome": "ok", "after": "40s", "at_least": 250 } });
    assert_fixed("services/dynamodb-2015", fix, &healthy);
}

#[test]
fn slack_2022_refills_its_cache_when_requests_are_throttled() {
    let fix = |record: &mut RunRecord| rescue(record, "throttle", "concurrency", json!(3));
    let healthy = json!({ "ops": { "outcome": "ok", "after": "40s", "at_least": 130 } });
    assert_fixed("services/slack-2022", fix, &healthy);
}

#[test]
fn twilio_2013_charges_once_with_an_idempotency_key() {
    let fix =
        |record: &mut RunRecord| prevent(record, "recharge", Some("cards"), "idempotency_key", json!(true));
    assert_fixed("services/twilio-2013", fix, &holds("charged-once"));
}
