//! The browser keeps the work that no host does, and the page says so where nothing keeps it.

use serde_json::json;

use super::student::{ANSWER, answer, link, press, until_warned};
use crate::harness::{Host, Page, address, tell};

async fn visit_framed_lesson(page: &Page) {
    let frame = format!("<iframe src='{}?embed=1{}' width=900 height=560></iframe>", address(), link());
    page.visit(&Host::new().with_page("/", frame).open("localhost")).await;
    page.enter("document.querySelector('iframe')").await;
}

#[tokio::test]
async fn a_frame_whose_host_keeps_nothing_has_the_work_and_the_step_after_a_reload() {
    tell("kept-frame", async |story| {
        let page = story.fresh_with(json!({})).await;
        visit_framed_lesson(&page).await;
        press(&page, "button(/^Next$/)").await;
        answer(&page, "Mine.").await;
        page.until("it is stored", "Object.values(localStorage).some((it) => it.includes('Mine.'))").await;
        page.leave().await;
        page.client().refresh().await.expect("it reloads");
        page.enter("document.querySelector('iframe')").await;
        page.until("the answer is back", &format!("{ANSWER}?.value === 'Mine.'")).await;
    })
    .await;
}

#[tokio::test]
async fn a_frame_without_storage_says_so_before_any_work() {
    tell("unkept-frame", async |story| {
        let blocked = json!({ "profile": { "default_content_setting_values": { "cookies": 2 } } });
        let page = story.fresh_with(blocked).await;
        visit_framed_lesson(&page).await;
        press(&page, "button(/^Work here anyway$/)").await;
        until_warned(&page, "does not keep your work").await;
        press(&page, "button(/^Answer sheet…$/)").await;
        page.until("the sheet is offered", "field(/^Your name or id/)").await;
    })
    .await;
}

#[tokio::test]
async fn no_reload_is_offered_while_the_part_that_keeps_work_is_missing() {
    tell("unkept-part", async |story| {
        story.fails_on_purpose();
        let page = story.cold().await;
        page.dev_tools("Network.enable", json!({})).await;
        page.dev_tools("Network.setBlockedURLs", json!({ "urls": ["*split_dialogs.wasm"] })).await;
        page.visit(&[address().to_string(), link()].concat()).await;
        press(&page, "button(/^Next$/)").await;
        answer(&page, "Mine.").await;
        page.until("it says so", "/not saved until it loads/.test(all('.notice.bad')[0]?.textContent)").await;
        assert_eq!(page.look("Boolean(button(/^Reload$/))").await, false);
        page.dev_tools("Network.setBlockedURLs", json!({ "urls": [] })).await;
        page.click("button(/^Try again$/)").await;
        page.until("it is stored", "Object.values(localStorage).some((it) => it.includes('Mine.'))").await;
        page.client().refresh().await.expect("it reloads");
        page.until("the answer is back", &format!("{ANSWER}?.value === 'Mine.'")).await;
    })
    .await;
}
