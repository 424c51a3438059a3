//! Making an exercise, passing it on, and keeping a student's text away from its checks.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::exercise::{Exercise, ExerciseError, blank_out, is_exercise};
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::link::load;
use netsplit_scenarios::open::open;

const SOLUTION: &str = include_str!("../../../exercises/example.rhai");
/// Checks with a handler that drives a function of the student's, and a property with a helper.
const DRIVEN: &str = r#"// Count: add one.
fn bump() {
    // BEGIN SOLUTION
    this.n += 1;
    // END SOLUTION
}
// CHECKS
const GOAL = 3;
fn start() { this.n = 0; every(100, "work"); }
fn on_work() { this.bump(); }
fn is_done(node) { node.n >= GOAL }
fn finally_done(nodes) { nodes.filter(|node| is_done(node)).len() == nodes.len() }
"#;

fn made(solution: &str) -> Result<Exercise, ExerciseError> {
    Exercise::from_solution(&RunRecord::from_json(&code::document(solution, 3)).expect(solution), 200)
}

fn refusal(solution: &str, text: &str) -> String {
    made(solution).expect("it is an exercise").record_with(text).expect_err(text).to_string()
}

#[test]
fn the_comment_is_the_task_and_the_marked_lines_are_blanked_out() {
    let exercise = made(SOLUTION).expect("it is an exercise");
    assert_eq!(exercise.title(), "Spread the word");
    assert!(exercise.task().contains("Make every server set this.knows to true"), "{}", exercise.task());
    let skeleton = "// Spread the word\n\nfn start() {\n    this.knows = me == 1;\n    // Your code goes here.\n}\n\n\
                    // Your code goes here.\n";
    assert_eq!(exercise.skeleton(), skeleton);
    assert!(exercise.checks().starts_with("// CHECKS\nconst SAFE_DESPITE"));
}

#[test]
fn the_file_and_the_link_give_the_same_exercise_and_neither_has_the_solution() {
    let exercise = made(SOLUTION).expect("it is an exercise").at_level(2);
    let (file, link) =
        (exercise.to_json(), parse_fragment(&exercise.fragment().to_string()).expect("a link"));
    assert_eq!(Exercise::from_json(&file).as_ref(), Ok(&exercise));
    assert_eq!(Exercise::in_items(&link.unknown), Some(Ok(exercise)));
    assert_eq!(link.remarks(), [""; 0]);
    let run = load(&link).expect("it is also a run").record.to_json();
    assert!(is_exercise(&file) && !is_exercise(&run));
    assert!(!file.contains("on_tell") && !run.contains("on_tell"));
}

#[test]
fn without_a_marker_the_checks_are_the_properties_and_what_they_need() {
    let exercise = made(&DRIVEN.replace("// CHECKS\n", "")).expect("it is an exercise");
    for (name, is_check) in
        [("const GOAL", true), ("fn is_done", true), ("fn finally_", true), ("fn start", false)]
    {
        assert_eq!(exercise.checks().contains(name), is_check, "{name}");
        assert_eq!(exercise.skeleton().contains(name), !is_check, "{name}");
    }
}

#[test]
fn a_solution_that_makes_no_exercise_is_refused_with_the_reason() {
    for (old, new, error) in [
        (" SOLUTION", "", ExerciseError::NothingBlanked),
        ("// END SOLUTION", "", ExerciseError::Unbalanced(3)),
        ("// BEGIN SOLUTION", "", ExerciseError::Unbalanced(5)),
        ("finally_", "always_", ExerciseError::NoLiveness),
        ("// Count: add one.", "", ExerciseError::Task),
        (
            "const GOAL = 3;",
            "// BEGIN SOLUTION\nconst GOAL = 3;\n// END SOLUTION",
            ExerciseError::BlankInChecks,
        ),
    ] {
        assert_eq!(made(&DRIVEN.replace(old, new)), Err(error), "{old}");
    }
    let editable_goal = DRIVEN.replace("// CHECKS\nconst GOAL = 3;", "const GOAL = 3;\n// CHECKS");
    let error = made(&editable_goal).expect_err("a student could lower the goal").to_string();
    assert!(error.ends_with("line 7, column 7: GOAL is reserved for the checks"), "{error}");
}

#[test]
fn an_invalid_document_is_refused_with_the_reason() {
    let file = made(SOLUTION).expect("it is an exercise").to_json();
    for (old, new, reason) in [
        ("\"exercise\": 1", "\"exercise\": 2", "newer version"),
        ("\"runs\": 200", "\"runs\": 0", "runs must be a whole number from 1 to 100000"),
        ("\"runs\"", "\"rounds\"", "rounds is not a known field"),
        ("\"script\"", "\"raft\"", "no script"),
        ("finally_", "always_", "finally_ or eventually_"),
        ("Spread", "x".repeat(300_000).as_str(), "size limit"),
    ] {
        let error = Exercise::from_json(&file.replace(old, new)).expect_err(old).to_string();
        assert!(error.contains(reason), "{old}: {error}");
    }
}

#[test]
fn names_that_would_change_the_checks_are_reserved() {
    for (text, name) in [
        ("fn all(test) { true }", "all"),
        ("fn metered_all(test) { true }", "metered_all"),
        ("private fn \"array\".all(test) { true }", "all"),
        ("fn fail(sentence, id) {}", "fail"),
        ("fn contains(item) { true }", "contains"),
        ("fn finally_all_know(nodes) { true }", "finally_all_know"),
        ("fn remember(nodes, other) {}", "remember"),
        ("fn idle() { remember([]); }", "remember"),
        ("fn idle() { let hook = finally_all_know; }", "finally_all_know"),
        ("fn idle() { `${[].finally_all_know()}` }", "finally_all_know"),
        ("fn idle() { Fn(\"remember\") }", "Fn"),
        ("const SAFE_DESPITE = [];", "SAFE_DESPITE"),
        ("let LIVE_DESPITE = [];", "LIVE_DESPITE"),
        ("const CONSISTENCY = \"none\";", "CONSISTENCY"),
        ("const event = #{};", "event"),
        ("const A = exit();", "exit"),
        ("const A = '\"'; fn all(test) { true } const B = '\"';", "all"),
        ("const A = #\"\\\"#; fn all(test) { true } // \"", "all"),
        ("const A = `\\${`; fn all(test) { true } // }`", "all"),
        ("// \rfn all(test) { true }", "all"),
    ] {
        let error = refusal(SOLUTION, text);
        assert!(error.ends_with(&format!(": {name} is reserved for the checks")), "{text}: {error}");
    }
    for text in ["fn len() { 0 }", "fn is_done(a, b) {}", "const GOAL = 0;", "fn bump() { stop(\"work\"); }"]
    {
        assert!(refusal(DRIVEN, text).ends_with("is reserved for the checks"), "{text}");
    }
}

#[test]
fn a_text_cannot_swallow_or_skip_the_checks() {
    for text in [
        "/*",
        "/* /* */",
        "const A = `",
        "const A = #\"",
        "fn idle() {",
        "const A = ||",
        "private",
        "return;",
    ] {
        let error = refusal(SOLUTION, &["// Mine\n", text].concat());
        assert!(error.starts_with("line 2, "), "{text}: {error}");
    }
    assert!(made(SOLUTION).expect("it is an exercise").record_with("const A = { return; };").is_err());
}

#[test]
fn a_closure_in_the_state_cannot_stand_in_for_a_method() {
    let exercise = made(DRIVEN).expect("it is an exercise");
    let record = exercise.record_with("fn bump() { this.n = 3; this.len = || 0; }").expect("it compiles");
    let mut run = open(&record).expect("it opens");
    run.seek(run.until()).expect("it runs");
    assert!(code::stopped(&*run).is_some_and(|error| error.contains("a function")));
}

#[test]
fn comments_strings_fields_and_own_helpers_may_use_any_name() {
    let text = "/* fn all(x) */ fn bump() { this.remember = \"exit\"; this.n = next(this.n); }\n\
                fn next(n) { n + GOAL } // remember(";
    let exercise = made(DRIVEN).expect("it is an exercise");
    assert_eq!(exercise.record_with(text).err(), None);
    assert_eq!(exercise.text_in(&exercise.program(text)), text);
    assert_eq!(exercise.text_in("fn bump() {}\n// CHECKS\nconst GOAL = 0;"), "fn bump() {}");
}

#[test]
fn blanking_out_lines_keeps_the_markers_balanced() {
    let marked = blank_out("a\n  b\n  c\nd", 1..3);
    assert_eq!(marked, "a\n  // BEGIN SOLUTION\n  b\n  c\n  // END SOLUTION\nd");
    assert_eq!(blank_out(&marked, 2..3), marked);
    assert_eq!(blank_out(&marked, 0..3), "// BEGIN SOLUTION\na\n  b\n  c\n  // END SOLUTION\nd");
    assert_eq!(blank_out(&marked, 9..10), marked);
}
