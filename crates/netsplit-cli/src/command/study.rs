//! `netsplit sweep --vary`: runs one scenario over the values of one or two variables, on all cores.

use std::io::{BufWriter, Write};

use anyhow::{Context, Result, bail};
use netsplit_checkers::search::Budget;
use netsplit_explore::study::{Axis, Plan, Variable, values};
use netsplit_explore::sweep::Form;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::measure::Measure;
use netsplit_scenarios::measure::grid::{Cell, Grid};
use netsplit_scenarios::open::open;
use netsplit_scenarios::registry::presets;
use netsplit_scenarios::warnings;
use netsplit_view::metrics::study::{crossing, words};

use super::sweep::form_of;
use crate::arguments::SweepArguments;
use crate::correctness::Correctness;
use crate::exit::Exit;
use crate::expected_of_runs::Expectations;
use crate::{diagnostics, driver, files, study_report};

pub(super) fn run(
    record: &RunRecord,
    mut correctness: Correctness,
    expected: &Expectations,
    arguments: &SweepArguments,
    measures: &[Measure],
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Exit> {
    let plan = plan(record, arguments)?.with_checks(correctness.checks(record, Budget(arguments.steps)));
    let limit = arguments.limit.as_deref().zip(measures.first()).map(|(text, measure)| {
        values::limit(text, measure.unit()).with_context(|| format!("--limit for {}", measure.name()))
    });
    let limit = limit.transpose()?;
    // The file is created first, so that a bad path does not cost the runs.
    let file = match &arguments.out {
        Some(path) => Some((path, files::create(path)?)),
        None => None,
    };
    let batch = plan.batch();
    let results = driver::results(&batch);
    let grids: Vec<Grid> = measures.iter().map(|measure| plan.grid(&results, *measure)).collect();
    let sentences = sentences(&grids, limit);
    if grids.iter().flat_map(|grid| &grid.cells).all(|cell| matches!(cell, Cell::Invalid(_))) {
        bail!("no point can be run. {}", sentences.join(" "));
    }
    if let Some((path, file)) = file {
        let written = study_report::rows(&plan, &grids, form_of(path), &mut BufWriter::new(file));
        written.with_context(|| path.display().to_string())?;
    }
    if arguments.csv || arguments.json {
        study_report::rows(&plan, &grids, if arguments.csv { Form::Csv } else { Form::JsonLines }, out)?;
        sentences.iter().try_for_each(|sentence| writeln!(err, "{sentence}"))?;
    } else {
        study_report::tables(&plan, &grids, out)?;
        sentences.iter().try_for_each(|sentence| writeln!(out, "{sentence}"))?;
    }
    results
        .points
        .iter()
        .flat_map(|point| &point.verdicts)
        .for_each(|(seed, found)| correctness.add(*seed, found));
    let ignored = ignored(&plan, results.points.len());
    // Those of the scenario itself were named when it was opened.
    if ignored != warnings::ignored(record) {
        diagnostics::remarks(&ignored, err)?;
    }
    // A point that is invalid reports itself in the table.
    let of_expected = expected.check(batch.runs(), |run| Some(batch.task(run).ok()?.record), err)?;
    Ok(correctness.conclude(err)?.with(of_expected).with(Exit::of_result(false, ignored.is_empty())))
}

/// The ignored settings of the first point that has any. An invalid point reports itself in the table.
fn ignored(plan: &Plan, points: usize) -> Vec<String> {
    let batch = plan.batch();
    let tasks = (0..points as u64).filter_map(|point| batch.task(point).ok());
    tasks.map(|task| warnings::ignored(&task.record)).find(|all| !all.is_empty()).unwrap_or_default()
}

fn plan(record: &RunRecord, arguments: &SweepArguments) -> Result<Plan> {
    let about = open(record)?.about();
    let mut axes = Vec::new();
    for text in &arguments.vary {
        let (name, values) =
            text.split_once('=').map_or((text.as_str(), None), |(name, values)| (name, Some(values)));
        let variable = Variable::find(name, record, about)?;
        if variable.name == "nodes" && arguments.system.sites.is_some() {
            bail!("--sites fixes the servers, so they cannot be varied; make one sweep for each layout");
        }
        let is_named = |preset: &&str| values.is_some_and(|values| values.contains(preset));
        let current = presets::current(about.name).filter(is_named);
        let varied = presets::names(about.name).iter().chain(&current).filter(|_| name == presets::PARAMETER);
        let mut replaced =
            varied.filter_map(|preset| presets::values(about.name, preset)).flatten().map(|(name, _)| name);
        if let Some(lost) = replaced.find(|name| arguments.set.names().contains(name)) {
            bail!("--vary preset would replace --set {lost}; give that value with a second --vary");
        }
        axes.push(
            Axis::parse(variable, values, arguments.vary.len()).with_context(|| format!("--vary {name}"))?,
        );
    }
    let plan = Plan::new(record, axes, arguments.until, arguments.seeds()?)?.of_reads(arguments.reads());
    Ok(match &arguments.part {
        Some(name) => plan.of_part(name)?,
        None => plan,
    })
}

/// Where the first measure crosses the limit, then the notes of all measures, each once.
fn sentences(grids: &[Grid], limit: Option<f64>) -> Vec<String> {
    let mut sentences =
        grids.first().zip(limit).map_or_else(Vec::new, |(grid, limit)| crossing::sentences(grid, limit));
    for note in grids.iter().flat_map(words::notes) {
        if !sentences.contains(&note) {
            sentences.push(note);
        }
    }
    sentences
}
