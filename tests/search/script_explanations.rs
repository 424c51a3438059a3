//! The explanation of a script's failure has the event that has decided it.

use std::fs;
use std::path::Path;

use netsplit_explore::grade::grade;
use netsplit_scenarios::exercise::{Exercise, shipped};
use netsplit_scenarios::open::open;
use netsplit_sim::id::Step;
use netsplit_view::explanation::Explanation;
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use super::explanations::{assert_tells, checked, of_gallery};

/// The checked explanation of a wrong solution, whose name begins with that of its exercise.
fn of_solution(name: &str, code: &str) -> Explanation {
    let exercise = Exercise::from_json(name.split("--").next().and_then(shipped::document).unwrap()).unwrap();
    let failure = grade(&exercise, code, 1).failure.expect(name);
    let mut run = open(&failure.record).unwrap();
    run.seek_step(Step(failure.step)).unwrap();
    checked(&format!("wrong {name}"), &*run, &failure.record.scenario, &failure.subject())
}

#[test]
fn a_wrong_solution_is_explained_by_its_deciding_event() {
    let cases: [(&str, &[&str]); 7] = [
        ("broadcast-budget--two-relays", &["does not finish sending", "crashes while sending"]),
        ("two-phase-commit--restarted-no-voter-is-silent", &["n3 sends nothing after that", "n3: crashed"]),
        ("exactly-once--numbers-wrap", &["sends the same content again", "The old “data” reaches n2"]),
        ("exactly-once--backoff-without-cap", &["for longer each time"]),
        ("raft-election--heartbeat-clears-vote", &["changes voted_for from 3", "“vote” to both n1 and n3"]),
        ("ring-lookup--any-answer-stops-retries", &["The wall stops “found”", "n3 does not try again"]),
        ("paxos--ballots-compared-as-text", &["keeps sending “prepare”", "answer “reject”"]),
    ];
    cases.into_par_iter().for_each(|(name, parts)| {
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("exercises/wrong/{name}.rhai"));
        assert_tells(&of_solution(name, &fs::read_to_string(file).unwrap()), parts);
    });
}

#[test]
fn a_message_that_never_arrives_is_told_with_the_resend_that_is_missing() {
    let (solution, _) = include_str!("../exercises/exactly-once.rhai").split_once("// CHECKS").unwrap();
    let cases = [
        ("no-resend", "after(150, \"resend\");", "", "“data: index 0, value 1”"),
        ("any-ack", "m.index != this.confirmed", "this.unconfirmed.is_empty()", "“data: index 6, value 7”"),
        (
            "gives-up",
            "fn on_resend() {",
            "fn on_resend() { if now > 30000 { return; }",
            "it has never arrived",
        ),
    ];
    cases.into_par_iter().for_each(|(name, right, wrong, part)| {
        let explanation = of_solution(&format!("exactly-once--{name}"), &solution.replace(right, wrong));
        assert_tells(&explanation, &[part, "n1 does not send it to n2 again"]);
        assert!(explanation.story.messages.iter().filter(|it| it.label.contains('×')).count() <= 1, "{name}");
    });
}

#[test]
fn a_chain_of_messages_is_told_from_what_has_set_it_off() {
    assert_tells(
        &of_gallery("script/saga-crash"),
        &["n1 receives “outcome” from n4", "n1 sends “cancel” to n3"],
    );
}

#[test]
fn a_delivery_out_of_order_has_the_message_that_is_missing() {
    assert_tells(&of_gallery("script/broadcast-unordered"), &["sends “A1” to Dave (in flight)"]);
}

#[test]
fn a_server_that_waits_has_its_unanswered_request() {
    let parts = ["n2 crashes", "n4 sends “acquire” to n1", "n1 receives it and sends nothing"];
    assert_tells(&of_gallery("script/mutex-coordinator-crash"), &parts);
}
