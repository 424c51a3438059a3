//! Texts as people write them, and their mistakes.

use netsplit_scenarios::sequence;

use super::play;

#[test]
fn a_pasted_text_is_the_same_run() {
    let plain = play(
        "raft 3; S1 is elected by S2; S1 writes x=7, reaching S2, S3; S1's heartbeat timer fires; S2 crashes",
    );
    let pasted = play(
        "\u{feff}```netsplit\r\nRAFT S1, S2 and S3 # three\r\n\r\n1. s1 Becomes Leader with votes from S2.\r\n\
         2) S1 writes x = 7 reaching\u{a0}S2 and S3\r“Entry #1.”\r\n\t- S1’s heartbeat timer fires\r\n• S2 fails\r\n```",
    );
    assert_eq!(pasted.record.script, plain.record.script);
    assert_eq!((pasted.lines[1].number, pasted.lines[1].caption.as_deref()), (5, Some("Entry #1.")));
}

#[test]
fn a_text_from_a_word_processor_or_in_another_script_is_read() {
    let plain = play("multi-paxos 2; S1 is elected; S2 crashes");
    for text in [
        "multi_paxos 2\u{b}S1 is elec\u{ad}ted\u{2028}\u{200e}S2 crashes",
        "Multi Paxos सर्वर1 सर्वर2; सर्वर1 is elected; सर्वर2 crashes",
    ] {
        assert!(sequence::is_sequence(&text.replace("; ", "\n")), "{text}");
        assert_eq!(play(text).record.script, plain.record.script, "{text}");
    }
    for other in ["raft/lab", "raft.json", "nodes: 3\nseed: 4", "{\"n1\": 1,\n\"n2\": 2}"] {
        assert!(!sequence::is_sequence(other), "{other}");
    }
}

#[test]
fn a_mistake_names_its_line_its_word_and_the_right_form() {
    for (text, expected) in [
        ("rafft 3", "“rafft”. Did you mean `raft 3`?"),
        ("raft 26", "1 to 25 servers"),
        ("quorums 11", "`set n=3`"),
        ("Raft homework; S1 is elected", "if that line is a title"),
        ("ap Zürich Bern; Zu\u{308}rich reads", "combining character U+0308"),
        ("raft a A", "two servers are called “A”"),
        ("raft 3; set prevot=true", "`set pre_vote=true`"),
        ("raft 3; set clock_drift_bound=5", "no effect unless read_mode is lease"),
        ("quorums 3; set r=4", "must not exceed"),
        ("raft 3; flaw read-before-commit", "Write one of: commit-old-terms"),
        ("quorums 3; S2's clock is 5s", "such as “5s behind”"),
        ("quorums 3; S2's clock is 1500m ahead", "at most a day"),
        ("raft 3; heal; flaw commit-old-terms", "move this line"),
        ("raft 3; S4 crashes", "there is no server “S4”; the first line names S1, S2, S3"),
        ("raft 3; S1 is elcted", "`S1 is elected`"),
        ("raft 3; S1 writes A, reching S2", "“reching”. Did you mean `S1 writes A, reaching S2`?"),
        ("raft 3; S1 crashes, reaching S2", "expected the end of the line"),
        ("raft 3; S1 writes A; S1 reads A", "`expect the read returns A`"),
        ("raft 3; S1 writes A; expect a is not committed", "an earlier line writes"),
        ("raft 3; expect the read is not answered", "no earlier line reads"),
        ("raft 3; cut S1 | S1, S2", "only one side"),
        ("raft 3; wait 1,5s", "such as 1.5s"),
        ("raft 3; wait 2m; wait 1ms", "at most 120"),
        ("raft 3; S1 deletes x", "no use for “deletes”"),
        ("ap 3; S1 is elected", "no use for “is elected”"),
        (&format!("ap 3{}", "; heal".repeat(501)), "at most 500 lines"),
    ] {
        let mistake = sequence::play(&text.replace("; ", "\n")).expect_err(text);
        assert!(
            mistake.line == text.split("; ").count() && mistake.problem.contains(expected),
            "{text}\n{mistake}"
        );
    }
}
