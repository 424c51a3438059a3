//! Measures the time from navigation to the first frame in which something moves, each time in a fresh profile.

use netsplit_tests::bench::Row;
use serde_json::json;

use super::keep;
use crate::harness::{FIRST_MOVEMENT, tell};

const TIMES: usize = 5;

#[tokio::test]
async fn the_bare_page() {
    tell("bench-start-up", async |story| {
        let mut moved = Vec::new();
        for _ in 0..TIMES {
            let page = story.fresh_alone().await;
            page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": FIRST_MOVEMENT }))
                .await;
            page.go("").await;
            let first = page.until("something moves", "window.firstMovement").await;
            moved.push(first.as_f64().expect("a time in milliseconds"));
        }
        keep(&[Row::new("start-up: navigation to the first moving frame", "ms", moved)], "page");
    })
    .await;
}
