//! Files and links open the same run, however Windows, email clients or users saved them.

use std::fs;

use crate::shell::{Called, file, netsplit};

fn run(words: &[&str]) -> Called {
    netsplit(&[&["run", "--digest"], words].concat())
}

/// Runs the program on a file with these bytes.
fn digest(name: &str, bytes: &[u8]) -> Called {
    let path = file(name);
    fs::write(&path, bytes).expect("target/ can be written to");
    run(&[path.to_str().expect("its path is plain")])
}

/// The same text as saved by different programs.
fn saved(text: &str) -> Vec<Vec<u8>> {
    let marked = ["\u{feff}", text].concat();
    vec![
        text.as_bytes().to_vec(),
        marked.as_bytes().to_vec(),
        text.replace('\n', "\r\n").into_bytes(),
        text.replace('\n', "\r").into_bytes(),
        marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        [text, "\n\n\0\0"].concat().into_bytes(),
    ]
}

#[test]
fn a_scenario_is_the_same_however_it_was_saved() {
    let text =
        "{\n  \"schema\": 1,\n  \"title\": \"A test\",\n  \"seed\": \"5\",\n  \"until\": 3000000000\n}\n";
    let expected = digest("scenario.json", text.as_bytes());
    assert_eq!(expected.code, 0, "{expected:?}");
    for bytes in saved(text).into_iter().chain([text.replace("  ", "\u{a0} ").into_bytes()]) {
        let found = digest("saved.json", &bytes);
        assert_eq!((found.code, &found.out), (0, &expected.out), "{bytes:x?}: {}", found.err);
    }
    let windows = text.replace("A test", "Größe").chars().map(|letter| letter as u8).collect::<Vec<_>>();
    let refused = digest("windows.json", &windows);
    assert!(refused.code == 2 && refused.err.contains("“CSV UTF-8”"), "{refused:?}");
}

#[test]
fn a_trace_is_the_same_however_it_was_saved() {
    let path = file("saved.jsonl");
    let path = path.to_str().expect("its path is plain");
    assert_eq!(netsplit(&["run", "raft/first-election", "--trace", path]).code, 0);
    let text = fs::read_to_string(path).expect("it was written");
    for bytes in saved(&text) {
        fs::write(path, bytes).expect("target/ can be written to");
        let called = netsplit(&["replay", path]);
        assert_eq!(called.code, 0, "{called:?}");
        assert!(called.out.contains("the same run"), "{}", called.out);
    }
}

#[test]
fn a_link_opens_the_run_that_was_meant() {
    let link = "https://example.org/netsplit/#scenario=raft/minority-leader@1&seed=7&t=2600000";
    let expected = run(&[link]);
    assert_eq!((expected.code, &*expected.err), (0, ""), "{expected:?}");
    let html = link.replace('&', "&amp;");
    for passed_on in [
        html.clone(),
        format!("<{link}>"),
        format!("({link})."),
        format!("<iframe src=\"{html}\" title=\"Raft\"></iframe>"),
        format!("> See {}\n> {}", &link[..60], &link[60..]),
    ] {
        let found = run(&[&passed_on]);
        assert_eq!((&found.out, &*found.err), (&expected.out, ""), "{passed_on}");
        assert_eq!(digest("link.txt", passed_on.as_bytes()).out, expected.out, "{passed_on}");
    }
}

#[test]
fn a_picture_opens_its_run_however_it_was_saved() {
    let link = "https://example.org/netsplit/#scenario=raft/minority-leader@1&seed=7&step=120";
    let (expected, picture) = (run(&[link]), netsplit(&["picture", link]).out);
    for bytes in saved(&picture) {
        assert_eq!(digest("picture.svg", &bytes).out, expected.out);
    }
}

#[test]
fn an_item_that_means_nothing_gets_a_word_beside_the_answer() {
    let (plain, misspelt) =
        (run(&["#scenario=raft/first-election"]), run(&["#scenario=raft/first-election&sead=7"]));
    assert_eq!((misspelt.code, &misspelt.out), (plain.code, &plain.out));
    assert!(misspelt.err.contains("“sead”") && misspelt.err.contains("is seed"), "{}", misspelt.err);
}

#[test]
fn a_link_from_before_a_correction_opens_at_its_time_if_its_step_is_gone() {
    let called = netsplit(&["run", "#scenario=register/ca-blocks@1&t=2000000&step=9999"]);
    assert!(called.code < 2 && called.out.contains("\nat 2.000 s of "), "{called:?}");
    assert!(called.out.contains("May differ from what its author saw"), "{}", called.out);
    assert_eq!(netsplit(&["run", "#scenario=register/ca-blocks&t=2000000&step=9999"]).code, 2);
    assert_eq!(netsplit(&["picture", "#scenario=register/ca-blocks@1", "--step", "9999"]).code, 2);
}
