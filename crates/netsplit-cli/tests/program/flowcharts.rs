//! Mermaid flowcharts and bare maps as input, and flowcharts as output.

use std::fs;

use crate::shell::{file, file_with, netsplit, netsplit_reading};

const SHOP: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/examples/shop.mmd");

fn digest(path: &str) -> String {
    let called = netsplit(&["run", path, "--until", "3s", "--digest"]);
    assert_eq!(called.code, 0, "{called:?}");
    called.out
}

#[test]
fn a_flowchart_runs_with_its_remarks_apart_and_a_row_for_each_part() {
    let called = netsplit(&["run", SHOP, "--until", "10s"]);
    assert_eq!(called.code, 0, "{called:?}");
    assert!(called.out.starts_with("A small shop, seed"), "{}", called.out);
    for remark in ["Redis: cache", "in the part Postgres primary", "Order queue: the other way"] {
        assert!(called.err.contains(remark) && !called.out.contains(remark), "{called:?}");
    }
    let row = called.out.lines().find(|line| line.starts_with("Shop API")).expect("it has a row");
    let numbers: Vec<f32> = row.split_whitespace().filter_map(|cell| cell.parse().ok()).collect();
    assert!(numbers[0] == 3.0 && (5.0..45.0).contains(&numbers[1]), "20 requests a second: {row}");
}

#[test]
fn an_exported_flowchart_is_the_same_run_and_needs_no_guesses() {
    let path = file_with("exported.mmd", &netsplit(&["export", SHOP, "--format", "flowchart"]).out);
    assert_eq!(digest(&path), digest(SHOP));
    assert_eq!(netsplit(&["run", &path, "--until", "1s"]).err, "");
}

#[test]
fn a_readme_from_windows_is_the_same_run() {
    let shop = fs::read_to_string(SHOP).expect("it is in the repository");
    let text = format!("\u{feff}# Shop\n\n```mermaid\n{shop}```\n").replace('\n', "\r\n");
    let path = file("shop-readme.md");
    fs::write(&path, text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>())
        .expect("it is written");
    assert_eq!(digest(path.to_str().expect("its path is plain")), digest(SHOP));
}

#[test]
fn a_file_that_is_only_a_map_runs() {
    let map = r#"{"parts": [{"name": "u", "kind": "users", "calls": ["api"]}, {"name": "api", "kind": "service"}]}"#;
    let called = netsplit_reading(&["run", "-", "--until", "2s"], map);
    assert!(called.code == 0 && called.out.contains("\napi "), "{called:?}");
}

#[test]
fn errors_name_the_line_or_the_missing_map() {
    let called = netsplit_reading(&["run", "-"], "graph TD\na --> b[oops\n");
    assert!(called.code == 2 && called.err.contains("line 2 of the flowchart"), "{called:?}");
    let called = netsplit(&["export", "raft/first-election", "--format", "flowchart"]);
    assert!(called.code == 2 && called.err.contains("has no service map"), "{called:?}");
}

#[test]
fn other_forms_of_an_architecture_are_named() {
    for (text, name) in [
        ("services:\n  web:\n    image: nginx\n", "Docker Compose"),
        ("architecture-beta\n service a\n", "architecture-beta"),
    ] {
        let called = netsplit_reading(&["run", "-"], text);
        assert!(called.code == 2 && called.err.contains(name), "{called:?}");
    }
}

#[test]
fn no_verdict_passes_on_doubtful_guesses() {
    let guessed = "flowchart LR\nusers --> api --> db\n";
    let accepted = netsplit_reading(&["export", "-", "--format", "flowchart"], guessed).out;
    for (command, code) in [
        ("review - --seed 1", 3),
        ("review - --seed 1 --require recovers", 1),
        ("ask - --seed 1 --require failed<5%", 1),
        ("find - --runs 20 --with delay", 3),
    ] {
        let words = Vec::from_iter(command.split(' '));
        let called = netsplit_reading(&words, guessed);
        assert!(called.code == code && called.err.contains("doubtful guesses"), "{command}: {called:?}");
        for certain in [&accepted, "flowchart LR\nusers --> api[API x1] --> db[(DB x1)]\n"] {
            let called = netsplit_reading(&words, certain);
            assert_eq!(called.code, 0, "{command}: {called:?}");
        }
    }
}
