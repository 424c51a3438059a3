//! Every command gives the same answer about a lost write, and a figure offers nothing that cannot succeed.

use crate::shell::{Called, file_with, netsplit, netsplit_reading};

const LATER_WRITE: &str = "leader-follower P S; Alice writes A at P, reaching nobody; P crashes; S is promoted; \
                           Bob writes B at S; P restarts; P follows S";
const LOST_DISK: &str = "quorums 3; set w=1; Alice writes C at S3; cut S1 Bob | S2 S3 Alice; Bob writes A at S1; \
                         S1 loses its disk; Alice writes B at S2";
const CRASHED_LEADER: &str = "leader-follower Old New; Alice writes B at Old; \
                              Alice writes A at Old, reaching nobody; Old crashes; New is promoted";
const ALL_DISKS: &str = "raft 2; S1 is elected; Alice writes A at S1; S1 loses its disk; S2 loses its disk";
const CONFLICT: &str = "ap 2; cut S1 Alice | S2 Bob; Alice writes A at S1; Bob writes B at S2; heal; wait 2s";

fn call(command: &str, lines: &str) -> Called {
    netsplit_reading(&[command, "-"], &lines.replace("; ", "\n"))
}

fn check_figure(lines: &str) -> Called {
    let figure = format!("```netsplit\n{}\n```\n", lines.replace("; ", "\n"));
    netsplit(&["check-figures", &file_with("losses.md", &figure)])
}

#[test]
fn a_loss_is_reported_and_explained_whatever_follows_it() {
    for lines in [LATER_WRITE, LOST_DISK, CRASHED_LEADER, ALL_DISKS] {
        let run = call("run", lines);
        assert!(run.code == 1 && run.out.contains("✗ 1 acknowledged write is lost"), "{lines}: {run:?}");
        let picture = netsplit_reading(&["picture", "-", "--what", "why"], &lines.replace("; ", "\n"));
        assert!(picture.out.contains("Why A was lost"), "{lines}: {picture:?}");
        assert_eq!(call("check", lines).code, 1, "{lines}");
        assert_eq!(call("run", &format!("{lines}; expect A is lost")).code, 0, "{lines}");
        assert!(call("run", &format!("{lines}; expect A is not lost")).out.contains("Not met"), "{lines}");
    }
}

#[test]
fn an_earlier_write_of_the_same_value_hides_no_loss() {
    const TWICE: &str = "Al writes A at S1; Al writes B at S1";
    const FAILOVER: &str = "reaching nobody; S1 crashes; S2 is promoted";
    for lines in [
        format!("leader-follower 2; {TWICE}; Al writes A at S1, {FAILOVER}"),
        format!("leader-follower 2; {TWICE}; Al writes A at S1, {FAILOVER}; S1 restarts; S1 follows S2"),
        format!("leader-follower 2; Al writes x=A at S1; Al writes y=A at S1, {FAILOVER}"),
        format!("quorums 3; {TWICE}; S2's clock is 5s behind; Al writes A at S2"),
        format!("ap 2; {TWICE}; cut S1 | S2; Al writes A at S1; S1 loses its disk"),
        format!(
            "raft 3; S1 is elected; {TWICE}; S1 replicates; Al writes A at S1, reaching S2; \
             S1 loses its disk; S2 loses its disk"
        ),
    ] {
        let run = call("run", &lines);
        assert!(run.code == 1 && run.out.contains("✗ 1 acknowledged write is lost"), "{lines}: {run:?}");
        assert!(!call("run", &format!("{lines}; expect A is lost")).out.contains("Not met"), "{lines}");
        assert!(call("run", &format!("{lines}; expect A is not lost")).out.contains("Not met"), "{lines}");
    }
    let kept = format!("leader-follower 2; {TWICE}; Al writes A at S1; S1 crashes; S2 is promoted");
    assert_eq!(call("run", &format!("{kept}; expect A is not lost; expect B is not lost")).code, 0);
}

#[test]
fn a_client_that_chooses_one_of_two_siblings_loses_no_write() {
    let chosen = "ap 2; set reconcile=siblings; Al writes A at S1; Bo writes B at S2; Bo reads at S2; \
                  Bo writes A at S2; expect B is not lost";
    assert_eq!(call("run", chosen).code, 0);
}

#[test]
fn a_lost_conflict_is_named_but_fails_nothing() {
    assert_eq!(call("run", CONFLICT).code, 0);
    assert_eq!(call("run", &format!("{CONFLICT}; expect A is lost; expect B is not lost")).code, 0);
    assert!(call("check", CONFLICT).out.contains("lost a conflict with"));
    let informed = "ap 2; Alice writes A at S1, reaching nobody; Bob reads at S1; \
                    Bob writes B at S2, reaching nobody; wait 2s; expect A is not lost";
    assert_eq!(call("run", informed).code, 0);
}

#[test]
fn a_result_says_why_two_writes_in_a_row_are_siblings() {
    let run =
        call("run", "ap 2; set reconcile=crdt, data_type=register; Alice writes A at S1; Bob writes B at S1");
    assert!(
        run.out.contains("A stays too, because a write replaces only what its client has seen."),
        "{run:?}"
    );
}

#[test]
fn a_button_that_a_setting_keeps_from_succeeding_is_an_error() {
    const READS: &str = "S1 is elected; Alice writes A at S1; offer Bob reads at S3; offer S1 crashes";
    for (lines, words) in [
        (
            "ap 2; offer Bob writes at S1; offer set reconcile=lww|crdt",
            ":3: With `reconcile=crdt`, “Write” can never",
        ),
        ("ap 2; set reconcile=crdt, data_type=set; offer Bob writes at S1", "`set data_type=register`"),
        (&format!("raft 3; set read_mode=read_index; {READS}"), "`read_mode=read_index`"),
        (&format!("raft 3; set read_mode=read_index; {READS}"), "`set leader_noop=true`"),
    ] {
        let checked = check_figure(lines);
        assert!(checked.code != 0 && checked.out.contains(words), "{lines}: {checked:?}");
    }
    for lines in [
        &format!("raft 3; set read_mode=read_index, leader_noop=true; {READS}"),
        &format!("raft 3; set read_mode=read_index; {READS}; offer Alice writes at S2"),
        "quorums 3; set w=3, read_repair=true; S3 crashes; offer Alice writes at S1",
        "quorums 3; set preset=cassandra-5, write_level=ALL; offer Alice writes at S1, reaching S2",
    ] {
        let checked = check_figure(lines);
        assert_eq!(checked.code, 0, "{lines}: {checked:?}");
    }
}
