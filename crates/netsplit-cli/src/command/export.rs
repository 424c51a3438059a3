//! `netsplit export`: exports a run or a history for another tool.

use std::io::Write;
use std::sync::Arc;

use anyhow::{Result, bail, ensure};
use netsplit_checkers::search::Budget;
use netsplit_checkers::verdict::Consistency;
use netsplit_formats::history::reading::Reading;
use netsplit_formats::mermaid::{self, Diagram};
use netsplit_formats::{jepsen, porcupine, service_map, shiviz, trace};
use netsplit_scenarios::document::limits;
use netsplit_scenarios::link::{self, Opened, Position};
use netsplit_scenarios::registry::judge;
use netsplit_scenarios::sequence;
use netsplit_sim::run::Run;

use crate::arguments::{ExportArguments, Format};
use crate::case::Case;
use crate::exit::Exit;
use crate::judged::CheckedClaim;
use crate::report;
use crate::sequence_report::note_early_end;
use crate::source::{self, ResolvedInput};
use crate::target::Target;
use crate::transcript;

pub(super) fn export(arguments: &ExportArguments, out: &mut dyn Write, err: &mut dyn Write) -> Result<Exit> {
    to(arguments, out, err).map(|()| Exit::Fine)
}

fn to(arguments: &ExportArguments, out: &mut dyn Write, err: &mut dyn Write) -> Result<()> {
    let (format, key) = (arguments.format, arguments.key.as_deref());
    ensure!(!arguments.names || format == Format::Mermaid, "--names needs --format mermaid");
    match source::find(&arguments.what, &arguments.set, err)? {
        ResolvedInput::History { name, text } => {
            source::note_ignored(arguments.seed.is_some() || arguments.until.is_some(), err)?;
            let case = Case::of_text(&name, &text, arguments.model, Reading::default())?;
            case.remark(err)?;
            history(format, &case.of_key(key)?, out)
        }
        ResolvedInput::Run(mut opened) if format == Format::Link => link(arguments, &mut opened, out),
        ResolvedInput::Run(opened) if transcript::draft_of(&opened)?.is_some() => {
            bail!(
                "plain messages and typed histories have no run to export; use `netsplit run --json` or `netsplit picture`"
            )
        }
        ResolvedInput::Run(opened) if format == Format::Flowchart => flowchart(&opened, out),
        ResolvedInput::Run(mut opened) => {
            note_early_end(&opened.record, err)?;
            let judges = matches!(format, Format::Html | Format::Porcupine);
            ensure!(
                !judges || !opened.record.scenario.has_map() || arguments.model.is_some(),
                "this format shows a linearization, and a service map claims no consistency model; use --format edn, \
                 or ask for the check with --model register"
            );
            let run = Target::settle(arguments.seed, arguments.until, &mut opened).run(&opened)?;
            if format.is_of_clients() {
                let name = report::name(&opened);
                let case = Case::of_run(&name, &opened.record.scenario, &*run, arguments.model)?;
                note_lost_verdict(&opened, &case, err)?;
                return history(format, &case.of_key(key)?, out);
            }
            events(arguments, &opened, &*run, out, err)
        }
    }
}

/// No format says which processes are one client, or that a store keeps siblings, and some verdicts depend on that.
fn note_lost_verdict(opened: &Opened, case: &Case, err: &mut dyn Write) -> Result<()> {
    let claim = judge::shown_claim(&opened.record.scenario);
    let Some(claim) = claim.filter(|claim| !matches!(claim, Consistency::Linearizable(_))) else {
        return Ok(());
    };
    let is_violated = |case: &Case| {
        let claim = Consistency::named(claim.name(), case.model);
        claim.is_some_and(|claim| case.clients.check(claim, Budget::USUAL).witness().is_some())
    };
    if !is_violated(case) {
        return Ok(());
    }
    let mut exported = Vec::new();
    jepsen::write(&case.export_history(), &mut exported)?;
    if !is_violated(&Case::of_text(&case.title, &String::from_utf8(exported)?, None, Reading::default())?) {
        writeln!(
            err,
            "netsplit: this run violates the model {}, but the export cannot show that, because it lacks the clients' \
             sessions and the store's model; check the run itself",
            claim.name()
        )?;
    }
    Ok(())
}

fn link(arguments: &ExportArguments, opened: &mut Opened, out: &mut dyn Write) -> Result<()> {
    let position = match Target::settle(arguments.seed, arguments.until, opened) {
        Target::End => Position::default(),
        Target::Time(time) => Position { micros: Some(time.0 / 1_000), ..Position::default() },
        Target::Link(position) => position,
    };
    let is_as_written = position == Position::default() && arguments.seed.is_none();
    let fragment = match (&opened.record.scenario.extension.sequence, &opened.versus) {
        (Some(source), _) if is_as_written => sequence::link::fragment(&source.text, None),
        (_, Some(versus)) => link::share_pair(&opened.record, versus, &position, &[]).to_string(),
        (_, None) => link::share(&opened.record, &position, &[]).to_string(),
    };
    ensure!(
        fragment.len() <= limits::FRAGMENT_BYTES,
        "{} is too large for a link; put the file on your site, and name it with src",
        report::name(opened)
    );
    Ok(writeln!(out, "{fragment}")?)
}

fn flowchart(opened: &Opened, out: &mut dyn Write) -> Result<()> {
    let Some(text) = service_map::flowchart(&opened.record.scenario) else {
        bail!("{} has no service map: --format mermaid draws its messages", report::name(opened));
    };
    Ok(out.write_all(text?.as_bytes())?)
}

fn history(format: Format, case: &Case, out: &mut dyn Write) -> Result<()> {
    let told = case.export_history();
    match format {
        Format::Edn => jepsen::write(&told, out)?,
        Format::Porcupine => {
            let clients = case.clients.with(Arc::clone(&case.account.history));
            let verdict = clients.check(Consistency::Linearizable(case.model), Budget::USUAL);
            porcupine::write(&told, verdict.order(), out)?;
        }
        Format::Html => {
            let checked = CheckedClaim::of(case, Consistency::headline(case.model), Budget::USUAL);
            porcupine::write_page(&told, checked.verdict.order(), &case.title, &checked.signed(), out)?;
        }
        Format::Shiviz
        | Format::Mermaid
        | Format::Trace
        | Format::Flowchart
        | Format::Scenario
        | Format::Link => {
            bail!(
                "{} contains only what clients saw, not messages: it can be exported as edn, porcupine or html",
                case.title
            )
        }
    }
    Ok(())
}

fn events(
    arguments: &ExportArguments,
    opened: &Opened,
    run: &dyn Run,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<()> {
    match arguments.format {
        Format::Shiviz => shiviz::write(run, report::tell, out)?,
        Format::Mermaid => {
            let draw = if arguments.names { mermaid::draw_with_names } else { mermaid::draw };
            let Diagram { text, left_out, .. } = draw(run, report::tell)?;
            out.write_all(text.as_bytes())?;
            report::left_out(&left_out, err)?;
        }
        Format::Flowchart => flowchart(opened, out)?,
        Format::Scenario => out.write_all(opened.record.to_json().as_bytes())?,
        Format::Trace | Format::Edn | Format::Porcupine | Format::Html | Format::Link => {
            trace::write(&opened.record, run, report::tell, out)?;
        }
    }
    Ok(())
}
