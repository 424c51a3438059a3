//! Checks expectations against the state of a run at its cursor.

use netsplit_checkers::evidence;
use netsplit_checkers::evidence::Doubt::{NoneAnswered, NothingSent};
use netsplit_checkers::search::Budget;
use netsplit_sim::describe::shown_value;
use netsplit_sim::history::{OpRow, Outcome, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimDuration;
use netsplit_words::in_english;

use super::count::count_now;
use super::{Standing, Tally, field, log_labels};
use crate::assessment::{ClientHistory, Doubt, Writes};
use crate::document::Scenario;
use crate::document::expectation::{Answer, Claim, Expectation, ExpectedOutcome};
use crate::registry::judge;

/// The actual result at the cursor if it differs from the expectation; `None` if the expectation is met. Any
/// moment that the expectation names is ignored. `tally` must have counted the rules of all events up to the
/// cursor.
///
/// Documents name roles in English, so the check runs in English regardless of the reader's language.
pub fn missing_now(
    run: &dyn Run,
    scenario: &Scenario,
    expectation: &Expectation,
    tally: &Tally,
) -> Option<String> {
    in_english(|| standing(run, scenario, expectation, tally, Proof::Waived)).missing()
}

/// Whether a history is consistent only if some request has tested that.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Proof {
    Needed,
    /// As in the goals of lessons, whose stored results must stay.
    Waived,
}

pub(super) fn standing(
    run: &dyn Run,
    scenario: &Scenario,
    expectation: &Expectation,
    tally: &Tally,
    proof: Proof,
) -> Standing {
    let missing = match expectation {
        Expectation::Mark { .. }
        | Expectation::Together { .. }
        | Expectation::Ops { .. }
        | Expectation::ServedBehindWall { .. }
        | Expectation::Faults { .. } => count_now(run, expectation, tally).and_then(unless_within),
        Expectation::Rule { name, .. } => match count_now(run, expectation, tally) {
            Some(counted) => unless_within(counted),
            None => Some(format!("no rule “{name}” in {}", run.about().title)),
        },
        Expectation::Field { node, name, is, .. } => {
            let shown = field(run, *node, name);
            (shown != *is).then_some(shown)
        }
        Expectation::Entry { node, label, .. } => {
            let labels = log_labels(run, *node);
            (!labels.contains(label)).then(|| labels.join(" "))
        }
        Expectation::Property { name, holds } => missing_property(run, name, *holds),
        Expectation::Op { client, n, outcome } => missing_outcome(run, *client, *n, outcome),
        Expectation::Took { client, n, over } => match duration(run, *client, *n) {
            Some(took) => (took <= *over).then(|| took.to_string()),
            None => Some("no answer".to_owned()),
        },
        Expectation::Lost { at_least } => missing_losses(run, *at_least),
        Expectation::Verdict { claim, is, .. } => return of_verdict(run, scenario, *claim, *is, proof),
        Expectation::Replicas { equal, .. } => missing_replicas(run, *equal),
        Expectation::Digest(digest) => (run.digest() != *digest).then(|| run.digest().to_string()),
        Expectation::All(parts) | Expectation::Any(parts) | Expectation::None(parts) => {
            let parts = parts.iter().map(|part| standing(run, scenario, part, tally, proof));
            return Standing::combined(expectation, parts.collect());
        }
    };
    Standing::of(run, expectation, missing)
}

fn unless_within((count, at_least, at_most): (u32, u32, Option<u32>)) -> Option<String> {
    let within = count >= at_least && at_most.is_none_or(|most| count <= most);
    (!within).then(|| count.to_string())
}

fn missing_property(run: &dyn Run, name: &str, holds: bool) -> Option<String> {
    let about = run.about();
    let Some(property) = about.properties.iter().position(|property| property.name == name) else {
        return Some(format!("no property “{name}” in {}", about.title));
    };
    let broken = run.violations().iter().find(|(_, violation)| usize::from(violation.property) == property);
    match broken {
        Some((moment, violation)) if holds => {
            Some(format!("violated at {}: {}", moment.time, about.sentence(&violation.note)))
        }
        None if !holds => Some("never violated".to_owned()),
        _ => None,
    }
}

fn missing_outcome(run: &dyn Run, client: NodeId, n: u32, expected: &ExpectedOutcome) -> Option<String> {
    let row = run.history().iter().filter(|row| row.client == client).nth(n as usize - 1);
    let Some(row) = row else { return Some("no such operation".to_owned()) };
    (!is_outcome(run, row, expected)).then(|| match row.returned_by(run.step()) {
        Some((moment, outcome)) => format!("{} at {}", in_words(&outcome), moment.time),
        None => "no answer".to_owned(),
    })
}

fn in_words(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Ok(Value::Absent) => "an answer without a value".to_owned(),
        Outcome::Ok(value) => format!("the answer {}", shown_value(*value)),
        Outcome::Many(numbers) => {
            let values = Vec::from_iter(numbers.iter().map(|number| shown_value(Value::Number(*number))));
            format!("the answer {{{}}}", values.join(", "))
        }
        Outcome::Fail => "a refusal".to_owned(),
        Outcome::Info => "a timeout".to_owned(),
    }
}

pub(super) fn is_outcome(run: &dyn Run, row: &OpRow, expected: &ExpectedOutcome) -> bool {
    match (row.returned_by(run.step()).map(|(_, outcome)| outcome), expected) {
        (None, ExpectedOutcome::Pending)
        | (Some(Outcome::Ok(_) | Outcome::Many(_)), ExpectedOutcome::Ok)
        | (Some(Outcome::Fail), ExpectedOutcome::Fail)
        | (Some(Outcome::Info), ExpectedOutcome::Info) => true,
        (Some(Outcome::Ok(seen)), ExpectedOutcome::OkWith(value)) => seen == *value,
        (Some(Outcome::Many(seen)), ExpectedOutcome::OkWithMany(numbers)) => *seen == **numbers,
        _ => false,
    }
}

/// The duration of a successful operation.
pub(crate) fn duration(run: &dyn Run, client: NodeId, n: u32) -> Option<SimDuration> {
    let row = run.history().iter().filter(|row| row.client == client).nth(n as usize - 1)?;
    let answered = row.returned_by(run.step()).filter(|_| is_outcome(run, row, &ExpectedOutcome::Ok));
    answered.map(|(moment, _)| moment.time.since(row.invoked.time))
}

fn of_verdict(run: &dyn Run, scenario: &Scenario, claim: Claim, expected: Answer, proof: Proof) -> Standing {
    let Some(model) = judge::model(scenario) else {
        return Standing::Unmet("nothing that can be checked".to_owned());
    };
    let discarded = || Standing::Unknown("a history whose start was discarded".to_owned());
    let Some(clients) = ClientHistory::of(run) else { return discarded() };
    let verdict = clients.check(claim.of(model), Budget::USUAL);
    // A scenario may well say that a history of writes alone is still in order, before the read that breaks it.
    let is_empty = |doubt: &evidence::Doubt| matches!(doubt, NothingSent | NoneAnswered);
    let doubt = clients.judgement(&verdict).doubt().filter(is_empty).filter(|_| proof == Proof::Needed);
    match Answer::of(&verdict) {
        Answer::Ok | Answer::Unknown if clients.is_partial => discarded(),
        Answer::Ok if let Some(doubt) = doubt => {
            Standing::Unknown(format!("it is untested: {}", doubt.reason()))
        }
        answer if answer == expected => Standing::Met,
        answer @ Answer::Unknown => Standing::Unknown(answer.name().to_owned()),
        answer => Standing::Unmet(answer.name().to_owned()),
    }
}

fn missing_replicas(run: &dyn Run, equal: bool) -> Option<String> {
    let differing = judge::differing(&run.replicas());
    (differing.is_empty() != equal).then(|| match differing.len() {
        0 => "replicas that agree".to_owned(),
        keys => format!("replicas that differ on {keys} keys"),
    })
}

/// Checks the number of acknowledged writes that were lost. If there are too few, says why there may be more.
fn missing_losses(run: &dyn Run, at_least: u32) -> Option<String> {
    let writes = Writes::of(run);
    let lost = writes.lost().count() as u64;
    let why = match writes.doubt() {
        _ if lost >= u64::from(at_least.max(1)) => return None,
        _ if run.facts().precedence().is_none() => "no replica that shows a value",
        Some(Doubt::HistoryTooLong) => "a history whose start was discarded",
        Some(Doubt::Stranded) => "a write that a crashed server may still bring back",
        None => return (at_least > 0).then(|| lost.to_string()),
    };
    Some(why.to_owned())
}
