//! Regions, service times, retries and system models each affect a run as specified.

use std::collections::BTreeSet;

use crate::toy::{ToyRun, all_events, at, c, link, n, run, setup};
use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::capacity::{Capacity, ServiceTime};
use netsplit_sim::conditions::regions::{Region, Regions};
use netsplit_sim::conditions::retries::RetryPolicy;
use netsplit_sim::conditions::system_model::{Delivery, Failures, SystemModel, Timing};
use netsplit_sim::event::{Arrival, EventKind, Fate, Sent};
use netsplit_sim::history::Operation;
use netsplit_sim::id::{Step, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention, NoEffect, Scheduled};
use netsplit_sim::latency::Delay;
use netsplit_sim::network::{LinkChange, LinkGroup, LinkModel};
use netsplit_sim::run::{Limits, Run};
use netsplit_sim::setup::Setup;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_sim::workload::{ClientSpec, Mix, Workload};

const GREETING: u8 = 0;
const STORE: u8 = 1;

fn ms(millis: u64) -> SimDuration {
    SimDuration::from_millis(millis)
}

fn millis(time: SimTime) -> u64 {
    time.0 / 1_000_000
}

fn set(condition: Condition) -> Scheduled {
    at(0, Intervention::Set(Box::new(condition)))
}

fn played(setup: Setup, script: Vec<Scheduled>) -> ToyRun {
    let mut whole = run(setup, script);
    whole.seek(whole.until()).unwrap();
    whole
}

/// One server that receives a write from each of `clients` clients at 13 ms.
fn writers(clients: usize) -> Setup {
    let workload = Workload::Script(vec![(SimTime::from_millis(10), Operation::write(0, 1))]);
    let clients = vec![ClientSpec { home: None, roaming: false, workload }; clients];
    Setup { servers: 1, clients, link: LinkModel::default(), ..setup() }
}

/// A write takes 30 ms, anything else 1 ms.
fn capacity(workers: u32, queue: u32) -> Scheduled {
    let kinds = vec![ServiceTime { kind: STORE, time: Delay::Constant(ms(30)) }];
    set(Condition::Capacity(Capacity { server: None, workers, queue, time: Delay::Constant(ms(1)), kinds }))
}

fn times(run: &ToyRun, wanted: impl Fn(EventKind) -> bool) -> Vec<u64> {
    all_events(run).iter().filter(|event| wanted(event.kind)).map(|event| millis(event.time)).collect()
}

fn writes(run: &ToyRun, wanted: Arrival) -> Vec<u64> {
    times(run, |kind| matches!(kind, EventKind::Deliver { kind: STORE, arrival, .. } if arrival == wanted))
}

fn sent(run: &ToyRun) -> Vec<(SimTime, Sent)> {
    let events = all_events(run);
    events.iter().flat_map(|event| run.sent(event.step).iter().map(|sent| (event.time, *sent))).collect()
}

#[test]
fn workers_take_messages_in_turn_and_a_full_queue_loses_them() {
    let whole = played(writers(6), vec![capacity(2, 3)]);
    assert_eq!(writes(&whole, Arrival::Handled), [43, 43, 73, 73, 103]);
    assert_eq!(writes(&whole, Arrival::QueueFull), [13]);
    let load = whole.load(n(1)).unwrap();
    assert_eq!((load.begun, load.delayed, load.dropped, load.waited), (5, 3, 1, ms(120)));
    assert_eq!(load.utilisation_ppm(), 37_500, "150 ms of twice 2 s");
    assert_eq!(load.periods.iter().take(3).map(|period| period.longest_queue).collect::<Vec<_>>(), [3, 1, 0]);
}

#[test]
fn a_timer_waits_behind_what_came_before_it() {
    let whole = played(writers(3), vec![capacity(1, 9)]);
    assert_eq!(times(&whole, |kind| matches!(kind, EventKind::Timer { waits: true, .. })), [50]);
    assert_eq!(times(&whole, |kind| matches!(kind, EventKind::Timer { waits: false, .. }))[..2], [103, 153]);
}

#[test]
fn a_timer_that_is_set_anew_leaves_the_queue() {
    let greet = Intervention::Order(n(1), netsplit_sim::id::OrderName(0));
    let whole = played(writers(3), vec![capacity(1, 9), at(60, greet)]);
    assert_eq!(times(&whole, |kind| matches!(kind, EventKind::Timer { waits: false, .. }))[0], 110);
}

#[test]
fn a_pause_stops_work_where_it_is_and_a_crash_loses_it() {
    let with = |stop, go| played(writers(3), vec![capacity(1, 9), at(45, stop), at(145, go)]);
    let paused = with(Intervention::Pause(n(1)), Intervention::Resume(n(1)));
    assert_eq!(writes(&paused, Arrival::Handled), [43, 173, 203]);
    let crashed = with(Intervention::Crash(n(1), CrashKind::KeepWritten), Intervention::Restart(n(1)));
    assert_eq!(writes(&crashed, Arrival::Handled), [43]);
    assert_eq!(crashed.load(n(1)).map(|load| (load.busy, load.waiting)), Some((0, 0)));
}

#[test]
fn a_slow_disk_delays_answers_until_it_is_restored() {
    let slow = Intervention::SetDisk(n(1), Some(Delay::Constant(ms(40))));
    let quick = Setup { link: LinkModel::default(), ..setup() };
    let whole = played(quick, vec![at(150, slow), at(350, Intervention::SetDisk(n(1), None))]);
    assert_eq!(times(&whole, |kind| matches!(kind, EventKind::Durable { .. })), [104, 243, 343, 404, 504]);
}

fn attempts(jitter_ppm: u32, workload: Workload) -> ToyRun {
    let policy =
        RetryPolicy { client: c(1), timeout: Some(ms(20)), retries: 2, backoff: ms(100), jitter_ppm };
    let clients = vec![ClientSpec { home: None, roaming: false, workload }];
    let down = at(0, Intervention::Crash(n(1), CrashKind::KeepWritten));
    played(Setup { clients, ..setup() }, vec![set(Condition::Retries(policy)), down])
}

fn invoked(run: &ToyRun) -> Vec<u64> {
    run.history().iter().map(|row| millis(row.invoked.time)).collect()
}

#[test]
fn a_client_tries_again_after_ever_longer_waits_and_only_then_goes_on() {
    let (start, mix) = (SimTime::ZERO, Mix::uniform(1, 0));
    let closed = Workload::Closed { start, think: Delay::Constant(ms(40)), mix: mix.clone(), count: 2 };
    let whole = attempts(0, closed.clone());
    assert_eq!(invoked(&whole), [0, 120, 340, 400, 520, 740]);
    assert_eq!(whole.deferred().iter().map(|late| millis(late.wanted)).collect::<Vec<_>>(), [0, 0, 400, 400]);
    assert!((70..120).contains(&invoked(&attempts(500_000, closed))[1]));
    let open = Workload::Open { start, gap: Delay::Constant(ms(50)), mix, count: 2 };
    assert_eq!(invoked(&attempts(0, open)), [50, 100, 170, 220, 390, 440]);
}

fn regions() -> Scheduled {
    let region = |members: &[_], round_trips| Region {
        name: String::new(),
        members: members.iter().copied().collect(),
        round_trips,
    };
    set(Condition::Regions(Regions(vec![region(&[], vec![ms(2)]), region(&[n(3)], vec![ms(80), ms(2)])])))
}

#[test]
fn a_message_takes_half_of_the_round_trip_between_its_regions() {
    for (at, sent) in sent(&played(setup(), vec![regions()])) {
        let is_far = [sent.id.link.from, sent.id.link.to].contains(&n(3));
        let micros = if is_far { 38_000..=42_000 } else { 950..=1_050 };
        assert!(micros.contains(&(sent.deliver_at.since(at).0 / 1_000)), "{sent:?}");
    }
}

#[test]
fn initial_conditions_hold_from_the_boot_however_they_got_into_the_script() {
    let mut edited = played(setup(), Vec::new());
    edited.edit(vec![regions()]).unwrap();
    let mut by_hand = run(setup(), Vec::new());
    by_hand.intervene(regions().what).unwrap();
    for mut one in [run(setup(), vec![regions()]), edited, by_hand] {
        one.seek_step(Step(0)).unwrap();
        assert_eq!(one.link_model(link(n(1), n(3))).delay.median(), ms(40));
        assert_eq!(one.intervene(Intervention::Pause(n(2))).unwrap(), []);
        assert_eq!(
            (one.fault_schedule().len(), one.known_marks().len()),
            (2, 1),
            "the regions stay, and are no fault"
        );
    }
}

#[test]
fn a_group_of_links_is_changed_and_restored_at_once() {
    type IsOf = fn(&Sent) -> bool;
    let groups: [(Option<LinkGroup>, IsOf); 4] = [
        (None, |_| true),
        (Some(LinkGroup::Kind(GREETING)), |sent| sent.kind == GREETING),
        (Some(LinkGroup::Around([n(3)].into())), |sent| [sent.id.link.from, sent.id.link.to].contains(&n(3))),
        (Some(LinkGroup::Among([n(1), c(1)].into())), |sent| sent.kind != GREETING),
    ];
    for (group, is_of) in groups {
        let change = |loss_ppm| {
            Intervention::ChangeLinks(Box::new(LinkChange {
                group: group.clone(),
                loss_ppm,
                ..LinkChange::default()
            }))
        };
        for (at, sent) in sent(&played(setup(), vec![at(0, change(Some(1_000_000))), at(350, change(None))]))
        {
            assert_eq!(sent.fate != Fate::Deliver, is_of(&sent) && millis(at) < 350, "{group:?}: {sent:?}");
        }
    }
}

#[test]
fn delays_have_a_bound_always_from_some_time_on_or_never() {
    let stable_from = SimTime::from_millis(1_000);
    let late = |timing| {
        let model = SystemModel { timing: Some(timing), stable_from, ..SystemModel::default() };
        let link =
            LinkModel { delay: Delay::ShiftedExponential { min: ms(0), mean: ms(10) }, ..setup().link };
        let all = sent(&played(Setup { link, ..setup() }, vec![set(Condition::Model(model))]));
        let beyond =
            |from: SimTime, bound| all.iter().any(|(at, sent)| sent.deliver_at > from.max(*at) + ms(bound));
        [beyond(SimTime::ZERO, 14), beyond(SimTime::ZERO, 100), beyond(stable_from, 14)]
    };
    assert_eq!(late(Timing::Synchronous), [false, false, false]);
    assert_eq!(late(Timing::PartiallySynchronous), [true, true, false]);
    assert_eq!(late(Timing::Asynchronous), [true, true, true]);
}

#[test]
fn what_the_model_rules_out_has_no_effect() {
    let under = |delivery, failures| {
        let model =
            SystemModel { delivery: Some(delivery), failures: Some(failures), ..SystemModel::default() };
        let script = vec![
            set(Condition::Model(model)),
            at(1_900, Intervention::SetWall(WallId(1), BTreeSet::from([link(n(1), n(2))]))),
            at(1_900, Intervention::Crash(n(3), CrashKind::KeepWritten)),
            at(1_900, Intervention::Restart(n(3))),
        ];
        let whole = played(setup(), script);
        let loses = sent(&whole).iter().any(|(at, sent)| millis(*at) < 1_900 && sent.fate != Fate::Deliver);
        ([1, 2, 3].map(|line| whole.outcome(line).unwrap().refused == Some(NoEffect::OutsideModel)), loses)
    };
    assert_eq!(under(Delivery::Reliable, Failures::CrashStop), ([true, false, true], false));
    assert_eq!(under(Delivery::FairLossy, Failures::CrashRecovery), ([false; 3], true));
}

#[test]
fn a_run_with_queues_is_the_same_after_going_back() {
    let script = vec![
        regions(),
        capacity(1, 2),
        at(110, Intervention::Pause(n(1))),
        at(400, Intervention::Resume(n(1))),
    ];
    let straight = played(setup(), script.clone());
    let mut wandering = run(setup(), script);
    wandering.limit(Limits { stride: 8, ..Limits::default() });
    for millis in [900, 120, 405, 30, 2_000] {
        wandering.seek(SimTime::from_millis(millis)).unwrap();
    }
    assert_eq!((wandering.digest(), wandering.load(n(1))), (straight.digest(), straight.load(n(1))));
}
