//! §4.4, §4.5.2: how a primary that makes no progress is replaced, and how the next view starts.

use netsplit_sim::history::Operation;
use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::intervention::CrashKind;
use netsplit_sim::latency::Delay;

use super::lab::{C1, C2, Lab, ms, n, number, ok, plan};
use crate::pbft::message::kind;

/// Starts a request, then makes these servers time out on the primary.
fn doubted_by(lab: &mut Lab, servers: &[NodeId]) {
    lab.ask(C1, n(1), Operation::write(1, 9)).pass(ms(7)).lose_patience(servers);
}

#[test]
fn one_server_alone_changes_no_view() {
    let mut lab = plan(4).start();
    doubted_by(&mut lab, &[n(4)]);
    lab.pass(ms(50));
    assert_eq!([1, 2, 3, 4].map(|id| lab.view(n(id))), [0, 0, 0, 1]);
    assert_eq!((lab.last(), lab.are("between views")), (ok(9), vec![n(4)]));
}

#[test]
fn a_primary_that_serves_other_clients_is_doubted_all_the_same() {
    let mut lab = plan(4).number("client_retry", 5_000_000_000).start();
    // Only n4 knows c1's request, and it cannot reach the primary.
    lab.cut(1, [Link::new(n(4), n(1))].into()).ask(C1, n(4), Operation::write(0, 1));
    for number in 2..9 {
        lab.ask(C2, n(1), Operation::write(1, number)).pass(ms(30));
    }
    assert_eq!((lab.outcomes().iter().flatten().count(), lab.view(n(4))), (7, 1));
}

#[test]
fn two_of_four_take_the_others_with_them() {
    let mut lab = plan(4).start();
    doubted_by(&mut lab, &[n(3), n(4)]);
    lab.pass(ms(50));
    assert_eq!((lab.are("primary"), lab.last()), (vec![n(2)], ok(9)));
    assert!((1..=4).all(|id| lab.view(n(id)) == 1));
}

#[test]
fn a_new_view_begins_with_what_was_prepared_in_the_one_before() {
    let mut lab = plan(4).start();
    lab.write(1);
    doubted_by(&mut lab, &[n(2), n(3)]);
    lab.pass(ms(50)).write(2);
    let held = |at: u64| {
        let request = lab.disk(n(4)).entry(number(at)).committed.and_then(|told| told.proposal.request);
        request.expect("it is committed").operation
    };
    assert_eq!([1, 2, 3].map(held), [Operation::write(0, 1), Operation::write(1, 9), Operation::write(0, 2)]);
    assert!(lab.broken().is_empty());
}

#[test]
fn what_a_new_primary_proposes_may_overtake_its_new_view() {
    let mut plan = plan(4).liar(n(1), "silent");
    plan.setup.kinds = vec![(kind::NEW_VIEW, Delay::Constant(ms(5)))];
    let mut lab = plan.start();
    lab.ask(C1, n(2), Operation::write(0, 4)).pass(ms(450));
    assert_eq!((lab.last(), lab.view(n(4))), (ok(4), 1));
}

#[test]
fn the_timeout_doubles_with_each_view_that_gets_nothing_done() {
    let mut plan = plan(10);
    for id in 1..=3 {
        plan = plan.liar(n(id), "silent");
    }
    let mut lab = plan.start();
    lab.ask(C1, n(1), Operation::write(0, 4)).pass(ms(1_500));
    assert_eq!((lab.last(), lab.are("primary")), (ok(4), vec![n(4)]));
    let by_n5 = lab.said("wait-too-long").into_iter().filter(|told| told.starts_with("n5"));
    let waited: Vec<_> = by_n5.filter_map(|told| told.split(' ').nth(3).map(str::to_owned)).collect();
    assert_eq!(waited, ["200", "200", "400"]);
}

#[test]
fn a_primary_without_a_quorum_gives_way_itself() {
    let mut lab = plan(4).start();
    lab.wall(&[n(1)]).ask(C1, n(1), Operation::write(0, 4)).pass(ms(600));
    assert_eq!((lab.last(), lab.are("primary"), lab.are("between views")), (ok(4), vec![n(2)], vec![n(1)]));
    // When n1 requests the view again, it learns that the view has started and what was executed in it.
    lab.heal().pass(ms(300));
    assert_eq!((lab.are("backup"), lab.executed(n(1))), (vec![n(1), n(3), n(4)], 1));
}

#[test]
fn a_server_that_restarts_between_views_asks_again() {
    let mut lab = plan(4).start();
    lab.wall(&[n(3)]);
    doubted_by(&mut lab, &[n(4)]);
    lab.crash(n(4), CrashKind::KeepWritten).heal().restart(n(4)).pass(ms(5));
    assert_eq!((lab.are("between views"), lab.view(n(4))), (vec![n(4)], 1));
    lab.lose_patience(&[n(1)]).pass(ms(50));
    assert_eq!((lab.are("primary"), lab.last()), (vec![n(2)], ok(9)), "n1 and n4 take the others with them");
}
