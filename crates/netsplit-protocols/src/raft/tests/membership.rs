//! Membership changes (§6, dissertation chapter 4). `etcd` has the ordinary cases.

use expect_test::expect;
use netsplit_sim::history::Outcome;
use netsplit_sim::intervention::CrashKind::{KeepWritten, LoseDisk};
use netsplit_sim::run::Run;

use super::lab::{Lab, Plan, led, ms, n, ok, still, with_spares};
use crate::raft::about::timer;
use crate::raft::orders::order::{ADD_LEARNER, ADD_VOTER, DEMOTE, HAND_OVER, MAKE_LEADER, PROMOTE, REMOVE};

#[test]
fn a_dead_server_is_replaced_through_a_learner_while_writes_go_on() {
    let mut lab = led(with_spares(3, 1));
    lab.crash(n(3), KeepWritten);
    for (order, subject) in [(REMOVE, n(3)), (ADD_LEARNER, n(4)), (PROMOTE, n(4))] {
        assert_eq!(lab.order(order, subject).write(n(1), 1).settle().last(), ok(1));
    }
    assert_eq!(lab.crash(n(1), KeepWritten).stand(n(4)).write(n(4), 2).settle().last(), ok(2));
    assert_eq!(lab.voters(n(4)), "{n1, n2, n4}");
}

#[test]
fn adding_a_voter_that_never_starts_blocks_everything_and_the_answer_says_why() {
    let mut lab = led(with_spares(3, 1));
    lab.crash(n(3), KeepWritten).crash(n(4), KeepWritten).order(ADD_VOTER, n(4)).write(n(1), 1);
    assert_eq!(lab.order(REMOVE, n(4)).settle().last(), Some(Outcome::Info));
    assert_eq!(lab.count("refuse-order-uncommitted"), 1);
    assert_eq!(lab.run.side(&[n(1), n(2)].into()).text, "2 of 4: cannot elect or commit");
    expect![[r#"
        Why is the membership change not committed?
        Entry 2, from term 1, is on the disks of n1 and n2: 2 of 4 voters. A leader commits it once it is on a majority (3 servers).
        n1 counts its majority among n1, n2, n3 and n4.
        That configuration, entry 2, took effect when it was appended. Until its own majority commits it, no other change is accepted, not even one that undoes it.
        n3 crashed at 0.312 s and is still down.
        n4 crashed at 0.312 s and is still down."#]].assert_eq(&lab.why());
}

#[test]
fn a_learner_counts_for_nothing_and_is_promoted_only_if_it_answers() {
    let mut lab = led(with_spares(2, 1));
    lab.order(ADD_LEARNER, n(3)).settle().stand(n(3));
    assert_eq!(lab.are("learner"), [n(3)]);
    assert_eq!(lab.wall(&[n(2)]).write(n(1), 1).last(), Some(Outcome::Info));
    lab.wall(&[n(3)]).order(PROMOTE, n(3)).settle().fire(n(1), timer::ORDER).settle().heal().settle();
    assert_eq!((lab.count("abandon-order-promotion"), lab.voters(n(1)).as_str()), (1, "{n1, n2}"));
}

#[test]
fn a_deleted_configuration_restores_the_one_before() {
    let mut lab = led(with_spares(3, 1));
    lab.wall(&[n(1)]).order(ADD_VOTER, n(4)).settle();
    assert_eq!(lab.voters(n(1)), "{n1, n2, n3, n4}");
    assert_eq!(lab.stand(n(2)).heal().settle().voters(n(1)), "{n1, n2, n3}");
}

#[test]
fn a_server_that_has_removed_itself_is_elected_to_finish_the_change() {
    let mut lab = led(still(2));
    lab.wall(&[n(1)]).order(REMOVE, n(1)).settle().crash(n(1), KeepWritten).restart(n(1)).heal();
    assert_eq!(lab.stand(n(2)).leaders(), []);
    assert_eq!(lab.stand(n(1)).settle().are("spare"), [n(1)]);
    assert_eq!(lab.stand(n(2)).write(n(2), 1).last(), ok(1));
}

#[test]
fn a_server_that_missed_its_removal_deposes_leaders_unless_they_disregard_it() {
    for (disregards, leaders) in [(false, vec![]), (true, vec![n(1)])] {
        let mut lab = led(still(3).switch("disregard_request_vote", disregards));
        lab.wall(&[n(3)]).order(REMOVE, n(3)).settle().heal().settle();
        assert_eq!(lab.stand(n(3)).leaders(), leaders);
    }
}

#[test]
fn a_joint_configuration_needs_both_majorities_and_a_new_leader_leaves_it() {
    for (side, label) in
        [(vec![n(1), n(2)], "2 of 3 old, 2 of 5"), (vec![n(1), n(4), n(5)], "1 of 3 old, 3 of 5")]
    {
        let mut lab = led(with_spares(3, 2));
        lab.wall(&side).order(ADD_VOTER, n(4)).order(ADD_VOTER, n(5)).settle();
        assert_eq!(lab.commit_index(n(1)), 1);
        assert_eq!(
            lab.run.side(&side.iter().copied().collect()).text,
            format!("{label} new voters: cannot elect or commit")
        );
        assert_eq!(lab.stand(side[1]).leaders(), []);
        assert_eq!(lab.heal().stand(side[1]).settle().voters(n(3)), "{n1, n2, n3, n4, n5}");
    }
}

#[test]
fn a_direct_switch_elects_two_leaders_of_one_term() {
    let figure_10 = |plan: Plan| {
        let mut lab = led(plan);
        lab.wall(&[n(2), n(3)]).order(ADD_VOTER, n(4)).order(ADD_VOTER, n(5)).settle();
        lab.stand(n(2)).stand(n(4)).broken()
    };
    assert!(figure_10(with_spares(3, 2)).is_empty());
    assert!(figure_10(with_spares(3, 2).flaw("direct-switch")).contains("election-safety"));
}

/// Two leaders each add a different server to four.
fn the_bug_of_2015(plan: Plan) -> Lab {
    let mut lab = plan.start();
    lab.stand(n(1))
        .write(n(1), 1)
        .wall(&[n(1), n(5)])
        .order(ADD_VOTER, n(5))
        .settle()
        .crash(n(1), KeepWritten);
    lab.stand(n(4)).wall(&[n(3), n(4), n(6)]).order(ADD_VOTER, n(6)).settle().crash(n(4), KeepWritten);
    assert_eq!(lab.restart(n(1)).stand(n(1)).stand(n(1)).leaders(), [n(1)]);
    lab
}

#[test]
fn a_change_before_the_first_commit_loses_a_committed_entry() {
    let sound = the_bug_of_2015(with_spares(4, 2));
    assert_eq!((sound.broken().len(), sound.count("change-waits")), (0, 1));
    let flawed = the_bug_of_2015(with_spares(4, 2).flaw("change-before-commit"));
    assert!(flawed.broken().contains("leader-completeness"));
}

#[test]
fn a_reply_from_before_a_server_was_removed_and_added_again_does_not_count() {
    let mut lab = led(still(3));
    lab.slow(n(3), n(1), ms(500)).write(n(1), 1).order(REMOVE, n(3)).settle();
    lab.crash(n(3), LoseDisk).order(ADD_LEARNER, n(3)).pass(ms(600));
    assert!(!lab.said("acknowledged").iter().any(|note| note.contains("n3's log matches up to index 2")));
    assert_eq!(lab.slow(n(3), n(1), ms(3)).restart(n(3)).pass(ms(300)).log(n(3)), lab.log(n(1)));
}

#[test]
fn the_end_of_an_empty_log_is_found_in_one_step() {
    let mut lab = led(with_spares(1, 1));
    lab.write(n(1), 1).write(n(1), 2).order(ADD_LEARNER, n(2)).settle();
    assert_eq!((lab.count("backtrack"), lab.log(n(2)).as_str()), (1, "1111"));
}

#[test]
fn an_order_that_makes_no_sense_is_refused_with_its_reason() {
    for (order, subject, reason) in [
        (REMOVE, 1, "last-voter"),
        (DEMOTE, 1, "last-voter"),
        (HAND_OVER, 1, "last-voter"),
        (REMOVE, 2, "not-member"),
        (PROMOTE, 2, "not-learner"),
        (ADD_LEARNER, 1, "member"),
        (MAKE_LEADER, 1, "leads"),
        (MAKE_LEADER, 2, "not-voter"),
        (HAND_OVER, 2, "not-leader"),
    ] {
        let mut lab = led(with_spares(1, 1));
        assert_eq!(
            lab.order(order, n(subject)).settle().count(&format!("refuse-order-{reason}")),
            1,
            "{reason}"
        );
        assert_eq!(lab.log(n(1)), "1");
    }
    assert_eq!(still(3).start().order(REMOVE, n(1)).count("refuse-order-no-leader"), 1);
}

#[test]
fn a_server_without_a_vote_stops_naming_a_silent_leader() {
    for order in [REMOVE, DEMOTE] {
        let mut lab = led(still(4));
        lab.order(order, n(2)).settle().crash(n(1), KeepWritten).fire(n(2), timer::LEADER_IS_NEAR);
        lab.write(n(2), 1);
        assert_eq!(lab.said("redirect-unknown").iter().filter(|note| note.starts_with("n2")).count(), 1);
    }
}

#[test]
fn a_removed_server_may_lose_its_disk_and_be_added_again() {
    let mut lab = led(still(3));
    lab.order(REMOVE, n(3)).settle().crash(n(3), LoseDisk).restart(n(3)).settle();
    assert_eq!(lab.are("spare"), [n(3)]);
    lab.order(ADD_LEARNER, n(3)).settle().order(PROMOTE, n(3)).settle();
    assert_eq!(lab.voters(n(3)), "{n1, n2, n3}");
    assert_eq!(
        lab.crash(n(3), LoseDisk).restart(n(3)).pass(ms(1)).broken(),
        ["terms-monotone"].into(),
        "a voter must keep its disk"
    );
}
