//! The search finds nothing in a protocol without bugs, so each one tolerates the faults that it claims to.

use netsplit_explore::find::{Goal, Options, Search};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::gallery;
use netsplit_seeds::scaled;
use rayon::prelude::{IntoParallelRefIterator, ParallelIterator};

use super::bugs;

/// A saga has no isolation, and this property exists to show it.
const VIOLATED_ON_PURPOSE: &str = "never-seen-and-then-cancelled";

fn holds(name: &str, record: &RunRecord, runs: u64) {
    let search = Search::new(record, &Options::default()).expect(name);
    for number in 0..runs {
        let finding = search.trial(number).expect(name).finish().finding;
        if let Some(finding) = finding.filter(|it| it.goal != Goal::Property(VIOLATED_ON_PURPOSE.to_owned()))
        {
            let shrunk = search.shrink(finding).finish();
            panic!("{name}, run {number}: {}\n{}", shrunk.sentence, shrunk.record.to_json());
        }
    }
}

#[test]
fn the_protocols_keep_their_promises() {
    let mut records = Vec::from_iter(bugs::flaws().into_iter().map(|bug| bug.correct));
    records.dedup();
    records.push(
        gallery::find("register/ca-splits-its-brain").and_then(|item| item.record().ok()).expect("it exists"),
    );
    records.par_iter().for_each(|record| holds(&record.scenario.protocol, record, scaled(10_000)));
}

#[test]
fn the_classics_keep_their_promises() {
    bugs::classics().par_iter().for_each(|classic| {
        holds(classic, &RunRecord::from_json(&code::document(classic, 5)).expect(classic), scaled(300));
    });
}
