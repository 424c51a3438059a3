//! The page in a browser: it opens, runs, pauses, and shares what it shows.

use gloo::timers::future::TimeoutFuture;
use netsplit_scenarios::gallery::FIRST;
use wasm_bindgen_test::wasm_bindgen_test;

use crate::harness::Page;

#[wasm_bindgen_test]
async fn the_bare_page_shows_a_leader_and_plays_by_itself() {
    let page = Page::open("").await;
    assert_eq!(page.shows("data-playing"), "1");
    let opened = page.shows("data-time-ns");
    page.until("time passes", || page.shows("data-time-ns") != opened).await;
    page.until("there is a leader", || page.text().contains("leader, term")).await;
}

#[wasm_bindgen_test]
async fn pausing_ends_the_animation_and_steps_go_on_from_there() {
    let page = Page::open("").await;
    page.until("time passes", || page.shows("data-step") != "0").await;
    page.click("[aria-label='Pause']");
    page.until("it pauses", || page.shows("data-playing") == "0").await;
    let (time, digest) = (page.shows("data-time-ns"), page.shows("data-digest"));
    TimeoutFuture::new(200).await;
    assert_eq!((page.shows("data-time-ns"), page.shows("data-digest")), (time, digest.clone()));
    page.click("[aria-label='One event forward']");
    page.until("the step is shown", || page.shows("data-digest") != digest).await;
    page.click("[aria-label='One event back']");
    page.until("the old digest is back", || page.shows("data-digest") == digest).await;
}

#[wasm_bindgen_test]
async fn the_shared_link_opens_the_same_moment() {
    let page = Page::open(&format!("#scenario={FIRST}&t=800000")).await;
    let seen = (page.shows("data-digest"), page.shows("data-time-ns"));
    let again = page.reopen_from_link().await;
    assert_eq!((again.shows("data-digest"), again.shows("data-time-ns")), seen);
    assert_eq!(again.shows("data-playing"), "0");
}

#[wasm_bindgen_test]
async fn a_bad_link_is_told_and_the_page_is_alive() {
    let page = Page::open("#s=z1.cut").await;
    assert!(page.text().contains("truncated"), "{}", page.text());
    page.click("[aria-label='Play']");
    page.until("it plays", || page.shows("data-playing") == "1").await;
}

#[wasm_bindgen_test]
async fn nothing_on_the_page_has_a_style_attribute() {
    let page = Page::open(&format!("#scenario={FIRST}&t=900000")).await;
    page.click(".crumb");
    page.until("the gallery opens", || page.has(".chapters")).await;
    // The stage gets its row heights through the CSS object model, which the policy allows.
    assert!(!page.has("[style]:not(.stage)"), "a strict policy would block it");
}
