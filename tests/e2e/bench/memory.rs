//! What the page holds while it plays an hour, and whether it stands still meanwhile.

use std::time::Duration;

use netsplit_tests::bench::Row;
use serde_json::json;
use tokio::time::sleep;

use super::{cluster, keep, metric, metrics};
use crate::harness::{Page, Story, tell, tell_within};

/// Gets hold of the module's memory, which the page keeps to itself. A part that is loaded late shares it.
/// Notes the tasks that browsers call long.
const WATCH: &str = "
  new PerformanceObserver((tasks) => {
    for (const task of tasks.getEntries()) {
      if (task.startTime >= window.watched_since) window.long_tasks.push(task.duration);
    }
  }).observe({ type: 'longtask' });
  for (const name of ['instantiate', 'instantiateStreaming']) {
    const real = WebAssembly[name].bind(WebAssembly);
    WebAssembly[name] = async (...given) => {
      const made = await real(...given);
      window.module_memory ??= (made.instance ?? made).exports.memory;
      return made;
    };
  }";

/// Above this, browsers call a task long.
const LONG_MS: f64 = 50.0;
const HOUR: Duration = Duration::from_secs(3_600);
/// When memory is looked at, by quarters of the hour.
const QUARTERS: [&str; 5] =
    ["at first", "after 15 minutes", "after 30 minutes", "after 45 minutes", "after an hour"];

#[tokio::test]
async fn an_hour_of_virtual_time() {
    tell("bench-memory", async |story| {
        keep(&play_an_hour(story, "5 nodes", &cluster::five(), 100).await, "page");
    })
    .await;
}

/// What grows here is not the history of clients, nor the log of their commands.
#[tokio::test]
async fn an_hour_without_clients() {
    tell("bench-memory-idle", async |story| {
        keep(&play_an_hour(story, "5 nodes, no clients", &cluster::idle(), 100).await, "page");
    })
    .await;
}

/// A hundred times as many frames: this finds what each of them leaves behind.
#[tokio::test]
async fn an_hour_of_real_time() {
    tell_within(2 * HOUR, "bench-hour", async |story| {
        keep(&play_an_hour(story, "5 nodes", &cluster::five(), 1).await, "page, real time");
    })
    .await;
}

async fn play_an_hour(story: &Story, name: &str, fragment: &str, speed: u32) -> Vec<Row> {
    let page = story.fresh().await;
    page.dev_tools("Performance.enable", json!({})).await;
    page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": WATCH })).await;
    page.go(&format!("?play=1&speed={speed}{fragment}")).await;
    let (mut rows, mut long_tasks) = (Vec::new(), Vec::new());
    for (quarter, when) in (0..).zip(QUARTERS) {
        // To open the page, and to collect its garbage by force, is no part of playing.
        page.script("window.long_tasks = []; window.watched_since = performance.now();").await;
        let played = play_until(&page, HOUR * quarter / 4).await;
        if quarter > 0 {
            rows.extend(played.rows(&format!("{name} at ×{speed}, quarter {quarter}")));
        }
        long_tasks.extend(played.long_tasks);
        let (module, heap) = held(&page).await;
        rows.push(Row::new(format!("memory, {name}, {when}: module"), "MB", vec![module]));
        rows.push(Row::new(format!("memory, {name}, {when}: script heap"), "MB", vec![heap]));
    }
    let longest = long_tasks.iter().map(|task| task.ms).fold(0.0, f64::max);
    rows.extend([
        Row::new(format!("memory, {name}: events"), "events", vec![page.moment().await.step as f64]),
        Row::new(format!("longest task above 50 ms, {name}, an hour at ×{speed}"), "ms", vec![longest]),
    ]);
    rows
}

/// What the main thread did in a part of the hour.
struct Played {
    long_tasks: Vec<LongTask>,
    /// Seconds on a core.
    worked: f64,
}

struct LongTask {
    ms: f64,
    /// How long tasks had no core between the two looks that this one lay between: the most that the machine took of it.
    without_core_ms: f64,
}

impl Played {
    /// Tasks of a long run become more with every quarter, and have a core; those of a busy machine do not.
    fn rows(&self, when: &str) -> [Row; 3] {
        let with_core = self.long_tasks.iter().filter(|task| task.ms - task.without_core_ms > LONG_MS);
        [
            Row::new(format!("tasks above 50 ms, {when}"), "tasks", vec![self.long_tasks.len() as f64]),
            Row::new(format!("tasks above 50 ms on a core, {when}"), "tasks", vec![with_core.count() as f64]),
            Row::new(format!("main thread on a core, {when}"), "s", vec![self.worked]),
        ]
    }
}

/// Lets the page play up to this virtual time.
async fn play_until(page: &Page, end: Duration) -> Played {
    let clocks = async || metrics(page, ["TaskDuration", "ThreadTime"]).await;
    let mut played = Played { long_tasks: Vec::new(), worked: 0.0 };
    let mut before = clocks().await;
    while Duration::from_nanos(page.moment().await.time_ns) < end {
        sleep(Duration::from_millis(500)).await;
        let tasks = page.look("window.long_tasks.splice(0)").await;
        let tasks: Vec<f64> = serde_json::from_value(tasks).expect("milliseconds");
        let now = clocks().await;
        let (in_tasks, on_core) = (now[0] - before[0], now[1] - before[1]);
        let without_core_ms = (in_tasks - on_core).max(0.0) * 1e3;
        played.long_tasks.extend(tasks.into_iter().map(|ms| LongTask { ms, without_core_ms }));
        played.worked += on_core;
        before = now;
    }
    played
}

/// Megabytes of the module's memory and of the script heap, after the garbage is gone.
async fn held(page: &Page) -> (f64, f64) {
    page.dev_tools("HeapProfiler.collectGarbage", json!({})).await;
    let module = page.look("window.module_memory.buffer.byteLength").await;
    (module.as_f64().expect("the module has memory") / 1e6, metric(page, "JSHeapUsedSize").await / 1e6)
}
