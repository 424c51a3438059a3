//! Lines that set a clock.

use netsplit_scenarios::sequence::{Draft, code};
use netsplit_view::diagram::Story;
use netsplit_view::diagram::story::Change;

use super::{holds, play};

#[test]
fn a_wrong_clock_makes_the_last_writer_lose() {
    for (system, clock) in [
        ("quorums 3", "S2's clock is 5s behind"),
        ("quorums 3; set preset=cassandra-5", "S2's clock is 5s behind"),
        ("quorums 3; set preset=cassandra-5", "Bob's clock is 1.5 seconds behind"),
        ("ap 3", "S2's clock is 300ms behind"),
    ] {
        let old = format!("{system}; Alice writes old at S1; {clock}");
        let new = "Bob writes new at S2; Alice reads at S3";
        let played = play(&format!("{old}; {new}; expect the read returns old; expect new is lost"));
        holds(&played);
        assert_eq!(played.lines[1].sign(), '✓', "{system}");
    }
    let ahead = "S1's clock is 5s ahead; S1 writes old; S2 writes new";
    let said = play(&format!("quorums 3; {ahead}")).lines.pop().unwrap().gist;
    assert_eq!(said.unwrap(), "The replicas keep old, because its timestamp is later than that of new.");
}

#[test]
fn the_diagram_has_the_timestamps_only_if_a_line_sets_a_clock() {
    let labels = |text: String| {
        let story = Story::of(&Draft::new(&text.replace("; ", "\n")).unwrap(), &[]).unwrap();
        let mut all = Vec::from_iter(story.messages.into_iter().map(|message| message.label));
        for event in story.sections.into_iter().flat_map(|section| section.events) {
            if let Change::Shows(_, cells) = event.change {
                all.extend(cells.into_iter().map(|cell| cell.label));
            }
        }
        all
    };
    for system in ["quorums 3", "ap 3"] {
        let skewed =
            labels(format!("{system}; S2's clock is 5s behind; S1 writes old; cut S1 | S2; S2 writes new"));
        assert!(skewed.iter().any(|it| it == "old, t=0.009s"), "{skewed:?}");
        assert!(skewed.iter().any(|it| it.starts_with("new, t=−4.9")), "{skewed:?}");
        assert!(!labels(format!("{system}; S1 writes old; S2 writes new")).concat().contains("t="));
    }
}

#[test]
fn an_offset_is_from_true_time() {
    let script = "fn act_looks() { this.second = (now + 500) / 1000; }";
    for (clocks, second) in
        [("5s ahead", 5), ("5s ahead; S1's clock is 2s ahead", 2), ("5s behind; S1's clock is right", 0)]
    {
        let lines = format!("script 1; S1's clock is {clocks}; S1 looks; expect S1's second is {second}");
        holds(
            &netsplit_scenarios::sequence::play(&code::appended(&lines.replace("; ", "\n"), script)).unwrap(),
        );
    }
}

#[test]
fn a_clock_that_jumps_changes_a_lease() {
    let lock = "lease-lock L S C D; C acquires";
    for lines in [
        "L's clock is 1s ahead; D acquires",
        "L's clock is 300ms ahead; impossible: D acquires; wait 300ms; D acquires",
        "L's clock is 1s behind; wait 1s; impossible: D acquires; wait 1s; D acquires",
        "C's clock is 1s ahead; impossible: D acquires",
    ] {
        holds(&play(&format!("{lock}; {lines}")));
    }
    let deposed = "raft 3; set read_mode=lease; S1 is elected; S1 writes A; cut S1 | S2, S3; S2 is elected; S2 writes B";
    holds(&play(&format!("{deposed}; S1 reads; expect the read is not answered")));
    holds(&play(&format!("{deposed}; S1's clock is 5s behind; S1 reads; expect the read returns A")));
}

#[test]
fn a_system_that_reads_no_clock_says_so() {
    let systems = [
        "raft 3",
        "multi-paxos 3",
        "cp 3",
        "paxos 3",
        "two-phase-commit 3",
        "leader-follower 3",
        "broadcast 3",
    ];
    let with_siblings = ["quorums 3; set reconciliation=siblings", "ap 3; set reconcile=siblings"];
    for system in systems.into_iter().chain(["snapshot 3"]).chain(with_siblings) {
        let played = play(&format!("{system}; S2's clock is 5s behind"));
        assert_eq!(
            played.lines[0].warnings,
            ["Nothing changes: with these settings, this system reads no clock."]
        );
        assert!(played.record.script.is_empty(), "{system}");
    }
    let chosen = play("quorums 3; set preset=cassandra-5, client_timestamps=true; S2's clock is 5s behind");
    assert!(chosen.lines[0].warnings[0].contains("from the clients' clocks"));
}
