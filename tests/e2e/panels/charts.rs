//! The charts of a retry storm: running to the end, filling the page, and seeking in a chart.

use crate::appearance::look::violations;
use crate::harness::link::fragment;
use crate::harness::{Page, Spot, tell};

/// Seven requests a second for 120 s, at a server that pauses from 40 to 45 s.
const STORM: &str = include_str!("../../../crates/netsplit-view/tests/metrics/retry_storm.json");
const PLOT: &str = "document.querySelector('.chart-plot').getBoundingClientRect()";

#[tokio::test]
async fn a_load_runs_to_its_end_and_its_charts_fill_the_page_and_move_the_cursor() {
    tell("charts", async |story| {
        let page = story.fresh().await;
        open_at_the_end(&page, "light", 1440, 900).await;
        page.picture("charts-in-the-drawer").await;
        let low = page.look(&format!("{PLOT}.height")).await;
        page.click("button(/^Fill the page$/)").await;
        page.until("the charts have grown", &format!("{PLOT}.height > 2 * {low}")).await;

        let spot =
            format!("({{ x: Math.round({PLOT}.left + {PLOT}.width / 4), y: Math.round({PLOT}.top + 20) }})");
        page.click_at(Spot::of(&page.look(&spot).await)).await;
        page.until("the cursor is at 30 s", "Math.abs(moment().time_ns - 30e9) < 0.5e9").await;
        let stretch = "tidy(document.querySelector('.chart-stretch').textContent)";
        page.until("the values there are read", &format!("{stretch} === 'from 28.000 s until 32.000 s'"))
            .await;
        let slider = "field(/^Charts of load/)";
        page.until("the charts are as long as before", &format!("{slider}.ariaValueMax === '120000'")).await;
        page.keys(&["ArrowRight", "ArrowRight"]).await;
        page.until("keys move it too", "Math.abs(moment().time_ns - 32.4e9) < 0.5e9").await;

        page.keys(&["Escape"]).await;
        page.until("the stage is back", "isShown(document.querySelector('.area-stage'))").await;
    })
    .await;
}

#[tokio::test]
async fn charts_that_fill_the_page_look_as_they_should_and_are_accessible() {
    tell("charts-look", async |story| {
        let page = story.fresh().await;
        let mut complaints = Vec::new();
        for (theme, width, height) in [("light", 1440, 900), ("dark", 1024, 768), ("dark", 390, 844)] {
            open_at_the_end(&page, theme, width, height).await;
            page.click("button(/^Fill the page$/)").await;
            page.until("the stage has given way", "!isShown(document.querySelector('.area-stage'))").await;
            page.picture(&format!("charts-{theme}-{width}x{height}")).await;
            complaints.extend(violations(&page).await.into_iter().map(|it| format!("{width}: {it}")));
        }
        assert!(complaints.is_empty(), "{complaints:#?}");
    })
    .await;
}

async fn open_at_the_end(page: &Page, theme: &str, width: u32, height: u32) {
    let link = fragment(&serde_json::from_str(STORM).expect("it is JSON"));
    page.resize(width, height).await;
    page.go(&format!("?theme={theme}{link}&step=0")).await;
    page.open_panel("metrics").await;
    page.click("button(/^Run to the end$/)").await;
    page.until("the run is over", "moment().time_ns >= 120e9").await;
    let is_marked = "document.querySelector('.chart-fault-name')?.textContent === 'n1 paused'";
    page.until("the pause is marked", is_marked).await;
}
