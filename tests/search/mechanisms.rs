//! An explanation says how its causes have led to the failure, and not only which they are.

use netsplit_scenarios::gallery;
use netsplit_scenarios::open::open;
use netsplit_scenarios::sequence::Draft;
use netsplit_scenarios::sequence::examples::EXAMPLES;
use netsplit_scenarios::subject::Subject;
use netsplit_view::explanation::Explanation;
use netsplit_view::summary::Summary;
use rayon::prelude::{IntoParallelIterator, IntoParallelRefIterator, ParallelIterator};
use serde_json::{Value, json};

use super::causes::explained;
use super::explanations::{assert_tells, checked, of_gallery};

/// Raft under a steady load, with a wall that comes up at 2 s.
fn partitioned(nodes: u16, params: &Value, cuts: &[&str]) -> Value {
    json!({
        "nodes": nodes, "until": "12s", "params": params, "clients": [{ "home": "n2" }],
        "load": [{ "client": "c1", "rate": 10, "start": "1s" }],
        "script": [{ "at": "2s", "do": { "wall": { "id": 1, "cuts": cuts } } }],
    })
}

fn request(at: &str, client: &str, op: &Value) -> Value {
    json!({ "at": at, "do": { "request": { "client": client, "op": op } } })
}

#[test]
fn a_server_that_cannot_hear_deposes_each_leader() {
    (1..=6).into_par_iter().for_each(|seed| {
        let mut document = partitioned(3, &json!({ "first_leader": "n1" }), &["n1,n2>n3"]);
        document["seed"] = json!(seed.to_string());
        let parts = ["The wall stops", "n3 can send, but not receive", "n3 hears no leader", "step"];
        assert_tells(&explained(&document), &parts);
    });
}

#[test]
fn a_leader_is_deposed_through_a_server_that_hears_both() {
    let explanation = of_gallery("raft/partial-partition");
    assert_tells(&explanation, &["n5 hears no leader", "n2, learns of it through n3, and steps down"]);
    assert_eq!(explanation.sentences.iter().filter(|it| it.text.contains("from n2 to n5")).count(), 1);
}

#[test]
fn an_election_that_fails_has_who_refuses_whom_and_why() {
    let params = json!({ "first_leader": "n3", "pre_vote": true, "check_quorum": true });
    let mut bridge = partitioned(5, &params, &["n2|n3|n4|n5", "n1|n3"]);
    let earlier = json!({ "at": "1.5s", "do": { "wall": { "id": 1, "cuts": ["n1|n3"] } } });
    bridge["script"].as_array_mut().unwrap().insert(0, earlier);
    assert_tells(&explained(&bridge), &["not vote for n1, whose log is less up-to-date", "the same reason"]);

    let one_link = partitioned(3, &json!({ "preset": "etcd-3.6", "first_leader": "n1" }), &["n1|n2"]);
    assert_tells(
        &explained(&one_link),
        &["n3 believes that there still is a leader and would not vote for n2"],
    );
}

#[test]
fn a_lost_majority_is_told_apart_from_a_lost_server() {
    let after_crashes_of = |servers: &[&str]| {
        let workload = json!({ "closed": { "start": "500ms", "think": { "constant": "400ms" }, "keys": 1, "reads": 0, "count": 99 } });
        let region = |name, members, trips| json!({ "name": name, "members": members, "round_trips": trips });
        let east = region("East", json!(["n1", "c1"]), json!(["2ms"]));
        let west = region("West", json!(["n2", "n3", "c2"]), json!(["20ms", "2ms"]));
        let crashes = servers.iter().map(|server| json!({ "at": "2s", "do": { "crash": server } }));
        let regions = json!({ "at": 0, "do": { "set": { "regions": [east, west] } } });
        explained(&json!({
            "nodes": 3, "until": "12s", "script": Vec::from_iter([regions].into_iter().chain(crashes)),
            "params": { "preset": "etcd-3.6", "first_leader": "n1", "client_routing": "local_round_robin", "client_timeout": "2s" },
            "clients": [{ "home": "n1", "workload": workload }, { "home": "n3", "workload": workload }],
        }))
    };
    assert_tells(&after_crashes_of(&["n1"]), &["n2 and n3 are enough to go on", "c2 is still served"]);
    assert_tells(&after_crashes_of(&["n1", "n2"]), &["Only n3 is left, which is too few"]);
}

#[test]
fn liars_tombstones_clocks_and_timeouts_are_named() {
    let cases: [(&str, &[&str]); 6] = [
        ("pbft/lying-primary-of-three", &["n1 lies", "x = A (c1)” to n3", "x = B (c2)” to n2"]),
        ("script/byzantine-generals-three", &["n3 is a traitor", "n3 sends “retreat"]),
        ("script/double-spend", &["Eve publishes its longer chain"]),
        (
            "quorum-replication/deleted-value-returns",
            &["c1 deletes x", "the tombstone is gone", "which was deleted"],
        ),
        ("script/truetime-no-wait", &["n2's clock runs 0.8 % fast", "n3's clock runs 0.8 % slow"]),
        ("script/three-phase-commit-wall", &["The timer “take over” runs out at n3"]),
    ];
    cases.into_par_iter().for_each(|(path, parts)| assert_tells(&of_gallery(path), parts));
}

#[test]
fn a_value_that_has_waited_at_a_paused_server_comes_too_late() {
    let explanation = explained(&json!({
        "protocol": "quorum-replication", "nodes": 3, "until": "4s", "params": { "r": 1, "w": 1 },
        "clients": [{ "home": "n1" }, { "home": "n3" }], "flaws": ["ack-before-durable"],
        "script": [
            { "at": "100ms", "do": { "pause": "n3" } },
            request("200ms", "c1", &json!({ "write": { "key": 0, "value": 1 } })),
            request("900ms", "c2", &json!({ "read": { "key": 0 } })),
            { "at": "1s", "do": { "resume": "n3" } },
        ],
    }));
    assert_tells(
        &explanation,
        &["n3 is paused. n3 resumes 0.90 s later.", "A reaches n3, but is not on its disk in time"],
    );
    assert!(!explanation.story.description().contains("flaw"));
}

#[test]
fn a_write_that_waits_for_the_coordinators_disk_has_no_result() {
    let explanation = explained(&json!({
        "protocol": "quorum-replication", "nodes": 3, "until": "5s", "params": { "r": 2, "w": 2 },
        "clients": [{ "home": "n1" }],
        "script": [
            { "at": "1s", "do": { "disk": { "node": "n1", "delay": { "constant": "2s" } } } },
            request("2s", "c1", &json!({ "write": { "key": 0, "value": 1 } })),
        ],
    }));
    assert_eq!(explanation.title, "Why c1 got no result");
    assert_tells(
        &explanation,
        &["n1 waits for its disk", "n1 has enough acknowledgements", "outcome is unknown"],
    );
}

#[test]
fn a_server_that_is_drawn_alive_is_not_said_to_be_down() {
    assert_tells(
        &of_gallery("script/broadcast-sequencer-crash"),
        &["Dave goes down before “submit B1” from Bob"],
    );
}

#[test]
fn a_request_waits_at_a_paused_server_even_if_that_resumes_later() {
    let explanation = explained(&json!({
        "protocol": "register", "nodes": 3, "until": "6s", "clients": [{ "home": "n1" }],
        "script": [
            { "at": "1s", "do": { "pause": "n1" } },
            request("2s", "c1", &json!({ "read": { "key": 0 } })),
            { "at": "5s", "do": { "resume": "n1" } },
        ],
    }));
    assert_tells(&explanation, &["from c1 waits at the paused n1"]);
}

/// The second round begins after one reply, and the other reply arrives before that round ends.
#[test]
fn an_answer_that_comes_after_its_round_is_not_counted() {
    for read in of_requests("rounds", "cp 3\nAlice writes tea at S1\nAlice reads at S1") {
        assert_tells(&read, &["2 of 3 servers"]);
    }
}

/// Nothing but the protocol's clue leads from the second vote to the first.
#[test]
fn a_second_vote_is_drawn_with_the_first() {
    let example = EXAMPLES.iter().find(|it| it.name == "forgotten-vote").unwrap();
    let record = Draft::new(&example.text()).unwrap().played().record.clone();
    let mut run = open(&record).unwrap();
    run.seek(run.until()).unwrap();
    let property = run.about().properties.iter().find(|it| it.title == "One vote per term").unwrap();
    let explanation = checked("votes", &*run, &record.scenario, &Subject::Property(property.name.to_owned()));
    assert_tells(&explanation, &["S2 votes for S1 in term 1.", "S2 voted for both S1 and S3"]);
}

#[test]
fn a_cluster_that_is_merely_too_slow_names_its_limit() {
    let explanation = explained(&json!({
        "nodes": 3, "until": "4s", "params": { "first_leader": "n1", "max_entries_per_append": 1 },
        "clients": [{}], "load": [{ "client": "c1", "rate": 100, "reads": 0 }],
    }));
    assert_eq!(explanation.causes, Some(Vec::new()));
    assert_tells(&explanation, &["sends a follower only 1 in each round trip", "max_entries_per_append"]);
}

#[test]
fn the_verdict_of_a_service_map_names_the_part_that_fails() {
    let record = gallery::find("services/shared-database").unwrap().record().unwrap();
    let mut run = open(&record).unwrap();
    run.seek(run.until()).unwrap();
    let summary = Summary::of(&*run, &record);
    let mut lines = summary.answers().flat_map(|answer| &answer.verdict.explanation);
    assert!(lines.any(|line| line.starts_with("Requests fail at db: ")), "{summary:?}");
}

/// The explanation of each request of a sequence.
fn of_requests(name: &str, text: &str) -> Vec<Explanation> {
    let record = Draft::new(text).unwrap().played().record.clone();
    let mut run = open(&record).unwrap();
    run.seek(run.until()).unwrap();
    let subjects = run.history().iter().map(|row| Subject::Request(row.invoked.step));
    let all = (1..).zip(subjects);
    all.map(|(number, it)| checked(&format!("sequence {name} {number}"), &*run, &record.scenario, &it))
        .collect()
}

#[test]
fn every_request_of_every_example_is_explained() {
    let all: Vec<_> = EXAMPLES.par_iter().flat_map(|it| of_requests(it.name, &it.text())).collect();
    let unchecked = all.iter().flat_map(|it| &it.remarks).find(|it| it.contains("not checked"));
    assert!(all.len() > 40 && unchecked.is_none(), "of {}: {unchecked:?}", all.len());
}

#[test]
fn a_withheld_message_is_a_cause_in_a_sequence() {
    let all = of_requests("withheld", "ap 2\nAlice writes tea at S1, reaching nobody\nBob reads at S2");
    let read = all.last().unwrap();
    assert_tells(read, &["tea from S1 does not reach S2"]);
    assert_eq!(read.causes.as_ref().map(Vec::len), Some(1));
    let what_if = &read.what_if.as_ref().unwrap().text;
    assert_eq!(what_if, "Without the loss of the message from S1 to S2, Bob reads tea.");
}

#[test]
fn a_refused_request_of_a_sequence_has_its_wall() {
    let all = of_requests("refused", "cp 3\ncut S1, S2 | S3, Bob\nBob reads at S3\nwait 2s");
    assert_eq!(all[0].title, "Why Bob was refused");
    assert_tells(&all[0], &["The wall stops", "S3 can reach no other server"]);
}
