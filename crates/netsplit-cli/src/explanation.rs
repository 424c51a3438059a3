//! Why a run has failed, as numbered sentences.

use std::io::{self, Write};

use anyhow::Result;
use netsplit_explore::find::Finding;
use netsplit_scenarios::open::open;
use netsplit_sim::id::Step;
use netsplit_view::explanation::{Explanation, Unexplained};
use netsplit_view::format;

use crate::diagnostics::visible;

/// Explains what a search has found. There is no explanation if the run cannot be replayed that far, which may be the
/// finding itself.
pub(crate) fn of(finding: &Finding) -> Result<Result<Explanation, Unexplained>> {
    Ok(Explanation::of(&*open(&finding.record)?, &finding.subject(), Step(finding.step)))
}

/// Every line is indented, so that none can be taken for a verdict.
pub(crate) fn write(explanation: &Result<Explanation, Unexplained>, out: &mut dyn Write) -> io::Result<()> {
    let Explanation { title, sentences, .. } = match explanation {
        Ok(explanation) => explanation,
        Err(reason) => return writeln!(out, "  No explanation: {reason}."),
    };
    writeln!(out, "  {}:", visible(title))?;
    (1..).zip(sentences).try_for_each(|(number, sentence)| {
        writeln!(out, "  {number}. {:>8}  {}", format::time(sentence.moment.time), visible(&sentence.text))
    })
}
