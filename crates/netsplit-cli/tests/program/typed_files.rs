//! Files as people type them: they open, and what is doubtful in them gets a warning.

use crate::shell::{Called, file_with, netsplit, netsplit_reading};

fn run(text: &str) -> Called {
    netsplit_reading(&["run", "-", "--until", "1s"], text)
}

fn map(before: &str, settings: &str) -> String {
    format!(
        r#"{{{before} "parts": [{{"name": "u", "kind": "users", "calls": ["s"]}},
            {{"name": "s", "kind": "service", {settings}}}]}}"#
    )
}

#[test]
fn comments_trailing_commas_and_a_schema_change_nothing() {
    let plain = run(r#"{"title": "a // b, }", "nodes": 3, "flaws": []}"#);
    let typed = run(
        "// Don't \"quote\n{\"$schema\": \"x\", \"title\": \"a // b, }\", /* three\n*/ \"nodes\": 3, \"flaws\": [], }",
    );
    assert_eq!((typed.code, typed.out, typed.err), (0, plain.out, String::new()));
    let titled = run(&map(r#"/* ours */ "$schema": "x", "title": "Shop","#, ""));
    assert!(titled.out.starts_with("Shop, seed 1"), "{}", titled.err);
}

#[test]
fn timers_can_be_given_by_name() {
    let firing = |timer| {
        run(&format!(
            r#"{{"script": [{{"at": "600ms", "do": {{"fire_timer": {{"node": "n1", "timer": {timer}}}}}}}]}}"#
        ))
    };
    assert_ne!(firing("0").out, firing("1").out);
    assert_eq!(firing("\"heartbeat\"").out, firing("1").out);
    assert_eq!(firing("\"Election_timer\"").out, firing("0").out);
    assert!(
        firing("\"egg\"")
            .err
            .contains("script[0].do.fire_timer.timer must be one of election timer, heartbeat")
    );
}

#[test]
fn what_has_two_readings_is_refused_with_both() {
    for (text, readings) in [
        (&*map("", r#""time": 30"#), "parts[1].time has no unit, so it is 30 nanoseconds"),
        (r#"{"until": 5000}"#, "write \"5000ms\""),
        (r#"{"clocks": [{"node": "n1", "offset": -20, "drift": 5}]}"#, "clocks[0].offset has no unit"),
        (r#"{"network": {"link": {"loss": 20}}}"#, "for 20 %, write 200000"),
        (r#"{"nodes": 3, "nodes": 4}"#, "nodes is given twice"),
        (&map("", r#""workers": 1, "workers": 2"#), "parts[1].workers is given twice"),
    ] {
        let called = run(text);
        assert!(
            called.code == 2 && called.err.lines().count() == 1 && called.err.contains(readings),
            "{called:?}"
        );
    }
}

#[test]
fn what_is_doubtful_opens_with_one_warning() {
    for (text, warning) in [
        (r#"{"warm_up": "1m"}"#, "warm_up does not end before the run"),
        (r#"{"faults": [{"do": "crash", "target": "n1", "at": "1s", "until": "2s"}]}"#, "without `every`"),
        (
            r#"{"protocol": "quorum-replication", "params": {"hinted_handoff": true}}"#,
            "unless quorum is sloppy",
        ),
        (
            r#"{"protocol": "register", "params": {"design": "ap", "data_type": "set"}}"#,
            "unless reconcile is crdt",
        ),
        (r#"{"network": {"link": {"reorder": 5000}}}"#, "reorder_by"),
        (r#"{"script": [{"at": "40s", "do": {"crash": "n1"}}]}"#, "script[0] would act at 40.000 s"),
    ] {
        let called = run(text);
        assert!(
            called.code == 0 && called.err.lines().count() == 1 && called.err.contains(warning),
            "{called:?}"
        );
    }
}

#[test]
fn an_error_names_its_place_and_what_is_allowed() {
    for (text, error) in [
        ("{/* a\nb */\n\"nodes\": 3 \"until\": 1}", "line 3, column 12; look there for a missing comma"),
        (
            &format!("{{\"title\": {}{}}}", "[".repeat(127), "]".repeat(127)),
            "nested more than 127 levels deep",
        ),
        (&format!("{{\"title\": {}{}}}", "[".repeat(126), "]".repeat(126)), "title must be"),
        (r#"{"until": 1e999}"#, "the number is too large"),
        (r#"{"title": "C:\data"}"#, "a backslash in a string"),
        (r#"{"title": "\ud800"}"#, "a backslash in a string"),
        ("{\"title\": \"A,\n\"nodes\": 3}", "lacks its closing quote"),
        ("{\"nodes\": 3}\n{\"nodes\": 5}", "line 2, column 1; more text follows"),
        (&map("", r#""workers": "four""#), "`workers` must be a whole number from 1 to 10000, not \"four\""),
        (&map("", r#""slow": {"one_in": 0.5}"#), "`one_in` (a whole number from 1 to 1000000)"),
    ] {
        let called = run(text);
        assert!(called.code == 2 && called.err.contains(error), "{called:?}");
    }
    let exercise = file_with("mistyped-exercise.json", r#"{"exercise": 1, "task": "t", "runs": "many"}"#);
    let called = netsplit(&["check-solution", "--exercise", &exercise, &exercise]);
    assert!(called.err.contains("runs must be a whole number from 1 to"), "{called:?}");
}
