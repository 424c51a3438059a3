//! How soon the page is there, as `cargo xtask figures` tells it: on a desk, and on a phone with a slow line. Each
//! time in a fresh profile, from a host that compresses; nothing here is judged.

use netsplit_tests::bench::Row;
use serde_json::{Value, json};

use crate::bench::keep;
use crate::harness::{FIRST_MOVEMENT, Page, Site, tell};

/// Begins before the page's own scripts, so that nothing is missed.
const WATCH: &str = "
  window.long_tasks = [];
  new PerformanceObserver((list) => window.long_tasks.push(...list.getEntries()
    .map(({ startTime, duration }) => ({ startTime, duration })))).observe({ type: 'longtask', buffered: true });";
/// What is known some time after the first movement, when the rest of the page has come, too.
const FIGURES: &str = "(() => {
    const paint = (name) => performance.getEntriesByName(name)[0].startTime;
    const contentful = paint('first-contentful-paint');
    const moved = window.firstMovement;
    const loaded = [performance.getEntriesByType('navigation')[0], ...performance.getEntriesByType('resource')];
    const tasks = window.long_tasks.filter(({ startTime }) => startTime < moved + 5_000);
    return {
      weight: loaded.filter(({ responseEnd }) => responseEnd > 0 && responseEnd < moved)
        .reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0) / 1_000,
      paint: paint('first-paint'),
      contentful,
      moved,
      blocked: tasks.filter(({ startTime }) => startTime > contentful)
        .reduce((sum, { duration }) => sum + duration - 50, 0),
      longest: Math.max(0, ...tasks.map(({ duration }) => duration)),
      longest_since: Math.max(0, ...tasks.filter(({ startTime }) => startTime > moved).map(({ duration }) => duration)),
    };
  })()";
const NAMES: [(&str, &str, &str); 7] = [
    ("weight", "weight until the first movement", "kB"),
    ("paint", "first paint", "ms"),
    ("contentful", "first contentful paint", "ms"),
    ("moved", "first moving frame", "ms"),
    ("blocked", "total blocking time, until 5 s after", "ms"),
    ("longest", "longest task", "ms"),
    ("longest_since", "longest task after the first movement", "ms"),
];
const TIMES: usize = 5;
/// On a slow line each takes long.
const TIMES_SLOW: usize = 3;

#[tokio::test]
async fn on_a_desk() {
    tell("figures-desk", async |story| {
        let site = Site::with_page("figures-desk", "/");
        let mut seen = Vec::new();
        for _ in 0..TIMES {
            let page = story.fresh_alone().await;
            seen.push(measured(&page, &site).await);
        }
        keep(&rows(&seen), "desktop");
    })
    .await;
}

#[tokio::test]
async fn on_a_phone() {
    tell("figures-phone", async |story| {
        let site = Site::with_page("figures-phone", "/");
        let mut seen = Vec::new();
        for _ in 0..TIMES_SLOW {
            let page = story.fresh_alone().await;
            page.be_a_phone().await;
            seen.push(measured(&page, &site).await);
        }
        keep(&rows(&seen), "phone, slow 4G");
    })
    .await;
}

async fn measured(page: &Page, site: &Site) -> Value {
    for source in [WATCH, FIRST_MOVEMENT] {
        page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": source })).await;
    }
    page.visit(&site.url("")).await;
    page.until("something moves", "window.firstMovement").await;
    page.until("five seconds have gone", "performance.now() > window.firstMovement + 5_500").await;
    page.look(FIGURES).await
}

fn rows(seen: &[Value]) -> Vec<Row> {
    let values = |key: &str| seen.iter().filter_map(|figures| figures[key].as_f64()).collect();
    NAMES.into_iter().map(|(key, what, unit)| Row::new(what, unit, values(key))).collect()
}
