//! `netsplit sweep`: runs one scenario with many seeds on all cores, and merges shards.

use std::io::{BufWriter, Write};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use netsplit_checkers::search::Budget;
use netsplit_explore::batch::{Sample, Shortfalls};
use netsplit_explore::sweep::{self, Form, Outliers, Plan, Row, Seeds};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::measure::Measure;
use netsplit_sim::time::SimTime;

use super::study;
use crate::arguments::{SetArguments, SweepArguments, SweepCommand};
use crate::correctness::Correctness;
use crate::driver::drive;
use crate::exit::Exit;
use crate::expected_of_runs::Expectations;
use crate::files;
use crate::outliers;
use crate::progress::Progress;
use crate::source;

pub(super) fn run(arguments: &SweepArguments, out: &mut dyn Write, err: &mut dyn Write) -> Result<Exit> {
    match (&arguments.instead, &arguments.what) {
        (Some(SweepCommand::Merge { shards, out: file }), _) => merge(shards, file.as_deref(), out),
        (None, Some(what)) => {
            let (record, correctness, expected) = changed(what, arguments, err)?;
            match arguments.vary.is_empty() {
                true => swept(record, correctness, &expected, arguments, out, err),
                false => {
                    study::run(&record, correctness, &expected, arguments, &measures(arguments)?, out, err)
                }
            }
        }
        (None, None) => unreachable!("a scenario is required unless a subcommand is given"),
    }
}

/// The scenario, with the changes that the options make to its system, and what its runs must meet.
fn changed(
    what: &str,
    arguments: &SweepArguments,
    err: &mut dyn Write,
) -> Result<(RunRecord, Correctness, Expectations)> {
    let set =
        SetArguments { is_varied: !arguments.vary.is_empty(), ..arguments.system.settings(&arguments.set) };
    let opened = source::open_timed(what, &set, err)?;
    let expected = Expectations::of(&opened, &arguments.judge.judge, err)?;
    let mut record = opened.record;
    let correctness = Correctness::new(&arguments.judge.judge, &record);
    for warning in arguments.system.apply(&mut record)? {
        writeln!(err, "netsplit: {warning}")?;
    }
    arguments.system.fault.check_starts_before(arguments.until.unwrap_or(SimTime::MAX))?;
    Ok((record, correctness, expected))
}

/// The measures that were asked for. A latency never stands without the share that failed.
fn measures(arguments: &SweepArguments) -> Result<Vec<Measure>> {
    let mut measures = arguments.measure.clone();
    for (index, measure) in measures.iter().enumerate() {
        ensure!(!measures[..index].contains(measure), "--measure names {} twice; remove one", measure.name());
    }
    if measures.is_empty() && !(arguments.vary.is_empty() && arguments.of.is_none()) {
        measures.push("p99".parse()?);
    }
    let failed: Measure = "failed".parse()?;
    if measures.iter().copied().any(Measure::is_latency) && !measures.contains(&failed) {
        measures.push(failed);
    }
    Ok(measures)
}

/// The format that the name of the output file selects.
pub(super) fn form_of(path: &Path) -> Form {
    if path.extension().is_some_and(|ending| ending == "csv") { Form::Csv } else { Form::JsonLines }
}

fn swept(
    mut record: RunRecord,
    mut correctness: Correctness,
    expected: &Expectations,
    arguments: &SweepArguments,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Exit> {
    let measures = measures(arguments)?;
    let claims = match &arguments.judge.judge[..] {
        [] => correctness.add_columns(&record),
        named => named.iter().copied().flatten().collect(),
    };
    if let Some(until) = arguments.until {
        record.set_until(until);
    }
    let plan = Plan::new(&record, &claims, Budget(arguments.steps))?.of_reads(arguments.reads());
    let seeds = arguments.seeds()?.unwrap_or(Seeds::new(0..1_000)?).of_shard(arguments.shard);
    let mut found =
        SweepSummary { correctness, outliers: Outliers::default(), shortfalls: Shortfalls::default() };
    if let Some(path) = &arguments.out {
        let name = || path.display().to_string();
        let mut file = BufWriter::new(files::create(path)?);
        rows(&plan, &seeds, &measures, form_of(path), &mut found, &mut file).with_context(name)?;
        file.flush().with_context(name)?;
        outliers::tell(&plan, seeds.count(), &found.outliers, out)?;
    } else {
        rows(&plan, &seeds, &measures, Form::Csv, &mut found, out)?;
    }
    found.shortfalls.clauses().iter().try_for_each(|clause| writeln!(err, "netsplit: {clause}"))?;
    let of_expected = expected.check(seeds.count(), |run| Some(plan.record(seeds.nth(run)?)), err)?;
    Ok(found.correctness.conclude(err)?.with(of_expected).with(Exit::of_settings(&record)))
}

/// The results of a sweep other than its rows.
struct SweepSummary {
    correctness: Correctness,
    outliers: Outliers,
    shortfalls: Shortfalls,
}

impl SweepSummary {
    fn add(&mut self, plan: &Plan, row: &Row, sample: &Sample) {
        self.correctness.add(row.seed, &sample.verdict);
        self.shortfalls.add(sample);
        self.outliers.add_measured(plan, row, sample);
    }
}

/// Writes all rows, in seed order.
fn rows(
    plan: &Plan,
    seeds: &Seeds,
    measures: &[Measure],
    form: Form,
    found: &mut SweepSummary,
    out: &mut dyn Write,
) -> Result<()> {
    let mut progress = Progress::begin();
    out.write_all(form.head_with(plan, measures).as_bytes())?;
    let make = |seed| Row::measured(plan, seed, measures);
    drive((0..).map_while(|n| seeds.nth(n)), make, |outcomes| {
        for (done, outcome) in (1..).zip(outcomes) {
            let (row, sample) = outcome?;
            let values = Vec::from_iter(
                sample.readings.last().into_iter().flat_map(|it| &it.values).map(|value| value.plain()),
            );
            out.write_all(form.line_with(plan, &row, measures, &values).as_bytes())?;
            found.add(plan, &row, &sample);
            progress.counted(done, seeds.count(), "seeds");
        }
        Ok(())
    })
}

fn merge(shards: &[PathBuf], file: Option<&Path>, out: &mut dyn Write) -> Result<Exit> {
    let mut texts = Vec::new();
    for path in shards {
        let name = path.display().to_string();
        let text = source::read(path, None).with_context(|| name.clone())?;
        texts.push((name, text));
    }
    let whole = sweep::merge(texts.iter().map(|(name, text)| (name.as_str(), text.as_str())))?;
    match file {
        Some(path) => files::write(path, whole)?,
        None => out.write_all(whole.as_bytes())?,
    }
    Ok(Exit::Fine)
}
