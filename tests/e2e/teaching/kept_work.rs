//! Work outlives a browser that empties its storage, as Safari does, and students who share a browser keep theirs.

use serde_json::json;

use super::student::{ANSWER, answer, lesson, link, press};
use crate::harness::files::{drag_files, saved_by};
use crate::harness::{Host, Page, address, tell};

const SAFARI: &str = "Mozilla/5.0 (iPhone; CPU iPhone OS 18_6 like Mac OS X) AppleWebKit/605.1.15 \
                      (KHTML, like Gecko) Version/26.0 Mobile/15E148 Safari/604.1";
const LAB: &str = "document.querySelector('netsplit-lab')?.shadowRoot?.querySelector('.live iframe')";

/// A site with this host name, which shows the lesson with `embed.js`.
fn course(name: &str) -> String {
    let link = link();
    let (name_of_lesson, markdown) = link.split_once("&markdown=").expect("the link has the text");
    let lesson = name_of_lesson.trim_start_matches("#lesson=");
    let html = format!(
        "<!doctype html><script src={}embed.js></script><netsplit-lab lesson={lesson} markdown={markdown}></netsplit-lab>",
        address()
    );
    Host::new().with_page("/", html).open(name)
}

async fn visit_lab(page: &Page, course: &str) {
    page.leave().await;
    page.visit(course).await;
    page.until("the lab is ready", LAB).await;
    page.enter(LAB).await;
}

async fn until_answer_is(page: &Page, text: &str) {
    page.until(&format!("the answer is “{text}”"), &format!("{ANSWER}?.value === {text:?}")).await;
}

async fn until_stored(page: &Page, text: &str) {
    page.until("it is stored", &format!("Object.values(localStorage).some((it) => it.includes({text:?}))"))
        .await;
}

#[tokio::test]
async fn two_students_keep_their_work_in_an_embedded_lesson_whose_frame_loses_its_storage() {
    tell("kept-by-the-site", async |story| {
        let (page, course) = (story.fresh_as(SAFARI).await, course("localhost"));
        let return_with_empty_frame = async |last_text| {
            page.script("localStorage.clear(); sessionStorage.clear();").await;
            page.leave().await;
            until_stored(&page, last_text).await;
            visit_lab(&page, &course).await;
        };
        visit_lab(&page, &course).await;
        press(&page, "button(/^Next$/)").await;
        answer(&page, "First.").await;
        press(&page, "button(/^Answer sheet…$/)").await;
        page.click("field(/^Your name or id/)").await;
        page.type_text("Ada").await;
        return_with_empty_frame("\"Ada\"").await;

        page.until("it asks who is there", "button(/^Go on as Ada$/)").await;
        assert_eq!(page.look(&format!("Boolean({ANSWER})")).await, false);
        press(&page, "field(/^Or begin as someone else/)").await;
        page.type_text("Ben").await;
        page.keys(&["Enter"]).await;
        press(&page, "button(/^Next$/)").await;
        until_answer_is(&page, "").await;
        answer(&page, "Second.").await;

        for (name, text) in [("Ada", "First."), ("Ben", "Second.")] {
            return_with_empty_frame("Second.").await;
            press(&page, &format!("button(/^Go on as {name}$/)")).await;
            until_answer_is(&page, text).await;
        }
    })
    .await;
}

#[tokio::test]
async fn in_safari_a_bare_frame_of_another_site_sends_its_student_to_a_tab() {
    tell("kept-in-a-tab", async |story| {
        let frame =
            format!("<iframe src='{}?embed=1&lock=seed{}' width=900 height=560></iframe>", address(), link());
        let page = story.fresh_as(SAFARI).await;
        page.visit(&Host::new().with_page("/", frame).open("localhost")).await;
        page.enter("document.querySelector('iframe')").await;
        let tab = page.until("a tab is offered", "button(/^Open it in a new tab$/)?.href").await;
        assert_eq!(tab, json!(format!("{}?lock=seed{}", address(), link())));
        assert_eq!(page.look("[all('.lesson').length, document.cookie]").await, json!([0, ""]));
    })
    .await;
}

#[tokio::test]
async fn a_browser_that_may_delete_work_offers_a_file_that_brings_it_back() {
    tell("kept-in-a-file", async |story| {
        let page = story.cold().await;
        page.go("").await;
        page.alter("window.asked = 0; navigator.storage.persist = async () => { asked++; return false; };")
            .await;
        drag_files(&page, "drop", &[("lesson.md", &lesson())]).await;
        press(&page, "button(/^Next$/)").await;
        assert_eq!(page.look("asked").await, 0, "reading is no work");
        answer(&page, "Mine.").await;
        page.until("the lesson offers its file", "button(/^Save it as a file$/)").await;
        press(&page, "button(/^All steps/)").await;
        press(&page, "button(/^Close the lesson$/)").await;
        page.until("the lesson is closed", "!all('.lesson').length").await;
        let file = saved_by(&page, "button(/^Save it as a file$/)").await;
        assert_eq!(page.look("asked").await, 1);

        page.script("localStorage.clear();").await;
        page.visit("about:blank").await;
        page.go("").await;
        drag_files(&page, "drop", &[(&file.name, &file.text)]).await;
        until_answer_is(&page, "Mine.").await;
        until_stored(&page, "Mine.").await;
    })
    .await;
}
