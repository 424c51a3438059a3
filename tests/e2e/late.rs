//! The half of the module that arrives late: nobody waits for it, and nobody misses it.

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::sleep;

use crate::harness::{FIRST_MOVEMENT, Host, Page, Person, Story, dist, tell};

/// As if the line were so slow that the late half comes when it is let through: `letThrough()`.
const HELD_UP: &str = "const fetchAnything = window.fetch;
  const way = new Promise((open) => { window.letThrough = open; });
  window.fetch = (what, ...how) =>
    String(what).includes('_late.wasm') ? way.then(() => fetchAnything(what, ...how)) : fetchAnything(what, ...how);";
/// As if the machine stood still before each look at a clock. Yew then lets frames and observers in between any two
/// pieces of its work, and takes branches that it takes nowhere else.
const STALLING: &str = "{
    const [now, nextFrame] = [performance.now.bind(performance), requestAnimationFrame.bind(window)];
    let stalled = 0;
    performance.now = () => now() + (stalled += 120);
    Date.now = () => Math.floor(performance.timeOrigin + performance.now());
    window.requestAnimationFrame = (draw) => nextFrame((time) => draw(time + stalled));
  }";
/// Whether the page shows that it will do something later.
const IS_BUSY: &str = "document.body.matches('[aria-busy=true]')";
/// What stands for the page once it cannot go on.
const OVERLAY: &str = "document.querySelector('.failure-text')";
/// How the late half was asked for, and when.
const REQUESTS: &str = "performance.getEntriesByType('resource')
  .filter((entry) => entry.name.includes('_late.wasm'))
  .map((entry) => ({ by: entry.initiatorType, at: entry.startTime }))";

async fn before_its_scripts(page: &Page, script: &str) {
    page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": script })).await;
}

/// Fails unless the bare page gets through this without its late half. What runs also depends on when the frames come: a
/// busy machine may need more than was ever seen to run, but not every time.
async fn needs_nothing_late(story: &Story, what: &str, visit: impl AsyncFn(&Page)) -> Page {
    for _ in 0..3 {
        let page = story.fresh_alone().await;
        before_its_scripts(&page, HELD_UP).await;
        visit(&page).await;
        if page.look("netsplit.awaitsRest").await == true {
            return page;
        }
    }
    panic!("the late half had to be waited for {what}");
}

/// Waits until the stage has changed so often.
async fn plays_on(page: &Page, pictures: usize) {
    let time = "document.querySelector('main').dataset.timeNs";
    for _ in 0..pictures {
        let before = page.look(time).await;
        page.until("the run goes on", &format!("{time} !== {before}")).await;
    }
}

#[tokio::test]
async fn the_first_movement_needs_nothing_late_and_the_rest_comes_by_itself() {
    tell("late-half", async |story| {
        let page = needs_nothing_late(story, "at the start", async |page| {
            before_its_scripts(page, FIRST_MOVEMENT).await;
            page.go("").await;
            page.until("something moves", "window.firstMovement").await;
            page.until("a wall is offered", "document.querySelector('.invitation')").await;
        })
        .await;
        page.script("letThrough();").await;
        page.until("the page is whole", "netsplit.awaitsRest === false").await;
    })
    .await;
}

#[tokio::test]
async fn a_slow_machine_that_stands_still_again_and_again_needs_nothing_late() {
    tell("late-half-stalling", async |story| {
        needs_nothing_late(story, "with clocks that stall", async |page| {
            before_its_scripts(page, STALLING).await;
            page.dev_tools("Emulation.setCPUThrottlingRate", json!({ "rate": 4 })).await;
            page.go("").await;
            plays_on(page, 30).await;
        })
        .await;
    })
    .await;
}

#[tokio::test]
async fn a_phone_that_is_small_or_turned_needs_nothing_late() {
    tell("late-half-turned", async |story| {
        needs_nothing_late(story, "in another size", async |page| {
            page.resize(667, 375).await;
            page.go("").await;
            for (width, height) in [(375, 667), (320, 480), (932, 430), (1180, 820), (820, 1180)] {
                plays_on(page, 3).await;
                page.resize(width, height).await;
            }
            plays_on(page, 3).await;
        })
        .await;
    })
    .await;
}

#[tokio::test]
async fn a_page_that_shall_not_move_by_itself_starts_whole() {
    tell("late-half-still", async |story| {
        let page = story.fresh().await;
        let features = json!([{ "name": "prefers-reduced-motion", "value": "reduce" }]);
        page.dev_tools("Emulation.setEmulatedMedia", json!({ "features": features })).await;
        page.go("").await;
        assert_eq!(page.look(&format!("{REQUESTS}.map((request) => request.by)")).await, json!(["fetch"]));
    })
    .await;
}

#[tokio::test]
async fn the_late_half_comes_by_itself_from_a_host_that_does_not_know_modules() {
    tell("late-half-unnamed", async |story| {
        let site = Host::new().with_folder(&dist()).without_kind(".wasm").open("127.0.0.1");
        let page = story.fresh().await;
        page.visit(&site).await;
        page.until("the page is whole", "window.netsplit?.awaitsRest === false").await;
    })
    .await;
}

#[tokio::test]
async fn what_is_done_before_the_late_half_is_there_is_done_once_it_is() {
    tell("late-half-held-up", async |story| {
        let page = story.fresh().await;
        before_its_scripts(&page, HELD_UP).await;
        page.go("").await;
        page.click("button(/^Pause$/)").await;
        page.click("button(/^Share$/)").await;
        page.until("the page says that it will", IS_BUSY).await;
        let time = "document.querySelector('main').dataset.timeNs";
        let before = page.look(time).await;
        page.until("meanwhile the run goes on", &format!("{time} !== {before}")).await;
        page.script("letThrough();").await;
        page.until("the dialog shows a link", "field(/^Link to this run$/)?.value").await;
        page.until("nothing is left to do", &format!("!({IS_BUSY})")).await;
        assert_eq!(page.look("isPlaying()").await, false);
        let requests = page.look(REQUESTS).await;
        assert_eq!(requests.as_array().map(Vec::len), Some(1), "{requests}");
    })
    .await;
}

#[tokio::test]
async fn what_runs_protocols_that_are_a_text_comes_with_the_first_of_them_and_nobody_waits() {
    tell("late-engine", async |story| {
        const ENGINE: &str = "performance.getEntriesByType('resource')
          .filter((entry) => entry.name.includes('engine_late')).map((entry) => entry.initiatorType)";
        let page = story.open("#scenario=raft/minority-leader").await;
        page.click("all('[role=tab]').find((tab) => /History/.test(tab.textContent))").await;
        let before = page.moment().await.time_ns;
        page.until("the run goes on", &format!("moment().time_ns > {before} + 50000000")).await;
        assert_eq!(page.look(ENGINE).await, json!([]));
        page.script("location.hash = '#scenario=script/new-protocol';").await;
        page.until("its text is there", "document.querySelector('script-editor')").await;
        assert_eq!(page.look(ENGINE).await, json!(["fetch"]));
    })
    .await;
}

#[tokio::test]
async fn what_was_opened_last_stays_though_something_older_arrives_after_it() {
    tell("late-engine-held-up", async |story| {
        let page = story.fresh().await;
        before_its_scripts(&page, &HELD_UP.replace("_late.wasm", "engine_late.wasm")).await;
        page.go("").await;
        page.until("the page is whole", "window.netsplit?.awaitsRest === false").await;
        page.script("location.hash = '#scenario=script/new-protocol';").await;
        page.until("the page says that it will", IS_BUSY).await;
        page.script("location.hash = '#scenario=raft/minority-leader';").await;
        page.until("the second is there", "/minority leader/.test(document.title)").await;
        page.script("letThrough();").await;
        page.until("the first could be there", &format!("!({IS_BUSY})")).await;
        sleep(Duration::from_millis(500)).await;
        assert_eq!(page.look("/minority leader/.test(document.title)").await, true);
    })
    .await;
}

#[tokio::test]
async fn a_wall_drawn_by_finger_on_a_slow_phone_right_after_the_start_stands() {
    tell("late-half-on-a-phone", async |story| {
        // A machine that is busy besides may need more than was ever seen to run, but not every time.
        let mut asked_for = Vec::new();
        for _ in 0..3 {
            let page = story.fresh_alone().await;
            page.be_a_phone().await;
            page.dev_tools("Emulation.setTouchEmulationEnabled", json!({ "enabled": true })).await;
            page.go("").await;
            page.until("a first picture", "document.querySelector('main[data-time-ns]')").await;
            sleep(Duration::from_millis(500)).await;
            let servers: Vec<_> = page.people().await.into_iter().filter(Person::is_server).collect();
            let (from, to) = page.stroke_round(&[&servers[0].id, &servers[1].id]).await;
            page.touch(from, to).await;
            page.until("a wall stands", "walls().length === 1").await;
            page.picture("late-half-on-a-phone").await;
            let requests = page.look(REQUESTS).await;
            if requests[0]["by"] == "fetch" {
                return;
            }
            asked_for.push(requests);
        }
        panic!("the late half had to be waited for: {asked_for:?}");
    })
    .await;
}

#[tokio::test]
async fn a_late_half_that_cannot_be_had_is_said_with_the_link_to_the_run() {
    tell("late-half-lost", async |story| {
        story.fails_on_purpose();
        let page = story.fresh().await;
        page.dev_tools("Network.enable", json!({})).await;
        page.dev_tools("Network.setBlockedURLs", json!({ "urls": ["*_late.*"] })).await;
        page.go("").await;
        page.click("button(/^Share$/)").await;
        let told = page.until("the overlay is drawn", &format!("{OVERLAY}?.textContent")).await;
        assert!(told.as_str().is_some_and(|text| text.contains("did not arrive")), "{told}");
        assert_ne!(page.look("document.querySelector('.failure-link').value").await, Value::Null);
        page.click("button(/^Copy link$/)").await;
        page.until("its buttons work", "document.querySelector('.failure-status').textContent").await;
    })
    .await;
}
