//! The screenshots in the docs.

use super::keep;
use crate::harness::{Page, tell};

/// Each file, with the size of the window and the address.
const SCREENSHOTS: [(&str, (u32, u32), &str); 3] = [
    ("minority-leader-dark.png", (1366, 650), "?theme=dark#scenario=raft/minority-leader&step=300"),
    ("service-map.png", (1440, 900), "?theme=light#scenario=services/shop&t=10000000"),
    ("blockchain.png", (880, 560), "?embed=1&theme=light#scenario=script/blockchain-fork&t=12500000"),
];

#[tokio::test]
async fn of_the_docs() {
    tell("tour-picture", async |story| {
        for (name, (width, height), address) in SCREENSHOTS {
            let page = story.cold().await;
            page.resize(width, height).await;
            page.go(address).await;
            page.until("everybody is on the stage", "people().length > 2").await;
            keep(name, &at_rest(&page).await);
        }
    })
    .await;
}

/// Two identical screenshots mean that all animation has stopped.
async fn at_rest(page: &Page) -> Vec<u8> {
    let mut before = Vec::new();
    loop {
        page.script_later("setTimeout(arguments[0], 1000);").await;
        let now = page.client().screenshot().await.expect("a browser shows pictures");
        if now == before {
            return now;
        }
        before = now;
    }
}
