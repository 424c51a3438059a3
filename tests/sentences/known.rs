//! The right words for inputs that once had false ones.

use std::fmt::Write as _;

use expect_test::expect;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::gallery;
use netsplit_scenarios::open::open;
use netsplit_scenarios::sequence::Draft;
use netsplit_sim::id::{NodeId, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::explanation::{Explanation, usual_subject};
use netsplit_view::figure::{Figure, Moving};
use netsplit_view::summary::Summary;
use netsplit_view::text::ending::Heal;
use netsplit_view::text::lab_note::Miss;

use super::labs::wall;
use super::{claims, told};

const N2: NodeId = NodeId::server(1);
const N4: NodeId = NodeId::server(3);
const N5: NodeId = NodeId::server(4);
const ALICE: NodeId = NodeId::client(0);
const BOB: NodeId = NodeId::client(1);

fn of_verdict(run: &dyn Run, record: &RunRecord) -> String {
    let subject = usual_subject(run, &Summary::of(run, record)).unwrap();
    let explanation = Explanation::of(run, &record.scenario, &subject, run.step()).unwrap();
    assert_eq!(claims::check(run, &explanation), Ok(()));
    told(&explanation)
}

fn of_record(record: &RunRecord) -> String {
    of_verdict(&*crate::sequences::finished(record), record)
}

/// A fault of the Raft lab.
#[derive(Clone, Copy)]
enum Fault<'a> {
    Crash(NodeId),
    WallAround(&'a [NodeId]),
}

/// The explanation of the Raft lab's verdict. Times are in milliseconds.
fn in_raft_lab(faults: &[(u64, Fault<'_>)], asked: u64) -> String {
    let record = gallery::find("raft/lab").unwrap().record().unwrap();
    let mut run = open(&record).unwrap();
    for (number, (at, fault)) in (1..).zip(faults) {
        run.seek(SimTime::from_millis(*at)).unwrap();
        let what = match *fault {
            Fault::Crash(server) => Intervention::Crash(server, CrashKind::KeepWritten),
            Fault::WallAround(side) => wall(&*run, number, side),
        };
        run.intervene(what).unwrap();
    }
    run.seek(SimTime::from_millis(asked)).unwrap();
    of_verdict(&*run, &record)
}

fn draft(lines: &str) -> Draft {
    Draft::new(&lines.replace("; ", "\n")).unwrap()
}

/// The sentence after the last tap, and its Why?.
fn after(scene: &str, taps: &str) -> String {
    let draft = draft(&format!("{scene}; the reader plays; {taps}"));
    let figure = Figure::of(&draft, Moving::LastTap).unwrap();
    let mut text = format!("{}\n", figure.outcome().text);
    if figure.outcome().why.is_some() {
        told(&figure.explanation().unwrap()).lines().for_each(|line| writeln!(text, "    {line}").unwrap());
    }
    text
}

/// All that a movie says.
fn cues(lines: &str) -> String {
    let draft = draft(lines);
    let json = Figure::of(&draft, Moving::Story).unwrap().json();
    let cues = json["cues"].as_array().unwrap().iter().chain([&json["outcome"]]);
    cues.fold(String::new(), |all, cue| all + cue["text"].as_str().unwrap() + "\n")
}

#[test]
fn a_wall_after_the_commit_stops_the_answer() {
    expect![[r#"
        c1 writes C.
        C is committed, and n2 answers. The wall stops the answer on its way from n2 to c1. The wall goes up only while the answer is on its way.
        c1 tries again. The wall stops the request on its way from c1 to n3.
        c1 gives up after 0.20 s.
        Without the wall, c1's request succeeds.
    "#]].assert_eq(&in_raft_lab(&[(615, Fault::WallAround(&[N2, NodeId::server(2), BOB]))], 950));
}

#[test]
fn after_the_leaders_crash_a_request_meets_a_dead_server_or_a_follower() {
    let all = [570, 612, 700, 760].map(|at| in_raft_lab(&[(at, Fault::Crash(N2))], at + 400));
    expect![[r#"
        c2 writes D.
        n2 is down, so the request from c2 is lost.
        n4 becomes leader.
        n3 is not the leader and cannot tell c2 which server is.
        c2 does not find the new leader in time. c2 gives up after 0.20 s.
        Without the crash of n2, c2's request succeeds.

        c1 writes E.
        n2 is down, so the request from c1 is lost.
        n5 becomes leader.
        n3 is not the leader and cannot tell c1 which server is.
        c1 does not find the new leader in time. c1 gives up after 0.20 s.
        Without the crash of n2, c1's request succeeds.

        c1 writes E.
        n2 is down, so the request from c1 is lost.
        n3 is not the leader and redirects c1 to n2.
        No server leads at this time. c1 gives up after 0.20 s.
        Without the crash of n2, c1's request succeeds.

        c2 writes F.
        n2 is down, so the request from c2 is lost.
        n4 becomes leader.
        n3 is not the leader and cannot tell c2 which server is.
        c2 does not find the new leader in time. c2 gives up after 0.20 s.
        Without the crash of n2, c2's request succeeds.
    "#]]
    .assert_eq(&all.join("\n"));
}

#[test]
fn an_outage_that_lasts_is_explained_by_its_latest_request() {
    expect![[r#"
        n4 crashes.
        c1 writes Y.
        n1 is not the leader and cannot tell c1 which server is.
        The wall stops the request on its way from c1 to n2 and n3.
        c1 can reach only n1 and n5 (2 of 5: cannot elect or commit). c1 gives up after 0.20 s.
        Without the wall, c1's request succeeds.
    "#]]
    .assert_eq(&in_raft_lab(
        &[(640, Fault::Crash(N4)), (800, Fault::WallAround(&[N4, N5, NodeId::server(0), ALICE]))],
        3_000,
    ));
}

#[test]
fn a_client_behind_a_wall_is_told_what_its_side_can_do() {
    let usual = [N2, NodeId::server(2), BOB];
    let all = [
        (900, &[N2, BOB][..], 1_459),
        (830, &[N5, ALICE], 1_496),
        (1_290, &usual, 1_623),
        (660, &[BOB], 973),
    ]
    .map(|(at, side, asked)| in_raft_lab(&[(at, Fault::WallAround(side))], asked));
    expect![[r#"
        c2 writes H.
        The wall stops the request on its way from c2 to n4.
        n1 becomes leader.
        The wall stops the request on its way from c2 to n1 and n5.
        c2 can reach only n2 (1 of 5: cannot elect or commit). c2 gives up after 0.20 s.
        Without the wall, c2's request succeeds.

        c1 writes J.
        The wall stops the request on its way from c1 to n4.
        n5 is not the leader and cannot tell c1 which server is.
        The wall stops the request on its way from c1 to n1.
        c1 can reach only n5 (1 of 5: cannot elect or commit). c1 gives up after 0.20 s.
        Without the wall, c1's request succeeds.

        c1 writes L.
        The wall stops the request on its way from c1 to n2 and n3.
        c1 can reach n1, n4 and n5, which have no leader. c1 gives up after 0.20 s.
        Without the wall, c1's request succeeds.

        c2 writes D.
        The wall stops the request on its way from c2 to n2, n3 and n4.
        c2 can reach no server. c2 gives up after 0.20 s.
        Without the wall, c2's request succeeds.
    "#]]
    .assert_eq(&all.join("\n"));
}

#[test]
fn of_two_walls_each_has_its_name() {
    let walls = [(600, Fault::WallAround(&[N4, N5])), (620, Fault::WallAround(&[NodeId::server(0)]))];
    expect![[r#"
        c1 writes E.
        n3 is not the leader and redirects c1 to n2.
        The wall around n1 stops “entries” on its way from n2 to n1. The wall around n4 and n5 stops “heartbeat” on its way from n2 to n4 and n5. n2 can reach only n3 (2 of 5: cannot elect or commit). n2 has E in its log, but has not committed it.
        c1 gives up after 0.20 s.
        Without the wall around n1, c1's request succeeds.
    "#]].assert_eq(&in_raft_lab(&walls, 1_000));
}

#[test]
fn a_write_that_waits_for_two_disks_says_so() {
    let document = r#"{"nodes": 3, "until": "4s", "params": {"first_leader": "n1"}, "clients": [{}], "script": [
        {"at": "1s", "do": {"disk": {"node": "n2", "delay": {"constant": "3s"}}}},
        {"at": "1s", "do": {"disk": {"node": "n1", "delay": {"constant": "3s"}}}},
        {"at": "1s", "do": {"wall": {"id": 1, "cuts": ["n3|n1,n2"]}}},
        {"at": "2s", "do": {"request": {"client": "c1", "op": {"write": {"key": 0, "value": 1}}}}}]}"#;
    expect![[r#"
        n2's disk now takes 3.000 s to sync.
        n1's disk now takes 3.000 s to sync. c1 writes A.
        n2 is not the leader and redirects c1 to n1. n1 and n2 wait for their disks, which sync too late.
        c1 gives up after 1.00 s.
        Without any one of these faults, others of this run would still cause it.
    "#]]
    .assert_eq(&of_record(&RunRecord::from_json(document).unwrap()));
}

#[test]
fn without_a_fault_that_matters_a_figure_gives_the_protocols_reason() {
    let all = [
        after("leader-follower 3; offer Bob writes at S2", "S3 crashes; Bob writes A at S2"),
        after(
            "raft 3; set read_mode=read_index; S1 is elected; Alice writes A at S1; offer Bob reads at S3",
            "S1 crashes; Bob reads at S3",
        ),
        after(
            "ap East West; set reconcile=crdt, data_type=set; cut East Alice | West; offer Alice writes at East",
            "Alice writes milk at East",
        ),
    ];
    expect![[r#"
        Bob was refused. S2 follows S1, and only a leader takes or sends writes.
            Bob writes A.
            S2 follows S1, and only a leader takes or sends writes. Bob is refused.
            No fault is needed for this.
        Bob got no answer. S3 has not committed an entry of its own term yet.
            S1 crashes.
            Bob reads.
            S3 has become leader. S3 has not committed an entry of its own term yet.
            Bob gives up after 1.00 s.
            Without the crash of S1, Bob reads A.
        Alice was refused. East refuses Alice's request: the data type of x has no such operation.
            Alice writes milk.
            East refuses Alice's request: the data type of x has no such operation. Alice is refused.
            No fault is needed for this.
            Each of these settings allows it, and its default value does not: design, reconcile.
    "#]]
    .assert_eq(&all.concat());
}

#[test]
fn a_line_about_another_run_is_true_of_the_text_and_differs() {
    let both = after("quorums 3; offer wall", "cut S1 Alice | S2 S3; Alice writes A at S1, reaching nobody");
    let same = of_record(&gallery::find("register/cp-failed-write-comes-true").unwrap().record().unwrap());
    expect![[r#"
        Alice got no answer. S1 cannot reach S2 and S3. Only S1 has A.
            Alice writes A.
            The wall stops “write” on its way from S1 to S2 and S3. S1 can reach no other server.
            S1 has only 1 of 2 acknowledgements for x and times out: the outcome of the write is unknown. Alice is told only that the outcome is unknown.
            Without any one of these faults, others of this run would still cause it.
        c1 writes B. c1 is told that this has failed. A wall goes up: n1, n5, c1 | n2, n3, n4, c2. The wall goes up only while “store” is on its way. The wall stops “store” on its way from n1 to n4.
        Because of its flaw, n1 reports the write as failed. It should say that the outcome is unknown.
        The wall is removed.
        c2 reads. n3 waits for n2 and n5. With itself, that is 3 of 5 servers. c2 gets B. c2's read of x returned B at 1.424 s, though c1's write of B to x is marked as failed. This breaks linearizability.
    "#]].assert_eq(&[both, same].concat());
}

#[test]
fn each_tap_has_its_own_failure() {
    let lock = "S3 acquires; S4 acquires; S4 writes A; S3 writes B; S4 writes A; S3 writes B";
    let all = [
        after(
            "ap 2; set reconcile=siblings; offer wall",
            "cut S1 Alice | S2 Bob; Alice writes A at S1; Bob writes B at S2; Bob reads at S2",
        ),
        after("lease-lock 4; set fenced=false; offer S3 acquires", lock),
        after(
            "ap 2; Alice writes A at S1; S2's clock is 5s behind; offer wall",
            "Bob writes B at S2; Bob writes C at S2",
        ),
        after("ap 2; Alice writes A at S1; offer wall", "S2 loses its disk"),
    ];
    expect![[r#"
        Bob read B, which a single copy could not have returned.
            Alice writes A. S1 answers without waiting for another server.
            The wall stops A on its way from S1 to S2.
            Bob writes B. S2 answers without waiting for another server.
            Bob reads. S2 answers from its own copy. Bob gets B. Bob's read of x returned B at 6.026 s, though Alice's write of A to x had ended at 2.014 s. This breaks regularity.
            Without the wall, Bob reads A | B.
        S2 has gone back from the token 2 to 1.
            S3 gets the token 1. The lease of S3 runs out.
            S4 gets the token 2. The lease of S4 runs out. S3 writes B. S4 writes A.
            S2 takes the write with the token 2.
            S2 takes the write with the token 1. S2 has gone back from the token 2 to 1.
        The write of C was done, but now it is lost.
            S2's clock is set back by 5.000 s.
            Bob writes C. S2 answers without waiting for another server. S2 accepts Bob's write of C but drops it immediately: by its clock, x already has a later write.
            C was acknowledged, but no server has it now: it is lost. The servers keep A.
            Without the wrong clock of S2, C is not lost.
        S2 has lost its newest value of x.
            S2 crashes and loses its disk.
            S2 has lost its newest value of x.
            Without the lost disk of S2, the property holds.
    "#]].assert_eq(&all.concat());
}

#[test]
fn a_sentence_agrees_with_the_cards() {
    let all = [
        after("cp 3; offer wall", "Alice writes 7 at S1; cut S1 Alice | S2 S3; Alice writes 7 at S1"),
        after("ap 2; set reconcile=siblings; offer wall", "Alice writes A at S1; Bob writes B at S2"),
        after(
            "raft 3; set follower_reads=stale; S1 is elected; Alice writes A at S1; Alice writes B at S1, reaching S2; offer wall",
            "Bob reads at S3",
        ),
    ];
    expect![[r#"
        Alice was refused. S1 cannot reach S2 and S3.
            Alice writes x=7.
            The wall stops “query” on its way from S1 to S2 and S3. S1 can reach no other server (1 of 3: cannot read or write).
            S1 has heard from only 1 of the replicas, needs 2, and refuses Alice's request. Alice is refused.
            Without the wall, Alice's request succeeds.
        Bob wrote B. A stays too, because a write replaces only what its client has seen.
        Bob read nothing, but Alice had written B. S3 has caught up since.
            Alice writes B. S1 waits for S2. With itself, that is 2 of 3 servers.
            Bob reads after that write has finished. S3 answers from its own copy. No server takes part in both requests. So the read is stale: it returns nothing instead of B.
            No fault is needed for this.
            Each of these settings allows it, and its default value does not: follower_reads.
    "#]].assert_eq(&all.concat());
}

#[test]
fn no_entry_vanishes_without_a_word() {
    let scene = "raft 3; set pre_vote=false, leader_noop=false, read_mode=read_index; S1 is elected; Alice writes A at S1; \
                 cut S1 Alice | S2 S3 Bob; Alice writes B at S1; S3 is elected; Bob writes C at S3; offer wall";
    expect![[r#"
        No message crosses the wall. S2 is elected. S3 still believes that it leads. S1 discards B.
    "#]]
    .assert_eq(&after(scene, "cut S1 S2 Alice | S3 Bob"));
}

#[test]
fn a_refused_request_has_no_ticks() {
    let draft = draft(
        "cp 3; cut S1 S2 Alice | S3 Bob; offer wall; the reader plays; Alice writes B at S1; Bob reads at S3",
    );
    assert_eq!(Figure::of(&draft, Moving::LastTap).unwrap().state().answered, []);
}

#[test]
fn a_byte_order_mark_changes_no_figure() {
    let lines = "quorums 3; Alice writes A at S1; offer Bob reads at S3";
    let frames =
        |draft: Draft| Figure::of(&draft, Moving::Nothing).unwrap().json()["frames"][0]["still"].clone();
    assert_eq!(frames(draft(&format!("\u{feff}{lines}"))), frames(draft(lines)));
}

#[test]
fn a_movie_says_each_thing_once_and_nothing_about_buttons() {
    let late = cues("leader-follower L F; Ann writes A at L, reaching nobody; F receives A");
    let played = cues(
        "ap 2; Alice writes A at S1; \"Press Write.\"; offer Alice writes at S1; the reader plays; Alice writes B at S1",
    );
    expect![[r#"
        Ann writes A at L, reaching nobody.
        Ann wrote A. Only L has A.
        F receives A.
        F now has A.
        F now has A.
        Alice writes A at S1.
        Alice wrote A. Both servers have A.
        Alice writes B at S1.
        Alice wrote B. Both servers have B.
        Alice wrote B. Both servers have B.
    "#]]
    .assert_eq(&[late, played].concat());
}

#[test]
fn a_sequence_is_explained_in_its_own_words_and_each_once() {
    let votes = "raft A B C; flaw vote-reset-in-term; B stands, reaching nobody; C stands, reaching nobody; \
                 vote request from B reaches A; B replicates to A; vote request from C reaches A";
    let lock = "lease-lock Lock Storage C1 C2; set fenced=false; C1 acquires; C1 pauses; wait 1s; C2 acquires; \
                C2 writes new; C1 resumes; C1 writes old";
    expect![[r#"
        “vote request” from C does not reach B.
        “vote request” from B to A is delayed. B has 2 of 3 votes, a majority, and becomes leader of term 1.
        “heartbeat” from B does not reach C.
        Because of its flaw, A forgets its vote in term 1 when it hears from the leader. It should keep the vote for the whole term.
        “vote request” from C to A is delayed. C has 2 of 3 votes, a majority, and becomes leader of term 1. B and C both lead term 1. There are two leaders: B and C.
        Without the loss of the message from B to C, the property holds.

        C1 gets the token 1. The lease of C1 runs out.
        C2 acquires. C2 gets the token 2. C2 writes new.
        Storage takes the write with the token 2.
        C1 writes old.
        Storage takes the write with the token 1. Storage has gone back from the token 2 to 1.
        No fault is needed for this.
    "#]].assert_eq(&[votes, lock].map(|lines| of_record(&draft(lines).played().record)).join("\n"));
    let story = netsplit_view::diagram::Story::of(&draft(votes), &[]).unwrap().description();
    assert!(story.contains("B: sends “heartbeat” to A"), "{story}");
}

#[test]
fn a_server_repairs_its_own_copy_without_a_message() {
    let draft = draft("quorums 3; set read_repair=true; Alice writes A at S1, reaching S2; Bob reads at S3");
    let said = draft.steps().last().unwrap().sentences.join(" ");
    assert!(said.contains("S3 repairs its own copy of x"), "{said}");
}

#[test]
fn an_alternative_text_tells_what_happens() {
    let draft = draft(
        "ap East West; Alice writes A at East; cut East | West; Alice writes B at East; Bob reads at West; expect the read returns A",
    );
    expect!["The servers are East and West. Alice writes A at East. A is on East and West. A wall goes up. Alice writes B at East. B is on East. Bob reads at West. Bob's read returns A."].assert_eq(&draft.alternative());
}

#[test]
fn a_client_that_has_not_asked_yet_stands_on_its_side_of_the_wall() {
    let draft = draft(
        "ap East West; Alice writes A at East; offer Bob reads at West; the reader plays; cut East Alice | West Bob",
    );
    assert_eq!(netsplit_view::stage::layout::Layout::of(&draft.played().record).home(BOB), N2);
}

#[test]
fn a_labs_ending_waits_until_it_has_happened() {
    let mut run = open(&gallery::find("raft/lab").unwrap().record().unwrap()).unwrap();
    run.seek(SimTime::from_millis(600)).unwrap();
    run.intervene(wall(&*run, 1, &[N2, ALICE])).unwrap();
    run.seek(SimTime::from_millis(1_500)).unwrap();
    run.intervene(Intervention::RemoveWall(WallId(1))).unwrap();
    let (mut heal, mut endings) = (Heal::default(), Vec::new());
    while run.now() < SimTime::from_millis(2_000) {
        let text = heal.ending(&*run).map(|ending| ending.text).unwrap_or_default();
        let still_leads = run.facts().is_leader(run.node(N2).role);
        assert!(!still_leads || text.is_empty(), "{text}");
        endings.push(text);
        run.step_forward().unwrap();
    }
    endings.dedup();
    assert_eq!(endings[..2], ["", "n2 steps down."]);
    assert!(endings[2].contains("discarded"), "{endings:?}");
}

#[test]
fn a_lab_without_numbers_does_not_ask_for_others() {
    let mut run = open(&gallery::find("register/lab-cp").unwrap().record().unwrap()).unwrap();
    run.intervene(wall(&*run, 1, &[NodeId::server(2), BOB])).unwrap();
    run.intervene(Intervention::Crash(NodeId::server(0), CrashKind::KeepWritten)).unwrap();
    let sentence = Miss::of(&*run).unwrap().sentence(false, false);
    assert!(sentence.ends_with("Bring a server back, or remove the wall."), "{sentence}");
}

#[test]
fn a_comparison_opens_where_both_runs_have_the_read() {
    let record = gallery::find("raft/stale-local-read").unwrap().record().unwrap();
    let run = crate::sequences::finished(&record);
    let subject = usual_subject(&*run, &Summary::of(&*run, &record)).unwrap();
    let explanation = Explanation::of(&*run, &record.scenario, &subject, run.step()).unwrap();
    let (request, what_if) = (explanation.failure.unwrap().request().unwrap(), explanation.what_if.unwrap());
    for record in [&record, &*what_if.record] {
        let mut run = open(record).unwrap();
        run.seek(what_if.at).unwrap();
        assert!(request.find(&*run).unwrap().returned_by(run.step()).is_some());
    }
}
