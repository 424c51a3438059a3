//! `netsplit check`: checks a history against consistency claims.

use std::io::Write;

use anyhow::{Result, ensure};
use netsplit_checkers::search::{Budget, begin_with};
use netsplit_checkers::verdict::{Consistency, Verdict};

use crate::arguments::CheckArguments;
use crate::case::Case;
use crate::exit::Exit;
use crate::judged::{self, CheckedClaim};
use crate::progress::Progress;
use crate::report;
use crate::source::{self, ResolvedInput};
use crate::target::Target;

pub(super) fn check(arguments: &CheckArguments, out: &mut dyn Write, err: &mut dyn Write) -> Result<Exit> {
    let case = case(arguments, err)?;
    case.remark(err)?;
    if !arguments.json {
        judged::head(&case, out)?;
    }
    let mut exit = Exit::Fine;
    for claim in arguments.claims(case.model) {
        let verdict = judge(&case, claim, Budget(arguments.budget));
        let judged = CheckedClaim { case: &case, claim, verdict: &verdict };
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

fn case(arguments: &CheckArguments, err: &mut dyn Write) -> Result<Case> {
    match source::find(&arguments.what, &arguments.set, err)? {
        ResolvedInput::History { name, text } => {
            source::note_ignored(arguments.seed.is_some() || arguments.until.is_some(), err)?;
            Case::of_text(&name, &text, arguments.model)
        }
        ResolvedInput::Run(mut opened) => {
            ensure!(
                !opened.record.scenario.has_map() || !arguments.consistency.is_empty(),
                "a service map claims no consistency model; `netsplit run` checks its properties, or name a model \
                 with --consistency"
            );
            let run = Target::settle(arguments.seed, arguments.until, &mut opened).run(&opened)?;
            Case::of_run(report::name(&opened), &opened.record.scenario, &*run, arguments.model)
        }
    }
}

/// Runs the check in slices so that it can report progress.
fn judge(case: &Case, claim: Consistency, budget: Budget) -> Verdict {
    const SLICE: u64 = 100_000;
    let mut search = begin_with(claim, case.account.history.clone(), &case.sessions, budget);
    let mut progress = Progress::begin();
    let mut done = 0;
    loop {
        if let Some(verdict) = search.run(SLICE) {
            return verdict;
        }
        done += SLICE;
        progress.counted(done, budget.0, "steps");
    }
}
