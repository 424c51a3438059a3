//! Runs about which the words could be false. The files are in `tests/evidence/`.

use crate::shell::{file_with, netsplit};

/// Runs a command on a file with options, checks its exit code, and returns all that it prints.
fn printed(line: &str, code: i32) -> String {
    let mut words = Vec::from_iter(line.split(' '));
    let file = format!("{}/tests/evidence/{}", env!("CARGO_MANIFEST_DIR"), words[1]);
    words[1] = &file;
    let called = netsplit(&words);
    assert_eq!(called.code, code, "{line}: {called:?}");
    [called.out, called.err].concat()
}

#[test]
fn the_words_agree_with_the_run() {
    for (line, code, expected) in [
        (
            "ask waiting-passes.json --seed 1 --when whole --require p99<50ms",
            1,
            "p99<50ms is not met: p99 is 5.8",
        ),
        (
            "ask waiting-passes.json --seed 1 --require failed<=0%",
            1,
            "is inconclusive: failed is 0 %, but requests were still",
        ),
        ("ask waiting-passes.json --seed 1 --when whole --of writes --require failed<=30%", 0, "is met"),
        ("sweep waiting-passes.json --vary nodes=3,5 --until 30s --seeds 0..1", 0, "3  ≥ 5."),
        (
            "find refuse-all.rhai --runs 20",
            3,
            "Checked: no-mistake.\nWithout evidence: linearizable history.",
        ),
        ("find only-reads.json --runs 20 --want lost-write", 3, "no such request was sent"),
        ("find only-reads.json --runs 20 --want stale-read", 3, "no such request was sent"),
        ("run read-in-failover.json", 0, "! Was unavailable for c1"),
        ("run lost-unread.json", 0, "✗ 1 acknowledged write is lost"),
        ("ask two-crashes-one-named.json", 0, "while n2 was down and n3 was down:"),
        ("run red-after-order.json", 0, "! Was unavailable for c1"),
        (
            "review pg-exporter.mmd --seed 1",
            3,
            "failure: Patroni Primary.\nSingle points only if requests need them",
        ),
        (
            "review pg-exporter.mmd --seed 1 --require no-double-charge",
            1,
            "inconclusive: no write reaches a part that charges",
        ),
        ("find counter.rhai", 1, "c1 requests the addition y +1."),
        ("ask no-leader.json --crash leader", 2, "Cassandra has no leader"),
    ] {
        let printed = printed(line, code);
        assert!(printed.contains(expected), "{line}\n{printed}");
    }
    assert!(!printed("review slow.mmd --seed 1", 3).contains("stays slow"));
}

#[test]
fn a_failed_grade_tells_its_story_and_our_checks_get_no_warning() {
    let solution = format!(
        "{}/../../tests/exercises/wrong/linearizable-register--same-tag.rhai",
        env!("CARGO_MANIFEST_DIR")
    );
    let graded =
        netsplit(&["check-solution", "--exercise", "linearizable-register", &solution, "--seed", "1"]);
    assert!(graded.err.contains("c1 writes A. n3 waits for n1 and n2."), "{graded:?}");
    let replayed = netsplit(&["run", graded.out.lines().last().unwrap_or_default().trim()]);
    assert!(replayed.out.contains("✗ Not consistent") && replayed.code == 1, "{replayed:?}");
    assert!(replayed.err.lines().all(|line| line.contains("the history is inconsistent")), "{replayed:?}");
}

#[test]
fn a_script_that_is_too_long_is_told_the_limit() {
    let called = netsplit(&[
        "run",
        &file_with("too-long.rhai", &format!("fn start() {{}}\n//{}", "x".repeat(30_000))),
    ]);
    assert!(called.code == 2 && called.err.contains("30,000 characters"), "{called:?}");
}

#[test]
fn a_protocol_with_long_timeouts_gets_longer_to_recover() {
    let file =
        file_with("slow-election.json", r#"{"nodes": 3, "params": {"preset": "etcd"}, "clients": [{}]}"#);
    let called = netsplit(&["find", &file, "--want", "no-progress", "--runs", "400"]);
    assert_eq!(called.code, 0, "{called:?}");
}
