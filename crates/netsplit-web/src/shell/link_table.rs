//! The table from which `www/boot/link.js` knows the splits that a link needs, before the module has loaded.
//! `cargo xtask accept` regenerates it.

use std::collections::{BTreeMap, BTreeSet};

use expect_test::expect_file;
use netsplit_parts::AnyPart;
use netsplit_scenarios::gallery::{self, labs};
use netsplit_scenarios::input::needs;
use netsplit_scenarios::lesson;
use netsplit_scenarios::sequence::examples;
use serde_json::json;

use crate::parts::{CHECKERS, DIAGRAM, LAB, LESSONS, SEQUENCES, TRANSCRIPT};

#[test]
fn the_table_has_the_splits_of_every_protocol_and_lesson() {
    let protocols = BTreeMap::from_iter(needs::protocol_parts().map(|(name, part)| (name, part.split())));
    let of_lesson = |name| BTreeSet::from_iter(needs::lesson_parts(name).map(AnyPart::split));
    let lessons = BTreeMap::from_iter(lesson::all().iter().map(|item| (item.name, of_lesson(item.name))));
    let (apart, others): (Vec<_>, Vec<_>) = gallery::gallery().iter().partition(|item| item.loads_apart);
    let folder = |path: &'static str| path.split('/').next();
    let folders = BTreeSet::from_iter(apart.iter().map(|item| folder(item.path)));
    let except =
        Vec::from_iter(others.iter().map(|item| item.path).filter(|path| folders.contains(&folder(path))));
    let table = json!({
        "apart": { "split": gallery::SCENARIOS.split(), "protocols": folders, "except": except },
        "bare": labs::OPENING,
        "defaultProtocol": needs::DEFAULT_PROTOCOL,
        "protocols": protocols,
        "lessons": lessons,
        "ofLab": BTreeSet::from([LAB.split(), CHECKERS.split()]),
        "ofLesson": LESSONS.split(),
        "ofSequence": SEQUENCES.split(),
        "sequences": BTreeMap::from_iter(examples::protocols()),
        "ofScript": examples::OWN_SCRIPT,
        "ofDiagram": DIAGRAM.split(),
        "withDiagram": Vec::from_iter(examples::with_diagram()),

        "ofTranscript": TRANSCRIPT.split(),
        "transcripts": Vec::from_iter(examples::transcripts()),
        "ofTranslation": needs::translations().split(),
    });
    let element = format!("<div id=\"link-table\" hidden>{table}</div>\n");
    expect_file!["../../../../www/boot/link_table.html"].assert_eq(&element);
}
