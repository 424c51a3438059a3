//! `netsplit ask`: summarizes how requests fared before, during and after a fault, for people or for programs.

mod data;
mod requirements;
mod text;

use std::io::Write;

use anyhow::{Result, ensure};
use netsplit_checkers::search::Budget;
use netsplit_explore::batch::{Batch, PointResults, Probe, Task, Trial};
use netsplit_explore::sweep::Seeds;
use netsplit_scenarios::link::{self, Opened, Position};
use netsplit_scenarios::measure::Measure;
use netsplit_scenarios::measure::query::Query;
use netsplit_sim::describe::graph::MapRun;
use netsplit_sim::limits;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::metrics::answers::{Answers, Operations, Phase, Question, Report, Split};
use netsplit_view::stage::regions::OUTAGE;

use crate::arguments::{AskArguments, PHASE};
use crate::correctness::Correctness;
use crate::exit::Exit;
use crate::expected_of_runs::Expectations;
use crate::requirement::{Checked, Requirement};
use crate::target::Target;
use crate::{driver, source};
use requirements::Requirements;

/// Everything that is printed.
struct Answer<'a> {
    /// The run with the scenario's own seed, which names the faults and the clients.
    answers: Answers,
    question: Question,
    /// A question for each row of the table.
    cells: Vec<Question>,
    /// It has an aggregate for each cell, and then those of the requirements.
    results: PointResults,
    report: Report,
    checked: Vec<(&'a Requirement, Checked)>,
    until: SimTime,
    link: String,
}

pub(super) fn ask(arguments: &AskArguments, out: &mut dyn Write, err: &mut dyn Write) -> Result<Exit> {
    let set = arguments.system.settings(&arguments.set);
    let source::Design { mut opened, doubt } = if arguments.require.is_empty() {
        source::Design { opened: source::open_timed(&arguments.what, &set, err)?, doubt: None }
    } else {
        source::open_design(&arguments.what, &set, err)?
    };
    if opened.versus.is_some() {
        writeln!(err, "netsplit: this link compares two runs; the answer is for the first")?;
    }
    let mut correctness = Correctness::new(&arguments.judge.judge, &opened.record);
    let expected = Expectations::of(&opened, &arguments.judge.judge, err)?;
    let until = set_up(arguments, &mut opened, err)?;
    let run = Target::settle(None, until, &mut opened).run_forward(&opened)?;
    arguments.system.fault.check_struck(&*run)?;

    let (answers, graph) = (Answers::of(&*run), run.map().map(MapRun::graph));
    let question = question(arguments, &answers)?;
    let (cells, until) = (answers.cells(&question), run.now());
    let mut link = link::share(&opened.record, &Position::of(&*run), &[]);
    link.ask(question.to_string());
    let requirements = Requirements::new(arguments, &question, &answers, &*run)?;
    let queries = [queries(arguments, &answers, &cells), requirements.queries()].concat();
    let probe = Probe { until, queries, checks: correctness.checks(&opened.record, Budget::USUAL) };
    let results = measure(arguments, Task { record: opened.record.clone(), probe }, run)?;
    if let Some(reason) = results.stopped() {
        writeln!(err, "netsplit: {reason}")?;
        return Ok(Exit::of_result(false, false));
    }
    let report = Report::new(&cells, &results.aggregates, results.shortfalls.clauses());
    let checked = requirements.check(&results, &opened.record, doubt);
    let answer = Answer { answers, question, cells, results, report, checked, until, link: link.to_string() };

    if arguments.json {
        data::json(&answer, out)?;
    } else if arguments.csv {
        data::csv(&answer, out, err)?;
    } else {
        text::write(&answer, &opened.record, graph.as_deref(), arguments.link, out)?;
    }
    answer.results.verdicts.iter().for_each(|(seed, found)| correctness.add(*seed, found));
    let seeds = Vec::from_iter(answer.results.verdicts.keys().copied());
    let record_of = |run| {
        let mut record = opened.record.clone();
        record.set_seed(seeds[run as usize]);
        record.set_until(until);
        Some(record)
    };
    let of_runs = correctness.conclude(err)?.with(expected.check(seeds.len() as u64, record_of, err)?);
    Ok(conclude(arguments, &answer, err)?.with(of_runs).with(Exit::of_settings(&opened.record)))
}

fn queries(arguments: &AskArguments, answers: &Answers, cells: &[Question]) -> Vec<Query> {
    // Only programs get all measures, and those of a summary need no value for each run.
    let is_needed = |measure: &Measure| (arguments.json || arguments.csv) && !measure.is_of_summary();
    let measures = Vec::from_iter(Measure::ALL.iter().copied().filter(is_needed));
    cells.iter().map(|cell| Query { measures: measures.clone(), ..answers.query(cell) }).collect()
}

/// Measures the seeds that were asked for or that a requirement needs, or else the task's own run at its cursor.
fn measure(arguments: &AskArguments, task: Task, run: Box<dyn Run>) -> Result<PointResults> {
    let own = task.record.scenario.seed;
    let needs_seeds = !arguments.require.is_empty() && arguments.seeds.seed.is_none();
    // The run at hand has passed the windows already.
    let needs_replay = task.probe.queries.iter().any(|query| query.window.is_some());
    let seeds = match &arguments.seeds.seeds {
        None if needs_seeds => Some(Seeds::usual(own)),
        None if needs_replay => Some(Seeds::only(own)),
        named => named.clone(),
    };
    if let Some(seeds) = seeds {
        let mut results = driver::results(&Batch::new(vec![task], seeds)).points.remove(0);
        return results.invalid.take().map_or(Ok(results), |error| Err(error.into()));
    }
    let mut results = PointResults::new(&task.probe);
    let mut trial = Trial::of_run(run, task);
    trial.stop();
    results.add(Ok(trial.finish()));
    Ok(results)
}

/// Changes the run as the options say. Returns the time to run to, if they determine one.
fn set_up(arguments: &AskArguments, opened: &mut Opened, err: &mut dyn Write) -> Result<Option<SimTime>> {
    let (system, given) = (&arguments.system, opened.record.clone());
    for warning in system.apply(&mut opened.record)? {
        writeln!(err, "netsplit: {warning}")?;
    }
    opened.record.set_seed(arguments.seeds.seed.unwrap_or(given.scenario.seed));
    if opened.record != given && opened.position.step.is_some() {
        opened.position = opened.position.by_time();
    }
    let mut until = arguments.until;
    if system.needs_whole_run(&opened.record) {
        if opened.item.is_some() && given.scenario.extension.load.is_empty() {
            // Such a scenario is as long as somebody may want to watch it.
            let last = given.script.last().map_or(SimTime::ZERO, |entry| entry.at);
            let end = OUTAGE[2].max(last + PHASE).max(system.fault.end_of_run());
            until = until.or(Some(end.min(SimTime(limits::UNTIL))));
        }
        let end = *until.get_or_insert(opened.record.scenario.until);
        // The default warm-up depends on the end, so the record must have it for its link to give the same figures.
        opened.record.set_until(end);
    }
    let until = until.or(system.fault.cut.as_ref().map(|_| OUTAGE[2]));
    system.fault.check_starts_before(until.unwrap_or(SimTime::MAX))?;
    Ok(until)
}

/// The question in the link, with command-line options taking precedence.
fn question(arguments: &AskArguments, answers: &Answers) -> Result<Question> {
    // Programs and thresholds must not miss trouble outside the last fault.
    let is_whole = (arguments.json || !arguments.require.is_empty()) && arguments.fault_number.is_none();
    let default = if is_whole { "whole" } else { "during" };
    let words = [
        Some(default.to_owned()),
        source::question(&arguments.what),
        arguments.of.clone(),
        arguments.when.clone(),
    ];
    let mut question: Question = Vec::from_iter(words.into_iter().flatten()).join(".").parse()?;
    if arguments.by_client {
        question.split = Split::Client;
    }
    let faults = answers.faults().len();
    if let Some(number) = arguments.fault_number.map(usize::from) {
        ensure!(number <= faults, "there is no fault {number}: this run has {faults}");
        question.fault = Some(number - 1);
    }
    let nearest = answers.nearest(&question);
    if let Some(when) = arguments.when.as_ref().filter(|_| nearest.phase != question.phase) {
        ensure!(faults > 0, "--when {when} needs a fault: add --crash, --pause or --cut");
        ensure!(
            question.phase != Phase::After,
            "the fault has not ended: raise --until, or use --when during"
        );
    }
    Ok(nearest)
}

fn conclude(arguments: &AskArguments, answer: &Answer<'_>, err: &mut dyn Write) -> Result<Exit> {
    let failed = |operations| answer.answers.figures(&Question { operations, ..answer.question }).unanswered;
    let others = failed(Operations::All) - failed(answer.question.operations);
    if others > 0 && arguments.of.is_some() && !answer.checked.is_empty() {
        let kind = answer.question.operations.title().to_lowercase();
        writeln!(
            err,
            "netsplit: the requirements cover only {kind}, and {others} other requests failed; leave out --of"
        )?;
    }
    let limits_outage = answer.checked.iter().any(|(requirement, _)| requirement.measure.name() == "outage");
    if limits_outage
        && arguments.when.is_some()
        && matches!(answer.question.phase, Phase::Before | Phase::After)
    {
        writeln!(err, "netsplit: outage has no phases; it covers the fault and the time up to the next one")?;
    }
    let unmet = Vec::from_iter(answer.checked.iter().filter(|(_, checked)| !checked.is_met()));
    for (requirement, checked) in &unmet {
        writeln!(err, "netsplit: {}", checked.sentence(requirement))?;
    }
    Ok(Exit::of_result(!unmet.is_empty(), true))
}
