//! Availability on generated runs: against an independent oracle, across commands, and when seeking.

pub(crate) mod generated;
mod observed;
mod oracle;

use std::collections::{BTreeMap, HashSet};

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::link::{self, Position};
use netsplit_scenarios::open::open;
use netsplit_seeds::{at_least, scaled};
use netsplit_sim::availability::{Availability, Service, StreamReport};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::summary::{Status, Summary};
use rayon::prelude::{IntoParallelIterator, ParallelIterator};
use serde_json::Value;

pub(crate) fn finished(document: &Value) -> (RunRecord, Box<dyn Run>) {
    let record =
        RunRecord::from_json(&document.to_string()).unwrap_or_else(|error| panic!("{error}: {document}"));
    let mut run = open(&record).unwrap_or_else(|error| panic!("{error}: {document}"));
    run.seek(run.until()).unwrap();
    (record, run)
}

/// Compares each stream's verdict and outages at the cursor with the oracle's.
pub(crate) fn check(name: &str, _: &RunRecord, run: &mut dyn Run) {
    let streams = Availability::of(run).streams;
    let mut expected = oracle::judge(&observed::requests(run), &observed::facts(run));
    for (verdict, _) in expected.values_mut() {
        if let oracle::Verdict::FailNow { failed, ended } = verdict {
            (*failed, *ended) = (*failed * 1_000_000 / *ended, 1_000_000);
        }
    }
    let found =
        BTreeMap::from_iter(streams.iter().map(|it| (observed::stream_id(it.group), as_the_oracle(it))));
    assert_eq!(found, expected, "{name} at {}", run.now());
}

fn as_the_oracle(stream: &StreamReport) -> (oracle::Verdict, Vec<oracle::Outage>) {
    use oracle::Verdict as Row;
    let verdict = match stream.verdict {
        Service::Available => Row::Available,
        Service::NoAnswerYet => Row::NoAnswerYet,
        Service::Straggling(_) => Row::SomeHaveWaited,
        Service::ServedSince(_) | Service::SomeFailed => Row::HadFailure,
        Service::Recovered(length) => Row::AvailableAgainAfter(length.0),
        Service::PartlyServed => Row::SomeGetNoAnswer,
        Service::NotTriedAgain => Row::WasUnavailable,
        Service::SomeFail(ppm) | Service::MostFail(ppm) => {
            Row::FailNow { failed: ppm.into(), ended: 1_000_000 }
        }
        Service::Stalled(_) => Row::NoAnswerFor,
        Service::Unavailable => Row::Unavailable,
    };
    let outages = stream.outages().map(|outage| oracle::Outage {
        from: outage.from.0,
        length: outage.length().0,
        shortest_length: outage.length().0 - outage.unobserved.0,
        is_open: !outage.is_over,
    });
    (verdict, outages.collect())
}

#[test]
fn the_oracle_agrees_at_the_end_of_random_runs_and_within_them() {
    let verdicts = (0..scaled(2_000)).into_par_iter().flat_map_iter(|seed| {
        let (record, mut run) = finished(&generated::faulty(seed));
        [8_000, 16 * (seed % 500)].into_iter().flat_map(move |millis| {
            run.seek(SimTime::from_millis(millis)).unwrap();
            check(&format!("seed {seed}"), &record, &mut *run);
            Availability::of(&*run).streams.into_iter().map(|stream| std::mem::discriminant(&stream.verdict))
        })
    });
    assert_eq!(verdicts.collect::<HashSet<_>>().len(), 11, "every verdict occurs");
}

#[test]
fn healthy_runs_are_green() {
    let alarms: Vec<_> = (0..at_least(400))
        .into_par_iter()
        .filter_map(|seed| {
            let (record, run) = finished(&generated::healthy(seed));
            let summary = Summary::with(&*run, &record, None);
            let verdict = summary.availability.unwrap().verdict;
            assert!(
                summary.correctness.verdict.status > Status::Degraded,
                "{seed}: {:?}",
                summary.correctness
            );
            (verdict.status != Status::Ok).then(|| (seed, verdict.line(), verdict.explanation))
        })
        .collect();
    assert_eq!(alarms, []);
}

#[test]
fn seeking_gives_the_verdict_that_playing_does() {
    (0..at_least(60)).into_par_iter().for_each(|seed| {
        let (record, mut sought) = finished(&generated::faulty(seed));
        let mut played = open(&record).unwrap();
        for time in (1..12).map(|k| SimTime::from_millis(700 * k)) {
            played.run_until(time, u32::MAX).unwrap();
            sought.seek(sought.until()).and_then(|()| sought.seek(time)).unwrap();
            let [played, sought] = [&played, &sought].map(|run| Summary::with(&**run, &record, None));
            assert_eq!(played, sought, "seed {seed} at {time}");
        }
    });
}

fn netsplit(line: &str) -> String {
    let (mut out, mut err) = (Vec::new(), Vec::new());
    netsplit_cli::run(["netsplit"].into_iter().chain(line.split(' ')), &mut out, &mut err);
    assert!(!out.is_empty(), "{}", String::from_utf8_lossy(&err));
    String::from_utf8(out).unwrap()
}

#[test]
fn run_ask_and_sweep_give_the_same_outage() {
    let outages = (0..at_least(60)).filter(|seed| {
        let link = link::share(&finished(&generated::faulty(*seed)).0, &Position::default(), &[]);
        let [run, ask] = ["run", "ask --of all"].map(|command| {
            serde_json::from_str::<Value>(&netsplit(&format!("{command} {link} --until 7s --json"))).unwrap()
        });
        let sweep =
            netsplit(&format!("sweep {link} --until 7s --seeds {seed}..{} --measure outage", seed + 1));
        let swept: f64 = sweep.trim_end().rsplit(',').next().unwrap().parse().expect(&sweep);
        let expected = run["outage"]["length"].as_f64().unwrap_or_default() / 1e9;
        for found in [ask["outage"].as_f64().unwrap(), swept] {
            assert!((found - expected).abs() < 1e-6, "seed {seed}: {found} and {expected}");
        }
        expected > 0.0
    });
    assert!(outages.count() > 30);
}

#[test]
fn healthy_runs_meet_their_requirements_with_requests_in_flight() {
    let has_requests_in_flight = |seed: u64| {
        let record = finished(&generated::healthy(seed)).0;
        let link = link::share(&record, &Position::default(), &[]);
        let limits = format!(
            "--seed {} --require p99<3s --require failed<=0% --require outage<1s",
            record.scenario.seed
        );
        let answer: Value =
            serde_json::from_str(&netsplit(&format!("ask {link} --of all --json {limits}"))).unwrap();
        assert!(
            answer["requirements"].as_array().unwrap().iter().all(|it| it["met"] == true),
            "seed {seed}: {answer}"
        );
        answer["waiting"] != 0
    };
    assert!((0..at_least(200)).into_par_iter().filter(|seed| has_requests_in_flight(*seed)).count() > 50);
}

/// The oracle is the same run, continued until every request has ended.
#[test]
fn a_pass_is_not_taken_back_by_the_requests_that_were_waiting() {
    let is_inconclusive = |seed: u64| {
        let (mut document, dice) = (generated::healthy(seed), &mut generated::Dice::new(seed, 2));
        let at = dice.millis(5_000, 6_000);
        let crashes =
            ["n1", "n2", "n3"].map(|target| serde_json::json!({ "do": "crash", "target": target, "at": at }));
        document["faults"] = crashes.into_iter().collect();
        let record = finished(&document).0;
        let (link, own) = (link::share(&record, &Position::default(), &[]), record.scenario.seed);
        let verdict = |until: &str| {
            let line =
                format!("ask {link} --seed {own} --when whole --json --require failed<=0% --until {until}");
            serde_json::from_str::<Value>(&netsplit(&line)).unwrap()["requirements"][0]["verdict"].clone()
        };
        let (early, late) = (verdict("6s"), verdict("30s"));
        assert!(early != "pass" || late == "pass", "seed {seed}");
        early == "inconclusive"
    };
    assert!((0..at_least(60)).into_par_iter().filter(|seed| is_inconclusive(*seed)).count() > 20);
}
