//! `netsplit check`: checks a history against consistency claims.

use std::io::Write;

use anyhow::{Result, ensure};
use netsplit_checkers::search::Budget;
use netsplit_formats::history::reading::Reading;
use netsplit_scenarios::measure::experiment::without_effect;
use netsplit_sim::describe::notation;

use crate::arguments::CheckArguments;
use crate::case::Case;
use crate::diagnostics;
use crate::exit::Exit;
use crate::judged::{self, CheckedClaim};
use crate::report;
use crate::sequence_report::note_early_end;
use crate::source::{self, ResolvedInput};
use crate::target::Target;
use crate::transcript;

pub(super) fn check(arguments: &CheckArguments, out: &mut dyn Write, err: &mut dyn Write) -> Result<Exit> {
    let input = source::find(&arguments.what, &arguments.set, err)?;
    if let ResolvedInput::Run(opened) = &input
        && let Some(draft) = transcript::draft_of(opened)?
    {
        return transcript::check(arguments, &draft, out);
    }
    let (sequence, of_input) = match &input {
        ResolvedInput::Run(opened) => {
            let exit = Exit::of_result(false, !note_early_end(&opened.record, err)?);
            (opened.record.scenario.extension.sequence.clone(), exit.with(Exit::of_settings(&opened.record)))
        }
        ResolvedInput::History { .. } => (None, Exit::Fine),
    };
    let names = sequence.map(|sequence| sequence.names);
    let exit = notation::with(names.as_ref(), || judge(arguments, input, out, err))?;
    Ok(exit.with(of_input))
}

fn judge(
    arguments: &CheckArguments,
    input: ResolvedInput,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Exit> {
    let mut case = case(arguments, input, err)?;
    case.remarks.extend(case.remark_on_nil.take());
    case.remark(err)?;
    if !arguments.json {
        judged::head(&case, out)?;
    }
    // Whoever names a model asks about that alone, as with --judge.
    let mut exit = Exit::of_result(case.has_lost_write && arguments.consistency.is_empty(), true);
    for claim in arguments.claims(case.model) {
        let judged = CheckedClaim::of(&case, claim, Budget(arguments.budget));
        match arguments.json {
            true => writeln!(out, "{}", judged.json())?,
            false => judged.write_to(out)?,
        }
        exit = exit.with(judged.exit());
    }
    if !arguments.json {
        case.losses.iter().try_for_each(|told| writeln!(out, "{told}"))?;
    }
    Ok(exit)
}

fn case(arguments: &CheckArguments, input: ResolvedInput, err: &mut dyn Write) -> Result<Case> {
    match input {
        ResolvedInput::History { name, text } => {
            source::note_ignored(arguments.seed.is_some() || arguments.until.is_some(), err)?;
            Case::of_text(&name, &text, arguments.model, arguments.reading())
        }
        ResolvedInput::Run(mut opened) => {
            ensure!(
                arguments.reading() == Reading::default(),
                "--nil, --order and --initial say how to read a history file; leave them out for a run"
            );
            ensure!(
                !opened.record.scenario.has_map() || !arguments.consistency.is_empty(),
                "a service map claims no consistency model; `netsplit run` checks its properties, or name a model \
                 with --consistency"
            );
            let run = Target::settle(arguments.seed, arguments.until, &mut opened).run(&opened)?;
            diagnostics::remarks(&without_effect(&*run), err)?;
            Case::of_run(&report::name(&opened), &opened.record.scenario, &*run, arguments.model)
        }
    }
}
