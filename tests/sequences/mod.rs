//! Sequences, played and then replayed from their scenarios. Independent models judge random ones in
//! `netsplit-cli/tests/program/sequence_models/`.

mod bad_input;
mod clocks;
mod corrections;
mod diagrams;
mod drafts;
mod figures;
mod language;
pub(crate) mod legibility;
mod lines;
mod log_model;
mod meanings;
mod paper;
mod promises;
mod question_tasks;
mod questions;
mod quiz;
mod random;
mod released;
mod scripts;
mod shows;
mod systems;
mod transcripts;
mod typed_logs;

use std::fs;
use std::path::Path;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::open::open;
use netsplit_scenarios::sequence::{self, LineStatus, Played};
use netsplit_sim::run::Run;

/// Plays lines that semicolons may separate.
fn play(text: &str) -> Played {
    sequence::play(&text.replace("; ", "\n")).unwrap_or_else(|mistake| panic!("{mistake}\n{text}"))
}

pub(crate) fn finished(record: &RunRecord) -> Box<dyn Run> {
    let mut run = open(record).unwrap();
    run.seek(run.until()).unwrap();
    run
}

/// Checks that every line holds, and returns the run.
fn holds(played: &Played) -> Box<dyn Run> {
    assert!(played.lines.iter().all(|line| line.verdict == LineStatus::Holds), "{:#?}", played.lines);
    finished(&played.record)
}

#[test]
fn situations_from_the_tests_of_etcd_end_as_they_do_there() {
    let files = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("sequences/etcd")).unwrap();
    let texts = Vec::from_iter(files.map(|file| fs::read_to_string(file.unwrap().path()).unwrap()));
    assert!(texts.len() >= 8);
    for text in texts {
        assert!(holds(&sequence::play(&text).unwrap()).violations().is_empty(), "{text}");
    }
}
