//! `netsplit review`.

use serde_json::{Value, json};

use crate::maps::{accepted_chart, answer, chart, document, number};
use crate::shell::{Called, file_with, netsplit};

const SHOP: &str = "Browser --> Gateway --> Checkout & s[Search x2]; Checkout --> DB --> r[(Replica)]";

/// These tests are about what a review makes of its runs, so they save the time of further seeds.
const ONE_SEED: [&str; 2] = ["--seed", "1"];

fn review_of(map: &str, options: &[&str]) -> Value {
    answer("review", map, &[options, &ONE_SEED].concat())
}

fn on_one_seed(words: &[&str]) -> Called {
    netsplit(&[&["review"], words, &ONE_SEED].concat())
}

pub(crate) fn row<'a>(review: &'a Value, [fault, scope, target]: [&str; 3]) -> &'a Value {
    let mut rows = review["rows"].as_array().expect("it has rows").iter();
    rows.find(|row| row["fault"] == fault && row["scope"] == scope && row["target"] == target).expect(target)
}

#[test]
fn single_points_are_the_parts_whose_routes_stay_down_and_each_row_has_its_run() {
    let review = review_of(&chart(SHOP), &["--rate", "300"]);
    assert_eq!(review["single_points"], json!(["Gateway", "Checkout"]));
    let [one, all] = ["server", "part"].map(|scope| row(&review, ["crash", scope, "Search x2"]));
    assert_eq!(
        (&one["routes"][0]["throughout"], &all["routes"][0]["throughout"]),
        (&json!(false), &json!(true))
    );
    assert_eq!((&all["routes"][0]["route"], &all["routes"][1]), (&json!("Search x2"), &Value::Null));

    assert!(review["sentences"].to_string().contains("lost acknowledged writes: DB."));
    let worst = &review["rows"][0];
    assert_eq!((&worst["target"], &worst["violated"]), (&json!("DB"), &json!(["nothing-lost"])));
    assert_eq!(netsplit(&["run", worst["link"].as_str().expect("it has one")]).code, 1);
    let assumed = review["assumed"].to_string();
    assert!(
        assumed.contains("Checkout: instances 1, workers 16") && assumed.contains("Search x2: workers 16"),
        "{assumed}"
    );
}

#[test]
fn a_guarded_gateway_keeps_its_redundancy_and_its_routes_apart() {
    let map = chart("Browser --> LB --> g[Gateway x2] --> Keycloak & Cart & Search");
    let review = review_of(&map, &["--rate", "80"]);
    assert!(!review["single_points"].to_string().contains("Gateway"), "{}", review["single_points"]);
    let hit = |part| row(&review, ["crash", "server", part])["routes"].as_array().map(Vec::len);
    assert_eq!([hit("Keycloak"), hit("Cart")], [Some(2), Some(1)]);
}

#[test]
fn the_bottleneck_is_the_saturated_part_and_not_the_one_that_waits_for_it() {
    let first = json!({ "name": "a", "kind": "service", "calls": ["b"] });
    let parts = [first, json!({ "name": "b", "kind": "service", "workers": 2, "time": "20ms" })];
    for rate in [20, 150] {
        let review = review_of(&document(rate, &parts), &[]);
        assert_eq!((&review["bottleneck"]["part"], &review["healthy"]), (&json!("b"), &json!(rate < 100)));
        assert!((number(&review["bottleneck"]["rate"]) - 100.0).abs() < 5.0, "{}", review["bottleneck"]);
    }
}

#[test]
fn a_size_is_the_smallest_that_a_run_confirms() {
    let map = document(20, &[json!({ "name": "a", "kind": "service", "workers": 1 })]);
    // Each instance is an M/M/1 queue, whose p99 is 4.6 / (100 − its rate): 275 ms with three, 123 ms with four.
    let size = |limit| review_of(&map, &["--serve", "250", "--p99", limit])["size"].clone();
    assert_eq!(
        (&size("600ms")["settings"]["a.instances"], &size("170ms")["settings"]["a.instances"]),
        (&json!(3), &json!(4))
    );
    assert_eq!(size("20ms")["suffices"], false);
}

#[test]
fn regions_fail_too() {
    let review: Value =
        serde_json::from_str(&on_one_seed(&["services/github-2018", "--json"]).out).expect("it is JSON");
    assert_eq!(row(&review, ["cut", "region", "East Coast"])["violated"], json!(["nothing-lost"]));
}

#[test]
fn requirements_set_the_exit_code_and_names_stay_text() {
    let map = file_with("markup.mmd", &accepted_chart("Browser --> a[\"a|b #lt;i#gt;\"]"));
    let review = |demand| on_one_seed(&[&map, "--markdown", "--require", demand]);
    let demands = ["recovers", "capacity>1000", "capacity>2000", "no-single-point", "failed<5%", "fast"];
    assert_eq!(demands.map(|demand| review(demand).code), [0, 0, 1, 1, 1, 2]);
    assert!(review("no-data-loss").out.contains(r"| [a\|b \<i\> crashes][run-1] |"));
    assert_eq!(on_one_seed(&["raft/first-election"]).code, 2);
}

#[test]
fn rare_routes_overload_and_delayed_jobs_are_not_passed_over() {
    let map = file_with(
        "jobs.mmd",
        &chart("Browser --> Gateway --> Checkout & Search; Checkout --> Queue --> Worker"),
    );
    let review = |rate| on_one_seed(&[&map, "--rate", rate]).out;
    assert!(review("1").contains("Too few requests to judge: Checkout, Search."));
    let usual = review("20");
    assert!(usual.contains("any one of these is down: Worker."), "{usual}");
    assert!(usual.contains("of which 80 % are reads"), "{usual}");
    assert!(usual.contains("jobs are delayed") && !usual.contains("Too few"), "{usual}");

    let small = document(150, &[json!({ "name": "a", "kind": "service", "workers": 1 })]);
    assert!(on_one_seed(&[&file_with("small.json", &small)]).out.contains("a is overloaded"));
}

#[test]
fn too_few_requests_meet_no_requirement() {
    let map = file_with("idle.mmd", &chart("Browser --> Gateway --> Checkout & Search"));
    let review = on_one_seed(&[&map, "--rate", "0.01", "--require", "no-single-point"]);
    assert!(review.code == 1 && review.err.contains("raise --rate"), "{review:?}");
    assert!(!review.out.contains("No crash") && !review.out.contains("notice nothing"), "{review:?}");
}

#[test]
fn an_unknown_capacity_meets_no_requirement() {
    let map = file_with("unlimited.json", &document(20, &[json!({ "name": "a", "kind": "topic" })]));
    let review = on_one_seed(&[&map, "--require", "capacity>10"]);
    assert!(review.code == 1 && review.err.contains("capacity is unknown"), "{review:?}");
}

fn calling(call: &Value) -> Value {
    json!({ "name": "a", "kind": "service", "workers": 100, "time": "5ms", "calls": [call] })
}

fn meets(map: &str, demand: &str) -> bool {
    review_of(map, &["--require", demand])["requirements"][0]["met"] == true
}

#[test]
fn a_pool_limits_the_capacity_and_is_sized() {
    let db = json!({ "name": "db", "kind": "database", "workers": 100, "time": "18ms" });
    let map = document(20, &[calling(&json!({ "to": "db", "pool": 2 })), db]);
    let review = review_of(&map, &["--serve", "500", "--p99", "500ms"]);
    let (bottleneck, size) = (&review["bottleneck"], &review["size"]);
    assert!(
        bottleneck["pool"] == "db" && (85.0..105.0).contains(&number(&bottleneck["rate"])),
        "{bottleneck}"
    );
    assert!(size["suffices"] == true && number(&size["settings"]["a.db.pool"]) >= 10.0, "{size}");
    assert!(meets(&map, "capacity>70") && !meets(&map, "capacity>110"));
}

#[test]
fn runs_correct_the_estimate_when_requests_fail_before_a_part_saturates() {
    // By Erlang's loss formula, four workers without a queue refuse 1 % at 87 requests a second, not at 400.
    let map = document(20, &[json!({ "name": "a", "kind": "service", "workers": 4, "queue": 0 })]);
    let review = review_of(&map, &[]);
    assert!((70.0..105.0).contains(&number(&review["bottleneck"]["rate"])), "{}", review["bottleneck"]);
    assert!(review["sentences"].to_string().contains("has room"), "{}", review["sentences"]);
}

#[test]
fn a_lost_disk_loses_data_unless_a_majority_has_it() {
    let db = |replicas, kind| json!({ "name": "db", "kind": "database", "replicas": replicas, "replication": kind });
    let [one, three] = [db(1, "async"), db(3, "quorum")]
        .map(|db| document(20, &[calling(&json!({ "to": "db", "pool": 1 })), db]));
    assert_eq!(
        row(&review_of(&one, &[]), ["disk_loss", "server", "db"])["violated"],
        json!(["nothing-lost"])
    );
    assert!(!meets(&one, "no-data-loss") && meets(&three, "no-data-loss"));
}

#[test]
fn a_consumer_pauses_until_its_jobs_are_delivered_again() {
    let biller = json!({ "name": "biller", "kind": "worker", "instances": 2, "charges": true });
    let review = review_of(
        &document(20, &[json!({ "name": "a", "kind": "queue", "calls": ["biller"] }), biller]),
        &[],
    );
    assert_eq!(row(&review, ["pause", "server", "biller"])["violated"], json!(["charged-once"]));
}

#[test]
fn the_leader_is_hit_whoever_leads() {
    let db = json!({ "name": "db", "kind": "database", "replicas": 3, "replication": "raft" });
    let map = document(50, &[calling(&json!({ "to": "db", "timeout": "80ms", "pool": 2 })), db]);
    for seed in ["1", "2", "6"] {
        let review = answer("review", &map, &["--seed", seed]);
        assert!(number(&row(&review, ["crash", "server", "db"])["failed"]) > 0.0, "seed {seed}");
    }
}

#[test]
fn every_shard_is_crashed_and_the_worst_has_the_row() {
    let db = json!({ "name": "db", "kind": "database", "shards": 4 });
    let map = document(20, &[calling(&json!("db")), db]);
    for seed in ["1", "2", "3"] {
        let review = answer("review", &map, &["--seed", seed]);
        let failed = |shard| {
            let fault = ["--crash", &format!("db {shard}"), "--at", "3s", "--when", "during", "--seed", seed];
            number(&answer("ask", &map, &fault)["failed"])
        };
        let worst = (1..=4).map(failed).fold(0.0, f64::max);
        assert_eq!(number(&row(&review, ["crash", "server", "db"])["failed"]), worst, "seed {seed}");
    }
}

#[test]
fn callers_that_are_late_to_find_a_new_primary_make_no_single_point() {
    // Each instance learns of the failover only from its own timeout, and rarely needs the shard.
    let api = json!({ "name": "a", "kind": "service", "instances": 6, "discovery": true, "calls": ["db"] });
    let db = json!({ "name": "db", "kind": "database", "shards": 6, "replicas": 2 });
    let review = review_of(&document(20, &[api, db]), &[]);
    assert_eq!((&review["single_points"], &review["conclusive"]), (&json!([]), &json!(true)));
}

#[test]
fn an_overloaded_map_gets_no_verdict_on_faults() {
    let map = document(150, &[json!({ "name": "a", "kind": "service", "workers": 1 })]);
    let review = review_of(&map, &[]);
    assert_eq!((&review["rows"], &review["conclusive"]), (&json!([]), &json!(false)));
    assert!(!review["sentences"].to_string().contains("No crash") && !meets(&map, "no-single-point"));
}

#[test]
fn a_redundant_part_keeps_a_spare() {
    let api = json!({ "name": "api", "kind": "service", "instances": 3, "workers": 2 });
    let map = document(20, &[json!({ "name": "a", "kind": "balancer", "calls": ["api"] }), api]);
    let size = |rate| {
        review_of(&map, &["--serve", rate, "--p99", "200ms"])["size"]["settings"]["api.instances"].clone()
    };
    assert_eq!([size("100"), size("450")], [2, 4]);
}

#[test]
fn a_later_change_is_named() {
    let part = |workers| json!({ "name": "a", "kind": "service", "workers": workers });
    let mut map: Value = serde_json::from_str(&document(20, &[part(1)])).expect("it is JSON");
    map["map"]["changes"] = json!([part(4)]);
    map["script"] = json!([{ "at": "1s", "do": { "order": { "node": "n1", "order": 0 } } }]);
    let sentences = review_of(&map.to_string(), &[])["sentences"].to_string();
    assert!(sentences.contains("left out: a: workers 4"), "{sentences}");
}

#[test]
fn a_view_must_keep_up_with_its_log() {
    let view = json!({ "name": "view", "kind": "view", "time": "10ms" });
    let map = document(
        20,
        &[calling(&json!("log")), json!({ "name": "log", "kind": "log", "calls": ["view"] }), view],
    );
    let review = review_of(&map, &["--serve", "300", "--p99", "1s"]);
    assert!((90.0..110.0).contains(&number(&review["bottleneck"]["rate"])), "{}", review["bottleneck"]);
    assert_eq!(review["size"]["suffices"], false);
}

#[test]
fn a_size_names_a_spare_that_nobody_would_use_and_starts_all_instances() {
    let part = json!({ "name": "b", "kind": "service", "instances": 6, "running": 2, "workers": 1 });
    for eject in [false, true] {
        let map = document(20, &[calling(&json!({ "to": "b", "eject": eject })), part.clone()]);
        let review = review_of(&map, &["--serve", "250", "--p99", "900ms"]);
        assert_eq!(review["sentences"].to_string().contains("the spare of b does not take over"), !eject);
        assert_eq!(review["size"]["settings"]["b.running"], 4);
    }
}

#[test]
fn ordinary_redundancy_is_no_single_point() {
    for body in [
        "Users --> l[Balancer x2] --> a[API x3] --> k[Kafka, 3 brokers] --> w[Worker x2]",
        "Users --> CloudFront --> ALB --> a[API x3] --> S3 & SQS; SQS --> w[Worker x2]",
        "Users --> a[API x2] --> Twilio; a -->|if Twilio is down| Vonage; a -->|async| Ads; a --> S3",
    ] {
        let review = review_of(&accepted_chart(body), &["--require", "no-data-loss"]);
        assert_eq!(
            (&review["single_points"], &review["requirements"][0]["met"]),
            (&json!([]), &json!(true)),
            "{body}"
        );
    }
}

#[test]
fn a_managed_part_keeps_the_row_of_its_outage_and_guesses_are_named() {
    let review = review_of(&chart("Users --> API --> S3"), &[]);
    assert_eq!(row(&review, ["crash", "part", "S3"])["routes"][0]["throughout"], true);
    let sentences = review["sentences"].to_string();
    assert!(
        sentences.contains("does not give: API (1).") && sentences.contains("or a disk: S3."),
        "{sentences}"
    );
}

#[test]
fn a_rare_alternative_is_not_cleared() {
    let map = chart("Users --> a[Shop x2] -->|99%| b[Cart x2]; a -->|1%| Export");
    assert!(review_of(&map, &[])["sentences"].to_string().contains("Too few requests to judge: Export."));
}

#[test]
fn a_part_that_few_writes_need_is_not_cleared() {
    let map = chart("Users --> a[Shop x2] -->|90%| b[Cart x2]; a -->|10%| c[Export x2] -->|write| Ledger");
    assert!(review_of(&map, &[])["sentences"].to_string().contains("to judge: Ledger."));
}

#[test]
fn survivors_that_fall_behind_slowly_are_a_single_point() {
    for (time, singles) in [("55ms", json!(["a"])), ("30ms", json!([]))] {
        let part = json!({ "name": "a", "kind": "service", "instances": 2, "discovery": true, "workers": 1, "time": time });
        let mut map: Value = serde_json::from_str(&document(20, &[part])).expect("it is JSON");
        map["map"]["parts"][0]["calls"] = json!([{ "to": "a", "timeout": "3s" }]);
        assert_eq!(review_of(&map.to_string(), &[])["single_points"], singles);
    }
}

#[test]
fn a_remedy_shortens_a_timeout_only_if_the_healthy_part_can_meet_it() {
    for (time, shortens) in [("5ms", true), ("100ms", false)] {
        let ads = json!({ "name": "ads", "kind": "service", "time": time });
        let review =
            review_of(&document(20, &[calling(&json!({ "to": "ads", "optional": true })), ads]), &[]);
        let sentences = review["sentences"].to_string();
        assert_eq!(
            ["a: timeout 100ms", "ads: instances 2"].map(|it| sentences.contains(it)),
            [shortens, !shortens]
        );
    }
}

#[test]
fn the_summary_has_each_kind_of_damage_that_a_row_reports() {
    let parts = [
        json!({ "name": "a", "kind": "service", "calls": [{ "to": "pay", "timeout": "200ms", "retries": 1 }] }),
        json!({ "name": "pay", "kind": "service", "charges": true, "time": "1ms" }),
    ];
    let review = review_of(&document(20, &parts), &[]);
    let rows = review["rows"].as_array().expect("it has rows");
    let count = rows.iter().filter(|row| row["violated"] == json!(["charged-once"])).count();
    let sentence = format!("With {count} of the faults, a customer is charged twice.");
    assert!(count > 0 && review["sentences"].to_string().contains(&sentence), "{}", review["sentences"]);
}
