//! Tests of the model's own behaviour, adapted from etcd's interaction tests (etcd-io/raft, `testdata/`) and named after
//! their files. They are no evidence of likeness: for that, see `cargo xtask compare-etcd`.
//!
//! Of the 22 situations here, at least six go otherwise in etcd:
//!
//! | test | here |
//! |---|---|
//! | `prevote` | PreVote alone protects a live leader, as in the dissertation |
//! | `lagging_commit` | a heartbeat is an AppendEntries, so it ends the lag |
//! | `confchange_v1_add_single`, `confchange_v2_add_single_auto` | the new server is needed to commit its own addition |
//! | `confchange_v1_remove_leader`, `confchange_v1_remove_leader_stepdown` | the leader does not count itself for its removal, and always steps down |
//!
//! In others, a joint entry already needs both majorities, a refused change leaves no empty entry, and snapshots go in
//! chunks. The six remaining files are about etcd's interface to its application.

use netsplit_sim::history::{Operation, Outcome};
use netsplit_sim::id::Link;
use netsplit_sim::intervention::CrashKind::KeepWritten;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::latency::Delay;

use super::lab::{C1, C2, Lab, Plan, led, ms, n, ok, still, with_spares};
use crate::raft::about::timer;
use crate::raft::orders::order::{ADD_LEARNER, ADD_VOTER, LEAVE_JOINT, MAKE_LEADER, REMOVE, SNAPSHOT};

#[test]
fn single_node() {
    assert_eq!(led(still(1)).commit_index(n(1)), 1);
}

#[test]
fn campaign() {
    let lab = led(still(3));
    assert_eq!((lab.leaders(), [1, 2, 3].map(|id| lab.commit_index(n(id)))), (vec![n(1)], [1; 3]));
}

#[test]
fn campaign_learner_must_vote() {
    let mut lab = led(with_spares(2, 1));
    lab.order(ADD_LEARNER, n(3)).settle().wall(&[n(3)]).order(ADD_VOTER, n(3)).settle();
    assert_eq!(lab.crash(n(1), KeepWritten).heal().are("learner"), [n(3)]);
    assert_eq!(lab.stand(n(2)).settle().leaders(), [n(2)]);
    assert_eq!(lab.voters(n(3)), "{n1, n2, n3}");
}

#[test]
fn checkquorum() {
    let mut lab = led(still(3).switch("check_quorum", true).switch("disregard_request_vote", true));
    assert_eq!(lab.stand(n(2)).count("disregard-request-vote"), 2);
    lab.wall(&[n(1)]).settle().fire(n(1), timer::QUORUM).settle();
    assert_eq!((lab.leaders(), lab.term(n(1))), (vec![], 1));
    assert_eq!(lab.heal().stand(n(2)).leaders(), [n(2)]);
}

#[test]
fn prevote() {
    let mut lab = led(still(3).switch("pre_vote", true));
    lab.wall(&[n(3)]).write(n(1), 1).wall(&[n(1)]).fire(n(2), timer::LEADER_IS_NEAR).stand(n(3));
    assert_eq!((lab.count("pre-vote-refuse-log"), lab.term(n(3))), (1, 1));
    assert_eq!(lab.fire(n(3), timer::LEADER_IS_NEAR).stand(n(2)).heal().settle().leaders(), [n(2)]);
}

#[test]
fn prevote_checkquorum() {
    let mut lab = led(still(3).switch("pre_vote", true).switch("check_quorum", true));
    assert_eq!((lab.stand(n(2)).settle().leaders(), lab.count("pre-vote-refuse-leader")), (vec![n(1)], 2));
    assert_eq!(lab.fire(n(2), timer::LEADER_IS_NEAR).stand(n(3)).settle().leaders(), [n(3)]);
}

#[test]
fn lagging_commit() {
    let mut lab = led(still(3));
    lab.ask(C1, n(1), Operation::write(0, 1)).pass(ms(8)).wall(&[n(3)]).settle();
    assert_eq!((lab.log(n(3)).as_str(), lab.commit_index(n(3)), lab.commit_index(n(1))), ("11", 1, 2));
    assert_eq!(lab.heal().settle().commit_index(n(3)), 2);
}

#[test]
fn probe_and_replicate() {
    let mut lab = led(still(7).choice("backtracking", "conflict_term"));
    lab.wall(&[n(1)]).write(n(1), 1).write(n(1), 2).wall(&[n(1), n(7)]).stand(n(2)).settle();
    let others = lab.across(&[n(1), n(7)]);
    lab.wall(&[n(2)]).cut(2, others).write(n(2), 3).write(n(2), 4).stand(n(3)).settle();
    assert_eq!([1, 2, 3, 7].map(|id| lab.log(n(id))), ["111", "1222", "123", "111"]);
    lab.heal().cut(2, [].into()).stand(n(4)).settle();
    assert_eq!([1, 2, 3, 7].map(|id| lab.log(n(id))), ["1234"; 4]);
}

#[test]
fn replicate_pause() {
    let mut lab = led(still(3));
    lab.cut(1, [Link::new(n(3), n(1))].into()).ask(C1, n(1), Operation::write(0, 1));
    lab.pass(ms(1)).ask(C2, n(1), Operation::write(0, 2)).pass(ms(30));
    assert_eq!((lab.commit_index(n(1)), lab.log(n(3)).as_str()), (3, "11"));
    assert_eq!(lab.heal().settle().commit_index(n(3)), 3);
}

fn slow_disk(id: u16) -> Intervention {
    Intervention::SetDisk(n(id), Some(Delay::Constant(ms(500))))
}

#[test]
fn async_storage_writes() {
    let mut lab = led(still(3));
    lab.act(slow_disk(1)).act(slow_disk(2)).write(n(1), 1).write(n(1), 2);
    assert_eq!((lab.log(n(3)).as_str(), lab.commit_index(n(1))), ("111", 1));
    assert_eq!([lab.pass(ms(500)).commit_index(n(1)), lab.pass(ms(500)).commit_index(n(1))], [2, 3]);
}

/// n1 is alone, has compacted its log, and adds these voters.
fn grown(plan: Plan, added: &[u16]) -> Lab {
    let mut lab = led(plan.number("members", 1));
    lab.order(SNAPSHOT, n(1)).settle();
    added.iter().fold(&mut lab, |lab, id| lab.order(ADD_VOTER, n(*id))).settle();
    assert_eq!(lab.count("install-snapshot"), added.len());
    lab
}

/// Also `confchange_v2_add_single_auto`, which differs only in etcd's encoding.
#[test]
fn confchange_v1_add_single() {
    let lab = grown(still(2), &[2]);
    assert_eq!(
        (lab.voters(n(2)).as_str(), lab.commit_index(n(2)), lab.count("append-joint")),
        ("{n1, n2}", 2, 0)
    );
}

#[test]
fn confchange_v2_add_double_auto() {
    let mut lab = grown(still(3), &[2, 3]);
    assert_eq!((lab.voters(n(3)).as_str(), lab.count("append-joint")), ("{n1, n2, n3}", 1));
    assert_eq!(lab.order(REMOVE, n(2)).order(REMOVE, n(3)).write(n(1), 1).settle().last(), ok(1));
    assert_eq!((lab.are("spare"), lab.count("append-joint")), (vec![n(2), n(3)], 2));
}

#[test]
fn confchange_v2_add_double_implicit() {
    let lab = grown(still(2).choice("reconfiguration", "joint"), &[2]);
    assert_eq!((lab.voters(n(2)).as_str(), lab.count("append-joint")), ("{n1, n2}", 1));
}

#[test]
fn confchange_v2_add_single_explicit() {
    let mut lab = grown(still(3).choice("reconfiguration", "explicit"), &[2]);
    assert_eq!(lab.order(ADD_VOTER, n(3)).settle().count("refuse-order-joint"), 1);
    assert_eq!(lab.voters(n(2)), "{n1} → {n1, n2}");
    assert_eq!(lab.order(LEAVE_JOINT, n(1)).settle().voters(n(2)), "{n1, n2}");
    assert_eq!(lab.order(LEAVE_JOINT, n(1)).count("refuse-order-not-joint"), 1);
}

#[test]
fn confchange_v1_remove_leader() {
    let mut lab = led(still(3));
    assert_eq!(lab.wall(&[n(3)]).order(REMOVE, n(1)).write(n(1), 1).last(), Some(Outcome::Info));
    assert_eq!((lab.leaders(), lab.log(n(2)).as_str()), (vec![n(1)], "111"));
    assert_eq!(lab.heal().settle().commit_index(n(2)), 3);
}

#[test]
fn confchange_v1_remove_leader_stepdown() {
    let mut lab = led(still(3));
    assert_eq!(lab.order(REMOVE, n(1)).settle().stand(n(1)).write(n(1), 1).last(), Some(Outcome::Info));
    assert_eq!((lab.leaders(), lab.term(n(1))), (vec![], 1));
}

fn replacing_the_leader() -> Lab {
    let mut lab = led(with_spares(3, 1).choice("reconfiguration", "explicit"));
    assert_eq!(
        lab.order(REMOVE, n(1)).order(ADD_VOTER, n(4)).settle().voters(n(4)),
        "{n1, n2, n3} → {n2, n3, n4}"
    );
    lab
}

#[test]
fn confchange_v2_replace_leader() {
    let mut lab = replacing_the_leader();
    lab.order(MAKE_LEADER, n(4)).settle().order(LEAVE_JOINT, n(4)).settle().stand(n(1));
    assert_eq!((lab.leaders(), lab.are("spare")), (vec![n(4)], vec![n(1)]));
}

#[test]
fn confchange_v2_replace_leader_stepdown() {
    let mut lab = replacing_the_leader();
    assert_eq!(lab.order(LEAVE_JOINT, n(1)).settle().stand(n(1)).leaders(), []);
    assert_eq!((lab.stand(n(2)).leaders(), lab.term(n(2))), (vec![n(2)], 2));
}

/// n1 has discarded the entry that n3 needs next.
fn compacted() -> Lab {
    let mut lab = led(still(3));
    lab.wall(&[n(3)]).write(n(1), 1).order(SNAPSHOT, n(1)).settle();
    lab
}

#[test]
fn slow_follower_after_compaction() {
    let mut lab = compacted();
    lab.write(n(1), 2).heal().settle();
    assert_eq!((lab.count("install-snapshot"), lab.log(n(3)).as_str(), lab.commit_index(n(3))), (1, "1", 3));
}

#[test]
fn snapshot_succeed_via_app_resp() {
    let mut lab = compacted();
    assert_eq!(lab.heal().settle().wall(&[n(2)]).write(n(1), 2).last(), ok(2));
    assert_eq!(lab.count("send-snapshot"), 1);
}

#[test]
fn snapshot_succeed_via_app_resp_behind() {
    let mut lab = led(still(3).number("trailing_entries", 1).number("snapshot_size", 5_000_000));
    lab.wall(&[n(3)]).write(n(1), 1).write(n(1), 2).order(SNAPSHOT, n(1)).heal().settle();
    assert_eq!(lab.write(n(1), 3).order(SNAPSHOT, n(1)).count("install-snapshot"), 0);
    assert_eq!((lab.settle().settle().commit_index(n(3)), lab.count("send-snapshot")), (4, 1));
}
