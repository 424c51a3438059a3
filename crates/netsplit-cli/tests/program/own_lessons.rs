//! `check-lesson`, and `check-solution` against a teacher's own lesson.

use netsplit_scenarios::lesson::own::MARKDOWN;
use netsplit_scenarios::lesson::student::Student;
use netsplit_scenarios::link::{Position, share};

use crate::shell::{file_with, netsplit};

const LESSON: &str = include_str!("../../../../tests/lessons/same-for-all.md");

/// The link to the solution of a lesson's goal, with the text of that lesson.
fn solved(text: &str, student: Option<&Student>) -> String {
    let own = MARKDOWN.get().expect("it is built in").lesson(text).expect("it parses");
    let (step, goal) = own.lesson.goals().next().expect("it has a goal");
    let record = own.lesson.solved(step, goal, student).expect("it has a solution").expect("that opens");
    let mut link = own.fragment();
    link.source = share(&record, &Position::default(), &[]).source;
    link.student = student.map(|it| it.id().to_owned());
    link.to_string()
}

#[test]
fn a_lesson_passes_or_has_its_problems_listed_by_line() {
    let called = netsplit(&["check-lesson", &file_with("Week 3.md", LESSON)]);
    assert_eq!(
        (called.code, &*called.out),
        (0, "✓ own-a-leader-alone passes (steps: 2, predictions: 1, goals: 1)\n")
    );
    let file = file_with("untrue.md", &LESSON.replace("1s crash:n1", "1s crash:n2"));
    let called = netsplit(&["check-lesson", &file, "--link"]);
    assert_eq!((called.code, called.out), (3, format!("{file}:41: the solution does not meet this goal\n")));
    assert_eq!(netsplit(&["check-lesson", "no-such.md"]).code, 2);
}

#[test]
fn a_figure_that_is_too_large_for_its_buttons_is_a_problem() {
    let long_log = ["raft 3\nS1 is elected\n", &"S1 writes A\n".repeat(5)].concat();
    for (scene, code) in [("raft 3\n", 0), ("raft 7\n", 3), (&long_log, 3)] {
        let text = format!("{LESSON}\n```netsplit\n{scene}offer S1 crashes\n```\n");
        let called = netsplit(&["check-lesson", &file_with("large-figure.md", &text)]);
        let problem = format!(":{}: this figure loses its buttons", text.lines().count() - 1);
        assert_eq!((called.code, called.out.contains(&problem)), (code, code == 3), "{called:?}");
    }
}

#[test]
fn all_missing_settings_are_named_at_once() {
    let text = ["topic =", "level =", "scenario ="]
        .iter()
        .fold(LESSON.to_owned(), |text, key| text.replacen(key, "#", 1));
    let called = netsplit(&["check-lesson", &file_with("incomplete.md", &text)]);
    assert!(called.out.ends_with(": the settings topic, level and scenario are missing\n"), "{called:?}");
}

#[test]
fn only_the_teachers_copy_counts() {
    let file = file_with("teachers.md", LESSON);
    let eased = LESSON.replace("after = \"1s\", ", "").replace("1s crash:n1", "1s crash:n2");
    let grade = |text| netsplit(&["check-solution", "--lesson", &file, &solved(text, None)]);
    assert!(grade(LESSON).out.starts_with("✓ own-a-leader-alone/election: met"));
    assert_eq!(grade(&eased).out, "✗ own-a-leader-alone/election: not met\n");
    let called = netsplit(&["check-solution", &solved(&eased, None)]);
    assert!(called.code == 2 && called.err.contains("--lesson FILE"), "{called:?}");

    let sheet = file_with("own-sheet.md", "# A leader alone\n\n- One (right) `predict 1.2 = 1`\n");
    let called = netsplit(&["check-solution", "--lesson", &file, "--file", &sheet]);
    assert!(called.out.contains("chose 1, but choice 2 is correct"), "{called:?}");
    let called = netsplit(&["check-solution", "--lesson", &file, "--file", &sheet, "--csv"]);
    assert!(called.err.contains("chose 1") && called.err.contains("not handed in: election"), "{called:?}");
}

#[test]
fn a_seed_made_from_a_name_counts_only_for_students_of_that_name() {
    let for_any_leader =
        r#"["1s cut:n1,n2|n3,n4,n5", "2s heal", "3s cut:n3,n4|n1,n2,n5", "4s heal", "5s crash:n5"]"#;
    let text =
        LESSON.replace("level =", "personal = true\nlevel =").replace(r#"["1s crash:n1"]"#, for_any_leader);
    let link = solved(&text, Student::new("Sam").as_ref());
    let table = format!("Name,Email,Link\nSam,a@x.org,{link}\nSam,b@x.org,{link}\nAda,c@x.org,{link}\n");
    let (lesson, table) = (file_with("personal.md", &text), file_with("personal.csv", &table));
    let called = netsplit(&["check-solution", "--lesson", &lesson, "--file", &table, "--csv"]);
    let marks = csv::Reader::from_reader(called.out.as_bytes()).into_records();
    let passed = Vec::from_iter(marks.map(|row| &row.expect("it is a table")[3] == "yes"));
    assert_eq!(passed, [true, true, false], "{called:?}");
}

#[test]
fn a_control_finds_each_students_leader_and_a_formula_gets_a_warning() {
    let text = LESSON
        .replace("level =", "personal = true\nlevel =")
        .replace("crash:n1", "crash:leader")
        .replacen("Five servers", "$n = 5$ servers", 1);
    let (start, rest) = text.split_once("```predict").expect("it has a prediction");
    let text = [start, rest.split_once("```").expect("that ends").1].concat();
    let called = netsplit(&["check-lesson", &file_with("leader.md", &text)]);
    assert!(
        called.code == 0 && called.err.contains("warning: “$n = 5$” is shown as it is written"),
        "{called:?}"
    );
    let one_server = text.replace("1s crash:leader", "1s crash:n1");
    assert_eq!(netsplit(&["check-lesson", &file_with("one-server.md", &one_server)]).code, 3);
}

#[test]
fn the_templates_give_each_student_a_run_and_pass_with_all_of_them() {
    let in_chapter = include_str!("../../../../lessons/README.md").split("````").nth(1).expect("it has one");
    for text in [include_str!("../../../../docs/examples/lesson.md"), in_chapter.trim_start_matches("text\n")]
    {
        assert!(MARKDOWN.get().expect("it is built in").lesson(text).expect("it parses").lesson.personal);
        let called = netsplit(&["check-lesson", &file_with("template.md", text)]);
        assert_eq!(called.code, 0, "{called:?}");
    }
}

#[test]
fn the_copy_for_students_is_the_lesson_without_its_solutions() {
    let called = netsplit(&["check-lesson", &file_with("with-solutions.md", LESSON), "--for-students"]);
    assert_eq!((called.code, called.out), (0, LESSON.replace("solution = [\"1s crash:n1\"]\n", "")));
    let untrue = file_with("unsolved.md", &LESSON.replace("1s crash:n1", "1s crash:n2"));
    let called = netsplit(&["check-lesson", &untrue, "--for-students"]);
    assert!(called.code == 3 && called.out.is_empty() && called.err.contains("does not meet"), "{called:?}");
}

#[test]
fn a_number_that_the_run_does_not_have_is_a_problem_wherever_it_is_written() {
    let places = [
        ("do:crash:n2", "do:ACTION", 17),
        ("\"1s cut:", "\"1s ACTION\", \"1s cut:", 21),
        ("\"1s crash:n1\"", "\"1s crash:n1\", \"2s ACTION\"", 45),
        ("fresh = true", "do = [\"3s ACTION\"]", 36),
        ("level = 1", "do = [\"3s ACTION\"]\nlevel = 1", 5),
    ];
    let actions = [
        ("timer:n1:99", "timers, numbered from 0"),
        ("ask:c1:read:0:by:99", "1 to 5 replicas"),
        ("ask:c1:read:0:by:6", "1 to 5 replicas"),
        ("tamper:n2>n1:99", "ways to tamper"),
        ("tamper:n9>n1:0", "this run has no n9"),
    ];
    let in_control = actions.map(|action| (places[0], action));
    for ((old, new, line), (action, problem)) in
        in_control.into_iter().chain(places.map(|it| (it, actions[0])))
    {
        let file = file_with("numbers.md", &LESSON.replacen(old, &new.replace("ACTION", action), 1));
        let called = netsplit(&["check-lesson", &file]);
        let is_listed = |said: &str| said.starts_with(&format!("{file}:{line}: ")) && said.contains(problem);
        assert!(called.code == 3 && called.out.lines().any(is_listed), "{new}, {action}: {called:?}");
    }
}

#[test]
fn a_fence_that_is_meant_as_a_figure_and_is_none_is_a_problem() {
    for (label, code) in [("netspilt", 3), ("{.netsplit}", 3), ("net-split title", 3), ("text", 0)] {
        let file = file_with("mistyped.md", &format!("{LESSON}\n```{label}\nraft 3\n```\n"));
        let called = netsplit(&["check-lesson", &file]);
        let problem = format!("{file}:{}: this fence stays code", LESSON.lines().count() + 2);
        assert_eq!((called.code, called.out.starts_with(&problem)), (code, code == 3), "{called:?}");
    }
}

/// Steps whose sequences have a comment in the place of each `@`.
const WITH_SEQUENCES: &str = r#"
## Figures

```netsplit
raft 3@
"Term #1"@
S1 is elected
S1 writes C#@
```

> ```netsplit
> cp 2
> S1 crashes@
> ```

## A sequence

```step
scenario = """
raft 3
S1 is elected@
"""
```

```goal
name = "two-leaders"
say = "Make two servers lead at once."
expect = { together = { name = "role", is = "leader", at_least = 2 } }
solution = "S2 is elected by S3"
```

## Escaped

```step
scenario = "raft 3@\nS1 is elected"
```

Look.
"#;

#[test]
fn the_copy_for_students_has_no_comments_in_its_sequences() {
    let [commented, plain] =
        [" # Secret", ""].map(|comment| [LESSON, &WITH_SEQUENCES.replace('@', comment)].concat());
    for option in ["--for-students", "--link"] {
        let [commented, plain] = [&commented, &plain]
            .map(|text| netsplit(&["check-lesson", &file_with("lesson.md", text), option]));
        assert_eq!((commented.code, commented.out), (0, plain.out));
    }
}

#[test]
fn a_puzzle_is_solved_without_the_comments_that_only_the_teacher_has() {
    let puzzles = include_str!("../../../../lessons/exam-puzzles.md");
    let commented = puzzles.replacen("messages A B C\n", "# Secret\nmessages A B C # Secret\n# Secret\n", 1);
    let file = file_with("puzzles.md", &commented);
    let called = netsplit(&["check-solution", "--lesson", &file, &solved(puzzles, None)]);
    assert!(called.out.contains("/vector: met"), "{called:?}");
}
