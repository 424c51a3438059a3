//! Presenting: large words, a pointer that still hits what it points at, and the presenter's remote.

use serde_json::json;

use crate::harness::tell;

/// The sizes of the stage's words on the screen that are below 24 pixels.
const SMALL_WORDS: &str = "all('.stage text, .stage-say p, .outcome b, .lab p').filter(isShown).map((text) =>
    parseFloat(getComputedStyle(text).fontSize) * all('.app')[0].getBoundingClientRect().width / all('.app')[0].offsetWidth)
  .filter((size) => size < 24)";

/// Two presses of Esc before the page has handled either, as happens when it is busy.
const ESCAPE_TWICE: &str = "[1, 2].map(() =>
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true, cancelable: true })))";

#[tokio::test]
async fn a_presentation_is_large_and_follows_the_pointer_and_the_remote() {
    tell("presenting", async |story| {
        let page = story.fresh().await;
        page.resize(1920, 1080).await;
        page.go("?present=1&play=0#scenario=raft/lab").await;
        page.until("the lab is complete", "all('.outcome').length > 1 && all('.lab')[0]").await;
        assert_eq!(page.look(SMALL_WORDS).await, json!([]));
        assert_eq!(page.look("all('.bar, .tab, .tool').length").await, json!(0));

        let (from, to) = page.stroke_round(&["n2", "c2"]).await;
        page.drag(from, to).await;
        page.let_go().await;
        page.until("the wall is where it was drawn", "/n2, Bob( \\||$)/.test(walls()[0])").await;
        page.picture("presenting").await;

        let before = page.leader().await.term();
        page.keys(&["PageDown"]).await;
        page.leader_after(before, &["n2"]).await;
        page.keys(&["PageUp"]).await;
        page.until(
            "it is back at the wall",
            "/A wall goes up|is cut off/.test(all('.stage-say')[0].textContent)",
        )
        .await;
        page.look(ESCAPE_TWICE).await;
        page.until("the presentation has ended", "all('.bar')[0]").await;
    })
    .await;
}

#[tokio::test]
async fn the_menu_presents_a_lesson_in_full_screen() {
    tell("presenting-lesson", async |story| {
        let page = story.cold().await;
        page.go("#lesson=cap").await;
        let first = page.until("the beat is there", "all('.lesson-beat')[0]?.textContent").await;
        page.choose_in_menu("/^Present$/").await;
        page.until("it fills the screen", "document.fullscreenElement && all('.presenting .lesson')[0]")
            .await;
        page.keys(&["PageDown"]).await;
        page.until("the next beat is shown", &format!("all('.lesson-beat')[0].textContent !== {first}"))
            .await;
        page.click("button(/^Stop presenting$/)").await;
        page.until("the page is back", "!document.fullscreenElement && all('.bar')[0] && all('.lesson')[0]")
            .await;
    })
    .await;
}
