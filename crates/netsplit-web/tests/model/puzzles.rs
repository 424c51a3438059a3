//! A lesson whose steps are sequences.

use netsplit_scenarios::lesson::Control;
use netsplit_scenarios::lesson::solution::{CheckRequest, check};
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_sim::id::NodeId;
use netsplit_web::state::drafts::{StoredDraft, StoredDrafts};
use netsplit_web::state::model::sequence::SequenceChange;
use netsplit_web::state::model::teaching::change::LessonChange;
use netsplit_web::state::msg::{Msg, Selection};

use crate::sequences::Author;

fn proof(student: &mut Author) -> Option<String> {
    student.watch();
    student.0.lesson().unwrap().goals().states()[0].met.clone().map(|(_, link)| link)
}

#[test]
fn a_puzzle_that_is_solved_by_pointing_has_a_short_proof_that_counts_and_opens_its_lines() {
    let mut student = Author::of_link("#lesson=puzzles");
    assert_eq!(proof(student.point(1, "S1 is elected")), None);
    let link = proof(student.point(2, "S2 is elected by…").choose(&[3, 4])).unwrap();
    assert!(link.len() < 150, "{link}");
    assert!(check(&parse_fragment(&link).unwrap(), &CheckRequest::default()).unwrap().goals[0].counts());
    let teacher = Author::of_link(&link);
    assert_eq!((teacher.lines(), teacher.sequence().step()), (student.lines(), 2));
}

#[test]
fn a_puzzle_offers_only_the_faults_that_it_allows() {
    let mut student = Author::of_link("#lesson=puzzles/3");
    let menu = student.menu(Selection::Node(NodeId::server(0))).unwrap();
    let is_offered = |line| menu.groups.iter().flatten().any(|it| it.label == line && it.disabled.is_none());
    assert_eq!(["S1 pauses", "S1 crashes", "S1 restarts"].map(is_offered), [true, false, false]);
}

#[test]
fn an_attempt_meets_no_goal() {
    let mut student = Author::of_link("#lesson=puzzles");
    student
        .change(SequenceChange::Type("raft 5\nS1 is elected\nimpossible: S2 is elected by S3, S4".into(), 3));
    assert_eq!(proof(&mut student), None);
    assert_eq!(student.0.lesson().unwrap().goals().states()[0].differences, [""; 0]);
}

#[test]
fn unfinished_lines_survive_another_step_a_reload_and_starting_again() {
    let mut student = Author::of_link("#lesson=puzzles/5");
    student.change(SequenceChange::Type("raft 4\nS1 is elected\nS1 wr".into(), 3));
    student.0.update(Msg::Lesson(LessonChange::Do(Control::Flaw("commit-old-terms".into(), true))));
    let own = "raft 4; flaw commit-old-terms; S1 is elected; S1 wr";
    student.0.update(Msg::Lesson(LessonChange::Back));
    assert_eq!(student.sequence().step(), 6, "a puzzle opens after its given lines");
    student.0.update(Msg::Lesson(LessonChange::Next));
    let mut student = Author::of_link(&student.link());
    assert_eq!(student.lines(), own);
    student.0.update(Msg::Lesson(LessonChange::Again));
    assert_eq!(student.lines(), "raft 3; ");
    student.0.update(Msg::Undo);
    assert_eq!(student.lines(), own);
}

#[test]
fn after_a_reload_a_step_offers_its_own_draft_and_no_other() {
    let mut student = Author::of_link("#lesson=puzzles/2");
    let mut drafts = StoredDrafts::default();
    drafts.add(StoredDraft::of_sequence(&student.point(1, "East writes A").0).unwrap());
    let offered = |link| Author::of_link(link).0.earlier_lines(&drafts);
    assert_eq!(offered("#lesson=puzzles/2").as_deref(), Some(student.sequence().text()));
    assert_eq!(["#lesson=puzzles/3", "#lesson=puzzles/2&student=bo"].map(offered), [None, None]);
}
