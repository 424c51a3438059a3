//! What was not checked, or had no effect: checks that gave up, broken assumptions, and ignored input.

use std::collections::BTreeSet;

use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::registry::judge;
use netsplit_sim::collections::inserted;
use netsplit_sim::history::Outcome;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::{Answer, Finding, Status, assumptions, orders};
use crate::format;
use crate::stage::results;
use crate::text::intervention_text;

/// Further entries without effect are only counted.
pub(super) const LISTED: usize = 10;

/// `checks` are the findings about correctness.
pub(super) fn answer(run: &dyn Run, scenario: &Scenario, checks: &[Finding]) -> Option<Answer> {
    let skipped = checks.iter().filter(|check| check.status == Status::NotChecked);
    let mut findings =
        Vec::from_iter(skipped.map(|check| Finding {
            title: say!("“{title}” not checked", title = check.title),
            ..check.clone()
        }));
    let flaws = assumptions::modified(run, scenario.flaws.iter().map(String::as_str));
    let assumed = flaws
        .into_iter()
        .chain(broken_assumptions(run))
        .chain(assumptions::drift(run))
        .chain(assumptions::outside_model(run));
    findings.extend(assumed.map(|finding| Finding { title: format::capital(&finding.title), ..finding }));
    findings.extend(unanswered(run));
    findings.extend(unsupported(run, scenario));
    findings.extend(without_effect(run));
    findings.extend(orders::not_done(run));
    findings.extend(run.telemetry().load_stopped().map(|at| {
        caveat(
            "load-stopped",
            &say!("The load stopped at {at}", at),
            say!("it reached the limit of requests for this protocol"),
        )
    }));
    let mut verdict = findings.first()?.clone();
    if findings.len() > 1 {
        verdict.title = format!("{} +{}", verdict.title, findings.len() - 1);
    }
    Some(Answer { verdict, findings })
}

/// Faults whose damage the properties are not made to notice. Those of a service map do follow lost disks.
pub(super) fn broken_assumptions(run: &dyn Run) -> Vec<Finding> {
    let disks = if run.map().is_some() { Vec::new() } else { assumptions::lost_disks(run) };
    disks.into_iter().chain(assumptions::forged(run)).collect()
}

fn caveat(name: &'static str, title: &str, detail: &str) -> Finding {
    Finding::new(name, Status::NotChecked, title, detail)
}

/// A sequence has no verdict on availability, so nothing else would say that a store is correct only by not answering.
fn unanswered(run: &dyn Run) -> Vec<Finding> {
    let mut moments = run.extension().sequence.iter().flat_map(|sequence| &sequence.moments);
    // The request of a line that is still playing may yet be answered.
    let Some(played) = moments.rfind(|moment| moment.at <= run.now()) else { return Vec::new() };
    let (mut open, mut timed_out) = (0_usize, 0_usize);
    for row in results::reported(run).filter(|row| row.invoked.time < played.at) {
        match row.returned_by(run.step()) {
            None => open += 1,
            Some((_, Outcome::Info)) => timed_out += 1,
            Some(_) => {}
        }
    }
    let open = (open > 0).then(|| {
        let title =
            say!("{count, plural, one {# request has} other {# requests have}} no answer", count = open);
        Finding::new("unanswered", Status::Pending, &title, "")
    });
    let timed_out = (timed_out > 0).then(|| {
        let title = say!("{count, plural, one {# request} other {# requests}} timed out", count = timed_out);
        Finding::new("timed-out", Status::Pending, &title, "")
    });
    open.into_iter().chain(timed_out).collect()
}

/// The operations that clients have asked for and the protocol does not have.
fn unsupported(run: &dyn Run, scenario: &Scenario) -> Vec<Finding> {
    let (supported, protocol) = (judge::supported(run, scenario), run.about().title);
    let rows = run.early_history().into_iter().flat_map(|(_, rows)| rows).chain(run.history());
    let asked = rows.clone().map(|row| row.operation.function);
    let missing: BTreeSet<_> = inserted(asked.filter(|function| !supported.contains(function)));
    let mut findings = Vec::from_iter(missing.into_iter().map(|function| {
        let names = Vec::from_iter(supported.iter().map(|it| format::function(*it).to_owned()));
        let mut detail = if names.is_empty() {
            say!("{protocol} takes no requests", protocol)
        } else {
            say!(
                "with these settings, {protocol} has {operations}",
                protocol,
                operations = format::joined(&names)
            )
        };
        let mut own = rows.clone().filter(|row| row.operation.function == function);
        if own.any(|row| matches!(row.returned_by(run.step()), Some((_, Outcome::Ok(_))))) {
            detail = say!("{detail}, but it answered instead of refusing", detail);
        }
        caveat(
            "unsupported",
            &say!("Unsupported operation ({what})", what = format::function(function)),
            &detail,
        )
    }));
    let Some(asked) = rows.filter_map(|row| row.operation.replicas).max() else {
        return findings;
    };
    if !run.about().replica_choice {
        let detail = say!("{protocol} does not let an operation choose it", protocol);
        findings.push(caveat("no-effect", say!("The number of replicas had no effect"), &detail));
    } else if u16::from(asked) > run.topology().servers {
        let detail = say!(
            "an operation asks for {asked}, and there are {servers} servers",
            asked,
            servers = run.topology().servers
        );
        findings.push(caveat("unsupported", say!("Too many replicas"), &detail));
    }
    findings
}

/// The entries of the fault schedule that changed nothing. Initial conditions may well state what is usual.
fn without_effect(run: &dyn Run) -> Vec<Finding> {
    let entries = run.fault_schedule().iter().enumerate().take(run.applied());
    let others = entries.filter(|(_, entry)| entry.what.condition().is_none() && !entry.what.is_order());
    let mut idle = others.filter_map(|(index, entry)| {
        let applied = run.outcome(index)?;
        let (why, what) = (applied.refused?, intervention_text::told(&entry.what, run, false));
        Some((applied.moment, say!("“{what}”, but {why}", what = what.trim_end_matches('.'), why)))
    });
    let mut findings = Vec::from_iter(idle.by_ref().take(LISTED).map(|(moment, detail)| Finding {
        moment: Some(moment),
        ..caveat("no-effect", &say!("No effect at {at}", at = moment.time), &detail)
    }));
    let count = idle.count();
    findings.extend((count > 0).then(|| caveat("no-effect", &say!("{count} more had no effect", count), "")));
    findings
}
