//! Generated runs are judged by the summary, by expectations and by a sweep, and all must agree.

use netsplit_checkers::search::Budget;
use netsplit_explore::sweep::{Plan, Row};
use netsplit_scenarios::document::expectation::{Answer, Claim, Expectation};
use netsplit_scenarios::expect::{Tally, missing_now};
use netsplit_scenarios::registry::judge;
use netsplit_seeds::{at_least, scaled};
use netsplit_view::summary::{Status, Summary};
use rayon::prelude::{IntoParallelIterator, ParallelIterator};
use serde_json::{Value, json};

use super::availability::finished;
use super::availability::generated::{Dice, fault};

/// A store in which n2 has a skewed clock, is cut off from the other servers, and may crash for good. Clients send their
/// requests to any server.
fn document(seed: u64) -> Value {
    let dice = &mut Dice::new(seed, 0);
    let (protocol, params) = dice.pick(&[
        ("raft", json!({})),
        ("register", json!({ "design": "cp" })),
        ("register", json!({ "design": "ap" })),
        ("register", json!({ "design": "ap", "reconcile": "siblings" })),
        ("register", json!({ "design": "ca", "failover": true })),
        ("quorum-replication", json!({ "r": 2, "w": 2 })),
        ("quorum-replication", json!({ "r": 1, "w": 2, "reconciliation": "last_writer_wins" })),
    ]);
    let request = |number: u64| {
        let op =
            dice.pick(&[json!({ "write": { "key": 0, "value": number } }), json!({ "read": { "key": 0 } })]);
        let request =
            json!({ "client": dice.pick(&["c1", "c2"]), "via": dice.pick(&["n1", "n2", "n3"]), "op": op });
        json!({ "at": dice.millis(800 * number, 800 * number + 700), "do": { "request": request } })
    };
    let mut script = Vec::from_iter((1..8).map(request));
    // A client whose request times out goes on as another process of the same session.
    let cuts = dice.pick(&["n2|n1,n3", "n2,c2|n1,n3,c1"]);
    script.insert(0, json!({ "at": "500ms", "do": { "wall": { "id": 1, "cuts": [cuts] } } }));
    script.extend(dice.pick(&[None, None, Some(json!({ "at": "6500ms", "do": { "crash": "n2" } }))]));
    script.push(json!({ "at": "6600ms", "do": { "remove_wall": 1 } }));
    json!({
        "protocol": protocol, "params": params, "nodes": 3, "seed": seed.to_string(), "until": "8s",
        "clients": [{ "home": "n1" }, { "home": "n2" }], "script": script,
        "clocks": [{ "node": "n2", "offset": dice.millis(0, 3_000) }],
        "faults": Vec::from_iter((0..dice.below(3)).map(|_| fault(dice))),
    })
}

/// What each judge says about a run.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Findings {
    is_inconsistent: bool,
    has_lost_write: bool,
}

/// Returns them, and whether a loss is undecided.
fn agreed_findings(document: &Value) -> (Findings, bool) {
    let (record, run) = finished(document);
    let claim = Claim(judge::shown_claim(&record.scenario).unwrap().name());
    let findings = Summary::of(&*run, &record).correctness.findings;
    let has = |name: &str, status| findings.iter().any(|it| it.name == name && it.status == status);
    let shown = Findings {
        is_inconsistent: has(claim.0, Status::Failed),
        has_lost_write: has("lost-writes", Status::Failed),
    };

    let is_met =
        |expectation| missing_now(&*run, &record.scenario, &expectation, &Tally::default()).is_none();
    let expected = Findings {
        is_inconsistent: is_met(Expectation::Verdict { claim, is: Answer::Violation, at: None }),
        has_lost_write: is_met(Expectation::Lost { at_least: 1 }),
    };
    assert_eq!(expected, shown, "the expectations of {document}");

    let plan = Plan::new(&record, &[claim], Budget::USUAL).unwrap();
    let verdict = Row::measured(&plan, record.scenario.seed, &[]).unwrap().1.verdict;
    let swept = Findings {
        is_inconsistent: verdict.claims == [Answer::Violation],
        has_lost_write: verdict.has_lost_write,
    };
    let is_open = has("lost-writes", Status::NotChecked);
    assert_eq!((swept, verdict.may_have_lost_write), (shown, is_open), "the sweep of {document}");
    (shown, is_open)
}

#[test]
fn the_summary_the_expectations_and_a_sweep_agree() {
    let seeds = (0..scaled(2_000).max(at_least(600))).into_par_iter();
    let all: Vec<_> = seeds.map(|seed| agreed_findings(&document(seed))).collect();
    let count = |counts: fn(&(Findings, bool)) -> bool| all.iter().filter(|it| counts(it)).count();
    let [inconsistent, lost, open] = [
        count(|(it, _)| it.is_inconsistent),
        count(|(it, _)| it.has_lost_write),
        count(|(_, is_open)| *is_open),
    ];
    println!("of {} runs, {inconsistent} are inconsistent, {lost} lose a write, and {open} may", all.len());
    assert!(inconsistent > all.len() / 10 && lost > all.len() / 50 && open > 0);
}

/// Without sessions, c2 could be c1 after its timeout, and so have seen the value that its own write replaces.
#[test]
fn all_know_which_client_goes_on_after_a_timeout() {
    let request = |at, client, via, op| json!({ "at": at, "do": { "request": { "client": client, "via": via, "op": op } } });
    let (read, write) =
        (json!({ "read": { "key": 0 } }), |value| json!({ "write": { "key": 0, "value": value } }));
    let (findings, _) = agreed_findings(&json!({
        "protocol": "register", "params": { "design": "ap", "reconcile": "siblings" }, "nodes": 2, "until": "4s",
        "clients": [{ "home": "n1" }, { "home": "n2" }],
        "script": [
            { "at": "100ms", "do": { "wall": { "id": 1, "cuts": ["n1,c1|n2,c2"] } } },
            request("200ms", "c1", "n1", write(1)), request("500ms", "c1", "n2", read.clone()),
            request("2s", "c2", "n2", write(2)), request("2500ms", "c2", "n2", read),
        ],
    }));
    assert!(findings.is_inconsistent);
}
