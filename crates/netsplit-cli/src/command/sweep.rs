//! `netsplit sweep`: runs one scenario with many seeds on all cores, and merges shards.

use std::collections::BTreeMap;
use std::io::{BufWriter, Write};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use netsplit_checkers::search::Budget;
use netsplit_explore::batch::{Sample, Shortfalls};
use netsplit_explore::sweep::{self, Form, Outliers, Plan, Row, Seeds};
use netsplit_scenarios::document::expectation::{Answer, Claim};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::measure::Measure;
use netsplit_scenarios::registry::judge;
use netsplit_sim::time::SimTime;

use super::study;
use crate::arguments::{SetArguments, SweepArguments, SweepCommand};
use crate::driver::drive;
use crate::exit::Exit;
use crate::files;
use crate::inconsistency;
use crate::outliers;
use crate::progress::Progress;
use crate::source;

pub(super) fn run(arguments: &SweepArguments, out: &mut dyn Write, err: &mut dyn Write) -> Result<Exit> {
    match (&arguments.instead, &arguments.what) {
        (Some(SweepCommand::Merge { shards, out: file }), _) => merge(shards, file.as_deref(), out),
        (None, Some(what)) if arguments.vary.is_empty() => swept(what, arguments, out, err),
        (None, Some(what)) => {
            study::run(&changed(what, arguments, err)?, arguments, &measures(arguments)?, out, err)
        }
        (None, None) => unreachable!("a scenario is required unless a subcommand is given"),
    }
}

/// The scenario, with the changes that the options make to its system.
fn changed(what: &str, arguments: &SweepArguments, err: &mut dyn Write) -> Result<RunRecord> {
    let set =
        SetArguments { is_varied: !arguments.vary.is_empty(), ..arguments.system.settings(&arguments.set) };
    let mut record = source::open_timed(what, &set, err)?.record;
    for warning in arguments.system.apply(&mut record)? {
        writeln!(err, "netsplit: {warning}")?;
    }
    arguments.system.fault.check_starts_before(arguments.until.unwrap_or(SimTime::MAX))?;
    Ok(record)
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

fn swept(what: &str, arguments: &SweepArguments, out: &mut dyn Write, err: &mut dyn Write) -> Result<Exit> {
    let measures = measures(arguments)?;
    let mut record = changed(what, arguments, err)?;
    let (claims, required) = claims(arguments, &record);
    if let Some(until) = arguments.until {
        record.set_until(until);
    }
    let plan = Plan::new(&record, &claims, Budget(arguments.steps))?.of_reads(arguments.reads());
    let seeds = arguments.seeds()?.unwrap_or(Seeds::new(0..1_000)?).of_shard(arguments.shard);
    let Some(path) = &arguments.out else {
        return conclude(&rows(&plan, &seeds, &measures, Form::Csv, out)?, &required, &record, err);
    };
    let name = || path.display().to_string();
    let mut file = BufWriter::new(files::create(path)?);
    let found = rows(&plan, &seeds, &measures, form_of(path), &mut file).with_context(name)?;
    file.flush().with_context(name)?;
    outliers::tell(&plan, seeds.count(), &found.outliers, out)?;
    conclude(&found, &required, &record, err)
}

/// What every seed must meet, apart from the protocol's properties.
struct Required {
    claims: Vec<Claim>,
    keeps_writes: bool,
}

/// The claims that get a column, and what is required. Without `--judge`, that is what `run` requires.
fn claims(arguments: &SweepArguments, record: &RunRecord) -> (Vec<Claim>, Required) {
    if !arguments.judge.is_empty() {
        let named = Vec::from_iter(arguments.judge.iter().copied().flatten());
        return (named.clone(), Required { claims: named, keeps_writes: false });
    }
    let own = judge::shown_claim(&record.scenario).map(|claim| Claim(claim.name()));
    let usual = (!record.scenario.has_map()).then_some(Claim("linearizable"));
    let mut columns = Vec::from_iter(usual.into_iter().chain(own));
    columns.dedup();
    let own = own.filter(|_| !inconsistency::is_declared(record));
    (columns, Required { claims: Vec::from_iter(own), keeps_writes: own.is_some() })
}

/// The results of a sweep other than its rows.
#[derive(Default)]
struct SweepSummary {
    violated: bool,
    unfinished: bool,
    /// By claim, the first seed that violates it.
    inconsistent: BTreeMap<&'static str, u64>,
    has_given_up: bool,
    /// The first seed that has lost a write.
    lost_write: Option<u64>,
    /// The first seed for which that is open.
    open_write: Option<u64>,
    outliers: Outliers,
    shortfalls: Shortfalls,
}

impl SweepSummary {
    fn add(&mut self, plan: &Plan, row: &Row, sample: &Sample) {
        self.violated |= !row.violated.is_empty();
        self.unfinished |= sample.verdict.stopped.is_some();
        for (claim, _) in plan.judged().iter().zip(&row.verdicts).filter(|(_, it)| **it == Answer::Violation)
        {
            self.inconsistent.entry(claim.name()).or_insert(row.seed);
        }
        self.has_given_up |= sample.verdict.has_given_up;
        self.lost_write = self.lost_write.or(sample.verdict.has_lost_write.then_some(row.seed));
        self.open_write = self.open_write.or(sample.verdict.may_have_lost_write.then_some(row.seed));
        self.shortfalls.add(sample);
        self.outliers.add_measured(plan, row, sample);
    }
}

fn conclude(
    found: &SweepSummary,
    required: &Required,
    record: &RunRecord,
    err: &mut dyn Write,
) -> Result<Exit> {
    found.shortfalls.clauses().iter().try_for_each(|clause| writeln!(err, "netsplit: {clause}"))?;
    let broken = required.claims.iter().find_map(|claim| found.inconsistent.get_key_value(claim.0));
    if let Some((claim, seed)) = broken {
        writeln!(
            err,
            "netsplit: the history of seed {seed} violates the model {claim}; --judge chooses the models"
        )?;
    }
    let [lost, open] =
        [found.lost_write, found.open_write].map(|seed| seed.filter(|_| required.keeps_writes));
    if let Some(seed) = lost {
        writeln!(err, "netsplit: seed {seed} loses an acknowledged write; --judge= only measures")?;
    } else if let Some(seed) = open {
        writeln!(
            err,
            "netsplit: seed {seed} may have lost a write; run that seed to see why it is undecided"
        )?;
    }
    let is_decided =
        !found.unfinished && open.is_none() && (required.claims.is_empty() || !found.has_given_up);
    let is_violated = found.violated || broken.is_some() || lost.is_some();
    Ok(Exit::of_run(is_violated, is_decided).with(Exit::of_settings(record)))
}

/// Writes all rows, in seed order.
fn rows(
    plan: &Plan,
    seeds: &Seeds,
    measures: &[Measure],
    form: Form,
    out: &mut dyn Write,
) -> Result<SweepSummary> {
    let mut progress = Progress::begin();
    let mut found = SweepSummary::default();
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
        Ok(found)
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
