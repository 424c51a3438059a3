//! `netsplit export`: exports a run for another tool, and converts a history to another format.

use std::fs;

use serde_json::Value;

use crate::judging::data;
use crate::shell::{file, file_with, netsplit, netsplit_reading};

fn exported(words: &[&str]) -> String {
    let called = netsplit(&[&["export"], words].concat());
    assert_eq!((called.code, &*called.err), (0, ""), "{words:?}");
    called.out
}

#[test]
fn what_run_writes_to_files_is_exported_as_well() {
    for (format, option) in [("trace", "--trace"), ("shiviz", "--shiviz"), ("mermaid", "--mermaid")] {
        let path = file(&format!("by-run.{format}"));
        let name = path.to_str().expect("plain");
        assert_eq!(netsplit(&["run", "raft/first-election", option, name, "--digest"]).code, 0);
        let written = fs::read_to_string(&path).expect("it was written");
        assert_eq!(exported(&["raft/first-election", "--format", format]), written, "{format}");
        assert_eq!(exported(&["raft/first-election", "--format", format, "-o", name]), "");
        assert_eq!(fs::read_to_string(&path).expect("it was written"), written, "{format}");
    }
}

#[test]
fn the_history_of_a_run_is_exported_with_its_faults() {
    let edn = exported(&["raft/minority-leader", "--format", "edn"]);
    assert!(edn.contains(":type :invoke, :process 0, :f :write"), "{edn}");
    assert!(edn.contains(":process :nemesis, :f :start-wall"), "{edn}");
    let json: Value = serde_json::from_str(&exported(&["raft/minority-leader", "--format", "porcupine"]))
        .expect("it is JSON");
    assert!(!json["Partitions"][0]["PartialLinearizations"][0].as_array().expect("an order").is_empty());
    assert_eq!(json["Annotations"][0]["Description"], "wall");
}

#[test]
fn one_key_is_exported_alone_and_without_its_name() {
    let all = exported(&["quorum-replication/playground", "--format", "edn"]);
    assert!(all.contains("jepsen.independent/tuple"), "it has several keys");
    let one = exported(&["quorum-replication/playground", "--format", "edn", "--key", "x"]);
    assert!(!one.contains("jepsen.independent/tuple"), "{one}");
    assert!(one.matches(":invoke").count() < all.matches(":invoke").count());
    let called = netsplit(&["export", "quorum-replication/playground", "--format", "edn", "--key", "q7"]);
    assert!(
        called.code == 2 && called.err.contains("there is no key q7; the keys are x, "),
        "{}",
        called.err
    );
}

#[test]
fn a_history_is_exported_as_a_page_with_its_verdict() {
    let page = exported(&["raft/minority-leader", "--format", "html"]);
    assert!(
        page.starts_with("<!doctype html>") && page.contains("<h1>raft/minority-leader</h1>"),
        "{page:.200}"
    );
    assert!(page.contains("<p class=\"verdict\">✓ No linearizability violation so far"), "{page:.2000}");
}

#[test]
fn a_diagram_that_mermaid_would_refuse_is_shortened_and_says_so() {
    let called = netsplit(&["export", "raft/playground", "--format", "mermaid"]);
    assert!(called.code == 0 && called.out.encode_utf16().count() <= 50_000);
    assert!(called.err.contains("Mermaid draws at most 50,000 characters"), "{}", called.err);
}

#[test]
fn the_older_form_of_jepsen_becomes_the_newer() {
    let edn = exported(&[&data("cas-register.log"), "--format", "edn"]);
    let called = netsplit_reading(&["check", "-"], &edn);
    assert!(called.code == 0 && called.out.contains("90 operations of 8 processes, 2 faults"), "{called:?}");
}

#[test]
fn a_history_has_no_messages_to_export() {
    let called = netsplit(&["export", &data("cas-register.edn"), "--format", "mermaid"]);
    assert_eq!(called.code, 2);
    assert!(called.err.contains("can be exported as edn, porcupine or html"), "{}", called.err);
    let called = netsplit(&["export", "raft/first-election", "--format", "dot"]);
    assert!(called.code == 2 && called.err.contains("edn, porcupine, shiviz"), "{}", called.err);
}

#[test]
fn the_link_of_a_file_opens_the_same_run() {
    let digest = |words: &[&str]| {
        let report: Value =
            serde_json::from_str(&netsplit(&[&["run", "--json"], words].concat()).out).unwrap();
        report["digest"].as_str().unwrap().to_owned()
    };
    let scenario = file_with("linked.json", r#"{"protocol": "raft", "nodes": 3, "until": "2s"}"#);
    let sequence = file_with("linked.netsplit", "raft 3\nS1 is elected");
    for (words, start) in [
        (&[&*scenario][..], "#s="),
        (&[&*scenario, "--seed", "7", "--until", "1s"], "#s="),
        (&[&*sequence], "#sequence="),
    ] {
        let called = netsplit(&[&["export", "--format", "link"], words].concat());
        assert!(called.code == 0 && called.out.starts_with(start), "{called:?}");
        assert_eq!(digest(&[called.out.trim()]), digest(words));
    }
}
