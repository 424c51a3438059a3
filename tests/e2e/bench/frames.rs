//! Script time per frame and the number of dropped frames during playback.

use std::time::Duration;

use hdrhistogram::Histogram;
use netsplit_tests::bench::Row;
use serde_json::{Value, json};
use tokio::time::sleep;

use super::{cluster, keep};
use crate::harness::{Page, tell};

/// Measures each frame from the page's callback until the resulting work ends, before the browser paints.
const WATCH: &str = "
  const request = window.requestAnimationFrame.bind(window);
  let began = null;
  window.frames_seen = [];
  window.requestAnimationFrame = (callback) => {
    const id = request((now) => {
      if (began?.now !== now) began = { now, at: performance.now() };
      callback(now);
    });
    request((now) => {
      if (began?.now !== now) return;
      const script = performance.now() - began.at;
      const last = window.frames_seen.at(-1);
      if (last?.now === now) last.script = script; else window.frames_seen.push({ now, script });
    });
    return id;
  };";

/// The number and length of the samples, taken after a one-second warm-up.
const TIMES: usize = 3;
const LONG: Duration = Duration::from_secs(5);
/// Duration of a frame at 60 Hz.
const FRAME_MS: f64 = 1_000.0 / 60.0;

#[tokio::test]
async fn five_nodes() {
    tell("bench-frames-5", async |story| {
        watch("5 nodes", &cluster::five(), &story.cold().await).await;
    })
    .await;
}

#[tokio::test]
async fn fifty_nodes() {
    tell("bench-frames-50", async |story| {
        watch("50 nodes", &cluster::fifty(), &story.cold().await).await;
    })
    .await;
}

#[tokio::test]
async fn fifty_nodes_and_two_thousand_messages() {
    tell("bench-frames-crowded", async |story| {
        watch("50 nodes, 2,000 messages", &cluster::crowded(), &story.cold().await).await;
    })
    .await;
}

#[tokio::test]
async fn the_cap_lab_with_a_wall() {
    tell("bench-frames-lab", async |story| {
        let page = story.cold().await;
        page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": WATCH })).await;
        let mut seen = Vec::new();
        for _ in 0..TIMES {
            page.visit("about:blank").await;
            page.go("#scenario=register/lab-cp").await;
            page.click("document.querySelector('.invitation')").await;
            seen.push(sample(&page).await);
        }
        keep(&rows("CAP lab with a wall", &seen), "page");
    })
    .await;
}

async fn sample(page: &Page) -> Value {
    page.until("it plays", "isPlaying()").await;
    sleep(Duration::from_secs(1)).await;
    page.script("window.frames_seen.length = 0;").await;
    sleep(LONG).await;
    page.look("window.frames_seen").await
}

async fn watch(what: &str, fragment: &str, page: &Page) {
    page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": WATCH })).await;
    for speed in [1, 10] {
        let mut seen = Vec::new();
        for _ in 0..TIMES {
            // Navigate away so that the page restarts.
            page.visit("about:blank").await;
            page.go(&format!("?play=1&speed={speed}{fragment}")).await;
            seen.push(sample(page).await);
        }
        keep(&rows(&format!("{what} at ×{speed}"), &seen), "page");
    }
}

fn rows(what: &str, seen: &[Value]) -> Vec<Row> {
    let each = |measure: &dyn Fn(&Value) -> f64| seen.iter().map(measure).collect::<Vec<f64>>();
    let quantile = |part| each(&move |frames| script(frames).value_at_quantile(part) as f64 / 1_000.0);
    vec![
        Row::new(
            format!("frame script, {what}: mean"),
            "ms",
            each(&|frames| script(frames).mean() / 1_000.0),
        ),
        Row::new(format!("frame script, {what}: p50"), "ms", quantile(0.5)),
        Row::new(format!("frame script, {what}: p95"), "ms", quantile(0.95)),
        Row::new(format!("frame script, {what}: longest"), "ms", quantile(1.0)),
        Row::new(format!("frames dropped, {what}"), "%", each(&dropped)),
    ]
}

/// Returns the script time per frame, in microseconds.
fn script(frames: &Value) -> Histogram<u64> {
    let mut histogram = Histogram::new(3).expect("three digits are a precision");
    for frame in frames.as_array().into_iter().flatten() {
        let micros = frame["script"].as_f64().unwrap_or(0.0) * 1_000.0;
        histogram.record(micros as u64).expect("a histogram of this kind grows");
    }
    histogram
}

/// Returns how many frames were dropped relative to a 60 Hz display.
fn dropped(frames: &Value) -> f64 {
    let frames = frames.as_array().map_or(&[][..], Vec::as_slice);
    let at = |frame: Option<&Value>| frame.and_then(|frame| frame["now"].as_f64()).unwrap_or(0.0);
    let wanted = ((at(frames.last()) - at(frames.first())) / FRAME_MS).round() + 1.0;
    (1.0 - frames.len() as f64 / wanted).max(0.0) * 100.0
}
