//! The default page: a real simulation starts moving at once, and no request goes to another site.

use std::io::{Write, stderr};

use serde_json::json;

use crate::harness::{FIRST_MOVEMENT, tell};

#[tokio::test]
async fn the_bare_page_shows_a_cluster_at_work_and_then_invites_to_cut_it() {
    tell("the-bare-page", async |story| {
        let page = story.cold().await;
        page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": FIRST_MOVEMENT })).await;
        page.go("").await;
        let moved = page.until("something moves", "window.firstMovement").await;
        // Avoid the print macros, whose output is captured when a test passes.
        let told = writeln!(
            stderr(),
            "from navigation to the first movement: {:.0} ms",
            moved.as_f64().unwrap_or(f64::NAN)
        );
        told.expect("a terminal or a file listens");
        let leader = page.leader().await;
        assert!(leader.term() > 0, "{}", leader.label);
        let opened = page.look("Number(window.firstPicture)").await.as_u64();
        assert_eq!(opened, Some(560_000_999), "the cluster is at work");
        page.until("a wall is offered", "document.querySelector('.invitation')").await;
    })
    .await;
}

#[tokio::test]
async fn the_page_asks_nothing_of_another_origin() {
    tell("one-origin", async |story| {
        let page = story.cold().await;
        page.go("").await;
        page.leader().await;
        page.pause().await;
        page.copy_link().await;
        let elsewhere = "performance.getEntriesByType('resource').map((entry) => entry.name)\
                         .filter((name) => !name.startsWith(`${location.origin}/any/folder/`))";
        assert_eq!(page.look(elsewhere).await, json!([]));
        assert_eq!(page.look("document.cookie").await, json!(""));
    })
    .await;
}
