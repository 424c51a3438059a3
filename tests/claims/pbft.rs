//! PBFT provides every guarantee on its model card, under any settings, any faults that it claims to
//! tolerate, and any behaviour of its Byzantine servers. Without any one of its rules, it does not.

use std::collections::BTreeSet;

use netsplit_scenarios::document::Rollout;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::faults::profile::FaultKind;
use netsplit_scenarios::open::open;
use netsplit_scenarios::registry;
use netsplit_seeds::scaled;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::history::Operation;
use netsplit_sim::id::NodeId;
use netsplit_sim::random::{Draw, Purpose, Stream};
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_sim::workload::Workload;
use netsplit_tests::claims::{
    CALM, END, SETTLED, Trials, answered_when_settled, hold, linearizable, properties_hold,
};

const SEEDS: u64 = 1_000;

fn trial(seed: u64) -> RunRecord {
    let mut draw = Draw::keyed(seed, Stream::Profile, Purpose::Protocol(204), 0);
    let faults: Vec<_> = FaultKind::ALL.into_iter().filter(|kind| *kind != FaultKind::LoseDisk).collect();
    let honest = [("behaviour", behaviour("honest"))];
    let trials = Trials { protocol: "pbft", fixed: &honest, faults: &faults, names_replicas: false };
    let mut record = trials.trial(seed);
    // Up to seven servers, two of which may be Byzantine. No fault affects the added servers.
    record.scenario.nodes += draw.below(3) as u16;
    add_liars(&mut record, &mut draw);
    keep_asking(&mut record);
    record
}

fn behaviour(name: &str) -> ParamValue {
    ParamValue::Name(name.to_owned())
}

/// Adds at most f servers that deviate from the protocol, each in its own way.
fn add_liars(record: &mut RunRecord, draw: &mut Draw) {
    let nodes = record.scenario.nodes;
    let most = (nodes - 1) / 3;
    for _ in 0..most {
        let liar = NodeId::server(draw.below(u64::from(nodes)) as u16);
        let how = ["silent", "equivocates", "equivocates", "lies_to_clients"][draw.below(4) as usize];
        let params = [("behaviour".to_owned(), behaviour(how))].into();
        record.scenario.rollouts.push(Rollout { nodes: BTreeSet::from([liar]), params });
    }
}

/// A silent primary is only detected when a request is pending, so one client keeps sending requests until
/// the system has settled.
fn keep_asking(record: &mut RunRecord) {
    let Workload::Script(operations) = &mut record.scenario.clients[0].workload else { return };
    let settled = operations.partition_point(|(at, _)| *at < SETTLED);
    let times =
        (1..).map(|count| CALM + SimDuration::from_millis(500 * count)).take_while(|at| *at < SETTLED);
    operations.splice(settled..settled, times.map(|at| (at, Operation::read(0))));
}

/// Returns the largest value of a duration parameter, including per-server overrides.
fn longest(record: &RunRecord, name: &str) -> SimDuration {
    let own = record.scenario.rollouts.iter().map(|rollout| &rollout.params);
    let values = own.chain([&record.scenario.params]).filter_map(|params| params.get(name));
    let nanos = values.map(|value| match value {
        ParamValue::Number(number) => *number,
        other => panic!("{name} is {other:?}"),
    });
    SimDuration(nanos.max().unwrap_or_default())
}

/// Returns whether clients wait long enough for an honest server to become the primary. With two Byzantine
/// servers that is the third view, and the timeout has doubled once by then.
fn clients_are_patient(record: &RunRecord) -> bool {
    let views = SimTime::ZERO
        + longest(record, "client_retry")
        + SimDuration(5 * longest(record, "view_change_timeout").0);
    SimTime::ZERO + longest(record, "client_timeout") >= views
}

#[test]
fn pbft_keeps_what_its_card_promises_with_any_settings_and_as_many_liars_as_it_tolerates() {
    hold("pbft", 1..=scaled(SEEDS), trial, |record, run| {
        properties_hold(run)?;
        linearizable(record, run)?;
        if clients_are_patient(record) { answered_when_settled(run) } else { Ok(()) }
    });
}

#[test]
fn each_rule_that_can_be_switched_off_is_missed_in_some_of_these_runs() {
    for flaw in registry::about("pbft").expect("it is registered").flaws {
        let breaks = |seed| {
            let mut record = trial(seed);
            record.scenario.flaws.insert(flaw.name.to_owned());
            let mut run = open(&record).expect("a flaw goes with any settings");
            run.seek(END).expect("it runs to its end");
            !run.violations().is_empty()
        };
        let first = (1..=SEEDS).find(|seed| breaks(*seed));
        println!("{}: broken first with seed {first:?}", flaw.name);
        assert!(first.is_some(), "{SEEDS} runs do without {}", flaw.name);
    }
}
