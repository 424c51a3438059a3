//! Where nothing keeps a student's work, the page says so before it is lost.

use serde_json::json;

use super::student::{ANSWER, answer, link, press, until_warned};
use crate::harness::{Host, address, tell};

#[tokio::test]
async fn a_frame_whose_host_keeps_nothing_says_so_before_any_work() {
    tell("unkept-frame", async |story| {
        let frame = format!("<iframe src='{}?embed=1{}' width=900 height=560></iframe>", address(), link());
        let page = story.cold().await;
        page.visit(&Host::new().with_page("/", frame).open("localhost")).await;
        page.enter("document.querySelector('iframe')").await;
        until_warned(&page, "forgets your work").await;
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
