//! Load as a rate: agreement with queueing theory, metastable failure, every protocol, and bounded memory.

use netsplit_checkers::search::{Budget, judge_with};
use netsplit_checkers::verdict::Verdict;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::gallery;
use netsplit_scenarios::measure::{Measurements, Period, Recovery, Selection};
use netsplit_scenarios::open::open;
use netsplit_scenarios::registry::judge;
use netsplit_seeds::{at_least, is_full};
use netsplit_sim::extension::Rate;
use netsplit_sim::limits;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};
use serde_json::{Value, json};

const ALL: &Selection = &Selection::new(None, None);

fn record(document: &Value) -> RunRecord {
    RunRecord::from_json(&document.to_string()).unwrap_or_else(|error| panic!("{error}"))
}

fn finished(record: &RunRecord) -> Box<dyn Run> {
    let mut run = open(record).unwrap_or_else(|error| panic!("{error}"));
    run.seek(run.until()).expect("the run ends");
    run
}

fn value(run: &dyn Run, measure: &str) -> f64 {
    Measurements::of(run).value(measure.parse().expect(measure), ALL, Period::Whole).expect(measure)
}

/// One server that answers reads by itself.
fn one_server(rate: f64, until: &str) -> Value {
    json!({
        "protocol": "register", "behaviour": 2, "params": { "design": "ap", "anti_entropy_interval": "60s" },
        "nodes": 1, "until": until, "network": { "link": { "delay": { "constant": 1 } } },
        "clients": [{}], "load": [{ "client": "c1", "rate": rate, "reads": 1_000_000 }],
    })
}

fn capacity(workers: u32, queue: u32, time: &Value) -> Value {
    json!({ "at": 0, "do": { "set": { "capacity": { "workers": workers, "queue": queue, "time": time } } } })
}

#[test]
fn queues_agree_with_erlang_c_and_pollaczek_khinchine() {
    let (exponential, constant) =
        (json!({ "shifted_exponential": { "min": 0, "mean": "1ms" } }), json!({ "constant": "1ms" }));
    // Workers, utilisation, service time; the probability of waiting, and the mean wait in service times.
    let queues = [
        (3, 0.7, &exponential, 0.492, 0.547),
        (5, 0.9, &exponential, 0.762, 1.525),
        (1, 0.8, &constant, 0.8, 2.0),
    ];
    for (workers, utilisation, time, waits, wait) in queues {
        let rate = 1_000.0 * utilisation * f64::from(workers);
        let mut document = one_server(rate, &format!("{}s", (400_000.0 / rate) as u32));
        document["script"] = json!([capacity(workers, 5_000, time)]);
        let run = finished(&record(&document));
        // The tolerances are about three standard errors of the slowest queue.
        for (measure, expected, tolerance) in [
            ("offered", rate, 0.01),
            ("goodput", rate, 0.01),
            ("utilisation", utilisation, 0.01),
            ("waited", waits, 0.025),
            ("wait", wait / 1_000.0, 0.12),
            ("mean", (wait + 1.0) / 1_000.0, 0.08),
            ("queue", wait * rate / 1_000.0, 0.12),
        ] {
            let found = value(&*run, measure);
            println!("{workers} workers at {utilisation}: {measure} {found:.6}, in theory {expected:.6}");
            assert!((found / expected - 1.0).abs() < tolerance, "{workers} workers: {measure} is {found}");
        }
    }
}

#[test]
fn a_pause_starts_a_retry_storm_that_only_a_retry_budget_ends() {
    let seeds = at_least(20);
    let count = |path: &str, pauses: bool, holds: &dyn Fn(&Measurements) -> bool| {
        let mut record = gallery::find(path).expect(path).record().expect(path);
        record.change_extension(|extension| extension.faults.retain(|_| pauses));
        let with_seed = |seed: &u64| {
            let mut record = record.clone();
            record.set_seed(*seed);
            holds(&Measurements::of(&*finished(&record)))
        };
        (0..seeds).filter(with_seed).count() as u64
    };
    let healthy = count("register/retry-storm", false, &|it| it.summary(ALL, Period::Whole).failed() == 0);
    let collapsed = count("register/retry-storm", true, &|it| it.recovery(ALL, 0) == Recovery::Never);
    let recovered = count("register/retry-storm-with-budget", true, &|it| {
        matches!(it.recovery(ALL, 0), Recovery::After(_))
    });
    println!("of {seeds} seeds: {healthy} healthy, {collapsed} collapsed, {recovered} recovered");
    assert!([healthy, collapsed, recovered].iter().all(|count| 100 * count >= 85 * seeds));
}

#[test]
fn every_protocol_serves_concurrent_users_correctly_through_a_crash_and_counts_each_request_once() {
    let mut records = Vec::from(
        ["raft/playground", "register/cp-lab", "quorum-replication/playground"]
            .map(|path| gallery::find(path).expect(path).record().expect(path)),
    );
    records.extend(
        [
            json!({ "protocol": "multi-paxos", "nodes": 3 }),
            json!({ "protocol": "pbft", "nodes": 4 }),
            json!({ "protocol": "gossip", "nodes": 5 }),
            json!({ "protocol": "script", "nodes": 3, "params": { "code": "zab@4" } }),
        ]
        .iter()
        .map(record),
    );
    for mut record in records {
        let name = record.scenario.protocol.clone();
        (record.scenario.until, record.scenario.opens) = (SimTime::from_millis(4_000), SimTime::ZERO);
        record.scenario.point = None;
        record.scenario.clients.clear();
        record.script = vec![
            serde_json::from_value(json!({ "at": "2s", "rank": 0, "muted": false, "do": { "crash": "n3" } }))
                .expect("an entry"),
        ];
        record.set_rate(Rate::new(60.0).expect("a rate"));
        let mut run = finished(&record);
        assert_eq!(run.violations(), [], "{name}");

        let rows = run.history();
        let overlaps =
            rows.windows(2).filter(|two| two[0].returned_by(two[1].invoked.step).is_none()).count();
        assert!(overlaps > 100, "{name}: only {overlaps} requests overlap");
        let telemetry = run.telemetry();
        let counts =
            Vec::from_iter(telemetry.intervals().flat_map(|it| &it.groups).map(|(_, counts)| counts));
        let ended: u64 = counts.iter().map(|it| it.latencies.count() + it.refused + it.timed_out).sum();
        assert_eq!(ended as usize + run.requests_in_flight().len(), rows.len(), "{name}");
        assert!(value(&*run, "failed") < 0.5, "{name}");
        if !["gossip", "quorum-replication"].contains(&name.as_str()) {
            let (history, claim) = (judge::history(&*run, run.step()), judge::headline(&record.scenario));
            let verdict = judge_with(
                claim.expect("a claim"),
                &history.expect("a history"),
                &judge::sessions(&*run),
                Budget(1 << 24),
            );
            assert!(!matches!(verdict, Verdict::Violation(_) | Verdict::Unknown(_)), "{name}: {verdict:?}");
        }

        let digest = run.digest();
        run.seek(SimTime::from_millis(1_500)).expect("it seeks back");
        assert_eq!(run.known_telemetry(), (run.until(), telemetry.clone()), "{name}");
        run.seek(run.until()).expect("it replays");
        assert_eq!((run.digest(), run.telemetry()), (digest, telemetry), "{name}");
    }
}

#[test]
fn memory_is_bounded_at_five_thousand_requests_a_second() {
    let mut document = one_server(5_000.0, if is_full() { "600s" } else { "60s" });
    document["load"][0]["reads"] = json!(500_000);
    document["network"] = json!({});
    let mut outcome = None;
    let peak = allocation_counter::measure(|| outcome = Some(finished(&record(&document)))).bytes_max;
    let run = outcome.expect("it has run");
    println!("{} events, at most {} MB", run.step().0, peak >> 20);
    assert!(peak < 120 << 20, "{peak} bytes");
    assert!((value(&*run, "goodput") / 5_000.0 - 1.0).abs() < 0.01);
    assert_eq!(judge::early_history(&*run).map(|(history, _)| history.operations().len()), Some(20_000));
}

#[test]
fn the_load_of_a_protocol_with_a_log_stops_at_its_limit() {
    let load = json!([{ "client": "c1", "rate": 5_000, "start": "1s", "reads": 0 }]);
    let network = json!({ "link": { "delay": { "constant": "1ms" } } });
    let run = finished(&record(
        &json!({ "nodes": 1, "until": "60s", "clients": [{}], "load": load, "network": network }),
    ));
    let stopped = Measurements::of(&*run).load_stopped().expect("it stops");
    let expected = 1.0 + f64::from(limits::LOGGED_REQUESTS) / 5_000.0;
    assert!((stopped.0 as f64 / 1e9 - expected).abs() < 0.5, "{stopped}");
    assert!((value(&*run, "goodput") / 5_000.0 - 1.0).abs() < 0.01, "the idle time is not measured");
}

#[test]
fn with_snapshots_the_load_goes_beyond_that_limit() {
    let run = finished(&record(&json!({
        "nodes": 1, "until": "60s", "clients": [{}], "params": { "snapshot_threshold": 1_000 },
        "load": [{ "client": "c1", "rate": 5_000, "start": "1s", "reads": 0 }],
        "network": { "link": { "delay": { "constant": "1ms" } } },
    })));
    let measured = Measurements::of(&*run);
    assert_eq!(measured.load_stopped(), None);
    assert!(measured.summary(ALL, Period::Whole).answered() > u64::from(limits::LOGGED_REQUESTS));
}

#[test]
fn requests_beyond_the_limit_of_users_are_shed_and_a_resumed_server_is_no_livelock() {
    let mut document = one_server(10_000.0, "4s");
    document["params"]["client_timeout"] = json!("10s");
    document["faults"] = json!([{ "do": "pause", "target": "n1", "at": "1s", "for": "2s" }]);
    let measured = Measurements::of(&*finished(&record(&document)));
    let during = measured.summary(ALL, Period::During(0));
    assert_eq!((during.answered(), during.timed_out), (limits::USERS as u64, 0));
    assert!((3_400..4_600).contains(&during.shed), "{}", during.shed);
    let outage = measured.outage(ALL, Some(0)).expect("an outage").length;
    assert!(SimDuration::from_millis(1_999) < outage && outage < SimDuration::from_millis(2_001), "{outage}");
}
