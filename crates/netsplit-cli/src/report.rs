//! Reports the outcome of a run, in the page's wording.

use std::io::{self, Write};

use netsplit_formats::mermaid::LeftOut;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::link::Opened;
use netsplit_scenarios::link::fingerprint::Departure;
use netsplit_scenarios::sequence::LineResult;
use netsplit_sim::describe::graph::JobCounts;
use netsplit_sim::event::Event;
use netsplit_sim::run::Run;
use netsplit_view::explanation::{Explanation, Unexplained, usual_subject};
use netsplit_view::format;
use netsplit_view::summary::{Status, Summary};
use netsplit_view::text::sentence;
use serde_json::json;

use crate::diagnostics::visible;
use crate::expected::Checked;
use crate::{outcome, part_table, sequence_report, summary};

/// Describes an event in the page's wording.
pub(crate) fn tell(run: &dyn Run, event: &Event) -> String {
    sentence::text(run, event)
}

/// The title of a run, without control characters.
pub(crate) fn title(record: &RunRecord) -> String {
    visible(if record.scenario.title.is_empty() { "Untitled run" } else { &record.scenario.title })
}

/// A short name for a run: its gallery name, if it has one.
pub(crate) fn name(opened: &Opened) -> String {
    opened.item.map_or_else(|| title(&opened.record), |item| item.path.to_owned())
}

/// Reports what a diagram omits, if anything.
pub(crate) fn left_out(left_out: &LeftOut, err: &mut dyn Write) -> io::Result<()> {
    left_out.sentence().map_or(Ok(()), |sentence| writeln!(err, "netsplit: {sentence}"))
}

/// A run at its target, with the results of its checks.
pub(crate) struct Report<'a> {
    pub(crate) opened: &'a Opened,
    pub(crate) run: &'a dyn Run,
    pub(crate) summary: &'a Summary,
    /// The checked expectations; empty before the end of the run.
    pub(crate) checked: &'a [Checked<'a>],
    /// The results of the lines, if this is the whole run of a sequence.
    pub(crate) lines: Option<&'a [LineResult]>,
    pub(crate) departure: Option<Departure>,
}

impl Report<'_> {
    /// Writes only the digest, for use in scripts.
    pub(crate) fn digest(&self, out: &mut dyn Write) -> io::Result<()> {
        writeln!(out, "{}", self.run.digest())
    }

    /// Writes the full report.
    pub(crate) fn whole(&self, out: &mut dyn Write) -> io::Result<()> {
        match self.lines {
            Some(lines) => sequence_report::write(lines, out)?,
            None => self.head(out)?,
        }
        writeln!(out)?;
        part_table::write(self.run, out)?;
        if self.lines.is_none() {
            outcome::write_requests(self.run, out)?;
        }
        outcome::write_servers(self.run, out)?;
        summary::write(self.summary, out)?;
        // The lines of a sequence tell their own story.
        if let Some(explanation) = self.lines.is_none().then(|| self.explanation()).flatten() {
            writeln!(out)?;
            crate::explanation::write(&explanation, out)?;
        }
        self.expectations(out)?;
        if let Some(lines) = self.lines {
            sequence_report::write_remarks(
                lines,
                self.run,
                self.summary.correctness.verdict.status == Status::Failed,
                out,
            )?;
            sequence_report::write_link(&self.opened.record, out)?;
        }
        self.warnings(out)
    }

    /// Writes the report as one line of JSON.
    pub(crate) fn json(&self, out: &mut dyn Write) -> io::Result<()> {
        let (record, run) = (&self.opened.record, self.run);
        let summary = self.summary;
        let mut report = json!({
            "seed": record.scenario.seed.to_string(),
            "time": run.now().0,
            "step": run.step().0,
            "digest": run.digest().to_string(),
            "correctness": summary::answer(&summary.correctness),
            "availability": summary.availability.as_ref().map(summary::answer),
            "outage": summary::outage(run),
            "requests": summary::requests(summary.requests),
            "caveats": Vec::from_iter(summary.caveats.iter().flat_map(|it| &it.findings).map(summary::finding)),
            "explanation": self.explanation().and_then(Result::ok).map(|it| crate::explanation::json(&it, record)),
            "expectations": Vec::from_iter(self.checked.iter().map(Checked::json)),
        });
        outcome::add_json(run, &mut report);
        if let Some(lines) = self.lines {
            sequence_report::add_json(lines, record, &mut report);
        }
        if let Some(jobs) = run.map().and_then(|map| JobCounts::total(&map.usage())) {
            report["jobs"] = json!(jobs);
        }
        writeln!(out, "{report}")
    }

    fn head(&self, out: &mut dyn Write) -> io::Result<()> {
        let (scenario, run) = (&self.opened.record.scenario, self.run);
        let name = self.opened.item.map_or_else(String::new, |item| format!(" ({})", item.path));
        let title = title(&self.opened.record);
        writeln!(out, "{title}{name}, seed {}", scenario.seed)?;
        let events = format::count(run.step().0, "event", "events");
        let done = format!(
            "{} of {}",
            run.applied(),
            format::count(run.fault_schedule().len() as u64, "intervention", "interventions")
        );
        writeln!(out, "at {} of {}, step {}: {events}, {done}", run.now(), run.until(), run.step().0)?;
        writeln!(out, "digest {}", run.digest())
    }

    /// Explains the first red verdict, or else the longest outage.
    fn explanation(&self) -> Option<Result<Explanation, Unexplained>> {
        let scenario = &self.opened.record.scenario;
        let subject = usual_subject(self.run, self.summary)?;
        Some(Explanation::of(self.run, scenario, &subject, self.run.step()))
    }

    fn expectations(&self, out: &mut dyn Write) -> io::Result<()> {
        let unmet = self.checked.iter().filter(|checked| !checked.is_met()).count();
        match (self.checked.len(), unmet) {
            (0, _) => return Ok(()),
            (1, 0) => writeln!(out, "\nThe expectation of this scenario is met:")?,
            (1, _) => writeln!(out, "\nThe expectation of this scenario is not met:")?,
            (all, 0) => writeln!(out, "\nAll {all} expectations of this scenario are met:")?,
            (all, _) => writeln!(out, "\n{unmet} of {all} expectations of this scenario are not met:")?,
        }
        self.checked.iter().try_for_each(|checked| writeln!(out, "  {}", checked.line()))
    }

    pub(crate) fn warnings(&self, out: &mut dyn Write) -> io::Result<()> {
        if let Some(badge) = self.opened.badge {
            writeln!(out, "\n! {}", badge.sentence())?;
        }
        if let Some(Departure { agreed, differs }) = self.departure {
            let agreed = agreed.map_or_else(
                || "no step matches".to_owned(),
                |step| format!("it matches at step {}", step.0),
            );
            writeln!(
                out,
                "\n✗ this is not the run that the author of the link saw: {agreed}, differs at step {}",
                differs.0
            )?;
        }
        Ok(())
    }
}
