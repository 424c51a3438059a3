//! PBFT's answers to "why not?" questions.

use expect_test::{Expect, expect};
use netsplit_sim::describe::{Ask, Subject};
use netsplit_sim::history::Operation;
use netsplit_sim::intervention::CrashKind;
use netsplit_sim::run::Run;

use super::lab::{C1, Lab, ms, n, plan};

/// Checks the questions about a subject and their answers, one sentence per line.
fn check(lab: &Lab, about: Subject, expected: &Expect) {
    let mut text = String::new();
    for question in lab.run.questions(about) {
        text += &format!("{}\n", question.label);
        for sentence in lab.run.answer(question.ask).sentences {
            text += &format!("  {} {}\n", sentence.text(), sentence.section);
        }
    }
    expected.assert_eq(&text);
}

#[test]
fn a_number_that_is_not_committed_lacks_certain_servers() {
    let mut lab = plan(4).liar(n(1), "equivocates").start();
    lab.two_writes().pass(ms(50)).crash(n(4), CrashKind::KeepWritten);
    check(
        &lab,
        Subject::Node(n(3)),
        &expect![[r#"
            Why has n3 not committed number 1?
              n3 has accepted a request as number 1 in view 0. It is prepared once 3 servers have accepted it; so far n3 has counted n1 and n3. §4.2
              n4 crashed at 0.050 s and is still down. 
              n2 has accepted a different request with this number. 
        "#]],
    );
    check(
        &lab,
        Subject::Entry(n(3), 1),
        &expect![[r#"
            Why has n3 not committed number 1?
              n3 has accepted a request as number 1 in view 0. It is prepared once 3 servers have accepted it; so far n3 has counted n1 and n3. §4.2
              n4 crashed at 0.050 s and is still down. 
              n2 has accepted a different request with this number. 
        "#]],
    );
}

#[test]
fn a_prepared_number_waits_for_others_that_have_prepared_it() {
    let mut lab = plan(4).start();
    lab.ask(C1, n(1), Operation::write(0, 1)).pass(ms(8)).wall(&[n(1), n(2)]).pass(ms(20));
    check(
        &lab,
        Subject::Node(n(2)),
        &expect![[r#"
            Why has n2 not committed number 1?
              n2 has accepted a request as number 1 in view 0. It is prepared once 3 servers have accepted it; so far n2 has counted n1 and n2. §4.2
              No message from n2 reaches n3 and n4: the wall is in the way. 
        "#]],
    );
    check(
        &lab,
        Subject::Node(C1),
        &expect![[r#"
            Why is c1's write x = A unanswered?
              c1 sent the request at 0.000 s and has waited 28 ms. §4.1
              It needs 2 matching replies and has none. §4.1
              n1 has accepted a request as number 1 in view 0. It is prepared once 3 servers have accepted it; so far n1 has counted n1 and n2. §4.2
              No message from n1 reaches n3 and n4: the wall is in the way. 
        "#]],
    );
}

#[test]
fn the_primary_stays_until_enough_servers_want_another() {
    let mut lab = plan(4).liar(n(1), "silent").start();
    check(&lab, Subject::System, &expect![[""]]);
    lab.ask(C1, n(3), Operation::write(0, 1)).pass(ms(100));
    check(
        &lab,
        Subject::System,
        &expect![[r#"
            Why does the primary not change?
              n1 is the primary of view 0. §4
              No server is requesting a new view. §4.4
              n3 is waiting on a request. Unless it is executed within 103 ms, the server asks for the next view. §4.4
        "#]],
    );
    check(
        &lab,
        Subject::Operation(0),
        &expect![[r#"
            Why is c1's write x = A unanswered?
              c1 sent the request at 0.000 s and has waited 100 ms. §4.1
              It needs 2 matching replies and has none. §4.1
              It has reached n3 but has no sequence number yet. §4.2
              n1 is the primary of view 0. §4
              No server is requesting a new view. §4.4
              n3 is waiting on a request. Unless it is executed within 103 ms, the server asks for the next view. §4.4
        "#]],
    );
    lab.pass(ms(120));
    check(
        &lab,
        Subject::System,
        &expect![[r#"
            Why does the primary not change?
              n1 is the primary of view 0. §4
              A later view is requested by n3: 1 of 4 servers. Once 2 request it, at least one of them is honest, and the others follow. Once 3 do, the next primary can start its view. §4.5.2
              n2 is waiting on a request. Unless it is executed within 183 ms, the server asks for the next view. §4.4
        "#]],
    );
}

#[test]
fn a_next_primary_that_is_down_is_named() {
    let mut lab = plan(7).liar(n(1), "silent").start();
    lab.crash(n(2), CrashKind::KeepWritten).ask(C1, n(3), Operation::write(0, 1)).pass(ms(450));
    check(
        &lab,
        Subject::System,
        &expect![[r#"
            Why does the primary not change?
              n1 is the primary of view 0. §4
              A later view is requested by n3, n4, n5, n6 and n7: 5 of 7 servers. Once 3 request it, at least one of them is honest, and the others follow. Once 5 do, the next primary can start its view. §4.5.2
              n2 must start view 1. §4.4
              n2 crashed at 0.000 s and is still down. 
        "#]],
    );
}

#[test]
fn questions_that_make_no_sense_are_answered_by_saying_so() {
    let lab = plan(4).start();
    let beyond = [Subject::Node(n(9)), Subject::Entry(n(1), 0), Subject::Entry(C1, 1), Subject::Operation(7)];
    for subject in beyond {
        assert_eq!(lab.run.questions(subject), [], "{subject:?}");
        for number in 0..4 {
            let answer = lab.run.answer(Ask { subject, number });
            assert_eq!(answer.sentences[0].text(), "Nothing like that applies here.");
        }
    }
}
