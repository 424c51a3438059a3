//! An invalid link reaches the page while it loads, and through the address bar. The messages for each defect are
//! tested on the model, in `netsplit-web/tests/browser/bad_links.rs`.

use serde_json::json;

use crate::harness::{link, tell};

#[tokio::test]
async fn a_bad_link_is_refused_at_the_start_and_in_the_address_bar_and_the_page_stays_alive() {
    tell("bad-links", async |story| {
        // One for each step at which the page asks which parts a link needs: its envelope, its document, its name.
        let links = [
            ("#s=z1.cut".to_owned(), "/link is truncated/"),
            (link::fragment(&json!({ "protocol": "telepathy" })), "/no protocol “telepathy”/"),
            ("#scenario=raft/no-such-story".to_owned(), "/no-such-story/"),
        ];
        let says = |pattern| format!("{pattern}.test(document.querySelector('.notice .what')?.textContent)");
        let page = story.cold().await;
        for (fragment, pattern) in &links {
            page.visit("about:blank").await;
            page.go(fragment).await;
            page.until("it is refused at the start", &format!("{} && !isPlaying()", says(pattern))).await;
        }
        for (step, (fragment, pattern)) in (1..).zip(&links) {
            page.click("button(/^Dismiss$/)").await;
            page.keys(&["Alt+l"]).await;
            let here = page.until_step(step).await;
            page.script(&format!("location.hash = {fragment:?};")).await;
            page.until("it is refused later", &says(pattern)).await;
            assert_eq!(page.moment().await, here, "{fragment} changed the run");
        }
    })
    .await;
}
