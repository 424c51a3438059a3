//! Describes to the reader what a run still lacks to meet a goal.

use netsplit_sim::describe::shown_value;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_words::{in_english, say, told};

use crate::document::Scenario;
use crate::document::expectation::{Answer, Claim, Expectation, ExpectedOutcome};
use crate::expect::{Tally, count_now, duration, field, missing_now, servers_showing};

/// Briefly describes each part of an expectation that does not hold at the cursor: `answers to c1 while the
/// servers are divided: 0 of 1`. Parts are omitted if there is nothing to add to the goal's own text.
pub fn missing(run: &dyn Run, scenario: &Scenario, expectation: &Expectation, tally: &Tally) -> Vec<String> {
    if missing_now(run, scenario, expectation, tally).is_none() {
        return Vec::new();
    }
    match expectation {
        Expectation::All(parts) => {
            parts.iter().flat_map(|part| missing(run, scenario, part, tally)).collect()
        }
        part => counted(run, part, tally).or_else(|| shown(run, part)).into_iter().collect(),
    }
}

/// Describes an unmet count: `servers in the role “leader” (n1): 1 of 2`.
fn counted(run: &dyn Run, expectation: &Expectation, tally: &Tally) -> Option<String> {
    let (count, least, most) = in_english(|| count_now(run, expectation, tally))?;
    let what = match expectation {
        Expectation::Mark { kind, node, after, by, .. } => {
            let kind = told(kind.name());
            let what = match node {
                Some(node) => say!("“{kind}” events at {node}", kind, node),
                None => say!("“{kind}” events", kind),
            };
            what + span(*after, *by).as_str()
        }
        // The goal's text already says that it must happen.
        Expectation::Rule { .. } if (count, least) == (0, 1) => return None,
        Expectation::Rule { name, .. } => say!("uses of the rule “{name}”", name),
        Expectation::Together { name, is, differ, .. } => together(run, name, is, differ.as_deref(), count),
        Expectation::Ops { client, outcome, after, by, .. } => {
            operations(*client, outcome) + span(*after, *by).as_str()
        }
        Expectation::ServedBehindWall { client, after, by, .. } => {
            say!("answers to {client} while the servers are partitioned", client) + span(*after, *by).as_str()
        }
        Expectation::Faults { .. } => say!("changes to the run").to_owned(),
        _ => return None,
    };
    Some(match most.filter(|most| count > *most) {
        Some(0) => say!("there must be no {what}", what),
        Some(most) => say!("there are too many {what}: {count} instead of at most {most}", what, count, most),
        None => say!("{what}: {count} of {least}", what, count, least),
    })
}

/// Describes what a `together` expectation counts, and names the servers that it has found. Scripts choose
/// their own names for roles and fields, so these are quoted instead of being used as words of the sentence.
fn together(run: &dyn Run, name: &str, is: &str, differ: Option<&str>, count: u32) -> String {
    let mut servers = match name {
        "role" => say!("servers in the role “{role}”", role = told_role(run, is)),
        "badge" => say!("servers that show “{is}”", is),
        _ => say!("servers whose “{name}” is “{is}”", name, is),
    };
    let ids: Vec<String> =
        in_english(|| servers_showing(run, name, is).map(|id| format!("{id:#}")).collect());
    if !ids.is_empty() {
        servers = format!("{servers} ({})", ids.join(", "));
    }
    // That the servers must differ needs saying only if it is why some of them do not count.
    match differ.filter(|_| ids.len() > count as usize) {
        Some("badge") => {
            say!("{servers}, where those with the same text under their names count as one", servers)
        }
        Some(other) => say!("{servers}, where those with the same “{other}” count as one", servers, other),
        None => servers,
    }
}

/// Describes a failed comparison: `“status” of n1 is “up”, but must be “crashed”`.
fn shown(run: &dyn Run, expectation: &Expectation) -> Option<String> {
    Some(match expectation {
        Expectation::Field { node, name, is, .. } if name == "role" => {
            let (found, role) = (field(run, *node, name), told_role(run, is));
            say!("the role of {node} is “{found}”, but must be “{role}”", node, found, role)
        }
        Expectation::Field { node, name, is, .. } if name == "badge" => {
            say!("{node} shows “{found}”, but must show “{is}”", node, found = field(run, *node, name), is)
        }
        Expectation::Field { node, name, is, .. } if name.starts_with("log.") => {
            let or_none = |text: &str| if text.is_empty() { say!("none") } else { text }.to_owned();
            let (found, is) = (or_none(&field(run, *node, name)), or_none(is));
            match name.as_str() {
                "log.epochs" => {
                    say!("terms or ballots in the log of {node}: {found} instead of {is}", node, found, is)
                }
                "log.labels" => {
                    say!("entries in the log of {node}: {found} instead of {is}", node, found, is)
                }
                _ => say!("committed entries in the log of {node}: {found} instead of {is}", node, found, is),
            }
        }
        Expectation::Field { node, name, is, .. } => {
            let found = field(run, *node, name);
            say!("“{name}” of {node} is “{found}”, but must be “{is}”", name, node, found, is)
        }
        Expectation::Entry { node, label, .. } => say!("{node}'s log does not contain {label}", node, label),
        Expectation::Op { client, n, outcome } => operation(run, *client, *n, outcome),
        Expectation::Took { client, n, over } => match duration(run, *client, *n) {
            Some(took) => say!(
                "operation {n} of {client} took {took}, but must take longer than {over}",
                n,
                client,
                took,
                over
            ),
            None => say!("operation {n} of {client} has no answer", n, client),
        },
        Expectation::Verdict { claim: Claim("linearizable"), is: Answer::Ok, .. } => {
            say!("the history is not linearizable").to_owned()
        }
        Expectation::Verdict { claim: Claim("linearizable"), is: Answer::Violation, .. } => {
            say!("the history is still linearizable").to_owned()
        }
        _ => return None,
    })
}

fn operation(run: &dyn Run, client: NodeId, n: u32, expected: &ExpectedOutcome) -> String {
    use netsplit_sim::history::Outcome;
    let row = run.history().iter().filter(|row| row.client == client).nth(n as usize - 1);
    let outcome = row.and_then(|row| row.returned_by(run.step())).map(|(_, outcome)| outcome);
    match (outcome, expected) {
        (Some(Outcome::Ok(seen)), ExpectedOutcome::OkWith(value)) => say!(
            "operation {n} of {client} returned {seen}, but must return {value}",
            n,
            client,
            seen = shown_value(seen),
            value = shown_value(*value)
        ),
        (Some(Outcome::Fail), _) => say!("operation {n} of {client} was refused", n, client),
        (Some(Outcome::Info), _) => say!("operation {n} of {client} timed out", client, n),
        (Some(_), _) => say!("operation {n} of {client} had a different outcome", n, client),
        (None, _) => say!("operation {n} of {client} has no answer", n, client),
    }
}

fn operations(client: Option<NodeId>, outcome: &ExpectedOutcome) -> String {
    let who = client.map_or_else(|| say!("the clients").to_owned(), |id| format!("{id:#}"));
    match outcome {
        ExpectedOutcome::OkWith(value) => {
            say!("answers to {who} with value {value}", who, value = shown_value(*value))
        }
        ExpectedOutcome::Ok | ExpectedOutcome::OkWithMany(_) => say!("answers to {who}", who),
        ExpectedOutcome::Fail => say!("refused requests from {who}", who),
        ExpectedOutcome::Info | ExpectedOutcome::Pending => say!("unanswered requests from {who}", who),
    }
}

fn span(after: SimTime, by: Option<SimTime>) -> String {
    match (after, by) {
        (SimTime::ZERO, None) => String::new(),
        (SimTime::ZERO, Some(by)) => say!(" by {by}", by),
        (after, None) => say!(" after {after}", after),
        (after, Some(by)) => say!(" from {after} to {by}", after, by),
    }
}

/// Translates a role name; documents use the English one.
fn told_role(run: &dyn Run, english: &str) -> String {
    let roles = in_english(|| run.about()).roles;
    let place = roles.iter().position(|role| role.name == english);
    place.map_or(english, |place| run.about().roles[place].name).to_owned()
}
