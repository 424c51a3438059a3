//! Accessibility beyond the checks of every view: forced colours, and drawing a wall by touch.

use serde_json::json;

use super::views::MOMENT;
use crate::harness::{Spot, tell};

#[tokio::test]
async fn with_forced_colours_nodes_walls_and_the_focus_can_still_be_seen() {
    tell("access-forced", async |story| {
        let page = story.cold().await;
        let forced = json!({ "features": [{ "name": "forced-colors", "value": "active" }] });
        page.dev_tools("Emulation.setEmulatedMedia", forced).await;
        page.go(&format!("?theme=light&play=0{MOMENT}")).await;
        page.until("colours are forced", "matchMedia('(forced-colors: active)').matches").await;
        page.tab_to("button(/^Play$/)").await;
        page.picture("access-forced").await;
        let focus = page.look("getComputedStyle(document.activeElement).outlineStyle").await;
        assert_ne!(focus, "none", "the focus has an outline");
        // Drawings use the system's text colour, not one chosen by the page.
        let text = page.look("system_colour('CanvasText')").await;
        for part in [".node-body", ".client-body", ".wall-edge"] {
            let drawn =
                page.look(&format!("getComputedStyle(document.querySelector('{part}')).stroke")).await;
            assert_eq!(drawn, text, "{part}");
        }
    })
    .await;
}

#[tokio::test]
async fn on_a_phone_a_finger_drags_the_wall_onto_the_cluster_and_plays() {
    tell("access-touch", async |story| {
        let page = story.cold().await;
        page.resize(390, 844).await;
        page.dev_tools("Emulation.setTouchEmulationEnabled", json!({ "enabled": true })).await;
        page.go("?play=0#scenario=raft/playground&step=120").await;
        page.until("the invitation is there", "document.querySelector('.invitation')").await;
        let from = page.spot("document.querySelector('.invitation')").await;
        let to = Spot::of(&page.look("middle('main')").await);
        page.touch(from, to).await;
        page.until("a wall stands", "walls().length === 1").await;
        page.picture("access-touch").await;
        let play = page.spot("button(/^Play$/)").await;
        page.touch(play, play).await;
        page.until("it plays", "isPlaying()").await;
    })
    .await;
}
