//! The guarantees of the classics, and the faults that break them.

use netsplit_seeds::at_least;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::event::EventKind;
use netsplit_sim::history::Operation;
use netsplit_sim::id::Step;
use netsplit_sim::intervention::CrashKind;
use netsplit_sim::latency::Delay;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use super::Scripted;
use super::properties::ScriptProperties;
use crate::gossip::{Gossip, GossipProperties};
use crate::kit::lab::{self, C1, Lab, ms, n};
use crate::kit::prelude::*;

type Plan = lab::Plan<Scripted, ScriptProperties>;
type Script = Lab<Scripted, ScriptProperties>;

fn plan(name: &str, servers: u16, seed: u64) -> Plan {
    let mut plan = Plan::new(servers).param("code", ParamValue::Name(name.to_owned())).seed(seed);
    plan.setup.link.delay = Delay::Uniform { min: ms(5), max: ms(25) };
    plan
}

fn field(lab: &Script, server: u16, name: &str) -> String {
    let view = lab.run.node(n(server));
    view.fields.iter().find(|field| field.name == name).map(|field| field.value.clone()).unwrap_or_default()
}

#[test]
fn clocks_keep_their_order_whatever_happens() {
    for name in ["lamports-clock", "vector-clocks"] {
        for seed in 1..=at_least(20) {
            let mut lab = plan(name, 4, seed).start();
            lab.pass(ms(1_000)).wall(&[n(1)]).pass(ms(1_000)).heal().crash(n(2), CrashKind::KeepWritten);
            lab.pass(ms(2_000));
            assert!(lab.broken().is_empty(), "{name}, seed {seed}");
        }
    }
}

#[test]
fn a_crashed_server_and_a_paused_one_are_suspected_alike() {
    let mut lab = plan("heartbeats", 3, 1).start();
    let suspects = |lab: &Script| lab.said("said-1").len();
    assert_eq!(suspects(lab.pass(ms(1_000))), 0);
    lab.act(netsplit_sim::intervention::Intervention::Pause(n(3))).pass(ms(400));
    assert_eq!(suspects(&lab), 2, "by both others");
    lab.act(netsplit_sim::intervention::Intervention::Resume(n(3))).pass(ms(100));
    assert_eq!(lab.said("said-2").len(), 2, "and wrongly");
    lab.crash(n(3), CrashKind::KeepWritten).pass(ms(400));
    assert_eq!(suspects(&lab), 4);
}

#[test]
fn the_bully_leads_alone_until_a_wall_makes_two() {
    for seed in 1..=at_least(20) {
        let mut lab = plan("bully-election", 5, seed).start();
        assert_eq!(lab.pass(ms(1_000)).are("leader"), [n(5)], "seed {seed}");
        lab.crash(n(5), CrashKind::KeepWritten).pass(ms(1_500));
        assert_eq!(lab.are("leader"), [n(4)], "seed {seed}");
        assert!(lab.broken().is_empty(), "seed {seed}");
        lab.wall(&[n(1), n(2)]).pass(ms(1_500));
        assert_eq!((lab.are("leader"), lab.broken()), (vec![n(2), n(4)], ["never-two-leaders"].into()));
    }
}

/// Chang and Roberts: n·Hₙ messages on average until the highest id is known, at most n(n + 1)/2.
#[test]
fn the_ring_takes_as_many_messages_as_in_the_paper() {
    const SERVERS: u32 = 12;
    let count = |seed| {
        let mut lab = plan("ring-election", SERVERS as u16, seed).start();
        lab.pass(ms(2_000));
        assert_eq!(
            (lab.broken().len(), lab.are("leader").len()),
            (0, 1),
            "seed {seed}: {}",
            field(&lab, 1, "mistake")
        );
        lab.run.sent_by_kind()[2]
    };
    let counts: Vec<u32> = (1..=200).map(count).collect();
    assert!(counts.iter().all(|count| *count <= SERVERS * (SERVERS + 1) / 2));
    let mean = f64::from(counts.iter().sum::<u32>()) / counts.len() as f64;
    let expected = f64::from(SERVERS) * (1..=SERVERS).map(|n| 1.0 / f64::from(n)).sum::<f64>();
    assert!((mean - expected).abs() < 1.5, "{mean} messages, and {expected} in the paper");
}

#[test]
fn whoever_has_promised_to_commit_waits_for_the_coordinator() {
    let mut locked = 0;
    for seed in 1..=at_least(40) {
        let mut lab = plan("two-phase-commit", 4, seed).start();
        lab.pass(ms(600 + 20 + seed % 20)).crash(n(1), CrashKind::KeepWritten).pass(ms(1_000));
        let waiting = lab.are("prepared").len();
        locked += usize::from(waiting == 3);
        lab.restart(n(1)).pass(ms(5_000));
        assert!(lab.broken().is_empty(), "seed {seed}");
        assert_ne!(field(&lab, 2, "number"), "1", "it goes on, seed {seed}");
    }
    assert!(locked > 5, "in {locked} runs everybody waited");
}

#[test]
fn the_money_is_in_the_picture_once_unless_messages_overtake() {
    let broken = |seed, fifo| {
        let mut plan = plan("snapshot", 4, seed);
        plan.setup.link.fifo = fifo;
        let mut lab = plan.start();
        lab.pass(ms(1_000));
        !lab.broken().is_empty()
    };
    assert!((1..=at_least(50)).all(|seed| !broken(seed, true)));
    assert!((1..=50).any(|seed| broken(seed, false)));
}

/// The time, sender, receiver and kind of every message sent.
fn sent<P: Describe, W: Properties<P>>(lab: &Lab<P, W>) -> Vec<(SimTime, NodeId, NodeId, u8)> {
    let steps = (0..=lab.run.step().0).map(Step);
    let at = |step| lab.run.event(step).map_or(SimTime::ZERO, |event| event.time);
    let sent = steps.flat_map(|step| lab.run.sent(step).iter().map(move |message| (at(step), message)));
    let mut sent: Vec<_> =
        sent.map(|(at, message)| (at, message.id.link.from, message.id.link.to, message.kind)).collect();
    sent.sort_unstable();
    sent
}

#[test]
fn gossip_sends_the_same_messages_at_the_same_times_as_in_rust() {
    for seed in 1..=at_least(10) {
        let mut text = plan("gossip", 12, seed);
        let mut rust = lab::Plan::<Gossip, GossipProperties>::new(12).seed(seed);
        rust.setup = text.setup.clone();
        (text.setup.disk, rust.setup.disk) =
            (Delay::Constant(SimDuration(1)), Delay::Constant(SimDuration(1)));
        let (mut text, mut rust) = (text.start(), rust.start());
        text.ask(C1, n(3), Operation::write(0, 4)).pass(ms(2_000));
        rust.ask(C1, n(3), Operation::write(0, 4)).pass(ms(2_000));
        // In the Rust protocol, news and feedback are the first kinds; in a script, client messages are.
        let places = |kind: u8| [2, 3, 0, 1][usize::from(kind)];
        let expected: Vec<_> =
            sent(&rust).into_iter().map(|(at, from, to, kind)| (at, from, to, places(kind))).collect();
        assert!(expected.len() > 30);
        assert_eq!(sent(&text), expected, "seed {seed}");
        let is_over = |event: &netsplit_sim::event::Event| matches!(event.kind, EventKind::Timer { .. });
        assert!(text.run.pages().concat().iter().any(is_over));
    }
}

/// Lamport, Shostak and Pease: OM(1) with four generals takes 9 messages, OM(2) with seven 156.
#[test]
fn the_generals_send_as_many_messages_as_in_the_paper() {
    for (code, servers, expected) in
        [("byzantine-generals", 4, 9), ("byzantine-generals M=2 TRAITORS=[1,4]", 7, 156)]
    {
        let mut lab = plan(code, servers, 1).start();
        let orders = |lab: &Script| lab.run.sent_by_kind()[2..].iter().sum::<u32>();
        let before = orders(lab.pass(ms(1_900)));
        assert_eq!(orders(lab.pass(ms(1_000))) - before, expected, "{servers} generals");
    }
}

#[test]
fn one_traitor_divides_three_generals_and_never_four() {
    let is_broken = |servers, seed| {
        let mut lab = plan("byzantine-generals", servers, seed).start();
        !lab.pass(ms(9_000)).broken().is_empty()
    };
    assert!((1..=20).any(|seed| is_broken(3, seed)));
    assert!(!(1..=at_least(100)).any(|seed| is_broken(4, seed)));
}

/// Three-phase commit does not block on its coordinator where two-phase commit does, but behind a wall it can
/// both commit and abort.
#[test]
fn three_phase_commit_locks_nobody_and_needs_timeouts_that_are_right() {
    let mut divided = 0;
    for seed in 1..=at_least(40) {
        let mut lab = plan("three-phase-commit", 4, seed).start();
        lab.pass(ms(600 + 20 + seed % 60)).crash(n(1), CrashKind::KeepWritten).pass(ms(1_000));
        assert_eq!((lab.are("prepared").len(), lab.broken().len()), (0, 0), "seed {seed}");
        let mut lab = plan("three-phase-commit", 4, seed).start();
        lab.pass(ms(600 + 40 + seed % 30)).wall(&[n(1), n(2)]).pass(ms(1_000));
        divided += usize::from(lab.broken().contains("never-decided-differently"));
    }
    assert!(divided > 3, "in {divided} runs one side committed and the other aborted");
}

/// One participant in eight cannot commit, so all three others can in (7/8)³ = 67 of 100 transactions,
/// however often a vote arrives.
#[test]
fn a_transaction_commits_only_if_everybody_can() {
    let (mut committed, mut all) = (0, 0);
    for seed in 1..=at_least(30) {
        let mut plan = plan("two-phase-commit", 4, seed);
        plan.setup.link.duplicate_ppm = 500_000;
        let mut lab = plan.start();
        lab.pass(ms(10_000));
        committed += lab.said("said-2").len();
        all += lab.said("said-2").len() + lab.said("said-3").len();
    }
    assert!(all > 400 && (58..=76).contains(&(100 * committed / all)), "{committed} of {all}");
}

#[test]
fn whoever_is_back_before_the_next_transaction_still_keeps_its_promise() {
    let mut lab = plan("two-phase-commit", 4, 1).start();
    lab.pass(ms(1_232)).crash(n(2), CrashKind::KeepWritten).pass(ms(502)).restart(n(2)).pass(ms(8_000));
    let decided = field(&lab, 2, "decided");
    assert!(lab.broken().is_empty() && decided.matches("–").count() == 0, "{decided}");
}
