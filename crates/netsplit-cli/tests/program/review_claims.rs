//! The claims of `review` about random maps, against what `run` and `ask` show. Pass `--nocapture` for the figures.

use netsplit_sim::id::NodeId;
use netsplit_sim::random::{Draw, Purpose, Stream};
use serde_json::{Value, json};

use crate::maps::{answer, document, number};
use crate::reviewing::row;
use crate::shell::netsplit;

/// A balancer, a service with a pool, a sharded database, and a queue with its workers.
fn random_map(seed: u64) -> Value {
    let mut draw = Draw::keyed(seed, Stream::Node(NodeId::server(0)), Purpose::Protocol(0), 0);
    let mut between = |least, most| draw.between(least, most);
    let (replication, replicas) = [("async", 1), ("async", 2), ("raft", 3), ("quorum", 3)][seed as usize % 4];
    let to_db = json!({ "to": "db", "pool": between(1, 8), "timeout": format!("{}ms", between(150, 900)) });
    let parts = [
        json!({ "name": "a", "kind": "balancer", "calls": ["api"] }),
        json!({ "name": "api", "kind": "service", "instances": between(1, 3), "workers": between(3, 30), "calls": [to_db, "jobs"] }),
        json!({
            "name": "db", "kind": "database", "shards": between(1, 4), "replicas": replicas, "replication": replication,
            "workers": between(1, 4), "time": format!("{}ms", between(2, 15)),
        }),
        json!({ "name": "jobs", "kind": "queue", "replicas": 1 + seed % 3, "visibility": "5s", "calls": ["worker"] }),
        json!({ "name": "worker", "kind": "worker", "instances": between(1, 3), "workers": between(2, 8) }),
    ];
    let mut map: Value = serde_json::from_str(&document(20, &parts)).expect("it is JSON");
    map["load"][0]["zipf"] = between(0, 1_500).into();
    map["load"][0]["reads"] = between(300_000, 900_000).into();
    map["seed"] = seed.to_string().into();
    map
}

/// Whether a minute with another seed serves 99 % of the requests, and finishes 97 % of the jobs.
fn holds(map: &Value, rate: f64) -> bool {
    let mut map = map.clone();
    map["load"][0]["rate"] = (rate.round() as u64).into();
    let run = answer("run", &map.to_string(), &["--until", "60s", "--seed", "1000"]);
    let [served, refused, late] = ["served", "refused", "timed_out"].map(|it| number(&run["requests"][it]));
    refused + late < 0.01 * served
        && number(&run["jobs"]["waiting"]) < 0.03 * number(&run["jobs"]["finished"])
}

fn failed_without(server: &str, map: &Value) -> f64 {
    let options = ["--crash", server, "--at", "3s", "--for", "10s", "--of", "all", "--when", "during"];
    number(&answer("ask", &map.to_string(), &options)["failed"])
}

fn assert_hits_the_worst_servers(review: &Value, map: &Value) {
    for part in map["map"]["parts"].as_array().expect("it has parts") {
        let name = part["name"].as_str().expect("it has one");
        let count: u64 =
            ["instances", "shards", "replicas"].iter().filter_map(|it| part[it].as_u64()).product();
        for server in (1..=count).filter(|_| count > 1).map(|number| format!("{name} {number}")) {
            let claimed = number(&row(review, ["crash", "server", name])["failed"]);
            let failed = failed_without(&server, map);
            assert!(failed <= 1.25 * claimed + 0.05, "{server}: {failed}, not {claimed}, in {map}");
        }
    }
}

/// The worst shard is not the busiest in the first map, and not the one that loses data in the second.
#[test]
fn a_row_has_the_failures_of_its_worst_shard() {
    for seed in [40, 29] {
        let map = random_map(seed);
        assert_hits_the_worst_servers(
            &answer("review", &map.to_string(), &["--seed", &seed.to_string()]),
            &map,
        );
    }
}

#[test]
fn capacities_rows_and_remedies_agree_with_other_runs() {
    let mut remedies = 0;
    for seed in 0..netsplit_seeds::few(80) {
        let map = random_map(seed);
        // With one seed, a row cannot be right merely because another seed was worse.
        let own_seed = ["--seed", &seed.to_string()];
        let review = answer("review", &map.to_string(), &own_seed);
        println!("seed {seed}: {}", review["bottleneck"]);
        let rate = number(&review["bottleneck"]["rate"]);
        assert_eq!([0.8, 1.25].map(|factor| holds(&map, factor * rate)), [true, false], "{rate} for {map}");
        assert_hits_the_worst_servers(&review, &map);
        let count = |list: &str| review[list].as_array().map(Vec::len);
        assert_eq!(count("remedies"), count("single_points"), "{map}");
        for remedy in review["remedies"].as_array().expect("it has this list") {
            let link = remedy["link"].as_str().expect("it has one");
            let again = netsplit(&[&["review", link, "--json"], &own_seed[..]].concat());
            let again: Value = serde_json::from_str(&again.out).expect("it is JSON");
            let singles = again["single_points"].as_array().expect("it has this list");
            assert!(again["conclusive"] == true && !singles.contains(&remedy["part"]), "{remedy} for {map}");
            remedies += 1;
        }
    }
    println!("{remedies} remedies");
    assert!(remedies > 0);
}
