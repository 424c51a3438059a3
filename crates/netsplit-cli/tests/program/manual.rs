//! The commands and scripts of the manual, typed into a shell as a reader would.
//!
//! `tests/docs/scenario_format.rs` runs the manual's JSON examples, and `tests/docs/library.rs` its Rust example.
//! `figures.rs` plays its figures.
//! `tests/e2e/tour/walk_throughs.rs` follows the steps that the walk-throughs take on the page.

use std::fs;
use std::path::{Path, PathBuf};

use crate::grading::{exercise, link};
use crate::shell::{file, file_with, netsplit, shell_in};

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// The files that the examples expect a reader to have, and the sources they are copied from.
const FILES: [(&str, &str); 12] = [
    ("_index.qmd", "courses/quarto/_index.qmd"),
    ("clocks.netsplit", "crates/netsplit-scenarios/sequences/vector-clocks.netsplit"),
    ("notes.md", "courses/notes/notes.md"),
    ("figure-8.netsplit", "tests/sequences/paper/figure-8.netsplit"),
    ("my.json", "crates/netsplit-scenarios/gallery/raft/minority-leader.json"),
    ("my-scenario.json", "crates/netsplit-scenarios/gallery/raft/one-region.json"),
    ("history.edn", "crates/netsplit-formats/tests/data/cas-register.edn"),
    ("docs/examples/shop.mmd", "docs/examples/shop.mmd"),
    ("paxos.rhai", "tests/search/students/paxos.rhai"),
    ("week-3.md", "docs/examples/lesson.md"),
    ("ada.rhai", "exercises/example.rhai"),
    ("ben.rhai", "exercises/example.rhai"),
];

/// Examples that would run for minutes, or for ever, get less work.
const SHORTENED: [(&str, &str); 6] = [
    ("netsplit review", "netsplit review --seeds 1..3"),
    ("--seeds 0..100", "--seeds 0..2"),
    ("--runs 1000000", "--runs 16"),
    ("# searches for faults", "--runs 10 #"),
    ("netsplit queues", "netsplit queues --requests 100"),
    (" --watch", ""),
];

/// `cargo xtask test` runs the commands of these programs.
const BUILD_TOOLS: [&str; 3] = ["cargo ", "trunk ", "wasm-pack "];

/// The documents for contributors, which are not in the book. Their examples must work too.
const FOR_CONTRIBUTORS: [&str; 4] = ["../CONTRIBUTING.md", "../ARCHITECTURE.md", "design.md", "adding.md"];

/// The code blocks of a page that are in one of these languages.
fn blocks(page: &str, languages: &[&str]) -> Vec<String> {
    let text = fs::read_to_string(Path::new(ROOT).join("docs").join(page)).expect(page);
    let blocks = text.split("```").skip(1).step_by(2).filter_map(|block| block.split_once('\n'));
    blocks.filter(|(language, _)| languages.contains(language)).map(|(_, code)| code.to_owned()).collect()
}

/// The paths of the book's chapters and of the documents for contributors, relative to `docs/`.
fn pages() -> Vec<String> {
    let summary = include_str!("../../../../docs/SUMMARY.md");
    let chapters = summary.lines().filter_map(|line| line.split_once("](")?.1.strip_suffix(')'));
    chapters.chain(FOR_CONTRIBUTORS).map(str::to_owned).collect()
}

/// A new folder with the reader's files.
fn folder_for(page: &str) -> PathBuf {
    let folder = file(&format!("manual-{}", page.replace('/', "-")));
    if folder.exists() {
        fs::remove_dir_all(&folder).expect("target/ can be written to");
    }
    fs::create_dir_all(folder.join("docs/examples")).expect("target/ can be written to");
    for (name, source) in FILES {
        fs::copy(Path::new(ROOT).join(source), folder.join(name)).expect(source);
    }
    let solution = fs::read_to_string(folder.join("ada.rhai")).expect("it was copied");
    let write = |name: &str, text: String| fs::write(folder.join(name), text).expect(name);
    write("answers.csv", format!("name,link\nAda,{}\n", link(&solution)));
    write("participants.csv", "Name,Email address\nAda,ada@example.org\n".to_owned());
    write("exercise.json", exercise(10).to_json());
    // That page has the reader create it.
    if page != "writing-a-protocol.md" {
        write("my-protocol.rhai", solution);
    }
    folder
}

/// The command with less work, and with real links for the abbreviated ones.
fn runnable(command: &str) -> String {
    let exercise = format!("https://example.org/netsplit/{}", exercise(10).fragment());
    let links = [
        ("https://…/#scenario=…", "https://example.org/#scenario=raft/minority-leader"),
        ("https://example.org/netsplit/#s=z1.…&exercise=z1.…", &exercise),
    ];
    let changes = SHORTENED.into_iter().chain(links);
    changes.fold(command.to_owned(), |command, (written, typed)| command.replace(written, typed))
}

/// Whether the exit code is one that the example is meant to give.
fn is_expected(command: &str, code: i32) -> bool {
    match code {
        0 => true,
        // The script that `netsplit new` writes has a bug for the reader to fix.
        1 => command.starts_with("netsplit find") || command.contains("my-protocol.rhai"),
        // The class has handed in scripts, which meet no goal of a lesson. The shop leaves the import's questions open.
        3 => command.contains("--lesson") || command == "netsplit review docs/examples/shop.mmd",
        _ => false,
    }
}

#[test]
fn every_command_in_the_manual_works_and_prints_what_is_shown() {
    let mut count = 0;
    for page in pages() {
        let folder = folder_for(&page);
        let mut output = String::new();
        for line in blocks(&page, &["sh", "console"]).concat().lines() {
            let command = line.trim_prefix("$ ");
            if command.starts_with("netsplit ") {
                let called = shell_in(&folder, &runnable(command));
                assert!(is_expected(command, called.code), "{page}: {command}\n{called:?}");
                output = called.out;
                count += 1;
            } else if !BUILD_TOOLS.iter().any(|tool| command.contains(tool)) {
                assert!(output.contains(line), "{page} shows\n{line}\nbut the output is\n{output}");
            }
        }
    }
    assert!(count > 30, "only {count} commands were found");
}

#[test]
fn the_first_lesson_in_the_manual_passes_its_check() {
    let (_, rest) = include_str!("../../../../lessons/README.md").split_once("````text\n").unwrap();
    let lesson = rest.split_once("````").unwrap().0;
    let called = netsplit(&["check-lesson", &file_with("from-the-manual.md", lesson)]);
    assert_eq!(called.code, 0, "{called:?}");
}

#[test]
fn every_file_in_docs_is_a_chapter() {
    for folder in ["", "protocols/", "systems/"] {
        for entry in fs::read_dir(Path::new(ROOT).join("docs").join(folder)).expect("it can be listed") {
            let page = format!("{folder}{}", entry.expect("it can be read").file_name().display());
            let is_listed = page == "SUMMARY.md" || pages().contains(&page);
            assert!(is_listed || !page.ends_with(".md"), "add {page} to docs/SUMMARY.md");
        }
    }
}

#[test]
fn every_script_in_the_manual_runs() {
    let scripts = Vec::from_iter(pages().iter().flat_map(|page| blocks(page, &["rhai"])));
    assert!(!scripts.is_empty());
    for script in scripts {
        let called = netsplit(&["run", &file_with("from-the-manual.rhai", &script)]);
        assert_eq!(called.code, 0, "{script}\n{called:?}");
        // Properties alone are warned of fields that no server has.
        assert!(called.err.is_empty() || !script.contains("fn start"), "{script}\n{called:?}");
    }
}

#[test]
fn every_recipe_for_operators_does_what_it_says() {
    for recipe in ["operating-raft.md", "cassandra.md"].map(|page| blocks(page, &["json"])).concat() {
        let called = netsplit(&["run", &file_with("recipe.json", &recipe)]);
        assert!(recipe.contains("\"expect\""), "{recipe}");
        assert_eq!((called.code, called.err.as_str()), (0, ""), "{recipe}\n{}", called.out);
        assert!(
            !called.out.to_lowercase().contains("order"),
            "an order was not carried out:\n{}",
            called.out
        );
    }
}
