//! `netsplit check-solution --file`: the submissions of a class, as exported by forms, learning platforms and
//! spreadsheets.

use std::fs;

use crate::shell::{file, file_with, netsplit};
use crate::solving::link;

/// Each student with the `met` and `problem` columns, in output order.
fn marks(name: &str, bytes: &[u8], options: &[&str]) -> Vec<[String; 3]> {
    let path = file(name);
    fs::write(&path, bytes).expect("target/ can be written to");
    let path = path.to_str().expect("its path is plain");
    let called = netsplit(&[&["check-solution", "--csv", "--file", path], options].concat());
    let mut table = csv::Reader::from_reader(called.out.as_bytes());
    let marks: Vec<[String; 3]> = table
        .records()
        .map(|row| {
            let row = row.expect("it is a table");
            [0, 3, 7].map(|column| row[column].to_owned())
        })
        .collect();
    let all_met = marks.iter().all(|[_, met, _]| met == "yes");
    assert_eq!(called.code, if all_met { 0 } else { 3 }, "{called:?}");
    marks
}

/// An expected problem is matched as a substring. An empty one means that there was a single attempt.
fn expect(marks: &[[String; 3]], expected: &[[&str; 3]]) {
    let is_said = |problem: &str, part: &str| match part {
        "" => !problem.contains("attempts"),
        part => problem.contains(part),
    };
    let same = marks.len() == expected.len()
        && marks.iter().zip(expected).all(|([name, met, problem], [whose, is, part])| {
            name == whose && met == is && is_said(problem, part)
        });
    assert!(same, "{marks:#?}\nand not\n{expected:#?}");
}

fn good() -> String {
    link("two-leaders", |_| {})
}

fn bad() -> String {
    link("two-leaders", |record| record.script.clear())
}

fn html(text: &str) -> String {
    text.replace('&', "&amp;")
}

fn in_utf16(text: &str) -> Vec<u8> {
    ["\u{feff}", text].concat().encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[test]
fn a_form_with_commas() {
    let (good, bad) = (good(), bad());
    let table = format!(
        "Timestamp,Email Address,Your name,Link to your solution,\"Anything else, perhaps?\"\r\n\
         2026/03/05 10:48:13 AM GMT+1,ada@example.org,Ada Lovelace,\"Here it is:\n{good}.\",\"It took \"\"long\"\", sorry\"\r\n\
         2026/03/05 10:49:13 AM GMT+1,bob@example.org,\"Two, Student\",{bad},\r\n\
         2026/03/05 10:50:13 AM GMT+1,carl@example.org,Carl,I could not do it,\r\n\
         2026/03/05 10:51:13 AM GMT+1,bob@example.org,Bob,{good},a second try\r\n"
    );
    let expected = [
        ["Ada Lovelace", "yes", ""],
        ["Two, Student", "yes", "the best of 2 attempts"],
        ["Carl", "no", "there is no link to a run in “I could not do it”"],
    ];
    expect(&marks("form.csv", table.as_bytes(), &["--student-column", "email address"]), &expected);
    assert_eq!(marks("form.csv", table.as_bytes(), &[]).len(), 4, "two names with one address stay apart");
}

#[test]
fn a_form_with_semicolons_a_mark_and_nobody_signed_in() {
    let good = good();
    let table = format!(
        "\u{feff}ID;Startzeit;Fertigstellungszeit;E-Mail;Name;Wie heißt du?;Link zu deiner Lösung\r\n\
         1;05.03.26 10:48:13;05.03.26 10:50:13;anonymous;;Zoë Größe;{good}\r\n\
         2;05.03.26 10:48:13;05.03.26 10:50:13;anonymous;;Bob;\r\n"
    );
    let expected = [["Zoë Größe", "yes", ""], ["Bob", "no", "nothing was submitted"]];
    expect(&marks("ms.csv", table.as_bytes(), &[]), &expected);
}

#[test]
fn a_learning_platform_with_answers_in_html() {
    let (good, bad) = (good(), bad());
    let cell = |link: &str| {
        let link = html(link);
        format!("\"<p dir=\"\"ltr\"\">See <a href=\"\"{link}\"\">{link}</a></p>\"")
    };
    let table = format!(
        "\"Last name\",\"First name\",\"ID number\",\"Email address\",State,\"Response 1\",\"Response 2\"\n\
         Lovelace,Ada,4711,ada@example.org,Finished,{},{}\n\
         Lovelace,Ada,4712,ada2@example.org,Finished,{},-\n\
         Turing,Alan,4713,alan@example.org,\"Never submitted\",\"<p>no <b>idea</b></p>\",-\n\
         \"Overall average\",,,,,,\n",
        cell(&bad),
        cell(&good),
        cell(&bad),
    );
    let expected = [
        ["Ada Lovelace (ada@example.org)", "yes", "the best of 2 attempts"],
        ["Ada Lovelace (ada2@example.org)", "no", ""],
        ["Alan Turing", "no", "in “no idea"],
    ];
    expect(&marks("moodle.csv", table.as_bytes(), &[]), &expected);
}

#[test]
fn a_spreadsheet_with_tabs_in_utf16_and_the_link_first() {
    let (good, bad) = (good(), bad());
    let table =
        format!("Answers of week 3\n\nLink\tName\tVorname\n{good}\tGröße\tZoë\n{bad}\tRoss\tBob\n\t\t\n");
    let expected = [["Zoë Größe", "yes", ""], ["Bob Ross", "no", ""]];
    expect(&marks("excel.txt", &in_utf16(&table), &[]), &expected);
}

#[test]
fn tables_without_a_header() {
    let (good, bad) = (good(), bad());
    let expected = [["Ada Lovelace", "yes", ""], ["Bob Ross", "no", ""], ["Carl Gauss", "no", "in “sorry”"]];
    for table in [
        format!("Ada Lovelace,{good}\nBob Ross,{bad}\nCarl Gauss,sorry\n"),
        format!("{good};Ada Lovelace\n{bad};Bob Ross\nsorry;Carl Gauss\n"),
        format!("1,Ada,Lovelace,\"{good}\"\n2,Bob,Ross,\"{bad}\"\n3,Carl,Gauss,\"sorry\"\n"),
        format!("sep=;\n\"Ada Lovelace\";\"{good}\"\n\"Bob Ross\";\"{bad}\"\n\"Carl Gauss\";\"sorry\"\n"),
        format!(
            "2026-03-05 10:48\tAda Lovelace\tdone\t{good}\n2026-03-05 10:49\tBob Ross\tdone\t{bad}\n2026-03-05 10:50\tCarl Gauss\tdone\tsorry\n"
        ),
    ] {
        expect(&marks("bare.csv", table.as_bytes(), &[]), &expected);
    }
}

#[test]
fn lists_as_people_type_them() {
    let (good, bad) = (good(), bad());
    let (nothing, no_link) = ("nothing was submitted", "there is no link to a run in");
    for (list, problem) in [
        (format!("Ada Lovelace {good}\nbob {bad}\ncarl\n"), nothing),
        (format!("{good} Ada Lovelace\r\n{bad} bob\r\n\r\ncarl\r\n"), nothing),
        (format!("- Ada Lovelace: <{good}>\n- bob: <{bad}>\n- carl: nothing yet\n"), no_link),
        (format!("1. Ada Lovelace, {good}.\r2. bob, {bad}.\r3. carl\r"), nothing),
        (format!("| Ada Lovelace | [link]({good}) |\n| bob | [link]({bad}) |\n| carl | |\n"), nothing),
        (format!("Ada Lovelace\n{good}\nbob\n{bad}\n{bad}\ncarl\n"), nothing),
        (format!("Ada Lovelace {good}\nbob {bad}\ncarl https://example.org/netsplit/\n"), no_link),
    ] {
        let expected = [["Ada Lovelace", "yes", ""], ["bob", "no", ""], ["carl", "no", problem]];
        expect(&marks("list.txt", list.as_bytes(), &[]), &expected);
    }
}

#[test]
fn lines_above_the_header_are_skipped() {
    let (good, bad) = (good(), bad());
    for above in [
        "# Week 5\n# Exported on Monday\n",
        "# Week 5\n## Group B\n\n",
        "#Week 5\n",
        "Student names\nWeek 5\nWinter term\nRoom 12\nPage 1\n",
        "Course,Databases\nTeacher name,Grace Hopper\nSaved on March 5, 2026\nRoom 12, second floor\n",
        "Task: https://example.org/netsplit/#lesson=first-cut\n",
        "```csv\n",
    ] {
        for between in [",", ";", "\t"] {
            let table = format!("{above}Name{between}Link\nAda{between}{good}\nBob{between}{bad}\n");
            expect(&marks("titled.csv", table.as_bytes(), &[]), &[["Ada", "yes", ""], ["Bob", "no", ""]]);
        }
    }
}

#[test]
fn comments_and_totals_are_not_students() {
    let good = good();
    for text in [
        format!("Name,Link\nAda,{good}\nSum Ting,\nTotal,2\n"),
        format!("Time,Name,Link\n10:48,Ada,{good}\n10:49,Sum Ting,\nGesamt:,2,1\n# End\n"),
        format!("Ada;{good}\nSum Ting;\nTotal (2 students);\n"),
        format!("# Week 5\nAda {good}\n# Late\nSum Ting\nTotal: 2\n"),
        format!("```\nAda {good}\nSum Ting\n```\n"),
    ] {
        let expected = [["Ada", "yes", ""], ["Sum Ting", "no", "nothing was submitted"]];
        expect(&marks("totals.csv", text.as_bytes(), &[]), &expected);
    }
}

#[test]
fn rows_that_identify_nobody_are_not_merged() {
    let (good, bad) = (good(), bad());
    for (text, [first, second]) in [
        (format!("Name,Link\n,{good}\n,{bad}\n"), ["", ""]),
        (format!("Name,Link\nN/A,{good}\nN/A,{bad}\n"), ["", ""]),
        (format!("Name,Email,Link\nAda,-,{good}\nBob,-,{bad}\n"), ["Ada", "Bob"]),
        (format!("Link\n{good}\n{bad}\n"), ["", ""]),
        (format!("# Week 5\n{good}\n{bad}\n"), ["", ""]),
        (format!("Anonymous {good}\nAnonymous {bad}\n"), ["Anonymous", "Anonymous"]),
    ] {
        expect(&marks("nameless.csv", text.as_bytes(), &[]), &[[first, "yes", ""], [second, "no", ""]]);
    }
}

#[test]
fn punctuation_in_an_answer_is_not_the_delimiter() {
    let (good, escaped) = (good(), html(&good()));
    for table in [
        format!("Ada Lovelace,42,\"<p><a href=\"\"{escaped}\"\">{escaped}</a></p>\"\n"),
        format!("Ada Lovelace,\"<p style=\"\"top:0;left:0;margin:0\"\">{escaped}</p>\"\n"),
        format!("Ada Lovelace;\"<p>Cut, wait, heal, done: {escaped}</p>\"\n"),
        format!("Ada Lovelace;{escaped}\n"),
        format!("Ada Lovelace {escaped}\n"),
        format!("Ada Lovelace,42,See {good}\n"),
    ] {
        expect(&marks("markup.csv", table.as_bytes(), &[]), &[["Ada Lovelace", "yes", ""]]);
    }
}

#[test]
fn a_file_without_students_is_refused() {
    for text in ["", "# Week 5\nName,Link\n"] {
        let called = netsplit(&["check-solution", "--file", &file_with("nobody.csv", text)]);
        assert!(called.code == 2 && called.err.contains("no students"), "{called:?}");
    }
}

#[test]
fn a_student_who_met_two_goals_is_listed_for_each() {
    let table = format!("name,link\nada,{} {}\n", good(), link("overwritten", |_| {}));
    expect(&marks("goals.csv", table.as_bytes(), &[]), &[["ada", "yes", ""], ["ada", "yes", ""]]);
}

#[test]
fn a_file_that_is_no_text_is_refused() {
    let path = file("answers.xlsx");
    fs::write(&path, b"PK\x03\x04\x14\0\x06\0\x08\0\0\0!\0\xdf\xa4\xd2l").expect("target/ can be written to");
    let called = netsplit(&["check-solution", "--file", path.to_str().expect("its path is plain")]);
    assert_eq!(called.code, 2, "{called:?}");
    assert!(called.err.contains("answers.xlsx: ") && called.err.contains("“CSV UTF-8”"), "{}", called.err);
}
