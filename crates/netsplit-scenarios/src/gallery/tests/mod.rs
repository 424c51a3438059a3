//! Keeps the gallery's files as a person would write them. `cargo xtask accept` rewrites those that are not.

mod layout;
mod shorthand;

use std::path::Path;
use std::{env, fs};

use serde_json::json;

use super::gallery;
use crate::document::run_record::RunRecord;

fn file_text(record: &RunRecord) -> String {
    layout::text(&shorthand::document(record))
}

#[test]
fn gallery_files_are_short_and_give_their_whole_record() {
    for item in gallery() {
        let record = item.record().expect(item.path);
        let text = file_text(&record);
        assert_eq!(RunRecord::from_json(&text).as_ref(), Ok(&record), "{}", item.path);
        // A file that is opened on its own has the current versions unless it names others.
        assert_eq!(RunRecord::from_file(&text).as_ref(), Ok(&record), "{}: name its versions", item.path);

        let file = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join(format!("../netsplit-scenarios/gallery/{}.json", item.path));
        if env::var_os("UPDATE_GALLERY").is_some() {
            fs::write(&file, text).expect("the checkout can be written");
        } else {
            let written = fs::read_to_string(&file).expect("the build script found it");
            assert_eq!(written, text, "{}: `cargo xtask accept` rewrites it", item.path);
        }
    }
}

#[test]
fn a_file_has_units_names_and_a_preset_but_no_defaults() {
    let document = json!({
        "nodes": 5,
        "until": 90_000_000_000_u64,
        "clients": [{"home": null}],
        "clocks": [{"node": "n2", "offset": -150_000, "drift": 0}],
        "params": {"preset": "etcd", "check_quorum": false, "client_retry": 1_500_000_000, "first_leader": 2},
        "script": [
            {"at": 0, "rank": 0, "do": {"fire_timer": {"node": "n1", "timer": 0}}},
            {"at": 1_000_000_001, "do": {"request": {"client": "c1", "op": {"write": {"key": 0, "value": 2_000_000}}}}},
        ],
        "expect": [
            {"mark": {"kind": "election", "after": 0, "by": 250_000_000, "at_least": 1}},
            {"op": {"client": "c1", "n": 1, "outcome": {"ok": null}}},
        ],
    });
    let record = RunRecord::from_json(&document.to_string()).expect("it is valid");
    let expected = r#"{
  "protocol": "raft",
  "params": {"preset": "etcd", "check_quorum": false, "client_retry": "1.5s", "first_leader": "n2"},
  "until": "90s",
  "clocks": [
    {"node": "n2", "offset": "-150us"}
  ],
  "clients": [{}],
  "script": [
    {"at": 0, "do": {"fire_timer": {"node": "n1", "timer": "election"}}},
    {"at": "1.000000001s", "do": {"request": {"client": "c1", "op": {"write": {"key": 0, "value": 2000000}}}}}
  ],
  "expect": [
    {"mark": {"kind": "election", "by": "250ms"}},
    {"op": {"client": "c1", "n": 1, "outcome": {"ok": null}}}
  ]
}
"#;
    assert_eq!(file_text(&record), expected);
}
