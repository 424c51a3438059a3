//! Exam questions on the page.

use netsplit_scenarios::sequence::link;
use netsplit_web::files::render::{Kind, kinds, usual_kind};
use netsplit_web::state::model::sequence::SequenceChange;
use netsplit_web::state::msg::Msg;

use crate::layout::{open, viewport};
use crate::sequences::Author;

const TEXTS: [&str; 3] = [
    "messages A B\n\"Secret.\"\nshow question\nA does a\nis a before a?\nexpect a is not before a",
    "raft 3\nshow question\nwho can be elected? # Secret.\nexpect S1 does not lead",
    "raft\nS1: 1 2\nS2: 1 2\nS3: 1\ncan entry 2 of S1 be lost?\n\"Secret.\"\nshow question",
];

fn reader(options: &str, fragment: &str) -> Author {
    Author(open(options, fragment, viewport(1_366, 650, false)))
}

fn has_answers(reader: &Author) -> bool {
    reader.sequence().notes().iter().any(|note| !note.sentences.is_empty() || note.sign != ' ')
        || reader.0.shows_sequence_text()
        || !reader.0.session().run().fault_schedule().is_empty()
        || kinds(&reader.0) != [Kind::Question]
}

#[test]
fn a_link_opens_as_the_question_until_its_reader_asks_for_the_answer() {
    for (text, options) in TEXTS.into_iter().flat_map(|text| [(text, ""), (text, "embed=1")]) {
        let mut reader = reader(options, &link::fragment(text, None));
        reader.change(SequenceChange::ShowText(true));
        assert!(!has_answers(&reader) && !reader.sequence().has_cluster(), "{text}");
        reader.change(SequenceChange::Reveal);
        assert!(reader.sequence().notes().iter().any(|note| !note.sentences.is_empty()), "{text}");
        assert_eq!((reader.sequence().text(), usual_kind(&reader.0)), (text, Kind::Question));
    }
}

#[test]
fn the_students_link_has_no_answer_and_no_way_to_one() {
    for text in TEXTS {
        let copy = reader("edit=1", &link::fragment(text, None)).0.students_copy().unwrap().unwrap();
        for options in ["", "edit=1", "embed=1"] {
            let mut student = reader(options, &copy.fragment);
            let given = [student.sequence().text(), &copy.title].concat();
            assert!(!given.contains("expect") && !given.contains("Secret"), "{given}");
            for change in [SequenceChange::Reveal, SequenceChange::Replay, SequenceChange::LetItRun] {
                student.change(change);
            }
            for msg in [Msg::StepForward, Msg::Undo, Msg::LastSequence] {
                student.0.update(msg);
            }
            assert!(!has_answers(&student), "{text}");
            assert_eq!(student.0.students_copy(), Some(Ok(copy.clone())));
        }
    }
}

#[test]
fn every_text_offers_its_question_as_a_picture() {
    let author = reader("", &link::fragment("raft 3\nS1 is elected", None));
    assert!(kinds(&author.0).contains(&Kind::Question) && usual_kind(&author.0) != Kind::Question);
    assert_eq!(author.0.students_copy(), None);
}

#[test]
fn a_text_that_gives_no_question_opens_only_for_its_author() {
    let fragment = link::fragment("raft 3\nshow question\nexpetc S1 leads", None);
    let author = reader("", &fragment);
    assert!(author.0.shows_sequence_text());
    assert!(author.0.students_copy().unwrap().unwrap_err().contains("line 3"));
    assert!(reader("embed=1", &fragment).0.sequence().is_none());
}
