//! Runs in which a verdict could flatter or alarm. The documents are in `tests/verdicts/`.

use crate::shell::{netsplit, netsplit_reading};

fn path(name: &str) -> String {
    format!("{}/tests/verdicts/{name}.json", env!("CARGO_MANIFEST_DIR"))
}

/// Each case is a command with a document's name and options, its exit code, and a part of what it prints.
fn check(cases: &[(&str, i32, &str)]) {
    for (line, code, expected) in cases {
        let mut words = Vec::from_iter(line.split(' '));
        let file = path(words[1]);
        words[1] = &file;
        let called = netsplit(&words);
        let printed = [called.out, called.err].concat();
        assert!(
            printed.contains(expected) && called.code == *code,
            "{line}: exit {}\n{printed}",
            called.code
        );
    }
}

#[test]
fn nothing_that_is_served_hides_an_outage() {
    check(&[
        ("run two-outages", 0, "! Available again after 6.67 s"),
        ("ask two-outages", 0, "The whole run has a longer outage: 6.7 s"),
        ("run writes-down-reads-served", 0, "writes of c1 were not served for 8.26 s"),
        ("ask writes-down-reads-served", 0, "Writes were unavailable for 8.3 s."),
        (
            "sweep writes-down-reads-served --vary fault-length=8s --until 12s --seeds 1..2 --measure outage --csv",
            0,
            ",8.26",
        ),
        (
            "sweep all-writes-fail --vary rate=50 --seeds 1..2 --until 4s --measure outage",
            0,
            "outage was not over",
        ),
        ("run writes-never-work", 0, "✗ Writes unavailable for c1"),
        ("run all-writes-fail", 0, "✗ Writes unavailable for c1"),
        ("run one-client-stalls", 0, "of c2 were not served for 4.13 s"),
        ("run green-while-cut-off", 0, "… No answer to c2 for 8.07 s"),
        (
            "ask one-client-cut-off --seed 1 --require outage<1s",
            1,
            "at least 7.1 s. They never recovered. The longest outage: writes of c2.",
        ),
    ]);
}

#[test]
fn an_outage_counts_if_an_order_has_caused_it() {
    check(&[
        ("run remove-leader", 0, "! Available again after 1.53 s"),
        ("ask remove-leader --seed 1 --require outage<100ms", 1, "unavailable for 1.5 s"),
        ("ask order-in-warm-up --seed 1 --require outage<100ms", 1, "unavailable for 1.5 s"),
        (
            "ask order-hides-crash --fault 1 --seed 1 --require outage<100ms",
            1,
            "Writes were unavailable for 1.",
        ),
    ]);
}

#[test]
fn there_is_no_alarm_without_a_reason() {
    check(&[
        ("run healthy", 0, "✓ Available"),
        ("run idle-client", 0, "after 1.07 s to 58.97 s"),
        ("run healthy-weak", 0, "… Replicas differ"),
    ]);
}

#[test]
fn an_order_that_is_not_done_is_reported_by_every_command() {
    let refused = "order about n5 at 1.010 s was refused: The previous change is not committed yet";
    check(&[
        ("run order-forgotten", 0, "? Order given up at 2.010 s"),
        ("run order-overwritten", 0, "? Order overwritten at 1.239 s"),
        ("ask order-refused --until 2s --json", 0, refused),
        ("sweep order-refused --until 2s --seeds 1..3", 0, refused),
        ("sweep order-refused --until 2s --seeds 1..2 --vary rate=10", 0, refused),
        ("ask remove-leader --until 5s", 0, "ends before the fault or order at 10.000 s"),
    ]);
}

#[test]
fn no_verdict_improves_by_forgetting() {
    check(&[
        ("run lost-write", 1, "✗ 1 acknowledged write is lost"),
        ("run order-refused", 0, "? Order refused at 1.010 s"),
        ("run evicted-events", 3, "never; found: 52"),
        ("run evicted-operations", 3, "4 of 4 expectations of this scenario are not met"),
        ("run property-gives-up", 3, "found: not checked"),
        ("ask property-gives-up", 3, "“No order is lost” not checked"),
        ("run queue-loses-disk", 0, "49 finished, 0 waiting, 23 dead"),
        (
            "ask drops-before-crash --until 25s --crash n2 --at 24s --for ever --seed 1 --require dropped<1",
            1,
            "dropped",
        ),
    ]);
}

#[test]
fn an_unsupported_operation_is_refused_and_counts_as_failed() {
    check(&[
        ("ask unsupported --seed 1 --require failed<=0%", 1, "2 failed"),
        ("run unsupported-in-script", 1, "but it answered instead of refusing"),
    ]);
    let document = std::fs::read_to_string(path("unsupported-in-script")).unwrap();
    for classic in [
        "zab@4",
        "primary-backup@4",
        "chain-replication@4",
        "broker-log@4",
        "gossip@4",
        "causal-store@3",
        "truetime@2",
    ] {
        let out = netsplit_reading(&["run", "-"], &document.replace("zab", classic)).out;
        assert!(out.contains("2 served, 1 refused") && !out.contains('✗'), "{classic}: {out}");
    }
}

#[test]
fn check_counts_refusals() {
    assert!(netsplit(&["check", "register/cp-minority"]).out.contains("4 answered, 2 refused"));
}
