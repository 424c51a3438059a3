//! Cross-platform determinism: checks every gallery scenario under up to twenty seeds against one committed file,
//! which the browser test also reads. `cargo xtask accept` rewrites it; review the diff and bump the
//! behaviour version.
//!
//! Another process wrote the file, so any dependence on hash seeds or memory addresses would show up here.

use std::path::{Path, PathBuf};
use std::{env, fs};

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::gallery::{GalleryItem, gallery};
use netsplit_scenarios::link;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::open::{open, open_unwatched};
use netsplit_seeds::one_in;
use netsplit_sim::run::Run;
use rayon::prelude::{IntoParallelRefIterator, ParallelIterator};

/// Number of seeds per scenario in the file.
const SEEDS: u64 = 20;

/// A line of the golden file.
#[derive(Clone)]
pub(crate) struct Golden {
    pub path: &'static str,
    pub record: RunRecord,
    pub digest: String,
    /// The seed plus the scenario's index in the gallery. Tests base their choices on it, so that they vary
    /// even with a single seed.
    pub number: u64,
}

/// Returns the lines of the golden file for the first `seeds` seeds of each scenario.
pub(crate) fn golden_runs(seeds: u64) -> impl Iterator<Item = Golden> {
    let text = fs::read_to_string(golden_file()).expect("the golden file is committed");
    (0..).zip(gallery()).flat_map(move |(place, item)| {
        let line = |seed| {
            let start = format!("{} {seed} ", item.path);
            let digest = text.lines().find_map(|line| line.strip_prefix(&start));
            let digest = digest.expect("every scenario has its digest").to_owned();
            Golden { path: item.path, record: record(item, seed), digest, number: place + seed }
        };
        (1..=seeds.min(SEEDS)).map(line).collect::<Vec<_>>()
    })
}

impl Golden {
    /// Opens the run at its start.
    pub(crate) fn open(&self) -> Box<dyn Run> {
        open(&self.record).expect("a gallery scenario opens")
    }

    /// Advances a run to its end, and asserts that it has this digest.
    pub(crate) fn check_end(&self, run: &mut dyn Run) {
        run.seek(run.until()).expect("a gallery scenario runs to its end");
        self.check(run);
    }

    /// Asserts that a run has this digest.
    pub(crate) fn check(&self, run: &dyn Run) {
        assert_eq!(run.digest().to_string(), self.digest, "{} {}", self.path, self.record.scenario.seed);
    }
}

fn record(item: &GalleryItem, seed: u64) -> RunRecord {
    let mut record = item.record().expect("a gallery scenario is valid");
    record.set_seed(seed);
    record
}

fn golden_file() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("golden/digests.txt")
}

#[test]
fn every_scenario_has_its_golden_digests() {
    let updates = env::var_os("UPDATE_GOLDEN").is_some();
    let seeds = Vec::from_iter(one_in(if updates { 1 } else { 10 }, 1..=SEEDS));
    let line = |item: &GalleryItem, seed| {
        // Properties must not affect a digest: runs/travel.rs reaches the same ones while it checks them.
        let mut run = open_unwatched(&record(item, seed)).expect("a gallery scenario opens");
        run.seek(run.until()).expect("a gallery scenario runs to its end");
        assert!(run.violations().is_empty(), "{}: something has checked its properties", item.path);
        format!("{} {seed} {}\n", item.path, run.digest())
    };
    let seen: String =
        gallery().par_iter().flat_map_iter(|item| seeds.iter().map(move |seed| line(item, *seed))).collect();
    if updates {
        fs::write(golden_file(), &seen).expect("the golden file can be written");
    }
    let golden = fs::read_to_string(golden_file()).expect("the golden file is committed");
    let lines = Vec::from_iter(golden.lines());
    let expected =
        lines.chunks(SEEDS as usize).flat_map(|all| seeds.iter().map(|seed| all[*seed as usize - 1]));
    let differing: Vec<_> = expected.zip(seen.lines()).filter(|(golden, seen)| golden != seen).collect();
    assert_eq!(differing, [], "golden, seen");
    assert_eq!(lines.len(), gallery().len() * SEEDS as usize);
}

/// Links and lessons name earlier revisions, so this file is never rewritten.
#[test]
fn earlier_revisions_keep_their_digests() {
    for line in include_str!("golden/earlier.txt").lines() {
        let [name, seed, digest] = line.split(' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
        let fragment = parse_fragment(&format!("#scenario={name}&seed={seed}")).expect(line);
        let mut run = open_unwatched(&link::load(&fragment).expect(line).record).expect(line);
        run.seek(run.until()).expect(line);
        assert_eq!(run.digest().to_string(), digest, "{name}");
    }
}
