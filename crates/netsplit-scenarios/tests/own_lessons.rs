//! A teacher's own lesson: its problems with their lines, its link, and its limits.

use netsplit_scenarios::lesson::markdown::without_solutions;
use netsplit_scenarios::lesson::own::{self, MARKDOWN, Markdown};
use netsplit_scenarios::lesson::verify;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_sim::time::{SimDuration, SimTime};

const EXAMPLE: &str = include_str!("../../../tests/lessons/same-for-all.md");

fn markdown() -> &'static Markdown {
    MARKDOWN.get().expect("tests have all parts")
}

fn problems(text: &str) -> String {
    let problems = markdown().lesson(text).map_or_else(|error| vec![error], |own| verify::problems(&own));
    Vec::from_iter(problems.iter().map(ToString::to_string)).join("\n")
}

#[test]
fn each_mistake_is_reported_with_its_line() {
    assert_eq!(problems(EXAMPLE), "");
    let mistakes = [
        ("level = 1", "level = 7", "5: level must be"),
        ("raft/playground", "raft/playgrund", "7: the gallery has no"),
        ("900ms", "soon", "13: at must be"),
        ("900ms", "7000s", "13: 7000.000 s lies after the end"),
        ("select = \"n1\"", "select = \"n9\"", "14: this run has no n9"),
        ("do:crash:n2", "do:crash:two", "17: the link: “crash:two” is not a control"),
        ("do:crash:n2", "do:slow:n1>n9:1s", "17: "),
        ("do:crash:n2", "lesson:cap/99", "17: the lesson cap has"),
        ("do:crash:n2", "javascript:alert(1)", "17: “javascript:alert(1)” is not one of"),
        ("nothing stops", "<img src=x>", "17: HTML is not allowed"),
        ("at_least = 2", "at_least = \"two\"", "30: expect.together.at_least must be"),
        ("at_least = 2", "at_least = 3", "20: no choice comes true"),
        ("at_most = 1", "at_most = 2", "20: choices 1 and 2 come true"),
        ("after = \"1s\"", "after = \"0s\"", "41: the untouched run meets"),
        ("after = \"1s\"", "node = \"n9\"", "43: expect"),
        ("1s crash:n1", "1s crash:n2", "41: the solution does not meet"),
        ("hint =", "may = [\"walls\"]\nhint =", "41: the solution does not count"),
        ("solution =", "# solution =", "41: this goal has no solution"),
        (
            "solution = [\"1s crash:n1\"]",
            "[[solution]]\nat = \"1s\"\ndo = { crash = \"n1\" }",
            "45: write each solution as",
        ),
        (
            "Five servers",
            "> ```question\n> ask = \"Why?\"\n> ```\n\n",
            "17: a question block must stand in a step",
        ),
        ("Five servers", &">".repeat(20_000), "17: text can be nested at most"),
        ("Five servers", &"x".repeat(own::BYTES), "1: a lesson has at most"),
    ];
    let said = mistakes.map(|(old, new, expected)| (problems(&EXAMPLE.replacen(old, new, 1)), expected));
    let wrong = Vec::from_iter(said.iter().filter(|(said, expected)| !said.starts_with(expected)));
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_wrong_value_is_reported_on_its_own_line_however_it_is_spelled() {
    let (front, step, choice) = ("minutes = 5", "select = \"n1\"", "at_least = 2 } }");
    for (above, added) in [
        (front, "\"seed\" = 'x' # here"),
        (front, "# may = []\nmay=['zz'] # here"),
        (front, "params.zz = 1 # here"),
        (front, "flaws = ['zz'] # here"),
        (front, "do = ['2s crash:n9'] # here"),
        (step, "params = { zz = 1 } # here"),
        (step, "'scenario'='raft/zz' # here"),
        (step, "'show'='zz' # here"),
        (step, "play = '1ms' # here"),
        (step, "[[do]]\ndo = { crash = 'n1' }\nat = 'soon' # here"),
        (choice, "[['choice']]\nsay = 'C'\nexpect.zz.a=1 # here"),
        (choice, "[[choice]]\nsay = 'C'\nexpect = { ops = { client = 'c9', outcome = 'ok' } } # here"),
    ] {
        let text = EXAMPLE.replacen(above, &format!("{above}\n{added}"), 1);
        let line = 1 + text.lines().position(|line| line.ends_with("# here")).expect("a line is marked");
        assert!(problems(&text).starts_with(&format!("{line}: ")), "{added}: {}", problems(&text));
    }
}

#[test]
fn the_link_has_the_lesson_without_its_solutions_however_the_file_was_saved() {
    let link = |text: &str| markdown().lesson(text).expect("it parses").fragment().to_string();
    let mut fragment = parse_fragment(&link(EXAMPLE)).expect("it is a link");
    assert_eq!(fragment.remarks(), [""; 0]);
    let text = fragment.take_markdown().expect("it has the text").expect("it is whole");
    assert_eq!(text, EXAMPLE.replace("solution = [\"1s crash:n1\"]\n", "").trim());
    assert_eq!(fragment.to_string(), "#lesson=own-a-leader-alone");
    for saved in
        [EXAMPLE.replace('\n', "\r\n"), EXAMPLE.replace('\n', "\r"), format!("\u{feff}\n{EXAMPLE}\n\n")]
    {
        assert!(own::is_lesson(&saved));
        assert_eq!(link(&saved), link(EXAMPLE));
    }
}

#[test]
fn the_students_copy_has_no_comments_but_keeps_text_that_looks_like_one() {
    let shown = "\n```python\n# Shown.\n```\n";
    let plain = EXAMPLE.replace("Cause another election.", "Cause election #2.") + shown;
    let commented = [
        ("+++\ntitle", "+++\n# Secret.\n\ntitle"),
        ("fresh = true", "fresh = true # Secret."),
        ("say = \"Two\"", "say = \"Two\"\t# Secret: it's \"right\"."),
        ("do = [\"1s cut:n1|n2,n3,n4,n5\"]", "do = [\"1s cut:n1|n2,n3,n4,n5\"] # Secret."),
        ("hint =", "# solution = [\n  #   \"1s pause:n1\"]\nhint ="),
        ("solution = [\"1s crash:n1\"]", "solution = [\"1s crash:n1\"]\n# Secret."),
    ];
    let commented = commented.iter().fold(plain.clone(), |text, (old, new)| text.replacen(old, new, 1));
    let [plain, own] = [&plain, &commented].map(|text| markdown().lesson(text).expect(text));
    assert_eq!((own.for_students(), own.fragment()), (plain.for_students(), plain.fragment()));
    assert!(own.for_students().contains("election #2.") && own.for_students().ends_with(shown));
    assert!(!without_solutions(&commented.replace("```goal", "```Goal")).contains("pause:n1"));
}

#[test]
fn a_copy_from_the_page_is_checked_with_the_solutions_of_its_original() {
    let copy = without_solutions(own::source("first-cut").expect("it is ours"));
    assert_eq!(problems(&copy), "");
    assert!(problems(&copy.replace("[\"walls\"]", "[]")).contains("the solution does not count"));
    let changed = copy.replace("\"delete-conflict\", at_least = 1", "\"delete-conflict\", at_least = 2");
    assert!(problems(&changed).contains("this goal has no solution"));
}

#[test]
fn a_step_carries_its_scenario_as_a_link_or_as_a_document() {
    let last_run = |text: &str| markdown().lesson(text).expect(text).lesson.record(2, None).expect(text);
    let record = last_run(&EXAMPLE.replace("\"raft/playground\"", r#"'{ "protocol": "raft", "nodes": 7 }'"#));
    assert_eq!(record.scenario.nodes, 7);
    for at in [SimTime::from_millis(5), record.scenario.until + SimDuration::from_millis(1)] {
        let text = own::with_step(EXAMPLE, &record, at);
        assert_eq!((&last_run(&text), problems(&text)), (&record, String::new()));
    }
}

#[test]
fn a_text_that_is_being_typed_gives_a_lesson_or_a_line_in_it() {
    for end in 0..EXAMPLE.len() {
        for text in [EXAMPLE[..end].to_owned(), [&EXAMPLE[..end], &EXAMPLE[end + 1..]].concat()] {
            let errors =
                markdown().lesson(&text).map_or_else(|error| vec![error], |own| verify::errors(&own));
            assert!(
                errors.iter().all(|error| (1..=text.lines().count() + 1).contains(&error.line)),
                "{text}"
            );
        }
    }
}

#[test]
fn a_personal_lesson_must_hold_for_other_seeds_too() {
    // The example relies on n1 being the leader.
    let said = problems(&EXAMPLE.replace("level =", "personal = true\nlevel ="));
    assert!(said.contains("the solution does not meet this goal (with the seed of student-"), "{said}");
}

#[test]
fn the_right_choice_must_not_depend_on_the_students_seed() {
    let copy = without_solutions(own::source("first-cut").expect("it is ours"));
    let (prediction, _) = copy.split_once("## Two leaders").expect("its goals come later");
    let said = problems(&prediction.replace("level =", "personal = true\nlevel ="));
    assert!(
        said.contains("the right choice depends on the student’s seed: it is choice 2 without an id"),
        "{said}"
    );
}

#[test]
fn a_text_that_does_not_fit_into_a_link_is_refused() {
    let noise = (0..9_000_u32).map(|it| format!("{:x} ", crc32fast::hash(&it.to_le_bytes())));
    let text = EXAMPLE.replace("Five servers", &String::from_iter(noise));
    assert!(text.len() < own::BYTES);
    assert!(problems(&text).contains("when compressed; split it"));
}
