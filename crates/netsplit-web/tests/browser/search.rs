//! A search gives the same result in the browser as natively. The native model tests include this file.

use netsplit_explore::find::{Options, Search};
use netsplit_scenarios::gallery;
use netsplit_sim::encode::Digest;

/// The number of the failing run and the digest of its shrunk document. Tuning the search changes both.
const RESULT: (u64, &str) = (33, "2bbcc9878d0962b2");

#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
#[cfg_attr(not(target_arch = "wasm32"), test)]
fn a_search_finds_and_shrinks_the_same_run_everywhere() {
    let mut record = gallery::find("raft/playground").and_then(|item| item.record().ok()).expect("it exists");
    record.scenario.flaws.insert("reply-before-durable".to_owned());
    let search = Search::new(&record, &Options::default()).expect("the search starts");
    let results = search.run(2_000).expect("every run starts");
    let shrunk = search.shrink(results.finding().expect("the flaw shows").clone()).finish();
    assert_eq!((shrunk.run, &*Digest::of_bytes(shrunk.record.to_json().as_bytes()).to_string()), RESULT);
}
