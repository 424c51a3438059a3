//! Generated runs are judged by the summary, the page, expectations, the search and the commands, and all must agree.

use std::path::Path;
use std::{fs, process, thread};

use netsplit_checkers::search::Budget;
use netsplit_cli::exit::Exit;
use netsplit_explore::find::{Options, Search};
use netsplit_explore::sweep::{Plan, Row};
use netsplit_scenarios::document::expectation::{Answer, Claim, Expectation};
use netsplit_scenarios::expect::{Tally, missing_now};
use netsplit_scenarios::registry::judge;
use netsplit_scenarios::registry::tolerance::Tolerance;
use netsplit_seeds::{at_least, scaled};
use netsplit_view::summary::{Finding, Status, Summary};
use netsplit_web::state::judging::LiveResults;
use serde_json::{Value, json};

use super::availability::finished;
use super::availability::generated::{Dice, fault};

/// A store in which n2 has a skewed clock, is cut off from the other servers, and may crash for good, even with its disk. Clients send their
/// requests to any server.
fn document(seed: u64) -> Value {
    let dice = &mut Dice::new(seed, 0);
    let (protocol, params) = dice.pick(&[
        ("raft", json!({})),
        ("raft", json!({ "read_mode": "local" })),
        ("multi-paxos", json!({})),
        ("pbft", json!({})),
        ("script", json!({ "code": "primary-backup@2" })),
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
    let crash = |how: &str| Some(json!({ "at": "6500ms", "do": { how: "n2" } }));
    script.extend(dice.pick(&[None, None, crash("crash"), crash("crash_losing_disk")]));
    script.push(json!({ "at": "6600ms", "do": { "remove_wall": 1 } }));
    json!({
        "protocol": protocol, "params": params, "nodes": if protocol == "pbft" { 4 } else { 3 },
        "seed": seed.to_string(), "until": "8s",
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

/// Returns them, and whether a write is only on a crashed server.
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
        is_inconsistent: verdict.claims == [(claim.0.to_owned(), Answer::Violation)],
        has_lost_write: verdict.has_lost_write,
    };
    assert_eq!(swept, shown, "the sweep of {document}");

    let mut live = LiveResults::default();
    live.ask(vec![judge::shown_claim(&record.scenario).unwrap()]);
    assert!(!live.follow(&*run, false, &|| true).pending);
    let failures = |findings: &[Finding]| {
        Vec::from_iter(findings.iter().filter(|it| it.status == Status::Failed).map(|it| it.title.clone()))
    };
    assert_eq!(
        failures(&live.summary(&*run, &record).correctness.findings),
        failures(&findings),
        "the page of {document}"
    );

    let has_failed = !failures(&findings).is_empty();
    // Grading is a search for the default goal.
    let finds = |want: &str| {
        let options = Options { want: Some(want.to_owned()), ..Options::default() };
        Search::new(&record, &options).unwrap().replay(record.clone()).unwrap().finish().finding.is_some()
    };
    // Where copies cannot be followed, the search has to go by the reads.
    if run.facts().precedence().is_some() {
        assert_eq!(finds("lost-write"), shown.has_lost_write, "the search for a lost write in {document}");
    }
    if Tolerance::of(&record).unwrap().consistency.is_some_and(|promised| promised.name() == claim.0) {
        assert_eq!(finds("failure"), has_failed, "the search in {document}");
    }

    let (seed, until) = (record.scenario.seed, document["until"].as_str().unwrap());
    for (command, fails) in [
        ("run".to_owned(), has_failed),
        (format!("sweep --seeds {seed}..{}", seed + 1), has_failed),
        (
            format!(
                "sweep --seeds {seed}..{} --until {until} --vary /clocks/0/drift=0 --measure failed",
                seed + 1
            ),
            has_failed,
        ),
        (format!("ask --until {until}"), has_failed),
        (format!("check --consistency {}", claim.0), shown.is_inconsistent),
    ] {
        let Called { exit, errors, .. } = call(&command, &record.to_json());
        assert_eq!(exit == Exit::Violated, fails, "`{command}` of {document}: {errors}");
        assert_ne!(exit, Exit::BadUsage, "`{command}` of {document}: {errors}");
    }

    let export = call("export --format edn", &record.to_json());
    let checked = call(&format!("check --consistency {}", claim.0), &export.output);
    let is_kept = !export.errors.contains("the export cannot show that");
    assert_eq!(checked.exit == Exit::Violated, shown.is_inconsistent && is_kept, "the export of {document}");
    (shown, has("lost-writes", Status::NotChecked))
}

struct Called {
    exit: Exit,
    output: String,
    errors: String,
}

/// Runs a command on a file with this text.
fn call(command: &str, text: &str) -> Called {
    let name = format!("one-verdict-{}-{:?}", process::id(), thread::current().id());
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&file, text).unwrap();
    let words = ["netsplit"].into_iter().chain(command.split(' ')).chain(file.to_str()).map(str::to_owned);
    let (mut output, mut errors) = (Vec::new(), Vec::new());
    let exit = netsplit_cli::run(Vec::from_iter(words), &mut output, &mut errors);
    fs::remove_file(file).unwrap();
    Called {
        exit,
        output: String::from_utf8_lossy_owned(output),
        errors: String::from_utf8_lossy_owned(errors),
    }
}

#[test]
fn the_summary_the_page_the_expectations_and_the_commands_agree() {
    // The commands use all cores themselves.
    let all =
        Vec::from_iter((0..scaled(2_000).max(at_least(300))).map(|seed| agreed_findings(&document(seed))));
    let count = |counts: fn(&(Findings, bool)) -> bool| all.iter().filter(|it| counts(it)).count();
    let [inconsistent, lost, open] = [
        count(|(it, _)| it.is_inconsistent),
        count(|(it, _)| it.has_lost_write),
        count(|(_, is_open)| *is_open),
    ];
    println!(
        "of {} runs, {inconsistent} are inconsistent, {lost} lose a write, and {open} strand one",
        all.len()
    );
    assert!(inconsistent > all.len() / 10 && lost > all.len() / 50 && open > 0);
}

/// Without sessions, c2 could be c1 after its timeout, and so have seen the value that its own write replaces.
#[test]
fn all_know_which_client_goes_on_after_a_timeout() {
    let request = |at, client, via, op| json!({ "at": at, "do": { "request": { "client": client, "via": via, "op": op } } });
    let (read, write) =
        (json!({ "read": { "key": 0 } }), |value| json!({ "write": { "key": 0, "value": value } }));
    let (findings, _) = agreed_findings(&json!({
        "protocol": "register", "params": { "design": "ap", "reconcile": "siblings" }, "nodes": 2, "until": "4s", "clocks": [{ "node": "n2" }],
        "clients": [{ "home": "n1" }, { "home": "n2" }],
        "script": [
            { "at": "100ms", "do": { "wall": { "id": 1, "cuts": ["n1,c1|n2,c2"] } } },
            request("200ms", "c1", "n1", write(1)), request("500ms", "c1", "n2", read.clone()),
            request("2s", "c2", "n2", write(2)), request("2500ms", "c2", "n2", read),
        ],
    }));
    assert!(findings.is_inconsistent);
}

/// Two writes and two reads of a replicated store, among cuts, withheld messages and crashes.
fn sequence(seed: u64) -> String {
    let dice = &mut Dice::new(seed, 0);
    let mut lines =
        vec![dice.pick(&["ap 3", "cp 3", "quorums 3", "quorums 3\nset r = 1\nset w = 1"]).to_owned()];
    for (client, value) in [("Alice", "A"), ("Bob", "B")] {
        let [one, other] = [(); 2].map(|()| dice.pick(&["S1", "S2", "S3"]));
        lines.push(dice.pick(&["", "cut S1 | S2, S3"]).to_owned());
        lines.push(format!("{client} writes {value} at {one}{}", dice.pick(&["", ", reaching nobody"])));
        lines.push(dice.pick(&["", "", "heal"]).to_owned());
        lines.push(format!("Carol reads at {other}"));
    }
    lines.push(dice.pick(&["", "S1 crashes", "S1 loses its disk\nS1 restarts"]).to_owned());
    lines.join("\n")
}

#[test]
fn a_sequence_has_one_verdict_as_a_file_as_a_figure_and_as_a_scenario() {
    let mut exits = Vec::new();
    for text in (0..scaled(1_000).max(at_least(150))).map(sequence) {
        let played = call("run --json", &text);
        assert!(matches!(played.exit, Exit::Fine | Exit::Violated), "{text}: {}", played.errors);
        let figure = call("check-figures", &format!("```netsplit\n{text}\n```\n"));
        assert_eq!(figure.exit, played.exit, "the figure of {text}: {}", figure.errors);
        let scenario = call("run", &call("export --format scenario", &text).output);
        assert_eq!(scenario.exit, played.exit, "the scenario of {text}: {}", scenario.errors);
        exits.push(played.exit);
    }
    let failing = exits.iter().filter(|exit| **exit == Exit::Violated).count();
    println!("of {} sequences, {failing} fail", exits.len());
    assert!(failing > exits.len() / 10 && failing < exits.len());
}
