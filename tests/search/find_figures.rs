//! How many runs the search needs for each known bug, beside faults at random times.
//!
//! CI tries the flaws only. `NETSPLIT_BUGS=word` selects bugs by protocol or name in any tier, and
//! `NETSPLIT_SEARCHES=20` takes the median of several search seeds. Pass `--nocapture` to see the table.

use std::env;
use std::time::Instant;

use netsplit_explore::find::{FaultType, Finding, Options, Results, Search};
use netsplit_explore::sweep::Shard;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::faults::profile::{FaultKind, FaultProfile, Ground, expand};
use netsplit_scenarios::faults::whole_faults::is_fault;
use netsplit_scenarios::registry::presets;
use netsplit_seeds::is_full;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::random::{Draw, Purpose, Stream};
use netsplit_sim::time::{SimDuration, SimTime};
use rayon::prelude::{IntoParallelIterator, IntoParallelRefIterator, ParallelIterator};

use super::bugs::{self, Bug};

/// Of the bugs of classics, nine in ten must be found within this many runs.
const RUNS: u64 = 5_000;
/// The README promises that a deliberate flaw is found within this many.
const RUNS_FOR_A_FLAW: u64 = 1_000;
/// Or within this many, if it needs an operator's orders as well as faults.
const RUNS_WITH_ORDERS: u64 = 20_000;
/// With the preset `etcd`, the search needs minutes for these flaws. CI finds them only with the default settings.
const SLOW_WITH_ETCD: [&str; 2] = ["longest-log-wins", "vote-reset-in-term"];

fn needs_orders(flaw: &Bug) -> bool {
    flaw.record.scenario.topic == "Operating Raft"
}

fn setting(name: &str) -> Option<u64> {
    env::var(name).ok().map(|number| number.parse().expect(name))
}

fn search_for(record: &RunRecord, seed: u64) -> Search {
    let options = Options { seed, ..Options::default() };
    Search::new(record, &options).expect("the search starts")
}

/// Whether the run fails because of the bug. Some scenarios also break a property on purpose.
fn is_due_to(bug: &Bug, finding: &Finding) -> bool {
    let again = search_for(&bug.correct, 0).retry(finding).and_then(|trial| trial.finish().finding);
    again.is_none_or(|again| again.goal != finding.goal)
}

pub(super) fn aimed(bug: &Bug, seed: u64, runs: u64) -> Option<Finding> {
    let search = search_for(&bug.record, seed);
    let mut results = Results::new(&search, runs, Shard::WHOLE);
    while let Some(number) = results.next_run() {
        results.add(search.trial(number).expect("the run starts").finish());
        match results.finding() {
            Some(finding) if is_due_to(bug, finding) => return Some(finding.clone()),
            _ => results.skip_finding(),
        }
    }
    None
}

/// The baseline: one to four tolerated faults at random times in the first 3 s of a run of 6 s, or of 9 s if
/// that is needed to judge liveness.
fn at_random_times(bug: &Bug, seed: u64, runs: u64) -> Option<u64> {
    let search = search_for(&bug.record, seed);
    let kinds = [
        (FaultType::Crash, FaultKind::Crash),
        (FaultType::PowerLoss, FaultKind::LoseUnsynced),
        (FaultType::Pause, FaultKind::Pause),
        (FaultType::Wall, FaultKind::Cut),
        (FaultType::Wall, FaultKind::OneWayCut),
        (FaultType::Loss, FaultKind::Loss),
        (FaultType::Duplication, FaultKind::Duplication),
        (FaultType::Delay, FaultKind::Delay),
        (FaultType::Reordering, FaultKind::Reordering),
    ];
    let kinds = Vec::from_iter(
        kinds.into_iter().filter(|(it, _)| search.faults().contains(it)).map(|(_, kind)| kind),
    );
    let is_liveness = bug.caught_by.as_ref().is_some_and(|property| property.starts_with("finally"));
    (1..=runs).find(|number| {
        let mut draw = Draw::keyed(seed, Stream::Profile, Purpose::Fault, *number);
        let mut record = bug.record.clone();
        record.script.retain(|entry| !is_fault(&entry.what));
        record.set_seed(draw.below(1_000_000));
        record.scenario.until = SimTime::from_millis(if is_liveness { 9_000 } else { 6_000 });
        (record.scenario.opens, record.scenario.point) = (SimTime::ZERO, None);
        for _ in 0..draw.between(1, 4).min(4 * kinds.len() as u64) {
            let profile = FaultProfile {
                seed: draw.next_u64(),
                kinds: [kinds[draw.below(kinds.len() as u64) as usize]].into(),
                of_each: 1,
                from: SimTime::ZERO,
                to: SimTime::from_millis(3_000),
                longest: SimDuration::from_millis(1_500),
                heals: true,
            };
            for entry in expand(&profile, &Ground::of(&record)) {
                if search.faults().contains(&FaultType::Restart)
                    || !matches!(entry.what, Intervention::Restart(_))
                {
                    record.insert(entry);
                }
            }
        }
        search.replay(record).expect("the run starts").finish().finding.is_some_and(|it| is_due_to(bug, &it))
    })
}

/// `None` stands for more runs than were tried.
fn median(mut runs: Vec<Option<u64>>) -> Option<u64> {
    runs.sort_by_key(|runs| runs.unwrap_or(u64::MAX));
    runs[runs.len() / 2]
}

/// Prints the bug's row, and returns the median number of runs.
fn measure(bug: &Bug, most: u64) -> Option<u64> {
    let (seeds, runs) =
        (setting("NETSPLIT_SEARCHES").unwrap_or(1), setting("NETSPLIT_RUNS").unwrap_or(most.max(RUNS)));
    let started = Instant::now();
    let findings: Vec<_> = (0..seeds).into_par_iter().map(|seed| aimed(bug, seed, runs)).collect();
    let seconds = started.elapsed().as_secs_f64() / seeds as f64;
    let needed = median(findings.iter().map(|finding| Some(finding.as_ref()?.run + 1)).collect());
    let shrunk = findings.into_iter().flatten().next().map(|finding| {
        let before = finding.faults();
        format!("{before} → {}", search_for(&bug.record, 0).shrink(finding).finish().faults())
    });
    let shown = |found: Option<u64>, of: u64| found.map_or(format!("> {of}"), |found| found.to_string());
    let baseline = setting("NETSPLIT_BASELINE_RUNS").map(|runs| {
        shown(median((0..seeds).into_par_iter().map(|seed| at_random_times(bug, seed, runs)).collect()), runs)
    });
    let [baseline, shrunk] = [baseline, shrunk].map(Option::unwrap_or_default);
    println!(
        "| {} | {} | {} | {baseline} | {seconds:.2} | {shrunk} |",
        bug.protocol,
        bug.name,
        shown(needed, runs)
    );
    needed
}

/// Prints a table, and returns the names of the bugs that need more than this many runs.
fn missed(bugs: &[Bug], most: u64) -> Vec<&str> {
    let missed = bugs.par_iter().filter(|bug| measure(bug, most).is_none_or(|runs| runs > most));
    println!("| protocol | bug | runs | at random times | seconds | faults |");
    missed.map(|bug| bug.name.as_str()).collect()
}

#[test]
fn every_flaw_and_nine_in_ten_bugs_of_classics_are_found_in_time() {
    let wanted = env::var("NETSPLIT_BUGS").ok();
    let is_wanted = |bug: &Bug| {
        let matches = |word: &str| bug.protocol == word || bug.name.contains(word);
        wanted.as_ref().is_none_or(|words| words.split(',').any(matches))
    };
    let (with_orders, flaws): (Vec<_>, Vec<_>) =
        bugs::flaws().into_iter().filter(is_wanted).partition(needs_orders);
    assert_eq!(missed(&with_orders, RUNS_WITH_ORDERS), [""; 0], "not found within {RUNS_WITH_ORDERS} runs");
    assert_eq!(missed(&flaws, RUNS_FOR_A_FLAW), [""; 0], "not found within {RUNS_FOR_A_FLAW} runs");
    if is_full() || wanted.is_some() {
        let classics = bugs::classics();
        let all =
            Vec::from_iter(classics.iter().flat_map(|classic| bugs::of_classic(classic)).filter(is_wanted));
        let missed = missed(&all, RUNS);
        assert!(10 * missed.len() <= all.len(), "of {} bugs, these are missed: {missed:?}", all.len());
    }
}

#[test]
fn the_manual_claims_what_is_checked_here() {
    let flaws = bugs::flaws();
    let (all, quick) = (flaws.len(), flaws.iter().filter(|flaw| !needs_orders(flaw)).count());
    let manual = include_str!("../../docs/performance.md").replace(',', "");
    for claim in [format!("have {all} deliberate"), format!("| Search | {RUNS_FOR_A_FLAW} | {quick} |")] {
        assert!(manual.contains(&claim), "{claim}");
    }
}

#[test]
fn every_flaw_of_raft_is_found_with_the_preset_etcd() {
    let takes_minutes = |bug: &Bug| needs_orders(bug) || SLOW_WITH_ETCD.contains(&bug.name.as_str());
    let of_raft = |bug: &Bug| bug.protocol == "raft" && (is_full() || !takes_minutes(bug));
    bugs::flaws().into_par_iter().filter(of_raft).for_each(|mut bug| {
        let [usual, etcd] = ["paper", "etcd"].map(|preset| presets::values("raft", preset).expect(preset));
        for ((name, usual), (_, value)) in usual.into_iter().zip(etcd) {
            // Some flaws do harm only with a parameter of their scenario, such as leases.
            if bug.record.scenario.params[name] == usual
                || name.contains("timeout")
                || name.contains("interval")
            {
                bug.record.scenario.set_param(name, value.clone());
                bug.correct.scenario.set_param(name, value);
            }
        }
        let found = aimed(&bug, 0, RUNS_WITH_ORDERS).expect(&bug.name);
        println!("{}: {}", bug.name, found.sentence);
    });
}
