//! What each kind of line does. A released sequence keeps these results.

use netsplit_scenarios::sequence::Draft;
use netsplit_scenarios::sequence::LineStatus::{self, Holds, Impossible, NotMet, NotPlayed, NotReached};
use netsplit_sim::intervention::Intervention;

use super::{finished, holds, play};

/// Each case is a sequence, the verdict on its last line, and a part of what is said there. The other lines hold.
fn check(start: &str, cases: &[(&str, LineStatus, &str)]) {
    for (text, verdict, said) in cases {
        let lines = play(&format!("{start}; {text}")).lines;
        let (last, earlier) = lines.split_last().unwrap();
        let is_right = last.verdict == *verdict && last.sentences.join(" ").contains(said);
        assert!(is_right && earlier.iter().all(|line| line.verdict == Holds), "{text}\n{lines:#?}");
    }
}

#[test]
fn an_election_supplies_what_is_left_out_or_names_its_obstacle() {
    check(
        "raft 3",
        &[
            ("S2 crashes; S1 is elected by S2", Holds, "S2 restarts first."),
            ("S1 is elected; S1 is elected", Holds, "nothing happens"),
            ("S1 is elected; S2 is elected by S3; S1 is elected", Holds, "S1 leads term 3"),
            ("S1 is elected; S1 stands", NotPlayed, "only after it restarts"),
            ("S1 is elected in term 4", Holds, "S1 leads term 4"),
            ("S1 is elected by S2; S3 is elected in term 1", Impossible, "already voted for S1 (§5.2)"),
            ("S2, S3 crash; S1 is elected", Impossible, "S2 and S3 are down."),
            ("S1 stands, unanswered; S1 is elected in term 1", NotPlayed, "does not ask again"),
            ("S1 is elected; S1 writes A, reaching S2; who can be elected?", Holds, "S1 and S2 can."),
            ("impossible: S1 is elected", NotMet, "It is possible."),
            ("impossible: vote from S2 reaches S1", NotMet, "does not show"),
        ],
    );
}

#[test]
fn a_withheld_message_survives_walls_and_crashes_but_crosses_no_wall() {
    check(
        "raft 3; S1 stands, unanswered; S2 crashes; cut S1 | S2",
        &[
            ("heal; vote from S2 reaches S1", Holds, "S1 leads term 1."),
            ("vote from S2 reaches S1", Impossible, "A wall stops"),
            ("vote from S3 reaches S1; vote from S3 reaches S1", NotPlayed, "No such message"),
        ],
    );
}

#[test]
fn a_message_that_no_line_delivers_is_lost() {
    let played = play("raft 2; S1 stands, unanswered; S1 stands, unanswered; vote from S2 reaches S1");
    let mut flights = Vec::new();
    holds(&played).flights(&mut flights);
    assert!(flights.is_empty());
    assert_eq!(played.record.script.iter().filter(|it| matches!(it.what, Intervention::Drop(_))).count(), 1);
}

#[test]
fn leaders_of_both_protocols_replicate_as_far_as_the_line_says() {
    for system in ["raft", "multi-paxos"] {
        check(
            &format!("{system} 3; S1 is elected; S1 writes A, reaching nobody; S1 writes 1, reaching nobody"),
            &[
                ("S1 replicates A to S2; expect S2 has A; expect 1 is committed", NotMet, "not committed"),
                ("S1 writes C, reaching S3; expect S3 has A 1", NotMet, "S3 has A, x=1 and C."),
                ("entries from S1 reaches S2", Holds, "The write of A is acknowledged."),
                ("S2 writes C", Impossible, "S2 does not lead"),
                ("S2 is elected by S3; S1 writes C", Holds, "S1 no longer leads."),
                ("S2 is elected by S3; S1 replicates to S3", Impossible, "takes nothing"),
                ("S1 reads", Holds, "The read is entry 3"),
            ],
        );
    }
}

#[test]
fn timers_run_only_while_a_line_waits() {
    check(
        "raft 3; set election_timeout_min=1s, election_timeout_max=1100ms; S1 is elected; S1 crashes",
        &[
            ("wait 600ms; wait 300ms; expect S2 leads", NotMet, "nobody"),
            ("wait 600ms; wait 600ms", Holds, "leads term 2."),
        ],
    );
    let idle = play(&format!("raft 3; {}", ["heal"; 200].join("; ")));
    assert_eq!(finished(&idle.record).step().0, 0);
}

#[test]
fn a_lease_prevents_the_stale_read_of_an_old_leader() {
    let lines =
        "S1 is elected; S1 writes A; cut S1 | S2, S3; S2's election timer fires; S2 writes B; S1 reads";
    check("raft 3; set read_mode=local", &[(lines, Holds, "The read returns A.")]);
    check("raft 3; set read_mode=lease", &[(lines, Holds, "The read has no answer.")]);
}

#[test]
fn stores_without_a_leader_show_cap_and_quorums() {
    let cut = "G1 writes v0; cut G1 | G2; G1 writes v1; G2 reads";
    check("ap G1 G2", &[(cut, Holds, "returns v0")]);
    check("cp G1 G2", &[(cut, Holds, "no answer")]);
    check(
        "quorums 3; S1 writes old; Ann writes new at S1, reaching nobody",
        &[
            ("S1 reads; expect the read returns new; S2 reads, reaching S3", Holds, "returns old"),
            ("Ann reads at S2", Holds, "Ann's write of new is given up"),
            ("S1 crashes; expect S1 has new; S2 deletes x; S3 reads", Holds, "returns nothing"),
        ],
    );
    check(
        "quorums 3; set preset=cassandra-5, read_level=quorum",
        &[("S1 reads, reaching S3", NotPlayed, "S1 asks S2")],
    );
}

#[test]
fn more_open_requests_than_clients_give_up_the_oldest() {
    let writes = Vec::from_iter((1..=51).map(|value| format!("S1 writes {value}, reaching nobody")));
    check("quorums 2", &[(&writes.join("; "), Holds, "The write of x=1 is given up")]);
}

#[test]
fn playing_goes_on_after_an_unmet_expectation_and_ends_at_an_impossible_line() {
    let lines = play("raft 3; expect S1 leads; S1 writes A; S1 is elected").lines;
    assert_eq!(Vec::from_iter(lines.iter().map(|line| line.verdict)), [NotMet, Impossible, NotReached]);
}

#[test]
fn a_result_says_what_its_line_does_not() {
    let overwritten = "S1 writes A, reaching nobody; S2 is elected by S3; S2 writes B";
    let late = "S1 writes A, reaching S2; S1 writes B; entries from S1 reaches S3";
    check(
        "raft 3; S1 is elected",
        &[
            (overwritten, Holds, "S1 deletes its entries from index 1"),
            (late, Holds, "S3 has A and B."),
            ("S1 writes A; S2 is elected; S2 replicates", Holds, "committed, though S2 does not know"),
        ],
    );
    check(
        "raft 3; set members=2; S1 is elected; order add learner S3",
        &[("cut S1 | S3; order promote S3", Holds, "S1 checks that S3 has caught up")],
    );
    check(
        "multi-paxos 3; S1 is elected",
        &[("S1 writes A, reaching S2, unanswered; S2 is elected by S3", Holds, "S2 proposes A again")],
    );
    check(
        "quorums 3; set read_repair=true; S1 writes A, reaching nobody",
        &[
            ("S1 reads", Holds, "sends the newest version of x to S2"),
            ("S1 reads, reaching S2", Holds, "repairs nothing until"),
        ],
    );
}

#[test]
fn a_client_that_gives_up_does_not_retry() {
    for system in ["raft 3; S1 is elected", "multi-paxos 3; S1 is elected", "quorums 3", "cp 3"] {
        check(
            &format!("{system}; cut Al | S1, S2, S3; Al writes A at S1"),
            &[
                ("Al gives up", Holds, "Al's write of A is given up"),
                ("Al gives up; Al gives up", Holds, "Al has no open request"),
                ("Al gives up; heal; wait 3s; expect S2 has nothing", Holds, ""),
            ],
        );
    }
}

#[test]
fn an_entry_is_committed_by_its_index_although_all_servers_have_forgotten_that() {
    check(
        "raft; S1: 1 1; S2: 1 1; S3: 1; S1 is elected; S1 writes A, reaching S2; S1 writes B, reaching nobody",
        &[
            ("S1, S2, S3 crash; expect entry 3 is committed", Holds, ""),
            ("expect entry 4 is committed", NotMet, "The last committed entry is number 3."),
            ("expect entry 2 is not committed", NotMet, "number 3"),
        ],
    );
}

#[test]
fn a_follower_knows_of_a_commit_only_after_the_next_message() {
    for system in ["raft", "multi-paxos"] {
        check(
            &format!("{system} 3; S1 is elected; S1 writes A, reaching S2; expect S1 knows A is committed"),
            &[
                ("expect S3 knows A is committed", NotMet, "S3 counts nothing as committed."),
                ("S1 replicates; expect S3 does not know that A is committed", NotMet, "S3 counts A as"),
            ],
        );
    }
}

#[test]
fn a_server_stands_until_no_further_candidacy_could_help() {
    let three_ballots = "S3 is elected by S2, S5, S4; S5 is elected by S4, S3; S1 is elected";
    check("multi-paxos 5", &[(three_ballots, Holds, "S1 leads ballot 3/S1")]);
    check(
        "raft 5; S1 is elected; S2, S3, S4, S5 crash",
        &[("S1 is elected by S2", Impossible, "already leads")],
    );
    check(
        "raft 3",
        &[
            (
                "S1 is elected; cut S1 | S2, S3; who can be elected?",
                Holds,
                "S1 leads, but could not win an election",
            ),
            ("S1 is elected by S2; S3 stands", Holds, "S3 wins if it stands again."),
        ],
    );
}

#[test]
fn multi_paxos_elects_with_a_majority_unless_its_quorums_are_flexible() {
    check(
        "multi-paxos 4",
        &[
            ("cut S1, S2 | S3, S4; S1 is elected", Impossible, "has no quorum, only S1 and S2"),
            ("S1 is elected by S2, S3", Holds, ""),
            ("set flexible=true; S1 is elected by S2", Holds, "2 promises are enough"),
            ("set accept_quorum=4; S1 is elected by S2", Holds, "Flexible Paxos"),
        ],
    );
}

#[test]
fn an_election_lets_time_pass_if_only_that_is_missing() {
    check(
        "raft 3; flaw majority-of-live; S1 is elected",
        &[
            ("S1, S2 crash; S3 is elected", Holds, "until S3 no longer counts the servers that are silent"),
            ("S1, S2 crash; who can be elected?", Holds, "S3 can."),
            ("cut S1 | S2 | S3; who can be elected?", Holds, "S1, S2 and S3 can."),
        ],
    );
    let at_once = play("raft 3; flaw majority-of-live; S1 is elected");
    assert_eq!(at_once.lines[0].sentences, ["S1 leads term 1, elected by S1, S2 and S3."]);
}

#[test]
fn a_coordinator_that_refuses_a_request_has_answered_it() {
    check(
        "quorums 2; set preset=cassandra-5, write_level=ALL, read_level=ALL",
        &[
            ("Alice writes A at S1", Holds, "Alice's write of A is refused."),
            ("Alice writes A at S1", Holds, "n (3) exceeds the number of servers (2)"),
            ("Alice reads at S1", Holds, "Alice's read is refused."),
        ],
    );
    check("quorums 4; set preset=cassandra-5, members=3", &[("S4 writes A", Holds, "of A is refused.")]);
}

#[test]
fn a_value_can_contain_the_sign_of_a_comment() {
    check(
        "raft 3; S1 is elected",
        &[
            ("S1 writes C#, reaching nobody # alone; expect C# is committed", NotMet, "not committed"),
            ("Alice writes a#1 at S1; S1 writes F#; expect S2 has a#1 F#", Holds, ""),
            ("S1 writes A, reaching S2# a comment; S1 crashes#another", Holds, "begins a comment"),
        ],
    );
    check("broadcast 2", &[("S1 broadcasts C#, reaching nobody; S2 receives C#", Holds, "S2 delivers C#.")]);
    assert_eq!(play("ap 2; S1 writes C#").lines[0].sign(), '✓');
    let question = Draft::new("ap 2\nS1 writes C#, reaching nobody # why").unwrap().question().unwrap();
    assert!(question.text().contains("S1 writes C#, reaching nobody\n"), "{}", question.text());
}

#[test]
fn a_new_leader_of_paxos_completes_what_the_old_one_has_begun() {
    check(
        "multi-paxos 3; S1 is elected by S2",
        &[
            (
                "S1 writes A, reaching S2; S1 crashes; S3 is elected by S2; S3 reads",
                Holds,
                "The read returns A.",
            ),
            (
                "S1 writes A, reaching S3; S1 crashes; S2 is elected; S2 writes B",
                Holds,
                "A stays in entry 1.",
            ),
        ],
    );
}

#[test]
fn a_lost_disk_violates_nothing_until_its_server_restarts() {
    let down = "raft 3; S1 is elected; S2 loses its disk; S3 loses its disk";
    assert_eq!(holds(&play(down)).violations(), []);
    assert_ne!(holds(&play(&format!("{down}; S2 restarts"))).violations(), []);
}

#[test]
fn the_gist_of_a_line_is_its_gravest_news() {
    for (text, sign, gist) in [
        ("raft 3; S1 is elected by S2; S2 loses its disk; S3 is elected by S2", '✓', "election-safety"),
        ("cp 3; cut S1 | S2, S3; S1 writes A", '…', "has no answer"),
        ("raft 3; S1 is elected; S1 crashes#2", '!', "begins a comment"),
        (
            "quorums 3; set preset=cassandra; S1 writes A, reaching nobody; wait 2s",
            '✓',
            "S2 and S3 now have A",
        ),
    ] {
        let last = play(text).lines.pop().unwrap();
        assert!(last.sign() == sign && last.gist_first()[0].contains(gist), "{text}\n{last:#?}");
    }
}

#[test]
fn under_a_flaw_a_result_says_what_the_flaw_has_done() {
    let stale = "S1 stands, reaching S2, unanswered; S1 stands, reaching nobody; vote from S2 reaches S1";
    check("raft 3; flaw count-stale-votes", &[(stale, Holds, "counts")]);
    let power = "S1 is elected; S1 writes A; S2 loses power";
    check("raft 3; flaw reply-before-durable", &[(power, Holds, "S2 keeps A, because its disk has synced")]);
}
