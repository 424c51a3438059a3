//! The exhaustive search against the kernel, on mutants of small scripts: whatever a timed run or the ordinary search
//! breaks within the bounds that it states, it does not clear. Pass `--nocapture` for the counts.

use std::collections::BTreeSet;

use netsplit_explore::find::exhaustive::{Bounds, Ending, GivenBounds};
use netsplit_explore::find::{Finding, Options, Search};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::open::open;
use netsplit_sim::event::{Event, EventKind};
use netsplit_sim::id::Step;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::random::{Draw, Purpose, Stream};
use rayon::prelude::{IntoParallelIterator, ParallelIterator};
use serde_json::{Value, json};

use super::exhaustive::{finish, start};

const SCRIPTS: [&str; 3] = [
    include_str!("right/register.rhai"),
    include_str!("right/election.rhai"),
    include_str!("right/commit.rhai"),
];
const EDITS: [(&str, &str); 12] = [
    ("if ", "if true || "),
    ("if ", "if false && "),
    (" && ", " || "),
    (" && ", " || false && "),
    (" != ", " == "),
    (" == ", " != "),
    (" <= ", " < "),
    ("majority", "1"),
    ("r.key", "0"),
    ("r.expected !=", "r.expected != () && r.expected !="),
    ("    this.", "    // this."),
    ("ON_DISK", "IN_MEMORY"),
];

fn below(draw: &mut Draw, count: usize) -> usize {
    draw.below(count as u64) as usize
}

/// One edit of a handler.
fn mutant(script: &str, draw: &mut Draw) -> String {
    let handlers = script.split("fn always_").flat_map(|it| it.split("fn never_")).next().unwrap_or(script);
    let sites = Vec::from_iter(
        EDITS.iter().flat_map(|(old, new)| handlers.match_indices(old).map(move |it| (it, new))),
    );
    let ((at, old), new) = sites[below(draw, sites.len())];
    [&script[..at], new, &script[at + old.len()..]].concat()
}

/// Two requests that overlap or follow each other. They owe nothing to the way in which searches make requests.
fn timed_run(script: &str, draw: &mut Draw) -> RunRecord {
    let client = |value: u64| {
        let (key, expected) = (draw.below(2), [None, Some(1), Some(2)][below(draw, 3)]);
        let operations = [
            json!({ "read": { "key": key } }),
            json!({ "write": { "key": key, "value": value } }),
            json!({ "cas": { "key": key, "expected": expected, "value": value } }),
        ];
        let request =
            json!({ "at": format!("{}ms", 10 + 300 * draw.below(2)), "op": operations[below(draw, 3)] });
        json!({ "home": "n1", "workload": { "script": [request] } })
    };
    let mut document: Value = serde_json::from_str(&code::document(script, 3)).expect("it is JSON");
    document["clients"] = (1..=2).filter(|_| script.contains("on_request")).map(client).collect();
    document["seed"] = draw.below(1_000).to_string().into();
    RunRecord::from_json(&document.to_string()).expect(script)
}

/// What a failing run has used.
fn used(finding: &Finding) -> Bounds<usize> {
    let mut run = open(&finding.record).expect("it has run");
    run.seek_step(Step(finding.step)).expect("it has this step");
    let count = |is: fn(&Event) -> bool| run.past().filter(|event| is(event)).count();
    let faults = run.fault_schedule()[..run.applied()].iter();
    Bounds {
        requests: run.history().len(),
        keys: BTreeSet::from_iter(run.history().iter().map(|row| row.operation.key)).len(),
        restarts: faults.filter(|it| matches!(it.what, Intervention::Crash(..))).count(),
        timers: count(|it| matches!(it.kind, EventKind::Timer { node, .. } if !node.is_client())),
        duplicates: count(|it| matches!(it.kind, EventKind::Deliver { message, .. } if message.copy > 0)),
    }
}

/// Whether a run breaks a mutant, and how the exhaustive search ends. `None` if the mutant does not compile.
fn compare(seed: u64) -> Option<(bool, Ending)> {
    let mut draw =
        Draw::keyed(seed, Stream::Node(netsplit_sim::id::NodeId::server(0)), Purpose::Protocol(0), 0);
    let script = mutant(SCRIPTS[seed as usize % SCRIPTS.len()], &mut draw);
    let search =
        Search::new(&RunRecord::from_json(&code::document(&script, 3)).ok()?, &Options::default()).ok()?;
    let timed =
        (0..100).find_map(|_| search.replay(timed_run(&script, &mut draw)).expect(&script).finish().finding);
    let failure =
        timed.or_else(|| Some(search.shrink(search.run(100).expect(&script).finding()?.clone()).finish()));
    let all = finish(start(&script, GivenBounds::default()).expect(&script));
    if let (Some(failure), Some(Ending::Complete)) = (&failure, all.ending()) {
        let is_beyond = |bounds: &Bounds| {
            used(failure).zip(*bounds, |used, most| used > most.into()) != Bounds::default()
        };
        assert!(
            all.covered().iter().all(is_beyond),
            "seed {seed} is cleared: {}\n{script}",
            failure.sentence
        );
        println!("seed {seed} needs {:?}", used(failure));
    }
    Some((failure.is_some(), all.ending()?.clone()))
}

#[test]
fn the_exhaustive_search_clears_no_mutant_that_a_run_breaks_within_its_bounds() {
    for script in SCRIPTS {
        assert_eq!(
            finish(start(script, GivenBounds::default()).expect(script)).ending(),
            Some(&Ending::Complete),
            "{script}"
        );
    }
    let results: Vec<_> = (0..netsplit_seeds::scaled(1_000)).into_par_iter().filter_map(compare).collect();
    let count = |is: fn(&(bool, Ending)) -> bool| results.iter().filter(|it| is(it)).count();
    let (broken, found, cleared) = (
        count(|it| it.0),
        count(|it| matches!(it.1, Ending::Found(_))),
        count(|it| it.1 == Ending::Complete),
    );
    println!(
        "{} mutants, {broken} broken by a run; {found} found, {cleared} cleared, {} inconclusive",
        results.len(),
        results.len() - found - cleared
    );
    assert!(broken > 0 && cleared > 0);
}
