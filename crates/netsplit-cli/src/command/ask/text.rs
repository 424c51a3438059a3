//! The answer for people: sentences, a table and notes.

use std::io::{self, Write};

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::describe::graph::Graph;
use netsplit_view::format;
use netsplit_view::metrics::answers::{P50, P99, Phase};

use super::Answer;
use crate::columns;

pub(super) fn write(
    answer: &Answer<'_>,
    record: &RunRecord,
    graph: Option<&Graph>,
    with_link: bool,
    out: &mut dyn Write,
) -> io::Result<()> {
    let (answers, report) = (&answer.answers, &answer.report);
    let mut sentences = answers.sentences(&answer.question, report);
    sentences.extend(answers.warnings(report));
    writeln!(out, "{}\n", sentences.join("\n"))?;
    table(answer, out)?;

    let mut notes = Vec::from_iter(placement(record, graph));
    notes.extend(answers.notes(report));
    let met = answer.checked.iter().filter(|(_, checked)| checked.is_met());
    notes.extend(met.map(|(requirement, checked)| format!("{}.", checked.sentence(requirement))));
    notes.extend(with_link.then(|| answer.link.clone()));
    if notes.is_empty() { Ok(()) } else { writeln!(out, "\n{}", notes.join("\n")) }
}

fn table(answer: &Answer<'_>, out: &mut dyn Write) -> io::Result<()> {
    let head =
        ["clients", "when", "p50", "p99", "asked", "unanswered", "waiting", "mean", "failed", "goodput"];
    let mut rows = vec![head.map(str::to_owned).to_vec()];
    for cell in &answer.cells {
        let found = answer.report.figures(cell);
        let mut row = vec![answer.answers.name(cell.clients), Phase::NAMED[cell.phase as usize].1.to_owned()];
        row.extend([P50, P99].map(|quantile| found.percentile(quantile)));
        row.extend([found.asked, found.unanswered, found.waiting].map(|count| count.to_string()));
        row.extend([found.mean(), found.failed(), found.goodput()]);
        rows.push(row);
    }
    columns::write(&rows, 2, out)
}

/// `Placement: Frankfurt (n1, c1), Virginia (n2).`
fn placement(record: &RunRecord, graph: Option<&Graph>) -> Option<String> {
    let (regions, topology) = (record.regions()?, record.scenario.topology());
    let places = regions.0.iter().enumerate().map(|(position, region)| {
        let ids = topology.everyone().filter(|id| regions.of(*id) == position);
        let members = match graph {
            Some(graph) => Vec::from_iter(ids.filter_map(|id| graph.name(id))).join(", "),
            None => format::names(ids),
        };
        format!("{} ({})", region.name, if members.is_empty() { "empty" } else { members.as_str() })
    });
    Some(format!("Placement: {}.", Vec::from_iter(places).join(", ")))
}
