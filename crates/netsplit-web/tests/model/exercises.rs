//! Solving an exercise: the student edits only their own text, and the link keeps the exercise.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::exercise::Exercise;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_web::state::model::{Model, cold_start};
use netsplit_web::state::msg::Msg;
use netsplit_web::state::options::Options;

const SOLUTION: &str = include_str!("../../../../exercises/example.rhai");

fn exercise() -> Exercise {
    let record = RunRecord::from_json(&code::document(SOLUTION, 3)).expect("it compiles");
    Exercise::from_solution(&record, 20).expect("it is an exercise")
}

fn page(fragment: &str) -> Model {
    cold_start(fragment, Options::default(), false)
}

#[test]
fn a_link_and_a_file_open_with_the_skeleton_in_the_editor() {
    let exercise = exercise();
    let mut dropped = page("");
    dropped.update(Msg::OpenDocument { text: exercise.to_json(), fragment: "#".to_owned() });
    for model in [page(&exercise.fragment().to_string()), dropped] {
        assert_eq!(model.sides().exercise(), Some(&exercise));
        assert_eq!(model.code_in_editor().as_deref(), Some(exercise.skeleton()));
    }
}

#[test]
fn a_shared_link_reopens_the_work_and_is_what_gets_graded() {
    let exercise = exercise();
    for (text, runs) in
        [(exercise.text_in(SOLUTION), true), ("fn start() {", false), ("fn all(f) { true }", false)]
    {
        let mut model = page(&exercise.fragment().to_string());
        model.update(Msg::Code(text.to_owned()));
        let program = exercise.program(if runs { text } else { exercise.skeleton() });
        assert_eq!(code::text(model.session().scenario()).as_deref(), Some(&*program), "{text}");

        let reopened = page(&model.shared());
        assert_eq!(
            (reopened.sides().exercise(), reopened.code_in_editor().as_deref()),
            (Some(&exercise), Some(text))
        );
        assert_eq!(reopened.ui().draft, model.ui().draft);
        assert!(reopened.ui().notices.is_empty(), "{:?}", reopened.ui().notices);
        let link = parse_fragment(&model.shared()).expect("it is a link");
        assert_eq!(exercise.text_in_link(link).as_deref(), Ok(text));
    }
}

#[test]
fn a_link_whose_exercise_is_cut_off_opens_its_run_and_has_the_reason() {
    let link = exercise().fragment().to_string();
    let model = page(&link[..link.len() - 12]);
    assert!(model.sides().linked_exercise().is_some_and(Result::is_err));
    assert!(model.code_in_editor().is_some_and(|text| text.contains("// CHECKS")));
}
