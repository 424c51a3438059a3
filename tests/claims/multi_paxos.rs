//! Multi-Paxos provides every guarantee on its model card, under any settings and any faults that it claims
//! to tolerate.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::faults::profile::FaultKind;
use netsplit_scenarios::open::open;
use netsplit_seeds::at_least;
use netsplit_sim::describe::ParamValue;
use netsplit_tests::claims::{Trials, answered_when_settled, has_time, hold, linearizable, properties_hold};

const SEEDS: u64 = 1_000;

/// Uses majorities or other intersecting quorums.
fn trial(seed: u64) -> RunRecord {
    let faults: Vec<_> = FaultKind::ALL.into_iter().filter(|kind| *kind != FaultKind::LoseDisk).collect();
    let fixed = [("accept_quorum", ParamValue::Number([0, 0, 1, 2, 3][(seed % 5) as usize]))];
    Trials { protocol: "multi-paxos", fixed: &fixed, faults: &faults, names_replicas: false }.trial(seed)
}

#[test]
fn multi_paxos_keeps_what_its_card_promises_with_any_settings() {
    hold("multi-paxos", 1..=at_least(SEEDS), trial, |record, run| {
        properties_hold(run)?;
        linearizable(record, run)?;
        if has_time(record) { answered_when_settled(run) } else { Ok(()) }
    });
}

/// Checks specific seeds, for cases that occur in only a few of 100,000 runs.
fn properties_hold_with(seeds: &[u64]) {
    for seed in seeds {
        let mut run = open(&trial(*seed)).expect("it opens");
        run.seek(run.until()).expect("it runs");
        assert_eq!(properties_hold(&*run), Ok(()), "seed {seed}");
    }
}

#[test]
fn a_late_answer_to_a_leader_makes_nobody_learn_what_is_not_chosen() {
    properties_hold_with(&[16_189, 16_855, 37_079]);
}

#[test]
fn an_acceptance_that_is_overwritten_before_its_sync_counts() {
    properties_hold_with(&[28_439, 35_229, 40_774, 49_389, 53_079, 85_319]);
}
