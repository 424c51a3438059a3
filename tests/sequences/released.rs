//! Compatibility with shared sequences: each file in `released/` is named after the commit that gave its results.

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
