//! Tests which documents are valid, and the error messages for invalid ones.

use std::collections::BTreeSet;
use std::path::Path;
use std::{env, fs};

use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::document::limits;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::link::fragment::Fragment;
use netsplit_scenarios::link::{Position, load, load_text, share};
use netsplit_scenarios::open::check;
use netsplit_scenarios::registry::protocols;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::encode::Digest;
use netsplit_sim::history::Operation;
use netsplit_sim::history::Value::Absent;
use netsplit_sim::id::Link;
use netsplit_sim::network::LinkModel;
use netsplit_sim::time::SimTime;
use netsplit_sim::workload::{ClientSpec, Workload};
use proptest::prelude::{ProptestConfig, prop_assert_eq, proptest};
use serde_json::Value;

proptest! {
    #![proptest_config(ProptestConfig::with_cases(netsplit_seeds::cases(200)))]

    #[test]
    fn a_record_is_read_as_it_was_written(record in crate::common::record()) {
        prop_assert_eq!(RunRecord::from_json(&record.to_json()), Ok(record));
    }
}

/// The frozen defaults, and the file with the digest of each part. Published links rely on them, so parts may
/// be added but never changed.
const DEFAULTS: [&str; 2] =
    ["../netsplit-scenarios/defaults/1.json", "../netsplit-scenarios/defaults/1.digests"];

fn read(file: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(file)).expect("it is committed")
}

/// The name and digest of each part. Each parameter is one, so that a protocol can get more.
fn parts(defaults: &str) -> Vec<String> {
    let defaults: Value = serde_json::from_str(defaults).expect("the defaults are JSON");
    let protocols = defaults["params"].as_object().expect("by protocol");
    let shared = ["document", "elements"].map(|name| (name.to_owned(), &defaults[name]));
    let params = protocols.iter().flat_map(|(protocol, params)| {
        params
            .as_object()
            .expect("by name")
            .iter()
            .map(move |(name, value)| (format!("{protocol}.{name}"), value))
    });
    let parts = shared.into_iter().chain(params);
    parts.map(|(name, part)| format!("{name} {}\n", Digest::of_bytes(part.to_string().as_bytes()))).collect()
}

/// Appends the parameters of protocols that have no frozen defaults yet.
fn add_new_protocols() {
    let [mut defaults, _] = DEFAULTS.map(read);
    for about in protocols() {
        if !defaults.contains(&format!("    \"{}\": {{", about.name)) {
            let params = about.params.iter().map(|param| {
                let default = match param.kind.default() {
                    ParamValue::Number(number) => number.to_string(),
                    ParamValue::Switch(on) => on.to_string(),
                    ParamValue::Name(name) => format!("\"{name}\""),
                };
                format!("      \"{}\": {default}", param.name)
            });
            let params = params.collect::<Vec<_>>().join(",\n");
            let before = defaults.strip_suffix("\n  }\n}\n").expect("it ends with the protocols");
            defaults = format!("{before},\n    \"{}\": {{\n{params}\n    }}\n  }}\n}}\n", about.name);
        }
    }
    for (file, text) in DEFAULTS.iter().zip([&defaults, &parts(&defaults).concat()]) {
        fs::write(Path::new(env!("CARGO_MANIFEST_DIR")).join(file), text)
            .expect("the checkout can be written");
    }
}

#[test]
fn the_defaults_of_schema_1_are_frozen_and_hold_every_parameter_of_every_protocol() {
    let frozen = read(DEFAULTS[1]);
    if env::var_os("UPDATE_DEFAULTS").is_some() {
        add_new_protocols();
    }
    let defaults = read(DEFAULTS[0]);
    let now = parts(&defaults);
    for part in frozen.split_inclusive('\n') {
        assert!(now.iter().any(|now| now == part), "{part} has changed: add, never change");
    }
    assert_eq!(now.concat(), read(DEFAULTS[1]), "`cargo xtask accept` adds what is new");
    let defaults: Value = serde_json::from_str(&defaults).expect("the defaults are JSON");
    for about in protocols() {
        let frozen = defaults["params"][about.name].as_object().into_iter().flat_map(|params| params.keys());
        let described: BTreeSet<_> = about.params.iter().map(|param| param.name).collect();
        assert_eq!(frozen.map(String::as_str).collect::<BTreeSet<_>>(), described, "{}", about.name);
    }
}

#[test]
fn a_document_with_every_field_has_them_all_written() {
    let text = crate::common::plain().to_json();
    assert_eq!(text.matches("\"schema\": 2").count(), 1);
    for field in ["\"bandwidth\": null", "\"under_way\": \"drop\"", "\"election_timeout_min\""] {
        assert!(text.contains(field), "{field} is missing in {text}");
    }
}

/// The settings of all links, and of the link that is an exception, in a file that starts with these fields.
fn link_and_exception(start: &str) -> [LinkModel; 2] {
    let network = r#"{"link": {"delay": {"constant": "1ms"}, "fifo": true, "loss": 5},
                     "links": [{"on": "n1>n2", "link": {"loss": 0}}]}"#;
    let file = format!(r#"{{{start} "network": {network}}}"#);
    let record = load_text(&Fragment::default(), &file).unwrap().record;
    let shared = load(&share(&record, &Position::default(), &[])).unwrap().record;
    assert_eq!(shared, record, "a link keeps the settings");
    [record.scenario.network.link, record.scenario.network.links[0].1.clone()]
}

#[test]
fn an_exception_inherits_the_settings_of_all_links() {
    for start in ["", r#""schema": 2,"#] {
        let [link, exception] = link_and_exception(start);
        assert_ne!(exception.loss_ppm, link.loss_ppm);
        assert_eq!(LinkModel { loss_ppm: link.loss_ppm, ..exception }, link);
    }
}

#[test]
fn an_exception_in_schema_1_inherits_nothing() {
    let [_, exception] = link_and_exception(r#""schema": 1,"#);
    assert_eq!(exception, RunRecord::from_json("{}").unwrap().scenario.network.link);
}

/// Asserts that the document is rejected with a message that contains `part`.
fn refuses(document: &str, part: &str) {
    let error = RunRecord::from_json(document).err().unwrap_or_else(|| panic!("{document} was read"));
    let sentence = error.to_string();
    assert!(sentence.contains(part), "{document:.200}\n says: {sentence}\n not: {part}");
}

#[test]
fn a_bad_field_is_named_with_what_is_allowed() {
    refuses(r#"{"nodes": 0}"#, "nodes must be a whole number from 1 to 100, not 0");
    refuses(r#"{"nodes": 101}"#, "nodes must be a whole number from 1 to 100, not 101");
    refuses(r#"{"nodes": 2.5}"#, "nodes must be a whole number from 1 to 100, not 2.5");
    refuses(r#"{"until": 7200000000001}"#, "until must be a time with its unit, from 1ns to 2h");
    refuses(r#"{"seed": 7}"#, "seed must be a whole number in quotes, such as \"7\", not 7");
    refuses(r#"{"seed": "seven"}"#, "not “seven”");
    refuses(r#"{"engien": 1}"#, "engien is not a known field; the known fields are engine, protocol,");
    refuses(
        r#"{"network": {"lnk": 1}}"#,
        "network.lnk is not a known field; the known fields are link, links",
    );
    refuses(r#"{"disk": {"gauss": 1}}"#, "disk must be an object with one field, one of constant, uniform");
    refuses(
        r#"{"disk": {"uniform": {"min": 9, "max": 1}}}"#,
        "min must be at most max, but 9 is more than 1",
    );
    refuses(r#"{"disk": {"pareto": {"scale": 9}}}"#, "disk.pareto.shape is missing");
    refuses(r#"{"disk": {"empirical": [[5, 1], [5, 2]]}}"#, "in ascending order");
    refuses(r#"{"disk": {"mixture": []}}"#, "at least one part with a weight above 0");
    refuses(r#"{"disk": {"mixture": [{"weight": 1, "of": {"mixture": []}}]}}"#, "disk.mixture[0].of");
    refuses(
        r#"{"network": {"link": {"loss": 1000001}}}"#,
        "network.link.loss must be a whole number of parts per million from 0 to 1000000",
    );
    refuses(r#"{"network": {"link": {"bandwidth": 0}}}"#, "bytes per second, or null, from 1");
    refuses(
        r#"{"network": {"under_way": "vanish"}}"#,
        "network.under_way must be one of drop, deliver, hold, not “vanish”",
    );
    refuses(r#"{"speed": 0}"#, "speed must be");
    refuses(r#"{"title": 5}"#, "title must be a string of at most 120 characters, not 5");
    refuses("[]", "a scenario must be an object with fields such as protocol");
    refuses(r#"{"schema": 0}"#, "schema must be a whole number from 1 to 2, not 0");
}

#[test]
fn times_may_be_written_as_people_do() {
    let read = |text: &str| RunRecord::from_json(text).expect("a time");
    let written = read(r#"{"until": "30s", "opens": "1.5s", "disk": {"constant": "2ms"}}"#);
    assert_eq!(
        written,
        read(r#"{"until": 30000000000, "opens": 1500000000, "disk": {"constant": 2000000}}"#)
    );
    refuses(r#"{"until": "3h"}"#, "until must be a time with its unit, from 1ns to 2h");
    refuses(r#"{"disk": {"constant": "soon"}}"#, "disk.constant must be a time with its unit");
}

#[test]
fn durations_in_parameters_and_clock_offsets_may_be_written_as_times() {
    let read = |document: &str| RunRecord::from_json(document).expect("it is valid");
    for (template, time, nanos) in [
        (r#"{"params": {"heartbeat_interval": ?}}"#, "0.03s", 30_000_000),
        (r#"{"protocol": "pbft", "nodes": 4, "params": {"status_interval": ?}}"#, "75ms", 75_000_000),
        (r#"{"rollouts": [{"nodes": ["n2"], "params": {"heartbeat_interval": ?}}]}"#, "30ms", 30_000_000),
        (r#"{"clocks": [{"node": "n1", "offset": ?, "drift": 0}]}"#, "-1.5s", -1_500_000_000),
        (r#"{"script": [{"at": 0, "do": {"clock_offset": {"node": "n1", "by": ?}}}]}"#, "+2ms", 2_000_000),
    ] {
        let with = |value: String| read(&template.replace('?', &value));
        assert_eq!(with(format!("{time:?}")), with(format!("{nanos}")), "{template}");
    }
    refuses(
        r#"{"params": {"heartbeat_interval": "soon"}}"#,
        "a time with its unit, from 100µs to 1m, not “soon”",
    );
    refuses(r#"{"params": {"heartbeat_interval": "9h"}}"#, "from 100µs to 1m, not “9h”");
    refuses(r#"{"protocol": "pbft", "params": {"checkpoint_interval": "9ns"}}"#, "not “9ns”");
    refuses(
        r#"{"clocks": [{"node": "n1", "offset": "-3h", "drift": 0}]}"#,
        "a time with its unit, from -2h to 2h",
    );
}

/// Code can construct records that no document can express. They are rejected with the same message.
#[test]
fn a_write_of_nothing_is_refused_by_a_protocol_without_deletes() {
    let nothing = Operation { value: Absent, ..Operation::write(0, 1) };
    let workload = Workload::Script(vec![(SimTime(0), nothing)]);
    let mut record = crate::common::plain();
    record.scenario.clients = vec![ClientSpec { home: None, roaming: false, workload }];
    let sentence = check(&record).expect_err("a write needs a number").to_string();
    assert!(sentence.contains("a delete needs quorum-replication"), "{sentence}");
}

#[test]
fn a_bad_client_is_named_by_its_place() {
    refuses(
        r#"{"clients": [{}, {"home": "n9"}]}"#,
        "clients[1].home: n9 is not in this run, which has n1 to n5 and c1 to c2",
    );
    refuses(r#"{"clients": [{"home": "c1"}]}"#, "clients[0].home: c1 is a client, but a server is required");
    refuses(
        r#"{"clients": [{"home": "bob"}]}"#,
        "clients[0].home must be a server such as n1 or a client such as c1, not “bob”",
    );
    refuses(
        r#"{"clients": [{"workload": {"open": {"start": 0, "gap": 5, "keys": 1, "reads": 0, "count": 1}}}]}"#,
        "clients[0].workload.open.gap must be an object with one field",
    );
    refuses(
        r#"{"clients": [{"workload": {"script": [{"at": 0, "op": {"write": {"key": 1000, "value": 1}}}]}}]}"#,
        "clients[0].workload.script[0].op.write.key must be a whole number from 0 to 999, not 1000",
    );
}

#[test]
fn a_bad_intervention_is_named_by_its_place() {
    let script = |what: &str| format!(r#"{{"clients": [{{}}], "script": [{{"at": 0, "do": {what}}}]}}"#);
    refuses(&script(r#"{"explode": "n1"}"#), "script[0].do must be an object with one field, one of crash,");
    refuses(&script(r#"{"crash": "n6"}"#), "script[0]: n6 is not in this run");
    refuses(&script(r#"{"crash": "c1"}"#), "script[0]: c1 is a client: only servers can be crashed");
    refuses(
        &script(r#"{"reset_link": "n1-n2"}"#),
        "script[0].do.reset_link must be a link such as n1>n2, not “n1-n2”",
    );
    refuses(&script(r#"{"reset_link": "n1>n1"}"#), "n1 has no link to itself");
    refuses(
        r#"{"clients": [{}, {}], "script": [{"at": 0, "do": {"reset_link": "c1>c2"}}]}"#,
        "c1 and c2 are clients, which have no link",
    );
    refuses(&script(r#"{"drop": "n1>n2"}"#), "a message such as n1>n2#5");
    refuses(
        &script(r#"{"clock_drift": {"node": "n1", "ppm": 600000}}"#),
        "from -500000 to 500000, not 600000",
    );
    refuses(
        &script(r#"{"wall": {"id": 1, "cuts": ["n1,n1|n2"]}}"#),
        "script[0].do.wall.cuts[0] must be sides such as n1,n2|n3",
    );
    refuses(&script(r#"{"wall": {"id": 1, "cuts": ["n1|n1"]}}"#), "n1 has no link to itself");
    refuses(
        &script(r#"{"request": {"client": "c1", "op": {"read": {}}}}"#),
        "script[0].do.request.op.read.key is missing",
    );
    refuses(
        &script(r#"{"tamper": {"message": "n1>n2#0", "how": 1}}"#),
        "script[0].do.tamper.how: Raft has 1 ways to tamper with a message, numbered from 0",
    );
    refuses(
        r#"{"script": [{"at": 5, "do": {"crash": "n1"}}, {"at": 4, "do": {"restart": "n1"}}]}"#,
        "script[1]: interventions must be sorted",
    );
    refuses(
        r#"{"script": [{"at": 7200000000001, "do": {"crash": "n1"}}]}"#,
        "script[0].at must be a time with its unit",
    );
}

#[test]
fn a_bad_parameter_is_named_with_what_the_protocol_has() {
    refuses(r#"{"params": {"speeed": 1}}"#, "Raft has no parameter “speeed”; it has ");
    refuses(r#"{"params": {"pre_vote": 1}}"#, "pre_vote must be true or false, not 1");
    refuses(r#"{"params": {"read_mode": [1]}}"#, "params.read_mode must be a number, true, false or a name");
    refuses(r#"{"flaws": ["clumsy"]}"#, "Raft has no flaw “clumsy”; it has ");
}

#[test]
fn a_parameter_of_some_servers_is_checked_like_one_of_all() {
    let rollout = |nodes: &str, params: &str| {
        format!(
            r#"{{"rollouts": [{{"nodes": ["n1"], "params": {{}}}}, {{"nodes": [{nodes}], "params": {params}}}]}}"#
        )
    };
    let heartbeat = rollout(r#""n4", "n5""#, r#"{"heartbeat_interval": 10000000}"#);
    let record = RunRecord::from_json(&heartbeat).expect("servers can differ in that");
    assert_eq!(record.scenario.rollouts[1].nodes.len(), 2);
    refuses(&rollout(r#""n6""#, "{}"), "rollouts[1].nodes: n6 is not in this run");
    refuses(&rollout(r#""c1""#, "{}"), "rollouts[1].nodes: c1 is a client");
    refuses(&rollout(r#""n4""#, r#"{"speeed": 1}"#), "rollouts[1].params: Raft has no parameter “speeed”");
    refuses(&rollout(r#""n4""#, r#"{"pre_vote": 1}"#), "rollouts[1].params: pre_vote must be true or false");
    refuses(
        &rollout(r#""n4""#, r#"{"read_mode": "local"}"#),
        "rollouts[1].params: all servers share “read_mode”",
    );
    refuses(
        &rollout(r#""n4""#, r#"{"heartbeat_interval": 200000000}"#),
        "rollouts[1].params: heartbeat_interval must be shorter",
    );
}

#[test]
fn too_much_of_anything_is_refused() {
    let clients = vec!["{}"; limits::CLIENTS + 1].join(",");
    refuses(
        &format!(r#"{{"clients": [{clients}]}}"#),
        "clients must be a list of at most 50, not a list of 51",
    );
    let script = vec![r#"{"at":0,"do":{"restart":"n1"}}"#; limits::INTERVENTIONS + 1].join(",");
    refuses(&format!(r#"{{"script": [{script}]}}"#), "script must be a list of at most 10000");
    let everyone: Vec<_> = (1..=50).map(|number| format!("n{number}")).collect();
    let others: Vec<_> = (51..=100).map(|number| format!("n{number}")).collect();
    let wall = format!(
        r#"{{"at":0,"do":{{"wall":{{"id":1,"cuts":["{}|{}"]}}}}}}"#,
        everyone.join(","),
        others.join(",")
    );
    let walls = vec![wall; limits::CUTS / 5_000 + 1].join(",");
    refuses(
        &format!(r#"{{"nodes": 100, "script": [{walls}]}}"#),
        "its walls cut 505000 links in total, but the limit is 500000",
    );
    let points = vec!["[0,0]"; limits::SKETCH_POINTS + 1].join(",");
    let sketch =
        format!(r#"{{"path":[{points}],"shape":"line","one_way":false,"flipped":false,"doors":[]}}"#);
    refuses(
        &format!(r#"{{"script": [{{"at":0,"do":{{"wall":{{"id":1,"cuts":[],"sketch":{sketch}}}}}}}]}}"#),
        "script[0].do.wall.sketch.path must be a list of at most 200",
    );
    refuses(&" ".repeat(limits::DOCUMENT_BYTES + 1), "exceeds the size limit of 8388608 bytes");
    refuses(
        &format!("{}{}", "[".repeat(9_000), "]".repeat(9_000)),
        "line 1, column 128; lists and objects are nested more than 127 levels",
    );
}

#[test]
fn brackets_inside_of_texts_do_not_nest() {
    let title = "[\\\"{".repeat(20);
    let record =
        RunRecord::from_json(&format!("{{\"title\": \"{title}\"}}")).expect("a title may hold anything");
    assert_eq!(record.scenario.title, "[\"{".repeat(20));
}

#[test]
fn hostile_names_are_quoted_short_and_on_one_line() {
    let name = format!("a\\nb{}", "x".repeat(500));
    let error = RunRecord::from_json(&format!("{{\"{name}\": 1}}")).expect_err("no such field");
    let OpenError::UnknownField { name, .. } = &error else { panic!("{error}") };
    assert!(name.chars().count() == 61 && !name.contains('\n'), "{name}");
}

#[test]
fn a_wall_is_written_as_its_sides() {
    for sides in ["n1,n2|n3,n4,n5", "n1,n5,c1|n2,n3,n4,c2", "n2,n3,c2>n1,c1", "n1,n2|c1"] {
        let text = format!(
            r#"{{"clients": [{{}}, {{}}], "script": [{{"at": 0, "do": {{"wall": {{"id": 1, "cuts": ["{sides}"]}}}}}}]}}"#
        );
        let written = RunRecord::from_json(&text).expect("a wall").to_json();
        assert!(written.contains(&format!("\"{sides}\"")), "{sides} became {written}");
    }
}

#[test]
fn a_wall_cuts_the_links_between_its_sides() {
    let text = r#"{"script": [{"at": 0, "do": {"wall": {"id": 1, "cuts": ["n1,n2|n3,n4,n5"]}}}]}"#;
    let record = RunRecord::from_json(text).expect("a wall");
    let netsplit_sim::intervention::Intervention::SetWall(_, cuts) = &record.script[0].what else {
        panic!("a wall")
    };
    assert_eq!(cuts.len(), 12);
    assert!(cuts.contains(&Link::new("n4".parse().expect("a name"), "n1".parse().expect("a name"))));
}

#[test]
fn a_condition_that_cannot_be_is_refused_with_its_reason() {
    let region = |name: &str, trips: &str| {
        format!(r#"{{"name": "{name}", "members": ["n1"], "round_trips": [{trips}]}}"#)
    };
    let regions = |second: String| format!(r#"{{"regions": [{}, {second}]}}"#, region("A", "2"));
    let capacity =
        |more: &str| format!(r#"{{"capacity": {{"queue": 1, "time": {{"constant": 1}}, {more}}}}}"#);
    for (at, condition, reason) in [
        (5, r#"{"regions": []}"#.to_owned(), "set at time 0"),
        (0, regions(region("A", "9, 2")), "a unique name"),
        (0, regions(region("B", "9")), "a round-trip time to each earlier region"),
        (0, regions(region("B", "9, 2")), "n1 can be in only one region"),
        (0, capacity(r#""workers": 0"#), "from 1 to 1000"),
        (0, capacity(r#""workers": 1, "server": "n9""#), "n9 is not in this run"),
        (
            0,
            capacity(r#""workers": 1, "kinds": [{"kind": 99, "time": {"constant": 1}}]"#),
            "15 kinds of messages",
        ),
        (0, r#"{"model": {"timing": "fast"}}"#.to_owned(), "partially-synchronous"),
    ] {
        let document = format!(r#"{{"script": [{{"at": {at}, "do": {{"set": {condition}}}}}]}}"#);
        let sentence = RunRecord::from_json(&document).expect_err(&document).to_string();
        assert!(sentence.contains(reason), "{sentence}");
    }
}

#[test]
fn the_conditions_in_the_manual_are_read_written_and_take_effect() {
    let manual = include_str!("../../../docs/regions-and-load.md");
    let (_, section) = manual.split_once("## In a document").expect("the section");
    let example = section.split("```").find_map(|block| block.strip_prefix("json")).expect("an example");
    let record = RunRecord::from_json(example).expect("it is a document");
    assert_eq!(RunRecord::from_json(&record.to_json()).as_ref(), Ok(&record));
    let mut run = netsplit_scenarios::open::open(&record).expect("it opens");
    run.seek(run.until()).expect("it runs");
    assert!(
        (0..record.script.len()).all(|line| run.outcome(line).is_some_and(|done| done.refused.is_none()))
    );
}
