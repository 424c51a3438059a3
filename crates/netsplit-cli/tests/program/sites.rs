//! `netsplit sites`, uneven sites in other commands, and what is said about presets and timeouts.

use serde_json::{Value, json};

use crate::shell::{Called, file_with, netsplit};

fn call(line: &str) -> Called {
    // Three seeds give the same table as twenty, but for its times.
    let seeds = if line.starts_with("sites") { &["--seeds", "1..4"][..] } else { &[] };
    netsplit(&Vec::from_iter(line.split(' ').chain(seeds.iter().copied())))
}

#[test]
fn only_a_requirement_fails_a_job() {
    let called = call("sites 2+1");
    assert_eq!(called.code, 0);
    assert!(
        called.out.contains("No. If site A is lost, nobody can read or write: that leaves 1 of 3 servers"),
        "{}",
        called.out
    );
    assert!(
        called.out.contains("move one server, for 1+1+1 on 3 sites. A write then takes"),
        "{}",
        called.out
    );
    assert_eq!(
        [call("sites 2+1 --require survives").code, call("sites 1+1+1 --require survives").code],
        [1, 0]
    );
}

#[test]
fn a_change_names_the_replicas_if_they_are_part_of_it() {
    let out = call("sites 2+2,cassandra,rf:2+1").out;
    assert!(out.contains("for 2+2+1 on 3 sites and set the replication factors to 2+2+1."), "{out}");
}

#[test]
fn a_change_names_the_sites_if_the_user_has() {
    let out = call("sites East:2+West:1").out;
    assert!(out.contains("for East:1+West:1+C:1 on 3 sites."), "{out}");
    assert!(out.contains("East and the only server of West are lost"), "{out}");
}

#[test]
fn the_markdown_has_the_names_as_text_and_a_link_that_gives_the_same_table() {
    let line = "sites eu_west:1+Köln:1 --system cassandra --write-level one --apart 20ms --markdown";
    let markdown = call(&format!("{line} --page https://example.org/")).out;
    assert!(markdown.contains(r"| eu\_west is lost | Köln (without a pause) | Nobody |"), "{markdown}");
    let link = markdown.rsplit(['<', '>']).nth(1).unwrap();
    assert_eq!(link, "https://example.org/#sites=eu_west:1+K%C3%B6ln:1,cassandra,w:ONE,20ms");
    assert_eq!(call(&format!("sites {link} --markdown --page https://example.org/")).out, markdown);
    assert!(call(&format!("run {link}")).err.contains("pass it to `netsplit sites`"));
}

#[test]
fn the_link_of_a_stale_cell_opens_a_run_that_the_checker_rejects() {
    let table: Value = serde_json::from_str(&call("sites 1+1,cassandra,w:ONE,r:ONE --json").out).unwrap();
    let cell = &table["rows"][1]["stale_reads"];
    assert_eq!(cell["answer"], "seen");
    assert_eq!(netsplit(&["check", cell["link"].as_str().unwrap(), "--consistency", "regular"]).code, 1);
}

#[test]
fn a_layout_that_makes_no_sense_is_refused_with_an_example() {
    for (line, says) in [
        ("sites three", "such as 2+2+1"),
        ("sites 3+2 --apart 5s", "such as 20 ms"),
        ("sites 3+2 --read-level ONE", "add --system cassandra"),
        ("sites #scenario=raft/lab", "this link has no sites"),
        ("sweep raft/playground --sites 2+1 --vary nodes", "--sites fixes the servers"),
        ("sites 3+2 --apart 2,000", "without a thousands separator"),
        ("ask --sites 3+2 --apart 2,000ms", "such as 1.5s"),
        ("sweep raft/playground --seeds 0..1 --until 1s --vary rate=2,050", "2,050"),
        ("ask --sites 2:1", "would name a site “2”"),
        ("ask --sites 3+0", "as in 2+2+1"),
    ] {
        let called = call(line);
        assert!(called.code == 2 && called.err.contains(says), "{line}: {called:?}");
    }
}

#[test]
fn ask_and_sweep_take_uneven_sites_and_a_first_leader() {
    let etcd = "--set preset=etcd-3.6 --sites 3+2 --rate 20 --for ever";
    let meets = |options| call(&format!("ask {etcd} {options} --seed 1 --require outage<500ms")).code == 0;
    assert!(meets("--crash B --set first_leader=n1"));
    assert!(!meets("--crash B --set first_leader=n4") && !meets("--crash A --set first_leader=n4"));
    let swept = call(&format!(
        "sweep raft/playground {etcd} --crash leader --vary election_timeout=500ms,5s --measure outage --seeds 0..1 --until 40s"
    ));
    assert!(swept.code == 0 && !swept.out.contains("invalid"), "{swept:?}");
}

#[test]
fn a_sweep_takes_the_first_leader_by_name_or_by_number() {
    let sweep = "sweep raft/playground --set preset=etcd-3.6 --sites 3+2 --rate 20 --crash B --seeds 0..1 --until 20s";
    let [named, numbered, other] = ["n1,n4", "1,4", "1,2"]
        .map(|leaders| call(&format!("{sweep} --vary first_leader={leaders} --measure outage")));
    assert_eq!((named.code, &named.out), (0, &numbered.out), "{named:?}");
    assert_ne!(named.out, other.out);
}

#[test]
fn a_small_site_of_cassandra_gets_no_more_replicas_than_servers() {
    let line = "ask quorum-replication/lab-cassandra --set preset=cassandra-5 --set write_level=ALL --sites 3+1 --rate 20";
    assert_eq!(call(&format!("{line} --until 5s --seed 1 --require failed<1%")).code, 0);
}

#[test]
fn a_lab_that_gets_regions_drops_its_short_timeouts_but_not_those_of_the_user() {
    let options = "--nodes 6 --regions 2 --apart 160ms --rate 50 --until 5s --seed 1";
    for lab in ["lab-cassandra", "lab-cassandra@1"] {
        let asked = call(&format!("ask quorum-replication/{lab} {options} --require failed<1%"));
        assert_eq!((asked.code, asked.err.as_str()), (0, ""), "{lab}");
    }
    let short = call(&format!("ask quorum-replication/lab-cassandra {options} --set request_timeout=120ms"));
    assert!(
        short.err.contains("request_timeout is 120 ms, but a request may need two round trips of 160 ms")
    );
}

#[test]
fn a_released_preset_gets_a_hint_and_a_bare_sweep_keeps_its_rows() {
    assert!(call("run raft/playground --until 1s --set preset=etcd").err.contains("set preset to etcd-3.6"));
    let sweep = |values| {
        call(&format!("sweep raft/playground --rate 5 --until 3s --seeds 0..1 --vary preset{values}")).out
    };
    assert!(!sweep("").contains("etcd-3.6") && sweep("=etcd,etcd-3.6").contains("etcd-3.6"));
}

#[test]
fn pasted_advice_has_the_replicas_of_a_new_site_and_no_relative_link() {
    let markdown = call("sites 1+1 --system cassandra --markdown").out;
    assert!(markdown.contains("on 3 sites and set the replication factors to 1+1+1."), "{markdown}");
    assert!(markdown.ends_with("\n`netsplit sites 1+1,cassandra`\n"), "{markdown}");
}

#[test]
fn an_option_that_replaces_a_set_value_says_so() {
    for (line, says) in [
        ("ask --set nodes=4 --sites 2,1", "--sites replaces --set nodes=4"),
        ("ask --set delay=5ms --regions 2", "--regions replaces --set delay=5ms"),
        ("sweep raft/playground --seeds 0..1 --set nodes=4 --nodes 3", "--nodes replaces --set nodes=4"),
    ] {
        let called = call(&format!("{line} --until 2s"));
        assert!(called.err.contains(says), "{line}: {called:?}");
    }
    assert!(!call("ask --set nodes=4 --regions 2 --until 2s").err.contains("replaces"));
}

const RELAYED: &str = "relay their heartbeats";

#[test]
fn a_table_and_its_link_say_that_reads_across_a_partial_cut_are_not_known() {
    let table: Value = serde_json::from_str(&call("sites 1+1+1,cassandra --json").out).unwrap();
    let row = table["rows"].as_array().unwrap().iter().find(|row| row["failure"] == "link_cut").unwrap();
    assert_eq!([&row["reads"]["served"], &row["reads"]["not_known"]], [&json!(["C"]), &json!(["A", "B"])]);
    assert!(table["notes"].to_string().contains(RELAYED));
    assert!(netsplit(&["run", row["reads"]["link"].as_str().unwrap()]).err.contains(RELAYED));
}

#[test]
fn only_a_cut_that_cassandras_gossip_would_get_around_gets_a_warning() {
    for (preset, cuts, warnings) in [
        ("cassandra-5", &["n1|n2"][..], 1),
        ("cassandra-5", &["n1|n2", "n1|n3"], 0),
        ("cassandra-5", &["c1|n2"], 0),
        ("dynamo", &["n1|n2"], 0),
    ] {
        let wall = |(id, cut)| json!({ "at": "1s", "do": { "wall": { "id": id, "cuts": [cut] } } });
        let scenario = json!({
            "protocol": "quorum-replication", "params": { "preset": preset }, "nodes": 3, "until": "2s",
            "clients": [{}], "script": Vec::from_iter((1_u32..).zip(cuts).map(wall)),
        });
        let file = file_with("partial-cut.json", &scenario.to_string());
        for command in ["run", "ask"] {
            let called = netsplit(&[command, &file]);
            assert_eq!(called.err.matches(RELAYED).count(), warnings, "{preset} {cuts:?}: {called:?}");
        }
    }
}
