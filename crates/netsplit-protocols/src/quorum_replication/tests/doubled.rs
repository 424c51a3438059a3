//! §4.5 on a network that duplicates messages: a write is applied once, even if its server restarts before
//! the duplicate arrives.

use netsplit_sim::history::{Operation, Outcome};
use netsplit_sim::id::{Link, MessageId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::latency::Delay;
use netsplit_sim::run::Run;

use super::lab::{C1, C2, Lab, ms, n, ok, plan};

impl Lab {
    /// Duplicates the first client's in-flight `index`-th request to n1. The copy arrives half a second later.
    fn double(&mut self, index: u32) -> &mut Self {
        let request = MessageId { link: Link::new(C1, n(1)), index, copy: 0 };
        let later = self.run.now() + ms(500);
        self.act(Intervention::Duplicate(request));
        self.act(Intervention::Retime(MessageId { copy: 2, ..request }, later))
    }

    fn restart_n1(&mut self) -> &mut Self {
        self.crash(n(1), CrashKind::LoseUnsynced).restart(n(1))
    }
}

#[test]
fn a_copy_that_comes_after_a_restart_brings_nothing_back() {
    for reconciliation in ["siblings", "last_writer_wins"] {
        for (server, members) in [(3, 3), (4, 3)] {
            let mut lab =
                plan(server).number("members", members).choice("reconciliation", reconciliation).start();
            lab.ask(C1, n(1), Operation::write(0, 4)).double(0).pass(ms(60)).restart_n1();
            lab.read(n(2)).ask(C2, n(2), Operation::write(0, 5)).pass(ms(600));
            assert_eq!(lab.held()[..3], [[5]; 3], "{reconciliation}");
            lab.read(n(3));
            assert_eq!(lab.last(), ok(5), "{reconciliation}");
        }
    }
}

#[test]
fn a_refused_write_stays_undone_when_its_copy_comes_after_a_restart() {
    let mut lab = plan(3).start();
    lab.wall(&[n(1)]).ask(C1, n(1), Operation::write(0, 4)).pass(ms(450));
    lab.ask(C1, n(1), Operation::write(0, 5)).double(1).pass(ms(60));
    assert_eq!(lab.last(), Some(Outcome::Fail), "n1 takes n2 and n3 for down");
    lab.restart_n1().heal().pass(ms(600));
    assert_eq!(lab.held(), [vec![4], vec![], vec![]]);
}

#[test]
fn nobody_is_told_of_a_write_before_the_disk_of_its_coordinator_remembers_it() {
    let mut plan = plan(4).number("members", 3).nrw(1, 1, 1);
    plan.setup.disk = Delay::Constant(ms(30));
    let mut lab = plan.start();
    let home = |key: &u32| lab.server(n(4)).ring.homes(*key, 1).contains(n(2));
    let elsewhere = (1..100).find(home).expect("n2 is the home of some key");
    // n4 is not a home replica. Its disk is busy with the first write while the second is stored at its home.
    lab.ask(C1, n(4), Operation::write(0, 4)).pass(ms(4));
    lab.ask(C2, n(4), Operation::write(elsewhere, 5)).pass(ms(56));
    assert_eq!(lab.outcomes(), [ok(4), None]);
    lab.pass(ms(10));
    assert_eq!(lab.last(), ok(5));
}

#[test]
fn a_write_that_all_must_store_is_answered_though_the_coordinator_has_a_later_one() {
    let mut lab = plan(3).nrw(3, 1, 3).choice("reconciliation", "last_writer_wins").start();
    lab.act(Intervention::ClockOffset(n(1), 5_000_000_000)).write(n(1), 4);
    for (server, number) in [(2, 5), (3, 6), (1, 7)] {
        lab.ask(C2, n(server), Operation::write(0, number)).pass(ms(60));
        assert_eq!(lab.last(), ok(number), "n{server} has a later version, and that is enough");
    }
}
