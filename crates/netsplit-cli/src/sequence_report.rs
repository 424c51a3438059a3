//! The lines of a sequence with their results, as text and as JSON.

use std::io::{self, Write};

use netsplit_scenarios::document::limits;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::sequence::{LineResult, LineStatus, link};
use netsplit_sim::history::{OpRow, Outcome};
use netsplit_sim::run::Run;
use netsplit_view::format;
use netsplit_view::stage::results;
use serde_json::{Value, json};

use crate::diagnostics::visible;

pub(crate) fn write(lines: &[LineResult], out: &mut dyn Write) -> io::Result<()> {
    for line in lines {
        let sign = line.sign();
        writeln!(out, "{sign} {:>3}  {}", line.number, visible(&line.text))?;
        let caption =
            line.caption.iter().filter(|_| line.verdict == LineStatus::Holds).map(|text| format!("“{text}”"));
        let heading = line.verdict.heading().map(str::to_owned);
        for sentence in heading.into_iter().chain(line.sentences.iter().cloned()).chain(caption) {
            writeln!(out, "         {}", visible(&sentence))?;
        }
        line.how.iter().try_for_each(|step| writeln!(out, "           {}", visible(step)))?;
    }
    Ok(())
}

/// Writes what the verdicts do not say: where playing ended, which requests are open, and whom they call `c1`.
pub(crate) fn write_remarks(
    lines: &[LineResult],
    run: &dyn Run,
    has_failed: bool,
    out: &mut dyn Write,
) -> io::Result<()> {
    let numbers = |is_meant: &dyn Fn(&OpRow) -> bool| {
        let rows = results::reported(run).filter(|row| is_meant(row));
        let found = rows.filter_map(|row| lines.iter().find(|line| row.invoked.time <= line.period[1]));
        let numbers = Vec::from_iter(found.map(|line| line.number.to_string()));
        let noun = if numbers.len() == 1 { "line" } else { "lines" };
        (!numbers.is_empty()).then(|| format!("{noun} {}", format::joined(&numbers)))
    };
    let named = run.names().map_or(0, |names| names.clients.len());
    for client in run.topology().clients().skip(named).filter(|_| has_failed) {
        if let Some(own) = numbers(&|row| row.client == client) {
            writeln!(out, "In these verdicts, {client} is the client of {own}.")?;
        }
    }
    if let Some(open) = numbers(&|row| row.returned.is_none()) {
        writeln!(out, "! Unanswered: {open}")?;
    }
    if let Some(ended) = numbers(&|row| matches!(row.returned, Some((_, Outcome::Info)))) {
        writeln!(out, "! Timed out: {ended}")?;
    }
    match lines.iter().find(|line| line.verdict.ends_playing()) {
        Some(last) => writeln!(out, "! The sequence ends at line {}", last.number),
        None => Ok(()),
    }
}

pub(crate) fn write_link(record: &RunRecord, out: &mut dyn Write) -> io::Result<()> {
    match link(record) {
        Some(link) => writeln!(out, "\nTo watch it, add this to the page's address:\n{link}"),
        None => writeln!(out, "\nIt is too long for a link; drop the file on the page."),
    }
}

pub(crate) fn add_json(lines: &[LineResult], record: &RunRecord, report: &mut Value) {
    let line = |line: &LineResult| {
        json!({
            "line": line.number,
            "text": line.text,
            "caption": line.caption,
            "result": line.verdict.name(),
            "sentences": line.sentences,
            "how": line.how,
        })
    };
    report["lines"] = lines.iter().map(line).collect();
    report["link"] = link(record).into();
}

/// Says so if a record's sequence ended before its last line was played, and returns whether it did.
pub(crate) fn note_early_end(record: &RunRecord, err: &mut dyn Write) -> io::Result<bool> {
    let lines = netsplit_scenarios::sequence::results_of(record).unwrap_or_default();
    let Some(last) = lines.iter().find(|line| line.verdict.ends_playing()) else { return Ok(false) };
    let reason = visible(&last.sentences[0]);
    writeln!(
        err,
        "netsplit: the sequence ends at line {}. {} {reason}",
        last.number,
        last.verdict.heading().unwrap_or_default()
    )?;
    Ok(true)
}

fn link(record: &RunRecord) -> Option<String> {
    Some(link::fragment(&record.scenario.extension.sequence.as_ref()?.text, None))
        .filter(|link| link.len() <= limits::FRAGMENT_BYTES)
}
