//! Compatibility with saved links: each file in `released/` is named after the commit that produced its links
//! and digests. A link must open the same run, or a run with a notice that it may differ.

use std::fs;
use std::path::Path;

use netsplit_scenarios::fragment::parse_fragment;
use netsplit_scenarios::link::load;
use netsplit_scenarios::open::open;
use netsplit_sim::id::Step;
use netsplit_sim::run::{Run, Stopped};
use serde_json::Value;

/// A link, its digest, and the command line's exit code: 1 if a property was violated.
struct Kept {
    link: String,
    digest: String,
    broken: bool,
}

fn kept() -> Vec<Kept> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("released");
    let files =
        fs::read_dir(folder).expect("the folder is committed").map(|file| file.expect("it has a name"));
    let text: String = files.map(|file| fs::read_to_string(file.path()).expect("it is text")).collect();
    let row = |line: &str| {
        let row: Value = serde_json::from_str(line).expect("a line is JSON");
        let field = |name: &str| row[name].as_str().expect(name).to_owned();
        Kept { link: field("link"), digest: field("digest"), broken: row["exit"] == 1 }
    };
    text.lines().map(row).collect()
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

#[test]
fn every_released_link_opens_the_same_run_or_says_that_it_may_differ() {
    let (mut same, mut told, mut wrong) = (0, 0, Vec::new());
    for Kept { link, digest, broken } in kept() {
        match opened(&link) {
            Ok((run, _)) if run.digest().to_string() == digest => {
                assert_eq!(!run.violations().is_empty(), broken, "{link}");
                same += 1;
            }
            Ok((_, true)) => told += 1,
            Ok((run, false)) => {
                wrong.push(format!("{link}: {} instead of {digest}, and no word", run.digest()));
            }
            Err(error) => wrong.push(format!("{link}: {error}")),
        }
    }
    println!("{same} links open the same run, {told} say that it may differ");
    assert!(wrong.is_empty(), "{} do not open as they did:\n{}", wrong.len(), wrong.join("\n"));
    assert!(same > 0);
}
