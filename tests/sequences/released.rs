//! Compatibility with shared sequences: each file in `released/` is named after the commit that gave its results.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::sequence::{self, Verdict, link};
use serde_json::Value;

use super::finished;

const RELEASED: [&str; 2] =
    [include_str!("released/b8fffa18.jsonl"), include_str!("released/4766a1a5.jsonl")];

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
        let all_hold = played.lines.iter().all(|line| line.verdict == Verdict::Holds);
        let exit_code = match (is_violated, all_hold) {
            (true, _) => 1,
            (false, true) => 0,
            (false, false) => 3,
        };
        assert_eq!(row["exit"], exit_code, "{text}");
    }
}

/// Each file was exported by 4766a1a5, from a text whose last line has another result by the textbook's rules.
#[test]
fn a_saved_scenario_keeps_its_rules_and_the_results_of_its_lines() {
    for file in [include_str!("saved/two-phase-commit.json"), include_str!("saved/multi-paxos.json")] {
        let record = RunRecord::from_json(file).unwrap();
        let saved = sequence::results_of(&record).unwrap();
        assert!(saved.iter().all(|line| line.verdict == Verdict::Holds), "{saved:#?}");

        let mut today = sequence::play(&record.scenario.extension().sequence.unwrap().text).unwrap();
        assert_ne!(today.lines.pop().unwrap().verdict, Verdict::Holds);
    }
}
