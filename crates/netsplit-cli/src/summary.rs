//! The summary of a run, as text and as JSON.

use std::io::{self, Write};

use netsplit_sim::availability::Availability;
use netsplit_sim::run::Run;
use netsplit_view::format;
use netsplit_view::summary::{Answer, Finding, Requests, Status, Summary};
use serde_json::{Value, json};

use crate::diagnostics::visible;

/// Writes each verdict, and below it whatever else is wrong or open.
pub(crate) fn write(summary: &Summary, out: &mut dyn Write) -> io::Result<()> {
    let Answer { verdict, findings, .. } = &summary.correctness;
    write_finding(verdict, out)?;
    for finding in findings.iter().filter(|it| it.name != verdict.name) {
        if matches!(finding.status, Status::Failed | Status::Degraded | Status::Pending) {
            write_finding(finding, out)?;
        }
    }
    if let Some(Answer { verdict, findings, .. }) = &summary.availability {
        write_finding(verdict, out)?;
        for finding in findings.iter().filter(|it| !it.is_in_history && it.name != verdict.name) {
            writeln!(out, "  {}", visible(&finding.line()))?;
        }
        let is_told = |it: &Finding| it.moment == verdict.moment && verdict.status <= Status::Degraded;
        for finding in findings.iter().filter(|it| it.moment.is_some() && !is_told(it)) {
            writeln!(out, "  {}.", visible(&format::capital(&finding.detail)))?;
        }
    }
    summary.caveats.iter().flat_map(|caveats| &caveats.findings).try_for_each(|it| write_finding(it, out))
}

fn write_finding(finding: &Finding, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "{}", visible(&finding.line()))?;
    let mut sentences = finding.explanation.iter().filter(|_| finding.status <= Status::Degraded);
    sentences.try_for_each(|sentence| writeln!(out, "  {}", visible(sentence)))
}

pub(crate) fn answer(answer: &Answer) -> Value {
    let mut object = finding(&answer.verdict);
    object["findings"] = answer.findings.iter().map(finding).collect();
    object
}

pub(crate) fn finding(finding: &Finding) -> Value {
    json!({
        "name": finding.name,
        "status": finding.status.name(),
        "title": finding.title,
        "detail": finding.detail,
        "explanation": finding.explanation,
        "step": finding.moment.map(|moment| moment.step.0),
        "time": finding.moment.map(|moment| moment.time.0),
    })
}

pub(crate) fn requests(Requests { served, refused, timed_out, waiting, .. }: Requests) -> Value {
    json!({ "served": served, "refused": refused, "timed_out": timed_out, "waiting": waiting })
}

/// The longest outage, if there is one.
pub(crate) fn outage(run: &dyn Run) -> Option<Value> {
    Availability::of(run).longest().map(|(group, outage)| {
        json!({
            "client": group.client,
            "of": if group.is_read { "reads" } else { "writes" },
            "from": outage.from.0,
            "length": outage.length().0,
            "unobserved": outage.unobserved.0,
            "over": outage.is_over,
        })
    })
}
