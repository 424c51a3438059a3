//! The counts that expectations need, taken at the cursor of a run.

use netsplit_sim::describe::Mark;
use netsplit_sim::history::OpRow;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::{Marked, Run, Status};
use netsplit_sim::time::SimTime;

use super::now::is_outcome;
use super::walls::divided;
use super::{Tally, field};
use crate::document::expectation::{Expectation, ExpectedOutcome};

/// For a counting expectation, returns the actual count and the expected minimum and maximum. `None` for
/// other kinds, or for a rule that the protocol does not have.
pub(crate) fn count_now(
    run: &dyn Run,
    expectation: &Expectation,
    tally: &Tally,
) -> Option<(u32, u32, Option<u32>)> {
    Some(match expectation {
        Expectation::Mark { kind, node, after, by, at_least, at_most } => {
            let count = count_marks(run, *kind, *node, *after, by.unwrap_or(SimTime::MAX));
            (count, *at_least, *at_most)
        }
        Expectation::Rule { name, node, at_least, at_most } => {
            let rule = run.about().rules.iter().position(|rule| rule.name == name)?;
            (tally.count(rule as u16, *node), *at_least, *at_most)
        }
        Expectation::Together { name, is, at_least, at_most, differ, .. } => {
            (count_together(run, name, is, differ.as_deref()), *at_least, *at_most)
        }
        Expectation::Ops { client, outcome, after, by, at_least, at_most } => {
            let asked = asked(run, *client, *after, *by);
            (asked.filter(|row| is_outcome(run, row, outcome)).count() as u32, *at_least, *at_most)
        }
        Expectation::ServedBehindWall { client, after, by, at_least } => {
            (count_served_behind_wall(run, *client, *after, *by), *at_least, None)
        }
        Expectation::Faults { at_most } => (count_faults(run), 0, Some(*at_most)),
        _ => return None,
    })
}

fn count_marks(run: &dyn Run, kind: Mark, node: Option<NodeId>, after: SimTime, by: SimTime) -> u32 {
    let here = run.step();
    let wanted = run.known_marks().iter().take_while(|marked| marked.moment.step <= here).filter(|marked| {
        let whose = node.is_none() || node == marked.node;
        marked.mark == kind && (after..=by).contains(&marked.moment.time) && whose && !is_request(run, marked)
    });
    wanted.count() as u32
}

/// The timeline marks a scheduled request like a fault, but it is none.
fn is_request(run: &dyn Run, marked: &Marked) -> bool {
    let is_marked = |entry| run.outcome(entry).is_some_and(|applied| applied.moment == marked.moment);
    let mut requests = run
        .fault_schedule()
        .iter()
        .enumerate()
        .filter(|(_, it)| matches!(it.what, Intervention::Request { .. }));
    marked.mark == Mark::Fault && marked.node.is_none() && requests.any(|(entry, _)| is_marked(entry))
}

/// Counts the running servers whose field `name` shows `is`. With `differ`, counts their distinct values of
/// that field instead.
fn count_together(run: &dyn Run, name: &str, is: &str, differ: Option<&str>) -> u32 {
    let alike = Vec::from_iter(servers_showing(run, name, is));
    // A goal asks after every event, and a field costs a whole view of the server.
    match differ.filter(|_| alike.len() > 1) {
        None => alike.len() as u32,
        Some(other) => {
            let mut texts: Vec<String> = alike.into_iter().map(|id| field(run, id, other)).collect();
            texts.sort();
            texts.dedup();
            texts.len() as u32
        }
    }
}

/// The servers that have not crashed and whose field shows this value.
pub(crate) fn servers_showing(run: &dyn Run, name: &str, is: &str) -> impl Iterator<Item = NodeId> {
    let servers = run.topology().servers();
    servers.filter(move |id| run.status(*id) != Status::Crashed && shows(run, *id, name, is))
}

/// Whether a server's field shows this value. Roles are queried after every event, so they are looked up
/// without building the server's full view.
fn shows(run: &dyn Run, id: NodeId, name: &str, is: &str) -> bool {
    if name != "role" {
        return field(run, id, name) == is;
    }
    let roles = run.roles(id);
    let here = roles.partition_point(|(moment, _)| moment.step <= run.step());
    let role = here.checked_sub(1).and_then(|last| roles.get(last));
    role.is_some_and(|(_, role)| run.about().roles[usize::from(*role)].name == is)
}

/// The operations that a client, or any client, invoked in this time span.
fn asked(
    run: &dyn Run,
    client: Option<NodeId>,
    after: SimTime,
    by: Option<SimTime>,
) -> impl Iterator<Item = &OpRow> {
    let span = after..=by.unwrap_or(SimTime::MAX);
    let whose = move |row: &&OpRow| client.is_none_or(|id| id == row.client);
    run.history().iter().filter(whose).filter(move |row| span.contains(&row.invoked.time))
}

/// Counts the operations during which the servers were divided from request to response.
fn count_served_behind_wall(run: &dyn Run, client: NodeId, after: SimTime, by: Option<SimTime>) -> u32 {
    let divided = divided(run);
    let behind = |row: &&OpRow| {
        let answer = row.returned_by(run.step()).filter(|_| is_outcome(run, row, &ExpectedOutcome::Ok));
        let whole =
            |answered| divided.iter().any(|span| span.contains(&row.invoked.time) && answered <= span.end);
        answer.is_some_and(|(moment, _)| whole(moment.time))
    };
    asked(run, Some(client), after, by).filter(behind).count() as u32
}

/// The number of interventions so far, excluding client requests and conditions.
pub(crate) fn count_faults(run: &dyn Run) -> u32 {
    let applied = run.fault_schedule().iter().take(run.applied());
    let faults =
        applied.filter(|entry| !matches!(entry.what, Intervention::Request { .. } | Intervention::Set(_)));
    faults.count() as u32
}
