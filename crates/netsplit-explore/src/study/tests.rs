use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::link;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::measure::grid::{Cell, Estimate};
use netsplit_scenarios::open::open;
use netsplit_sim::time::SimTime;
use serde_json::{Value, json};

use super::edit::Edit;
use super::{Axis, BadStudy, Plan, Variable};
use crate::batch::Results;
use crate::sweep::Seeds;

/// One server that can answer ten requests a second, and users who send seven.
fn server(change: impl FnOnce(&mut Value)) -> RunRecord {
    let time = json!({ "shifted_exponential": { "min": 0, "mean": "100ms" } });
    let retries = json!({ "client": "c1", "timeout": "3s", "retries": 3, "backoff": 0, "jitter": 0 });
    let mut document = json!({
        "protocol": "gossip", "nodes": 1, "until": "120s",
        "network": { "link": { "delay": { "constant": "1us" } } },
        "clients": [{ "workload": { "script": [] } }],
        "load": [{ "client": "c1", "rate": 7, "reads": 1_000_000 }],
        "script": [
            { "at": 0, "do": { "set": { "capacity": { "workers": 1, "queue": 100, "time": time } } } },
            { "at": 0, "do": { "set": { "retries": retries } } },
        ],
    });
    change(&mut document);
    RunRecord::from_json(&document.to_string()).unwrap()
}

fn paused() -> RunRecord {
    server(|document| {
        document["faults"] = json!([{ "do": "pause", "target": "n1", "at": "20s", "for": "5s" }]);
    })
}

fn plan(record: &RunRecord, varied: &[(&str, &str)], seeds: u64) -> Result<Plan, BadStudy> {
    let about = open(record).unwrap().about();
    let axis = |(name, values): &(&str, &str)| {
        Axis::parse(Variable::find(name, record, about)?, Some(*values), varied.len())
    };
    let axes = varied.iter().map(axis).collect::<Result<_, _>>()?;
    Plan::new(record, axes, Some(record.scenario.until), Some(Seeds::new(0..seeds)?))
}

fn cells(plan: Plan, measure: &str) -> Vec<Cell> {
    let batch = plan.batch();
    let mut results = Results::new(&batch);
    for run in 0..batch.runs() {
        results.add(
            run,
            batch.trial(run).map(|mut trial| (0..u32::MAX).find_map(|_| trial.advance(1_000)).unwrap()),
        );
    }
    plan.grid(&results, measure.parse().unwrap()).cells
}

fn estimates(plan: Plan, measure: &str) -> Vec<Estimate> {
    cells(plan, measure).iter().map(|cell| cell.estimate().cloned().unwrap()).collect()
}

#[test]
fn latency_against_rate_is_that_of_an_m_m_1_queue() {
    let found = estimates(plan(&server(|_| {}), &[("rate", "2,5")], 20).unwrap(), "mean");
    for (estimate, expected) in found.iter().zip([1.0 / 8.0, 1.0 / 5.0]) {
        assert!((estimate.value.unwrap() / expected - 1.0_f64).abs() < 0.12, "{estimate:?}");
    }
}

#[test]
fn a_map_shows_where_the_server_recovers() {
    let plan = plan(&paused(), &[("rate", "1,7"), ("fault-length", "10ms,10s")], 5).unwrap();
    let shares = Vec::from_iter(estimates(plan, "recovered").iter().map(|estimate| estimate.value.unwrap()));
    assert!(shares[0] >= 0.8 && shares[2] >= 0.8 && shares[3] <= 0.2, "{shares:?}");
}

#[test]
fn neither_slices_nor_the_order_of_the_runs_change_the_results() {
    let plan = plan(&paused(), &[("workers", "1,2")], 3).unwrap();
    let batch = plan.batch();
    let mut backwards = Results::new(&batch);
    (0..batch.runs()).rev().for_each(|run| backwards.add(run, batch.outcome(run)));
    for measure in ["p99", "outage"] {
        assert_eq!(plan.grid(&backwards, measure.parse().unwrap()).cells, cells(plan.clone(), measure));
    }
}

#[test]
fn every_variable_reads_back_the_ends_of_its_default_range_from_a_link() {
    let record = paused();
    let about = open(&record).unwrap().about();
    let named =
        Variable::all(&record, about).into_iter().filter(|variable| !matches!(variable.edit, Edit::Param(_)));
    for variable in named {
        let plan =
            Plan::new(&record, vec![Axis::parse(variable.clone(), None, 1).unwrap()], None, None).unwrap();
        for (point, value) in [(0, variable.range.0), (plan.points() - 1, variable.range.1)] {
            let opened = link::load(&parse_fragment(&plan.link(point, 0).unwrap()).unwrap()).unwrap().record;
            let found = Variable::find(&variable.name, &opened, about).unwrap();
            assert_eq!(found.current, Some(value), "{}", variable.name);
        }
    }
}

#[test]
fn the_default_rates_pass_the_capacity_and_a_long_quiet_run_is_shortened() {
    let record = server(|_| {});
    let rate = Variable::find("rate", &record, open(&record).unwrap().about()).unwrap();
    assert_eq!(rate.range, (1_000, 12_000));
    let length = |record: &RunRecord, rates: &str| {
        let axis = Axis::parse(rate.clone(), Some(rates), 1).unwrap();
        Plan::new(record, vec![axis], None, None).unwrap().length()
    };
    let lengths = [length(&record, "7"), length(&paused(), "7"), length(&paused(), "5000")];
    assert_eq!(lengths, [30_000, 120_000, 55_000].map(SimTime::from_millis));
}

#[test]
fn the_end_of_a_scheduled_fault_moves_and_a_pointer_sets_any_number() {
    let record = server(|document| {
        let faults =
            [json!({ "at": "2s", "do": { "pause": "n1" } }), json!({ "at": "3s", "do": { "resume": "n1" } })];
        document["script"].as_array_mut().unwrap().extend(faults);
    });
    let plan = plan(&record, &[("fault-length", "7s"), ("/load/0/keys", "3")], 1).unwrap();
    let changed = plan.record(0, 0).unwrap();
    assert_eq!(changed.script.last().unwrap().at, SimTime::from_millis(9_000));
    assert_eq!(changed.scenario.extension.load[0].keys, 3);
}

#[test]
fn an_invalid_point_says_why_and_the_others_run() {
    let found = cells(plan(&paused(), &[("fault-length", "1s,200s")], 1).unwrap(), "outage");
    assert!(found[0].estimate().is_some());
    assert_eq!(found[1], Cell::Invalid(BadStudy::FaultLength.to_string()));
}

#[test]
fn what_is_no_study_is_refused() {
    let refused = |varied: &[(&str, &str)], seeds| plan(&server(|_| {}), varied, seeds).unwrap_err();
    assert_eq!(refused(&[("rate", "1"), ("rate", "2")], 1), BadStudy::Variables);
    assert_eq!(refused(&[("rate", "1..100:1"), ("queue", "1..5")], 1), BadStudy::TooManyRuns);
    assert_eq!(refused(&[("rate", "1,2")], 20_000), BadStudy::TooManyRuns);
    assert!(matches!(refused(&[("fault-length", "1s")], 1), BadStudy::UnknownVariable { .. }));
    assert!(matches!(refused(&[("/title", "1")], 1), BadStudy::NoNumber { .. }));
}
