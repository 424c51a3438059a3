//! Invalid links: a message names the error, and the run is unchanged. The native model tests include this file;
//! in a browser, the same lengths and numbers meet a 32-bit `usize`.

#[path = "../../../../tests/e2e/harness/link.rs"]
mod link;

use netsplit_web::state::model::{Model, cold_start};
use netsplit_web::state::msg::{Msg, Origin};
use netsplit_web::state::options::Options;
use serde_json::{Value, json};

/// A defect, a link that has it, and what the message must contain, in lower case.
struct Bad {
    what: &'static str,
    fragment: String,
    says: &'static [&'static str],
}

fn bad_links() -> Vec<Bad> {
    let whole = link::quiet_cluster();
    let bad = |what, fragment, says| Bad { what, fragment, says };
    vec![
        bad("truncated", whole[..whole.len() / 2].to_owned(), &["link is truncated"]),
        bad("corrupted", corrupted(&whole), &["damaged"]),
        bad("too long", format!("#s=j1.{}.00000000", "A".repeat(70_000)), &["length limit of 65536 bytes"]),
        bad(
            "of a newer envelope",
            format!("#s={}", link::sealed("z2", "{}")),
            &["newer version", "envelope 2"],
        ),
        bad("of a newer schema", edited("schema", json!(99)), &["newer version", "schema 99"]),
        bad("of an unknown protocol", edited("protocol", json!("telepathy")), &["no protocol “telepathy”"]),
        bad("of too many servers", edited("nodes", json!(1_000_000)), &["nodes must be", "not 1000000"]),
        bad("of a negative time", edited("until", json!(-5)), &["until must be", "not -5"]),
        bad("of an endless run", edited("until", json!(9e300)), &["until must be", "not"]),
        bad("of a field unknown", edited("colour", json!("red")), &["colour is not a known field"]),
        bad(
            "without JSON inside",
            format!("#s={}", link::sealed("j1", "{not json")),
            &["json cannot be read"],
        ),
        bad("of an unknown name", "#scenario=raft/no-such-story".to_owned(), &["no “raft/no-such-story”"]),
        bad(
            "of an absurd step",
            "#scenario=raft/playground&step=-1".to_owned(),
            &["step in this link must be"],
        ),
    ]
}

/// Changes one character of the payload.
fn corrupted(fragment: &str) -> String {
    let middle = fragment.len() / 2;
    let other = if &fragment[middle..=middle] == "A" { "B" } else { "A" };
    format!("{}{other}{}", &fragment[..middle], &fragment[middle + 1..])
}

/// A document with one field edited by hand.
fn edited(field: &str, value: Value) -> String {
    let mut document = json!({ "schema": 1, "engine": 1, "protocol": "raft", "behaviour": 2, "seed": "1" });
    document[field] = value;
    link::fragment(&document)
}

fn assert_refused(model: &Model, bad: &Bad) {
    let text = model.ui().shown_notice().expect(bad.what).text.to_lowercase();
    assert!(bad.says.iter().all(|words| text.contains(words)), "a link that is {}: {text}", bad.what);
}

#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
#[cfg_attr(not(target_arch = "wasm32"), test)]
fn each_defect_is_named_at_the_start_and_nothing_plays() {
    for bad in bad_links() {
        let model = cold_start(&bad.fragment, Options::default(), false);
        assert_refused(&model, &bad);
        assert!(!model.playback().playing(), "{}", bad.what);
    }
}

#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
#[cfg_attr(not(target_arch = "wasm32"), test)]
fn each_defect_is_named_later_and_the_run_stays() {
    for bad in bad_links() {
        let mut model = cold_start(&format!("{}&step=12", link::quiet_cluster()), Options::default(), false);
        while model.tick(16.0, &|| 0.0).frames {}
        let before = model.session().run().digest();
        model.update(Msg::Open(bad.fragment.clone(), Origin::Address));
        assert_refused(&model, &bad);
        assert_eq!(model.session().run().digest(), before, "{}", bad.what);
    }
}
