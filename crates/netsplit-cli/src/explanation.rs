//! Why a run has failed, as numbered sentences.

use std::io::{self, Write};

use anyhow::Result;
use netsplit_explore::find::Finding;
use netsplit_scenarios::causes::Origin;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::open::open;
use netsplit_sim::id::Step;
use netsplit_view::explanation::{Explanation, Unexplained};
use netsplit_view::format;
use serde_json::{Value, json};

use crate::diagnostics::visible;

/// Explains what a search has found. There is no explanation if the run cannot be replayed that far, which may be the
/// finding itself.
pub(crate) fn of(finding: &Finding) -> Result<Result<Explanation, Unexplained>> {
    Ok(Explanation::of(
        &*open(&finding.record)?,
        &finding.record.scenario,
        &finding.subject(),
        Step(finding.step),
    ))
}

/// Every line is indented, so that none can be taken for a verdict.
pub(crate) fn write(explanation: &Result<Explanation, Unexplained>, out: &mut dyn Write) -> io::Result<()> {
    let explanation = match explanation {
        Ok(explanation) => explanation,
        Err(reason) => return writeln!(out, "  No explanation: {reason}."),
    };
    writeln!(out, "  {}:", visible(&explanation.title))?;
    for (number, sentence) in (1..).zip(&explanation.sentences) {
        writeln!(out, "  {number}. {:>8}  {}", format::time(sentence.begins), visible(&sentence.text))?;
    }
    explanation.afterword().try_for_each(|line| writeln!(out, "  {}", visible(line)))
}

/// The causes point into the document of `record`. They and the flaws are null unless replays have checked them.
pub(crate) fn json(explanation: &Explanation, record: &RunRecord) -> Value {
    let causes = explanation.causes.as_ref();
    let flaw = |origin: &Origin| if let Origin::Flaw(name) = origin { Some(name.clone()) } else { None };
    json!({
        "title": explanation.title,
        "sentences": Vec::from_iter(explanation.sentences.iter().map(|it| &it.text).chain(explanation.afterword())),
        "causes": causes.map(|all| Vec::from_iter(all.iter().filter_map(|it| it.pointer(record)))),
        "flaws": causes.map(|all| Vec::from_iter(all.iter().filter_map(flaw))),
    })
}
