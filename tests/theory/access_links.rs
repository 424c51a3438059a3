//! All links of a node share its uplink and its downlink.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::expect::field;
use netsplit_scenarios::open::open;
use netsplit_sim::id::NodeId;
use serde_json::{Value, json};

/// When each of three servers last received a message, if `senders` each send 1,000 bytes to all others.
fn arrivals(senders: &str, access: &Value) -> [String; 3] {
    let code = format!(
        r#"fn start() {{ let s = ""; s.pad(968, 'x'); if me in {senders} {{ send(others, "m", s); }} }}
           fn on_m(from, m) {{ this.at = now; }}"#
    );
    let document = json!({
        "protocol": "script", "nodes": 3, "until": "5s", "params": { "code": code }, "access": access,
        "network": { "link": { "delay": { "constant": "1ms" } } },
    });
    let record = RunRecord::from_json(&document.to_string()).expect("valid");
    assert_eq!(RunRecord::from_json(&record.to_json()).expect("valid"), record);
    let mut run = open(&record).expect("it opens");
    run.seek(run.until()).expect("it runs");
    [0, 1, 2].map(|index| field(&*run, NodeId::server(index), "at"))
}

#[test]
fn messages_to_different_servers_queue_on_the_uplink() {
    assert_eq!(arrivals("[1]", &json!([{ "up": 10_000 }]))[1..], ["101", "201"]);
}

#[test]
fn messages_from_different_servers_queue_on_the_downlink() {
    assert_eq!(arrivals("[1, 2]", &json!([{ "node": "n3", "down": 10_000 }])), ["1", "1", "201"]);
}

#[test]
fn a_later_entry_overrides_only_what_it_names_and_the_slower_end_decides() {
    let access = json!([{ "up": 1_000, "down": 5_000 }, { "node": "n1", "up": 8_000 }]);
    assert_eq!(arrivals("[1]", &access)[1..], ["201", "251"]);
}

#[test]
fn an_unknown_node_or_a_rate_of_zero_is_refused_with_its_place() {
    for (access, place) in
        [(r#"{"node": "n9", "up": 1}"#, "access[0].node"), (r#"{"up": 0}"#, "access[0].up")]
    {
        let opened = RunRecord::from_json(&format!(r#"{{"access": [{access}]}}"#)).and_then(|it| open(&it));
        let error = opened.err().expect(access).to_string();
        assert!(error.contains(place), "{error}");
    }
}

#[test]
fn an_entry_goes_with_its_server() {
    let mut record =
        RunRecord::from_json(r#"{"access": [{"up": 9}, {"node": "n5", "up": 1}]}"#).expect("valid");
    record.set_servers(3);
    assert_eq!(Vec::from_iter(record.scenario.extension.access.iter().map(|it| it.up)), [Some(9)]);
}
