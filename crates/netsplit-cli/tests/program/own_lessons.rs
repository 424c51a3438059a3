//! `check-lesson`, and `check-solution` against a teacher's own lesson.

use netsplit_scenarios::lesson::own::MARKDOWN;
use netsplit_scenarios::link::{Position, share};

use crate::shell::{file_with, netsplit};

const LESSON: &str = include_str!("../../../../docs/examples/lesson.md");

/// The link to the solution of a lesson's goal, with the text of that lesson.
fn solved(text: &str) -> String {
    let own = MARKDOWN.get().expect("it is built in").lesson(text).expect("it parses");
    let (step, goal) = own.lesson.goals().next().expect("it has a goal");
    let record = own.lesson.solved(step, goal, None).expect("it has a solution").expect("that opens");
    let mut link = own.fragment();
    link.source = share(&record, &Position::default(), &[]).source;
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
fn only_the_teachers_copy_counts() {
    let file = file_with("teachers.md", LESSON);
    let eased = LESSON.replace("after = \"1s\", ", "").replace("1s crash:n1", "1s crash:n2");
    let grade = |text| netsplit(&["check-solution", "--lesson", &file, &solved(text)]);
    assert!(grade(LESSON).out.starts_with("✓ own-a-leader-alone/election: met"));
    assert_eq!(grade(&eased).out, "✗ own-a-leader-alone/election: not met\n");
    let called = netsplit(&["check-solution", &solved(&eased)]);
    assert!(called.code == 2 && called.err.contains("--lesson FILE"), "{called:?}");

    let sheet = file_with("own-sheet.md", "# A leader alone\n\n- One (right) `predict 1.2 = 1`\n");
    let called = netsplit(&["check-solution", "--lesson", &file, "--file", &sheet]);
    assert!(called.out.contains("chose 1, but choice 2 is correct"), "{called:?}");
    let called = netsplit(&["check-solution", "--lesson", &file, "--file", &sheet, "--csv"]);
    assert!(called.err.contains("chose 1") && called.err.contains("not handed in: election"), "{called:?}");
}
