//! Plain messages, typed histories and questions on the page.

use netsplit_scenarios::lesson::solution::{CheckRequest, check};
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::sequence::Picture;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_web::files::render::{Kind, kinds};
use netsplit_web::state::model::sequence::SequenceChange;
use netsplit_web::state::msg::Msg;

use crate::sequences::Author;

#[test]
fn the_run_behind_a_transcript_cannot_be_reached() {
    let mut author = Author::new("messages S1 S2; S1 sends m to S2");
    author.change(SequenceChange::SwitchPicture);
    author.0.update(Msg::Intervene { what: Intervention::Pause(NodeId::server(0)), sketch: None });
    assert_eq!(
        (&*author.lines(), author.sequence().picture()),
        ("messages S1 S2; S1 sends m to S2", Picture::Diagram)
    );
    assert_eq!(kinds(&author.0), [Kind::Diagram, Kind::Question]);
}

#[test]
fn typing_leads_from_a_protocol_to_a_history_and_undoing_leads_back() {
    let mut author = Author::new("raft 3; S1 is elected");
    author.change(SequenceChange::Type("history\n|-Wx1-| |-Rxnil-|\nexpect linearisble".into(), 3));
    author.change(SequenceChange::Leave);
    author.change(SequenceChange::Correct);
    let signs = Vec::from_iter(author.sequence().notes().iter().map(|note| note.sign));
    assert_eq!(signs, [' ', '✗'], "the rows get no tick beside “Not linearizable”");
    assert_eq!(Author::of_link(&author.link()).lines(), "history; |-Wx1-| |-Rxnil-|; expect linearizable");
    for _ in 0..2 {
        author.0.update(Msg::Undo);
    }
    assert!(author.sequence().has_cluster() && author.sequence().picture() == Picture::Cluster);
}

#[test]
fn a_puzzle_takes_lines_above_its_goal_and_its_proof_counts() {
    let mut student = Author::of_link("#lesson=exam-puzzles");
    for line in ["A sends m1 to B", "B sends m2 to C"] {
        student.watch();
        assert_eq!(student.0.lesson().unwrap().goals().count_met(), 0);
        student.change(SequenceChange::Insert(line.into()));
    }
    student.watch();
    let (_, proof) = student.0.lesson().unwrap().goals().states()[0].met.clone().unwrap();
    assert!(check(&parse_fragment(&proof).unwrap(), &CheckRequest::default()).unwrap().goals[0].counts());
    assert_eq!(Author::of_link(&proof).lines(), student.lines());
}
