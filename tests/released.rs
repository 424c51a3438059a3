//! Compatibility with saved links: each file in `released/` is named after the commit that produced its links
//! and digests. A link must open the same run, unless it is listed here; then it must warn that it may differ.

use std::collections::BTreeSet;
use std::fs;
use std::io::sink;
use std::ops::RangeInclusive;
use std::path::Path;

use netsplit_cli::exit::Exit;
use netsplit_scenarios::link::fingerprint::Fingerprint;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::link::{Opened, load};
use netsplit_scenarios::open::open;
use netsplit_sim::id::Step;
use netsplit_sim::run::{Run, Stopped};
use serde_json::Value;

/// The links whose runs differ, by commit and line. They were made with behaviour 1 of Raft, the register or
/// quorum replication. Raising a behaviour version excuses no link by itself.
const DIFFERING: &[(&str, RangeInclusive<usize>)] =
    &[("6e8814a", 1..=24), ("6e8814a", 26..=30), ("6e8814a", 81..=82)];

/// The commits whose `netsplit run` exits with 1 not only on a violated property, but also on an inconsistent history
/// or a lost write.
const JUDGING_HISTORIES: [&str; 2] = ["5fd0d547", "6be88e08"];

/// The parameters that are newer than some released links, as lines of a scenario file. Loading fills in their
/// defaults, which must be the behaviour from before the parameter existed.
const ADDED_DEFAULTS: [&str; 1] = [r#""failure_detector": true,"#];

/// A link, its digest, and whether the command line's exit code was 1.
struct Kept {
    commit: String,
    line: usize,
    link: String,
    digest: String,
    broken: bool,
}

fn kept() -> Vec<Kept> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("released");
    let mut kept = Vec::new();
    for file in fs::read_dir(folder).expect("the folder is committed") {
        let path = file.expect("it has a name").path();
        let commit = path.file_stem().expect("it has a name").to_string_lossy();
        for (line, row) in (1..).zip(fs::read_to_string(&path).expect("it is text").lines()) {
            let row: Value = serde_json::from_str(row).expect("a line is JSON");
            let [link, digest] = ["link", "digest"].map(|name| row[name].as_str().expect(name).to_owned());
            kept.push(Kept { commit: commit.to_string(), line, link, digest, broken: row["exit"] == 1 });
        }
    }
    kept
}

fn loaded(kept: &Kept) -> Opened {
    load(&parse_fragment(&kept.link).expect("it is a link")).expect("it opens")
}

/// Opens a link with this version. Returns the run at the link's moment, and whether the page warns that it may differ.
fn opened(link: &str) -> Result<(Box<dyn Run>, bool), String> {
    let fragment = parse_fragment(link).map_err(|error| error.to_string())?;
    let opened = load(&fragment).map_err(|error| error.to_string())?;
    let mut run = open(&opened.record).map_err(|error| error.to_string())?;
    let step = Step(opened.position.step.expect("kept links name a step"));
    match run.seek_step(step) {
        // This version's run may have fewer steps.
        Err(Stopped::NoSuchStep { .. }) if opened.badge.is_some() => {}
        found => found.map_err(|error| error.to_string())?,
    }
    Ok((run, opened.badge.is_some()))
}

fn check(kept: &Kept) -> Result<(), String> {
    let is_listed =
        DIFFERING.iter().any(|(commit, lines)| *commit == kept.commit && lines.contains(&kept.line));
    let (run, warns) = opened(&kept.link)?;
    let is_broken = if JUDGING_HISTORIES.contains(&kept.commit.as_str()) {
        netsplit_cli::run(["netsplit", "run", &kept.link], &mut sink(), &mut sink()) == Exit::Violated
    } else {
        !run.violations().is_empty()
    };
    match (run.digest().to_string() == kept.digest, is_listed) {
        (true, false) if is_broken != kept.broken => Err("the verdict has changed".to_owned()),
        (true, true) => Err("it is listed as differing, but is the same".to_owned()),
        (false, false) => Err(format!("the digest is {} instead of {}", run.digest(), kept.digest)),
        (false, true) if !warns => Err("it differs without a warning".to_owned()),
        _ => Ok(()),
    }
}

#[test]
fn every_released_link_opens_the_same_run_unless_it_is_listed_and_warns() {
    let all = kept();
    assert!(!all.is_empty());
    let problem = |kept: &Kept| Some(format!("{}:{}: {}", kept.commit, kept.line, check(kept).err()?));
    let wrong = Vec::from_iter(all.iter().filter_map(problem));
    assert!(wrong.is_empty(), "{} do not open as they did:\n{}", wrong.len(), wrong.join("\n"));
}

/// A digest covers no title, drawn wall or moment. `stored/documents.txt` has the CRC-32 of each link's scenario file.
#[test]
fn every_released_link_loads_the_same_document() {
    let stored = BTreeSet::from_iter(include_str!("stored/documents.txt").lines());
    let line = |kept: &Kept| {
        let file = loaded(kept).record.to_json();
        let released = file.split_inclusive('\n').filter(|line| !ADDED_DEFAULTS.contains(&line.trim()));
        let checksum = crc32fast::hash(String::from_iter(released).as_bytes());
        format!("{}:{} {checksum:08x}", kept.commit, kept.line)
    };
    let changed = Vec::from_iter(kept().iter().map(line).filter(|line| !stored.contains(line.as_str())));
    assert_eq!(changed, [""; 0]);
}

#[test]
fn each_release_has_samples_of_its_own() {
    let files = BTreeSet::from_iter(kept().into_iter().map(|kept| kept.commit));
    assert_eq!(netsplit_seeds::SAMPLE as usize, files.len(), "in crates/netsplit-seeds/src/lib.rs");
}

#[test]
fn a_released_link_keeps_its_fingerprint_and_its_second_run() {
    let (mut fingerprints, mut pairs) = (0, 0);
    for kept in kept().iter().filter(|kept| kept.commit.ends_with("-fields")) {
        if let Some(stored) = parse_fragment(&kept.link).unwrap().h {
            let (mut run, _) = opened(&kept.link).unwrap();
            let step = run.step();
            assert_eq!(Fingerprint::take(&mut *run, step), Ok(stored));
            fingerprints += 1;
        }
        if let Some(second) = loaded(kept).versus {
            assert_eq!(second.scenario.nodes, 3);
            pairs += 1;
        }
    }
    assert_eq!((fingerprints, pairs), (3, 1));
}

#[test]
fn released_links_use_every_field_of_the_schema() {
    let mut used = BTreeSet::from(["$schema".to_owned()]);
    for kept in kept() {
        let document = serde_json::from_str(&loaded(&kept).record.to_json()).unwrap();
        visit_fields(&document, &mut |name, _| used.extend([name.to_owned()]));
    }
    let schema = serde_json::from_str(include_str!("../docs/scenario.schema.json")).unwrap();
    let mut unused = BTreeSet::new();
    visit_fields(&schema, &mut |name, value| {
        let fields =
            value.as_object().filter(|_| name == "properties").into_iter().flat_map(|all| all.keys());
        unused.extend(fields.filter(|field| !used.contains(*field)).cloned());
    });
    assert_eq!(Vec::from_iter(unused), [""; 0], "add a link with each of these when it is released");
}

fn visit_fields(value: &Value, visit: &mut dyn FnMut(&str, &Value)) {
    for (name, field) in value.as_object().into_iter().flatten() {
        visit(name, field);
        visit_fields(field, visit);
    }
    value.as_array().into_iter().flatten().for_each(|item| visit_fields(item, visit));
}
