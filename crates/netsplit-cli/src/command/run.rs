//! `netsplit run`: runs a link, a file or a gallery name, then writes exports and a report.

use std::fs;
use std::io::{BufWriter, Write};
use std::path::Path;
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result};
use netsplit_formats::mermaid::{self, Diagram};
use netsplit_formats::{ExportError, shiviz, trace};
use netsplit_scenarios::assessment::unchecked_property;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::expect::{is_general, is_settled_by};
use netsplit_scenarios::link::fingerprint::{Departure, Fingerprint};
use netsplit_scenarios::link::{Opened, Position};
use netsplit_scenarios::open::open;
use netsplit_scenarios::sequence::{self, LineStatus};
use netsplit_sim::describe::notation::{self, Names};
use netsplit_sim::id::Step;
use netsplit_sim::run::{Run, Stopped};
use netsplit_view::format;
use netsplit_view::summary::Summary;

use crate::arguments::RunArguments;
use crate::diagnostics;
use crate::exit::{self, Exit};
use crate::expected::{self, Checked};
use crate::files;
use crate::inconsistency;
use crate::progress::Progress;
use crate::report::{self, Report};
use crate::source;
use crate::target::Target;
use crate::transcript;

pub(super) fn run(arguments: &RunArguments, out: &mut dyn Write, err: &mut dyn Write) -> Result<Exit> {
    if arguments.watch { watch(arguments, out, err) } else { once(arguments, out, err) }
}

/// The polling interval for a watched file.
const LOOK: Duration = Duration::from_millis(200);

/// Reruns the file whenever it changes. Errors in a run do not end the loop; a file that cannot be watched does.
fn watch(arguments: &RunArguments, out: &mut dyn Write, err: &mut dyn Write) -> Result<Exit> {
    let path = Path::new(&arguments.what);
    let modified = |path: &Path| fs::metadata(path).and_then(|file| file.modified());
    // A sequence is played again when its script is saved. If that cannot be read, the run says so.
    let script = || modified(&source::script_of(path, &source::read(path, None).ok()?)?).ok();
    let saved = || modified(path).map(|own| (own, script()));
    let mut last =
        saved().with_context(|| format!("{} is not a file that can be watched", path.display()))?;
    loop {
        files::begin_command();
        let _told = exit::report(once(arguments, out, err), err);
        writeln!(err, "netsplit: waiting for {} to be saved; press Ctrl+C to stop", path.display())?;
        // The file may briefly be missing while an editor replaces it.
        while saved().is_ok_and(|now| now == last) || saved().is_err() {
            thread::sleep(LOOK);
        }
        last = saved().unwrap_or(last);
    }
}

fn once(arguments: &RunArguments, out: &mut dyn Write, err: &mut dyn Write) -> Result<Exit> {
    let mut opened = source::open(&arguments.what, &arguments.set, err)?;
    if let Some(draft) = transcript::draft_of(&opened)? {
        return transcript::run(arguments, &draft, out);
    }
    if let Some(nodes) = arguments.nodes {
        opened.record.scenario.nodes = nodes;
        opened.record.scenario.forget_moments();
        // The clients of a bare script are ours to place.
        if nodes == 1 && code::is_named_so(&arguments.what) {
            opened.record.scenario.clients.iter_mut().for_each(|client| client.home = None);
        }
    }
    let (mut expected, own_seed) = (opened.record.expect.clone(), opened.record.scenario.seed);
    let may_be_inconsistent = inconsistency::is_declared(&opened.record);
    let mut target = Target::settle(arguments.seed, arguments.until, &mut opened);
    let mut run = open(&opened.record)?;
    let mut progress = Progress::begin();
    target.reach(&opened, &mut *run, &mut progress)?;
    let departure = departure(&target, &*run)?;
    export(arguments, &opened, &*run, &mut progress, err)?;
    let all = expected.len();
    let is_reseeded = opened.record.scenario.seed != own_seed;
    // The gallery tells the story of one seed.
    expected.retain(|it| !is_reseeded || opened.item.is_none() && is_general(it));
    expected.retain(|it| target == Target::End || is_settled_by(it, run.now()));
    // Check on a fork of the run, because checking moves the cursor.
    let checked = expected::check(&mut *run.fork(), &opened.record.scenario, &expected)?;
    drop(progress);
    let why = match (&target, arguments.until) {
        (_, Some(_)) => "about the whole run; leave out --until",
        (Target::End, None) => "about the scenario's own seed; leave out --seed",
        _ => "about the whole run, and the link points to a moment in it",
    };
    expected::note_skipped(if arguments.digest { 0 } else { all - checked.len() }, why, err)?;
    diagnostics::report(&opened.record.scenario, &*run, err)?;
    let lines = sequence::results_of(&opened.record).filter(|_| target == Target::End);
    if run.names().is_some() && lines.is_none() {
        writeln!(
            err,
            "netsplit: the lines of the sequence were not checked: this is a part of its run, or a changed one"
        )?;
    }
    let holds = lines.iter().flatten().all(|line| line.verdict == LineStatus::Holds);
    let _names = run.use_names();
    let numbers = (!arguments.json && !format::uses_letters(run.history())).then(Names::default);
    let names = run.names().or(numbers.as_ref());
    let summary = notation::with(names, || Summary::of(&*run, &opened.record));
    let report = Report {
        opened: &opened,
        run: &*run,
        summary: &summary,
        checked: &checked,
        lines: lines.as_deref(),
        departure,
    };
    if arguments.digest {
        report.digest(out)?;
    } else if arguments.json {
        notation::with(names, || report.json(out))?;
        report.warnings(err)?;
    } else {
        notation::with(names, || report.whole(out))?;
    }
    if departure.is_some() {
        return Ok(Exit::Differs);
    }
    let is_decided = holds
        && checked.iter().all(Checked::is_met)
        && unchecked_property(&*run, &opened.record.scenario).is_none();
    let exit =
        Exit::of_result(!run.violations().is_empty(), is_decided).with(Exit::of_settings(&opened.record));
    if may_be_inconsistent || exit == Exit::Violated {
        return Ok(exit);
    }
    let of_history = inconsistency::of_run(&opened.record, &*run, &summary)?;
    if of_history == Exit::Violated && !arguments.digest {
        writeln!(err, "netsplit: {}", inconsistency::advice(&opened.record))?;
    }
    Ok(exit.with(of_history))
}

/// Where this run diverges from the one that the link's author saw, if the link has a fingerprint.
fn departure(target: &Target, run: &dyn Run) -> Result<Option<Departure>, Stopped> {
    let Target::Link(Position { step: Some(step), fingerprint: Some(seen), .. }) = target else {
        return Ok(None);
    };
    let here = Fingerprint::take(&mut *run.fork(), Step(*step))?;
    Ok(seen.departure(&here, Step(*step)))
}

fn export(
    arguments: &RunArguments,
    opened: &Opened,
    run: &dyn Run,
    progress: &mut Progress,
    err: &mut dyn Write,
) -> Result<()> {
    if let Some(path) = &arguments.trace {
        write(path, progress, |out| trace::write(&opened.record, run, report::tell, out))?;
    }
    if let Some(path) = &arguments.shiviz {
        write(path, progress, |out| shiviz::write(run, report::tell, out))?;
    }
    if let Some(path) = &arguments.mermaid {
        let Diagram { text, left_out, .. } = mermaid::draw(run, report::tell)?;
        write(path, progress, |out| Ok(out.write_all(text.as_bytes())?))?;
        report::left_out(&left_out, err)?;
    }
    Ok(())
}

fn write(
    path: &Path,
    progress: &mut Progress,
    write: impl FnOnce(&mut dyn Write) -> Result<(), ExportError>,
) -> Result<()> {
    let name = path.display().to_string();
    let mut file = BufWriter::new(files::create(path)?);
    write(&mut progress.writing(&name, &mut file)).with_context(|| name.clone())?;
    file.flush().with_context(|| name.clone())
}
