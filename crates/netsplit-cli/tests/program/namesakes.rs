//! `netsplit check-solution --file`: nobody gets somebody else's grade.

use proptest::prelude::{ProptestConfig, any, prop, proptest};

use crate::shell::{Called, netsplit_reading};
use crate::solving::link;

/// Headers and rows. WHO stands for the student's number, and ROW for that of the row.
const LAYOUTS: [(&str, &str); 10] = [
    // Canvas
    (
        "name,id,sis_id,section,section_id,section_sis_id,submitted,attempt,77: Paste your link,1.0,n correct,n incorrect,score",
        "Sam Sample,10WHO,,A,5,,2026-03-04 10:0ROW:00 UTC,ROW,LINK,0,ROW,1,0",
    ),
    // Moodle
    (
        "Last name,First name,Email address,Status,Started,Completed,Duration,Grade/10.00,Response 1",
        "Sample,Sam,sWHO@example.org,Finished,4 March 2026 10:0ROW,4 March 2026 11:00,ROW mins,-,LINK",
    ),
    // Blackboard
    (
        "Username,Last Name,First Name,Question ID 1,Question 1,Answer 1,Possible Points 1,Auto Score 1,Manual Score 1",
        "sWHO,Sample,Sam,Question ID 1,Paste it,LINK,10,,ROW",
    ),
    // Google Forms
    ("Timestamp,Username,Your name,Your link", "2026/03/04 10:0ROW:00 AM GMT+1,sWHO@example.org,Sam,LINK"),
    // Microsoft Forms
    (
        "ID,Start time,Completion time,Email,Name,Last modified time,Your link",
        "ROW,3/4/26 10:0ROW:00,3/4/26 11:00:00,sWHO@example.org,Sam Sample,,LINK",
    ),
    ("first_name,last_name,student_id,link", "Sam,Sample,WHO,LINK"),
    ("first_name,last_name,link", "Sam,SampleWHO,LINK"),
    ("Name,Student ID,Tutor email,Link", "Sam,WHO,tutor@example.org,LINK"),
    ("First name,Name,Link", "Sam,Sam SampleWHO,LINK"),
    ("Name,Seat,Link", "Sam,WHO,LINK"),
];

fn check(table: &str, more: &[&str]) -> Called {
    netsplit_reading(&[&["check-solution", "--csv", "--file", "-"], more].concat(), table)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(netsplit_seeds::scaled(20) as u32))]

    #[test]
    fn each_namesake_gets_the_best_of_their_own_attempts(
        rows in prop::collection::vec((0..3_u8, any::<bool>()), 2..7),
        extra in prop::sample::subsequence(vec![",Teacher name", ",TA email", ",Room", ",Course ID"], 0..3),
    ) {
        let links = [link("two-leaders", |record| record.script.clear()), link("two-leaders", |_| {})];
        let rows: Vec<(u8, bool)> = rows;
        let firsts = rows.iter().enumerate().filter(|(at, (who, _))| rows[..*at].iter().all(|it| it.0 != *who));
        let expected = Vec::from_iter(firsts.map(|(_, (who, _))| rows.contains(&(*who, true))));
        for (header, row) in LAYOUTS {
            let lines = rows.iter().enumerate().map(|(at, (who, passes))| {
                let row = row.replace("WHO", &who.to_string()).replace("ROW", &at.to_string());
                row.replace("LINK", &links[usize::from(*passes)]) + ",same".repeat(extra.len()).as_str() + "\n"
            });
            let called = check(&format!("{header}{}\n{}", extra.concat(), String::from_iter(lines)), &[]);
            let marks = csv::Reader::from_reader(called.out.as_bytes()).into_records();
            let passed = Vec::from_iter(marks.map(|row| &row.expect("it is a table")[3] == "yes"));
            assert_eq!(passed, expected, "{header}: {}", called.err);
        }
    }
}

#[test]
fn every_row_is_accounted_for() {
    let table = "Name,Email,Link\nSam,a@x.org,\nSam,b@x.org,\nSam,A@x.org,\nTotal,3,\n";
    let called = check(table, &[]);
    for note in [
        "submissions: 3; students: 2, identified by “Name”, “Email”",
        "not a student: “Total 3”",
        "submissions 1, 2 share “sam”",
        "submissions 1, 3 are attempts of Sam (a@x.org)",
    ] {
        assert!(called.err.contains(note), "{note}: {called:?}");
    }
    let wrong = check(table, &["--student-column", "Login"]);
    assert!(wrong.code == 2 && wrong.err.contains("choose one of “Name”, “Email”, “Link”"), "{wrong:?}");
}

#[test]
fn an_address_that_several_names_use_does_not_merge_namesakes() {
    let table = "Name,Email,Seat,Link\nSam,team@x.org,1,\nSam,team@x.org,2,\nAda,team@x.org,3,\n";
    let called = check(table, &[]);
    assert!(called.err.contains("submissions: 3; students: 3"), "{called:?}");
}
