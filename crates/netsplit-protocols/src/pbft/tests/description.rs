//! PBFT's description: its tables are consistent and its views are readable.

use std::collections::BTreeSet;

use expect_test::{Expect, expect};
use netsplit_sim::describe::{MessageView, NodeView, Panel, Weight};
use netsplit_sim::history::Operation;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::CrashKind;
use netsplit_sim::run::Run;

use super::lab::{C1, Lab, ms, n, plan};
use crate::pbft::about::{ABOUT, property, role};

#[test]
fn positions_name_what_stands_there() {
    let properties = [
        (property::ONE_REQUEST, "one-request"),
        (property::COMMITTED_STAYS, "committed-stays"),
        (property::TRUE_ANSWERS, "true-answers"),
        (property::ONE_PREPARED, "one-prepared"),
        (property::VIEWS_INCREASE, "views-increase"),
    ];
    assert_eq!(ABOUT.properties.len(), properties.len());
    for (position, name) in properties {
        assert_eq!(ABOUT.properties[usize::from(position)].name, name);
    }
    let roles = [role::PRIMARY, role::BACKUP, role::WAITING, role::LYING_PRIMARY, role::LIAR, role::CLIENT];
    let names = roles.map(|position| ABOUT.roles[usize::from(position)].name);
    assert_eq!(names, ["primary", "backup", "between views", "lying primary", "liar", "client"]);
}

#[test]
fn a_side_says_whether_it_is_a_quorum() {
    let lab = plan(4).start();
    let side = |members: &[NodeId]| lab.run.side(&members.iter().copied().collect::<BTreeSet<_>>());
    let half = side(&[n(1), n(2), C1]);
    assert_eq!((half.text.as_str(), half.able), ("2 of 4: cannot agree", false));
    let quorum = side(&[n(1), n(2), n(3)]);
    assert_eq!((quorum.text.as_str(), quorum.able), ("3 of 4: can agree", true));
}

fn check(view: &NodeView, expected: &Expect) {
    let mut text = format!("{} | {}\n", ABOUT.roles[usize::from(view.role)].name, view.badge);
    for field in &view.fields {
        text += &format!("{} = {}\n", field.name, field.value);
    }
    for panel in &view.panels {
        match panel {
            Panel::Log(log) => {
                for cell in &log.entries {
                    let (settled, durable) = (cell.settled, cell.durable);
                    text += &format!(
                        "[{} {}] settled {settled}, durable {durable}: {}\n",
                        cell.label, cell.epoch, cell.title
                    );
                }
                let marks = log.marks.iter().map(|mark| format!("{} {}", mark.label, mark.index));
                text += &format!("{}\n", marks.collect::<Vec<_>>().join(", "));
            }
            Panel::Table(table) => text += &format!("{}: {:?}\n", table.title, table.rows),
            Panel::Ring(_) => unreachable!("PBFT has no ring"),
        }
    }
    expected.assert_eq(&text);
}

/// One sequence number is committed, one is prepared, and one is accepted.
fn three_numbers() -> Lab {
    let mut lab = plan(4).start();
    lab.write(4).ask(C1, n(1), Operation::write(1, 5)).pass(ms(9));
    lab.ask(super::lab::C2, n(1), Operation::read(0)).pass(ms(4));
    lab
}

#[test]
fn a_server_shows_its_view_its_log_and_its_store() {
    check(
        &three_numbers().run.node(n(1)),
        &expect![[r#"
        primary | view 0
        view = 0
        primary = n1
        stable_checkpoint = 0
        last_executed = 1
        waits_for = c1, c2
        [D 0] settled true, durable true: number 1, view 0, committed: x = D (c1)
        [E 0] settled false, durable true: number 2, view 0, prepared: y = E (c1)
        [?x 0] settled false, durable true: number 3, view 0, accepted: read x (c2)
        stable 0, executed 1
        key-value store: [["x", "D"]]
    "#]],
    );
}

#[test]
fn a_crashed_server_shows_its_disk_only() {
    let mut lab = three_numbers();
    lab.crash(n(2), CrashKind::KeepWritten);
    check(
        &lab.run.node(n(2)),
        &expect![[r#"
        backup | view 0
        view = 0
        primary = n1
        stable_checkpoint = 0
        [D 0] settled true, durable true: number 1, view 0, committed: x = D (c1)
        [E 0] settled false, durable true: number 2, view 0, prepared: y = E (c1)
        stable 0, executed 0
    "#]],
    );
}

#[test]
fn a_client_shows_what_it_waits_for() {
    check(
        &three_numbers().run.node(C1),
        &expect![[r#"
        client | y = E
        primary = n1
        timestamp = 2
        replies = nobody, needs 2 equal ones
    "#]],
    );
}

#[test]
fn what_happens_reads_as_a_story() {
    let mut lab = plan(4).liar(n(1), "equivocates").start();
    lab.two_writes().pass(ms(300));
    let notes = (&lab.run as &dyn Run).past().flat_map(|event| lab.run.notes(event.step));
    // One server's notes are enough.
    let of_n3 = notes.filter(|note| note.args[0] == netsplit_sim::note::node(n(3)));
    let notable = of_n3.filter(|note| ABOUT.rules[usize::from(note.rule)].weight == Weight::Notable);
    let story: Vec<_> = notable.map(|note| ABOUT.sentence(note)).collect();
    expect![[r#"
        n3 rejects c2's request as number 1 in view 0: it has already accepted a different one.
        n3 commits c2's request as number 1: a quorum has prepared it in view 0.
        n3 executes number 1: x is now B.
        n3 learns from n2 what it missed and advances from number 0 to number 1.
        n3 has waited 200 ms for a request that has not been executed in view 0.
        n3 asks for view 1, in which n2 is the primary.
        n3 enters view 1, in which n2 is the primary.
        n3 has prepared c2's request as number 1 in view 1: a quorum has accepted it.
        n3 has prepared c1's request as number 2 in view 1: a quorum has accepted it.
        n3 commits c1's request as number 2: a quorum has prepared it in view 1.
        n3 executes number 2: x is now A."#]]
    .assert_eq(&story.join("\n"));
}

#[test]
fn everything_under_way_can_be_shown() {
    let mut lab = plan(4).number("checkpoint_interval", 1).liar(n(1), "equivocates").start();
    lab.two_writes();
    let (mut flights, mut titles) = (Vec::new(), BTreeSet::new());
    for _ in 0..500 {
        lab.pass(ms(1)).run.flights(&mut flights);
        for flight in &flights {
            let MessageView { kind, title, .. } = lab.run.message(flight.id).expect("it is under way");
            assert_eq!(kind, flight.kind);
            titles.insert((kind, title));
        }
    }
    let kinds: BTreeSet<u8> = titles.iter().map(|(kind, _)| *kind).collect();
    assert_eq!(kinds.len(), ABOUT.messages.len(), "{titles:?}");
    // One of each kind.
    let mut seen = BTreeSet::new();
    let first: Vec<_> =
        titles.into_iter().filter(|(kind, _)| seen.insert(*kind)).map(|(_, title)| title).collect();
    expect![[r#"
        client request: x = A (c1)
        PRE-PREPARE, view 0: number 1 is x = A (c1)
        PREPARE, view 0: number 1 is x = A (c1)
        COMMIT, view 0: number 1 is x = A (c1)
        answer: A
        CHECKPOINT: the state after number 1
        VIEW-CHANGE: asks for view 1
        NEW-VIEW: view 1 starts
        STATUS: has executed number 0, is in view 0
        STATE: after number 0, and one more request"#]]
    .assert_eq(&first.join("\n"));
}
