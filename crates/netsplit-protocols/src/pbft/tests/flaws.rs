//! Each flaw violates a named property. The first-reply flaw is tested in `clients`.

use netsplit_sim::history::Operation;
use netsplit_sim::id::Link;
use netsplit_sim::intervention::CrashKind;

use super::lab::{C1, Lab, Plan, ms, n, plan};

/// n1 sends one proposal to n3 and another to n2 and n4. n3 cannot communicate with those two.
fn a_lying_primary(plan: Plan) -> Lab {
    let mut lab = plan.liar(n(1), "equivocates").start();
    let apart = [2, 4].into_iter().flat_map(|id| [Link::new(n(3), n(id)), Link::new(n(id), n(3))]);
    lab.cut(1, apart.collect()).two_writes().pass(ms(30));
    lab
}

#[test]
fn quorums_without_an_honest_server_in_common_agree_to_different_requests() {
    assert!(a_lying_primary(plan(4)).broken().is_empty());
    let lab = a_lying_primary(plan(4).flaw("small-quorums"));
    assert_eq!(lab.broken().into_iter().collect::<Vec<_>>(), ["one-prepared", "one-request"]);
}

#[test]
fn backups_that_accept_twice_prepare_two_requests_in_one_view() {
    let story = |plan: Plan| {
        let mut lab = plan.liar(n(1), "equivocates").start();
        lab.two_writes().pass(ms(100));
        lab.broken()
    };
    assert!(story(plan(4)).is_empty());
    assert!(story(plan(4).flaw("accept-twice")).contains("one-prepared"));
}

/// A request is committed; then n1 crashes, and the view change needs the liar.
fn a_liar_in_a_view_change(liar: u16, plan: Plan) -> Lab {
    let mut lab = plan.liar(n(liar), "equivocates").start();
    lab.write(1).crash(n(1), CrashKind::KeepWritten);
    lab.ask(C1, n(3), Operation::write(0, 2)).pass(ms(600));
    lab
}

#[test]
fn a_view_change_without_proofs_makes_others_forget_what_was_committed() {
    let sound = a_liar_in_a_view_change(4, plan(4));
    assert!(sound.broken().is_empty() && !sound.said("refuse-view-change").is_empty());
    let lab = a_liar_in_a_view_change(4, plan(4).flaw("unproven-view-change"));
    assert_eq!(lab.broken().into_iter().collect::<Vec<_>>(), ["committed-stays"]);
}

#[test]
fn a_new_view_that_nobody_checks_forgets_what_was_committed() {
    let sound = a_liar_in_a_view_change(2, plan(4));
    assert!(sound.broken().is_empty() && !sound.said("refuse-new-view").is_empty());
    let lab = a_liar_in_a_view_change(2, plan(4).flaw("unproven-new-view"));
    assert_eq!(lab.broken().into_iter().collect::<Vec<_>>(), ["committed-stays"]);
}
