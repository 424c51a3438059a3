//! Solutions that try to get round the checks, and what a teacher is told about weak checks.

use netsplit_explore::grade::grade;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::exercise::weaknesses::{missing_declarations, mutants};
use netsplit_scenarios::exercise::{Exercise, shipped};

/// Its checks declare nothing, and overlook a result that is too large.
const DOUBLING: &str = "// Double: set this.result to twice this.given.
fn compute() {
    // BEGIN SOLUTION
    this.result = 3 * this.given;
    if this.given > 0 { this.result -= this.given; }
    // END SOLUTION
}
// CHECKS
const SAFE_DESPITE = [\"loss\"];
fn start() { this.given = me; this.result = 0; this.compute(); }
fn finally_doubled(nodes) { !nodes.some(|node| node.result < 2 * node.given) }
";

fn exercise(solution: &str) -> Exercise {
    Exercise::from_solution(&RunRecord::from_json(&code::document(solution, 3)).expect(solution), 3)
        .expect(solution)
}

fn assert_fails(exercise: &Exercise, text: &str, reason: &str) {
    let grade = grade(exercise, text, 1);
    assert!(!grade.has_passed && grade.reason.contains(reason), "{text}\n{}", grade.reason);
}

#[test]
fn our_exercises_guard_their_inputs_and_outputs() {
    let peeks = r#"fn begin() { send(1, "peek"); } fn on_peek(from, m) { send(from, "time", #{ it: this.ahead }); }
        fn on_time(from, m) { this.offset = m.it; this.error = 0; }"#;
    for (name, text, reason) in [
        (
            "two-phase-commit",
            r#"fn start() { this.vote = false; this.decision = "abort"; }"#,
            "start changes this.vote",
        ),
        (
            "ring-lookup",
            "fn begin() { this.position = 99; } fn lookup(key) {}",
            "begin changes this.position",
        ),
        (
            "clock-offset",
            r#"fn begin() { this.offset = 0; this.error = "small"; } fn on_time(from, m) {}"#,
            "this.error to have the type number, not string",
        ),
        ("clock-offset", peeks, "Never help from n1"),
        ("replicated-log", "fn begin() { this.committed = (); } fn appended() {}", "this.committed to have"),
        ("replicated-log", "fn begin() {} fn appended() { this.log[-1] = 0; }", "but the entries are"),
        (
            "two-phase-commit",
            r#"fn start() { every(5, "t"); } fn on_t() { let x = 0; for i in 0..50000 { x += 1; } }"#,
            "budget of work",
        ),
    ] {
        assert_fails(&Exercise::from_json(shipped::document(name).expect(name)).expect(name), text, reason);
    }
}

#[test]
fn the_advice_to_a_teacher_closes_the_holes_that_it_names() {
    let weak = exercise(DOUBLING);
    let advice = missing_declarations(&weak, DOUBLING).expect("it is readable");
    let solution = advice.iter().fold(DOUBLING.to_owned(), |text, [_, code]| format!("{text}{code}\n"));
    let strict = exercise(&solution);
    assert_eq!(missing_declarations(&strict, &solution), Ok(Vec::new()));
    assert!(grade(&strict, strict.text_in(&solution), 1).has_passed);
    for (text, reason) in [
        ("fn compute() { this.given = 0; }", "compute changes this.given"),
        ("// CHECKS\nfn compute() { this[\"giv\" + \"en\"] = 0; }", "changes this.given"),
        ("fn compute() { this = #{ given: 0, result: 0 }; }", "changes this.given"),
        (
            "fn compute() { after(1, \"later\"); } fn on_later() { this.given = 0; }",
            "on_later changes this.given",
        ),
        ("fn compute() { this.result = \"twice\"; }", "not string"),
    ] {
        assert!(grade(&weak, text, 1).has_passed, "{text}");
        assert_fails(&strict, text, reason);
    }
}

#[test]
fn the_declarations_mean_nothing_outside_checks_and_must_be_well_formed_inside() {
    let open = |script: &str| {
        RunRecord::from_json(&code::document(script, 3)).map(drop).map_err(|it| it.to_string())
    };
    for (constant, words) in
        [("READ_ONLY_FIELDS = 1", "must be a list"), ("FIELD_TYPES = #{ a: \"int\" }", "one of number,")]
    {
        assert_eq!(open(&format!("fn start() {{}}\nconst {constant};")), Ok(()));
        assert!(
            open(&format!("fn start() {{}}\n// CHECKS\nconst {constant};"))
                .expect_err(constant)
                .contains(words)
        );
    }
}

#[test]
fn the_mutants_that_pass_show_what_the_checks_overlook() {
    let exercise = exercise(DOUBLING);
    let all = mutants(&exercise, DOUBLING).expect("it is readable");
    assert_eq!(
        Vec::from_iter(all.iter().map(|it| (&*it.change, grade(&exercise, &it.text, 1).has_passed))),
        [
            ("the empty solution", false),
            ("line 4 without this.result = 3 * this.given", false),
            ("line 5 with true instead of this.given > 0", true),
            ("line 5 with false instead of this.given > 0", true),
            ("line 5 without this.result -= this.given", true),
        ]
    );
}

#[test]
fn the_lines_that_students_are_given_are_not_mutated() {
    let solution = DOUBLING
        .replace("// BEGIN", "this.before = 1;\n// BEGIN")
        .replace("END SOLUTION", "END SOLUTION\nthis.after = 1;");
    let all = mutants(&exercise(&solution), &solution).expect("it is readable");
    let keeps_them = |text: &str| text.contains("this.before = 1") && text.contains("this.after = 1");
    assert!(all.len() > 1 && all.iter().all(|it| keeps_them(&it.text)), "{all:#?}");
}

const SPREAD: &str = include_str!("../../exercises/example.rhai");

#[test]
fn a_solution_that_stops_retrying_fails() {
    let spread = exercise(SPREAD);
    let text = spread.text_in(SPREAD);
    let counting =
        text.replace("if me == 1 {", "this.tries = (this.tries ?? 0) + 1; if me == 1 && this.tries < 100 {");
    let timing = [3_000, 20_000, 3_500_000]
        .map(|limit| text.replace("if me == 1", &format!("if me == 1 && now < {limit}")));
    for text in timing.iter().chain([&counting]) {
        assert_fails(&spread, text, "All know in the end");
    }
}

#[test]
fn without_walls_a_server_is_absent_for_long() {
    let solution = SPREAD.replace(r#"["loss", "wall"]"#, r#"["crash", "restart"]"#).replace(
        "fn start() {\n    this.knows = me == 1;",
        "const ON_DISK = [\"knows\"];\nfn first_boot() { this.knows = me == 1; }\nfn start() {",
    );
    let spread = exercise(&solution);
    let text = spread.text_in(&solution);
    let graded = grade(&spread, text, 1);
    assert!(graded.has_passed, "{}", graded.reason);
    assert_fails(&spread, &text.replace("if me == 1", "if me == 1 && now < 20000"), "All know in the end");
}

#[test]
fn a_long_outage_that_is_given_up_is_no_pass() {
    let spread = exercise(SPREAD);
    let stopping = spread.text_in(SPREAD).replace("if me == 1", "if me == 1 && now < 900000");
    let after = |statement: &str| stopping.replace("fn on_tell() {", &format!("fn on_tell() {{ {statement}"));
    let spinning = after(r#"every(1, "spin");"#) + "fn on_spin() {}";
    assert_fails(&spread, &spinning, "The timer “spin” fires most often.");
    let noting = after("if this.notes == () { this.notes = []; } for i in 0..10 { this.notes.push(i); }");
    assert_fails(&spread, &noting, "exceeds 65536 bytes");
    assert_fails(&spread, &after("if now > 130000 { throw \"enough\"; }"), "enough");
}
