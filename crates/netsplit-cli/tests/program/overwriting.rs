//! No command replaces its input, or a file that it was not told to write and did not write itself.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use crate::shell::{empty_folder, shell_in};

const FIGURE: &str = "```netsplit\nmessages A B\nA does a\nB does b\nis a before b?\n```\n";

/// A folder with one input of each kind.
fn inputs(name: &str) -> PathBuf {
    let folder = empty_folder(&format!("overwriting-{name}"));
    for (name, text) in [
        ("s.json", r#"{"protocol":"raft","nodes":3,"until":"1s"}"#),
        ("a.netsplit", "raft 3\nS1 is elected\n"),
        (
            "h.edn",
            "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n",
        ),
        ("m.mmd", "flowchart LR\nusers --> api\n"),
        ("one.md", FIGURE),
        ("two.md", &FIGURE.repeat(2)),
    ] {
        fs::write(folder.join(name), text).unwrap();
    }
    folder
}

fn succeeds(folder: &Path, line: &str) {
    let called = shell_in(folder, line);
    assert_eq!(called.code, 0, "{line}: {called:?}");
}

fn contents(folder: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    paths.filter(|path| path.is_file()).map(|path| (path.clone(), fs::read(path).unwrap())).collect()
}

/// The command fails with these words, and changes no file.
fn is_refused(folder: &Path, command: &str, words: &str) {
    let before = contents(folder);
    let called = shell_in(folder, &format!("netsplit {command}"));
    assert!(called.code == 2 && called.err.contains(words), "{command}: {called:?}");
    assert!(contents(folder) == before, "{command} changed a file");
}

#[test]
fn no_option_of_any_command_replaces_the_input() {
    let folder = inputs("commands");
    succeeds(
        &folder,
        "cp s.json s.jsonl && netsplit new p && netsplit sweep s.json --seeds 0..1 --out part.csv",
    );
    for command in [
        "picture a.netsplit --out a.netsplit",
        "picture one.md --out one.md",
        "export s.json --format edn --out s.json",
        "run s.json --out s.json",
        "run s.json --trace s.json",
        "run s.json --shiviz s.json",
        "run s.json --mermaid s.json",
        "run p.netsplit --out p.rhai",
        "check h.edn --out h.edn",
        "ask s.json --crash n1 --until 20s --out s.json",
        "review m.mmd --out m.mmd",
        "find s.json --flaw vote-not-persisted --out s.json",
        "sweep s.jsonl --seeds 0..1 --out s.jsonl",
        "sweep s.jsonl --vary nodes=3,5 --out s.jsonl",
        "sweep merge part.csv --out part.csv",
    ] {
        is_refused(&folder, command, "is the input");
    }
}

#[test]
fn an_input_is_known_under_any_name() {
    let folder = inputs("names");
    succeeds(&folder, "ln -s s.json soft && ln s.json hard && ln -s . here");
    for command in [
        "run s.json --out ./s.json",
        "run s.json --out \"$PWD/s.json\"",
        "run s.json --out here/s.json",
        "run s.json --out soft",
        "run soft --out s.json",
        "run s.json --out hard",
        "run - --out s.json < s.json",
        "picture - --out one.md < one.md",
        "picture one.md --out new/../one.md",
    ] {
        is_refused(&folder, command, "is the input");
    }
}

#[test]
fn a_named_file_is_replaced_but_not_by_two_outputs() {
    let folder = inputs("outputs");
    succeeds(&folder, "netsplit run s.json --trace /dev/null --shiviz /dev/null --digest --out h.edn");
    assert_eq!(fs::read(folder.join("h.edn")).unwrap().len(), 17);
    let called = shell_in(&folder, "netsplit run s.json --trace t --out ./t");
    assert!(called.code == 2 && called.err.contains("is another output"), "{called:?}");
    succeeds(&folder, "netsplit replay t");
}

#[test]
fn a_picture_replaces_no_file_of_the_user() {
    for preparation in [
        "echo '<svg/>' > out-2.svg",
        "ln -s a.netsplit out-2.svg",
        "ln -s missing out-2.svg",
        "netsplit picture a.netsplit --out out-2.svg",
        "netsplit picture one.md --out out.md && cp out-1.svg out-2.svg",
        "netsplit picture two.md --out out.md && echo '<svg/>' > out-2.svg",
        "netsplit picture two.md --out out.md && sed s/Arial/Times/ out-2.svg > new && mv new out-2.svg",
    ] {
        let folder = inputs("foreign");
        succeeds(&folder, preparation);
        is_refused(&folder, "picture two.md --out out.md", "out-2.svg is in the way");
    }
}

#[test]
fn the_pictures_of_removed_figures_go_and_other_files_stay() {
    let without_stamps = "for it in out-1.svg out-2.svg; do sed '$d' $it > new && mv new $it; done";
    for change in ["true", "rm out.md", without_stamps] {
        let folder = inputs("outdated");
        succeeds(&folder, &format!("netsplit picture two.md --out out.md && {change}"));
        succeeds(&folder, "echo '<svg/>' > out-3.svg && cp out-2.svg out-02.svg");
        succeeds(&folder, "netsplit picture one.md --question --out out.md");
        let left =
            ["out-1.svg", "out-2.svg", "out-3.svg", "out-02.svg"].map(|name| folder.join(name).exists());
        assert_eq!(left, [true, false, true, true], "{change}");
    }
}

#[test]
fn an_edited_solution_does_not_stay_beside_a_question() {
    let folder = inputs("edited");
    succeeds(&folder, "netsplit picture two.md --out out.md && echo >> out-2.svg");
    is_refused(&folder, "picture one.md --question --out out.md", "out-2.svg may show answers");
}

#[test]
fn swapped_arguments_replace_no_source() {
    let folder = inputs("swapped");
    succeeds(&folder, "netsplit picture one.md --out out.md && netsplit picture a.netsplit --out a.svg");
    is_refused(&folder, "picture out.md --out one.md", "one.md has figures");
    is_refused(&folder, "picture two.md --out one.md", "one.md has figures");
    is_refused(&folder, "picture a.svg --out a.netsplit", "a.netsplit is no SVG");
    fs::write(folder.join("lesson.md"), "+++\ntitle = \"Mine\"\n+++\n").unwrap();
    is_refused(&folder, "picture one.md --out lesson.md", "like a lesson");
    // A build may copy the whole folder first.
    succeeds(&folder, "cp one.md copy.md && netsplit picture one.md --out copy.md");
}

#[test]
fn one_picture_replaces_only_a_picture() {
    let folder = inputs("single");
    is_refused(&folder, "picture a.netsplit --out one.md", "one.md names a Markdown document");
    is_refused(&folder, "picture raft/lab --out new.qmd", "new.qmd names a Markdown document");
    is_refused(&folder, "picture a.netsplit --out s.json", "s.json is no SVG");
    succeeds(&folder, "touch a && netsplit picture a.netsplit --out a && netsplit picture s.json --out a");
}

#[test]
fn documents_that_differ_only_in_their_endings_both_keep_their_pictures() {
    let folder = inputs("endings");
    let commands = ["netsplit picture two.md --out out.md", "netsplit picture one.md --out out.qmd"];
    succeeds(&folder, &commands.join(" && "));
    let first = contents(&folder);
    for (document, picture) in
        [("out.md", "out-1.svg"), ("out.md", "out-2.svg"), ("out.qmd", "out.qmd-1.svg")]
    {
        let text = fs::read_to_string(folder.join(document)).unwrap();
        assert!(text.contains(&format!("./{picture}")) && folder.join(picture).exists(), "{picture}: {text}");
    }
    succeeds(&folder, &commands.join(" && "));
    assert!(contents(&folder) == first);
}
