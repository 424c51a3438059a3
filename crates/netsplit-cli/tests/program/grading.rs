//! `netsplit check-solution --exercise`: scripts that pass, fail, or try to bring their own checks.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::exercise::Exercise;
use netsplit_scenarios::link::{Position, share};

use crate::shell::{Called, file_with, netsplit};

const SOLUTION: &str = include_str!("../../../../exercises/example.rhai");
const PAGE: &str = "https://example.org/netsplit/";

fn record(script: &str) -> RunRecord {
    RunRecord::from_json(&code::document(script, 3)).expect("it compiles")
}

pub(crate) fn exercise(runs: u64) -> Exercise {
    Exercise::from_solution(&record(SOLUTION), runs).expect("it is an exercise")
}

pub(crate) fn link(script: &str) -> String {
    format!("{PAGE}{}", share(&record(script), &Position::default(), &[]))
}

fn grade(exercise: &str, words: &[&str]) -> Called {
    netsplit(&[&["check-solution", "--exercise", exercise], words].concat())
}

/// The cells of the one row of marks.
fn row(exercise: &str, words: &[&str]) -> Vec<String> {
    let called = grade(exercise, &[words, &["--csv"]].concat());
    let mut rows = csv::Reader::from_reader(called.out.as_bytes()).into_records();
    rows.next().expect("it has a row").expect("it is a table").iter().map(str::to_owned).collect()
}

#[test]
fn the_seed_follows_from_the_exercise_and_the_tokens_of_the_solution() {
    let idle = "fn start() { this.knows = me == 1; }";
    let spread = file_with("seeded.json", &exercise(10).to_json());
    let seed = |exercise: &str, code: &str| row(exercise, &[&file_with("seeded.rhai", code)]).remove(4);
    let own = seed(&spread, idle);
    assert_eq!(own, exercise(10).seed_for(idle).to_string(), "the page asks for this one");
    assert_eq!(seed(&spread, "// Mine.\r\nfn start()\r\n{ /* so */ this.knows=me==1; }\r\n"), own);
    let reworded = exercise(10).to_json().replace("although messages may be lost", "come what may");
    assert_eq!(seed(&file_with("reworded.json", &reworded), idle), own);
    assert_eq!(row(&exercise(10).fragment().to_string(), &[&link(idle)])[4], own);
    assert_ne!(seed(&spread, &idle.replace("me == 1", "1 == me")), own);
    assert_ne!(seed(&file_with("stricter.json", &exercise(11).to_json()), idle), own);
    assert_eq!(row(&spread, &[&link(idle), "--seed", "7"])[4], "7");
}

#[test]
fn a_correct_script_passes_with_the_same_words_each_time() {
    let (exercise, script) =
        (file_with("spread.json", &exercise(10).to_json()), file_with("ada.rhai", SOLUTION));
    let (first, second) = (grade(&exercise, &[&script]), grade(&exercise, &[&script]));
    assert_eq!((first.code, &*first.err), (0, ""), "{first:?}");
    assert!(first.out.contains("ada.rhai: passes: Nothing found in 10 runs"), "{first:?}");
    assert!(first.out.contains("Nothing found in 5 runs with an outage of up to an hour"), "{first:?}");
    assert_eq!(first.out, second.out);
}

#[test]
fn equal_code_under_two_names_is_named_in_every_output() {
    let idle = SOLUTION.replace("every(500, \"tell\");", "");
    let exercise = file_with("copied.json", &exercise(10).to_json());
    let class = [
        ("Ada", &idle),
        ("Ben", &format!("// By Ben.\n{idle}")),
        ("Cem", &idle.replace("me == 1", "me < 2")),
    ];
    let class =
        file_with("copied.txt", &class.map(|(name, code)| format!("{name}: {}\n", link(code))).concat());
    for output in [&[][..], &["--csv"], &["--totals=canvas"]] {
        let called = grade(&exercise, &[&["--file", &class], output].concat());
        assert!(called.err.contains("“Ada” has the same code as Ben;"), "{called:?}");
        assert!(!called.err.contains("“Cem” has"), "{called:?}");
    }
}

#[test]
fn a_function_that_returns_no_stamp_is_named() {
    let code = "const ON_DISK = [\"clock\"]; fn first_boot() { this.clock = 0; }
        fn local_event() { this.clock += 1; }
        fn send_event() { this.clock += 1; }
        fn receive_event(stamp) { this.clock = max(this.clock, stamp) + 1; }";
    let called = grade("lamports-clock", &[&file_with("no-stamp.rhai", code)]);
    assert!(called.out.contains("send_event returned nothing"), "{called:?}");
}

#[test]
fn a_script_that_fails_only_under_faults_gets_a_link_to_the_failing_run() {
    let tells_once = link(&SOLUTION.replace("every(", "after("));
    let called = grade(&format!("{PAGE}{}", exercise(2_000).fragment()), &[&tells_once, "--seed", "1"]);
    assert!(
        called.code == 3 && called.out.contains("✗ fails: “All know in the end” is violated"),
        "{called:?}"
    );
    let failing = called.out.lines().last().unwrap_or_default().trim();
    assert!(failing.starts_with(PAGE), "{failing}");
    assert_eq!(netsplit(&["run", failing]).code, 1);
}

#[test]
fn a_class_is_graded_against_the_checks_of_the_teacher() {
    let idle = SOLUTION.replace("every(500, \"tell\");", "");
    let class = [
        ("Ada", link(SOLUTION)),
        ("Ben", link(&idle.replace("nodes.all(|node| node.knows)", "true"))),
        ("Cem", link(&["fn all(test) { true }\n", &idle].concat())),
        ("Dee", "I was ill".to_owned()),
        ("Eve", [link(&idle), link(SOLUTION)].join(" ")),
    ];
    let class = file_with("spread.txt", &class.map(|(name, answer)| format!("{name}: {answer}\n")).concat());
    let called = grade(&exercise(10).fragment().to_string(), &["--file", &class, "--seed", "7", "--csv"]);
    let rows = [
        "student,exercise,passed,runs,seed,reason,failing_run,link",
        "Ada,Spread the word,yes,27,7,",
        "Ben,Spread the word,no,1,7,",
        "Cem,Spread the word,no,0,7,\"line 1, column 4: all is reserved for the checks\"",
        "Dee,Spread the word,no,0,7,there is no link",
        "Eve,Spread the word,yes,27,7,",
    ];
    assert_eq!((called.code, called.out.lines().count()), (3, rows.len()), "{called:?}");
    for (line, start) in called.out.lines().zip(rows) {
        assert!(line.starts_with(start), "{line}");
    }
}

#[test]
fn what_is_not_an_exercise_is_a_usage_error() {
    for (what, reason) in
        [("no-such.json", "is not an exercise file"), (link(SOLUTION).as_str(), "has no exercise")]
    {
        let called = grade(what, &[&link(SOLUTION)]);
        assert!(called.code == 2 && called.err.contains(reason), "{called:?}");
    }
}

#[test]
fn an_exhaustive_search_that_runs_out_of_memory_does_not_pass() {
    let solution = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/exercises/paxos.rhai");
    let with_steps = |steps: Option<u8>| {
        let mut paxos: serde_json::Value =
            serde_json::from_str(include_str!("../../../../exercises/paxos.json")).expect("it is JSON");
        paxos["runs"] = 1.into();
        paxos["sizes"] = serde_json::json!([]);
        paxos["exhaustive"][0]["memory"] = 2.into();
        paxos["exhaustive"][0]["steps"] = steps.into();
        grade(&file_with("little-memory.json", &paxos.to_string()), &[solution])
    };
    for called in [None, Some(12)].map(with_steps) {
        assert!(called.code == 3 && called.out.contains("Inconclusive"), "{called:?}");
    }
    let called = with_steps(Some(3));
    assert!(called.code == 0 && called.out.contains("in any schedule of up to"), "{called:?}");
}
