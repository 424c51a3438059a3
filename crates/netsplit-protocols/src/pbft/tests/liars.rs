//! n ≥ 3f + 1: up to f liars can only delay the honest servers, but one more can break the protocol.

use netsplit_seeds::at_least;
use netsplit_sim::history::{Operation, Value};
use netsplit_sim::intervention::CrashKind;
use netsplit_sim::latency::Delay;

use super::lab::{C1, Lab, ms, n, ok, plan};

#[test]
fn a_liar_among_four_delays_one_of_two_requests_until_the_next_view() {
    let mut lab = plan(4).liar(n(1), "equivocates").start();
    lab.two_writes().pass(ms(50));
    assert_eq!(lab.outcomes(), [None, ok(2)]);
    lab.pass(ms(300));
    assert_eq!((lab.outcomes(), lab.are("primary")), (vec![ok(1), ok(2)], vec![n(2)]));
    assert!(lab.broken().is_empty());
}

#[test]
fn a_liar_among_three_has_two_honest_servers_execute_different_requests() {
    let mut lab = plan(3).liar(n(1), "equivocates").start();
    lab.two_writes().pass(ms(50));
    let stored = |id| lab.server(n(id)).state.value(0);
    assert_eq!(
        (lab.outcomes(), stored(2), stored(3)),
        (vec![ok(1), ok(2)], Value::Number(2), Value::Number(1))
    );
    assert!(lab.broken().contains("one-request"));
}

/// Two clients repeatedly write at the same time while the first servers lie.
fn with_liars(servers: u16, liars: u16, seed: u64) -> Lab {
    let mut plan = plan(servers).seed(seed);
    plan.setup.link.delay = Delay::Uniform { min: ms(1), max: ms(12) };
    for id in 1..=liars {
        plan = plan.liar(n(id), "equivocates");
    }
    let mut lab = plan.start();
    for _ in 0..4 {
        lab.two_writes().pass(ms(400));
    }
    lab
}

#[test]
fn three_f_servers_break_in_some_run_and_three_f_plus_one_in_none() {
    let broken = |servers, liars| {
        let runs = (0..at_least(60)).map(|seed| with_liars(servers, liars, seed));
        runs.filter(|lab| lab.broken().contains("one-request")).count()
    };
    assert!(broken(3, 1) > 0 && broken(6, 2) > 0);
    assert_eq!((broken(4, 1), broken(7, 2)), (0, 0));
}

#[test]
fn a_liar_that_becomes_primary_cannot_make_the_others_forget() {
    let mut lab = plan(4).liar(n(2), "equivocates").start();
    lab.write(1).crash(n(1), CrashKind::KeepWritten);
    lab.ask(C1, n(3), Operation::write(0, 2)).pass(ms(500));
    assert_eq!(
        lab.said("refuse-new-view").first().map(String::as_str),
        Some("n4 rejects n2's NEW-VIEW for view 1: it does not follow from what a quorum reported.")
    );
    lab.restart(n(1)).pass(ms(1_500));
    assert_eq!((lab.last(), lab.are("primary")), (ok(2), vec![n(3)]));
    assert!(lab.broken().is_empty());
}

#[test]
fn a_server_that_lost_its_disk_is_not_held_to_the_rules_for_honest_servers() {
    let mut lab = plan(4).start();
    lab.write(1).crash(n(1), CrashKind::KeepWritten);
    lab.ask(C1, n(3), Operation::write(0, 2)).pass(ms(1_000)).restart(n(1)).pass(ms(500));
    assert!(lab.view(n(4)) > 0);
    lab.crash(n(4), CrashKind::LoseDisk).restart(n(4));
    assert_eq!(lab.view(n(4)), 0);
    lab.ask(C1, n(2), Operation::write(0, 3)).pass(ms(1_500));
    assert_eq!(lab.last(), ok(3));
    assert!(lab.broken().is_empty());
}
