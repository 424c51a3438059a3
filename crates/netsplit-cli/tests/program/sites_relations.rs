//! What holds for every table of sites: equal sites have equal rows, and a cell says what its own run shows.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_explore::batch::{Batch, Results};
use netsplit_explore::sites::{Cell, Failure, LEVELS, Layout, Report, Row, Service};
use netsplit_scenarios::link;
use netsplit_scenarios::measure::{Measurements, Period, Selection, Summary};
use netsplit_scenarios::open::open;
use netsplit_scenarios::pausing::finish;
use netsplit_sim::id::NodeId;
use netsplit_sim::time::SimTime;

/// A layout in which the sites X and Y are equal.
fn random_layout(seed: u64) -> String {
    let mut bits = (seed + 1).wrapping_mul(0x9E37_79B9_7F4A_7C15) >> 16;
    let mut below = |count: usize| {
        let drawn = bits % count as u64;
        bits /= count as u64;
        drawn as usize
    };
    let servers = 1 + below(3);
    let third = ["", "+Z:1", "+Z:2"][below(3)];
    let apart = [2, 30, 80, 300][below(4)];
    let [write, read] = [(); 2].map(|()| LEVELS[below(LEVELS.len())].name());
    let system =
        if seed.is_multiple_of(2) { "etcd".to_owned() } else { format!("cassandra,w:{write},r:{read}") };
    format!("X:{servers}{third}+Y:{servers},{system},{apart}ms")
}

fn report(item: &str) -> Report {
    let runner = async |_: &str, batch: Batch| {
        let mut results = Results::new(&batch);
        (0..batch.runs()).for_each(|run| results.add(run, batch.outcome(run)));
        results
    };
    let seeds = "1..4".parse().expect("a range");
    finish(Layout::from_item(item).expect(item).report(&seeds, &runner)).expect(item)
}

/// The words of each cell by row, in an order that does not depend on the order of the sites.
fn words(report: &Report) -> BTreeMap<Vec<String>, [Vec<String>; 4]> {
    let sorted = |text: String| {
        let mut words = Vec::from_iter(text.split([' ', ',', ';', '/', '(', ')', ':']).map(str::to_owned));
        words.sort();
        words
    };
    let heading = |row: &Row| match row.failure {
        Failure::LinkCut(..) => sorted(report.layout.heading(row.failure)),
        failure => vec![report.layout.heading(failure)],
    };
    report.rows.iter().map(|row| (heading(row), report.cells(row).map(|cell| sorted(cell.line())))).collect()
}

/// Replays a cell's link, and counts each site's requests: all of them, and those of the last five seconds.
fn counts(layout: &Layout, cell: &Cell, reads: bool) -> Vec<[Summary; 2]> {
    let record = link::load(&layout.link_to(cell.witness).unwrap()).unwrap().record;
    let mut run = open(&record).unwrap();
    let end = run.until();
    run.seek(end).unwrap();
    let measured = Measurements::of(&*run);
    let regions = &record.regions().expect("sites are regions").0;
    let of_site = |name: &str| {
        let client = regions.iter().position(|region| region.name == name).expect(name);
        let selection = Selection::new(Some(reads), Some(BTreeSet::from([NodeId::client(client as u16)])));
        [SimTime::ZERO, SimTime(end.0 - 5_000_000_000)]
            .map(|from| measured.summary(&selection, Period::Between(from, end)))
    };
    layout.sites.iter().map(|site| of_site(&site.name)).collect()
}

fn check_cell(cell: &Cell, service: &Service, counts: &[[Summary; 2]], context: &str) {
    let line = cell.line();
    let says = |phrases: &[&str]| phrases.iter().any(|phrase| line.contains(phrase));
    let failed: u64 = service.served.iter().map(|site| counts[*site][0].failed()).sum();
    if says(&["none fail", "without a pause"]) {
        assert_eq!(failed, 0, "{context}: {line}");
    }
    if says(&["fails if", "some requests of"]) {
        assert!(service.sometimes.iter().any(|(site, _)| counts[*site][0].failed() > 0), "{context}: {line}");
    } else if says(&["some fail", "in flight fail"]) {
        assert!(failed > 0, "{context}: {line}");
    }
    for (site, [_, late]) in counts.iter().enumerate() {
        if service.served.contains(&site) {
            assert_eq!(late.failed(), 0, "{context}: {line}");
        } else if service.sometimes.is_empty() && service.unknown.is_empty() {
            assert_eq!(late.answered(), 0, "{context}: {line}");
        }
    }
}

#[test]
fn equal_sites_have_equal_rows_and_each_cell_agrees_with_its_run() {
    // Here a speculative retry makes some reads slower, and none fails.
    let slower = "X:3+Y:3,cassandra,w:LOCAL_QUORUM,r:LOCAL_QUORUM".to_owned();
    for item in [slower].into_iter().chain((0..netsplit_seeds::scaled(30)).map(random_layout)) {
        let report = report(&item);
        for row in &report.rows {
            let context = format!("{item}, {}", report.layout.heading(row.failure));
            let [writes, reads, ..] = report.cells(row);
            check_cell(&writes, &row.writes, &counts(&report.layout, &writes, false), &context);
            check_cell(&reads, &row.reads, &counts(&report.layout, &reads, true), &context);
        }
        let mut exchanged = report.clone();
        exchanged.layout.sites.reverse();
        assert_eq!(words(&exchanged), words(&report), "{item}");
    }
}
