//! §4.1: a client accepts a result once f + 1 replies match.

use netsplit_sim::history::{Operation, Outcome, Value};

use super::lab::{C1, Lab, Plan, ms, n, ok, plan};

/// c1 writes, then reads. The liar replies first, claiming that nothing changed and that the key is absent.
fn a_liar_replies_first(liar: u16, plan: Plan) -> Lab {
    let mut lab = plan.liar(n(liar), "lies_to_clients").start();
    lab.write(4).ask(C1, n(1), Operation::read(0)).pass(ms(40));
    lab
}

#[test]
fn one_liar_cannot_deceive_a_client_that_waits_for_two_equal_replies() {
    let lab = a_liar_replies_first(1, plan(4));
    assert_eq!(lab.outcomes(), [ok(4), ok(4)]);
    assert!(lab.broken().is_empty());
}

#[test]
fn a_client_that_believes_the_first_reply_is_deceived() {
    let lab = a_liar_replies_first(1, plan(4).flaw("first-reply"));
    assert_eq!(lab.outcomes(), [Some(Outcome::Fail), Some(Outcome::Ok(Value::Absent))]);
    assert_eq!(lab.broken().into_iter().collect::<Vec<_>>(), ["true-answers"]);
}

#[test]
fn among_three_servers_one_reply_is_all_that_a_client_waits_for() {
    assert!(a_liar_replies_first(2, plan(3)).broken().contains("true-answers"));
}

#[test]
fn a_client_finds_the_new_primary_and_asks_it_first_from_then_on() {
    let mut lab = plan(4).liar(n(1), "silent").start();
    lab.ask(C1, n(1), Operation::write(0, 4)).pass(ms(500));
    assert_eq!((lab.last(), lab.view(n(3))), (ok(4), 1));
    let retries = lab.said("client-retry").len();
    let read = netsplit_sim::intervention::Intervention::Request {
        client: C1,
        operation: Operation::read(0),
        via: None,
    };
    lab.act(read).pass(ms(40));
    assert_eq!((lab.last(), lab.said("client-retry").len()), (ok(4), retries));
    assert_eq!(lab.said("client-read"), ["c1 asks n2 to read x."]);
}

#[test]
fn a_backup_passes_a_request_on_to_the_primary() {
    let mut lab = plan(4).start();
    lab.ask(C1, n(3), Operation::write(0, 4)).pass(ms(40));
    assert_eq!(lab.last(), ok(4));
    assert_eq!(lab.said("pass-on"), ["n3 forwards c1's request to n1, the primary."]);
}

#[test]
fn only_a_request_that_was_executed_to_no_effect_fails() {
    let mut lab = plan(4).start();
    lab.write(1).ask(C1, n(1), Operation::cas(0, Value::Number(9), 2)).pass(ms(40));
    assert_eq!(lab.last(), Some(Outcome::Fail));
    lab.ask(C1, n(1), Operation::cas(0, Value::Number(1), 4)).pass(ms(40));
    assert_eq!(lab.last(), ok(4));
}

#[test]
fn a_client_gives_up_in_the_end_without_knowing() {
    let mut lab = plan(4).number("client_timeout", 500_000_000).start();
    // Two servers on each side: neither is a quorum.
    lab.wall(&[n(1), n(2)]).ask(C1, n(1), Operation::write(0, 4)).pass(ms(490));
    assert_eq!(lab.last(), None);
    lab.pass(ms(20));
    assert_eq!(lab.last(), Some(Outcome::Info));
}
