//! The manual's lists of lines and the systems in `embed.js` are generated. `cargo xtask accept` rewrites them.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::sync::LazyLock;

use expect_test::expect_file;
use netsplit_scenarios::open::open;
use netsplit_scenarios::sequence::Draft;
use netsplit_scenarios::sequence::examples::SYSTEMS;
use netsplit_scenarios::sequence::help::{Topic, topics};

const MARKS: [&str; 2] = [
    "<!-- Generated from the table of forms by: cargo xtask accept -->\n",
    "\n<!-- End of the generated part. -->",
];

/// Checks what a file has between two texts.
fn check_part(path: &str, [start, end]: [&str; 2], part: &str) {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path);
    let text = fs::read_to_string(&file).expect(path);
    let (before, rest) = text.split_once(start).expect(start);
    let (_, after) = rest.split_once(end).expect(end);
    expect_file![file].assert_eq(&[before, start, part, end, after].concat());
}

/// A line that this many systems have is listed once, in the chapter on sequences.
const SHARED_BY: usize = 3;

/// A heading and its lines.
type Group = (&'static str, Vec<Topic>);

/// Each system that a protocol plays, with its lines that say what happens and its expectations.
static LINES: LazyLock<Vec<(&str, [Group; 2])>> = LazyLock::new(|| {
    let lines = |system: &'static str| {
        // The page's examples fit the text so far, and these two systems need some.
        let start = match system {
            "lease-lock" => "4\nS3 acquires\nS3 writes A\nS1's lease timer fires",
            "ap" => "3\nS1 writes A, reaching nobody",
            _ => "3",
        };
        let [happens, _, expected, _] = groups(&format!("{system} {start}"));
        (system, [happens, expected])
    };
    SYSTEMS.into_iter().map(|(_, system, _)| lines(system)).collect()
});

/// The groups of lines that the page lists after a text.
fn groups(text: &str) -> [Group; 4] {
    let draft = Draft::new(text).unwrap();
    let mut run = open(&draft.played().record).unwrap();
    run.seek(run.until()).unwrap();
    topics(&draft, &*run)
}

/// Examples differ between systems, so a line is recognised by its help.
fn systems_with(topic: &Topic) -> Vec<&'static str> {
    let has_it = |groups: &[Group; 2]| groups.iter().flat_map(|(_, own)| own).any(|it| it.help == topic.help);
    LINES.iter().filter(|(_, groups)| has_it(groups)).map(|(system, _)| *system).collect()
}

fn is_shared(topic: &Topic) -> bool {
    systems_with(topic).len() >= SHARED_BY
}

/// A row of a table, without its line end.
fn row(topic: &Topic) -> String {
    let [example, help] = [topic.example.as_str(), topic.help].map(|text| text.replace('|', "\\|"));
    format!("| `{example}` | {help} |")
}

/// A table of these lines; empty if there are none.
fn table<'a>(topics: impl Iterator<Item = &'a Topic>) -> String {
    let rows = String::from_iter(topics.map(|topic| row(topic) + "\n"));
    if rows.is_empty() { rows } else { format!("\n| line | meaning |\n|---|---|\n{rows}") }
}

/// The shared lines in each system's group with this index, as a heading and a table.
fn shared_table(index: usize) -> String {
    let heading = LINES[0].1[index].0;
    let mut text = format!("\n### {heading}\n\n| line | meaning | systems |\n|---|---|---|\n");
    let mut listed = BTreeSet::new();
    for topic in LINES.iter().flat_map(|(_, groups)| &groups[index].1) {
        if is_shared(topic) && listed.insert(topic.help) {
            let systems = systems_with(topic);
            let names = if systems.len() == LINES.len() { "all".to_owned() } else { systems.join(", ") };
            text += &format!("{} {names} |\n", row(topic));
        }
    }
    text
}

#[test]
fn the_chapter_of_each_system_lists_its_own_lines() {
    for (system, groups) in LINES.iter() {
        let own = groups.iter().flat_map(|(_, topics)| topics).filter(|topic| !is_shared(topic));
        check_part(&format!("docs/systems/{system}.md"), MARKS, &table(own));
    }
    // The page offers a line only if it fits the text, so this one has events to ask about, and a message in flight.
    let messages = "messages A B C\nA does a\nB does b\nA sends m1 to B";
    for (system, text) in [("messages", messages), ("history", "history\nC1: |--Wx1--|")] {
        let [(_, happens), (_, expected), ..] = groups(text);
        check_part(&format!("docs/systems/{system}.md"), MARKS, &table(happens.iter().chain(&expected)));
    }
}

#[test]
fn the_chapter_on_sequences_lists_the_lines_that_systems_share() {
    let [.., (heading, pictures)] = groups("raft 3");
    let pictures = format!("\n### {heading}\n{}", table(pictures.iter()));
    check_part("docs/sequences.md", MARKS, &[shared_table(0), shared_table(1), pictures].concat());
}

#[test]
fn the_script_for_other_pages_knows_every_system() {
    let names = SYSTEMS.map(|(_, system, _)| format!("'{system}'"));
    check_part("www/embed.js", ["const SYSTEMS = [", "];"], &names.join(", "));
}
