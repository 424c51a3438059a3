//! Compatibility with shared sequences: each file in `released/` is named after the commit that gave its results.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::sequence::{self, LineStatus, link};
use serde_json::Value;

use super::finished;

const RELEASED: [&str; 3] = [
    include_str!("released/b8fffa18.jsonl"),
    include_str!("released/4766a1a5.jsonl"),
    include_str!("released/5fd0d547.jsonl"),
];

#[test]
fn every_released_sequence_has_the_same_result_in_each_line() {
    let rows = Vec::from_iter(RELEASED.iter().flat_map(|file| file.lines()));
    assert!(!rows.is_empty());
    for row in rows {
        let row: Value = serde_json::from_str(row).unwrap();
        let item = parse_fragment(row["link"].as_str().unwrap()).unwrap().take_sequence().unwrap();
        let text = link::text(&item).unwrap();
        let played = sequence::play(&text).unwrap_or_else(|mistake| panic!("{mistake}\n{text}"));

        let results = Value::from_iter(played.lines.iter().map(|line| line.verdict.name()));
        assert_eq!(results, row["results"], "{text}");
        let is_violated = !finished(&played.record).violations().is_empty();
        let all_hold = played.lines.iter().all(|line| line.verdict == LineStatus::Holds);
        let exit_code = match (is_violated, all_hold) {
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

#[test]
fn every_released_sequence_has_its_digest() {
    let rows = |file: usize| (1..).zip(RELEASED[file].lines()).map(move |(line, row)| (file, line, row));
    for (file, line, row) in rows(1).chain(rows(2)) {
        let row: Value = serde_json::from_str(row).unwrap();
        let new = NEW_DIGESTS.iter().find(|(own, _)| file == 1 && *own == line).map(|(_, digest)| *digest);
        // A transcript has no run.
        let Some(digest) = new.or(row["digest"].as_str()).filter(|digest| !digest.is_empty()) else {
            continue;
        };
        let item = parse_fragment(row["link"].as_str().unwrap()).unwrap().take_sequence().unwrap();
        let played = sequence::play(&link::text(&item).unwrap()).unwrap();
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
