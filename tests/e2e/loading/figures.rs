//! The load times that `cargo xtask figures` reports: on a desktop, and on a phone with a slow connection.
//! Each uses a fresh profile and a host that compresses; no result is asserted.

use std::fs;
use std::path::Path;
use std::time::Duration;

use netsplit_tests::bench::Row;
use serde_json::{Value, json};

use crate::bench::keep;
use crate::harness::{Page, Site, Story, hurry, tell_within};

/// The address of each way in, and the elements that its visitor waits for besides the cluster.
type WayIn = (&'static str, &'static str, &'static [&'static str]);

const LAB: &[&str] = &[".lab", ".outcome"];
const LABS: [WayIn; 4] = [
    ("start page", "", LAB),
    ("CAP lab", "#scenario=register/lab-cp", LAB),
    ("CAP embed", "?embed=1#scenario=register/lab-cp", LAB),
    ("quorum lab", "#scenario=quorum-replication/lab-nrw", LAB),
];
const OTHERS: [WayIn; 6] = [
    ("Raft link", "#scenario=raft/minority-leader@1", &[]),
    ("Raft embed", "?embed=1#scenario=raft/minority-leader@1", &[]),
    ("lesson", "#lesson=first-cut", &[".lesson-beat"]),
    ("PBFT link", "#scenario=pbft/four-servers", &[]),
    ("service map", "#scenario=services/shop", &[]),
    ("script", "#scenario=script/bully-election", &[]),
];

/// Runs before the page's own scripts. `seen` records the first frame in which each element had a size, the first in
/// which all of `awaited` had one too, and the time of the last click.
const WATCH: &str = "{
    window.long_tasks = [];
    new PerformanceObserver((list) => window.long_tasks.push(...list.getEntries()
      .map(({ startTime, duration }) => ({ startTime, duration })))).observe({ type: 'longtask', buffered: true });
    window.seen = {};
    addEventListener('click', ({ timeStamp }) => { seen.click = timeStamp; }, true);
    const THINGS = { picture: '.shell-picture > .is-shown, .stage-svg .node', run: '.stage-svg .node', wall: '.wall-label', link: 'dialog[open] input' };
    const isShown = (selector) => document.querySelector(selector)?.getClientRects().length;
    const look = () => {
      for (const [name, selector] of Object.entries(THINGS)) {
        if (!seen[name] && isShown(selector)) seen[name] = performance.now();
      }
      if (seen.run && awaited.every(isShown)) seen.complete ??= performance.now();
      requestAnimationFrame(look);
    };
    look();
  }";
/// A file counts towards the size if it had loaded by the time the page was complete.
const FIGURES: &str = "(() => {
    const loaded = [performance.getEntriesByType('navigation')[0], ...performance.getEntriesByType('resource')];
    const longest = (tasks) => Math.max(0, ...tasks.map(({ duration }) => duration));
    const since = (time) => time && time - seen.run;
    return {
      weight: loaded.filter(({ responseEnd }) => responseEnd > 0 && responseEnd < seen.complete)
        .reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0) / 1_000,
      picture: seen.picture,
      run: seen.run,
      complete: seen.complete,
      longest: longest(long_tasks.filter(({ startTime }) => startTime < seen.run)),
      longest_since: longest(long_tasks.filter(({ startTime }) => startTime >= seen.run)),
      click: since(seen.click),
      wall: since(seen.wall),
      link: since(seen.link),
    };
  })()";

/// A key of [`FIGURES`], its description, and its unit.
type Figure = (&'static str, &'static str, &'static str);

const OF_ALL: [Figure; 3] =
    [("weight", "weight until complete", "kB"), ("run", "cluster", "ms"), ("complete", "complete", "ms")];
const OF_LABS: [Figure; 2] =
    [("picture", "first picture", "ms"), ("longest", "longest task until the cluster", "ms")];
const IN_A_HURRY: [Figure; 4] = [
    ("click", "Share is tapped, after the run appeared", "ms"),
    ("wall", "the wall stands", "ms"),
    ("link", "the link is shown", "ms"),
    ("longest_since", "longest task until 10 s after the run appeared", "ms"),
];
const PHONE: &str = "phone, slow 4G";
const TIMES: usize = 3;
const LONGEST: Duration = Duration::from_secs(900);

#[tokio::test]
async fn on_a_desk() {
    let ways = [&LABS[..], &OTHERS].concat();
    tell_within(LONGEST, "figures-desk", async move |story| {
        visit(story, &Site::with_page("figures", "/"), &ways, "desktop", async |_| {}).await;
    })
    .await;
}

#[tokio::test]
async fn on_a_phone() {
    let ways = [&LABS[..], &OTHERS].concat();
    tell_within(LONGEST, "figures-phone", async move |story| {
        visit(story, &Site::with_page("figures", "/"), &ways, PHONE, Page::be_a_phone).await;
    })
    .await;
}

/// GitHub Pages has no brotli.
#[tokio::test]
async fn on_a_phone_with_gzip() {
    tell_within(LONGEST, "figures-gzip", async |story| {
        let site = Site::with_page("figures-gzip", "/");
        remove_brotli(&site.file(""));
        visit(story, &site, &LABS, "phone, gzip", Page::be_a_phone).await;
    })
    .await;
}

fn remove_brotli(folder: &Path) {
    for path in fs::read_dir(folder).expect("the site can be listed").flatten().map(|entry| entry.path()) {
        if path.is_dir() {
            remove_brotli(&path);
        } else if path.extension().is_some_and(|ending| ending == "br") {
            fs::remove_file(path).expect("target/ can be written to");
        }
    }
}

async fn visit(story: &Story, site: &Site, ways: &[WayIn], place: &str, become_it: impl AsyncFn(&Page)) {
    for &(way, suffix, awaited) in ways {
        let mut seen = Vec::new();
        for _ in 0..TIMES {
            let page = watched(story, awaited).await;
            become_it(&page).await;
            page.visit(&site.url(suffix)).await;
            page.until("the page is complete", "seen.complete").await;
            seen.push(page.look(FIGURES).await);
        }
        keep(&rows(way, &OF_ALL, &seen), place);
        if awaited == LAB {
            keep(&rows(way, &OF_LABS, &seen), place);
        }
    }
}

#[tokio::test]
async fn on_a_phone_in_a_hurry() {
    tell_within(LONGEST, "figures-hurry", async |story| {
        let site = Site::with_page("figures-hurry", "/");
        let plan = hurry::Plan::rehearsed(story, &site.url("")).await;
        let mut seen = Vec::new();
        for _ in 0..TIMES {
            let page = watched(story, &[]).await;
            page.be_a_phone().await;
            plan.carry_out(&page, &site.url("")).await;
            page.until("the rest has had time to arrive", "performance.now() > seen.run + 10_000").await;
            seen.push(page.look(FIGURES).await);
        }
        keep(&rows("in a hurry", &IN_A_HURRY, &seen), PHONE);
    })
    .await;
}

/// Raises the lab's wall as soon as the lab is complete, and asks for the first explanation that it offers.
const FIRST_WALL: &str = "{
    const find = (selector) => document.querySelector(selector);
    const steps = [
      ['invited', () => seen.complete && find('.invitation')],
      ['cut', () => seen.wall],
      ['asked', () => find('.outcome[data-why]')],
      ['explained', () => find('.explanation-save:enabled')],
    ];
    const look = () => {
      const [name, isDue] = steps.find(([name]) => !seen[name]) ?? [];
      const due = isDue?.();
      if (due) seen[name] = performance.now();
      if (name === 'invited' || name === 'asked') due?.click?.();
      requestAnimationFrame(look);
    };
    look();
  }";
const OF_FIRST_WALL: [Figure; 3] = [
    ("cut", "the wall stands, after the tap", "ms"),
    ("asked", "Why? is offered, after the wall", "ms"),
    ("explained", "the explanation is shown, after the tap", "ms"),
];

#[tokio::test]
async fn on_a_phone_with_a_first_wall() {
    tell_within(LONGEST, "figures-first-wall", async |story| {
        let site = Site::with_page("figures-first-wall", "/");
        for (way, suffix, awaited) in [LABS[0], LABS[1], LABS[3]] {
            let mut seen = Vec::new();
            for _ in 0..TIMES {
                let page = watched(story, awaited).await;
                page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": FIRST_WALL })).await;
                page.be_a_phone().await;
                page.visit(&site.url(suffix)).await;
                page.until("the wall stands", "seen.cut").await;
                page.until("the explanation is shown", "seen.explained").await;
                let waits = "({ cut: seen.wall - seen.invited, asked: seen.asked - seen.wall, explained: seen.explained - seen.asked })";
                seen.push(page.look(waits).await);
            }
            keep(&rows(way, &OF_FIRST_WALL, &seen), PHONE);
        }
    })
    .await;
}

async fn watched(story: &Story, awaited: &[&str]) -> Page {
    let page = story.fresh_alone().await;
    let source = format!("window.awaited = {}; {WATCH}", json!(awaited));
    page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": source })).await;
    page
}

fn rows(way: &str, figures: &[Figure], seen: &[Value]) -> Vec<Row> {
    let values = |key: &str| seen.iter().filter_map(|figures| figures[key].as_f64()).collect();
    figures.iter().map(|(key, what, unit)| Row::new(format!("{way}: {what}"), unit, values(key))).collect()
}
