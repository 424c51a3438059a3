//! The marks that textbooks draw, and what could be misread in a picture.

use netsplit_scenarios::sequence::Draft;
use netsplit_view::diagram::layout::SpanKind;
use netsplit_view::diagram::story::{Aspect, Fate};
use netsplit_view::diagram::{Diagram, Story};
use netsplit_view::picture::Theme;
use netsplit_view::picture::sequence::Sheet;
use netsplit_view::sequence::Figure;
use netsplit_view::stage::logs::Logs;

const SNAPSHOT: &str = "snapshot A B C; B pays 7 to A, reaching nobody; A starts a snapshot";
const LEASES: &str = "lease-lock L S C1 C2; C1 acquires; wait 1s; C2 acquires";
const CAUSAL: &str = "broadcast A B C; set order=causal; A broadcasts m1, reaching B; B broadcasts m2";
const FAILOVER: &str = "leader-follower L F1 F2; Alice writes A at L, reaching nobody; L crashes; F1 is promoted; \
                        L restarts; L follows F1";

fn draft(lines: &str) -> Draft {
    let draft = Draft::new(&lines.replace("; ", "\n")).unwrap();
    assert_eq!(draft.mistake(), None, "{lines}");
    draft
}

fn drawn(draft: &Draft) -> (Story, Diagram) {
    let story = Story::of(draft, &[]).unwrap();
    let diagram = Diagram::of(&story, 680.0);
    (story, diagram)
}

fn file(draft: &Draft) -> String {
    Sheet::of(draft, None, Some("")).unwrap().svg(Theme::Light)
}

/// The words that a file draws, each with its size and its baseline.
fn words(picture: &str) -> Vec<(String, f64, f64)> {
    let document = roxmltree::Document::parse(picture).unwrap();
    let number = |node: roxmltree::Node<'_, '_>, name| -> f64 {
        let value = node.ancestors().find_map(|it| it.attribute(name)).unwrap();
        value.trim_end_matches("px").parse().unwrap()
    };
    let texts = document.descendants().filter(|node| node.has_tag_name("text"));
    texts.map(|it| (it.text().unwrap().to_owned(), number(it, "font-size"), number(it, "y"))).collect()
}

#[test]
fn a_message_that_waits_on_an_ordered_channel_is_in_flight() {
    let (story, _) = drawn(&draft(SNAPSHOT));
    assert!(
        story.description().contains("B: sends “marker” to A (in flight), C."),
        "{}",
        story.description()
    );
    let unordered = drawn(&draft(&SNAPSHOT.replacen("; ", "; set ordered_channels=false; ", 1))).0;
    assert_eq!(unordered.messages[0].fate, Fate::Withheld);
}

#[test]
fn the_cut_has_each_marker_in_its_future_and_the_payment_across_it() {
    let (story, diagram) = drawn(&draft(&format!("{SNAPSHOT}; A receives payment; A receives marker")));
    let is_past = |at: &netsplit_view::geometry::Point| {
        at.y < diagram.cut.iter().flatten().find(|corner| corner.x == at.x).expect("it passes every lane").y
    };
    for (message, arrow) in story.messages.iter().zip(&diagram.arrows) {
        let expected = [message.label.starts_with("payment"), false];
        assert_eq!([arrow.from, arrow.to].map(|at| is_past(&at)), expected, "{message:?}");
    }
    assert_eq!(story.description().matches("the cut passes here").count(), 3);
}

#[test]
fn the_cut_leaves_out_a_server_that_has_recorded_nothing() {
    let (_, diagram) = drawn(&draft("snapshot A B C; cut A, C | B; A starts a snapshot"));
    let middle = diagram.lanes[1].x;
    assert_eq!(diagram.cut.len(), 4);
    assert!(diagram.cut.iter().all(|[from, to]| !(from.x..=to.x).contains(&middle)));
}

#[test]
fn each_lease_has_a_bar_from_its_grant_to_its_end() {
    let (story, diagram) = drawn(&draft(LEASES));
    let bars = Vec::from_iter(diagram.spans.iter().filter(|span| span.kind == SpanKind::Bar));
    let section = |y: f64| diagram.bands.iter().position(|[_, bottom]| y <= *bottom).unwrap();
    assert_eq!(Vec::from_iter(bars.iter().map(|bar| [bar.top, bar.bottom].map(section))), [[0, 1], [2, 2]]);
    assert!(bars.iter().all(|bar| bar.x == diagram.lanes[0].x) && bars[1].bottom == diagram.height);
    assert!(story.description().contains("L: no holder.\nL: the lease ends."), "{}", story.description());
}

#[test]
fn only_causal_broadcast_has_vectors_and_no_order_has_idle_relays() {
    for (order, expected) in [
        ("causal", ["m1 [1,0,0]", "m1 [1,0,0]", "m2 [1,1,0]", "m2 [1,1,0]"]),
        ("fifo", ["m1", "m1", "m2", "m2"]),
        ("reliable", ["m1", "m1", "m2", "m2"]),
    ] {
        let (story, _) = drawn(&draft(&CAUSAL.replace("causal", order)));
        assert_eq!(Vec::from_iter(story.messages.iter().map(|it| &*it.label)), expected);
    }
}

#[test]
fn a_relay_that_changes_something_is_drawn() {
    for (lines, expected) in [
        ("cut A | C; A broadcasts m", "B: sends “m” to C."),
        ("A broadcasts m, reaching B; A crashes; m from B reaches C", "B: sends “m” to C (late)."),
    ] {
        let (story, _) = drawn(&draft(&format!("broadcast A B C; set order=fifo; {lines}")));
        assert!(story.description().contains(expected), "{}", story.description());
        assert_eq!(story.messages.len(), 3, "{lines}");
    }
}

#[test]
fn a_discarded_write_is_marked_each_time() {
    let again = "L is promoted; Alice writes A at L, reaching nobody; L follows F1";
    let (story, diagram) = drawn(&draft(&format!("{FAILOVER}; {again}")));
    let struck = diagram.boxes.iter().filter(|it| it.aspect == Aspect::Discarded);
    assert_eq!(Vec::from_iter(struck.map(|it| &*it.cells[0].0.label)), ["A", "A"]);
    assert_eq!(story.description().matches("L: discards A.").count(), 2);
}

#[test]
fn a_question_has_none_of_the_marks() {
    for (lines, mark) in
        [(SNAPSHOT, "cut"), (LEASES, "lease begins"), (CAUSAL, "[1,0,0]"), (FAILOVER, "discard")]
    {
        let last = lines.split("; ").count();
        assert!(file(&draft(lines)).contains(mark), "{lines}");
        for show in ["show question".to_owned(), format!("heal; show question about line {}", last + 1)] {
            let question = draft(&format!("{lines}; {show}")).question().unwrap();
            let (_, diagram) = drawn(&question);
            assert!(diagram.cut.is_empty() && diagram.spans.iter().all(|it| it.kind != SpanKind::Bar));
            assert!(!file(&question).contains(mark), "{lines}; {show}");
        }
    }
}

#[test]
fn a_subscript_is_smaller_and_lower_than_its_value() {
    let all = words(&file(&draft("quorums 3; Alice writes 1 at S1; Alice writes 2 at S1")));
    let place = all.iter().position(|(text, ..)| text == "x=1").unwrap();
    let [(_, size, baseline), (digit, own_size, own_baseline)] = &all[place..place + 2] else {
        unreachable!()
    };
    assert!(digit == "1" && *own_size <= 0.75 * size && *own_baseline >= baseline + 3.0, "{all:?}");
}

#[test]
fn typed_entries_have_only_their_terms_and_written_ones_have_both() {
    for (lines, expected) in [
        ("raft; A: 1 1 2; B: 1; C: 1; A is elected; A writes 3", "1 1 2 x=3/3"),
        ("raft A B C; A is elected; A writes 1", "x=1/1"),
    ] {
        let draft = draft(lines);
        let (_, diagram) = drawn(&draft);
        let log = diagram.boxes.iter().rfind(|it| it.aspect == Aspect::Log).unwrap();
        let cells = log.cells.iter().map(|(cell, _)| {
            cell.subscript.map_or_else(|| cell.label.clone(), |term| format!("{}/{term}", cell.label))
        });
        assert_eq!(Vec::from_iter(cells).join(" "), expected);

        let mut run = netsplit_scenarios::open::open(&draft.played().record).unwrap();
        run.seek(run.until()).unwrap();
        let logs = Logs::window(&*run, None, |_| 4);
        let typed = logs.rows[0].entries.iter().flatten().map(|entry| entry.is_typed);
        assert!(typed.eq(expected.split(' ').map(|cell| !cell.contains('/'))), "{lines}");
    }
}

#[test]
fn a_fault_stands_between_the_lines_around_it() {
    let lines = "messages A B; A sends m1 to B, reaching nobody; A does x; A does y; B crashes; A does z";
    let Figure { diagram, dots, .. } = Figure::of(&draft(lines), 680.0).unwrap();
    let crash = diagram.crashes[0].y;
    assert!(diagram.arrows[0].to.y < crash && dots[2].y < crash && crash < dots[3].y, "{crash}: {dots:?}");
}

#[test]
fn a_file_draws_no_met_expectation_and_no_count_of_messages() {
    let lines = "raft 3; S1 is elected; wait 1s; expect S1 leads; \"It stays.\"; expect S2 leads";
    let picture = file(&draft(lines));
    let drawn = Vec::from_iter(words(&picture).into_iter().map(|(text, ..)| text)).join(" ");
    for leftover in ["✓ expect S1 leads", "are left out"] {
        assert!(picture.contains(leftover) && !drawn.contains(leftover), "{drawn}");
    }
    assert!(drawn.contains("It stays.") && drawn.contains("expect S2 leads"), "{drawn}");
}
