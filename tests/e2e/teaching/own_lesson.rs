//! A teacher edits a copy of a lesson, and a course page shows a lesson from its own file.

use crate::harness::{Host, dist, tell};

const EDITOR: &str = "document.querySelector('text-editor')";

fn shows(selector: &str, pattern: &str) -> String {
    format!("{pattern}.test(document.querySelector('{selector}')?.textContent)")
}

#[tokio::test]
async fn a_copy_of_a_lesson_gets_a_step_survives_a_reload_and_opens_for_a_student() {
    tell("lesson-editor", async |story| {
        let page = story.open("?motion=reduce#lesson=cap").await;
        page.click("document.querySelector('.lesson-more summary')").await;
        page.click("button(/^Edit a copy$/)").await;
        let passes = shows(".lesson-problems", "/^No problems found. Not checked: whether copied goals/");
        page.until("it passes, as far as the page can tell", &passes).await;
        assert_eq!(page.look(&format!("/solution =/.test({EDITOR}.getAttribute('text'))")).await, false);
        page.click("button(/^Add the run on the stage/)").await;
        page.until("the step is shown", &shows(".lesson h3", "/A new step/")).await;
        page.until("the editor is there", &format!("{EDITOR}.shadowRoot")).await;
        page.tab_to(EDITOR).await;
        page.keys(&["Control+End"]).await;
        page.type_text("Our words.").await;
        page.until("the preview follows", &shows(".lesson-beat", "/Our words\\./")).await;
        page.type_text("<b>").await;
        let error = shows(".lesson-problems", "/^Line \\d+: HTML is not allowed/");
        page.until("the error has its line", &error).await;
        page.picture("lesson-editor").await;

        let is_current = "location.hash.split('markdown=')[1] === netsplit.link.split('markdown=')[1]";
        let link = page.at_rest(&format!("{is_current} && location.href")).await;
        page.client().refresh().await.expect("it reloads");
        page.until("the draft is back, with its error", &error).await;

        let student = story.fresh().await;
        student.follow(link.as_str().expect("a link")).await;
        student.until("the step is shown", &shows(".lesson-beat", "/Our words/")).await;
        assert_eq!(student.look(&format!("Boolean({EDITOR})")).await, false);
    })
    .await;
}

#[tokio::test]
async fn a_lab_shows_the_lesson_file_that_lies_beside_its_course_page() {
    tell("lesson-in-a-lab", async |story| {
        let chapter = "<!doctype html><link rel=icon href=data:,><script src=/embed.js></script><netsplit-lab src=week-3.md></netsplit-lab>";
        let host = Host::new().with_folder(&dist()).with_page("/book/", chapter)
            .with_page("/book/week-3.md", include_str!("../../../tests/lessons/same-for-all.md")).open("localhost");
        let page = story.cold().await;
        page.visit(&format!("{host}book/")).await;
        let frame = "document.querySelector('netsplit-lab').shadowRoot?.querySelector('.live iframe')";
        page.until("the lab is ready", frame).await;
        page.enter(frame).await;
        page.until("the lesson is shown", &shows(".lesson h3", "/A cluster at work/")).await;
    })
    .await;
}
