//! What led to the failure of a run that a search has found.

use std::io::{self, Write};

use anyhow::Result;
use netsplit_explore::find::Finding;
use netsplit_scenarios::open::open;
use netsplit_sim::id::Step;
use netsplit_view::causality::story::StoryLine;
use netsplit_view::explanation::Explanation;
use netsplit_view::format;

use crate::diagnostics::visible;

/// Replays the run up to its failure.
pub(crate) fn of(finding: &Finding) -> Result<Vec<StoryLine>> {
    let mut explanation =
        Explanation::new(open(&finding.record)?, Step(finding.step), finding.property(), finding.claim());
    explanation.advance(u32::MAX)?;
    Ok(explanation.story())
}

/// Every line is indented, so that none can be taken for a verdict.
pub(crate) fn write(story: &[StoryLine], out: &mut dyn Write) -> io::Result<()> {
    story.iter().try_for_each(|line| {
        writeln!(out, "  {:>8}  {}", format::time(line.moment.time), visible(&line.text))
    })
}
