//! Nothing is animated when nothing should move.

use serde_json::{Value, json};

use crate::harness::{Page, link, tell};

#[tokio::test]
async fn while_paused_no_frame_is_asked_for() {
    tell("paused-is-at-rest", async |story| {
        let page = story.open("").await;
        page.leader().await;
        assert!(frames_in_a_second(&page).await > 5, "while it plays, frames are drawn");
        page.pause().await;
        assert_eq!(frames_in_a_second(&page).await, 0, "while it rests, none is");
    })
    .await;
}

/// Returns the number of animation frames that the page requests in one second.
async fn frames_in_a_second(page: &Page) -> u64 {
    let asked = page
        .script_later(
            "const done = arguments[0];
             const ask = window.requestAnimationFrame;
             let asked = 0;
             window.requestAnimationFrame = (paint) => { asked += 1; return ask.call(window, paint); };
             setTimeout(() => { window.requestAnimationFrame = ask; done(asked); }, 1000);",
        )
        .await;
    asked.as_u64().expect("a count")
}

#[tokio::test]
async fn the_canvas_is_painted_only_while_messages_move() {
    tell("canvas-at-rest", async |story| {
        // Timers and messages are so slow that no event occurs during the counted frames.
        let slow = link::fragment(&json!({
            "schema": 1,
            "clients": [],
            "until": 60_000_000_000_u64,
            "network": { "link": { "delay": { "constant": 10_000_000_000_u64 } } },
            "params": { "election_timeout_min": 10_000_000_000_u64, "election_timeout_max": 11_000_000_000_u64 },
        }));
        let page = story.open(&format!("?speed=0.01{slow}&t=1")).await;
        let empty = paintings_in_sixty_frames(&page).await;
        // The stage may change nine times a second, and sixty frames take a busy machine several seconds.
        assert!(empty < 30, "without a message it is painted {empty} times");
        page.go(&format!("?speed=0.01{slow}&t=12000000")).await;
        let moving = paintings_in_sixty_frames(&page).await;
        assert!(moving > 50, "with messages it is painted {moving} times");
    })
    .await;
}

async fn paintings_in_sixty_frames(page: &Page) -> u64 {
    page.play().await;
    let paintings = page
        .script_later(
            "const done = arguments[0];
             const context = document.querySelector('.stage-canvas').getContext('2d');
             const clear = context.clearRect;
             let [paintings, frames] = [0, 0];
             context.clearRect = (...area) => { paintings += 1; clear.apply(context, area); };
             const wait = () => (frames++ < 60 ? requestAnimationFrame(wait) : done(paintings));
             wait();",
        )
        .await;
    paintings.as_u64().expect("a count")
}

#[tokio::test]
async fn under_reduced_motion_nothing_starts_by_itself_and_play_goes_event_by_event() {
    tell("reduced-motion", async |story| {
        let page = story.cold().await;
        let reduced = json!({ "features": [{ "name": "prefers-reduced-motion", "value": "reduce" }] });
        page.dev_tools("Emulation.setEmulatedMedia", reduced).await;
        for address in ["", "?play=1"] {
            page.go(address).await;
            assert_eq!(page.look("isPlaying()").await, Value::Bool(false), "{address:?} starts by itself");
        }
        page.script(
            "window.steps = [];
             new MutationObserver(() => window.steps.push(moment().step))
               .observe(document.querySelector('main'), { attributeFilter: ['data-step'] });",
        )
        .await;
        page.play().await;
        page.until("some events have happened", "window.steps.length >= 4").await;
        let steps = page.look("window.steps.slice(0, 4).map((step) => step - window.steps[0])").await;
        assert_eq!(steps, json!([0, 1, 2, 3]), "one event after the other");
    })
    .await;
}
