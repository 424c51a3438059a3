//! Generates sequences from a model, runs the program on them, and compares the results.

use std::iter::once;

use rayon::prelude::{IntoParallelIterator, ParallelIterator};
use serde_json::Value;

use super::Rejection::{Impossible, NotPlayed, Unspecified};
use super::random::Random;
use super::{ANY, Model, elements};
use crate::shell::netsplit_reading;

const HOLDS: &str = "holds";
const IMPOSSIBLE: &str = "impossible";
const NOT_PLAYED: &str = "not-played";

/// A line, with the result and the state that the model predicts for it.
#[derive(Clone)]
struct Step {
    text: String,
    result: &'static str,
    state: Value,
    /// Whether the line is one of [`Model::probes`].
    is_probe: bool,
}

/// How a sequence ended on which the program and the model agree.
struct Ending {
    reached_lines: usize,
    result: &'static str,
    /// The program may decline to play a line for which the model predicts another result.
    is_predicted: bool,
}

/// The first difference between the program and the model.
struct Disagreement {
    sequence: String,
    difference: String,
}

/// Checks that the program agrees with the model, and that the sequences are varied enough to show it.
pub(super) fn check<M: Model>(system: &str) {
    let seeds = 0..netsplit_seeds::few(10_000);
    let results: Vec<_> = seeds.into_par_iter().map(compare_seed::<M>).collect();
    let failures =
        Vec::from_iter((0..).zip(&results).filter_map(|(seed, it)| Some((seed, it.as_ref().err()?))));
    if let Some((seed, shortest)) = failures.iter().min_by_key(|(_, it)| it.sequence.len()) {
        let Disagreement { sequence, difference } = shortest;
        panic!(
            "{} sequences differ. The shortest has seed {seed}:\n{sequence}\n{difference}",
            failures.len()
        );
    }
    check_coverage::<M>(system, &Vec::from_iter(results.into_iter().flatten()));
}

fn check_coverage<M: Model>(system: &str, endings: &[Ending]) {
    let total = endings.len();
    let long = endings.iter().filter(|it| it.reached_lines >= 10).count();
    let impossible = endings.iter().filter(|it| it.result == IMPOSSIBLE).count();
    let not_played = endings.iter().filter(|it| it.result == NOT_PLAYED).count();
    let unpredicted = endings.iter().filter(|it| !it.is_predicted).count();
    println!(
        "{system}: of {total} sequences, {long} reach their tenth line, \
         {impossible} end as impossible and {not_played} as not played ({unpredicted} unpredicted)"
    );
    assert!(long * 2 >= total, "at least half must reach their tenth line");
    assert!(impossible * 5 >= total, "at least a fifth must end as impossible");
    assert!(
        unpredicted * 100 <= total * M::UNPREDICTED_PERCENT,
        "too many end as not played against the prediction"
    );
}

fn compare_seed<M: Model>(seed: u64) -> Result<Ending, Disagreement> {
    let mut random = Random::new(seed);
    let model = M::new(&mut random);
    compare::<M>(&model.header(), &generate(model, &mut random))
}

fn generate<M: Model>(mut model: M, random: &mut Random) -> Vec<Step> {
    let length = random.between(12, 30);
    let mut steps: Vec<Step> = Vec::new();
    while length_of(&steps) < length && steps.last().is_none_or(|step| step.result == HOLDS) {
        steps.extend(next_steps(&mut model, random));
    }
    steps
}

fn length_of(steps: &[Step]) -> usize {
    steps.iter().filter(|step| !step.is_probe).count()
}

/// Draws a line and plays it. Most impossible lines are marked or discarded, so that sequences get long.
fn next_steps<M: Model>(model: &mut M, random: &mut Random) -> Vec<Step> {
    if random.chance(8) {
        return steps_in(model, HOLDS, model.random_expectation(random));
    }
    let Some(line) = model.random_line(random) else { return Vec::new() };
    let mut fork = model.clone();
    match fork.play(&line) {
        Ok(()) => {
            *model = fork;
            let played = steps_in(model, HOLDS, once(line.to_string()).chain(model.expectation_after(&line)));
            let probes = steps_in(model, HOLDS, model.probes());
            played.into_iter().chain(probes.into_iter().map(|step| Step { is_probe: true, ..step })).collect()
        }
        Err(Impossible) if random.chance(20) => steps_in(model, IMPOSSIBLE, [line.to_string()]),
        Err(Impossible) if random.chance(60) => steps_in(model, HOLDS, [format!("impossible: {line}")]),
        Err(NotPlayed) if random.chance(20) => steps_in(model, NOT_PLAYED, [line.to_string()]),
        Err(Impossible | NotPlayed | Unspecified) => Vec::new(),
    }
}

/// Steps that end in the model's current state.
fn steps_in(model: &impl Model, result: &'static str, texts: impl IntoIterator<Item = String>) -> Vec<Step> {
    texts
        .into_iter()
        .map(|text| Step { text, result, state: model.predicted_state(), is_probe: false })
        .collect()
}

fn compare<M: Model>(header: &str, steps: &[Step]) -> Result<Ending, Disagreement> {
    let report = run(&text_of(header, steps));
    for (index, step) in steps.iter().enumerate() {
        let line = &report["lines"][index];
        // An `impossible:` line is also not met if it is not played, which only the plain line tells.
        if let Some(plain) = step.text.strip_prefix("impossible: ").filter(|_| line["result"] != HOLDS) {
            let plain = Step { text: plain.to_owned(), result: IMPOSSIBLE, ..step.clone() };
            let ending = compare::<M>(header, &[&steps[..index], &[plain]].concat())?;
            if ending.result == NOT_PLAYED {
                return Ok(ending);
            }
        }
        let result = if line["result"] == NOT_PLAYED { NOT_PLAYED } else { step.result };
        if line["result"] != result {
            return Err(disagreement(header, &steps[..=index], &result.into(), line));
        }
        if result != HOLDS {
            // The manual does not say what a failed attempt leaves behind, so the state before it is compared.
            if index > 0 {
                compare::<M>(header, &steps[..index])?;
            }
            let reached_lines = length_of(&steps[..=index]);
            return Ok(Ending { reached_lines, result, is_predicted: result == step.result });
        }
    }
    let predicted = &steps.last().expect("a sequence has a line").state;
    let reported = M::reported_state(&report);
    if !fits(predicted, &reported) {
        return Err(disagreement(header, steps, predicted, &reported));
    }
    Ok(Ending { reached_lines: length_of(steps), result: HOLDS, is_predicted: true })
}

/// Equality, except that [`ANY`] in the prediction fits every value.
fn fits(predicted: &Value, reported: &Value) -> bool {
    match (predicted, reported) {
        (Value::Array(left), Value::Array(right)) => {
            left.len() == right.len() && left.iter().zip(right).all(|(left, right)| fits(left, right))
        }
        (Value::Object(left), Value::Object(right)) => {
            left.keys().eq(right.keys()) && left.iter().all(|(key, left)| fits(left, &right[key]))
        }
        _ => predicted == ANY || predicted == reported,
    }
}

fn disagreement(header: &str, steps: &[Step], predicted: &Value, reported: &Value) -> Disagreement {
    Disagreement {
        sequence: text_of(header, steps),
        difference: format!("model:   {predicted}\nprogram: {reported}"),
    }
}

fn text_of(header: &str, steps: &[Step]) -> String {
    steps.iter().fold(header.to_owned(), |text, step| text + "\n" + step.text.as_str())
}

/// Runs a sequence and checks its exit code, which must never report a violated property.
fn run(sequence: &str) -> Value {
    let called = netsplit_reading(&["run", "-", "--json"], sequence);
    let report: Value = serde_json::from_str(&called.out)
        .unwrap_or_else(|error| panic!("{error}\n{sequence}\n{}", called.err));
    let all_hold = elements(&report["lines"]).all(|line| line["result"] == HOLDS);
    // Small quorums allow stale reads. The program says this only if no property is violated.
    let is_inconsistent = called.err.contains("the history is inconsistent");
    let expected = if is_inconsistent {
        1
    } else if all_hold {
        0
    } else {
        3
    };
    assert_eq!(called.code, expected, "the exit code of:\n{sequence}");
    report
}
