//! `netsplit ask`: summarizes how requests fared before, during and after a fault, as a sentence and a table.

use std::io::Write;

use anyhow::{Context, Result, ensure};
use netsplit_explore::sweep::Seeds;
use netsplit_scenarios::open::open;
use netsplit_scenarios::region_presets::{PRESETS, add_region};
use netsplit_scenarios::run_record::RunRecord;
use netsplit_sim::conditions::regions::Regions;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::answers::{Answers, Figures, P50, P99, Phase, Question, Split};
use netsplit_view::regions::{OUTAGE, add_outage, follow_with_walls};
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use crate::arguments::AskArguments;
use crate::exit::Exit;
use crate::target::Target;
use crate::{columns, source};

pub(super) fn ask(arguments: &AskArguments, out: &mut dyn Write, err: &mut dyn Write) -> Result<Exit> {
    let mut opened = source::open(&arguments.what, err)?;
    let given = opened.record.clone();
    set_up(arguments, &mut opened.record)?;
    if opened.record != given {
        opened.position = opened.position.by_time();
    }
    let until = arguments.until.or(arguments.cut.as_ref().map(|_| OUTAGE[2]));
    let run = Target::settle(None, until, &mut opened).run(&opened)?;
    let answers = Answers::of(&*run);
    let question = answers.nearest(&question(arguments, &answers)?);
    let cells = cells(&answers, &question);
    let found = match &arguments.seeds {
        Some(seeds) => of_seeds(&opened.record, seeds, run.now(), &cells)?,
        None => RunFigures::of(&*run, &cells),
    };
    let figures = |asked: &Question| {
        cells.iter().position(|cell| cell == asked).map(|at| found.figures[at].clone()).unwrap_or_default()
    };
    writeln!(out, "{}\n", answers.sentence_of(&question, &figures))?;
    table(&answers, &cells, &found.figures, out)?;
    if found.violated {
        writeln!(err, "netsplit: a property of the protocol was violated; `netsplit sweep` shows which one")?;
    }
    Ok(Exit::of_run(found.violated, true))
}

fn set_up(arguments: &AskArguments, record: &mut RunRecord) -> Result<()> {
    let before = record.clone();
    if let Some(count) = arguments.nodes {
        record.set_servers(count);
    }
    if let Some(count) = arguments.regions {
        let mut regions = Regions::default();
        (0..count).for_each(|_| add_region(&mut regions, arguments.apart));
        record.spread_over(regions);
    }
    if let Some(preset) = PRESETS.iter().find(|preset| Some(preset.name) == arguments.preset.as_deref()) {
        record.spread_over(preset.regions());
    }
    follow_with_walls(&before, record);
    if let Some(wanted) = &arguments.cut {
        let regions = record
            .regions()
            .filter(|regions| regions.0.len() > 1)
            .context("--cut needs at least two regions: add --regions 3, or --preset")?;
        let names: Vec<&str> = regions.0.iter().map(|region| region.name.as_str()).collect();
        let position = names.iter().position(|name| name.to_lowercase() == wanted.trim().to_lowercase());
        let position = position
            .with_context(|| format!("there is no region {wanted}; the regions are {}", names.join(", ")))?;
        add_outage(record, position);
    }
    Ok(())
}

/// The question in the link, with command-line options taking precedence.
fn question(arguments: &AskArguments, answers: &Answers) -> Result<Question> {
    let words: Vec<String> =
        source::question(&arguments.what).into_iter().chain(arguments.of.clone()).collect();
    let mut question = if words.is_empty() { Question::default() } else { words.join(".").parse()? };
    if arguments.by_client {
        question.split = Split::Client;
    }
    if let Some(number) = arguments.fault.map(usize::from) {
        let faults = answers.faults().len();
        ensure!(number <= faults, "there is no fault {number}: this run has {faults}");
        question.fault = Some(number - 1);
    }
    Ok(question)
}

/// A question for each row of the table.
fn cells(answers: &Answers, question: &Question) -> Vec<Question> {
    let mut groups = answers.groups(question.split);
    if !groups.contains(&question.clients) {
        groups.push(question.clients);
    }
    let phases =
        |clients| answers.phases(question).iter().map(move |&phase| Question { clients, phase, ..*question });
    groups.into_iter().flat_map(phases).collect()
}

/// The combined results of one or more runs.
struct RunFigures {
    figures: Vec<Figures>,
    violated: bool,
}

impl RunFigures {
    fn of(run: &dyn Run, cells: &[Question]) -> Self {
        let answers = Answers::of(run);
        Self {
            figures: cells.iter().map(|cell| answers.figures(cell)).collect(),
            violated: !run.violations().is_empty(),
        }
    }

    fn merged(mut self, other: &Self) -> Self {
        self.figures.iter_mut().zip(&other.figures).for_each(|(own, other)| own.merge(other));
        Self { violated: self.violated || other.violated, ..self }
    }
}

fn of_seeds(record: &RunRecord, seeds: &Seeds, until: SimTime, cells: &[Question]) -> Result<RunFigures> {
    let of_seed = |seed| {
        let mut record = record.clone();
        record.set_seed(seed);
        let mut run = open(&record)?;
        run.seek(until).with_context(|| format!("seed {seed}"))?;
        Ok(RunFigures::of(&*run, cells))
    };
    let each = (0..seeds.count()).into_par_iter().filter_map(|n| seeds.nth(n)).map(of_seed);
    each.try_reduce_with(|one, other| Ok(one.merged(&other))).context("the seed range is empty")?
}

fn table(answers: &Answers, cells: &[Question], figures: &[Figures], out: &mut dyn Write) -> Result<()> {
    let head = ["clients", "when", "p50", "p99", "asked", "unanswered", "waiting"];
    let mut rows = vec![head.map(str::to_owned).to_vec()];
    for (cell, found) in cells.iter().zip(figures) {
        let mut row = vec![answers.name(cell.clients), Phase::NAMED[cell.phase as usize].1.to_owned()];
        row.extend([P50, P99].map(|quantile| found.percentile(quantile)));
        row.extend([found.asked, found.unanswered, found.waiting].map(|count| count.to_string()));
        rows.push(row);
    }
    Ok(columns::write(&rows, 2, out)?)
}
