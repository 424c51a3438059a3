//! What the host of an embedded page keeps for a student, and the score that it gets.

use netsplit_scenarios::exercise::{Exercise, shipped};
use netsplit_scenarios::lesson::naming::key_of;
use netsplit_web::embed::host_request::{HostRequest, read};
use netsplit_web::embed::progress::Progress;
use netsplit_web::files::scorm::Package;
use netsplit_web::state::model::teaching::change::LessonChange;
use netsplit_web::state::model::{Model, exercise_key};
use netsplit_web::state::msg::Msg;
use serde_json::{Value, json};

use crate::lessons::{learning, opened, settle};
use crate::student::{
    EXAMPLE, answer, answers, asking, cause_an_election, change, counted, link_to, predict,
};

const SCORM: &str = "?embed=1&scorm=1";

struct Visit {
    model: Model,
    progress: Progress,
}

impl Visit {
    fn new(link: &str, query: &str, state: &Value) -> Self {
        let model = opened(link, query, true);
        let mut visit = Self { progress: Progress::of(&model), model };
        visit.hear(state);
        visit
    }

    fn hear(&mut self, state: &Value) {
        self.progress.follow(&self.model);
        let Some(HostRequest::State(kept)) =
            read(&json!({ "subject": "SPLICE.getState.response", "state": state }))
        else {
            panic!("{state} is a state")
        };
        self.progress.restore(&mut self.model, kept, false);
        settle(&mut self.model);
    }

    fn report(&mut self) -> Value {
        self.progress.follow(&self.model);
        self.progress.report(&mut self.model, true).expect("it was used").messages(1).remove(0)
    }
}

/// Text that does not compress.
fn noise(words: usize) -> String {
    (0..words).map(|word| key_of(&[&word.to_string()]) + " ").collect()
}

#[test]
fn the_state_has_the_work_even_if_it_arrives_late() {
    let link = link_to(&asking(&["Why?", "How?"]));
    let mut first = Visit::new(&link, "?embed=1", &Value::Null);
    cause_an_election(&mut first.model);
    predict(&mut first.model, 0);
    answer(&mut first.model, 0, "Old.");
    let mut second = Visit::new(&link, "?embed=1", &Value::Null);
    answer(&mut second.model, 1, "New.");
    second.hear(&first.report()["state"]);
    assert_eq!((counted(&second.model), answers(&second.model)), (Some((0, Some(1))), vec!["Old.", "New."]));
    assert_eq!(learning(&second.model).points(), (1, 1));
    change(&mut second.model, LessonChange::StartAgain);
    assert_eq!(second.report()["score"], 1.0);
}

#[test]
fn a_released_state_keeps_its_score_and_closing_the_lesson_does_not_raise_it() {
    let released = json!({ "netsplit": 1, "fragment": "#lesson=clocks/3", "met": 1, "of": 2 });
    let mut visit = Visit::new("#lesson=clocks", "?embed=1", &released);
    assert_eq!((learning(&visit.model).step(), &visit.report()["score"]), (2, &json!(0.5)));
    change(&mut visit.model, LessonChange::Close);
    let report = visit.report();
    assert_eq!(report["score"], 0.5);
    assert_eq!(Visit::new("#lesson=clocks", "?embed=1", &report["state"]).report()["score"], 0.5);
    assert_eq!(Visit::new("#scenario=raft/playground", "?embed=1", &Value::Null).report()["score"], 1.0);
}

#[test]
fn a_package_leaves_out_the_longest_text_and_says_so() {
    let link = link_to(&asking(&["Why?", "How?"]));
    let mut first = Visit::new(&link, SCORM, &Value::Null);
    predict(&mut first.model, 1);
    cause_an_election(&mut first.model);
    answer(&mut first.model, 0, "Short.");
    answer(&mut first.model, 1, &noise(1_000));
    let work = first.report()["state"]["work"].clone();
    assert!(work.as_str().is_some_and(|it| it.len() <= 4_096));
    assert!(first.model.warning_about_work().is_some_and(|it| it.ends_with("in step 2.")));
    let second = Visit::new(&link, SCORM, &json!({ "work": work })).model;
    assert_eq!((counted(&second), answers(&second)), (Some((1, Some(1))), vec!["Short.", ""]));
    assert_eq!((learning(&second).step(), learning(&second).points()), (1, (1, 1)));
}

#[test]
fn an_exercise_scores_once_it_is_solved_and_a_package_keeps_the_last_code_that_fits() {
    let exercise = Exercise::from_json(shipped::document("paxos").expect("it is ours")).expect("it is valid");
    let (link, code) = (exercise.fragment().to_string(), format!("// Mine.\n{}", exercise.skeleton()));
    let mut first = Visit::new(&link, SCORM, &Value::Null);
    first.model.update(Msg::Code(code.clone()));
    assert_eq!((&first.report()["score"], first.model.warning_about_work()), (&json!(0.0), None));
    first.model.update(Msg::Code(format!("// {}\n{code}", noise(1_000))));
    first.model.update(Msg::Solved(exercise_key(&exercise)));
    let report = first.report();
    assert!(
        report["score"] == 1.0 && first.model.warning_about_work().is_some_and(|it| it.contains("no room"))
    );
    let second = Visit::new(&link, SCORM, &json!({ "work": report["state"]["work"] }));
    assert_eq!(second.model.code_in_editor(), Some(code));
    assert_eq!(Visit::new(&link, "?embed=1", &report["state"]).report()["score"], 1.0);
}

#[test]
fn a_package_has_the_title_as_text_and_no_student() {
    let text = EXAMPLE.replace("\"A leader alone\"", r#"'R & W <b>"{task}"'"#);
    let package =
        Package::of(&opened(&(link_to(&text) + "&student=ada"), "", true)).expect("a lesson is open");
    for (name, text) in &package.files()[..2] {
        assert!(
            text.contains("<title>R &amp; W &lt;b>&quot;{task}&quot;</title>") && !text.contains("student="),
            "{name}"
        );
    }
}

#[test]
fn the_data_of_a_released_package_opens_whole() {
    let link = link_to(include_str!("../../../../tests/saved_work/65e1c6b/lesson.md")) + "&student=s01";
    let stored: Value = serde_json::from_str(include_str!("../../../../tests/saved_work/65e1c6b/scorm.json"))
        .expect("it is JSON");
    let mut visit = Visit::new(&link, SCORM, &json!({ "work": stored["cmi.suspend_data"], "turn": 1 }));
    assert!(visit.progress.has_worked(), "opening reports the restored score");
    let state = visit.report()["state"].take();
    assert_eq!(
        (&state["points"], &state["turn"], &state["at_end"]),
        (&json!([1, 2]), &json!(1), &json!(true))
    );
    let interactions = state["interactions"].as_array().expect("a list").iter();
    let lines = interactions.map(|it| format!("{} {} {}\n", it["id"], it["student_response"], it["result"]));
    expect_test::expect![[r#"
        "1.2_prediction_All_five_crash_at_1_s_and_only_n1_and" "No" "correct"
        "2.1_goal_Cause_another_election" "Goal met" "correct"
        "3.1_goal_At_2_s_no_server_may_be_leader" null null
        "3.2_answer_Why_does_Raft_need_a_majority_and_not_just_two" "Any two majorities overlap, so there is only one leader per term." "neutral"
    "#]].assert_eq(&String::from_iter(lines));
}

#[test]
fn a_package_takes_what_another_tab_has_changed_and_keeps_its_own_changes() {
    let link = link_to(&asking(&["Why?", "How?"]));
    let work = |visit: &mut Visit| visit.report()["state"]["work"].take();
    let mut first = Visit::new(&link, SCORM, &json!({ "turn": 1 }));
    answer(&mut first.model, 0, "Early.");
    assert_eq!(first.report()["state"]["at_end"], false);
    let base = work(&mut first);
    let mut second = Visit::new(&link, SCORM, &json!({ "work": base, "turn": 1 }));
    answer(&mut second.model, 0, "Later.");
    cause_an_election(&mut second.model);
    answer(&mut first.model, 1, "Meanwhile.");
    first.hear(&json!({ "changes": [[base, work(&mut second)]], "turn": 2 }));
    assert_eq!(
        (answers(&first.model), learning(&first.model).points()),
        (vec!["Later.", "Meanwhile."], (1, 1))
    );
    // Otherwise the tabs would send each other their work for ever.
    let (base, merged) = (work(&mut second), work(&mut first));
    second.hear(&json!({ "changes": [[base, merged]], "turn": 2 }));
    assert_eq!(work(&mut second), merged);
}

#[test]
fn an_exercise_takes_the_code_of_another_tab() {
    let exercise = Exercise::from_json(shipped::document("paxos").expect("it is ours")).expect("it is valid");
    let (link, code) = (exercise.fragment().to_string(), format!("// Mine.\n{}", exercise.skeleton()));
    let [mut first, mut second] = [(); 2].map(|()| Visit::new(&link, SCORM, &json!({ "turn": 1 })));
    first.model.update(Msg::Code(code.clone()));
    second.hear(&json!({ "changes": [["", first.report()["state"]["work"]]], "turn": 2 }));
    assert_eq!(second.report()["state"]["interactions"][0]["student_response"], code);
    let older = first.report()["state"]["work"].take();
    second.model.update(Msg::Code(format!("// Newer.\n{code}")));
    second.hear(&json!({ "changes": [["", older]], "turn": 3 }));
    assert!(second.model.code_in_editor().is_some_and(|it| it.starts_with("// Newer.")));
}
