//! Tests each rule of Multi-Paxos, and what breaks when a rule is omitted.

use netsplit_seeds::at_least;
use netsplit_sim::describe::{Ask, Subject};
use netsplit_sim::history::{Operation, Outcome, Value};
use netsplit_sim::id::Link;
use netsplit_sim::intervention::CrashKind;
use netsplit_sim::latency::Delay;
use netsplit_sim::run::Run;

use super::about::timer;
use super::{MultiPaxos, PaxosProperties};
use crate::kit::lab::{self, C1, C2, ms, n, ok};

type Plan = lab::Plan<MultiPaxos, PaxosProperties>;
type Lab = lab::Lab<MultiPaxos, PaxosProperties>;

/// A cluster in which a server requests promises only when the test fires its timer.
fn still(servers: u16) -> Plan {
    Plan::new(servers)
        .number("election_timeout_min", 20_000_000_000)
        .number("election_timeout_max", 20_000_000_000)
        .number("client_retry", 10_000_000_000)
        .number("client_timeout", 20_000_000_000)
}

/// Makes this server request promises now, and allows time for both phases.
fn stand(lab: &mut Lab, id: u16) {
    lab.fire(n(id), timer::ELECTION).pass(ms(30));
}

/// The number of entries that each server knows to be chosen.
fn chosen(lab: &Lab) -> Vec<u64> {
    let world = lab.run.world();
    world.topology().servers().map(|id| world.disk(id).chosen.last_index()).collect()
}

#[test]
fn a_request_takes_one_round_trip_once_somebody_leads() {
    let mut lab = still(5).start();
    stand(&mut lab, 1);
    let before = lab.run.sent_by_kind().to_vec();
    lab.ask(C1, n(1), Operation::write(0, 4));
    // 3 ms each way for the client, plus 6 ms and one disk write for the servers.
    lab.pass(ms(14));
    assert_eq!(lab.last(), ok(4));
    let sent: Vec<u32> =
        lab.run.sent_by_kind().iter().zip(before).map(|(now, before)| now - before).collect();
    assert_eq!((sent[0], sent[1], sent[2], sent[3]), (0, 0, 4, 4), "phase 2 only");
}

#[test]
fn a_chosen_value_survives_its_leader_and_a_hole_is_filled() {
    let mut lab = still(3).start();
    stand(&mut lab, 1);
    // n2 gets the second request only, and n3 neither.
    lab.cut(1, [Link::new(n(1), n(2)), Link::new(n(1), n(3))].into());
    lab.ask(C1, n(1), Operation::write(0, 4)).pass(ms(5));
    lab.cut(1, [Link::new(n(1), n(3))].into()).ask(C2, n(1), Operation::write(1, 5)).pass(ms(8));
    lab.crash(n(1), CrashKind::KeepWritten);
    stand(&mut lab, 3);
    assert_eq!((lab.said("fill-hole").len(), lab.said("take-over").len()), (1, 1));
    assert_eq!(chosen(&lab)[2], 2);
    lab.ask(C1, n(3), Operation::read(1)).pass(ms(20));
    assert!(lab.broken().is_empty());
    let found = lab.run.world().server(n(3)).unwrap().machine.value(1);
    assert_eq!(found, Value::Number(5), "the second was accepted by two of three");
}

#[test]
fn a_server_that_was_down_learns_what_it_has_missed() {
    let mut lab = Plan::new(5).start();
    lab.pass(ms(500)).crash(n(5), CrashKind::KeepWritten);
    for number in 1..=150 {
        lab.ask(C1, n(1), Operation::write(0, number)).pass(ms(30));
    }
    lab.restart(n(5)).pass(ms(1_000));
    let known = chosen(&lab);
    assert!(known[0] >= 100 && known.iter().all(|count| *count == known[0]), "{known:?}");
}

#[test]
fn two_proposers_take_the_promises_away_from_each_other_and_one_leads_in_the_end() {
    for seed in 1..=at_least(20) {
        let mut lab = Plan::new(5).seed(seed).start();
        lab.fire(n(1), timer::ELECTION).fire(n(2), timer::ELECTION).pass(ms(2_000));
        assert_eq!(lab.are("leader").len(), 1, "seed {seed}");
    }
}

/// Runs many schedules of crashes, walls and competing proposers, and returns the properties violated in any of them.
fn broken_by(flaw: &str, quorum: u64, servers: u16) -> Vec<&'static str> {
    let mut broken = std::collections::BTreeSet::new();
    for seed in 1..=at_least(300) {
        let mut plan = Plan::new(servers).seed(seed).number("accept_quorum", quorum);
        if !flaw.is_empty() {
            plan = plan.flaw(flaw);
        }
        plan.setup.link.delay = Delay::Uniform { min: ms(1), max: ms(30) };
        plan.setup.link.loss_ppm = 100_000;
        let mut lab = plan.start();
        for round in 0..12u64 {
            let who = |salt: u64| n(((seed * 7 + round * 5 + salt) % u64::from(servers)) as u16 + 1);
            lab.ask(C1, who(0), Operation::write(0, (2 * round + 1) as i64));
            lab.ask(C2, who(1), Operation::write(0, (2 * round + 2) as i64));
            lab.pass(ms(20 + seed % 13));
            match (seed + round) % 4 {
                0 => lab.wall(&[who(2), who(3)]),
                1 => lab.crash(who(2), CrashKind::KeepWritten).pass(ms(seed % 40)).restart(who(2)),
                2 => lab.fire(who(2), timer::ELECTION),
                _ => lab.heal(),
            };
            lab.pass(ms(15));
        }
        broken.extend(lab.broken());
    }
    broken.into_iter().collect()
}

#[test]
fn nothing_breaks_with_any_quorums_that_meet() {
    assert!(broken_by("", 0, 3).is_empty());
    assert!(broken_by("", 2, 4).is_empty());
    assert!(broken_by("", 4, 5).is_empty());
}

#[test]
fn each_flaw_is_found() {
    for flaw in ["propose-own-value", "take-over-lowest", "accept-below-promise", "promise-not-persisted"] {
        let broken = broken_by(flaw, 0, 3);
        assert!(!broken.is_empty(), "{flaw}");
    }
}

/// Howard, Malkhi and Spiegelman: with four servers and quorums of two in both phases, some run chooses two values.
#[test]
fn quorums_that_need_not_meet_choose_two_values() {
    assert!(broken_by("quorums-need-not-meet", 2, 4).contains(&"one-value"));
}

#[test]
fn a_refused_ballot_is_explained_by_the_promise() {
    let mut lab = still(3).start();
    lab.fire(n(1), timer::ELECTION).fire(n(3), timer::ELECTION).pass(ms(12));
    let asked = lab.run.questions(Subject::Node(n(1)));
    let labels: Vec<_> = asked.iter().map(|question| question.label.as_str()).collect();
    assert!(labels.contains(&"Why was ballot 1 of n1 refused?"), "{labels:?}");
    let answer = lab.run.answer(Ask { subject: Subject::Node(n(1)), number: 1 });
    let told: Vec<String> = answer.sentences.iter().map(netsplit_sim::describe::Sentence::text).collect();
    assert!(
        told[0].contains("refuses to give n1 a promise")
            && told[1].contains("n3 has not heard from a leader"),
        "{told:?}"
    );
}

#[test]
fn an_entry_that_is_not_chosen_says_who_has_accepted_it_and_what_is_in_the_way() {
    let mut lab = still(5).start();
    stand(&mut lab, 1);
    lab.wall(&[n(1), n(2)]).ask(C1, n(1), Operation::write(0, 4)).pass(ms(100));
    let told = |subject, number| {
        let answer = lab.run.answer(Ask { subject, number });
        answer.sentences.iter().map(netsplit_sim::describe::Sentence::text).collect::<Vec<_>>().join(" ")
    };
    let entry = told(Subject::Entry(n(1), 1), 2);
    assert!(entry.contains("n1 and n2 accepted the same value for entry 1"), "{entry}");
    assert!(entry.contains("; 3 servers are needed"), "{entry}");
    assert!(told(Subject::Operation(0), 3).contains("n1 and n2 accepted"));
    assert_eq!(lab.last(), None::<Outcome>);
}
