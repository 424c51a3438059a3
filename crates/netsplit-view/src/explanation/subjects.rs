//! What there is to explain about a verdict, and about a whole run.

use netsplit_scenarios::subject::Subject;
use netsplit_sim::availability::{Availability, Outage};
use netsplit_sim::history::OpRow;
use netsplit_sim::run::Run;
use netsplit_sim::telemetry::Group;

use crate::finding::Finding;
use crate::summary::Summary;

/// The subject of a verdict. A service map has its traces instead.
pub fn subject_of(run: &dyn Run, verdict: &Finding) -> Option<Subject> {
    verdict.subject.clone().filter(|_| run.map().is_none())
}

/// That of the first red verdict, or else the longest outage.
pub fn usual_subject(run: &dyn Run, summary: &Summary) -> Option<Subject> {
    let red = summary.answers().find_map(|answer| subject_of(run, &answer.verdict));
    let has_outage = || run.map().is_none() && Availability::of(run).longest().is_some();
    red.or_else(|| has_outage().then_some(Subject::Outage))
}

/// The request that stands for the outage that lasts, or else for the longest, or else the last that has failed.
pub(super) fn request_of_outage(run: &dyn Run) -> Option<&OpRow> {
    let availability = Availability::of(run);
    let open = availability.worst().and_then(|stream| Some((stream.group, stream.open.as_ref()?)));
    // What keeps an outage going need not be what has begun it.
    let latest = open.and_then(|(group, it)| requests_in(run, group, it).rfind(|row| has_failed(run, row)));
    let first = || {
        let (group, outage) = open.or_else(|| availability.longest())?;
        let mut own = requests_in(run, group, outage);
        own.clone().find(|row| has_failed(run, row)).or_else(|| own.next())
    };
    latest
        .or_else(first)
        .or_else(|| run.history().iter().rfind(|row| has_failed(run, row)))
        .or_else(|| run.history().iter().rfind(|row| row.returned_by(run.step()).is_none()))
}

fn requests_in<'run>(
    run: &'run dyn Run,
    group: Group,
    outage: &Outage,
) -> impl DoubleEndedIterator<Item = &'run OpRow> + Clone + use<'run> {
    let rows = run.history();
    let rows = &rows[..rows.partition_point(|row| row.invoked.time <= outage.to)];
    let rows = &rows[rows.partition_point(|row| row.invoked.time < outage.from)..];
    rows.iter().filter(move |row| (row.client, row.operation.is_read()) == (group.client, group.is_read))
}

fn has_failed(run: &dyn Run, row: &OpRow) -> bool {
    row.returned_by(run.step()).is_some_and(|(_, outcome)| outcome.is_failure(row.operation.function))
}
