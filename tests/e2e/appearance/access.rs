//! Accessibility: axe-core on every view in every theme, narrow and zoomed pages, forced colours, touch
//! target sizes, and drawing a wall by touch.

use serde_json::json;

use super::look::violations_in_themes;
use crate::harness::{Page, Spot, Story, tell};

/// A moment with an active wall, two leaders, and messages in flight.
const MOMENT: &str = "#scenario=raft/minority-leader@1&step=300";

/// The window in which each view is opened.
const WIDE: (u32, u32) = (1440, 900);

/// A window, and an expression for what is wrong in it.
type Check = ((u32, u32), &'static str);

/// What can be pressed is large enough for a finger, and nothing has to be scrolled sideways. At 200 % zoom, the wide
/// window shows 720 by 450.
const SIZES: &[Check] = &[
    (WIDE, "small_targets()"),
    ((390, 844), "small_targets()"),
    ((320, 640), "overflowing()"),
    ((720, 450), "overflowing()"),
];

/// A view: its name, the URL suffix after the theme, the elements to click in order, and its checks beside axe-core.
struct View {
    name: &'static str,
    address: &'static str,
    clicks: &'static [&'static str],
    checks: &'static [Check],
}

const fn view(name: &'static str, address: &'static str, clicks: &'static [&'static str]) -> View {
    View { name, address, clicks, checks: &[] }
}

const fn way_in(name: &'static str, address: &'static str, clicks: &'static [&'static str]) -> View {
    View { name, address, clicks, checks: SIZES }
}

/// Panels beside and under the stage.
const PANELS: [View; 9] = [
    View {
        checks: SIZES.split_at(2).0,
        ..view("space-time", MOMENT, &["named('[role=tab]', /^Space-time$/)"])
    },
    view("history", "#scenario=register/ap-lab&step=300", &["named('[role=tab]', /^History/)"]),
    view("metrics", "#scenario=register/ap-lab&step=300", &["named('[role=tab]', /^Metrics$/)"]),
    view("answers", "#scenario=raft/leader-far-away@1&t=9000000&ask=writes", &[]),
    view("events", MOMENT, &["named('[role=tab]', /^Events$/)"]),
    view("why", MOMENT, &["named('[role=tab]', /^Why/)"]),
    view("settings", MOMENT, &["named('[role=tab]', /^Settings$/)"]),
    view("script", MOMENT, &["named('[role=tab]', /^Faults$/)"]),
    view("find a run", MOMENT, &["button(/^More$/)", "button(/^Find a run$/)"]),
];

/// Dialogs and other overlays.
const DIALOGS: [View; 10] = [
    view(
        "regions",
        "#scenario=raft/three-regions&step=9",
        &["button(/^Settings$/)", "button(/^Regions & load$/)"],
    ),
    view(
        "clients",
        MOMENT,
        &["button(/^Settings$/)", "button(/^Regions & load$/)", "named('dialog button', /^Clients$/)"],
    ),
    view("the gallery", MOMENT, &["crumb()"]),
    view("help", MOMENT, &["button(/^More$/)", "button(/^Help$/)"]),
    view("comparing", MOMENT, &["button(/^More$/)", "button(/^Compare$/)"]),
    view("opening a link", MOMENT, &["crumb()", "button(/^Open a link/)"]),
    view("groups", MOMENT, &["button(/^more$/)", "button(/^groups$/)"]),
    view("sharing", MOMENT, &["button(/^Share$/)"]),
    view("sharing an embed", MOMENT, &["button(/^Share$/)", "named('dialog [role=tab]', /^Embed$/)"]),
    view("sharing a picture", MOMENT, &["button(/^Share$/)", "named('dialog [role=tab]', /^Picture$/)"]),
];

/// The entry points to the page.
const WAYS: [View; 8] = [
    way_in("the stage", MOMENT, &[]),
    way_in("a sequence", "#sequence=old-leader&step=10", &[]),
    way_in("a lesson", "#lesson=first-cut", &[]),
    way_in("a text", "#scenario=script/bully-election&t=3000000", &[]),
    way_in("an embed", "&embed=1#scenario=register/ap-lab", &[]),
    way_in("a menu", MOMENT, &["grip('node:n3')"]),
    way_in("a broken link", "#s=z1.broken", &[]),
    way_in("a bad option", "&speed=much#scenario=register/cp-lab", &[]),
];

#[tokio::test]
async fn axe_finds_nothing_in_the_panels_in_any_theme() {
    tell("access-panels", async |story| look_at(story, &PANELS).await).await;
}

#[tokio::test]
async fn axe_finds_nothing_in_the_dialogs_in_any_theme() {
    tell("access-dialogs", async |story| look_at(story, &DIALOGS).await).await;
}

#[tokio::test]
async fn every_way_in_is_accessible_in_any_theme_to_a_finger_and_in_a_narrow_window() {
    tell("access-ways", async |story| look_at(story, &WAYS).await).await;
}

#[tokio::test]
async fn with_forced_colours_nodes_walls_and_the_focus_can_still_be_seen() {
    tell("access-forced", async |story| {
        let page = story.cold().await;
        let forced = json!({ "features": [{ "name": "forced-colors", "value": "active" }] });
        page.dev_tools("Emulation.setEmulatedMedia", forced).await;
        open(&page, &WAYS[0]).await;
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

/// Checks views in three themes and in their windows, and reports all failures together.
async fn look_at(story: &Story, views: &[View]) {
    let page = story.fresh().await;
    let mut complaints = Vec::new();
    for (view, theme) in netsplit_seeds::combinations(views, &["dark", "contrast"]) {
        page.resize(WIDE.0, WIDE.1).await;
        open(&page, view).await;
        let mut found = violations_in_themes(&page, &[theme]).await;
        for check in view.checks {
            found.extend(faults(&page, view, *check).await);
        }
        if !found.is_empty() {
            page.picture(&format!("access-{}", view.name.replace(' ', "-"))).await;
        }
        complaints.extend(found.into_iter().map(|found| format!("{}, {found}", view.name)));
    }
    assert!(complaints.is_empty(), "{complaints:#?}");
}

/// Checks an open view in another window.
async fn faults(page: &Page, view: &View, ((width, height), wrong): Check) -> Option<String> {
    page.resize(width, height).await;
    // What a click opens depends on the window at that time.
    if !view.clicks.is_empty() && (width, height) != WIDE {
        open(page, view).await;
    }
    page.until("the window has its size", &format!("innerWidth === {width}")).await;
    // The stage is redrawn one frame after it learns its size.
    page.at_rest("document.querySelector('.app').innerHTML.length").await;
    let found = page.look(wrong).await.to_string();
    (found != "[]").then(|| format!("at {width}: {found}"))
}

async fn open(page: &Page, view: &View) {
    let View { address, clicks, .. } = view;
    page.go(&format!("?theme=light&play=0{address}")).await;
    page.until("everybody is on the stage", "people().length > 3").await;
    page.until("all of the page is there", "document.querySelector('.notices')").await;
    for click in *clicks {
        page.until(&format!("there is {click}"), click).await;
        page.click(click).await;
    }
}
