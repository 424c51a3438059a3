//! The answer sheets that the page writes, graded on the page.

use netsplit_grading::gradebook::Gradebook;
use netsplit_grading::user_key::UserKey;
use netsplit_web::browser::frame::Again;
use netsplit_web::state::grading::{Class, TeachersCopy};
use netsplit_web::state::model::Model;
use netsplit_web::state::model::teaching::change::LessonChange;
use netsplit_web::state::msg::ReadFile;

use crate::lessons::opened;
use crate::student::{EXAMPLE, answer, asking, cause_an_election, change, link_to, predict, sheet_of};

fn file(name: &str, text: &str) -> ReadFile {
    ReadFile { name: name.to_owned(), text: Ok(text.to_owned()) }
}

fn handed_in(link: &str, name: &str, work: impl Fn(&mut Model)) -> ReadFile {
    let mut model = opened(link, "", true);
    work(&mut model);
    change(&mut model, LessonChange::Sign(name.to_owned()));
    file("Cem_4711.md", &sheet_of(&model))
}

/// The rows without their header, if the teacher's browser has these drafts.
fn marks(drafts: &[&str], files: &[ReadFile]) -> Vec<String> {
    let mut class = Class::new(TeachersCopy::all(&opened("", "", true), drafts), 1);
    class.add(files);
    while class.advance() == Again::Yes {}
    class.csv(Gradebook::Plain).expect("memory takes it").lines().skip(1).map(str::to_owned).collect()
}

#[test]
fn each_file_is_a_row_whatever_is_in_it() {
    let text = asking(&["Why?"]);
    let link = link_to(&text);
    let files = [
        handed_in(&link, "ada@example.org", |it| {
            predict(it, 1);
            cause_an_election(it);
        }),
        handed_in(&link, "=Bob;+1", |it| answer(it, 0, "`predict 1.2 = 2`")),
        handed_in(&link, "", |it| predict(it, 0)),
        handed_in("#lesson=clocks", "Dan", |it| predict(it, 1)),
        file("eve.md", &text.replace("after = \"1s\", ", "")),
        ReadFile { name: "fay.pdf".to_owned(), text: Err("it is a PDF".to_owned()) },
    ];
    expect_test::expect![[r#"
        ada@example.org,ada@example.org,ada@example.org,1,1,1,1,
        '=Bob;'+1,'=Bob;'+1,,0,1,0,1,goals that were not handed in: election. 0 of 1 predictions were graded
        Cem_4711,,,0,1,0,1,goals that were not handed in: election
        Dan,Dan,,0,1,0,1,"this work names another lesson, clocks. goals that were not handed in: election. 0 of 1 predictions were graded"
        eve.md,,,0,1,,1,it contains no students and no links
        fay.pdf,,,0,1,,1,it is a PDF"#]].assert_eq(&marks(&[&text], &files).join("\n"));
    assert_eq!(marks(&[], &files), [""; 0], "neither a link nor Eve's file is the teacher's copy");
}

#[test]
fn a_prediction_is_graded_after_a_move_but_not_after_a_rewording() {
    let sheet = [handed_in(&link_to(EXAMPLE), "Ada", |it| predict(it, 1))];
    let after = |old, new| marks(&[&EXAMPLE.replace(old, new)], &sheet).remove(0);
    assert!(after("Five servers", "New.\n\nFive servers").starts_with("Ada,Ada,,0,1,1,1,"));
    let reworded = after("call themselves leader", "have crashed");
    assert!(
        reworded.starts_with("Ada,Ada,,0,1,0,1,") && reworded.contains("the lesson has changed"),
        "{reworded}"
    );
}

#[test]
fn a_name_on_a_sheet_does_not_change_its_seed() {
    let text = EXAMPLE.replace("level =", "personal = true\nlevel =");
    let sheet = handed_in(&link_to(&text), "Ada", cause_an_election);
    assert!(marks(&[&text], &[sheet])[0].starts_with("Ada,Ada,,1,1,"));
}

#[test]
fn a_lesson_without_goals_has_a_point_for_predicting_and_a_second_sheet_corrects_nothing() {
    let text = EXAMPLE.split("## Your turn").next().expect("it has a first step");
    let link = link_to(text);
    let files = [
        handed_in(&link, "Ada", |it| predict(it, 0)),
        handed_in(&link, "Bob", |_| {}),
        handed_in(&link, "ada", |it| predict(it, 1)),
    ];
    let rows = marks(&[text], &files);
    assert_eq!(Vec::from_iter(rows.iter().map(|row| &row[..16])), ["Ada,Ada,,1,1,0,1", "Bob,Bob,,0,1,0,1"]);
}

#[test]
fn a_point_that_needed_no_work_says_so() {
    let start = EXAMPLE.split("```predict").next().expect("it has an introduction");
    let text = format!("{start}```question\nask = \"Why?\"\n```\n");
    assert_eq!(
        marks(&[&text], &[handed_in(&link_to(&text), "Ada", |_| {})]),
        ["Ada,Ada,,1,1,0,0,the point is only for handing in; written answers may be blank"]
    );
}

#[test]
fn a_class_list_among_the_files_names_the_rows_and_takes_the_teachers_decisions() {
    let text = asking(&["Why?", "How?"]);
    let mut class = Class::new(TeachersCopy::all(&opened("", "", true), &[&text]), 1);
    class.add(&[
        file("participants.csv", "First name,Last name,Email address\nAda,Lovelace,a@b.org\nDi,Ng,d@b.org\n"),
        handed_in(&link_to(&text), "Lovelace, Ada", |it| answer(it, 1, "**So**,\n\n> =1+1")),
        handed_in(&link_to(&text), "me", cause_an_election),
    ]);
    let for_moodle = |class: &mut Class| {
        while class.advance() == Again::Yes {}
        class.csv(Gradebook::Moodle(UserKey::Mail)).expect("memory takes it")
    };
    let ada = "Email address,student,A leader alone\na@b.org,Ada Lovelace,0.00\n";
    assert_eq!(for_moodle(&mut class), ada);
    class.assign((1, 0), Some(1));
    assert_eq!(for_moodle(&mut class), [ada, "d@b.org,Di Ng,100.00\n"].concat());
    assert_eq!(
        class.answers_csv().expect("memory takes it"),
        "step,question,student,id,email,answer\nYour turn,How?,Ada Lovelace,a@b.org,a@b.org,\"**So**,  > =1+1\"\n"
    );
}
