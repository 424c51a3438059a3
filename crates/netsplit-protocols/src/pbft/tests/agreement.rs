//! §4.2: the cost of a request, and which servers accept which proposals.

use netsplit_sim::history::{Operation, Value};
use netsplit_sim::id::Link;
use netsplit_sim::intervention::CrashKind;
use netsplit_sim::run::Run;

use super::lab::{C1, ms, n, ok, plan};

#[test]
fn a_request_costs_two_n_times_n_minus_one_messages_between_servers() {
    for (servers, between) in [(4, 24), (7, 84)] {
        let mut lab = plan(servers).start();
        lab.write(4).pass(ms(1_000));
        assert_eq!(lab.last(), ok(4));
        let phases = ["PRE-PREPARE", "PREPARE", "COMMIT"].map(|kind| lab.sent(kind));
        assert_eq!(phases.iter().sum::<u32>(), between);
        assert_eq!((lab.sent("REQUEST"), lab.sent("REPLY")), (1, u32::from(servers)));
        assert_eq!(lab.run.sent_by_kind().iter().sum::<u32>(), 1 + between + u32::from(servers));
    }
}

#[test]
fn requests_are_executed_in_the_order_of_their_numbers() {
    let mut lab = plan(4).start();
    // n4's messages about number 1 are delayed, so number 2 overtakes it.
    for from in [1, 2, 3] {
        lab.slow(n(from), n(4), ms(30));
    }
    lab.ask(C1, n(1), Operation::write(0, 1)).pass(ms(20));
    for from in [1, 2, 3] {
        lab.slow(n(from), n(4), ms(3));
    }
    lab.write(2);
    let at_n4: Vec<_> = lab.said("execute-write").into_iter().filter(|told| told.starts_with("n4")).collect();
    assert_eq!(at_n4, ["n4 executes number 1: x is now A.", "n4 executes number 2: x is now B."]);
}

#[test]
fn commits_of_a_quorum_are_enough_for_a_server_that_missed_the_rest() {
    let mut lab = plan(4).start();
    lab.cut(1, [Link::new(n(1), n(4))].into()).ask(C1, n(1), Operation::write(0, 4)).pass(ms(10));
    assert_eq!(lab.disk(n(4)).entry(super::lab::number(1)).accepted, None);
    lab.heal().pass(ms(10));
    assert_eq!((lab.executed(n(4)), lab.sent("STATUS")), (1, 0));
}

#[test]
fn a_server_that_restarts_keeps_its_word() {
    let mut lab = plan(4).liar(n(1), "equivocates").start();
    // n3 has announced which request it accepts, and is down when the first replies arrive.
    lab.two_writes().pass(ms(8)).crash(n(3), CrashKind::LoseUnsynced).restart(n(3)).pass(ms(10));
    let refused = "n3 rejects c2's request as number 1 in view 0: it has already accepted a different one.";
    assert!(lab.said("refuse-second").contains(&refused.to_owned()));
    assert!(lab.broken().is_empty());
}

#[test]
fn a_request_that_is_sent_again_takes_effect_once() {
    let mut lab = plan(4).start();
    let answers = (1..=4).map(|id| Link::new(n(id), C1)).collect();
    lab.cut(1, answers).ask(C1, n(1), Operation::cas(0, Value::Absent, 4)).pass(ms(100));
    assert_eq!((lab.executed(n(1)), lab.last()), (1, None));
    lab.heal().pass(ms(200));
    assert_eq!((lab.executed(n(1)), lab.last()), (1, ok(4)));
    assert_eq!(lab.said("client-retry").len(), 1);
}
