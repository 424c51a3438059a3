//! The web workers of searches and batches.

use crate::harness::tell;

/// Collects in `window.outcomes` the outcome of each run that a worker finishes.
const WATCH_WORKERS: &str = "window.outcomes = [];
    window.Worker = class extends Worker {
      constructor(script) {
        super(script);
        this.addEventListener('message', ({ data }) => {
          const [, reply] = JSON.parse(data);
          if (reply.done) outcomes.push(JSON.parse(reply.done));
        });
      }
    };";

#[tokio::test]
async fn a_worker_loads_a_lazy_protocol_and_makes_runs_of_a_search_and_of_a_batch() {
    tell("workers-search", async |story| {
        let page = story.cold().await;
        page.go("#scenario=register/cp-lab&step=60").await;
        page.alter(WATCH_WORKERS).await;
        page.choose_in_menu("/^Find a run$/").await;
        page.click("button(/^Search$/)").await;
        page.until("a worker has finished a run", "outcomes.length > 0").await;

        page.click("button(/^Cancel$/)").await;
        page.click("button(/^Metrics$/)").await;
        page.until("the panel is drawn", "button(/^Run them$/)").await;
        page.script("button(/^Run them$/).click()").await;
        page.until("a worker has measured a seed", "outcomes.some((outcome) => outcome.Ok?.readings.length)")
            .await;

        page.click("button(/^Events$/)").await;
        page.until("the panel is gone", "!document.querySelector('.seeds-tools')").await;
        page.click("button(/^Metrics$/)").await;
        page.until("the results have outlived their panel", "document.querySelector('.seeds-spreads .bar')")
            .await;
    })
    .await;
}
