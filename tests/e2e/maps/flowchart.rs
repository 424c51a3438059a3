//! A pasted Mermaid flowchart runs, and the page lists what it guessed.

use serde_json::json;

use crate::harness::tell;

const SHOP: &str = include_str!("../../../docs/examples/shop.mmd");

#[tokio::test]
async fn a_pasted_flowchart_runs_and_its_remarks_stay_until_dismissed() {
    tell("flowchart-pasted", async |story| {
        let page = story.open("#scenario=raft/playground&step=60").await;
        page.click("document.querySelector('.crumb')").await;
        page.click("button(/^Open a link or a file$/)").await;
        page.until("the form is shown", "!!document.querySelector('.paste textarea')").await;
        page.script(&format!(
            "document.querySelector('.paste textarea').value = {}; return true;",
            json!(SHOP)
        ))
        .await;
        page.click("button(/^Open$/)").await;
        page.until("the parts are drawn", "document.querySelectorAll('[data-part]').length >= 8").await;
        let remarks = "!!document.querySelector('.notice')?.textContent.includes('Redis: cache')";
        page.until("the guesses are listed", remarks).await;
        page.until("it plays", "moment().step > 200").await;
        page.until("the guesses are still listed", remarks).await;
        page.click("document.querySelector('.notice button')").await;
        page.until("they are dismissed", "!document.querySelector('.notice .remarks')").await;
    })
    .await;
}
