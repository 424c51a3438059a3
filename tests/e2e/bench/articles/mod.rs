//! An article of ten figures on the slow phone, beside the same article with Mermaid: what the reader waits for until
//! the first figure, and the memory after the tenth. `cargo xtask bench --only articles` prepares and runs it.

mod renderers;
mod site;

use std::time::Duration;

use netsplit_tests::bench::Row;
use serde_json::json;
use tokio::time::sleep;

use super::{keep, metric};
use crate::harness::{Page, Story, tell_within};
use site::{Article, ArticleSite};

const WATCH: &str = include_str!("watch.js");
const FIGURES: usize = 10;
const TIMES: usize = 5;
const LONGEST: Duration = Duration::from_secs(1_800);
/// How long an article is left alone before it counts as at rest.
const REST: Duration = Duration::from_secs(8);

/// What is measured, its unit, and its value in one visit.
type Sample = (String, &'static str, f64);

#[tokio::test]
async fn ten_figures_on_a_phone() {
    tell_within(LONGEST, "bench-articles", async |story| {
        let site = ArticleSite::open().await;
        let mut rows = Vec::new();
        // The articles take turns, so that a busy minute of the machine does not fall on only one of them.
        for _ in 0..TIMES {
            for article in site.articles() {
                for (what, unit, value) in read(story, &site, article).await {
                    add(&mut rows, Row::new(format!("{}: {what}", article.name()), unit, vec![value]));
                }
            }
        }
        keep(&rows, "phone, slow 4G");
    })
    .await;
}

fn add(rows: &mut Vec<Row>, row: Row) {
    match rows.iter_mut().find(|known| known.what == row.what) {
        Some(known) => known.values.extend(row.values),
        None => rows.push(row),
    }
}

/// Opens an article in a new browser, and scrolls to each of its figures.
async fn read(story: &Story, site: &ArticleSite, article: Article) -> Vec<Sample> {
    let page = story.fresh_alone().await;
    let source = format!("{{ {} {WATCH} }}", article.script());
    page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": source })).await;
    page.be_a_phone().await;
    page.visit(&site.url(article)).await;
    // Polling from here would take the slow processor's time.
    let first = page.script_later("article.first.then(arguments[0]);").await;
    let first = first.as_f64().expect("a time in milliseconds");

    // Nothing is timed from here on, and a throttled browser keeps a core busy.
    page.dev_tools("Emulation.setCPUThrottlingRate", json!({ "rate": 1 })).await;
    for index in 0..FIGURES {
        page.script(&format!("article.figure({index}).scrollIntoView();")).await;
        page.until(&format!("figure {} is shown", index + 1), &format!("article.isShown({index})")).await;
    }
    let after_the_tenth = memory(&page, "after the tenth figure").await;
    sleep(REST).await;
    let at_rest = memory(&page, "at rest").await;
    let loading = vec![
        ("weight until the first figure".to_owned(), "kB", weight(&page, &first.to_string()).await),
        ("time until the first figure".to_owned(), "ms", first),
        ("weight of all ten".to_owned(), "kB", weight(&page, "Infinity").await),
    ];
    [loading, after_the_tenth, at_rest].concat()
}

/// Returns the size of the files that had loaded by this time, in kilobytes.
async fn weight(page: &Page, time: &str) -> f64 {
    page.look(&format!("article.bytesUntil({time})")).await.as_f64().expect("a number of bytes") / 1e3
}

/// Measures after garbage collection. The number of frames tells whether the engine was there.
async fn memory(page: &Page, when: &str) -> Vec<Sample> {
    page.dev_tools("Performance.enable", json!({})).await;
    page.dev_tools("HeapProfiler.collectGarbage", json!({})).await;
    let footprint = renderers::footprint();
    let heap = metric(page, "JSHeapUsedSize").await;
    let seen = page.look("[article.moduleBytes(), article.frames()]").await;
    let [modules, frames]: [f64; 2] = serde_json::from_value(seen).expect("two numbers");
    let samples = [
        ("memory", "MB", footprint),
        ("script heap and modules", "MB", Some((heap + modules) / 1e6)),
        ("frames", "frames", Some(frames)),
    ];
    samples
        .into_iter()
        .filter_map(|(what, unit, value)| Some((format!("{what} {when}"), unit, value?)))
        .collect()
}
