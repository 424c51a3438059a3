//! Inconsistent answers and lost writes fail a command, unless the scenario or the sequence expects them.

use anyhow::Result;
use netsplit_scenarios::assessment::Writes;
use netsplit_scenarios::document::expectation::{Answer, Expectation, ExpectedOutcome};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::registry::tolerance::Tolerance;
use netsplit_scenarios::sequence::Draft;
use netsplit_scenarios::sequence::expected::Expected;
use netsplit_sim::history::OpRow;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::sequence::anomalies::{self, Anomaly, Cause};
use netsplit_view::summary::{Finding, Status, Summary};

use crate::exit::Exit;

/// Whether a scenario says that its design is inconsistent. That also holds for its other seeds and lengths, so ask
/// before such a change clears the expectations.
pub(crate) fn is_declared(record: &RunRecord) -> bool {
    let is_script = code::param(&record.scenario).is_some() && record.scenario.extension.sequence.is_none();
    record.expect.iter().any(announces_it)
        || is_script && Tolerance::of(record).is_ok_and(|tolerance| tolerance.consistency.is_none())
}

fn announces_it(expectation: &Expectation) -> bool {
    match expectation {
        Expectation::Verdict { is, .. } => *is == Answer::Violation,
        Expectation::Lost { at_least } => *at_least > 0,
        Expectation::All(parts) | Expectation::Any(parts) => parts.iter().any(announces_it),
        _ => false,
    }
}

/// The exit status for the history of a run that does not [declare](is_declared) an inconsistency.
pub(crate) fn of_run(record: &RunRecord, run: &dyn Run, summary: &Summary) -> Result<Exit> {
    let with = |status| {
        summary.correctness.findings.iter().filter(move |it| it.is_in_history && it.status == status)
    };
    let is_violated = match &record.scenario.extension.sequence {
        Some(sequence) => {
            with(Status::Failed).next().is_some() && !expects_all(&Draft::new(&sequence.text)?, run)
        }
        None => !with(Status::Failed).all(|finding| expects_answer(record, run, finding)),
    };
    Ok(Exit::of_result(is_violated, with(Status::NotChecked).next().is_none()))
}

/// Whether the scenario expects the very value with which the history becomes inconsistent.
fn expects_answer(record: &RunRecord, run: &dyn Run, finding: &Finding) -> bool {
    record.expect.iter().any(|expectation| {
        let Expectation::Op {
            client,
            n,
            outcome: ExpectedOutcome::OkWith(_) | ExpectedOutcome::OkWithMany(_),
        } = expectation
        else {
            return false;
        };
        let row = (1_u32..)
            .zip(run.history().iter().filter(|row| row.client == *client))
            .find(|(number, _)| number == n);
        row.and_then(|(_, row)| row.returned.as_ref()).is_some_and(|(end, _)| Some(*end) == finding.moment)
    })
}

/// Says how to make such a run pass.
pub(crate) fn advice(record: &RunRecord) -> String {
    let remedy = match record.scenario.extension.sequence {
        Some(_) => "add a line such as `expect the read returns …` or `expect A is lost`",
        None => "add the expectation `verdict` or `lost` to the scenario",
    };
    format!("the history is inconsistent, or a write is lost; if that is intended, {remedy}")
}

fn expects_all(draft: &Draft, run: &dyn Run) -> bool {
    let expected = Expected::of(draft);
    let mut answers =
        anomalies::find(draft, run).into_iter().filter(|it| !matches!(it.cause, Cause::Property(_)));
    answers.all(|it| is_expected(&it, &expected, run)) && unannounced_losses(draft, &expected, run).is_empty()
}

/// Whether a line of the sequence announces an anomaly.
pub(crate) fn is_expected(anomaly: &Anomaly, expected: &Expected, run: &dyn Run) -> bool {
    let latest_read = |time: SimTime| {
        run.history().iter().rposition(|it| it.operation.is_read() && it.invoked.time <= time)
    };
    match anomaly.cause {
        Cause::Property(property) => expected.violated.contains(&property),
        Cause::Answer(row) => expected.read_results.iter().any(|time| latest_read(*time) == Some(row)),
        Cause::Unchecked => false,
    }
}

/// The lost writes of which no line says so, and that no expected read of their key has missed.
pub(crate) fn unannounced_losses<'a>(draft: &Draft, expected: &Expected, run: &'a dyn Run) -> Vec<&'a OpRow> {
    let history = run.history();
    let is_stale_read = |anomaly: &Anomaly, key| {
        matches!(anomaly.cause, Cause::Answer(row) if history[row].operation.key == key)
            && is_expected(anomaly, expected, run)
    };
    // With consensus, a loss is the very thing that a violated property lets happen.
    let is_implied = run.facts().log().is_some() && !expected.violated.is_empty();
    let is_announced = |write: &&OpRow| {
        is_implied
            || expected.is_lost(&write.operation)
            || anomalies::find(draft, run).iter().any(|it| is_stale_read(it, write.operation.key))
    };
    Writes::of(run).lost().map(|(row, _)| &history[row]).filter(|write| !is_announced(write)).collect()
}
