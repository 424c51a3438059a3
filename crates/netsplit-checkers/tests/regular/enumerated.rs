//! Thousands of small histories: the verdict matches brute force, and witnesses are valid.

use netsplit_checkers::history::{History, Operation};
use netsplit_checkers::model::Model;
use netsplit_checkers::search::{Budget, judge_with};
use netsplit_checkers::session::Sessions;
use netsplit_checkers::verdict::{Consistency, Verdict, Witness};
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::{Config, TestCaseError, TestRunner};

use super::brute::{explainable_alone, explainable_beside};
use super::small::{history, sketches};

fn explainable(model: Model, history: &[Operation], sessions: &Sessions) -> bool {
    match model {
        Model::Siblings => explainable_beside(history, sessions),
        _ => explainable_alone(history),
    }
}

fn check(model: Model) {
    let cases = netsplit_seeds::cases(4000);
    let mut runner = TestRunner::new(Config { cases, failure_persistence: None, ..Config::default() });
    let siblings = model == Model::Siblings;
    let outcome = runner.run(&sketches(7), |sketches| {
        let (history, sessions) = history(&sketches, siblings);
        let expected = explainable(model, history.operations(), &sessions);
        match judge_with(Consistency::Regular(model), &history, &sessions, Budget::USUAL) {
            Verdict::Ok(_) if expected => Ok(()),
            Verdict::Violation(witness) if !expected => proves(model, &history, &sessions, &witness),
            other => Err(TestCaseError::fail(format!(
                "{other:?}, but explainable: {expected}: {:#?}",
                history.operations()
            ))),
        }
    });
    if let Err(error) = outcome {
        panic!("{}: {error}", model.name());
    }
    both_occur(model, cases);
}

/// Checks that the witness rows cannot be explained on their own.
fn proves(
    model: Model,
    history: &History,
    sessions: &Sessions,
    witness: &Witness,
) -> Result<(), TestCaseError> {
    let rows: Vec<Operation> = witness.rows.iter().map(|row| history.operations()[*row].clone()).collect();
    if explainable(model, &rows, sessions) {
        return Err(TestCaseError::fail(format!("{witness:?} proves nothing: {:#?}", history.operations())));
    }
    let says = witness.rows.contains(&witness.stuck) && !witness.reasons.is_empty();
    if says { Ok(()) } else { Err(TestCaseError::fail(format!("{witness:?} says nothing"))) }
}

fn both_occur(model: Model, cases: u32) {
    let mut runner = TestRunner::deterministic();
    let mut seen = [0, 0];
    for _ in 0..cases {
        let tree = sketches(7).new_tree(&mut runner).expect("sketches are never refused");
        let (history, sessions) = history(&tree.current(), model == Model::Siblings);
        seen[usize::from(explainable(model, history.operations(), &sessions))] += 1;
    }
    assert!(seen[0] * 20 > cases && seen[1] * 20 > cases, "both verdicts occur often: {seen:?}");
}

#[test]
fn registers_of_one_value() {
    check(Model::Register);
}

#[test]
fn registers_with_siblings() {
    check(Model::Siblings);
}
