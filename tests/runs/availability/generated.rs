//! Seeded documents: Raft, the register, the quorum store and a map, with workloads or a load, retries and faults.

use netsplit_sim::id::NodeId;
use netsplit_sim::random::{Draw, Purpose, Stream};
use serde_json::{Value, json};

pub(crate) struct Dice(Draw);

impl Dice {
    pub(crate) fn new(seed: u64, index: u64) -> Self {
        Self(Draw::keyed(seed, Stream::Node(NodeId::client(0)), Purpose::Route, index))
    }

    pub(crate) fn below(&mut self, count: usize) -> usize {
        self.0.below(count as u64) as usize
    }

    pub(crate) fn pick<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len())].clone()
    }

    pub(crate) fn millis(&mut self, least: u64, most: u64) -> String {
        format!("{}ms", least + self.0.below(most - least))
    }
}

/// A run of eight seconds without a fault.
pub(crate) fn healthy(seed: u64) -> Value {
    let dice = &mut Dice::new(seed, 0);
    let mut document = match seed % 4 {
        0 => store("raft", &json!({ "client_timeout": dice.pick(&["1s", "3s"]) }), dice),
        1 => store("register", &json!({ "design": dice.pick(&["cp", "ap", "ca"]) }), dice),
        2 => {
            store("quorum-replication", &json!({ "r": dice.pick(&[1, 2]), "w": dice.pick(&[1, 2, 3]) }), dice)
        }
        _ => map(dice),
    };
    let retries = json!({ "client": "c1", "retries": dice.pick(&[0, 1, 5]), "backoff": dice.millis(5, 200), "jitter": 0 });
    document["script"] = json!([{ "at": 0, "do": { "set": { "retries": retries } } }]);
    (document["seed"], document["until"]) = (json!(seed.to_string()), json!("8s"));
    document
}

/// The same with one to three faults, and sometimes with lost messages.
pub(crate) fn faulty(seed: u64) -> Value {
    let (mut document, dice) = (healthy(seed), &mut Dice::new(seed, 1));
    document["faults"] = (0..dice.pick(&[1, 2, 3])).map(|_| fault(dice)).collect();
    document["network"] = json!({ "link": { "loss": dice.pick(&[0, 0, 0, 30_000]) } });
    document
}

pub(crate) fn fault(dice: &mut Dice) -> Value {
    let server = dice.pick(&["n1", "n2", "n3"]);
    let (action, target) = dice.pick(&[("crash", server), ("pause", server), ("cut", server), ("cut", "c1")]);
    let mut fault = json!({ "do": action, "target": target, "at": dice.millis(100, 7_500) });
    if dice.pick(&[true, true, true, false]) {
        fault["for"] = dice.millis(50, 3_000).into();
    }
    fault
}

fn store(protocol: &str, params: &Value, dice: &mut Dice) -> Value {
    // The primary of the design `ca` collapses under more.
    let rates: &[u32] = if params["design"] == "ca" { &[3] } else { &[3, 15, 60] };
    let (mut clients, mut load) = (Vec::new(), Vec::new());
    for number in 1..=dice.pick(&[1, 2, 3]) {
        let mut client = json!({ "home": format!("n{number}"), "roaming": dice.pick(&[false, false, true]) });
        let (reads, count) = (dice.pick(&[0, 500_000, 900_000]), dice.pick(&[6, 1_000, 1_000]));
        match dice.pick(&[Some(("closed", "think", 10)), Some(("open", "gap", 250)), None]) {
            Some((kind, pace, least)) => {
                let time = json!({ "constant": dice.millis(least, 900) });
                client["workload"] =
                    json!({ kind: { "start": 0, pace: time, "keys": 2, "reads": reads, "count": count } });
            }
            None => {
                load.push(
                    json!({ "client": format!("c{number}"), "rate": dice.pick(rates), "reads": reads }),
                );
            }
        }
        clients.push(client);
    }
    json!({ "protocol": protocol, "nodes": dice.pick(&[3, 5]), "params": params, "clients": clients, "load": load })
}

fn map(dice: &mut Dice) -> Value {
    let parts = json!([
        { "kind": "users", "name": "users", "calls": ["gateway"] },
        { "kind": "gateway", "name": "gateway", "calls": ["search", "orders"] },
        { "kind": "service", "name": "search", "instances": dice.pick(&[1, 2]), "workers": 20 },
        { "kind": "service", "name": "orders", "calls": ["db"], "workers": 20 },
        { "kind": "database", "name": "db" },
    ]);
    let load = json!([{ "client": "c1", "rate": dice.pick(&[5, 30, 80]), "reads": 700_000 }]);
    json!({ "protocol": "services", "map": { "parts": parts }, "load": load })
}
