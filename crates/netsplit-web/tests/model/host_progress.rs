//! What the host of an embedded page keeps for a student, and the score that it gets.

use netsplit_scenarios::exercise::{Exercise, shipped};
use netsplit_scenarios::lesson::naming::key_of;
use netsplit_scenarios::link::codec;
use netsplit_web::embed::host_request::{HostRequest, read};
use netsplit_web::embed::progress::Progress;
use netsplit_web::files::scorm::Package;
use netsplit_web::state::model::teaching::change::LessonChange;
use netsplit_web::state::model::{Model, Solution, exercise_key};
use netsplit_web::state::msg::{Msg, Origin};
use serde_json::{Value, json};

use crate::lessons::{learning, opened, settle};
use crate::student::{
    EXAMPLE, answer, answers, asking, cause_an_election, change, counted, link_to, predict, predictions,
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

    fn pass(&mut self, code: &str) {
        let exercise = exercise_key(self.model.sides().exercise().expect("an exercise is open"));
        self.model.update(Msg::Code(code.to_owned()));
        self.model.update(Msg::Solved(Solution { exercise, code: code.to_owned() }));
    }

    fn work(&mut self) -> Value {
        self.report()["state"]["work"].take()
    }

    /// The solution, its result and the latest draft, as the teacher sees them.
    fn reported_code(&mut self) -> Value {
        let all = self.report()["state"]["interactions"].take();
        json!([all[0]["student_response"], all[0]["result"], all[1]["student_response"]])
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
    first.pass(&format!("// {}\n{code}", noise(1_000)));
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
fn released_work_of_a_host_opens_in_a_lesson_that_arrives_later() {
    let stored: Value = serde_json::from_str(include_str!("../../../../tests/saved_work/65e1c6b/scorm.json"))
        .expect("it is JSON");
    let mut visit = Visit::new("", "?embed=1", &json!({ "work": stored["cmi.suspend_data"] }));
    let link = link_to(include_str!("../../../../tests/saved_work/65e1c6b/lesson.md")) + "&student=s01";
    crate::browser::Browser::default().send(&mut visit.model, Msg::Open(link, Origin::Host));
    assert!(answers(&visit.model)[0].starts_with("Any two majorities"));
}

#[test]
fn a_package_with_a_corrected_title_opens_the_work_on_the_one_before() {
    let text = asking(&["Why?"]);
    let mut first = Visit::new(&link_to(&text), SCORM, &Value::Null);
    cause_an_election(&mut first.model);
    answer(&mut first.model, 0, "Mine.");
    let retitled = link_to(&text.replace("A leader alone", "The lonely leader"));
    let second = Visit::new(&retitled, SCORM, &json!({ "work": first.work(), "turn": 1 })).model;
    assert_eq!((answers(&second), learning(&second).points()), (vec!["Mine."], (1, 1)));
}

#[test]
fn a_package_takes_what_another_tab_has_changed_and_keeps_its_own_changes() {
    let link = link_to(&asking(&["Why?", "How?"]));
    let work = Visit::work;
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

fn link_to_exercise(name: &str) -> String {
    Exercise::from_json(shipped::document(name).expect(name)).expect(name).fragment().to_string()
}

fn exercise_with(work: &Value) -> Visit {
    Visit::new(&link_to_exercise("clock-offset"), SCORM, &json!({ "work": work, "turn": 1 }))
}

#[test]
fn only_another_passing_solution_replaces_one_in_any_tab_or_visit() {
    let [mut first, mut second] = [(); 2].map(|()| exercise_with(&Value::Null));
    first.pass("// Right.");
    second.model.update(Msg::Code("// Draft.".to_owned()));
    let solved = first.work();
    second.hear(&json!({ "changes": [["", solved]], "turn": 2 }));
    let both = second.work();
    first.hear(&json!({ "changes": [[solved, both]], "turn": 2 }));
    for visit in [&mut first, &mut second, &mut exercise_with(&both)] {
        assert_eq!(visit.reported_code(), json!(["// Right.", "correct", "// Draft."]));
        assert_eq!(visit.work(), both);
    }
    second.pass("// Draft.");
    assert!(second.progress.follow(&second.model), "a report is due");
    first.hear(&json!({ "changes": [[both, second.work()]], "turn": 3 }));
    assert_eq!(first.reported_code(), json!(["// Draft.", "correct", "// Draft."]));
}

#[test]
fn a_draft_that_has_no_room_beside_the_solution_is_left_out_with_a_warning() {
    let words = noise(900);
    let (one, other) = words.split_at(words.len() / 2);
    let [solution, draft] = [one, other].map(|half| format!("// {half}"));
    let mut visit = exercise_with(&Value::Null);
    visit.pass(&solution);
    visit.model.update(Msg::Code(draft));
    assert_eq!(exercise_with(&visit.work()).reported_code(), json!([solution, "correct", solution]));
    assert!(visit.model.warning_about_work().is_some_and(|it| it.contains("no room")));
}

#[test]
fn released_code_and_the_solution_of_another_exercise_open_as_drafts() {
    let released = codec::encode(r#"{"code":"// Mine.","lessons":{},"work":1}"#);
    let mut other = Visit::new(&link_to_exercise("ring-lookup"), SCORM, &Value::Null);
    other.pass("// Mine.");
    for work in [json!(released), other.work()] {
        assert_eq!(exercise_with(&work).reported_code(), json!(["// Mine.", null, "// Mine."]));
    }
}

#[test]
fn the_package_is_what_the_header_names() {
    let mut model = opened("#lesson=clocks", "", true);
    for (msg, has_package) in [
        (Msg::Open(link_to_exercise("clock-offset"), Origin::Inside), true),
        (Msg::Open("#scenario=raft/playground".to_owned(), Origin::Inside), false),
        (Msg::Lesson(LessonChange::Step(0)), true),
    ] {
        model.update(msg);
        let title = Package::of(&model).map(|package| package.title);
        assert_eq!(title.as_deref(), has_package.then(|| model.title()));
    }
}

#[test]
fn a_prediction_is_judged_but_not_given_away_if_its_run_is_left_early() {
    for (choice, result) in [(0, "wrong"), (1, "correct")] {
        let model = opened(&link_to(EXAMPLE), SCORM, false);
        let spot = predictions(&model)[0];
        let mut visit = Visit { progress: Progress::of(&model), model };
        for change in [LessonChange::Choose(spot, choice), LessonChange::Reveal(spot), LessonChange::Next] {
            visit.model.update(Msg::Lesson(change));
        }
        assert_eq!(visit.report()["state"]["interactions"][0]["result"], result);
        assert_eq!(learning(&visit.model).predicted(spot).map(|it| it.right), Some(None));
    }
}
