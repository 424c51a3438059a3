//! Tests the register's model card: each design under random settings and the faults that it tolerates.

use netsplit_scenarios::assessment::Writes;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::faults::profile::FaultKind;
use netsplit_seeds::at_least;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::history::{Function, OpRow, Outcome, Value};
use netsplit_sim::id::{Link, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimDuration;
use netsplit_tests::claims::{
    Broken, SETTLED, Trials, answered_when_settled, hold, is_answered, linearizable, linearizable_among,
    properties_hold, replicas_equal,
};

/// These seeds have found bugs, so every tier runs them.
const SEEDS: u64 = 1_000;

/// Messages may be slow, lost, duplicated or out of order; servers may crash, pause and restart.
const ANY: &[FaultKind] = &[
    FaultKind::Crash,
    FaultKind::LoseUnsynced,
    FaultKind::Pause,
    FaultKind::Cut,
    FaultKind::OneWayCut,
    FaultKind::Loss,
    FaultKind::Duplication,
    FaultKind::Reordering,
    FaultKind::Delay,
    FaultKind::ClockOffset,
    FaultKind::ClockDrift,
];

/// The faults allowed when silence must imply a crash: none that makes a live server silent.
const NEVER_SILENT: &[FaultKind] =
    &[FaultKind::Crash, FaultKind::LoseUnsynced, FaultKind::Duplication, FaultKind::ClockOffset];

fn name(name: &str) -> ParamValue {
    ParamValue::Name(name.to_owned())
}

fn millis(millis: u64) -> ParamValue {
    ParamValue::Number(millis * 1_000_000)
}

#[test]
fn cp_is_linearizable_whatever_happens_and_answers_once_a_majority_is_back() {
    let fixed = [("design", name("cp"))];
    let trials = Trials { protocol: "register", fixed: &fixed, faults: ANY, names_replicas: false };
    hold(
        "register-cp",
        1..=at_least(SEEDS),
        |seed| trials.trial(seed),
        |record, run| {
            properties_hold(run)?;
            linearizable(record, run)?;
            answered_when_settled(run)
        },
    );
}

#[test]
fn cp_stays_linearizable_to_all_others_if_some_read_from_fewer_replicas() {
    let fixed = [("design", name("cp"))];
    let trials = Trials { protocol: "register", fixed: &fixed, faults: ANY, names_replicas: true };
    hold(
        "register-cp-named",
        1..=at_least(SEEDS),
        |seed| trials.trial(seed),
        |record, run| {
            let majority = record.scenario.nodes / 2 + 1;
            let is_quick = |row: &OpRow| {
                row.operation.function == Function::Read
                    && row.operation.replicas.is_some_and(|named| u16::from(named) < majority)
            };
            properties_hold(run)?;
            linearizable_among(record, run, |row| !is_quick(row))?;
            answered_when_settled(run)
        },
    );
}

#[test]
fn ap_answers_wherever_a_server_is_up_and_its_replicas_become_the_same() {
    let fixed = [("design", name("ap"))];
    let trials = Trials { protocol: "register", fixed: &fixed, faults: ANY, names_replicas: true };
    hold(
        "register-ap",
        1..=at_least(SEEDS),
        |seed| trials.trial(seed),
        |record, run| {
            properties_hold(run)?;
            replicas_equal(run)?;
            every_live_server_answers(record, run)?;
            answered_when_settled(run)
        },
    );
}

#[test]
fn ap_loses_no_update_of_a_counter_and_counts_none_twice() {
    let fixed = [("design", name("ap")), ("reconcile", name("crdt")), ("data_type", name("counter"))];
    let trials = Trials { protocol: "register", fixed: &fixed, faults: ANY, names_replicas: true };
    hold(
        "register-counter",
        1..=at_least(SEEDS),
        |seed| trials.trial(seed),
        |_, run| {
            for (key, held) in run.replicas() {
                let sum = |counts: &dyn Fn(&OpRow) -> bool| -> i64 {
                    let added = run.history().iter().filter(|row| row.operation.key == key && counts(row));
                    added.map(added_by).sum()
                };
                // A request can arrive long after its client has given up on it.
                let (least, most) = (sum(&is_answered), sum(&|_| true));
                let count = held.values().next().and_then(|numbers| numbers.first().copied()).unwrap_or(0);
                if count < least || count > most {
                    return Err(format!(
                        "key {key} counts {count}; {least} were acknowledged, {most} asked for"
                    ));
                }
            }
            Ok(())
        },
    );
}

fn added_by(row: &OpRow) -> i64 {
    match (row.operation.function, row.operation.value) {
        (Function::Add, Value::Number(number)) => number,
        _ => 0,
    }
}

#[test]
fn ap_with_siblings_keeps_every_acknowledged_write_that_nobody_replaced() {
    let fixed = [("design", name("ap")), ("reconcile", name("siblings"))];
    let trials = Trials { protocol: "register", fixed: &fixed, faults: ANY, names_replicas: true };
    hold(
        "register-siblings",
        1..=at_least(SEEDS),
        |seed| trials.trial(seed),
        |_, run| {
            let writes = Writes::of(run);
            if writes.missing.is_empty() { Ok(()) } else { Err(format!("{writes:?}")) }
        },
    );
}

#[test]
fn ca_without_failover_is_linearizable_whatever_happens_and_answers_once_all_are_back() {
    let fixed = [("design", name("ca")), ("failover", ParamValue::Switch(false))];
    let trials = Trials { protocol: "register", fixed: &fixed, faults: ANY, names_replicas: false };
    hold(
        "register-ca",
        1..=at_least(SEEDS),
        |seed| trials.trial(seed),
        |record, run| {
            properties_hold(run)?;
            linearizable(record, run)?;
            // A replica that missed a write catches up once all replicas have stored a later one.
            let writes =
                |row: &OpRow| row.operation.function == Function::Write && row.invoked.time >= SETTLED;
            if run.history().iter().any(writes) {
                replicas_equal(run)?;
            }
            answered_when_settled(run)
        },
    );
}

#[test]
fn ca_with_failover_survives_crashes_as_long_as_only_the_dead_are_silent() {
    // Timeouts that a live server never exceeds, the same for all servers.
    let fixed = [
        ("design", name("ca")),
        ("failover", ParamValue::Switch(true)),
        ("heartbeat_interval", millis(40)),
        ("failover_timeout", millis(150)),
        ("retry_interval", millis(60)),
        ("attempts", ParamValue::Number(3)),
    ];
    let trials = Trials { protocol: "register", fixed: &fixed, faults: NEVER_SILENT, names_replicas: false };
    hold(
        "register-ca-failover",
        1..=at_least(SEEDS),
        |seed| trials.trial(seed),
        |record, run| {
            properties_hold(run)?;
            linearizable(record, run)?;
            replicas_equal(run)?;
            answered_when_settled(run)
        },
    );
}

/// Every server that received a request it can serve alone, and stayed up briefly afterwards, has sent a
/// successful response.
fn every_live_server_answers(record: &RunRecord, run: &dyn Run) -> Result<(), Broken> {
    let alone = |row: &&OpRow| row.operation.replicas.is_none_or(|named| named <= 1);
    let silent = run.history().iter().filter(alone).find(|row| !has_answer(record, run, row));
    match silent {
        None => Ok(()),
        Some(row) => {
            Err(format!("{} asked at {}, and a live server is silent", row.client, row.invoked.time))
        }
    }
}

fn has_answer(record: &RunRecord, run: &dyn Run, row: &OpRow) -> bool {
    let Some(received) = row.received else { return true };
    let server = run.event(received.step).and_then(|event| event.kind.node()).expect("it is known");
    let by = received.time + SimDuration::from_millis(30);
    let stops = record.script.iter().any(|entry| {
        let is_hit =
            matches!(entry.what, Intervention::Crash(id, _) | Intervention::Pause(id) if id == server);
        is_hit && entry.at >= received.time && entry.at <= by
    });
    let reply = Link::new(server, row.client);
    let mut steps =
        (received.step.0..).map(Step).map_while(|step| run.event(step)).take_while(|event| event.time <= by);
    let sent = steps.any(|event| run.sent(event.step).iter().any(|sent| sent.id.link == reply));
    stops || (sent && !matches!(row.returned, Some((_, Outcome::Fail))))
}
