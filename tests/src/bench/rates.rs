//! Events per second: for the world alone, for a run that records events, and with property checks.

use netsplit_protocols::raft::{Raft, RaftProperties};
use netsplit_protocols::services::Services;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::open::open;
use netsplit_sim::event::StepReport;
use netsplit_sim::id::Step;
use netsplit_sim::protocol::Protocol;
use netsplit_sim::run::Run;
use netsplit_sim::world::World;

use super::{Clock, Row, ping, workloads};

/// Number of events per measurement, after the warm-up events.
const EVENTS: u64 = 300_000;
const WARM_UP: u64 = 30_000;
/// Number of samples per benchmark.
const TIMES: usize = 5;

/// Measures the world alone.
pub(super) fn world(name: &str, record: &RunRecord, clock: Clock) -> Vec<Row> {
    row(name, "world alone", || world_rate(workloads::world(record), clock))
}

/// Measures a run that records events, notes, marks, history and keyframes.
pub(super) fn run(name: &str, record: &RunRecord, clock: Clock) -> Vec<Row> {
    row(name, "run", || run_rate(&mut workloads::run::<()>(record), EVENTS, clock))
}

/// Like `checked`, for a scripted protocol, which is slower. Users never run one without its properties.
pub(super) fn text(name: &str, record: &RunRecord, clock: Clock) -> Vec<Row> {
    row(name, "run with properties checked", || {
        run_rate(&mut *open(record).expect("a workload opens"), EVENTS / 30, clock)
    })
}

/// Like `run`, with properties checked after every event, as in the page.
pub(super) fn checked(name: &str, record: &RunRecord, clock: Clock) -> Vec<Row> {
    row(name, "run with properties checked", || {
        run_rate(&mut workloads::run::<RaftProperties>(record), EVENTS, clock)
    })
}

/// Fifty servers that each send to three others every ten milliseconds.
pub(super) fn ping(clock: Clock) -> Vec<Row> {
    row("ping, 50 nodes", "world alone", || world_rate(ping::world(50), clock))
}

/// The time of a request through a balancer and one service, as a multiple of that of a recorded Raft event.
pub(super) fn map_request(clock: Clock) -> Vec<Row> {
    let (map, raft) = (workloads::small_map(), workloads::steady());
    let cost = |_| {
        let requests = answer_rate(&mut workloads::run_of::<Services, ()>(&map), clock);
        run_rate(&mut workloads::run::<()>(&raft), EVENTS, clock) / requests
    };
    let name = "a request through a balancer and one service, in recorded Raft events";
    vec![Row::new(name.to_owned(), "events", (0..TIMES).map(cost).collect())]
}

/// How much faster than real time the largest map runs.
pub(super) fn large_map(clock: Clock) -> Vec<Row> {
    let map = workloads::large_map();
    let speed = |_| answer_rate(&mut workloads::run_of::<Services, ()>(&map), clock) / map.rate();
    let name = "50 parts, 100 instances, 5,000 requests/s";
    vec![Row::new(name.to_owned(), "× real time", (0..TIMES).map(speed).collect())]
}

fn row(name: &str, what: &str, rate: impl Fn() -> f64) -> Vec<Row> {
    vec![Row::new(format!("{name}: {what}"), "events/s", (0..TIMES).map(|_| rate()).collect())]
}

fn world_rate<P: Protocol>(mut world: World<P>, clock: Clock) -> f64 {
    let mut report = StepReport::default();
    let mut steps = |count: u64| {
        for _ in 0..count {
            world.step(&mut report).expect("a workload is no livelock");
        }
    };
    steps(WARM_UP);
    let begun = clock();
    steps(EVENTS);
    per_second(EVENTS, clock() - begun)
}

fn run_rate(run: &mut dyn Run, events: u64, clock: Clock) -> f64 {
    go(run, events / 10);
    let begun = clock();
    go(run, events);
    per_second(events, clock() - begun)
}

fn go(run: &mut dyn Run, events: u64) {
    let to = Step(run.step().0 + events);
    run.run_to_step(to, u32::MAX).expect("a workload is no livelock");
}

/// Measures the rate of completed operations, each of which the five servers agreed on.
pub(super) fn commits(name: &str, record: &RunRecord, clock: Clock) -> Vec<Row> {
    let rates = (0..TIMES).map(|_| answer_rate(&mut workloads::run::<()>(record), clock)).collect();
    vec![Row::new(format!("{name}: commits"), "commits/s", rates)]
}

fn answer_rate(run: &mut dyn Run, clock: Clock) -> f64 {
    go(run, WARM_UP);
    let before = answered(run);
    let begun = clock();
    go(run, EVENTS);
    let took = clock() - begun;
    per_second(answered(run) - before, took)
}

fn answered(run: &dyn Run) -> u64 {
    let kept = run.history().iter().filter(|row| row.returned.is_some()).count() as u64;
    kept + run.memory().operations_forgotten
}

fn per_second(count: u64, millis: f64) -> f64 {
    count as f64 * 1_000.0 / millis
}

/// Steps a bare Raft world through some events; used to count its allocations.
pub fn step_world(world: &mut World<Raft>, report: &mut StepReport, events: u64) {
    for _ in 0..events {
        world.step(report).expect("a workload is no livelock");
    }
}
