//! What the editor of a sequence offers, and what it keeps up to date.

use netsplit_scenarios::sequence::help::{Trials, topics};
use netsplit_scenarios::sequence::link;
use netsplit_sim::id::{Link, NodeId};
use netsplit_view::diagram::layout::SpanKind;
use netsplit_view::diagram::{Diagram, Story};
use netsplit_web::state::model::sequence::SequenceChange;
use netsplit_web::state::msg::{Dialog, Msg, Origin, Selection};

use crate::sequences::Author;

impl Author {
    fn diagram(&self) -> Diagram {
        Diagram::of(&Story::of(self.sequence().draft(), &[]).unwrap(), 375.0)
    }

    fn labels(&mut self, of: Selection) -> Vec<String> {
        let items = self.menu(of).map(|menu| menu.groups.concat()).unwrap_or_default();
        items.into_iter().map(|item| item.label).collect()
    }

    fn types(&mut self, lines: &str, cursor: usize) -> String {
        self.change(SequenceChange::Type(lines.replace("; ", "\n"), cursor));
        self.lines()
    }
}

#[test]
fn the_cross_of_a_lost_message_offers_that_message_first() {
    for (lines, expected) in [
        (
            "quorums 2; set w=1; S1 writes A, reaching nobody; S2 writes B, reaching nobody",
            ["write from S1 reaches S2", "write from S2 reaches S1"],
        ),
        (
            "broadcast A B; A broadcasts m1, reaching nobody; A broadcasts m2, reaching nobody",
            ["message from A reaches B", "message m2 from A reaches B"],
        ),
    ] {
        let mut author = Author::new(lines);
        let lost = author.diagram().arrows.into_iter().filter(|arrow| arrow.fate.is_lost());
        let first = Vec::from_iter(lost.map(|arrow| author.labels(Selection::Message(arrow.id)).remove(0)));
        assert_eq!(first, expected.map(|line| format!("Late: {line}")));
        let delivered = Author::new(&format!("{lines}; {}", expected[1])).diagram();
        assert_eq!(
            Vec::from_iter(delivered.arrows.iter().filter(|it| it.fate.is_lost())).len(),
            1,
            "{lines}"
        );
    }
}

#[test]
fn what_an_attempt_has_withheld_is_not_offered() {
    let link = Selection::Link(Link::new(NodeId::server(0), NodeId::server(1)));
    for lines in [
        "broadcast A B; impossible: A broadcasts m, reaching nobody",
        "raft 3; S1 is elected by nobody",
        "raft 3; impossible: S1 is elected by nobody",
    ] {
        let labels = Author::new(lines).labels(link);
        assert!(labels.iter().all(|label| !label.starts_with("Late")), "{lines}: {labels:?}");
    }
}

#[test]
fn a_client_of_a_system_without_requests_is_offered_none() {
    let labels = Author::new("paxos 3; Al reads at S1").labels(Selection::Node(NodeId::client(0)));
    assert_eq!(labels, [""; 0]);
}

#[test]
fn the_list_of_lines_offers_exactly_those_that_can_happen() {
    for lines in [
        "two-phase-commit 3",
        "two-phase-commit 3; S1 prepares",
        "raft 3",
        "raft 3; S1 is elected; S3 crashes",
        "lease-lock 4",
        "quorums 3; S1 writes A, reaching nobody",
    ] {
        let author = Author::new(lines);
        let (draft, step) = (author.sequence().draft(), author.sequence().step());
        let [(_, actions), ..] = topics(draft, author.0.session().run());
        let refused = Trials::new(draft, step, &actions).refused();
        assert!(!refused.is_empty() && refused.len() < actions.len(), "{lines}: {refused:?}");
        for topic in actions {
            let longer = Author::new(&format!("{lines}; {}", topic.example));
            let result = longer.sequence().draft().result(step + 1);
            let is_played = result.is_some_and(|result| !result.verdict.ends_playing());
            assert_eq!(refused.contains(&topic.example), !is_played, "{lines}: {topic:?}, {result:?}");
        }
    }
}

#[test]
fn an_example_is_about_a_server_that_can_do_it() {
    let author = Author::new("two-phase-commit 3");
    let [(_, actions), ..] = topics(author.sequence().draft(), author.0.session().run());
    assert!(actions.iter().any(|topic| topic.example == "S2 will vote no"), "{actions:?}");
}

#[test]
fn the_opening_line_follows_its_line() {
    let mut author = Author::new("raft 3; S1 is elected; S1 crashes; show cluster at line 3 # not 3");
    for (typed, cursor, number) in [
        ("raft 3; ; S1 is elected; S1 crashes; show cluster at line 3 # not 3", 2, 4),
        ("raft 3; ; S1 is elected; S1 crashes; ; show cluster at line 4 # not 3", 5, 4),
        ("raft 3; S1 crashes; ; show cluster at line 4 # not 3", 1, 2),
        ("raft 3; ; S1 crashes; ; show cluster at line 1 # not 3", 5, 1),
    ] {
        assert!(author.types(typed, cursor).ends_with(&format!("at line {number} # not 3")), "{typed}");
    }
    let before = "raft 3; show diagram at line 3; S1 crashes";
    let mut author = Author::new(before);
    author.change(SequenceChange::Cursor(1));
    author.point(2, "S2 crashes");
    assert!(author.lines().contains("at line 4"), "{}", author.lines());
    author.0.update(Msg::Undo);
    assert_eq!(author.lines(), before);
    let question = "raft 3; S1 crashes; show question about line 2";
    author.types(question, 1);
    assert!(author.types(&question.replacen("; ", "; ; ", 1), 2).ends_with("about line 3"));
}

#[test]
fn only_a_new_sequence_asks_for_the_focus() {
    let mut author = Author::new("raft 3");
    let mut seen = vec![author.sequence().begun()];
    for _ in 0..2 {
        author.0.update(Msg::OpenDialog(Dialog::NewSequence));
        author.0.update(Msg::Open(link::fragment("paxos 3\n", Some(2)), Origin::Inside));
        seen.push(author.sequence().begun());
    }
    assert!(matches!(seen[..], [None, Some(first), Some(second)] if first != second), "{seen:?}");
}

#[test]
fn a_wall_in_the_last_line_reaches_below_the_words_of_that_line() {
    let diagram = Author::new("quorums 3; Al writes A at S1; cut S1 | S2, S3").diagram();
    let wall = diagram.spans.iter().find(|span| matches!(span.kind, SpanKind::Wall(_))).unwrap();
    let words = diagram.texts.iter().find(|text| text.words.text.starts_with("cut")).unwrap();
    assert!(wall.bottom - words.area.bounds()[1].y >= 24.0, "{wall:?}");
}
