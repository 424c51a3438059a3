//! What a reader is told, and what the system does by itself after a tap.

use std::fmt::Write as _;

use expect_test::expect;
use netsplit_scenarios::sequence::Draft;
use netsplit_scenarios::sequence::taps::MOST_TAPS;
use netsplit_view::figure::state::Ending;

use super::{AP, CP, QUORUMS, RAFT, controls, draft, figure, pressed};

/// The sentence and the state after each tap.
fn told(lines: &str, names: &str) -> String {
    let names = Vec::from_iter(names.split(", "));
    let mut all = String::new();
    for count in 1..=names.len() {
        let draft = pressed(lines, &names[..count].join(", "));
        let figure = figure(&draft);
        let why = if figure.outcome().why.is_some() { " Why?" } else { "" };
        writeln!(all, "{}{why}\n    {}", figure.outcome().text, figure.description()).unwrap();
    }
    all
}

fn why(lines: &str, names: &str) -> String {
    let explanation = figure(&pressed(lines, names)).explanation().unwrap();
    let sentences = explanation.sentences.iter().map(|it| &it.text).chain(explanation.afterword());
    sentences.fold(String::new(), |all, sentence| all + sentence.as_str() + "\n")
}

#[test]
fn behind_a_wall_a_read_is_stale_and_the_heal_repairs_that() {
    expect![[r#"
        Alice wrote B. Both servers have B.
            East: B. West: B.
        No message crosses the wall.
            East: B. West: B. A wall stands between East and West.
        Alice wrote C. Only East has C.
            East: C. West: B. A wall stands between East and West.
        Bob read B, but Alice had written C. Why?
            East: C. West: B. A wall stands between East and West.
        The wall is gone. West now has C.
            East: C. West: C.
        Bob read C.
            East: C. West: C.
    "#]]
    .assert_eq(&told(AP, "Write, wall, Write, Read, wall, Read"));
    expect![[r#"
        Alice writes C. East answers without waiting for another server.
        The wall stops C on its way from East to West.
        Bob reads after that write has finished. West answers from its own copy. So the read is stale: it returns B instead of C.
        Without the wall, Bob reads C.
    "#]].assert_eq(&why(AP, "Write, wall, Write, Read"));
}

#[test]
fn the_smaller_side_refuses_and_the_larger_goes_on() {
    expect![[r#"
        No message crosses the wall.
            S1: A. S2: A. S3: A. A wall stands between S2 and S3.
        Alice wrote B. Only S1 and S2 have B.
            S1: B. S2: B. S3: A. A wall stands between S2 and S3.
        Bob was refused. S3 cannot reach S1 and S2. Why?
            S1: B. S2: B. S3: A. A wall stands between S2 and S3.
        S2 is down.
            S1: B. S2: down, B. S3: A. A wall stands between S2 and S3.
        Alice was refused. S1 cannot reach S2 and S3. Why?
            S1: B. S2: down, B. S3: A. A wall stands between S2 and S3.
        The wall is gone.
            S1: B. S2: down, B. S3: A.
        Bob read B. The write of C was refused.
            S1: B. S2: down, B. S3: B.
    "#]]
    .assert_eq(&told(CP, "wall between S2, Write, Read, Crash, Write, wall between S2, Read"));
    expect![[r#"
        Bob reads.
        The wall stops “query” on its way from S3 to S1 and S2. S3 can reach no other server (1 of 3: cannot read or write).
        S3 has heard from only 1 of the replicas, needs 2, and refuses Bob's request. Bob is refused.
        Without the wall, Bob reads A.
    "#]].assert_eq(&why(CP, "wall between S2, Read"));
}

#[test]
fn a_switch_plays_the_taps_again_and_withheld_messages_stay_withheld() {
    expect![[r#"
        Alice wrote B. Only S1 and S2 have B.
            S1: B. S2: B. S3: A.
        Bob read B. S1 is in both groups.
            S1: B. S2: B. S3: A.
        Bob read A, but Alice had written B. Why?
            S1: B. S2: B. S3: A.
        Bob read B. S1 and S2 are in both groups.
            S1: B. S2: B. S3: A.
        S2 is down.
            S1: B. S2: down, B. S3: A.
        Bob was refused. S3 cannot reach S2. Why?
            S1: B. S2: down, B. S3: A.
        Alice got no answer. S1 cannot reach S2. Only S1 has C. Why?
            S1: C. S2: down, B. S3: A.
    "#]]
    .assert_eq(&told(QUORUMS, "Write, Read, R: 1, R: 3, Crash, Read, Write"));
    expect![[r#"
        Alice writes B. S1 waits only for S2, and then answers. B from S1 does not reach S3.
        Bob reads after that write has finished. S3 answers from its own copy. No server takes part in both requests. So the read is stale: it returns A instead of B.
        Without the loss of the message from S1 to S3, Bob reads B.
    "#]].assert_eq(&why(QUORUMS, "Write, Read, R: 1"));
}

#[test]
fn a_server_that_waits_for_a_quorum_is_no_leader() {
    let text = "quorums 3; Alice writes A at S1, reaching nobody; offer Bob reads at S2; offer no timeouts";
    assert_eq!(figure(&draft(text)).description(), "S1: A. S2: empty. S3: empty.");
}

#[test]
fn a_read_that_goes_back_is_explained_with_the_read_before_it() {
    let text = "quorums 3; Alice writes A at S1; Alice writes B at S1, reaching nobody; offer Bob reads at S2, reaching S1; \
                offer Carol reads at S3, reaching S2; offer no timeouts";
    expect![[r#"
        Alice writes A. S1 waits only for S2, and then answers.
        Alice writes B. Alice has no answer, so this may or may not have taken effect.
        B from S1 does not reach S2 and S3. Bob reads. S2 waits only for S1, and then answers. Bob gets B.
        “read” from S3 does not reach S1.
        Carol reads. S3 waits only for S2, and then answers. Carol gets A. Carol's read of x returned A at 0.033 s, though Bob's read of x as B had ended at 0.025 s. This breaks linearizability.
        Without the loss of the messages from S1, Carol reads B.
    "#]].assert_eq(&why(text, "Read: Bob, Read: Carol"));
}

#[test]
fn a_switch_says_that_it_has_undone_an_earlier_write() {
    let text = "quorums 3; set r=1; S1 writes A; offer Alice writes at S1; offer Bob reads at S3; offer S3 crashes; \
                offer set w=2|3";
    let draft = pressed(text, "Crash, Write, Restart, Read, W: 3");
    assert_eq!(figure(&draft).outcome().text, "Bob read A. The write of B has had no answer.");
}

#[test]
fn a_leader_is_replaced_and_its_entry_discarded() {
    expect![[r#"
        Bob read A.
            S1: leads, term 1, A, read. S2: term 1, A, read. S3: term 1, A, read.
        No message crosses the wall. S3 is elected. S1 still believes that it leads.
            S1: leads, term 1, A, read. S2: term 2, A, read. S3: leads, term 2, A, read. A wall stands between S1 and S2.
        Alice got no answer. S1 cannot reach S2 and S3. B is not committed. Why?
            S1: leads, term 1, A, read, B (not committed). S2: term 2, A, read. S3: leads, term 2, A, read. A wall stands between S1 and S2.
        Bob read A. The write of B has had no answer.
            S1: leads, term 1, A, read, B (not committed). S2: term 2, A, read, read. S3: leads, term 2, A, read, read. A wall stands between S1 and S2.
        The wall is gone. S1 steps down. S1 discards B.
            S1: term 2, A, read, read. S2: term 2, A, read, read. S3: leads, term 2, A, read, read.
        Alice wrote C. C is committed, and is on S1, S2 and S3.
            S1: term 2, A, read, read, C. S2: term 2, A, read, read, C. S3: leads, term 2, A, read, read, C.
    "#]].assert_eq(&told(RAFT, "Read, wall between S1, Write, Read, wall between S1, Write"));
    expect![[r#"
        S1 is down. S3 is elected.
            S1: down, term 1, A. S2: term 2, A. S3: leads, term 2, A.
        Alice got no answer. S1 is down. Why?
            S1: down, term 1, A. S2: term 2, A. S3: leads, term 2, A.
        S1 is back.
            S1: term 2, A. S2: term 2, A. S3: leads, term 2, A.
        Alice wrote C. C is committed, and is on S1, S2 and S3.
            S1: term 2, A, C. S2: term 2, A, C. S3: leads, term 2, A, C.
    "#]]
    .assert_eq(&told(RAFT, "Crash, Write, Restart, Write"));
    expect![[r#"
        Alice writes B.
        The wall stops “entries” on its way from S1 to S2 and S3. S1 can reach no other server (1 of 3: cannot elect or commit). S1 has B in its log, but has not committed it.
        Alice gives up after 1.00 s.
        Without the wall, Alice's request succeeds.
    "#]]
    .assert_eq(&why(RAFT, "wall between S1, Write"));
    expect![[r#"
        Alice writes B.
        S1 is down, so the request from Alice is lost.
        S2 and S3 are enough to go on, but Alice does not turn to them. Alice gives up after 1.00 s.
        Without the crash of S1, Alice's request succeeds.
    "#]]
    .assert_eq(&why(RAFT, "Crash, Write"));
}

#[test]
fn a_hopeless_candidate_stands_once_for_each_tap() {
    expect![[r#"
        No message crosses the wall. S3 stands for election in vain.
            S1: leads, term 1, A. S2: term 1, A. S3: stands, term 2, A. A wall stands between S2 and S3.
        Alice wrote B. B is committed, and is on S1 and S2.
            S1: leads, term 1, A, B. S2: term 1, A, B. S3: stands, term 3, A. A wall stands between S2 and S3.
        Alice wrote C. C is committed, and is on S1 and S2.
            S1: leads, term 1, A, B, C. S2: term 1, A, B, C. S3: stands, term 4, A. A wall stands between S2 and S3.
        The wall is gone. S1 is elected. S3 catches up.
            S1: leads, term 5, A, B, C. S2: term 5, A, B, C. S3: term 5, A, B, C.
    "#]].assert_eq(&told(RAFT, "wall between S2, Write, Write, wall between S2"));
}

#[test]
fn without_timeouts_a_write_keeps_waiting_and_an_election_is_by_hand() {
    let waits =
        "raft 3; S1 is elected; S2, S3 crash; offer Alice writes at S1; offer S2 crashes; offer no timeouts";
    expect![[r#"
        Alice waits for an answer. S1 cannot reach S2 and S3. A is not committed.
            S1: leads, term 1, A (not committed). S2: down, term 1. S3: down, term 1.
        S2 is back. S2 catches up. The write of A is done.
            S1: leads, term 1, A. S2: term 1, A. S3: down, term 1.
    "#]]
    .assert_eq(&told(waits, "Write, Restart"));
    let by_hand = "raft 3; S1 is elected; S1 writes A, reaching S2; S1 crashes; offer S1 stands; offer S2 stands; \
                   offer S3 stands; offer no timeouts";
    expect![[r#"
        S1 is down.
            S1: down, term 1, A. S2: term 1, A. S3: term 1.
        S2 denies S3 its vote in term 2: the candidate's log is less up-to-date than its own.
            S1: down, term 1, A. S2: term 2, A. S3: stands, term 2.
        S2 leads term 3, elected by S2 and S3.
            S1: down, term 1, A. S2: leads, term 3, A. S3: term 3, A.
        S2 believes that it leads, so it does not stand.
            S1: down, term 1, A. S2: leads, term 3, A. S3: term 3, A.
    "#]]
    .assert_eq(&told(by_hand, "Stand: S1, Stand: S3, Stand: S2, Stand: S2"));
    let register = "cp 2; offer Alice writes at S1; offer wall; offer no timeouts";
    expect![[r#"
        No message crosses the wall.
            S1: empty. S2: empty. A wall stands between S1 and S2.
        Alice waits for an answer. S1 cannot reach S2.
            S1: empty. S2: empty. A wall stands between S1 and S2.
        The wall is gone. S1 and S2 now have A. The write of A is done.
            S1: A. S2: A.
    "#]]
    .assert_eq(&told(register, "wall, Write, wall"));
}

#[test]
fn a_write_that_was_done_can_be_lost() {
    let skewed =
        "ap 2; S2's clock is 60s behind; offer Alice writes at S1; offer Bob writes at S2; offer wall";
    let taps = "wall, Write: Alice, Write: Bob, wall";
    expect![[r#"
        No message crosses the wall.
            S1: empty. S2: empty. A wall stands between S1 and S2.
        Alice wrote A. Only S1 has A.
            S1: A. S2: empty. A wall stands between S1 and S2.
        Bob wrote B. Only S2 has B.
            S1: A. S2: B. A wall stands between S1 and S2.
        The write of B was done, but now it is lost. Why?
            S1: A. S2: A.
    "#]]
    .assert_eq(&told(skewed, taps));
    expect![[r#"
        S2's clock is set back by 60.000 s.
        Bob writes B. S2 answers without waiting for another server.
        S2 compares its own value with S1's for x and keeps the one with the later timestamp: B is dropped. S2 no longer has B.
        B was acknowledged, but no server has it now: it is lost. The servers keep A.
        Without the wrong clock of S2, B is not lost.
    "#]].assert_eq(&why(skewed, taps));
}

/// What the clients' marks say.
fn marks(lines: &str, names: &str) -> Vec<Ending> {
    figure(&pressed(lines, names)).state().results.iter().map(|result| result.ending).collect()
}

#[test]
fn a_write_that_loses_a_conflict_alarms_marks_its_client_and_is_explained() {
    let both = "ap 2; offer Alice writes at S1; offer Bob writes at S2; offer wall";
    let taps = "wall, Write: Alice, Write: Bob, wall";
    let healed = pressed(both, taps);
    assert!(figure(&healed).outcome().is_alarm);
    assert_eq!(figure(&healed).outcome().text, "The write of A was done, but it has lost a conflict with B.");
    assert_eq!(marks(both, taps), [Ending::Done, Ending::Lost]);
    assert_eq!(marks(both, &format!("{taps}, Write: Alice")), [Ending::Done, Ending::Done]);
    assert_eq!(marks(both, "Write: Alice, Write: Bob"), [Ending::Done, Ending::Done]);
    expect![[r#"
        Alice writes A. S1 answers without waiting for another server.
        The wall stops A on its way from S1 to S2.
        Bob writes B. S2 answers without waiting for another server.
        S1 compares its own value with S2's for x and keeps the one with the later timestamp: A is dropped. S1 no longer has A.
        A was acknowledged, but has lost a conflict: B was written without it, and has the later timestamp.
        Without the wall, A is not lost.
    "#]].assert_eq(&why(both, taps));
}

#[test]
fn a_write_of_the_scene_is_lost_with_the_last_disk() {
    let raft =
        "raft 2; S1 is elected; Alice writes A at S1; offer S1 loses its disk; offer S2 loses its disk";
    let draft = pressed(raft, "Wipe disk: S1, Wipe disk: S2");
    assert_eq!(figure(&draft).outcome().text, "The write of A was done, but now it is lost.");
    assert_eq!(marks(raft, "Wipe disk: S1, Wipe disk: S2"), [Ending::Lost]);
    assert_eq!(marks(raft, "Wipe disk: S1"), []);
}

#[test]
fn quorums_try_every_request_afresh_unless_the_author_asks_for_failure_detection() {
    let price = "quorums 3; set w=3, r=1; S3 crashes; offer Alice writes at S1";
    expect![[r#"
        Alice got no answer. S1 cannot reach S3. Only S1 and S2 have A. Why?
            S1: A. S2: A. S3: down.
        Alice got no answer. S1 cannot reach S3. Only S1 and S2 have B. Why?
            S1: B. S2: B. S3: down.
    "#]]
    .assert_eq(&told(price, "Write, Write"));
    assert_eq!(marks(price, "Write, Write"), [Ending::NoAnswer]);
    assert_eq!(marks(&price.replace("r=1", "failure_detector=true"), "Write, Write"), [Ending::Refused]);
    let unheard = "quorums 3; offer Alice writes at S1, reaching nobody; offer Bob reads at S1";
    assert_eq!(marks(unheard, "Write, Read"), [Ending::NoAnswer, Ending::Read]);
}

#[test]
fn a_server_that_is_down_has_one_button_that_restarts_it() {
    let draft = pressed("ap 2; offer S1 pauses; offer S1 crashes; offer S1 loses its disk", "Crash");
    assert_eq!(controls(&draft).iter().filter(|control| control.label == "Restart").count(), 1);
}

#[test]
fn a_stale_read_without_a_value_is_only_stale() {
    let draft = pressed("ap 2; cut S1 Alice | S2 Bob; Alice writes A at S1; offer Bob reads at S2", "Read");
    let results = figure(&draft).state().results.clone();
    assert_eq!(
        Vec::from_iter(results.iter().map(|it| (it.ending, it.tile.is_some()))),
        [(Ending::Stale, false)]
    );
}

#[test]
fn other_systems_get_the_same_figure() {
    let paxos = "paxos 3; offer S1 prepares; offer S1 proposes X; offer S2 crashes; offer wall";
    expect![[r#"
        S1 has promises from only 0 of 3 acceptors, and needs a majority.
            S1: promised 0. S2: promised 0. S3: promised 0.
        S2 is down.
            S1: promised 0. S2: down. S3: promised 0.
        S1 prepares.
            S1: promised 1. S2: down. S3: promised 1.
        S1 proposes X.
            S1: promised 1, accepted 1, X, learned X. S2: down. S3: promised 1, accepted 1, X.
    "#]]
    .assert_eq(&told(paxos, "proposes, Crash, prepares, proposes"));
    let failover =
        "leader-follower 2; offer Alice writes at S1; offer S1 crashes; offer S2 is promoted; offer wall";
    expect![[r#"
        No message crosses the wall.
            S1: leads. S2: leader S1. A wall stands between S1 and S2.
        Alice wrote A. Only S1 has A.
            S1: leads, A. S2: leader S1. A wall stands between S1 and S2.
        S1 is down.
            S1: down, A. S2: leader S1. A wall stands between S1 and S2.
        The write of A was done, but the others go on without it. It is only on S1. Why?
            S1: down, A. S2: leads. A wall stands between S1 and S2.
        S1 is back. S1 and S2 both believe that they lead.
            S1: leads, A. S2: leads. A wall stands between S1 and S2.
    "#]]
    .assert_eq(&told(failover, "wall, Write, Crash, is promoted, Restart"));
    let slots = "multi-paxos 3; S1 is elected; offer Alice writes at S2; offer S1 crashes";
    expect![[r#"
        Alice wrote A. A is committed, and is on S1, S2 and S3.
            S1: leads, ballot 1, A. S2: ballot 1, A. S3: ballot 1, A.
        S1 is down. S3 is elected.
            S1: down, ballot 1, A. S2: ballot 2, A. S3: leads, ballot 2, A.
        Alice wrote B. B is committed, and is on S2 and S3.
            S1: down, ballot 1, A. S2: ballot 2, A, B. S3: leads, ballot 2, A, B.
    "#]]
    .assert_eq(&told(slots, "Write, Crash, Write"));
}

#[test]
fn letters_go_on_after_z_and_a_figure_is_full_before_any_limit() {
    let mut draft = draft("raft A B C; A is elected; offer Alice writes at B");
    let mut written = Vec::new();
    while !draft.is_full() {
        let write = controls(&draft).remove(0);
        written.push(write.name.split(' ').nth(3).unwrap().to_owned());
        draft = Draft::new(&write.text).unwrap();
    }
    assert_eq!(written.len(), MOST_TAPS);
    assert_eq!([&written[..2], &written[22..25]].concat(), ["D", "E", "Z", "A2", "B2"]);
    assert_eq!(figure(&draft).state().cards[2].log.len(), MOST_TAPS);
}

#[test]
fn a_card_without_other_state_shows_its_role() {
    let lines = "two-phase-commit C P1 P2; C prepares; C commits, reaching P1; offer C crashes";
    let description = figure(&pressed(lines, "Crash")).description();
    assert_eq!(description, "C: down. P1: committed. P2: prepared.");
}
