//! An explanation names the faults that its failure needs, and no other. These tests make replays of their own.

use netsplit_checkers::search::Budget;
use netsplit_scenarios::assessment::{ClientHistory, Writes, missed_write};
use netsplit_scenarios::causes::Origin;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::gallery;
use netsplit_scenarios::open::open;
use netsplit_scenarios::subject::Subject;
use netsplit_seeds::{at_least, scaled};
use netsplit_sim::history::OpRow;
use netsplit_sim::id::{Link, NodeId, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::diagram::story::{Change, Ending};
use netsplit_view::explanation::{Explanation, usual_subject};
use netsplit_view::summary::Summary;
use rayon::prelude::{IntoParallelIterator, ParallelIterator};
use serde_json::{Value, json};

use super::explanations::checked;
use crate::runs::availability::finished;
use crate::runs::availability::generated::Dice;

/// A fault of a generated run, which has at most one of each sort.
#[derive(Clone)]
struct Fault {
    /// A sentence that names it has one of these, and no other sentence does.
    words: &'static [&'static str],
    /// The list of the document that it is in, and its items there.
    list: &'static str,
    items: Vec<Value>,
}

fn faults(dice: &mut Dice, document: &Value) -> Vec<Fault> {
    let server = |dice: &mut Dice| dice.pick(&["n1", "n2", "n3"]);
    let passing = |words, dice: &mut Dice, start: Value, end: Value| {
        let from = 500 + dice.below(5_000);
        let items = [(from, start), (from + 300 + dice.below(4_000), end)];
        let items = items.map(|(at, what)| json!({ "at": format!("{at}ms"), "do": what }));
        Fault { words, list: "script", items: items.to_vec() }
    };
    let cuts = dice.pick(&["n1,c1|n2,n3,c2", "n2,c2|n1,n3,c1", "n1|n2,n3", "n3|n1,n2", "n1|n2"]);
    let (crashed, slow) = (server(dice), server(dice));
    let crash = dice.pick(&["crash", "crash_losing_disk"]);
    let pause = json!({ "do": "pause", "target": server(dice), "at": dice.millis(500, 5_000), "for": dice.millis(300, 3_000) });
    let clock = json!({ "node": server(dice), "offset": dice.pick(&["-3s", "2s"]) });
    let disk = |delay: Value| json!({ "disk": { "node": slow, "delay": delay } });
    let mut all = vec![
        passing(&["wall"], dice, json!({ "wall": { "id": 1, "cuts": [cuts] } }), json!({ "remove_wall": 1 })),
        passing(&["crashes", " down"], dice, json!({ crash: crashed }), json!({ "restart": crashed })),
        passing(&["to sync"], dice, disk(json!({ "constant": "2s" })), disk(Value::Null)),
        Fault { words: &["paused"], list: "faults", items: vec![pause] },
        Fault { words: &["'s clock"], list: "clocks", items: vec![clock] },
    ];
    let flaws = open(&RunRecord::from_json(&document.to_string()).unwrap()).unwrap().about().flaws;
    if !flaws.is_empty() {
        let name = flaws[dice.below(flaws.len())].name;
        all.remove(dice.below(all.len()));
        all.push(Fault { words: &["flaw"], list: "flaws", items: vec![json!(name)] });
    }
    for _ in 0..dice.below(4) {
        all.remove(dice.below(all.len()));
    }
    all
}

fn without_faults(seed: u64, dice: &mut Dice) -> Value {
    let (protocol, params) = dice.pick(&[
        ("raft", json!({})),
        ("raft", json!({ "read_mode": "local" })),
        ("multi-paxos", json!({})),
        ("register", json!({ "design": "cp" })),
        ("register", json!({ "design": "ap" })),
        ("register", json!({ "design": "ca", "failover": true })),
        ("quorum-replication", json!({ "r": 2, "w": 2, "reconciliation": "last_writer_wins" })),
        ("quorum-replication", json!({ "r": 1, "w": 2 })),
        ("pbft", json!({})),
        ("gossip", json!({})),
        ("script", json!({ "code": "primary-backup" })),
        ("script", json!({ "code": "chain-replication" })),
    ]);
    let request = |number: u64| {
        let op =
            dice.pick(&[json!({ "write": { "key": 0, "value": number } }), json!({ "read": { "key": 0 } })]);
        let request = json!({ "client": dice.pick(&["c1", "c2"]), "op": op });
        json!({ "at": dice.millis(700 * number, 700 * number + 600), "do": { "request": request } })
    };
    json!({
        "protocol": protocol, "params": params, "nodes": if protocol == "pbft" { 4 } else { 3 },
        "seed": seed.to_string(), "until": "10s",
        "clients": [{ "home": "n1" }, { "home": "n2" }],
        "script": Vec::from_iter((1..11).map(request)), "faults": [], "clocks": [], "flaws": [],
    })
}

fn with(mut document: Value, faults: &[&Fault]) -> Value {
    for fault in faults {
        document[fault.list].as_array_mut().unwrap().extend(fault.items.clone());
    }
    let millis = |entry: &Value| entry["at"].as_str().unwrap().trim_end_matches("ms").parse::<u64>().unwrap();
    document["script"].as_array_mut().unwrap().sort_by_key(millis);
    document
}

/// The request that the diagram is about: the one with the wrong answer, or else its first.
fn drawn_request<'run>(run: &'run dyn Run, explanation: &Explanation) -> Option<&'run OpRow> {
    let events = || explanation.story.sections.iter().flat_map(|section| &section.events);
    match events().find(|it| it.change == Change::Ends(Ending::Wrong)) {
        Some(end) => {
            run.history().iter().find(|row| row.returned.as_ref().is_some_and(|it| it.0.step == end.at.step))
        }
        None => {
            let begins = events().find(|it| it.change == Change::Begins)?;
            run.history().iter().find(|row| row.invoked.step == begins.at.step)
        }
    }
}

/// The nanoseconds from a request of the fault schedule to its success.
fn wait(run: &dyn Run, row: &OpRow) -> Option<u64> {
    let (end, _) =
        row.returned.as_ref().filter(|(_, outcome)| !outcome.is_failure(row.operation.function))?;
    let earlier = run.history().iter().filter(|it| it.client == row.client && it.invoked < row.invoked);
    let is_own =
        |what: &Intervention| matches!(what, Intervention::Request { client, .. } if *client == row.client);
    let asked = run.fault_schedule().iter().filter(|entry| is_own(&entry.what)).nth(earlier.count())?;
    Some(end.time.since(asked.at).0)
}

/// Whether another run has the same failure. Each client sends its requests in the same order.
fn fails_alike(other: &dyn Run, run: &dyn Run, subject: &Subject, request: Option<&OpRow>) -> bool {
    if let Subject::Property(name) = subject {
        let properties = other.about().properties;
        return other.violations().iter().any(|(_, it)| properties[usize::from(it.property)].name == name);
    }
    let request = request.unwrap();
    let earlier =
        run.history().iter().filter(|it| it.client == request.client && it.invoked < request.invoked);
    let mut own = other.history().iter().enumerate().filter(|(_, row)| row.client == request.client);
    let Some((place, row)) = own.nth(earlier.count()) else { return false };
    match subject {
        Subject::LostWrite => Writes::of(other).lost().any(|(lost, _)| lost == place),
        Subject::Inconsistency(_) if missed_write(run, request).is_some() => {
            missed_write(other, row).is_some()
        }
        Subject::Inconsistency(claim) => {
            let verdict = ClientHistory::of(other).unwrap().check(*claim, Budget::USUAL);
            verdict.witness().is_some_and(|it| it.stuck == place || it.rows.contains(&place))
        }
        _ => match (wait(other, row), wait(run, request)) {
            (Some(now), Some(before)) => 2 * now > before,
            (now, _) => now.is_none(),
        },
    }
}

/// `None` if the run has no failure. Otherwise whether its causes were checked, or what is wrong with them.
fn examined(seed: u64) -> Option<Result<bool, String>> {
    let dice = &mut Dice::new(seed, 0);
    let base = without_faults(seed, dice);
    let faults = faults(dice, &base);
    let document = with(base.clone(), &Vec::from_iter(&faults));
    let (record, run) = finished(&document);
    let subject = usual_subject(&*run, &Summary::of(&*run, &record))?;
    let explanation = checked(&format!("causes {seed}"), &*run, &record.scenario, &subject);
    let Some(origins) = &explanation.causes else {
        assert!(explanation.remarks[0].contains("not checked"), "seed {seed}");
        return Some(Ok(false));
    };
    let is_cause = |fault: &&Fault| {
        origins.iter().any(|origin| match origin {
            Origin::Entry(number) => {
                let alone = RunRecord::from_json(&with(base.clone(), &[fault]).to_string()).unwrap();
                alone.script.contains(&record.script[*number])
            }
            Origin::Rule(_) => fault.list == "faults",
            Origin::Clock(_) => fault.list == "clocks",
            Origin::Flaw(_) => fault.list == "flaws",
            Origin::Line(_) => false,
        })
    };
    let causes = Vec::from_iter(faults.iter().filter(is_cause));
    let request = drawn_request(&*run, &explanation);
    assert!(
        request.is_some() || matches!(subject, Subject::Property(_)),
        "{}",
        explanation.story.description()
    );
    let fails =
        |kept: &[&Fault]| fails_alike(&*finished(&with(base.clone(), kept)).1, &*run, &subject, request);
    let text = Vec::from_iter(explanation.sentences.iter().map(|it| &*it.text)).join(" ");
    let problem = if causes.len() != origins.len() || !fails(&causes) {
        "the causes alone do not fail"
    } else if (0..causes.len()).any(|one| fails(&[&causes[..one], &causes[one + 1..]].concat())) {
        "a cause can be left out"
    } else if faults.iter().any(|fault| fault.words.iter().any(|it| text.contains(it)) != is_cause(&fault)) {
        "the sentences name other faults"
    } else {
        return Some(Ok(true));
    };
    Some(Err(format!("seed {seed}: {problem}: {origins:?}\n{text}\n{document}")))
}

#[test]
fn the_named_faults_suffice_and_none_can_be_left_out() {
    let all: Vec<_> = (0..scaled(1_200).max(at_least(200))).into_par_iter().filter_map(examined).collect();
    let wrong = Vec::from_iter(all.iter().filter_map(|it| it.as_ref().err()).map(String::as_str));
    let unchecked = all.iter().filter(|it| **it == Ok(false)).count();
    println!("of {} failing runs, {unchecked} are unchecked and {} wrong", all.len(), wrong.len());
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
    assert!(all.len() > 50 && 50 * unchecked <= all.len());
}

/// With the wall, a lab's clients send other requests than they would without it.
#[test]
fn a_lab_is_replayed_with_the_requests_that_it_has_sent() {
    let record = gallery::find("register/lab-ap").unwrap().record().unwrap();
    let mut run = open(&record).unwrap();
    run.seek(SimTime::from_millis(2_000)).unwrap();
    let is_left = |id: &NodeId| id.index() == 0;
    let everyone = || run.topology().everyone();
    let pairs = everyone().flat_map(|one| everyone().map(move |other| (one, other)));
    let cuts = pairs
        .filter(|(one, other)| is_left(one) != is_left(other) && !(one.is_client() && other.is_client()))
        .map(|(one, other)| Link::new(one, other));
    run.intervene(Intervention::SetWall(WallId(1), cuts.collect())).unwrap();
    run.seek(SimTime::from_millis(6_000)).unwrap();
    let explanation = checked("lab", &*run, &record.scenario, &Subject::StaleRead);
    assert_eq!(explanation.causes.as_ref().map(Vec::len), Some(1), "{:?}", explanation.remarks);
    let what_if = explanation.what_if.as_ref().unwrap();
    assert!(what_if.text.starts_with("Without the wall, c"), "{}", what_if.text);

    let mut other = open(&what_if.record).unwrap();
    other.seek(run.now()).unwrap();
    let asked = |run: &dyn Run| {
        Vec::from_iter(run.history().iter().map(|it| (it.client, it.operation, it.invoked.time)))
    };
    assert_eq!(asked(&*other), asked(&*run));
    assert!(
        other.walls().is_empty() && other.history().iter().all(|row| missed_write(&*other, row).is_none())
    );
}

pub(super) fn explained(document: &Value) -> Explanation {
    let (record, run) = finished(document);
    let subject = usual_subject(&*run, &Summary::of(&*run, &record)).unwrap();
    checked("written", &*run, &record.scenario, &subject)
}

#[test]
fn a_wall_that_is_merely_in_the_way_does_not_displace_the_cause() {
    let slow =
        |node| json!({ "at": "1s", "do": { "disk": { "node": node, "delay": { "constant": "3s" } } } });
    let explanation = explained(&json!({
        "nodes": 3, "until": "4s", "params": { "first_leader": "n1" }, "clients": [{}],
        "script": [
            slow("n2"), slow("n1"), { "at": "1s", "do": { "wall": { "id": 1, "cuts": ["n3|n1,n2"] } } },
            { "at": "2s", "do": { "request": { "client": "c1", "op": { "write": { "key": 0, "value": 1 } } } } },
        ],
    }));
    assert_eq!(explanation.causes, Some(vec![Origin::Entry(0), Origin::Entry(1)]));
    assert!(!explanation.story.description().contains("wall"));
    assert!(explanation.what_if.is_none() && explanation.remarks[0].contains("would still cause it"));
}

#[test]
fn a_wall_that_moves_is_one_fault() {
    let wall = |at, cuts| json!({ "at": at, "do": { "wall": { "id": 1, "cuts": [cuts] } } });
    let explanation = explained(&json!({
        "nodes": 3, "until": "6s", "params": { "first_leader": "n1" }, "clients": [{}],
        "script": [
            wall("1s", "n3|n1,n2"), wall("1500ms", "c1|n1,n2,n3"),
            { "at": "2s", "do": { "request": { "client": "c1", "op": { "write": { "key": 0, "value": 1 } } } } },
            { "at": "5s", "do": { "remove_wall": 1 } },
        ],
    }));
    assert_eq!(explanation.causes, Some(vec![Origin::Entry(0)]));
    assert_eq!(explanation.what_if.unwrap().text, "Without the wall, c1's request succeeds.");
}

#[test]
fn without_a_fault_the_settings_are_named_and_random_loss_is_admitted() {
    let mut document = json!({
        "protocol": "quorum-replication", "nodes": 3, "until": "5s", "params": { "r": 1, "w": 1 },
        "clients": [{ "home": "n1" }, { "home": "n2" }], "faults": [{ "do": "pause", "target": "n3", "at": "1ms", "for": "1ms" }],
        "load": [{ "client": "c1", "rate": 50, "keys": 1 }, { "client": "c2", "rate": 50, "keys": 1 }],
        "network": { "link": { "delay": { "uniform": { "min": "1ms", "max": "150ms" } } } },
    });
    let explanation = explained(&document);
    assert_eq!(explanation.causes, Some(Vec::new()));
    assert!(
        matches!(&explanation.remarks[..], [none, settings] if none.contains("No fault") && settings.ends_with(": r, w."))
    );
    document["network"]["link"]["loss"] = json!(10_000);
    assert!(explained(&document).remarks[0].contains("at random"));
}

#[test]
fn a_request_that_has_arrived_is_not_said_to_be_on_its_way() {
    let slow =
        |node| json!({ "at": "1s", "do": { "disk": { "node": node, "delay": { "constant": "30s" } } } });
    let write = json!({ "at": "2s", "do": { "request": { "client": "c1", "op": { "write": { "key": 0, "value": 1 } } } } });
    let script = json!([slow("n1"), slow("n2"), write]);
    let explanation = explained(
        &json!({ "protocol": "pbft", "nodes": 4, "until": "12s", "clients": [{}], "script": script }),
    );
    assert!(
        explanation.sentences.iter().all(|it| !it.text.contains("on its way from c1")),
        "{:?}",
        explanation.sentences
    );
}

#[test]
fn a_server_that_only_cannot_hear_is_not_said_to_reach_nobody() {
    let explanation = explained(&json!({
        "nodes": 3, "until": "3s", "params": { "first_leader": "n1" }, "clients": [{}],
        "script": [
            { "at": "1s", "do": { "wall": { "id": 1, "cuts": ["n2>n1", "n3>n1"] } } },
            { "at": "1010ms", "do": { "request": { "client": "c1", "op": { "write": { "key": 0, "value": 1 } } } } },
        ],
    }));
    let text = explanation.story.description();
    assert!(text.contains("n1 can send, but gets no reply"), "{text}");
}
