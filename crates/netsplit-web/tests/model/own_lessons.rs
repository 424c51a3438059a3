//! A teacher's own lesson on the page: opening it, and editing it.

use netsplit_scenarios::lesson::Control;
use netsplit_scenarios::link::Position;
use netsplit_web::state::model::Model;
use netsplit_web::state::model::teaching::change::{LessonChange, LessonEdit};
use netsplit_web::state::msg::Msg;

use crate::lessons::{goal_is_met, learning, opened, settle};

const LESSON: &str = include_str!("../../../../tests/lessons/same-for-all.md");

fn with_file(text: &str, query: &str, link: &str) -> Model {
    let mut model = opened("", query, true);
    model.update(Msg::OpenDocument { text: text.to_owned(), fragment: link.to_owned() });
    model
}

fn edit(model: &mut Model, edit: LessonEdit) {
    model.update(Msg::Lesson(LessonChange::Edit(edit)));
}

fn retype(model: &mut Model, old: &str, new: &str) {
    edit(model, LessonEdit::Type(model.lesson_draft().expect("it is open").text.replace(old, new)));
    edit(model, LessonEdit::Preview);
}

fn control(model: &mut Model, text: &str) {
    model.update(Msg::Lesson(LessonChange::Do(Control::parse(text).expect(text))));
    settle(model);
}

fn error_line(model: &Model) -> Option<usize> {
    Some(model.lesson_draft()?.read.as_ref().err()?.line)
}

#[test]
fn a_file_becomes_a_link_in_which_a_student_meets_the_goal() {
    let teacher = with_file(LESSON, "", "#src=https://example.org/a.md&lesson=own/2&student=ada");
    let mut student = opened(&teacher.fragment(&Position::default()), "", true);
    assert_eq!(learning(&student).place().to_string(), "own-a-leader-alone/2");
    assert!(learning(&student).lesson().goals().all(|(_, goal)| goal.solution.is_none()));
    control(&mut student, "crash:n1");
    control(&mut student, "go:2s");
    assert!(goal_is_met(&student, "election"));
    let proof = &student.met()[0].link;
    assert!(proof.ends_with("&goal=election&student=ada"), "{proof}");
    assert_eq!(opened(proof, "", true).session().record(), student.session().record());
}

#[test]
fn a_file_with_an_error_opens_in_the_editor_unless_the_page_is_embedded() {
    let text = LESSON.replace("do:crash:n2", "do:crash:n9");
    assert_eq!(error_line(&with_file(&text, "", "#")), Some(17));
    let embedded = with_file(&text, "embed=1", "#");
    assert!(embedded.ui().shown_notice().expect("it says so").text.contains("error in line 17"));
}

#[test]
fn the_teachers_run_survives_edits_and_errors_and_becomes_a_step() {
    let mut model = opened("#lesson=cap", "", true);
    let steps = learning(&model).lesson().steps.len();
    control(&mut model, "crash:n2");
    let run = model.session().record().clone();
    edit(&mut model, LessonEdit::Copy);
    retype(&mut model, "title = \"", "title = Our ");
    assert_eq!(error_line(&model), Some(2));
    retype(&mut model, "title = Our ", "title = \"Our ");
    assert!(learning(&model).lesson().name.starts_with("own-our-"));
    assert_eq!(*model.session().record(), run);

    edit(&mut model, LessonEdit::AddRun);
    assert_eq!(learning(&model).step(), steps);
    assert_eq!(learning(&model).original(steps).expect("it opens").script, run.script);
    edit(&mut model, LessonEdit::Follow(1));
    assert_eq!(learning(&model).step(), 0);
}
