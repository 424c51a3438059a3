//! How one write spreads among many servers.

use netsplit_seeds::at_least;
use netsplit_sim::history::Operation;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::latency::Delay;
use netsplit_sim::run::Run;

use super::{Gossip, GossipProperties};
use crate::kit::lab::{self, C1, C2, ms, n, ok};

type Plan = lab::Plan<Gossip, GossipProperties>;
type Lab = lab::Lab<Gossip, GossipProperties>;

/// Writes once at the first of a hundred servers, then runs until all have stopped gossiping.
fn told(k: u64, seed: u64) -> Lab {
    let mut lab = Plan::new(100).number("k", k).seed(seed).start();
    lab.ask(C1, n(1), Operation::write(0, 4)).pass(ms(5_000));
    assert!(lab.are("infective").is_empty(), "all have stopped");
    lab
}

/// The number of servers per thousand that never receive the write, over forty runs.
fn missed(k: u64) -> usize {
    (1..=40).map(|seed| told(k, seed).are("susceptible").len()).sum::<usize>() / 4
}

#[test]
fn as_many_miss_it_as_in_table_1_of_the_paper() {
    assert!((140..=220).contains(&missed(1)), "{} of 1000, and 180 in the paper", missed(1));
    assert!((20..=60).contains(&missed(2)), "{} of 1000, and 37 in the paper", missed(2));
}

#[test]
fn every_server_answers_from_what_it_has_heard() {
    let mut lab = Plan::new(3).start();
    lab.ask(C1, n(1), Operation::write(0, 4)).pass(ms(10)).ask(C2, n(3), Operation::read(0)).pass(ms(10));
    assert_ne!(lab.last(), ok(4), "the news is not there yet");
    lab.pass(ms(1_000)).ask(C2, n(3), Operation::read(0)).pass(ms(10));
    assert_eq!(lab.last(), ok(4));
    assert_eq!(lab.run.replicas()[&0].values().filter(|held| **held == [4]).count(), 3);
}

#[test]
fn the_later_write_wins_unless_servers_believe_anything() {
    let story = |plan: Plan| {
        let mut lab = plan.start();
        lab.wall(&[n(1)]).ask(C1, n(1), Operation::write(0, 4)).pass(ms(30));
        lab.ask(C2, n(2), Operation::write(0, 5)).pass(ms(200)).heal().pass(ms(1_000));
        lab.broken().into_iter().collect::<Vec<_>>()
    };
    assert!(story(Plan::new(5)).is_empty());
    assert_eq!(story(Plan::new(5).flaw("believe-anything")), ["newer-stays"]);
}

#[test]
fn a_doubled_request_brings_no_old_value_back() {
    let mut seen = 0;
    for seed in 1..=at_least(200) {
        let mut plan = Plan::new(3).seed(seed);
        plan.setup.link.duplicate_ppm = 1_000_000;
        plan.setup.link.delay = Delay::Uniform { min: ms(1), max: ms(300) };
        let mut lab = plan.start();
        lab.ask(C1, n(1), Operation::write(0, 4)).pass(ms(150));
        if lab.last() == ok(4) {
            lab.ask(C2, n(1), Operation::write(0, 5)).pass(ms(3_000));
            assert_eq!(lab.run.replicas()[&0][&n(1)], [5], "seed {seed}");
            seen += 1;
        }
    }
    assert!(seen > 5, "the first write is answered in time in {seen} runs");
}

#[test]
fn an_operation_that_names_a_server_changes_nothing_for_the_next() {
    let mut lab = Plan::new(3).start();
    for via in [None, Some(n(3)), None] {
        lab.act(Intervention::Request { client: C1, operation: Operation::read(0), via }).pass(ms(50));
    }
    let said = lab.said("client-read");
    assert!(said[0] == said[2] && said[0] != said[1], "{said:?}");
}
