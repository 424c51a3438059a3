//! Fault rules: whom they strike, how they mix with other interventions, and what documents are refused.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::open::open;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::intervention::{Intervention, Scheduled};
use netsplit_sim::random::{Draw, Purpose, Stream};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use serde_json::{Value, json};

fn with_rules(rules: &Value) -> RunRecord {
    let load = json!([{ "client": "c1", "rate": 20 }]);
    let document = json!({ "nodes": 5, "until": "8s", "clients": [{}], "load": load, "faults": rules });
    RunRecord::from_json(&document.to_string()).unwrap_or_else(|error| panic!("{error}"))
}

fn leaders(run: &dyn Run) -> Vec<NodeId> {
    let leads = |id: &NodeId| run.about().roles[usize::from(run.node(*id).role)].name == "leader";
    run.topology().servers().filter(leads).collect()
}

#[test]
fn each_strike_hits_whoever_leads_then_and_ends_on_the_same_server() {
    let mut record =
        with_rules(&json!([{ "do": "crash", "target": "leader", "at": "2s", "for": "1s", "every": "2s" }]));
    for seed in 0..10 {
        record.set_seed(seed);
        let mut run = open(&record).unwrap();
        let mut expected = Vec::new();
        for second in [2, 4, 6] {
            run.seek(SimTime(second * 1_000_000_000 - 1)).unwrap();
            let [leader] = leaders(&*run)[..] else { panic!("seed {seed} has not one leader") };
            expected.extend([Some(leader); 2]);
        }
        run.seek(run.until()).unwrap();
        assert_eq!(Vec::from_iter(run.fault_schedule().iter().map(|entry| entry.what.target())), expected);
        assert_eq!(run.own_script(), []);
    }
}

#[test]
fn a_run_that_was_steered_and_edited_between_strikes_equals_the_replay_of_its_record() {
    let rules = json!([
        { "do": "pause", "target": "leader", "at": "1s", "for": "500ms", "every": "1s" },
        { "do": "cut", "target": "leader", "at": "1.5s", "for": "1s", "every": "2.5s" },
    ]);
    for seed in 0..40 {
        let mut record = with_rules(&rules);
        let mut run = open(&record).unwrap();
        let mut draw = Draw::keyed(seed, Stream::Profile, Purpose::Fault, 0);
        for _ in 0..8 {
            // These times often coincide with a strike or with its end.
            let [cursor, at] = [(); 2].map(|()| SimTime::from_millis(500 * draw.below(16)));
            let server = NodeId::server(draw.below(5) as u16);
            let what =
                if draw.chance(500_000) { Intervention::Pause(server) } else { Intervention::Resume(server) };
            run.seek(cursor).unwrap();
            if draw.chance(300_000) {
                run.seek_step(Step(run.step().0.saturating_sub(1))).unwrap();
            }
            if draw.chance(500_000) {
                run.intervene(what).unwrap();
            } else {
                let mut own = run.own_script();
                own.push(Scheduled { at, rank: 0, what });
                run.edit(own).unwrap();
            }
        }
        run.seek(run.until()).unwrap();
        record.follow(&run.own_script(), None);
        let mut replay = open(&RunRecord::from_json(&record.to_json()).unwrap()).unwrap();
        replay.seek(replay.until()).unwrap();
        assert_eq!(run.fault_schedule(), replay.fault_schedule(), "seed {seed}");
        assert_eq!((run.digest(), run.telemetry()), (replay.digest(), replay.telemetry()), "seed {seed}");
    }
}

#[test]
fn impossible_rules_and_loads_are_refused_with_place_and_remedy() {
    let rule = |fields: Value| {
        let mut rule = json!({ "do": "crash", "target": "n1", "at": "1s" });
        fields.as_object().unwrap().iter().for_each(|(name, value)| rule[name] = value.clone());
        json!({ "faults": [rule] })
    };
    let load = |users: Value| json!({ "clients": [{}], "load": [users] });
    for (document, expected) in [
        (rule(json!({ "at": 0 })), "`at` must be after 0"),
        (rule(json!({ "every": 0 })), "must be longer than 0"),
        (rule(json!({ "every": 1 })), "raise `every`"),
        (rule(json!({ "for": "2s", "every": "2s" })), "`for` must be shorter than `every`"),
        (rule(json!({ "do": "burn" })), "faults[0].do must be one of crash, pause, cut"),
        (rule(json!({ "target": "n9" })), "n9 is not in this run"),
        (rule(json!({ "target": "Frankfurt" })), "there is no region “Frankfurt”"),
        (rule(json!({ "target": "leader-region" })), "this run has no regions"),
        (load(json!({ "client": "c2", "rate": 1 })), "c2 is not in this run"),
        (load(json!({ "client": "n1", "rate": 1 })), "a client is required"),
        (load(json!({ "client": "c1", "rate": -1 })), "load[0].rate must be a number of requests a second"),
        (load(json!({ "client": "c1", "rate": 1, "ramp": { "to": 5 } })), "load[0].ramp.for"),
    ] {
        let refusal = RunRecord::from_json(&document.to_string()).expect_err(expected).to_string();
        assert!(refusal.contains(expected), "{refusal}");
    }
}
