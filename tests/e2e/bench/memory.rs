//! The page's memory use and stalls while it plays an hour.

use std::time::Duration;

use netsplit_tests::bench::Row;
use serde_json::json;
use tokio::time::sleep;

use super::{cluster, keep, metric, metrics};
use crate::harness::{Page, Story, tell, tell_within};

/// Captures the module's memory, which the page does not expose. Lazily loaded parts share this memory. Also
/// records long tasks, which browsers define as those above 50 ms.
const WATCH: &str = "
  new PerformanceObserver((tasks) => {
    for (const task of tasks.getEntries()) {
      if (task.startTime >= window.watched_since) window.long_tasks.push(task.duration);
    }
  }).observe({ type: 'longtask' });
  WebAssembly.Instance = class extends WebAssembly.Instance {
    constructor(...given) {
      super(...given);
      window.module_memory ??= this.exports.memory;
    }
  };";

/// Metrics for the main thread's task time and CPU time, in seconds.
const CLOCKS: [&str; 2] = ["TaskDuration", "ThreadTime"];
const HOUR: Duration = Duration::from_secs(3_600);
/// The points at which memory is sampled, every quarter of an hour.
const QUARTERS: [&str; 5] =
    ["at first", "after 15 minutes", "after 30 minutes", "after 45 minutes", "after an hour"];

#[tokio::test]
async fn an_hour_of_virtual_time() {
    tell("bench-memory", async |story| {
        keep(&play_an_hour(story, "5 nodes", &cluster::five(), 100).await, "page");
    })
    .await;
}

/// Any growth here is not caused by the client history or by the log of client commands.
#[tokio::test]
async fn an_hour_without_clients() {
    tell("bench-memory-idle", async |story| {
        keep(&play_an_hour(story, "5 nodes, no clients", &cluster::idle(), 100).await, "page");
    })
    .await;
}

/// Renders a hundred times as many frames, which exposes per-frame leaks.
#[tokio::test]
async fn an_hour_of_real_time() {
    tell_within(2 * HOUR, "bench-hour", async |story| {
        keep(&play_an_hour(story, "5 nodes", &cluster::five(), 1).await, "page, real time");
    })
    .await;
}

async fn play_an_hour(story: &Story, name: &str, fragment: &str, speed: u32) -> Vec<Row> {
    let page = story.cold().await;
    page.dev_tools("Performance.enable", json!({})).await;
    page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": WATCH })).await;
    page.go(&format!("?play=1&speed={speed}{fragment}")).await;
    let (mut rows, mut long_tasks) = (Vec::new(), Vec::new());
    for (quarter, when) in (0..).zip(QUARTERS) {
        // Opening the page and forcing garbage collection do not count as playback.
        page.script("window.long_tasks = []; window.watched_since = performance.now();").await;
        let before = metrics(&page, CLOCKS).await;
        while Duration::from_nanos(page.moment().await.time_ns) < HOUR * quarter / 4 {
            sleep(Duration::from_millis(500)).await;
        }
        let tasks = page.look("window.long_tasks").await;
        let tasks: Vec<f64> = serde_json::from_value(tasks).expect("milliseconds");
        let now = metrics(&page, CLOCKS).await;
        if quarter > 0 {
            // A long run has more long tasks in each successive quarter; on a busy machine, tasks wait for a core.
            let (in_tasks, on_core) = (now[0] - before[0], now[1] - before[1]);
            let when = format!("{name} at ×{speed}, quarter {quarter}");
            rows.extend([
                Row::new(format!("tasks above 50 ms, {when}"), "tasks", vec![tasks.len() as f64]),
                Row::new(format!("main thread in tasks, {when}"), "s", vec![in_tasks]),
                Row::new(format!("main thread on a core, {when}"), "s", vec![on_core]),
            ]);
        }
        long_tasks.extend(tasks);
        let (module, heap) = held(&page).await;
        rows.push(Row::new(format!("memory, {name}, {when}: module"), "MB", vec![module]));
        rows.push(Row::new(format!("memory, {name}, {when}: script heap"), "MB", vec![heap]));
    }
    let longest = long_tasks.iter().copied().fold(0.0, f64::max);
    rows.extend([
        Row::new(format!("memory, {name}: events"), "events", vec![page.moment().await.step as f64]),
        Row::new(format!("longest task above 50 ms, {name}, an hour at ×{speed}"), "ms", vec![longest]),
    ]);
    rows
}

/// Returns the size of the module's memory and of the script heap after garbage collection, in megabytes.
async fn held(page: &Page) -> (f64, f64) {
    page.dev_tools("HeapProfiler.collectGarbage", json!({})).await;
    let module = page.look("window.module_memory.buffer.byteLength").await;
    (module.as_f64().expect("the module has memory") / 1e6, metric(page, "JSHeapUsedSize").await / 1e6)
}
