//! Mermaid accepts the exported diagrams, and their arrows imply no false order.

use netsplit_formats::mermaid::{self, LeftOut};
use netsplit_scenarios::gallery::gallery;
use netsplit_scenarios::open::open;
use netsplit_sim::event::{Arrival, EventKind, Fate};
use netsplit_sim::time::SimTime;

use super::common::run;
use crate::any_run::mermaid::{check, refused};
use crate::any_run::{tell, text};

fn diagram(run: &dyn netsplit_sim::run::Run) -> String {
    text(|out| mermaid::write(run, tell, out).expect("memory takes a diagram"))
}

#[test]
fn a_long_run_is_drawn_from_where_it_fits() {
    let (mut record, _) = run("raft/playground");
    record.scenario.until = SimTime(record.scenario.until.0 * 20);
    let mut run = open(&record).expect("it opens");
    run.seek(run.until()).expect("it runs");
    assert_ne!(check("a long run", &*run), LeftOut::default());
}

#[test]
fn a_diagram_that_mermaid_refuses_is_noticed() {
    for line in ["n1->n2: x", "n1->>n2: the end", "n1->>n2: a;b", "Note over n1 x", "rect rgba(0)"] {
        assert!(refused(&format!("sequenceDiagram\n  {line}\n")).is_some(), "{line}");
    }
}

#[test]
fn every_message_that_arrived_has_one_arrow() {
    let (_, run) = run("raft/figure-8-committed");
    let handled =
        run.past().filter(|event| matches!(event.kind, EventKind::Deliver { arrival: Arrival::Handled, .. }));
    assert_eq!(diagram(&*run).matches("->>").count(), handled.count());
}

#[test]
fn lost_messages_have_crosses_and_walls_rectangles() {
    let (_, run) = run("raft/figure-8-committed");
    let text = diagram(&*run);
    let lost: usize = run
        .past()
        .map(|event| run.sent(event.step).iter().filter(|sent| matches!(sent.fate, Fate::Lost(_))).count())
        .sum();
    assert!(lost > 0 && text.matches("-x").count() >= lost);
    assert!(text.contains(", lost at the wall"));
    assert_eq!(text.matches("rect rgba(").count(), text.lines().filter(|line| line.trim() == "end").count());
    assert!(text.contains("rect rgba("));
}

#[test]
fn a_message_caught_by_a_wall_that_came_later_is_crossed_out_where_it_was_lost() {
    let caught = |run: &dyn netsplit_sim::run::Run| -> usize {
        let changed = run.past().flat_map(|event| run.changed(event.step));
        changed.filter(|message| matches!(message.fate, Fate::Lost(_))).count()
    };
    let mut runs = gallery().iter().map(|item| (item.path, run(item.path).1));
    let (name, run) = runs.find(|(_, run)| caught(&**run) > 0).expect("some wall catches a message");
    let text = diagram(&*run);
    let crossed = text
        .lines()
        .filter(|line| line.contains("-x") && line.contains(" (sent at ") && !line.contains("nobody there"));
    assert_eq!(crossed.count(), caught(&*run), "{name}");
}

#[test]
fn a_cursor_amid_messages_shows_them_under_way() {
    let (_, mut run) = run("raft/first-election");
    let sends = run.past().find(|event| run.sent(event.step).len() == 4).expect("a candidate asks").step;
    run.seek_step(sends).expect("it has happened");
    assert_eq!(diagram(&*run).matches("-)").count(), 4);
}

#[test]
fn a_message_whose_sender_did_something_else_meanwhile_says_where_it_was_sent() {
    let (_, run) = run("raft/slow-follower-catches-up");
    let text = diagram(&*run);
    assert!(text.contains(" (sent at ") && text.contains(": sends "));
}
