//! What operators do, by pointer: replace a server.

use crate::harness::{Page, tell};

async fn order(page: &Page, server: &str, item: &str) {
    page.click(&format!("grip('node:{server}')")).await;
    page.click("button(/^More…$/)").await;
    page.click(&format!("button(/^{item}/)")).await;
}

/// Steps through enough events for an order or a request to complete.
async fn go_on(page: &Page) {
    let from = page.moment().await.step;
    page.keys(&["Alt+l"; 60]).await;
    page.until_step(from + 60).await;
}

fn says(selector: &str, pattern: &str) -> String {
    format!("all('{selector}').some((it) => /{pattern}/.test(it.textContent))")
}

#[tokio::test]
async fn a_dead_server_is_replaced_and_the_wrong_order_is_explained() {
    tell("replace-a-server", async |story| {
        let page = story.open("#scenario=raft/spare-servers&t=1000000").await;
        page.crash_by_menu("n3").await;
        for (server, item) in [("n3", "Remove n3"), ("n4", "Add n4 as a learner"), ("n4", "Promote n4")] {
            order(&page, server, item).await;
            go_on(&page).await;
        }
        page.until("n4 votes", &says(".voters-key", "2 of n1 n2 n4")).await;
        page.until("every request was served", &says(".availability .outcome", "✓ Available")).await;

        page.go("#scenario=raft/spare-servers&t=1000000").await;
        page.crash_by_menu("n3").await;
        page.crash_by_menu("n4").await;
        order(&page, "n4", "Add n4 as a voter").await;
        for _ in 0..5 {
            go_on(&page).await;
        }
        page.until("nothing is served", &says(".availability .outcome", "Unavailable")).await;
        page.click("all('.availability .outcome')[0]").await;
        page.until("it is explained", "all('.explanation button').length").await;
        page.script("named('.question', /membership change/).scrollIntoView({ block: 'center' });").await;
        page.click("named('.question', /membership change/)").await;
        page.until("the answer counts the new voter", &says(".answer", "2 of 4 voters")).await;
    })
    .await;
}
