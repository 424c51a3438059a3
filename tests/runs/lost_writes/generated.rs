//! Seeded runs of every store, with failovers, lost disks, walls and wrong clocks.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::sequence;
use serde_json::{Value, json};

use crate::runs::availability::generated::Dice;

/// The protocols with their parameters. The script `leader-follower` comes after them.
fn stores() -> Vec<(&'static str, Value)> {
    const QUORUMS: &str = "quorum-replication";
    const TIMESTAMPS: &str = "last_writer_wins";
    vec![
        ("register", json!({ "design": "cp" })),
        ("register", json!({ "design": "ap" })),
        ("register", json!({ "design": "ap", "reconcile": "siblings" })),
        ("register", json!({ "design": "ca" })),
        (QUORUMS, json!({ "r": 1, "w": 1, "anti_entropy": true })),
        (QUORUMS, json!({ "w": 2, "reconciliation": TIMESTAMPS })),
        (
            QUORUMS,
            json!({ "w": 1, "reconciliation": TIMESTAMPS, "sync_writes": false, "anti_entropy": true }),
        ),
        (QUORUMS, json!({ "n": 2, "r": 1, "w": 1, "quorum": "sloppy", "reconciliation": TIMESTAMPS })),
        (QUORUMS, json!({ "preset": "cassandra", "write_level": "ONE", "gc_grace": "300ms" })),
        ("gossip", json!({})),
        ("raft", json!({})),
        ("raft", json!({ "snapshot_threshold": 3 })),
        ("multi-paxos", json!({})),
        ("pbft", json!({ "checkpoint_interval": 4 })),
    ]
}

/// The name of a run's store, and the run. Each write has a value of its own.
pub(super) fn run(seed: u64) -> (String, RunRecord) {
    run_with_values(seed, i64::MAX)
}

/// The same run, in which the writes take turns among this many values.
pub(super) fn run_with_values(seed: u64, values: i64) -> (String, RunRecord) {
    let (stores, dice) = (stores(), &mut Dice::new(seed, 0));
    let Some((protocol, params)) = stores.get(seed as usize % (stores.len() + 1)) else {
        return ("leader-follower".to_owned(), sequence::play(&failovers(dice, values)).unwrap().record);
    };
    let servers = if *protocol == "pbft" { 4 } else { 3 };
    let mut script = requests(dice, params["preset"] == "cassandra", values);
    (0..dice.pick(&[1, 2, 3, 4])).for_each(|wall| script.extend(fault(dice, servers, wall)));
    script.sort_by_key(|(at, _)| *at);
    let script =
        Vec::from_iter(script.into_iter().map(|(at, what)| json!({ "at": format!("{at}ms"), "do": what })));
    let document = json!({
        "protocol": protocol, "params": params, "nodes": servers, "seed": seed.to_string(), "until": "4s",
        "clients": [{ "home": "n1" }, { "home": "n2" }, { "home": "n3" }], "script": script,
    });
    let record =
        RunRecord::from_json(&document.to_string()).unwrap_or_else(|error| panic!("{error}: {document}"));
    (format!("{protocol} {params}"), record)
}

/// Some of them come so close to each other that they overlap.
fn requests(dice: &mut Dice, has_deletes: bool, values: i64) -> Vec<(usize, Value)> {
    let mut at = 400;
    let request = |value: i64| {
        let longest_pause = dice.pick(&[10, 100, 500]);
        at += dice.below(longest_pause);
        let key = dice.pick(&[0, 0, 0, 1]);
        let operation = match dice.below(8) {
            0 | 1 => json!({ "read": { "key": key } }),
            2 if has_deletes => json!({ "delete": { "key": key } }),
            _ => json!({ "write": { "key": key, "value": value } }),
        };
        (at, json!({ "request": { "client": dice.pick(&["c1", "c2", "c3"]), "op": operation } }))
    };
    (0..14).map(|number| 1 + number % values).map(request).filter(|(at, _)| *at < 3_500).collect()
}

fn fault(dice: &mut Dice, servers: usize, wall: u32) -> Vec<(usize, Value)> {
    let (from, lasts) = (300 + dice.below(1_800), 20 + dice.below(1_200));
    let number = 1 + dice.below(3);
    let server = format!("n{number}");
    let outage = |crash: &str, server: &str, start| {
        [(start, json!({ crash: server })), (from + lasts, json!({ "restart": server }))]
    };
    let others = (1..=servers).filter(|other| *other != number).map(|other| format!("n{other}"));
    let cuts = [format!("{server}|{}", Vec::from_iter(others).join(","))];
    let partition = [
        (from, json!({ "wall": { "id": wall, "cuts": cuts } })),
        (from + lasts + 10, json!({ "remove_wall": wall })),
    ];
    match dice.below(7) {
        0 => outage(dice.pick(&["crash", "crash_losing_unsynced"]), &server, from).into(),
        1 => outage("crash_losing_disk", &server, from).into(),
        2 => (1..=servers).flat_map(|id| outage("crash_losing_disk", &format!("n{id}"), from + id)).collect(),
        3 => {
            let offset = json!({ "node": server, "by": dice.pick(&["-2s", "-100ms", "300ms"]) });
            vec![(from / 4, json!({ "clock_offset": offset }))]
        }
        4 => {
            let crash = dice.pick(&["crash", "crash_losing_disk"]);
            [partition, outage(crash, &server, from + lasts - 10)].concat()
        }
        _ => partition.into(),
    }
}

/// A reader's taps, which may try anything at any time.
fn failovers(dice: &mut Dice, values: i64) -> String {
    let mut text = format!("leader-follower 3\nset sync={}\nthe reader plays\n", dice.pick(&[0, 0, 1]));
    let mut leader = 1;
    for value in (0..16).map(|number| number % values) {
        let other = 1 + (leader + dice.below(2)) % 3;
        text += &match dice.below(10) {
            0 => format!("S{leader} {}", dice.pick(&["crashes", "loses its disk"])),
            1 => format!("S{other} restarts"),
            2 => {
                leader = other;
                format!("S{leader} is promoted")
            }
            3 | 4 => format!("S{other} follows S{leader}"),
            5 => format!("S{leader} replicates"),
            _ => format!(
                "Alice writes {}=v{value} at S{leader}{}",
                dice.pick(&["x", "x", "y"]),
                dice.pick(&["", ", reaching nobody"])
            ),
        };
        text.push('\n');
    }
    text
}
