//! Compatibility with shared sequences: each file in `released/` is named after the commit that gave its results.

use std::io::sink;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::sequence::{self, Draft, LineStatus, link};
use netsplit_view::figure::Figure;
use netsplit_view::figure::frame::{after_tap, with_switches_set};
use netsplit_view::picture::caption::link_in;
use netsplit_view::sequence::anomalies::inconsistent_answers;
use roxmltree::Document;
use serde_json::Value;

use super::finished;
use super::legibility::PHONE;

const RELEASED: [&str; 5] = [
    include_str!("released/b8fffa18.jsonl"),
    include_str!("released/4766a1a5.jsonl"),
    include_str!("released/5fd0d547.jsonl"),
    include_str!("released/6be88e08.jsonl"),
    include_str!("released/6be88e08-played.jsonl"),
];

/// From this file on, the exit code is also 1 for an inconsistent history or a lost write.
const FIRST_JUDGING_HISTORIES: usize = 3;

const PICTURES: [&str; 3] = [
    include_str!("released/6be88e08-pictures/index-1.svg"),
    include_str!("released/6be88e08-pictures/quorums-2.svg"),
    include_str!("released/6be88e08-pictures/raft-5.svg"),
];

fn text_of(fragment: &str) -> String {
    link::text(&parse_fragment(fragment).unwrap().take_sequence().unwrap()).unwrap()
}

#[test]
fn every_released_sequence_has_the_same_result_in_each_line() {
    let rows = RELEASED.iter().enumerate().flat_map(|(file, rows)| rows.lines().map(move |row| (file, row)));
    for (file, row) in rows {
        let row: Value = serde_json::from_str(row).unwrap();
        let text = text_of(row["link"].as_str().unwrap());
        let played = sequence::play(&text).unwrap_or_else(|mistake| panic!("{mistake}\n{text}"));

        let results = Value::from_iter(played.lines.iter().map(|line| line.verdict.name()));
        assert_eq!(results, row["results"], "{text}");
        let is_violated = !finished(&played.record).violations().is_empty();
        let all_hold = played.lines.iter().all(|line| line.verdict == LineStatus::Holds);
        let exit_code = match (is_violated, all_hold) {
            _ if file >= FIRST_JUDGING_HISTORIES => {
                let words = ["netsplit", "run", row["link"].as_str().unwrap()];
                netsplit_cli::run(words, &mut sink(), &mut sink()) as u8
            }
            (true, _) => 1,
            (false, true) => 0,
            (false, false) => 3,
        };
        assert_eq!(row["exit"], exit_code, "{text}");
    }
}

/// The lines of `4766a1a5.jsonl` whose scripts keep their state in another form, and their digests today.
const NEW_DIGESTS: [(usize, &str); 11] = [
    (1, "cb0480c97658ea31"),
    (3, "f316e1a6131e19a0"),
    (6, "2c38bb9378767518"),
    (11, "cd86f4ce8c39ea22"),
    (14, "65d9118623932aa6"),
    (19, "c0b2f6c8ef02543a"),
    (24, "6479fbbc4614fd04"),
    (35, "f02085dd058c0e0d"),
    (38, "14e80165f20713f5"),
    (39, "cd86f4ce8c39ea22"),
    (47, "1c358f63ecf51dd3"),
];

/// The lines of `6be88e08-played.jsonl` in which a coordinator had suspected a replica, and their digests today.
const WITHOUT_SUSPICION: [(usize, &str); 1] = [(8, "137ec41db26a6997")];

#[test]
fn every_released_sequence_has_its_digest() {
    let rows = |file: usize| (1..).zip(RELEASED[file].lines()).map(move |(line, row)| (file, line, row));
    for (file, line, row) in (1..RELEASED.len()).flat_map(rows) {
        let row: Value = serde_json::from_str(row).unwrap();
        let changed: &[_] = match file {
            1 => &NEW_DIGESTS,
            4 => &WITHOUT_SUSPICION,
            _ => &[],
        };
        let new = changed.iter().find(|(own, _)| *own == line).map(|(_, digest)| *digest);
        // A transcript has no run.
        let Some(digest) = new.or(row["digest"].as_str()).filter(|digest| !digest.is_empty()) else {
            continue;
        };
        let played = sequence::play(&text_of(row["link"].as_str().unwrap())).unwrap();
        assert_eq!(finished(&played.record).digest().to_string(), digest, "file {file}, line {line}");
    }
}

/// Each file was exported by 4766a1a5, from a text whose last line has another result by the textbook's rules.
#[test]
fn a_saved_scenario_keeps_its_rules_and_the_results_of_its_lines() {
    for file in [include_str!("saved/two-phase-commit.json"), include_str!("saved/multi-paxos.json")] {
        let record = RunRecord::from_json(file).unwrap();
        let saved = sequence::results_of(&record).unwrap();
        assert!(saved.iter().all(|line| line.verdict == LineStatus::Holds), "{saved:#?}");

        let mut today = sequence::play(&record.scenario.extension.sequence.as_ref().unwrap().text).unwrap();
        assert_ne!(today.lines.pop().unwrap().verdict, LineStatus::Holds);
    }
}

/// `embed.js` shows the figure that a picture carries, and gives its texts to the engine of a later release.
#[test]
fn every_released_picture_reopens_its_figure_and_plays_each_control() {
    for svg in PICTURES {
        let document = Document::parse(svg).unwrap();
        let packed = document.descendants().find(|it| it.has_tag_name("figure")).unwrap();
        let stored: Value = serde_json::from_str(packed.text().unwrap()).unwrap();
        let text = stored["original"].as_str().unwrap();
        assert_eq!(text_of(link_in(svg).unwrap().trim_start_matches("../")), text);

        let draft = with_switches_set(Draft::new(text).unwrap()).unwrap();
        let today = Figure::in_article(&draft).unwrap().json();
        assert_eq!(missing_fields(&today, &stored), [""; 0], "the player must do without them:\n{text}");
        let taps = |figure: &Value| {
            let controls = figure["frames"][0]["controls"].as_array().unwrap();
            Vec::from_iter(controls.iter().map(|it| it["text"].as_str().unwrap().to_owned()))
        };
        assert_eq!(taps(&today), taps(&stored));
        for tap in taps(&stored) {
            after_tap(&tap, PHONE, &inconsistent_answers).unwrap_or_else(|error| panic!("{error}\n{tap}"));
        }
    }
}

/// The fields of a figure of today, at any depth, that a stored one lacks.
fn missing_fields(today: &Value, stored: &Value) -> Vec<String> {
    match (today, stored) {
        (Value::Object(today), Value::Object(stored)) => {
            let missing = |(name, field): (&String, &Value)| {
                stored.get(name).map_or_else(|| vec![name.clone()], |stored| missing_fields(field, stored))
            };
            today.iter().flat_map(missing).collect()
        }
        (Value::Array(today), Value::Array(stored)) => {
            today.iter().zip(stored).flat_map(|(today, stored)| missing_fields(today, stored)).collect()
        }
        _ => Vec::new(),
    }
}
