//! Whatever a command is given, it uses or reports.

use crate::shell::{file_with, netsplit, netsplit_reading};

#[test]
fn no_part_of_the_input_is_dropped_in_silence() {
    let scenario = |entry: &str| {
        let never = r#"{"mark": {"kind": "fault", "at_least": 0, "at_most": 0}}"#;
        format!(
            r#"{{"nodes": 3, "until": "2s", "clients": [{{}}], "script": [{entry}], "expect": [{never}]}}"#
        )
    };
    let read = scenario(r#"{"at": "1s", "do": {"request": {"client": "c1", "op": {"read": {"key": 0}}}}}"#);
    let idle = scenario(r#"{"at": "1s", "do": {"resume": "n1"}}"#);
    let reliable = scenario(r#"{"at": 0, "do": {"set": {"model": {"delivery": "reliable"}}}}"#);
    let operation = |f, key, asked, answered| {
        let row = |kind, value| format!("{{:process 0 :type :{kind} :f :{f} :key {key} :value {value}}}\n");
        [row("invoke", asked), row("ok", answered)].concat()
    };
    let two_keys = [
        operation("write", "7", "1", "1"),
        operation("write", "\"7\"", "2", "2"),
        operation("read", "7", "nil", "1"),
    ]
    .concat();
    for (command, input, expected) in [
        ("run -", read.as_str(), "The expectation of this scenario is met"),
        ("run - --set pre_vote=true", &read, "1 expectation was not checked"),
        ("sweep - --seeds 0..1 --judge=", &read, "1 expectation was not checked"),
        ("sweep - --seeds 0..1 --vary nodes=3 --set nodes=5", &read, "--vary replaces --set nodes=5"),
        ("sweep - --seeds 0..1 --vary nodes=3 --nodes 5 --rate 5", &read, "--vary replaces --nodes"),
        ("run -", &read.replace(r#""at_least": 0, "#, ""), "no count from 1 to 0"),
        (
            "ask - --rate 5 --crash n1 --at 1s --when before --require outage<9s",
            &read,
            "outage has no phases",
        ),
        ("run - --until 1s", "flowchart LR\n Users --> API -->|timeout 2ms| DB", "“timeout 2ms”"),
        ("ask -", &idle, "at 1.000 s had no effect"),
        ("check -", &idle, "at 1.000 s had no effect"),
        ("find - --with wall --runs 1", &reliable, "rules out walls"),
        ("find - --runs 1 --restarts 0", &read, "only with --exhaustive"),
        ("check -", &two_keys, "✓"),
        ("check -", &operation("cas", "7", "[1 2]", "false"), "write :fail"),
        ("sites #sites=1+1&system=cassandra", "", "“system” is no part"),
        ("sites 1+1,cassandra,r:ALL,r:ONE", "", "twice"),
    ] {
        let called = netsplit_reading(&Vec::from_iter(command.split(' ')), input);
        assert!(called.out.contains(expected) || called.err.contains(expected), "{command}: {called:?}");
    }
}

const NO_CRASH: &str = r#"
    fn start() { every(50, "tick"); }
    fn on_tick() { send(others, "hello"); }
    fn on_hello(from, m) {}
    fn always_all_up(nodes) { if nodes.len() < servers.len() { fail("A server is down."); } }"#;

#[test]
fn a_search_with_restarts_or_halts_has_the_crashes_that_they_need() {
    let plain = file_with("no-crash.rhai", NO_CRASH);
    for fault in ["restart", "halt"] {
        let declaring = file_with(
            &format!("despite-{fault}.rhai"),
            &format!("const SAFE_DESPITE = [\"{fault}\"];{NO_CRASH}"),
        );
        assert_eq!(netsplit(&["find", &plain, "--runs", "300", "--with", fault]).code, 1, "{fault}");
        assert_eq!(netsplit(&["find", &declaring, "--runs", "300"]).code, 1, "{fault}");
    }
}

#[test]
fn a_misspelt_declaration_gets_a_warning() {
    let script =
        file_with("misspelt-declaration.rhai", &format!("const SAFE_DESPTE = [\"crash\"];{NO_CRASH}"));
    let called = netsplit(&["find", &script, "--runs", "1"]);
    assert!(called.err.contains("write SAFE_DESPITE instead of SAFE_DESPTE"), "{called:?}");
}

#[test]
fn grading_reports_the_constants_of_the_checks_that_have_no_effect() {
    let checks = "const READ_ONLY_FIELDS = [\"x\"];\nconst SAFE_DESPIT = [];\nfn start() { this.x = 1; }\n\
        fn finally_up(nodes) { nodes.all(|| this.x == 1) }";
    let exercise = serde_json::json!({
        "exercise": 1, "task": "Nothing", "skeleton": "", "checks": checks, "runs": 1,
        "scenario": { "protocol": "script", "nodes": 3 },
    });
    let exercise = file_with("idle-constants.json", &exercise.to_string());
    let called =
        netsplit(&["check-solution", "--exercise", &exercise, &file_with("idle.rhai", "// Nothing.")]);
    for warning in ["READ_ONLY_FIELDS has an effect only after", "write SAFE_DESPITE instead"] {
        assert!(called.err.contains(warning), "{called:?}");
    }
}
