//! Every gallery scenario still ends with its golden digest after seeking, forking, editing and restoring
//! under any memory limit; and a steady-state event allocates nothing.

use netsplit_protocols::raft::Raft;
use netsplit_scenarios::gallery::gallery;
use netsplit_seeds::{combinations, one_in, scaled};
use netsplit_sim::describe::Describe;
use netsplit_sim::event::StepReport;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::random::{Draw, Purpose, Stream};
use netsplit_sim::run::{Limits, Progress, Run};
use netsplit_sim::time::SimTime;
use netsplit_sim::world::World;
use rayon::prelude::{IntoParallelRefIterator, ParallelIterator};

use crate::golden::{Golden, golden_runs};

const SEEDS: u64 = 6;

/// Returns the random number source for one run.
fn draws(seed: u64) -> Draw {
    Draw::keyed(seed, Stream::Node(NodeId::server(0)), Purpose::Choice, 0)
}

fn limits(draw: &mut Draw) -> Limits {
    let stride = [1, 7, 1_024][draw.below(3) as usize];
    let mut bytes = || [0, 100_000, 10_000_000][draw.below(3) as usize];
    Limits { stride, keyframe_bytes: bytes(), log_bytes: bytes() }
}

fn wander(run: &mut dyn Run, draw: &mut Draw) {
    for _ in 0..4 {
        run.limit(limits(draw));
        run.seek(SimTime(draw.below(run.until().0))).expect("it runs");
        run.seek_step(Step(draw.below(run.step().0 + 1))).expect("it has that step");
    }
}

/// Each way simulates a scenario several times over, so they take turns.
#[test]
fn every_way_through_a_run_ends_in_its_golden_digest() {
    let ways: [fn(&Golden); 4] =
        [seek_under_any_limits, fork_another_way, take_faults_out_and_put_them_back, step_slice_or_seek];
    combinations(one_in(3, golden_runs(scaled(SEEDS))), &ways)
        .par_iter()
        .for_each(|(golden, way)| way(golden));
}

fn seek_under_any_limits(golden: &Golden) {
    let (mut run, mut draw) = (golden.open(), draws(golden.number));
    run.limit(limits(&mut draw));
    wander(&mut *run, &mut draw);
    golden.check_end(&mut *run);
}

fn fork_another_way(golden: &Golden) {
    let (mut run, mut draw) = (golden.open(), draws(golden.number));
    wander(&mut *run, &mut draw);
    let mut branch = run.fork();
    branch.intervene(Intervention::Crash(NodeId::server(0), CrashKind::LoseDisk)).expect("n1 is there");
    wander(&mut *branch, &mut draw);
    golden.check_end(&mut *run);
}

fn take_faults_out_and_put_them_back(golden: &Golden) {
    let (mut run, mut draw) = (golden.open(), draws(golden.number));
    let script = run.fault_schedule().to_vec();
    run.seek(run.until()).expect("it runs");
    for gone in 0..script.len().min(4) {
        let mut without = script.clone();
        without.remove(gone);
        run.edit(without).expect("what was possible still is");
        wander(&mut *run, &mut draw);
    }
    run.edit(script).expect("it was possible");
    golden.check_end(&mut *run);
}

fn step_slice_or_seek(golden: &Golden) {
    let mut run = golden.open();
    let end = run.until();
    match golden.number % 3 {
        0 => while run.step_forward().expect("it runs") == Progress::Arrived {},
        1 => while run.run_until(end, 7).expect("it runs") == Progress::Underway {},
        _ => seek_to_and_fro(&mut *run, end),
    }
    golden.check(&*run);
}

/// Seeks forward, back, and then to the end.
fn seek_to_and_fro(run: &mut dyn Run, end: SimTime) {
    run.seek(SimTime(end.0 / 3)).expect("it runs");
    let third = run.digest();
    run.seek(SimTime(end.0 / 7)).expect("it runs");
    run.seek_step(Step(run.step().0 / 2)).expect("it has that step");
    run.seek(SimTime(end.0 / 3)).expect("it runs");
    assert_eq!(run.digest(), third);
    run.seek(end).expect("it runs");
}

#[test]
fn an_event_of_the_steady_state_allocates_nothing() {
    let record =
        gallery().iter().find(|item| item.path == "raft/first-election").expect("it is there").record();
    let record = record.expect("a gallery scenario is valid");
    let mut setup = record.scenario.setup();
    setup.until = SimTime::MAX;
    let settings = Raft::about().settings(&record.scenario.params, &record.scenario.flaws).expect("valid");
    let config = Raft::configure(&settings, setup.topology()).expect("valid");
    let mut report = StepReport::default();
    let mut world = World::<Raft>::new(setup, config, &mut report);
    let mut steps = |count: u32| {
        for _ in 0..count {
            world.step(&mut report).expect("it is no livelock");
        }
    };
    steps(20_000);
    let allocations = allocation_counter::measure(|| steps(20_000));
    assert_eq!(allocations.count_total, 0, "heartbeats and their answers have a fixed size");
}
