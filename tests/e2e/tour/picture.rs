//! The README's screenshot of the page.

use super::keep;
use crate::harness::tell;

const NAME: &str = "minority-leader-dark.png";
const MOMENT: &str = "?theme=dark#scenario=raft/minority-leader&step=300";

#[tokio::test]
async fn of_the_readme() {
    tell("tour-picture", async |story| {
        let page = story.fresh().await;
        page.resize(1440, 900).await;
        page.go(MOMENT).await;
        page.until("everybody is on the stage", "people().length > 2").await;
        // Two identical screenshots mean that all animation has stopped.
        let mut before = Vec::new();
        loop {
            page.script_later("setTimeout(arguments[0], 300);").await;
            let now = page.client().screenshot().await.expect("a browser shows pictures");
            if now == before {
                return keep(NAME, &now);
            }
            before = now;
        }
    })
    .await;
}
