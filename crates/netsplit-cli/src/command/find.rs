//! `netsplit find`: searches for a run that meets a goal, and shrinks it.

use std::io::Write;
use std::time::Instant;

use anyhow::{Result, bail, ensure};
use netsplit_explore::find::exhaustive::{Bounds, Exhaustive, GivenBounds};
use netsplit_explore::find::{Finding, Options, Results, Search, Trial};
use netsplit_scenarios::document::limits;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::link::fingerprint::Fingerprint;
use netsplit_scenarios::link::{self, Opened, Position};
use netsplit_scenarios::open::open;
use netsplit_scenarios::registry::tolerance::can_happen;
use netsplit_sim::id::Step;

use crate::arguments::FindArguments;
use crate::driver::drive;
use crate::exit::Exit;
use crate::files;
use crate::progress::Progress;
use crate::search_report::{SearchReport, Shrunk, Tried};
use crate::{diagnostics, expected, explanation, report, source};

/// The number of steps between progress reports.
const SLICE: u32 = 2_000;

pub(super) fn find(arguments: &FindArguments, out: &mut dyn Write, err: &mut dyn Write) -> Result<Exit> {
    let source::Design { opened, doubt } = source::open_design(&arguments.what, &arguments.set, err)?;
    let own = if opened.item.is_none() { opened.record.expect.len() } else { 0 };
    expected::note_skipped(own, "not the goal of a search; pass the file to `netsplit run`", err)?;
    Ok(search_in(opened, arguments, out, err)?.unless(doubt, err)?)
}

fn search_in(
    mut opened: Opened,
    arguments: &FindArguments,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Exit> {
    opened.record.scenario.flaws.extend(arguments.flaw.iter().cloned());
    // The expectations were about other runs.
    opened.record.forget_claims();
    check_faults(arguments, &opened.record)?;
    let &FindArguments { requests, keys, restarts, timers, duplicates, .. } = arguments;
    // Clap waives an option's need for --exhaustive if --runs, which conflicts with that, is given.
    if !arguments.exhaustive && [requests, keys, restarts, timers, duplicates].iter().any(Option::is_some) {
        writeln!(
            err,
            "netsplit: bounds such as --restarts apply only with --exhaustive; --with chooses faults"
        )?;
    }
    // A long search must not end with a refusal that was certain from the start.
    arguments.out.iter().try_for_each(|path| files::ensure_replaceable(path, files::NamedBy::User))?;
    let search = Search::new(&opened.record, &options(arguments))?;

    let begun = Instant::now();
    let tried = if arguments.exhaustive {
        Tried::Schedules(Box::new(exhaust(arguments, &search)?))
    } else {
        Tried::Runs(Box::new(run_all(arguments, &search)?))
    };
    let elapsed = begun.elapsed();
    let shrunk = tried.finding().map(|finding| shrink(&search, finding, err)).transpose()?;
    if shrunk.is_none() {
        diagnostics::warnings(&opened.record.scenario, err)?;
    }

    // A file that cannot be written must not cost the result of a long search, nor a closed pipe the file.
    let saved = save(arguments, shrunk.as_ref());
    let name = report::name(&opened);
    let report = SearchReport { name: &name, search: &search, tried, elapsed, shrunk };
    if arguments.json {
        writeln!(out, "{}", report.json())?;
    } else {
        report.write_to(out)?;
    }
    saved?;
    Ok(Exit::of(report.tried.judgement()))
}

/// A search must not claim to have tried faults that cannot happen.
fn check_faults(arguments: &FindArguments, record: &RunRecord) -> Result<()> {
    match arguments.with.iter().flatten().find(|fault| !can_happen(**fault, record)) {
        Some(fault) => {
            bail!("the scenario's system model rules out {}: change its `model`, or --with", fault.label())
        }
        None => Ok(()),
    }
}

fn options(arguments: &FindArguments) -> Options {
    let mut options = Options::default();
    options.want.clone_from(&arguments.want);
    options.with.clone_from(&arguments.with);
    (options.nodes, options.seed) = (arguments.nodes, arguments.seed);
    options
}

fn run_all(arguments: &FindArguments, search: &Search) -> Result<Results> {
    let (begun, mut progress) = (Instant::now(), Progress::begin());
    let mut results = Results::new(search, arguments.most_runs(), arguments.shard);
    let mut numbers = results.clone();
    let make = |run| search.trial(run).map(Trial::finish);
    drive(std::iter::from_fn(|| numbers.next_run()), make, |outcomes| {
        for outcome in outcomes {
            results.add(outcome?);
            progress.searched(results.runs(), results.planned(), arguments.time);
            if results.is_over() || arguments.time.is_some_and(|limit| begun.elapsed() >= limit) {
                break;
            }
        }
        Ok(results)
    })
}

fn exhaust(arguments: &FindArguments, search: &Search) -> Result<Exhaustive> {
    let (begun, mut progress) = (Instant::now(), Progress::begin());
    let mut all = Exhaustive::new(search, bounds(arguments, search)?, arguments.memory)?;
    while all.ending().is_none() && arguments.time.is_none_or(|limit| begun.elapsed() < limit) {
        all.advance(SLICE)?;
        progress.show(all.megabytes_used(), arguments.memory, &all.progress());
    }
    Ok(all)
}

fn bounds(arguments: &FindArguments, search: &Search) -> Result<GivenBounds> {
    let &FindArguments { requests, keys, restarts, timers, duplicates, .. } = arguments;
    let allowed = Bounds::allowed(search);
    for (given, most, problem) in [
        (requests, allowed.requests, "--requests needs fn on_request(r) and clients that ask for something"),
        (keys, allowed.keys, "--keys needs clients that use so many keys"),
        (restarts, allowed.restarts, "--restarts needs crash and restart in SAFE_DESPITE or --with"),
        (timers, allowed.timers, "--timers needs timer in SAFE_DESPITE or --with"),
        (duplicates, allowed.duplicates, "--duplicates needs duplication in SAFE_DESPITE or --with"),
    ] {
        ensure!(given <= Some(most), problem);
    }
    Ok(Bounds { requests, keys, restarts, timers, duplicates })
}

/// Shrinks a finding, and replays the result up to its failure.
fn shrink(search: &Search, found: &Finding, err: &mut dyn Write) -> Result<Shrunk> {
    let (begun, mut progress) = (Instant::now(), Progress::begin());
    let mut shrink = search.shrink(found.clone());
    while !shrink.advance(SLICE) {
        progress.shrinking(found.faults(), shrink.best().faults());
    }
    drop(progress);
    let (mut finding, elapsed) = (shrink.best().clone(), begun.elapsed());

    let mut run = open(&finding.record)?;

    // The title and the summary describe the scenario's own run, which may be a healthy one.
    let scenario = &mut finding.record.scenario;
    (scenario.title, scenario.summary) =
        (finding.sentence.chars().take(limits::TITLE).collect(), String::new());
    let fingerprint = Fingerprint::take(&mut *run, Step(finding.step))?;
    diagnostics::report(&finding.record.scenario, &*run, err)?;
    let position = Position { fingerprint: Some(fingerprint), ..finding.position() };
    Ok(Shrunk {
        link: link::share(&finding.record, &position, &[]).to_string(),
        digest: fingerprint.digest,
        explanation: explanation::of(&finding)?,
        faults_before: found.faults(),
        finding,
        elapsed,
    })
}

fn save(arguments: &FindArguments, shrunk: Option<&Shrunk>) -> Result<()> {
    let (Some(path), Some(shrunk)) = (&arguments.out, shrunk) else { return Ok(()) };
    files::write(path, shrunk.finding.record.to_json())
}
