//! Students keep their work and hand in answer sheets, and the teacher grades them on the page.

use std::fs;
use std::path::Path;

use super::student::{ANSWER, answer, lesson, link, meet_first_goal, predict, press, until_warned};
use crate::harness::files::{Saved, drag_files, saved_by};
use crate::harness::{Page, tell};

async fn hand_in(page: &Page, name: &str) -> Saved {
    press(page, "button(/^Answer sheet…$/)").await;
    page.click("field(/^Your name or id/)").await;
    page.type_text(name).await;
    saved_by(page, "button(/^Save the answer sheet$/)").await
}

fn on_the_command_line(files: &[(&str, &str)]) -> String {
    let mut words = Vec::from(["netsplit", "check-solution", "--totals"].map(str::to_owned));
    let text = lesson();
    for (option, (name, text)) in
        files.iter().map(|file| ("--file", *file)).chain([("--lesson", ("own.md", &*text))])
    {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        fs::write(&path, text).expect("target/ can be written to");
        words.push(format!("{option}={}", path.display()));
    }
    let mut out = Vec::new();
    netsplit_cli::run(words, &mut out, &mut std::io::stderr());
    String::from_utf8(out).expect("it prints UTF-8")
}

#[tokio::test]
async fn work_outlives_a_reload_and_gets_the_same_marks_on_the_page_and_the_command_line() {
    tell("grading", async |story| {
        let page = story.open(&link()).await;
        predict(&page, "One").await;
        meet_first_goal(&page).await;
        answer(&page, "Mine.").await;
        page.until("it is stored", "Object.values(localStorage).some((it) => it.includes('Mine.'))").await;
        page.client().refresh().await.expect("it reloads");
        page.until("the work is back", &format!("{ANSWER}?.value === 'Mine.' && all('.goal.met').length"))
            .await;
        let ada = hand_in(&page, "Ada").await;

        let page = story.open(&link()).await;
        page.alter(
            "Storage.prototype.setItem = () => { throw new DOMException('', 'QuotaExceededError'); };",
        )
        .await;
        predict(&page, "Two").await;
        until_warned(&page, "blocked or full").await;
        let bob = hand_in(&page, "Bob").await;

        let (teacher, sheets) = (story.open("").await, [(&*ada.name, &*ada.text), (&*bob.name, &*bob.text)]);
        drag_files(&teacher, "drop", &sheets).await;
        until_warned(&teacher, "drop the file of your own").await;
        drag_files(&teacher, "drop", &[("own.md", &lesson())]).await;
        let marks = saved_by(&teacher, "button(/^Save the marks$/)").await.text;
        teacher.picture("grading").await;
        assert_eq!(
            Vec::from_iter(marks.lines().skip(1).map(|row| &row[..16])),
            ["Ada,Ada,,1,2,0,1", "Bob,Bob,,0,2,1,1"]
        );
        assert_eq!(marks, on_the_command_line(&sheets));
        let run = teacher.look("all('.grading-marks a')[0].href").await;
        assert!(ada.text.contains(run.as_str().expect("a link")));
    })
    .await;
}
