//! Answer sheets as they reach a teacher, from the file to the gradebook.

use netsplit_scenarios::lesson::own::MARKDOWN;
use proptest::prelude::{ProptestConfig, any, prop, proptest};

use crate::shell::{Called, file_with, netsplit};

const WORK: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/saved_work/65e1c6b");
/// Saved by `65e1c6b` with full marks, without and with `&student=ada`, and signed “Di Ng”.
const SHEET: &str = include_str!("../../../../tests/saved_work/65e1c6b/sheet-plain.md");
const ADAS_SHEET: &str = include_str!("../../../../tests/saved_work/65e1c6b/sheet-ada.md");
const NO_ID: &str = "no student id was entered, so this is the run that everybody has";
const ANSWER: &str = "Any two majorities overlap, so there is only one leader per term.";

/// As Moodle exports its gradebook.
const CLASS: &str = r#""First name","Last name","ID number",Institution,"Email address","Course total (Real)"
Ada,Lovelace,0004101,,ada@example.org,-
Ada,Yonath,0004102,,yonath@example.org,-
Di,Ng,0004103,,di.ng@example.org,-
Zoë,Müller-Lüdenscheidt,0004104,,zml@example.org,-
Wei,Wang,0004105,,wei1@example.org,-
Wei,Wang,0004106,,wei2@example.org,-
Siobhán,O'Connor,0000002,,soc@example.org,-
"#;

fn signed(name: &str) -> String {
    SHEET.replace("Di Ng", name)
}

fn grade(files: &[(&str, &str)], more: &[&str]) -> Called {
    let files = files.iter().map(|(name, text)| format!("--file={}", file_with(name, text)));
    let words = Vec::from_iter(files.chain([format!("--lesson={WORK}/lesson.md")]));
    netsplit(&[&["check-solution"], more, &Vec::from_iter(words.iter().map(String::as_str))].concat())
}

fn rows(called: &Called) -> Vec<Vec<String>> {
    let rows = csv::Reader::from_reader(called.out.as_bytes()).into_records();
    rows.map(|row| row.expect("it is a table").iter().map(str::to_owned).collect()).collect()
}

#[test]
fn released_sheets_keep_their_marks() {
    for (sheet, row) in
        [(SHEET, &*format!("Di Ng,Di Ng,,2,2,1,1,\"{NO_ID}\"")), (ADAS_SHEET, "Di Ng,ada,,2,2,1,1,")]
    {
        let called = grade(&[("released.md", sheet)], &["--totals"]);
        assert_eq!((called.code, Vec::from_iter(called.out.lines().skip(1))), (0, vec![row]));
    }
}

#[test]
fn a_name_above_the_heading_makes_no_students() {
    let file = file_with("named.md", include_str!("../data/named-sheet.md"));
    let called = netsplit(&["check-solution", "--totals", "--file", &file]);
    assert_eq!(Vec::from_iter(rows(&called).iter().map(|row| row[..5].join(","))), ["ada,ada,,2,2"]);
}

fn quoted(text: &str, mark: &str) -> String {
    let lines = String::from_iter(text.lines().map(|line| format!("{mark}{line}\n")));
    format!("Dear teacher,\n\nhere it is again.\n\nOn Monday, Di wrote:\n{lines}\nThanks, Di\n")
}

/// Breaks prose at spaces, as a mail program does.
fn wrapped(text: &str) -> String {
    let wrap = |line: &str| match line.match_indices(' ').find(|(at, _)| *at > 55) {
        Some((at, _)) if !line.contains("://") => format!("{}\n{}\n", &line[..at], &line[at + 1..]),
        _ => format!("{line}\n"),
    };
    text.lines().map(wrap).collect()
}

fn as_html(text: &str) -> String {
    let escaped = text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    format!("<!DOCTYPE html><html><body><p>{}</p></body></html>", escaped.replace('\n', "<br />"))
}

const HANDLING: [fn(&str) -> String; 7] = [
    |text| format!("Di Ng, week 4\nGroup 2; Monday, \"late\"\n\n{text}"),
    |text| format!("{text}\nKind regards,\nDi\n"),
    |text| [text, text].concat(),
    |text| quoted(text, "> "),
    |text| quoted(text, ">"),
    |text| format!("```\n{text}```\n"),
    |text| String::from_iter(text.lines().map(|line| format!("    {line}\r\n"))),
];

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn a_sheet_is_one_student_however_it_was_handled(
        steps in prop::collection::vec(0..HANDLING.len(), 1..4), is_wrapped in any::<bool>(), is_html in any::<bool>(),
    ) {
        let start = if is_wrapped { wrapped(SHEET) } else { SHEET.to_owned() };
        let text = steps.iter().fold(start, |text, step| HANDLING[*step](&text));
        let file = [("handled.md", &*if is_html { as_html(&text) } else { text })];
        assert_eq!(rows(&grade(&file, &["--totals"])), [["Di Ng", "Di Ng", "", "2", "2", "1", "1", NO_ID]]);
        assert_eq!(
            rows(&grade(&file, &["--totals=answers"])),
            [["No leader", "Why does Raft need a majority, and not just two servers?", "Di Ng", "Di Ng", "", ANSWER]]
        );
    }
}

#[test]
fn what_is_no_sheet_gets_a_reason_and_no_students() {
    let rtf = format!("{{\\rtf1\\ansi\n{}}}", SHEET.replace('\n', "\\par\n"));
    let mail =
        format!("From: Di\nContent-Transfer-Encoding: quoted-printable\n\n{}", SHEET.replace('=', "=3D"));
    for (text, reason) in [
        (&*rtf, "RTF"),
        (&mail, "encoded mail"),
        ("Dear teacher\nI forgot\n", "no students"),
        ("Item,Price\nmilk,2\nbread,3\n", "no students"),
    ] {
        let rows = rows(&grade(&[("other.txt", text), ("sheet.md", SHEET)], &["--totals"]));
        assert!(rows.len() == 2 && rows[0][0] == "other.txt" && rows[0][7].contains(reason), "{rows:?}");
    }
    let shopping = format!("--class-list={}", file_with("shopping.csv", "Item,Price\nmilk,2\nbread,3\n"));
    assert_eq!(grade(&[("sheet.md", SHEET)], &["--totals", &shopping]).code, 2);
    for alone in ["Dear teacher\nI forgot\n", "Dear teacher,\nI was ill, sorry\nBest wishes, Di\n"] {
        assert_eq!(grade(&[("alone.txt", alone)], &["--totals"]).code, 2, "{alone}");
    }
}

#[test]
fn two_students_in_one_file_are_two_rows_and_identical_work_is_noted() {
    let rows = rows(&grade(
        &[("both.md", &[&*signed("Bob"), SHEET].concat()), ("own.md", ADAS_SHEET)],
        &["--totals"],
    ));
    assert_eq!(
        Vec::from_iter(rows.iter().map(|row| (&*row[1], &*row[3]))),
        [("Bob", "2"), ("Di Ng", "2"), ("ada", "2")]
    );
    assert!(rows[0][7].starts_with("the same runs as Di Ng;"), "{rows:?}");
    assert!(rows[2][7].starts_with("the same written answer as Bob"), "her seed gives other runs: {rows:?}");
}

#[test]
fn a_signature_matches_one_student_or_nobody() {
    let list = format!("--class-list={}", file_with("class.csv", CLASS));
    for (signature, file, address) in [
        ("DI.NG@example.org.", "a.md", Some("di.ng")),
        ("Ng, Di", "a.md", Some("di.ng")),
        ("4103", "a.md", Some("di.ng")),
        ("Di Ng (group 2)", "a.md", Some("di.ng")),
        ("Di Ng <private@example.com>", "a.md", Some("di.ng")),
        ("zoe mueller ludenscheidt", "a.md", Some("zml")),
        ("Siobhan OConnor", "a.md", Some("soc")),
        ("Wei Wang 4106", "a.md", Some("wei2")),
        ("me", "Ada Yonath_17_assignsubmission_file_a.md", Some("yonath")),
        ("NgDi", "a.md", Some("di.ng")),
        ("Wei Wang", "a.md", None),
        ("Ada", "a.md", None),
        ("Bob, group 2", "a.md", None),
        ("Di Ng 0004101", "a.md", None),
        ("Di Ng", "Ada Yonath_17_assignsubmission_file_a.md", None),
    ] {
        let called = grade(&[(file, &signed(signature))], &["--totals=moodle", &list]);
        let found = rows(&called).pop().map(|row| row[0].replace("@example.org", ""));
        assert_eq!(found.as_deref(), address, "{signature}");
        assert_eq!(called.err.contains("unclear who"), address.is_none(), "{called:?}");
    }
}

#[test]
fn the_teacher_assigns_what_matches_nobody_and_learns_who_is_missing() {
    let list = format!("--class-list={}", file_with("enrolled.csv", CLASS));
    let half = signed("Wei Wang").replacen("- [x] Cause", "- [ ] Cause", 1).replace("goal=election", "");
    let files = [("w1.md", &*signed("Wei Wang")), ("w2.md", &half), ("di.md", SHEET)];
    let called = grade(&files, &["--totals=moodle", &list, "--assign=w1.md=4106", "--assign=w2.md=wei1"]);
    assert_eq!(
        Vec::from_iter(called.out.lines()),
        [
            "Email address,student,Week 4: Majorities",
            "di.ng@example.org,Di Ng,100.00",
            "wei1@example.org,Wei Wang (wei1@example.org),50.00",
            "wei2@example.org,Wei Wang (wei2@example.org),100.00",
        ]
    );
    assert_eq!(called.err.matches("nothing from").count(), 4, "{called:?}");
    for wrong in
        ["--assign=Wei Wang=4106", "--assign=w1.md=Wei Wang", "--assign=w1.md=Eve", "--assign=di.md=4106"]
    {
        assert_eq!(grade(&files, &["--totals", &list, wrong]).code, 2, "{wrong}");
    }
}

#[test]
fn without_a_list_the_rows_that_would_stop_an_import_are_named() {
    let [ada, bob] = ["ada@example.org", "Bob <bob@example.org>"].map(signed);
    let called = grade(&[("1.md", &ada), ("2.md", &bob), ("3.md", SHEET)], &["--totals=moodle"]);
    assert_eq!(
        Vec::from_iter(rows(&called).iter().map(|row| &*row[0])),
        ["ada@example.org", "bob@example.org"]
    );
    assert!(called.err.contains("these have no email address: “Di Ng”."), "{called:?}");
}

#[test]
fn a_damaged_sheet_keeps_its_name_and_marks_and_says_what_is_lost() {
    let viewed = ["## ", "# ", "`", "**", "- [x] ", "- ", "> ", "<", ">"]
        .iter()
        .fold(SHEET.to_owned(), |text, mark| text.replace(mark, ""));
    let cut = SHEET.split("overlap").next().expect("it has a start");
    for (text, note) in [(&*viewed, "has lost its layout"), (cut, "the end of the sheet is missing")] {
        let row = rows(&grade(&[("damaged.txt", text)], &["--totals"])).remove(0);
        assert!(row[..7] == ["Di Ng", "Di Ng", "", "2", "2", "1", "1"] && row[7].contains(note), "{row:?}");
        let quiz = format!("Name,Response 1\nDi Ng,\"{text}\"\n");
        let row = rows(&grade(&[("damaged.csv", &quiz)], &["--totals"])).remove(0);
        assert!(row[3..7] == ["2", "2", "1", "1"] && row[7].contains(note), "{row:?}");
    }
}

#[test]
fn a_sheet_in_a_quiz_counts_with_any_id_of_its_student_or_none() {
    let row = |name, mail, sheet: &str| format!("{name},{mail},\"{sheet}\"\n");
    let quiz = [
        "Name,Email address,Response 1\n",
        &row("Ada Lovelace", "private@example.com", ADAS_SHEET),
        &row("Di Ng", "di.ng@example.org", SHEET),
        &row("Ada Yonath", "yonath@example.org", ADAS_SHEET),
    ]
    .concat();
    let list =
        format!("--class-list={}", file_with("quiz-class.csv", &CLASS.replace("Ada,Yonath", "Ida,Yonath")));
    let rows = rows(&grade(&[("quiz.csv", &quiz)], &["--totals", &list]));
    assert_eq!(
        Vec::from_iter(rows.iter().map(|row| (&*row[0], &*row[3]))),
        [("Ada Lovelace", "2"), ("Ida Yonath", "0"), ("Di Ng", "2")]
    );
    assert!(rows[1][7].contains("the runs are those of “ada”"), "{rows:?}");
}

#[test]
fn a_sheet_that_names_two_students_is_not_imported_for_either() {
    let sheet = signed("bob@example.org").replace("&lesson=", "&student=eve@example.org&lesson=");
    let called = grade(&[("two.md", &sheet), ("one.md", &signed("di@example.org"))], &["--totals=moodle"]);
    assert_eq!(Vec::from_iter(rows(&called).iter().map(|row| &*row[0])), ["di@example.org"]);
    assert!(called.err.contains("unclear who these are: “bob@example.org”"), "{called:?}");
}

#[test]
fn canvas_gets_no_row_for_work_that_could_be_either_of_two_students() {
    let list = format!("--class-list={}", file_with("namesakes.csv", CLASS));
    let called = grade(&[("wei.md", &signed("Wei Wang")), ("ng.md", SHEET)], &["--totals=canvas", &list]);
    assert_eq!(Vec::from_iter(rows(&called).iter().map(|row| &*row[0])), ["Points Possible", "Di Ng"]);
    assert!(called.err.contains("“Wei Wang”. The files for Moodle and Canvas leave them out"), "{called:?}");
}

#[test]
fn equal_work_under_two_names_is_named_in_every_output() {
    let files = [("first.md", &*signed("Ada")), ("second.md", &signed("Ben"))];
    for output in
        ["--totals", "--totals=canvas", "--totals=moodle", "--totals=answers", "--csv", "--goal=election"]
    {
        let called = grade(&files, &[output]);
        assert!(called.err.contains("“Ben” has the same runs as Ada;"), "{output}: {called:?}");
    }
}

#[test]
fn a_lesson_among_the_sheets_is_no_list_of_students() {
    let lesson = include_str!("../../../../lessons/first-cut.md");
    let rows = rows(&grade(&[("among.md", lesson), ("beside.md", SHEET)], &["--totals"]));
    assert!(rows.len() == 2 && rows[0][7].starts_with("this is a lesson"), "{rows:?}");
}

/// The sheet as if it had been made from the lesson with this digest.
fn made_from(digest: &str) -> String {
    SHEET.replace("## Three down", &format!("`lesson-digest={digest}`\n\n## Three down"))
}

#[test]
fn a_sheet_of_another_version_gets_no_marks_however_it_was_handled() {
    let sheet = made_from("0badcafe");
    let viewed = sheet.replace('`', "");
    let in_quiz = format!("Name,Response 1\nDi Ng,\"{sheet}\"\n");
    let handled = HANDLING.iter().map(|handle| handle(&sheet)).chain([as_html(&sheet), viewed, in_quiz]);
    for text in handled {
        let row = rows(&grade(&[("versioned.txt", &text)], &["--totals"])).remove(0);
        assert!(row[3].is_empty() && row[7].contains("made from version 0badcafe"), "{row:?}");
    }
    let file = [("versioned.md", &*sheet.replace("Di Ng", "di@example.org"))];
    for output in ["--totals=canvas", "--totals=moodle"] {
        let called = grade(&file, &[output]);
        assert!(called.code == 3 && !called.out.contains("di@"), "{called:?}");
        assert!(called.err.contains("get no marks: “di@example.org”"), "{called:?}");
    }
    let called = grade(&file, &[]);
    assert!(called.code == 3 && called.out.starts_with("✗ di@example.org: not graded"), "{called:?}");
    assert_eq!(called.out.lines().count(), 1, "{called:?}");
}

#[test]
fn a_sheet_of_this_version_gets_its_marks() {
    let text = include_str!("../../../../tests/saved_work/65e1c6b/lesson.md");
    let own = MARKDOWN.get().expect("it is built in").lesson(text).expect("it parses");
    assert_eq!(rows(&grade(&[("matching.md", &made_from(&own.lesson.digest))], &["--totals"]))[0][3], "2");
}

#[test]
fn of_one_students_sheets_of_two_versions_only_this_one_counts() {
    let text = include_str!("../../../../tests/saved_work/65e1c6b/lesson.md");
    let own = MARKDOWN.get().expect("it is built in").lesson(text).expect("it parses");
    let (other, full) = (made_from("0badcafe"), made_from(&own.lesson.digest));
    let is_work = |line: &&str| ["goal=no-leader", "`predict "].iter().any(|it| line.contains(it));
    let this = Vec::from_iter(full.lines().filter(|line| !is_work(line))).join("\n");
    for [first, second] in [[&other, &this], [&this, &other]] {
        let together = [
            format!("{first}\n{second}"),
            format!("Name,Response 1\nDi Ng,\"{first}\"\nDi Ng,\"{second}\"\n"),
            format!("Name,Response 1\nDi Ng,\"{first}\n{second}\"\n"),
        ];
        let one_file = together.iter().map(|text| vec![("both.txt", &**text)]);
        for files in one_file.chain([vec![("first.md", &**first), ("second.md", &**second)]]) {
            let rows = rows(&grade(&files, &["--totals"]));
            assert_eq!((rows.len(), &*rows[0][3]), (1, "1"), "{rows:?}");
            assert!(["", "0"].contains(&&*rows[0][5]), "a prediction counts: {rows:?}");
            assert!(rows[0][7].contains("not the sheet of version 0badcafe"), "{rows:?}");
        }
        let called = grade(&[("both.txt", &together[0])], &[]);
        assert!(!called.out.contains("no-leader") && called.err.contains("0badcafe"), "{called:?}");
    }
}

#[test]
fn canvas_gets_a_title_that_it_cannot_take_for_an_id_or_a_column_of_its_own() {
    let text = include_str!("../../../../tests/saved_work/65e1c6b/lesson.md");
    let sheet = file_with("for-canvas.md", SHEET);
    for (title, header) in [
        ("Raft (2027)", "Raft [2027]"),
        ("Raft (part 2)", "Raft (part 2)"),
        ("Your Final Score", "Your Final score"),
        ("Section", "[Section]"),
    ] {
        let lesson = file_with("titled.md", &text.replace("Week 4: Majorities", title));
        let called = netsplit(&["check-solution", "--lesson", &lesson, "--file", &sheet, "--totals=canvas"]);
        assert_eq!(
            called.out.lines().next().and_then(|it| it.rsplit(',').next()),
            Some(header),
            "{called:?}"
        );
    }
}

#[test]
fn an_answer_in_a_quiz_keeps_its_quotation_and_an_unlisted_id_is_noted() {
    let quiz = format!("Name,Response 1\nDi Ng,\"{}\"\n", SHEET.replace(ANSWER, "Yes, \"\"really\"\""));
    assert_eq!(rows(&grade(&[("quoting.csv", &quiz)], &["--totals=answers"]))[0][5], "Yes, \"really\"");
    let list =
        format!("--class-list={}", file_with("only-di.csv", "Name,Email address\nDi Ng,di@example.org\n"));
    let rows = rows(&grade(&[("unlisted.md", ADAS_SHEET)], &["--totals", &list]));
    assert!(rows[0][7].starts_with("the runs are those of “ada”"), "{rows:?}");
}

/// The address and the name under which one sheet is marked, and what was said about the list.
fn listed(test: &str, list: &str, signature: &str) -> (String, String) {
    let list = format!("--class-list={}", file_with(&format!("{test}.csv"), list));
    let called = grade(&[(&format!("{test}.md"), &signed(signature))], &["--totals=moodle", &list]);
    (rows(&called).pop().map(|row| row[..2].join(" ")).unwrap_or_default(), called.err)
}

#[test]
fn of_several_columns_with_addresses_the_one_that_was_signed_with_is_used_and_named() {
    for (headers, signature, used, note) in [
        ("Email,Campus email", "b@example.org", "b", "addresses in “Campus email”"),
        ("Campus email,Email", "Di Ng <A@example.org>", "a", "addresses in “Campus email”"),
        ("Second email,Email", "Di Ng", "b", "know students by “Email”?"),
        ("Guardian email,Campus email address", "Di Ng", "b", "Not used: “Guardian email”."),
    ] {
        let list = format!("Name,{headers}\nDi Ng,a@example.org,b@example.org\n");
        let (row, said) = listed("addresses", &list, signature);
        assert_eq!(row, format!("{used}@example.org Di Ng"), "{headers}");
        assert!(said.contains(note), "{said}");
    }
}

#[test]
fn a_class_list_is_read_in_other_languages_and_its_unused_columns_are_named() {
    for (headers, id) in [
        ("Número de ID,Nombre,Apellido(s),Dirección de correo", "7001"),
        ("Numéro d’identification,Prénom,Nom,Adresse de courriel", "7001"),
        ("Codice identificativo,Nome,Cognome,Indirizzo email", "7001"),
        ("Número de identificação,Nome,Sobrenome,Endereço de email", "7001"),
        ("ID-nummer,Voornaam,Achternaam,E-mailadres", "7001"),
        ("学号,名,姓,电子邮件地址", "7001"),
        ("OrgDefinedId,First Name,Last Name,Email", "#7001"),
    ] {
        let list = format!("{headers},Room\n{id},Martin,Martinez,mm@example.org,B\n");
        let (row, said) = listed("languages", &list, "7001");
        assert_eq!(row, "mm@example.org Martin Martinez", "{headers}");
        assert!(said.contains("Not used: “Room”."), "{said}");
    }
}

#[test]
fn a_namesake_earns_nobody_a_point_and_a_missing_student_has_no_full_marks() {
    let list = "Name,ID number,Email\nDi Ng,7001,di@example.org\n";
    let graded = |test: &str, list: &str, ids: &str| {
        let list = format!("--class-list={}", file_with(&format!("{test}-list.csv"), list));
        let work = format!("Name,ID number,Email,Answer\nDi Ng,{ids},\"{}\"\n", SHEET.replace('"', "\"\""));
        grade(&[(&format!("{test}.csv"), &work)], &["--totals=moodle", &list])
    };
    let private = graded("private-address", list, "7001,di@example.com");
    assert!(private.code == 0 && private.out.contains("di@example.org"), "{private:?}");
    let namesake = graded("namesake", list, "9999,di@example.com");
    assert!(!namesake.out.contains("di@example.org") && namesake.err.contains("--assign"), "{namesake:?}");
    let absent = graded("absent", &format!("{list}Eve Li,7002,eve@example.org\n"), "7001,di@example.org");
    assert_eq!(absent.code, 3, "{absent:?}");
}
