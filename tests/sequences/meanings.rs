//! “Has”, “lost”, “committed” and “acknowledged” mean the same in every system that has them.

use super::{holds, play};

/// A system whose servers take clients' writes, after the lines that make S1 ready for one.
struct Store {
    start: &'static str,
    has_log: bool,
}

const STORES: [Store; 7] = [
    Store { start: "raft 3; S1 is elected", has_log: true },
    Store { start: "multi-paxos 3; S1 is elected", has_log: true },
    Store { start: "leader-follower 3", has_log: true },
    Store { start: "quorums 3", has_log: false },
    Store { start: "quorums 3; set preset=cassandra-5", has_log: false },
    Store { start: "cp 3", has_log: false },
    Store { start: "ap 3", has_log: false },
];

/// Checks that the last line is met or not, and that all others hold.
#[track_caller]
fn check(start: &str, lines: &str, is_met: bool) {
    let text = format!("{start}; {lines}");
    let mut played = play(&text);
    let last = played.lines.pop().unwrap();
    holds(&played);
    assert_eq!(last.verdict.name(), if is_met { "holds" } else { "not-met" }, "{text}\n{last:#?}");
}

#[test]
fn each_word_has_one_meaning_in_all_stores() {
    for Store { start, has_log } in STORES {
        let two = "S1 writes A; S1 writes B";
        let keys = "S1 writes x=A; S1 writes y=B";
        let disks = "S1, S2, S3 lose their disks";
        for (lines, is_met) in [
            ("expect S2 has nothing", true),
            ("S1 writes A; expect S2 has A", true),
            ("S1 writes A; S2 crashes; expect S2 has A", true),
            ("S1 writes A, reaching S2; expect S3 has A", false),
            (&format!("{two}; expect S2 has A B"), has_log),
            (&format!("{two}; expect S2 has B"), !has_log),
            (&format!("{two}; expect S2 has B A"), false),
            (&format!("{keys}; expect S2 has x=A y=B"), true),
            (&format!("{keys}; expect S2 has x=A"), false),
            ("S1 writes A; expect A is lost", false),
            ("S1 writes A; S1, S2, S3 crash; expect A is lost", false),
            (&format!("{two}; expect A is lost"), false),
            (&format!("{two}; S1 writes C; expect A is not lost"), true),
            (&format!("S1 writes A; {disks}; expect A is lost"), true),
            (&format!("{two}; {disks}; expect A is lost"), true),
            ("S1 writes A; expect the write is acknowledged", true),
            ("S1 writes A; expect the write is answered", true),
            ("cut Al | S1; Al writes A at S1; expect the write is acknowledged", false),
        ] {
            check(start, lines, is_met);
        }
    }
}

#[test]
fn a_write_that_gives_way_to_one_from_across_a_partition_is_lost() {
    for (start, takeover, catching_up) in [
        ("raft 3; S1 is elected", "S2 is elected;", "S2 replicates"),
        ("multi-paxos 3; S1 is elected", "S2 is elected;", "S2 replicates"),
        ("leader-follower 3", "S2 is promoted;", "S1 follows S2"),
        ("quorums 3; set anti_entropy=true", "", "wait 10s"),
        ("cp 3", "", "S1 reads"),
        ("ap 3", "", "wait 10s"),
    ] {
        let conflict = format!("cut S1 | S2, S3; S1 writes A; {takeover} S2 writes B; heal; {catching_up}");
        check(start, &format!("{conflict}; expect A is lost"), true);
        check(start, &format!("{conflict}; expect B is lost"), false);
    }
}

#[test]
fn the_other_systems_use_these_words_in_the_same_way() {
    let lock = "lease-lock 3; S3 acquires";
    for (start, lines, is_met) in [
        (lock, "S3 writes A; S3 writes B; expect S2 has B", true),
        (lock, "S3 writes A; S3 writes B; expect S2 has A", false),
        (lock, "S3 writes A; S2 crashes; expect S2 has A", true),
        (lock, "S3 writes A; expect the write is acknowledged", true),
        (lock, "S3 writes A, unanswered; expect the write is acknowledged", false),
        ("broadcast 3", "S1 broadcasts A; S1 broadcasts B; S2 crashes; expect S2 has A B", true),
        ("broadcast 3", "S1 broadcasts A; S1 broadcasts B; expect S2 has B", false),
        ("snapshot 2", "S1 pays 5 to S2; S2 crashes; expect S2 has 105", true),
        ("quorums 3", "S1 writes A; S1 deletes x; expect A is lost", false),
        ("quorums 3", "S1 writes A, reaching S2; S3 writes B; expect A is lost", false),
        (
            "cp 3",
            "S1 writes A, reaching S2; cut S3 | S1, S2; S3 writes B; heal; wait 500ms; expect A is lost",
            false,
        ),
    ] {
        check(start, lines, is_met);
    }
}

#[test]
fn a_value_is_committed_once_some_server_has_counted_it_as_final() {
    for (start, unheard, decided, claim) in [
        ("raft 3; S1 is elected", "S1 writes A, unanswered", "S1 writes A", "A"),
        ("multi-paxos 3; S1 is elected", "S1 writes A, unanswered", "S1 writes A", "A"),
        ("two-phase-commit 3", "S1 prepares, unanswered", "S1 prepares; S1 commits, reaching nobody", "S1"),
    ] {
        check(start, &format!("{unheard}; expect {claim} is committed"), false);
        check(start, &format!("{decided}; S1 crashes; expect {claim} is committed"), true);
    }
}
