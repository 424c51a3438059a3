//! Caveats in the summary of a run, and warnings about its document.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::input::warnings;
use netsplit_scenarios::open::open;
use netsplit_view::summary::Summary;

#[test]
fn an_order_that_is_given_up_is_a_caveat() {
    let document = r#"{"nodes": 3, "until": "2s", "script": [
        {"at": 0, "do": {"crash": "n3"}},
        {"at": "1s", "do": {"order": {"node": "n3", "order": "make-leader"}}}]}"#;
    let record = RunRecord::from_json(document).unwrap();
    let mut run = open(&record).unwrap();
    run.seek(run.until()).unwrap();
    let line = Summary::of(&*run, &record).caveats.expect("a caveat").verdict.line();
    assert!(line.contains("Order given up at 1.300 s") && line.contains("n3 has not taken over"), "{line}");
}

#[test]
fn a_replication_factor_of_zero_gets_a_warning() {
    let document = r#"{"protocol": "quorum-replication", "params": {"preset": "cassandra"},
        "rollouts": [{"nodes": ["n1"], "params": {"region_n": 0}}]}"#;
    let warnings = warnings::of_file(document, &RunRecord::from_json(document).unwrap());
    assert!(warnings.concat().contains("0 stands for n"), "{warnings:?}");
}
