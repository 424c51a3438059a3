//! Useless systems against every judge. `run` prints the summary that the page shows.

use std::fmt::Write as _;

use serde_json::{Value, json};

use crate::shell::{Called, file_with, netsplit};

const REGISTER: &str = r#"fn on_request(r) { if r.op == "write" { this.x = r.value; } reply(r, this.x); }"#;
/// They ask for nothing but a linearizable history.
const CHECKS: &str = "// CHECKS\nconst SAFE_DESPITE = [\"loss\", \"delay\", \"reordering\"];\nfn finally_true(nodes) { true }\n";
/// It takes writes for one key and reads for the others, so it never has to show a value.
const FORGETFUL: &str =
    r#"fn on_request(r) { if (r.key == "x") == (r.op == "write") { reply(r, ()) } else { refuse(r) } }"#;
const CHART: &str = "graph LR\nU[Users] --> D[Lambda]\n";

/// One server that runs `code`, and the same idea as a service map.
struct System {
    name: &'static str,
    code: &'static str,
    /// The fields in which its scenario differs from the healthy one.
    scenario: Value,
    /// The options that make the map of [`CHART`] as useless.
    map: &'static str,
    /// The judges that may pass it, because their claim has evidence all the same.
    passes: &'static [&'static str],
}

fn systems() -> [System; 10] {
    let system = |name, code, scenario, map, passes| System { name, code, scenario, map, passes };
    let crash = |at: &str| json!({ "script": [{ "at": at, "do": { "crash": "n1" } }] });
    let two_keys = json!({ "load": [{ "client": "c1", "rate": 40, "reads": 500_000, "keys": 2 }] });
    // Searches and reviews choose their own faults and length, so they see a healthy system.
    const WITH_OWN_RUNS: &[&str] = &["find", "find-all", "review", "grade"];
    // The history before the crash is a real one.
    const AND_OF_HISTORY: &[&str] = &["find", "find-all", "review", "grade", "check", "sweep"];
    [
        system("healthy", REGISTER, json!({}), "", &[]),
        // An exhaustive search chooses which messages are lost.
        system(
            "dead",
            REGISTER,
            json!({ "network": { "link": { "loss": 1_000_000 } } }),
            "--set loss=100%",
            &["find-all"],
        ),
        system("dies at the end", REGISTER, crash("3.5s"), "", AND_OF_HISTORY),
        system("dies at the last moment", REGISTER, crash("3.999s"), "", AND_OF_HISTORY),
        system(
            "refuses",
            "fn on_request(r) { refuse(r); }",
            json!({}),
            "--set Lambda.workers=1 --set Lambda.time=5s --set Lambda.queue=1",
            &[],
        ),
        system(
            "refuses writes",
            r#"fn on_request(r) { if r.op == "read" { reply(r, ()) } else { refuse(r) } }"#,
            json!({}),
            "--set timeout=1ms",
            &[],
        ),
        // It does serve half of the writes, so they have no outage.
        system("forgets", FORGETFUL, two_keys, "--set timeout=1ms", &["ask"]),
        system("never answers", "fn on_request(r) {}", json!({}), "--set Lambda.time=50s", &[]),
        system("nobody asks", REGISTER, json!({ "clients": [], "load": [] }), "--rate 0.01", &[]),
        system("ends at once", REGISTER, json!({ "until": "1ms" }), "", WITH_OWN_RUNS),
    ]
}

impl System {
    fn scenario(&self) -> Value {
        let mut scenario = json!({
            "protocol": "script", "nodes": 1, "until": "4s", "clients": [{}],
            "params": { "code": format!("{}\n{CHECKS}", self.code) },
            "load": [{ "client": "c1", "rate": 40, "reads": 500_000, "keys": 1 }],
        });
        self.scenario
            .as_object()
            .into_iter()
            .flatten()
            .for_each(|(field, value)| scenario[field] = value.clone());
        scenario
    }

    fn file(&self, ending: &str, text: &str) -> String {
        file_with(&format!("useless-{}.{ending}", self.name.replace(' ', "-")), text)
    }

    fn call(&self, command: &str, options: &str) -> Called {
        call(command, &self.file("json", &self.scenario().to_string()), options)
    }
}

fn call(command: &str, file: &str, options: &str) -> Called {
    let called = netsplit(&Vec::from_iter([command, file].into_iter().chain(options.split_whitespace())));
    assert_ne!(called.code, 2, "{command} {file} {options}: {}", called.err);
    called
}

/// The name of a column, its command, and whether that passes a system.
type Judge = (&'static str, &'static str, fn(&System) -> bool);

const JUDGES: [Judge; 9] = [
    ("run", "run", |system| {
        let report: Value = serde_json::from_str(&system.call("run", "--json").out).expect("it is JSON");
        ["correctness", "availability"].iter().all(|question| report[question]["status"] == "ok")
    }),
    ("ask", "ask", |system| {
        let is_met = |limit| system.call("ask", &format!("--of writes --seed 1 --require {limit}")).code == 0;
        ["p99.9<200ms", "failed<=0%", "outage<1s"].into_iter().any(is_met)
    }),
    ("sweep", "sweep", |system| {
        let table = system.call("sweep", "--seeds 1..2").out;
        let rows = Vec::from_iter(table.lines().filter(|line| !line.starts_with('#')));
        rows[0].split(',').zip(rows[1].split(',')).any(|cell| cell == ("linearizable", "ok"))
    }),
    ("limit", "sweep", |system| {
        let until = system.scenario()["until"].as_str().expect("a time").to_owned();
        let options = format!("--vary nodes=1 --seeds 1..2 --until {until} --measure failed --limit 0.01%");
        system.call("sweep", &options).out.contains("is not exceeded")
    }),
    ("find", "find", |system| system.call("find", "--runs 10").code == 0),
    ("find-all", "find", |system| system.call("find", "--exhaustive").code == 0),
    ("check", "check", |system| system.call("check", "").code == 0),
    ("review", "review", |system| {
        call(
            "review",
            &system.file("mmd", CHART),
            &format!("--seed 1 --require no-single-point {}", system.map),
        )
        .code
            == 0
    }),
    ("grade", "check-solution", |system| {
        let exercise = json!({
            "exercise": 1, "task": "Build a register.", "runs": 5, "skeleton": "fn on_request(r) {}", "checks": CHECKS,
            "scenario": system.scenario(),
        });
        let (exercise, solution) =
            (system.file("exercise.json", &exercise.to_string()), system.file("rhai", system.code));
        let called = netsplit(&["check-solution", "--exercise", &exercise, &solution, "--seed", "1"]);
        assert_ne!(called.code, 2, "{}", called.err);
        called.code == 0 && !called.out.contains("Inconclusive")
    }),
];

/// The commands that say nothing about whether a given system works. `sites` runs only its own, and has its test of
/// evidence in `netsplit-explore`.
const NO_JUDGES: [&str; 14] = [
    "replay",
    "check-lesson",
    "check-figures",
    "export",
    "picture",
    "queues",
    "levels",
    "sites",
    "pbs",
    "new",
    "gallery",
    "completions",
    "man",
    "help",
];

#[test]
fn no_judge_passes_a_useless_system() {
    let mut table = format!("{:24}{}\n", "", JUDGES.map(|(name, ..)| name).join("  "));
    let mut wrong = Vec::new();
    for system in systems() {
        let cells = JUDGES.map(|(judge, _, passes)| {
            let has_passed = passes(&system);
            if has_passed != (system.name == "healthy" || system.passes.contains(&judge)) {
                wrong.push((system.name, judge));
            }
            format!("{:width$}", if has_passed { "yes" } else { "-" }, width = judge.len())
        });
        writeln!(table, "{:24}{}", system.name, cells.join("  ").trim_end()).expect("a string grows");
    }
    assert_eq!(wrong, [], "\n{table}");
    println!("{table}");
}

#[test]
fn every_command_has_its_column_or_judges_nothing() {
    let help = netsplit(&["--help"]).out;
    let lines =
        help.lines().skip_while(|line| *line != "Commands:").skip(1).take_while(|line| !line.is_empty());
    let mut commands = Vec::from_iter(lines.filter_map(|line| line.strip_prefix("  ")?.split(' ').next()));
    commands.retain(|command| !command.is_empty());
    assert!(commands.contains(&"run"), "{help}");
    for command in commands {
        let is_judge = JUDGES.iter().any(|(_, judge, _)| *judge == command);
        assert_ne!(is_judge, NO_JUDGES.contains(&command), "add {command} to JUDGES or to NO_JUDGES");
    }
}
