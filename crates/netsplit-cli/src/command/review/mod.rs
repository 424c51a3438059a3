//! `netsplit review`: what takes a service map down, and how many instances it needs.

mod demands;
mod output;

use std::io::Write;

use anyhow::Result;
use netsplit_explore::review::Review;
use netsplit_explore::sweep::Seeds;
use netsplit_scenarios::pausing::finish;

use crate::arguments::ReviewArguments;
use crate::driver::runner;
use crate::exit::Exit;
use crate::source::Design;
use crate::{diagnostics, source};
use output::Output;

pub(super) fn review(arguments: &ReviewArguments, out: &mut dyn Write, err: &mut dyn Write) -> Result<Exit> {
    let Design { opened, doubt } = source::open_reviewed(&arguments.what, &arguments.set, err)?;
    let mut record = opened.record;
    if let Some(rate) = arguments.rate {
        diagnostics::remarks(&arguments.set.replaced_by("--rate", &["rate"]), err)?;
        record.set_rate(rate);
    }
    let seeds = arguments.seeds.named().unwrap_or_else(|| Seeds::usual(record.scenario.seed));
    let review = Review::new(&record)?.with_seeds(seeds);
    let report = match finish(review.report(&runner())) {
        Ok(report) => report,
        Err(reason) => {
            writeln!(err, "netsplit: {reason}")?;
            return Ok(Exit::NotAsExpected);
        }
    };
    let wanted = arguments.serve.zip(arguments.p99);
    let sizing = wanted.map(|(rate, limit)| review.sizing(&report, rate, limit)).transpose()?;
    let size = sizing.map(|sizing| finish(sizing.answer(review.seeds(), &runner())));
    let checked = arguments.require.iter().map(|(text, demand)| {
        Ok((text.as_str(), demands::judge(demand, &review, &report, &runner())?.unless(doubt)))
    });
    let checked: Vec<_> = checked.collect::<Result<_>>()?;

    let output = Output { review: &review, report: &report, size: size.as_ref(), page: &arguments.page };
    match (arguments.json, arguments.markdown) {
        (true, _) => writeln!(out, "{:#}", output.json(&checked))?,
        (_, true) => output.markdown(out)?,
        _ => output.text(out)?,
    }
    if arguments.markdown && arguments.page.is_empty() {
        writeln!(
            err,
            "netsplit: the links are relative; to paste them elsewhere, add --page with your page's address"
        )?;
    }
    let breaches = Vec::from_iter(checked.iter().filter(|(_, checked)| !checked.is_met()));
    for (text, checked) in &breaches {
        writeln!(err, "netsplit: {}", checked.sentence(text))?;
    }
    let is_finished = report.runs().iter().all(|run| run.problem.is_none());
    let is_modelled = report.ignored.is_empty() && (size.is_none() || review.unknown_limits().is_none());
    let is_violated = !breaches.is_empty() || size.is_some_and(|size| !size.is_enough);
    Ok(Exit::of_result(is_violated, is_finished && is_modelled).unless(doubt, err)?)
}
