//! Chord's path length, and the least times in which a file can be distributed.

use netsplit_seeds::scaled;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use serde_json::json;

use super::{finished, number, start, violated};
use crate::theory::formulas::{Row, check};

/// The mean number of hops from the server that looks up a random key to the key's predecessor.
fn mean_hops(code: &str, servers: u16, seed: u64) -> f64 {
    let run = finished(code, seed, json!({ "nodes": servers, "until": "3s" }));
    assert!(violated(&*run).is_empty(), "{servers} servers, seed {seed}");
    let total = |name: &str| (1..=servers).map(|server| number(&*run, server, name)).sum::<f64>();
    total("total_hops") / total("lookups")
}

/// A server completes about five lookups. The bias is there because the formula is asymptotic, and all
/// seeds have the same identifiers.
fn hops_by_fingers(what: &'static str, servers: u16, seed: u64) -> Row {
    let n = f64::from(servers);
    Row::new(what, "½ log₂ n", n.log2() / 2.0, mean_hops("chord@2", servers, seed))
        .deviation(0.5 / n.sqrt())
        .bias(0.2)
}

fn chord(seed: u64) -> Vec<Row> {
    let walk = mean_hops("chord@2 FINGERS=false", 16, seed);
    vec![
        hops_by_fingers("Chord: hops among 16 servers", 16, seed),
        hops_by_fingers("Chord: hops among 64 servers", 64, seed),
        // Long walks are more likely to be unfinished at the end.
        Row::new("Chord: hops among 16 servers without fingers", "(n − 1)/2", 7.5, walk)
            .deviation(0.6)
            .bias(0.3),
    ]
}

#[test]
fn a_lookup_in_chord_takes_half_the_logarithm_of_the_size_of_the_ring() {
    check(scaled(20), &[chord]);
}

/// The number of peers, and in bytes a second the origin's upload, a peer's upload and a peer's download.
type Swarm = (u16, u32, u32, u32);

/// Between them, these make each term of both formulas the limit.
const SWARMS: [Swarm; 4] = [
    (8, 200_000, 100_000, 1_000_000),
    (5, 200_000, 25_000, 1_000_000),
    (4, 50_000, 200_000, 1_000_000),
    (4, 300_000, 100_000, 50_000),
];

const CHUNK_BYTES: u32 = 4_000;

/// Checks that no run is complete after the least time, and that each is after `slack` times as long.
fn check_distribution(is_peer_to_peer: bool, chunks: u32, slack: f64) {
    let code = format!("file-distribution@2 PEER_TO_PEER={is_peer_to_peer} CHUNKS={chunks}");
    for (peers, origin, up, down) in SWARMS {
        let [n, u_s, u, d] = [u32::from(peers), origin, up, down].map(f64::from);
        let upload = if is_peer_to_peer { (1.0 / u_s).max(n / (u_s + n * u)) } else { n / u_s };
        let least = f64::from(chunks * CHUNK_BYTES) * upload.max(1.0 / d);
        let access = json!([{ "up": up, "down": down }, { "node": "n1", "up": origin }]);
        for seed in 1..=scaled(10) {
            let mut run = start(&code, seed, json!({ "nodes": peers + 1, "access": access, "until": "60s" }));
            for (factor, is_expected) in [(1.0, false), (slack, true)] {
                run.seek(SimTime::from_millis((1000.0 * factor * least) as u64)).expect("it runs");
                let is_complete = all_have(&*run, peers, chunks);
                assert_eq!(is_complete, is_expected, "{peers} peers, seed {seed}: {factor} × {least} s");
            }
            assert!(violated(&*run).is_empty(), "{peers} peers, seed {seed}");
        }
    }
}

fn all_have(run: &dyn Run, peers: u16, chunks: u32) -> bool {
    (2..=peers + 1).all(|peer| number(run, peer, "chunks") >= f64::from(chunks))
}

/// F · max(n/u_s, 1/d).
#[test]
fn a_server_alone_comes_near_its_least_time_and_never_below() {
    check_distribution(false, 50, 1.15);
}

/// F · max(1/u_s, 1/d, n/(u_s + Σu)). The formula is for a fluid, so the file has many chunks.
#[test]
fn peers_come_near_their_least_time_and_never_below() {
    check_distribution(true, 200, 1.25);
}
