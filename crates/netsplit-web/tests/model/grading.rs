//! The answer sheets that the page writes, graded on the page.

use netsplit_grading::gradebook::Gradebook;
use netsplit_grading::user_key::UserKey;
use netsplit_scenarios::lesson::{self, own::MARKDOWN};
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
    let mut class = Class::new(TeachersCopy::all(&opened("", "", true), drafts));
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
        Dan,Dan,,,1,,1,"not graded: this sheet was made from another lesson, clocks"
        fay.pdf,,,0,1,,1,it is a PDF
        eve.md,,,0,1,,1,"this is a lesson or an exercise, and not a student’s work on one""#]]
    .assert_eq(&marks(&[&text], &files).join("\n"));
    assert_eq!(marks(&[], &files), [""; 0], "neither a link nor Eve's file is the teacher's copy");
}

#[test]
fn a_prediction_is_graded_after_a_move_but_not_after_a_rewording() {
    let sheet = [handed_in(&link_to(EXAMPLE), "Ada", |it| predict(it, 1))];
    let after = |old, new| marks(&[&EXAMPLE.replace(old, new)], &sheet).remove(0);
    assert!(after("Five servers", "New.\n\nFive servers").starts_with("Ada,Ada,,0,1,1,1,"));
    let reworded = EXAMPLE.replace("call themselves leader", "have crashed");
    assert!(marks(&[&reworded], &sheet)[0].starts_with("Ada,Ada,,,1,,1,\"not graded"));
    let older = marks(&[&reworded], &sheet.each_ref().map(without_digest)).remove(0);
    assert!(older.starts_with("Ada,Ada,,0,1,0,1,") && older.contains("the lesson has changed"), "{older}");
}

/// The sheet as earlier releases wrote it.
fn without_digest(sheet: &ReadFile) -> ReadFile {
    let lines =
        sheet.text.as_ref().expect("it is text").lines().filter(|line| !line.contains("lesson-digest"));
    file(&sheet.name, &Vec::from_iter(lines).join("\n"))
}

#[test]
fn of_several_drafts_the_one_that_was_handed_out_grades() {
    let sheet = handed_in(&link_to(EXAMPLE), "Ada", cause_an_election);
    let harder = EXAMPLE.replace("after = \"1s\", at_least = 1", "after = \"1s\", at_least = 9");
    for sheet in [sheet.clone(), without_digest(&sheet)] {
        assert!(marks(&[&harder, EXAMPLE], &[sheet])[0].starts_with("Ada,Ada,,1,1,"));
    }
    assert!(marks(&[&harder], &[without_digest(&sheet)])[0].starts_with("Ada,Ada,,0,1,"));

    let proof = sheet.text.iter().flat_map(|text| text.lines()).find(|line| line.contains("goal="));
    let links = [file("links.txt", &format!("Ada: {}", proof.expect("the goal is met")))];
    assert!(marks(&[EXAMPLE], &links)[0].starts_with("Ada,,,1,1,"));
    assert_eq!(marks(&[&harder, EXAMPLE], &links), [""; 0], "a bare link does not say which");

    assert!(marks(&[&harder], &[sheet])[0].starts_with("Ada,Ada,,,1,,1,\"not graded"));
}

#[test]
fn a_lesson_that_is_dropped_with_its_sheets_grades_those_of_the_copy_for_students() {
    let own = MARKDOWN.get().expect("it is built in").lesson(EXAMPLE).expect("it parses");
    let sheet = handed_in(&link_to(own.for_students()), "Ada", cause_an_election);
    for sheet in [without_digest(&sheet), sheet] {
        let rows = marks(&[], &[file("week-3.md", EXAMPLE), sheet]);
        assert!(rows.len() == 1 && rows[0].starts_with("Ada,Ada,,1,1,"), "{rows:?}");
    }
}

#[test]
fn a_digest_changes_with_what_decides_a_mark_and_with_nothing_else() {
    let digest = |text: &str| MARKDOWN.get().expect("it is built in").lesson(text).expect(text).lesson.digest;
    expect_test::expect!["43f73c9d"].assert_eq(&digest(EXAMPLE));
    for (old, new, is_same) in [
        ("Five servers", "All five servers", true),
        ("Cause another election", "Make them vote again", true),
        ("## Your turn", "## A break\n\nRest.\n\n## Your turn", true),
        ("1s crash:n1", "1.1s crash:n1", true),
        ("A leader alone", "Another lesson", false),
        ("level =", "personal = true\nlevel =", false),
        ("level =", "may = [\"walls\"]\nlevel =", false),
        ("level =", "seed = 3\nlevel =", false),
        ("fresh = true", "seed = 3", false),
        ("name = \"election\"", "name = \"vote\"", false),
        ("name = \"election\"", "name = \"election\"\nat = \"2s\"", false),
        ("name = \"election\"", "name = \"election\"\nmay = [\"walls\"]", false),
        ("after = \"1s\"", "after = \"2s\"", false),
        ("1s cut:", "1.1s cut:", false),
        ("at = \"2s\"", "at = \"3s\"", false),
        ("at_least = 2", "at_least = 3", false),
        ("\"One\"", "\"Just one\"", false),
    ] {
        assert!(EXAMPLE.contains(old), "{old}");
        assert_eq!(digest(&EXAMPLE.replace(old, new)) == digest(EXAMPLE), is_same, "{new}");
    }
}

/// A sheet that names an earlier digest would get no marks. So add a lesson instead of changing what one grades.
#[test]
fn our_lessons_keep_their_digests_in_every_language() {
    let mut digests = Vec::new();
    for item in lesson::all() {
        let digest = item.english().expect(item.name).digest;
        assert_eq!(item.lesson_in("de").expect(item.name).expect(item.name).digest, digest, "{}", item.name);
        digests.push(format!("{} {digest}\n", item.name));
    }
    digests.sort();
    expect_test::expect_file!["lesson_digests.txt"].assert_eq(&digests.concat());
}

#[test]
fn a_name_on_a_sheet_does_not_change_its_seed() {
    let text = EXAMPLE.replace("level =", "personal = true\nlevel =");
    // Only a package whose platform has no id opens a personal lesson without one.
    let mut model = opened(&link_to(&text), "?embed=1&scorm=1", true);
    cause_an_election(&mut model);
    change(&mut model, LessonChange::Sign("Ada".to_owned()));
    let sheet = file("Cem_4711.md", &sheet_of(&model));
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
    let mut class = Class::new(TeachersCopy::all(&opened("", "", true), &[&text]));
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

#[test]
fn a_row_without_marks_does_not_count_as_graded() {
    let link = link_to(EXAMPLE);
    let sheets = [(&*link, "Ada"), (&link, "Bob"), ("#lesson=clocks", "Dan")];
    let mut class = Class::new(TeachersCopy::all(&opened("", "", true), &[EXAMPLE]));
    class.add(&sheets.map(|(link, name)| handed_in(link, name, |it| predict(it, 1))));
    while class.advance() == Again::Yes {}
    assert_eq!(class.graded(), 2);
}

#[test]
fn a_lesson_with_comments_in_a_sequence_grades_the_sheets_of_copies_with_and_without_them() {
    let step = "\n## More\n\n```step\nscenario = \"\"\"\nraft 3 # Secret\n\"\"\"\n```\n\nLook.\n";
    let text = EXAMPLE.to_owned() + step;
    for copy in [text.clone(), text.replace(" # Secret", "")] {
        let digest = MARKDOWN.get().expect("it is built in").lesson(&copy).expect("it parses").lesson.digest;
        let ReadFile { text: sheet, .. } =
            without_digest(&handed_in(&link_to(&copy), "Ada", cause_an_election));
        let sheet = file("Ada.md", &format!("{}\n`lesson-digest={digest}`\n", sheet.expect("it is text")));
        let rows = marks(&[], &[file("week-3.md", &text), sheet]);
        assert!(rows.len() == 1 && rows[0].starts_with("Ada,Ada,,1,1,"), "{rows:?}");
    }
}
