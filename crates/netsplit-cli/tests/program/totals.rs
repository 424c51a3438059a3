//! `netsplit check-solution --totals`: one class gets the same marks, however it was exported.

use netsplit_sim::time::SimTime;
use proptest::prelude::{ProptestConfig, prop, proptest};

use crate::shell::{Called, file, netsplit, netsplit_reading};
use crate::solving::link;

/// A delimiter, a header and a row. WHO is the student's number, and GIVEN a link of the teacher's that meets a goal.
const EXPORTS: [(u8, &str, &str); 8] = [
    // Moodle, with the question and the model answer
    (
        b',',
        "Last name|First name|Email address|Status|Grade/2.00|Question 1|Response 1|Right answer 1",
        "Größe|Zoë|sWHO@example.org|Finished|-|GIVEN|ANSWER|GIVEN",
    ),
    (
        b',',
        "Nachname|Vorname|E-Mail-Adresse|Frage 1|Antwort 1|Richtige Antwort 1",
        "Größe|Zoë|sWHO@example.org|Wie hier: GIVEN|ANSWER|GIVEN",
    ),
    // Moodle, in a language whose words are not known
    (b',', "Nazwisko|Adres|Pytanie 1|Odpowiedz 1", "Größe|sWHO@example.org|Tak jak na lekcji: GIVEN|ANSWER"),
    // Canvas
    (
        b',',
        "name|id|sis_id|section|submitted|attempt|77: Paste a link like GIVEN|2.0|score",
        "Zoë Größe|10WHO|sWHO|A|2026-03-04 10:00:00 UTC|1|ANSWER|0.0|0.0",
    ),
    // Google Forms
    (
        b',',
        "Timestamp|Username|Your link? An example: GIVEN",
        "2026/03/04 10:00:00 AM GMT+1|sWHO@example.org|ANSWER",
    ),
    (
        b',',
        "Timestamp|Username|Question 1|Question 1 [Score]|Question 1 [Feedback]",
        "2026/03/04 10:00:00 AM GMT+1|sWHO@example.org|ANSWER|-- / 2|GIVEN",
    ),
    // A German spreadsheet
    (b';', "Name|Matr.-Nr.|Abgabe", "Größe, Zoë|sWHO|ANSWER"),
    (b';', "Wer|Kürzel|Abgabe", "Zoë|sWHO|ANSWER"),
];

fn totals(table: &str, more: &[&str]) -> Called {
    netsplit_reading(&[&["check-solution", "--totals", "--file", "-"], more].concat(), table)
}

fn column(called: &Called, column: usize) -> Vec<String> {
    let rows = csv::Reader::from_reader(called.out.as_bytes()).into_records();
    rows.map(|row| row.expect("it is a table")[column].to_owned()).collect()
}

fn good() -> String {
    link("two-leaders", |_| {})
}

/// What students write, with the points that it earns.
fn answers() -> [(String, &'static str); 6] {
    [
        (good(), "1"),
        (format!("Both; \"easy\":\n{}, {}", good(), link("overwritten", |_| {})), "2"),
        (link("two-leaders", |record| record.script.clear()), "0"),
        (good()[..90].to_owned(), "0"),
        ("I could not do it".to_owned(), "0"),
        ("-".to_owned(), "0"),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(netsplit_seeds::scaled(60) as u32))]

    #[test]
    fn every_export_of_a_class_gives_its_students_what_they_earned(class in prop::collection::vec(0..6_usize, 2..5)) {
        let (answers, given, path) = (answers(), link("overwritten", |_| {}), file("export.csv"));
        for (delimiter, header, row) in EXPORTS {
            let mut writer = csv::WriterBuilder::new().delimiter(delimiter).from_writer(Vec::new());
            let rows = class.iter().enumerate().map(|(who, it)| row.replace("WHO", &who.to_string()).replace("ANSWER", &answers[*it].0));
            for line in [header.to_owned()].into_iter().chain(rows) {
                writer.write_record(line.replace("GIVEN", &given).split('|')).expect("memory takes it");
            }
            std::fs::write(&path, writer.into_inner().expect("it is written")).expect("target/ can be written to");
            let called = netsplit(&["check-solution", "--totals", "--lesson", "first-cut", "--file", &path.to_string_lossy()]);
            assert_eq!(column(&called, 3), Vec::from_iter(class.iter().map(|it| answers[*it].1)), "{header}: {called:?}");
            assert!(column(&called, 1).iter().enumerate().all(|(who, id)| id.starts_with(&format!("s{who}"))), "{called:?}");
        }
    }
}

#[test]
fn the_reading_of_a_table_is_reported_and_can_be_corrected() {
    let table = format!("Name,Question 1,Response 1\nAda,{},I could not do it\n", good());
    let called = totals(&table, &["--lesson", "first-cut"]);
    for note in ["the header is row 1", "read from “Response 1”", "ignored in “Question 1”"] {
        assert!(called.err.contains(note), "{called:?}");
    }
    assert_eq!(
        (called.code, column(&called, 7)),
        (3, vec!["there is no link to a run in “I could not do it”".to_owned()])
    );
    assert_eq!(column(&totals(&table, &["--answer-column", "2"]), 3), ["1"]);
    assert_eq!(column(&totals(&table, &["--header-row", "0"]), 0), ["Name", "Ada"]);
}

#[test]
fn a_first_student_is_not_taken_for_a_header() {
    let good = good();
    for first in ["Ismail,4711,my link broke", "Cem,4711,Sorry", &format!("Ismail,4711,my solution {good}")] {
        assert_eq!(
            column(&totals(&format!("{first}\nAda,4712,{good}\n"), &[]), 1),
            ["4711", "4712"],
            "{first}"
        );
    }
}

#[test]
fn a_goal_that_was_not_handed_in_is_named_in_both_forms() {
    let (table, note) =
        (format!("Name,Answer\nAda,{}\n", good()), "goals that were not handed in: overwritten");
    assert_eq!(column(&totals(&table, &[]), 7), [note]);
    assert!(netsplit_reading(&["check-solution", "--csv", "--file", "-"], &table).err.contains(note));
}

#[test]
fn an_endless_run_and_an_open_quote_cost_only_their_rows() {
    let endless = link("two-leaders", |record| {
        record.set_servers(50);
        record.scenario.until = SimTime::from_millis(7_200_000);
    });
    let called = totals(&format!("Name,Link\nEve,{endless}\nCem,\"oops\nAda,{}\n", good()), &[]);
    assert_eq!(column(&called, 3), ["0", "0", "1"]);
    assert!(called.out.contains("it takes too long to replay"), "{called:?}");
}

#[test]
fn canvas_gets_its_own_ids_and_no_running_number() {
    let canvas =
        |table: String| netsplit_reading(&["check-solution", "--totals=canvas", "--file", "-"], &table).out;
    assert_eq!(
        canvas(format!("name,id,sis_id,7: Link\nAda,101,s1,{}\n", good())),
        "Student,ID,SIS User ID,SIS Login ID,Section,The first cut\nPoints Possible,,,,,2\nAda,101,s1,,,1\n"
    );
    assert!(canvas(format!("Name,ID,SISID,Link\nAda,101,007,{}\n", good())).contains("\nAda,101,007,"));
    assert!(canvas(format!("Nr,Name,Link\n1,Ada,{}\n", good())).contains("\nAda,,"));
}

#[test]
fn a_link_in_every_row_counts_with_a_warning_unless_students_answer_its_goal_elsewhere() {
    let (good, other) = (good(), link("overwritten", |_| {}));
    let with = |same| {
        totals(&format!("Prüfling;Matr.-Nr.;Abgabe;Vorlage\nAda;1;{good};{same}\nBob;2;nein;{same}\n"), &[])
    };
    assert_eq!([0, 3].map(|it| column(&with(&good), it)), [["Ada", "Bob"], ["1", "0"]]);
    let called = with(&other);
    assert!(
        column(&called, 3) == ["2", "1"] && called.err.contains("the same link in “Vorlage”"),
        "{called:?}"
    );
}

#[test]
fn a_pasted_sheet_that_has_lost_its_links_says_so() {
    let table = "Name,Response 1\nAda,# The first cut - Yes `predict 2.2 = 2` - [x] Two leaders\n";
    let called = totals(table, &["--lesson", "first-cut"]);
    assert!(column(&called, 5) == ["1"] && called.out.contains("whose link is missing"), "{called:?}");
}
