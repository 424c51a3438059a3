//! `netsplit find`: searching for a failing run, and shrinking it.

use std::fs;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::open::open;
use netsplit_sim::id::Step;
use serde_json::{Value, json};

use crate::shell::{Called, file, file_with, netsplit, netsplit_on_threads};

/// Raft with a flaw that needs faults to show.
const FLAWED: [&str; 7] = ["find", "raft/playground", "--flaw", "majority-of-live", "--nodes", "3", "--json"];

/// It fails after any restart. One handler never runs.
const FORGETFUL: &str = r#"// Forgetful.
const ON_DISK = ["boots"];
fn first_boot() { this.boots = 0; }
fn start() { this.boots += 1; every(100, "tick"); }
fn on_tick() { if this.boots > 99 { send(others, "alarm", #{}); } send(others, "ping", #{}); }
fn on_ping(from, m) { this.heard = from; }
fn on_alarm(from, m) {
    this.heard = 0;
}
// No server starts twice.
fn never_restarted(nodes) { nodes.some(|node| node.boots > 1) }
"#;

/// The printed object without its real times, which differ between calls.
fn result(called: &Called) -> Value {
    let mut result: Value = serde_json::from_str(&called.out).unwrap_or_else(|_| panic!("{called:?}"));
    let code = if result["verdict"] == "inconclusive" { 3 } else { i32::from(result["found"] == true) };
    assert_eq!(called.code, code, "{called:?}");
    (result["seconds"], result["shrink_seconds"]) = (Value::Null, Value::Null);
    result
}

fn flawed(more: &[&str]) -> Value {
    result(&netsplit(&[&FLAWED[..], more].concat()))
}

#[test]
fn the_result_is_the_same_on_one_thread_and_on_four() {
    let [one, four] = [1, 4].map(|threads| result(&netsplit_on_threads(&FLAWED, threads)));
    assert_eq!(one["found"], true);
    assert_eq!(one, four);
    assert_ne!(one["link"], flawed(&["--seed", "1"])["link"], "another seed tries other runs");
}

#[test]
fn the_shards_together_give_the_whole() {
    let whole = flawed(&[]);
    let run = whole["run"].as_u64().expect("the flaw shows");
    let runs = (run + 1).to_string();
    let shards = ["0/3", "1/3", "2/3"].map(|shard| flawed(&["--runs", &runs, "--shard", shard]));
    let links = Vec::from_iter(shards.iter().map(|shard| &shard["link"]).filter(|link| !link.is_null()));
    assert_eq!(links, [&whole["link"]]);
    assert_eq!(shards.iter().filter_map(|shard| shard["runs"].as_u64()).sum::<u64>(), run + 1);
}

#[test]
fn the_link_and_the_file_replay_the_violation() {
    let path = file("found.json");
    let path = path.to_str().expect("its path is plain");
    let script = file_with("forgetful-replayed.rhai", FORGETFUL);
    let found = result(&netsplit(&["find", &script, "--json", "--out", path]));
    let [link, digest] = ["link", "digest"].map(|key| found[key].as_str().expect("a run was found"));
    assert_eq!((&found["goal"], &found["faults_after"]), (&json!("never-restarted"), &json!(1)));

    let linked = netsplit(&["run", link, "--digest"]);
    assert_eq!((linked.code, linked.out.trim()), (1, digest));

    assert_eq!(netsplit(&["run", path]).code, 1);
    let record =
        RunRecord::from_json(&fs::read_to_string(path).expect("it was written")).expect("it is valid");
    let mut run = open(&record).expect("it opens");
    run.seek_step(Step(found["step"].as_u64().expect("a run was found"))).expect("the step exists");
    assert_eq!(run.digest().to_string(), digest);
}

#[test]
fn a_finding_is_told_with_the_assumptions_that_it_breaks() {
    let text = format!("{FORGETFUL}const SAFE_DESPITE = [\"crash\"];\n");
    let script = file_with("forgetful-told.rhai", &text);
    let called = netsplit(&["find", &script, "--with", "crash,restart"]);
    assert_eq!(called.code, 1, "{called:?}");
    for part in ["n1 crashes. n1 restarts.", "is violated", "! This run has restarts", "netsplit run '#s="] {
        assert!(called.out.contains(part), "{part} in {}", called.out);
    }
}

#[test]
fn without_a_finding_it_says_what_was_tried_and_what_never_ran() {
    let script = file_with("forgetful-holds.rhai", FORGETFUL);
    let called = netsplit(&["find", &script, "--with", "crash", "--runs", "20"]);
    assert_eq!(called.code, 0, "no server restarts: {called:?}");
    for part in [
        "Nothing found in 20 runs with crashes.",
        "Never ran: on_alarm.",
        "Checked: no-mistake, never-restarted.",
        "Lines that never ran: 8.",
    ] {
        assert!(called.out.contains(part), "{part} in {}", called.out);
    }
}

#[test]
fn a_time_limit_ends_a_search_and_the_keys_are_always_the_same() {
    let nothing =
        result(&netsplit(&["find", "raft/playground", "--with", "none", "--time", "50ms", "--json"]));
    assert_eq!((&nothing["found"], &nothing["with"]), (&json!(false), &json!([])));
    assert!(nothing["runs"].as_u64() > Some(0), "{nothing}");
    assert!(nothing["checked"].to_string().contains("linearizable history"), "{nothing}");
    let keys = |result: &Value| result.as_object().map(|object| Vec::from_iter(object.keys().cloned()));
    assert_eq!(keys(&nothing), keys(&flawed(&[])));
}

#[test]
fn a_goal_need_not_be_a_failure() {
    let words = ["find", "raft/playground", "--want", "two-leaders", "--with", "wall", "--json"];
    assert_eq!(result(&netsplit(&words))["goal"], "two-leaders");
}

#[test]
fn what_cannot_be_searched_is_refused() {
    let broken = file_with("unfindable.rhai", "fn start() {\n  this.x = ;\n}\n");
    for (words, reason) in [
        (&["raft/playground", "--with", "crash,rain"][..], "“rain” is not one of crash, restart"),
        (&["raft/playground", "--want", "peace"], "choose one of failure, two-leaders"),
        (&["raft/playground", "--flaw", "none"], "has no flaw “none”"),
        (&["raft/playground", "--set", "colour=red"], "has no variable “colour”"),
        (&["raft/playground", "--set", "colour"], "expected NAME=VALUE"),
        (&["raft/playground", "--nodes", "0"], "a run has 1 to"),
        (&["raft/playground", "--runs", "0"], "--runs"),
        (&["raft/playground", "--time", "5"], "a number with a unit"),
        (&[broken.as_str()], " 2 |   this.x = ;"),
    ] {
        let called = netsplit(&[&["find"], words].concat());
        assert!(called.code == 2 && called.err.contains(reason), "{words:?}: {called:?}");
    }
}

/// A server forgets its vote in a restart.
const ELECTION: &str = r#"// One election.
fn start() { if me < 3 { this.voted = me; send(3, "ask"); } }
fn on_ask(from, m) { if this.voted == () { this.voted = from; send(from, "vote"); } }
fn on_vote(from, m) { this.won = true; }
fn always_one_winner(nodes) { nodes.filter(|| this.won == true).len() < 2 }
"#;

#[test]
fn a_story_quotes_the_messages_that_led_to_the_violation_and_has_one_name_for_a_value() {
    let script = r#"const CONSISTENCY = "none"; fn start() {}
        fn on_request(r) { send(2, "relay", #{ hops: 7, value: r.value }); refuse(r); }
        fn on_relay(from, m) { send(3, "keep", m.value); }
        fn on_keep(from, value) { this.kept = value; }
        fn never_kept(nodes) { nodes.some(|| this.kept != ()) }"#;
    let found = netsplit(&["find", &file_with("relay.rhai", script), "--exhaustive"]).out;
    assert!(found.contains("n2 receives “relay” from n1.") && found.contains("kept = 1"), "{found}");
    let link = found.rsplit('\'').nth(1).expect("it ends with a command");
    let picture = netsplit(&["picture", link, "--what", "why"]).out;
    assert!(picture.contains("relay: hops 7, value 1") && picture.contains("write x=1"), "{picture}");
}

#[test]
fn an_exhaustive_search_tells_the_cause_or_states_its_bounds() {
    let path = file_with("exhaustive.rhai", ELECTION);
    let out = file_with("exhaustive.json", "");
    let found = netsplit(&["find", &path, "--exhaustive", "--out", &out]);
    let replayed = netsplit(&["run", &out]);
    assert_eq!((replayed.code, &*replayed.err), (1, ""));
    assert_eq!(found.code, 1, "{found:?}");
    for cause in ["n3 no longer has voted = ", "n1 now has won = ", "n2 now has won = "] {
        assert!(found.out.contains(cause), "{cause}: {found:?}");
    }
    let held =
        netsplit(&["find", &path, "--exhaustive", "--restarts", "0", "--timers", "0", "--duplicates", "0"]);
    assert_eq!(held.code, 0, "{held:?}");
    let bounds = "3 servers and at most 0 requests, 0 restarts, 0 timer firings and 0 duplicates (5 states)";
    assert!(held.out.contains(bounds), "{held:?}");
}

#[test]
fn an_endless_exhaustive_search_is_inconclusive_at_its_memory_limit() {
    let path = file_with(
        "endless.rhai",
        r#"fn start() { send(1, "m", 0); } fn on_m(from, n) { send(2, "m", n + 1); }"#,
    );
    let called = netsplit(&["find", &path, "--exhaustive", "--memory", "2"]);
    assert_eq!(called.code, 3, "{called:?}");
    assert!(called.out.contains("Inconclusive: the search reached its limit of 2 MB"), "{called:?}");
}

#[test]
fn the_story_of_a_history_has_its_operations_and_the_proof() {
    let script = r#"fn start() {}
        fn on_request(r) { if r.op == "write" { this[`${r.key}`] = r.value; refuse(r); } else { reply(r, this[`${r.key}`]); } }"#;
    let called = netsplit(&["find", &file_with("refused-write.rhai", script)]);
    for part in ["c1 is told that this has failed.", "is marked as failed"] {
        assert!(called.out.contains(part), "{part}: {called:?}");
    }
}
