//! Mutation testing of the classics: each handler is emptied and each `send` is dropped in turn. A mutant must be
//! caught, or be listed in `mutants.toml` with the reason why it is harmless.
//!
//! CI mutates one classic. `NETSPLIT_MUTANTS=paxos,swim` selects others in any tier. Pass
//! `--nocapture` to see what catches each mutant.

use std::collections::{BTreeMap, BTreeSet};
use std::{env, fs};

use netsplit_explore::find::{Options, Search};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::gallery;
use netsplit_scenarios::open::open;
use netsplit_seeds::is_full;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::run::Progress;
use netsplit_sim::time::SimDuration;
use netsplit_view::summary::{Status, Summary};
use rayon::prelude::{IntoParallelRefIterator, ParallelIterator};

/// The runs of the search for a mutant that no scenario catches.
const RUNS: u64 = 20;
/// Scenarios run for at least this long after their last entry, so that liveness properties fall due.
const AFTERMATH: SimDuration = SimDuration::from_secs(7);
/// A mutant can cause a storm of messages.
const STEPS: u32 = 50_000;

/// The source code of the newest revision of each classic.
fn newest() -> BTreeMap<String, String> {
    let files =
        fs::read_dir("../crates/netsplit-script/classics").expect("it exists").map(|it| it.unwrap().path());
    let revisions = files.filter(|path| path.is_file()).map(|path| {
        let stem = path.file_stem().unwrap().to_string_lossy();
        let (name, revision) = stem.split_once('@').unwrap_or((&stem, "1"));
        (name.to_owned(), revision.parse::<u32>().unwrap(), fs::read_to_string(&path).unwrap())
    });
    BTreeSet::from_iter(revisions).into_iter().map(|(name, _, text)| (name, text)).collect()
}

/// Each mutant's name and source code. The names of messages and timers stay, so scenarios can still refer to them.
fn mutants(text: &str) -> Vec<(String, String)> {
    let inserted = |at: usize, code: &str| [&text[..at], code, &text[at..]].concat();
    let (mut mutants, mut function, mut sends, mut start) = (Vec::new(), "", 0, 0);
    for line in text.split_inclusive('\n') {
        if let Some((name, _)) = line.strip_prefix("fn ").and_then(|rest| rest.split_once('(')) {
            (function, sends) = (name, 0);
            if name.starts_with("on_") || ["start", "first_boot"].contains(&name) {
                let body = start + text[start..].find('{').expect("it has a body") + 1;
                mutants.push((format!("empty {name}"), inserted(body, " if me > 0 { return; }")));
            }
        }
        for (column, call) in line.split("//").next().unwrap_or_default().match_indices(" send(") {
            sends += 1;
            mutants.push((
                format!("drop send {sends} of {function}"),
                inserted(start + column + call.len(), "[] ?? "),
            ));
        }
        start += line.len();
    }
    mutants
}

/// The classic's name and the changes to its constants: `lease-lock@2 FENCED=false`.
fn code_of(record: &RunRecord) -> &str {
    match record.scenario.params.get("code") {
        Some(ParamValue::Name(code)) => code,
        _ => "",
    }
}

/// A scenario with other source code, and the same changes to its constants.
fn with_text(record: &RunRecord, text: &str) -> RunRecord {
    let mut text = text.to_owned();
    for (constant, value) in code_of(record).split(' ').filter_map(|change| change.split_once('=')) {
        let from = text.find(&format!("\nconst {constant} = ")).expect(constant);
        text.replace_range(
            from..from + text[from..].find(';').unwrap(),
            &format!("\nconst {constant} = {value}"),
        );
    }
    let mut record = record.clone();
    record.scenario.set_param("code", ParamValue::Name(text));
    record
}

/// What the summary shows as failed at the end of a scenario.
fn failures(record: &RunRecord, text: &str) -> BTreeSet<&'static str> {
    let mut record = with_text(record, text);
    let last = record.script.last().map(|entry| entry.at).unwrap_or_default();
    record.set_until(record.scenario.until.max(last + AFTERMATH));
    let mut run = open(&record).expect("it opens");
    let has_ended = run.run_until(run.until(), STEPS).is_ok_and(|progress| progress != Progress::Underway);
    let summary = Summary::of(&*run, &record);
    let failed =
        summary.answers().flat_map(|answer| &answer.findings).filter(|it| it.status == Status::Failed);
    failed.map(|finding| finding.name).chain((!has_ended).then_some("storm")).collect()
}

/// A failure that the search finds in the mutant, and that the original does not have in the same run.
fn searched(record: &RunRecord, original: &str, mutant: &str) -> Option<String> {
    let [original, mutant] = [original, mutant]
        .map(|text| Search::new(&with_text(record, text), &Options::default()).expect("it starts"));
    (0..RUNS).find_map(|run| {
        let finding = mutant.trial(run).expect("it starts").finish().finding?;
        let again = original.retry(&finding).and_then(|trial| trial.finish().finding);
        again
            .is_none_or(|again| again.goal != finding.goal)
            .then(|| format!("run {run}: {}", finding.sentence))
    })
}

/// The mutants that nothing catches: the classic on five servers, its `extra` and gallery scenarios, or the search.
fn survivors(classic: &str, text: &str, extra: &[&str]) -> BTreeSet<String> {
    let read = |document: &str| RunRecord::from_json(document).expect(document);
    let plain = read(&code::document(classic, 5));
    let items = gallery::gallery().iter().filter(|item| item.path.starts_with("script/"));
    let shipped = items
        .map(|item| item.record().expect(item.path))
        .filter(|it| code_of(it).split(['@', ' ']).next() == Some(classic));
    let records = [plain.clone()].into_iter().chain(extra.iter().copied().map(read)).chain(shipped);
    let scenarios = Vec::from_iter(records.map(|record| (failures(&record, text), record)));
    let survives = |(name, mutant): &&(String, String)| {
        let new =
            scenarios.iter().find_map(|(usual, record)| (&failures(record, mutant) - usual).pop_first());
        let caught = new.map(str::to_owned).or_else(|| searched(&plain, text, mutant));
        println!("| {classic} | {name} | {} |", caught.as_deref().unwrap_or("survives"));
        caught.is_none()
    };
    mutants(text).par_iter().filter(survives).map(|(name, _)| name.clone()).collect()
}

#[test]
fn every_mutant_of_a_classic_is_caught_or_known_to_be_harmless() {
    let wanted =
        env::var("NETSPLIT_MUTANTS").ok().or_else(|| (!is_full()).then(|| "two-phase-commit".to_owned()));
    let listed: toml::Table =
        fs::read_to_string("search/mutants.toml").expect("it exists").parse().expect("it is valid");
    let mut problems = Vec::new();
    for (classic, text) in newest() {
        if wanted.as_ref().is_some_and(|names| names.split(',').all(|name| name != classic)) {
            continue;
        }
        let field = |name| listed.get(&classic)?.get(name);
        let extra = field("scenarios").and_then(toml::Value::as_array).into_iter().flatten();
        let survivors = survivors(&classic, &text, &Vec::from_iter(extra.filter_map(toml::Value::as_str)));
        let harmless = field("harmless").and_then(toml::Value::as_table).into_iter().flatten();
        let harmless = BTreeSet::from_iter(harmless.map(|(name, _)| name.clone()));
        problems.extend(survivors.difference(&harmless).map(|name| format!("{classic}: {name} survives")));
        problems.extend(
            harmless.difference(&survivors).map(|name| format!("{classic}: {name} is listed, but caught")),
        );
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}
