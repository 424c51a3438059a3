//! Questions 1 to 3 of the Raft quiz. The logs and the answers are from Diego Ongaro's dissertation,
//! "Consensus: Bridging Theory and Practice" (2014), appendix A.1: <https://github.com/ongardie/dissertation>.

use netsplit_scenarios::sequence::LineStatus;

use super::{holds, play};

const LEADER_OF_QUESTION_3: &str = "L: 1 1 3 3 3 5";

fn check_impossible(rows: &str, reason: &str) {
    let result = play(&format!("raft; {rows}")).lines.remove(0);
    assert!(result.verdict == LineStatus::Impossible && result.sentences[0].contains(reason), "{result:?}");
}

/// Log (d) has a hole, so it cannot be typed.
#[test]
fn question_1_a_log_may_skip_terms_but_not_return_to_an_earlier_one() {
    check_impossible("a: 1 1 3 2 2", "earlier term");
    holds(&play("raft; b: 1 1 2 2 2 3"));
    holds(&play("raft; c: 1 1 3 3 5"));
}

#[test]
fn question_2_only_the_first_two_entries_are_safe_because_s2_can_be_elected() {
    let table = "raft; S1: 1 1 2 2 2 2 4; S2: 1 1 1 3; S3: 1 1 2 2 2; S4: 1; S5: 1 1 2 2 2 2";
    let ask = |question: &str| play(&format!("{table}; {question}")).lines.remove(1).sentences;
    for (server, length) in (1..).zip([7, 4, 5, 1, 6]) {
        for index in 1..=length {
            let answer = ask(&format!("can entry {index} of S{server} be lost?"));
            assert!(answer[0].starts_with(if index <= 2 { "No." } else { "Yes." }), "{answer:?}");
        }
    }
    let candidates = &ask("who can be elected?")[1..];
    let wins = Vec::from_iter(candidates.iter().map(|sentence| sentence.contains("would win")));
    assert_eq!(wins, [true, true, false, false, true]);
    assert_eq!(candidates[1], "S2 would win, with the votes of S2, S3, S4 and S5.");
}

/// The quiz compares one follower at a time with the leader, and leaves the other four logs open.
fn with_leader(follower: &str) -> String {
    format!("{LEADER_OF_QUESTION_3}; {follower}; S3: 1 1; S4: 1 1; S5: 1 1; S6: 1 1")
}

#[test]
fn question_3_followers_a_b_and_d_cannot_occur() {
    for (follower, reason) in [
        ("a: 1 1 2 2 3", "Log Matching"),
        ("b: 1 1 2 2 4 5", "Log Matching"),
        ("d: 1 1 3 3 2 2", "earlier term"),
    ] {
        check_impossible(&with_leader(follower), reason);
    }
}

#[test]
fn question_3_followers_c_and_e_can_occur_if_other_servers_supply_the_votes() {
    for follower in ["c: 1 1 6 6 6 6 6", "e: 1 1 1 1 1 1"] {
        holds(&play(&format!("raft; {}; L is elected in term 7", with_leader(follower))));
        check_impossible(&format!("{LEADER_OF_QUESTION_3}; {follower}"), "leader of term");
    }
}
