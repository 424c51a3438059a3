//! §4.3: checkpoints replace the entries that led to them, and limit the number of requests in progress.

use netsplit_sim::history::Operation;
use netsplit_sim::intervention::CrashKind;

use super::lab::{C1, Plan, idle, ms, n, plan};

fn every_second_number() -> Plan {
    plan(4).number("checkpoint_interval", 2)
}

#[test]
fn a_stable_checkpoint_takes_the_place_of_the_log() {
    let mut lab = every_second_number().start();
    (1..=5).for_each(|number| {
        lab.write(number);
    });
    for id in (1..=4).map(n) {
        let disk = lab.disk(id);
        assert_eq!((disk.checkpoint.number().0, disk.log.len()), (4, 1));
    }
    assert_eq!(lab.sent("CHECKPOINT"), 2 * 4 * 3);
}

#[test]
fn the_primary_gives_no_number_above_the_high_watermark() {
    let mut plan = plan(4).number("checkpoint_interval", 1);
    plan.setup.clients = vec![idle(None); 3];
    let mut lab = plan.start();
    // n1 is isolated, so nothing is executed and no checkpoint advances the watermarks.
    lab.wall(&[n(1)]);
    for client in 0..3 {
        let client = netsplit_sim::id::NodeId::client(client);
        lab.ask(client, n(1), Operation::write(0, 1));
    }
    lab.pass(ms(20));
    assert_eq!(lab.said("pre-prepare").len(), 2);
    lab.heal().pass(ms(800));
    assert_eq!(lab.outcomes(), vec![super::lab::ok(1); 3]);
}

#[test]
fn a_server_that_was_away_for_long_takes_over_the_state() {
    let mut lab = every_second_number().start();
    lab.crash(n(4), CrashKind::KeepWritten);
    (1..=5).for_each(|number| {
        lab.write(number);
    });
    lab.restart(n(4)).write(6).pass(ms(200));
    assert_eq!((lab.executed(n(4)), lab.server(n(4)).state == lab.server(n(1)).state), (6, true));
    assert_eq!(
        lab.said("skip"),
        ["n4 adopts the state that a quorum had after number 6, skipping 6 sequence numbers."]
    );
}

#[test]
fn a_checkpoint_that_was_lost_on_its_way_becomes_stable_all_the_same() {
    let mut lab = plan(4).number("checkpoint_interval", 1).liar(n(4), "silent").start();
    let between_servers = &lab.across(&[n(1)]) | &lab.across(&[n(2)]);
    for number in [1, 2] {
        lab.ask(C1, n(1), Operation::write(0, number)).pass(ms(15));
        // Each server has executed the request, but cannot reach the others.
        lab.cut(1, between_servers.clone()).pass(ms(5)).heal().pass(ms(5));
    }
    assert!((1..=3).all(|id| lab.disk(n(id)).checkpoint.number().0 == 0));
    // A third sequence number is not available until a checkpoint is stable.
    lab.write(3).pass(ms(400));
    assert_eq!((lab.last(), lab.executed(n(1))), (super::lab::ok(3), 3));
}
