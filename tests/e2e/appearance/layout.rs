//! The stage in the windows that people have: nothing is covered, clipped or struck through, and the nodes of the
//! three labs' protocols show what they mean.

use std::collections::BTreeMap;
use std::time::Duration;

use netsplit_scenarios::gallery::gallery;
use netsplit_seeds::{combinations, one_in};
use serde_json::json;

use super::look::texts;
use super::views::{MOMENT, View, open, view};
use crate::harness::{Page, tell, tell_within};

const CHECKS: &str = concat!(include_str!("overlaps.js"), include_str!("layout.js"));
/// Width, height and options.
const WINDOWS: [(u32, u32, &str); 7] = [
    (1366, 650, ""),
    (1536, 730, ""),
    (1920, 950, ""),
    (820, 1100, ""),
    (390, 664, ""),
    (844, 390, ""),
    (700, 450, "&embed=1"),
];

const BEHIND_WALLS: [View; 3] = [
    view("Raft", MOMENT, &[]),
    view("CAP", "#scenario=register/cp-minority&t=1500000", &[]),
    view("quorums", "#scenario=quorum-replication/lab&t=3500000", &[]),
];
const OTHERS: [View; 5] = [
    view("a form", MOMENT, &["grip('node:c1')", "button(/Send a request/)"]),
    view("a second branch", MOMENT, &["grip('node:n2')", "button(/^Crash$/)"]),
    view("a lesson", "#lesson=cap/2", &[]),
    view("regions", "#scenario=raft/three-regions&t=2000000", &[]),
    view("a script", "#scenario=script/lease-lock&t=1000000", &[]),
];

#[tokio::test]
async fn the_stage_is_legible_in_every_window() {
    tell("layout", async |story| {
        let page = story.fresh().await;
        let mut complaints = Vec::new();
        let with_meaning = BEHIND_WALLS.iter().map(|view| (view, true));
        let views = with_meaning.chain(OTHERS.iter().map(|view| (view, false)));
        for ((view, needs_meaning), (width, height, options)) in combinations(views, &WINDOWS) {
            page.resize(width, height).await;
            show(&page, view, options).await;
            complaints.extend(faults(&page, view.name, width, needs_meaning).await);
        }
        assert!(complaints.is_empty(), "{complaints:#?}");
    })
    .await;
}

#[tokio::test]
async fn the_stage_is_legible_in_every_chapter() {
    tell_within(Duration::from_mins(20), "layout-chapters", async |story| {
        let page = story.fresh().await;
        let firsts = BTreeMap::from_iter(gallery().iter().rev().map(|item| (item.topic, item)));
        let mut complaints = Vec::new();
        for (item, (width, height, options)) in combinations(one_in(2, firsts.into_values()), &WINDOWS) {
            let micros = (item.record().expect("it opens").scenario.until.0 / 2_000).min(2_000_000);
            let address = format!("#scenario={}&t={micros}", item.path).leak();
            page.resize(width, height).await;
            show(&page, &view(item.path, address, &[]), options).await;
            complaints.extend(faults(&page, item.path, width, false).await);
        }
        assert!(complaints.is_empty(), "{complaints:#?}");
    })
    .await;
}

#[tokio::test]
async fn on_a_laptop_the_stage_has_most_of_the_window_and_large_servers() {
    tell("layout-laptop", async |story| {
        let page = story.fresh().await;
        page.resize(1366, 650).await;
        for (address, least) in
            [("", 0.6), ("#lesson=cap/2", 0.45), ("#scenario=script/bully-election", 0.45)]
        {
            show(&page, &view("laptop", address, &[]), "").await;
            let number =
                async |expression: &str| page.look(expression).await.as_f64().expect("it is a number");
            let area = number("all('.stage')[0].clientWidth * all('.stage')[0].clientHeight").await;
            assert!(area >= least * 1366.0 * 650.0, "{address}: {area}");
            assert!(number("all('.node-body')[0].getBoundingClientRect().width").await >= 64.0, "{address}");
        }
    })
    .await;
}

#[tokio::test]
async fn the_first_screen_has_few_controls_and_words_and_metrics_and_answers_share_a_tab() {
    tell("layout-controls", async |story| {
        let page = story.fresh().await;
        page.resize(1366, 650).await;
        for lab in ["?1#scenario=quorum-replication/lab-nrw", "?2#scenario=register/lab-cp", ""] {
        page.go(lab).await;
        page.until("both verdicts and the lab are there", "all('.outcome').length > 1 && all('.lab')[0]")
            .await;
        let seen = ".filter((it) => it.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && !it.closest('.unseen'))";
        let controls = format!("all('button, a[href], input, select, [role=slider]'){seen}.map(nameOf)");
        let controls = texts(&page.look(&controls).await);
        assert!(controls.len() <= 14, "{lab}: {controls:?}");
        let own_words = "[...it.childNodes].flatMap((node) => node.data?.match(/\\S*\\p{L}\\S*/gu) ?? [])";
        let words = texts(&page.look(&format!("all('.app :not(title)'){seen}.flatMap((it) => {own_words})")).await);
        assert!(words.len() <= 90, "{lab}: {words:?}");
}
        page.click("button(/^Pause$/)").await;
        page.open_panel("metrics").await;
        for (view, content) in [("Answers", ".answers"), ("Charts", ".metrics")] {
            page.click(&format!("button(/^{view}$/)")).await;
            page.until(
                view,
                &format!("all('{content}')[0] && named('.tab[aria-selected=true]', /^Metrics$/)"),
            )
            .await;
        }
    })
    .await;
}

#[tokio::test]
async fn a_phone_held_sideways_has_a_stage_and_scrolls_to_the_rest() {
    tell("look-sideways", async |story| {
        let page = story.open(MOMENT).await;
        for (width, height) in [(640, 300), (844, 390)] {
            page.resize(width, height).await;
            let stage = page.at_rest("document.querySelector('main').clientHeight").await;
            assert!(stage.as_u64() >= Some(200), "at {width} × {height} the stage is {stage} pixels high");
            let wheel = json!({ "type": "mouseWheel", "x": 20, "y": 20, "deltaX": 0, "deltaY": 600 });
            page.dev_tools("Input.dispatchMouseEvent", wheel).await;
            let end = "document.querySelector('.app').getBoundingClientRect().bottom";
            page.until("the end of the page is in sight", &format!("{end} <= innerHeight")).await;
            page.script("scrollTo(0, 0);").await;
        }
    })
    .await;
}

async fn faults(page: &Page, name: &str, width: u32, needs_meaning: bool) -> Option<String> {
    let found = texts(
        &page.script(&format!("{CHECKS} return overlaps().concat(layoutFaults({needs_meaning}));")).await,
    );
    if found.is_empty() {
        return None;
    }
    page.picture(&format!("layout-{}-{width}", name.replace(['/', ' '], "-"))).await;
    Some(format!("{name} at {width}: {found:?}"))
}

async fn show(page: &Page, view: &View, options: &str) {
    assert!(open(page, view, &format!("en{options}&motion=reduce")).await, "{} does not open", view.name);
    page.until("the verdicts are there", "document.querySelector('.outcome')").await;
    // The stage is redrawn one frame after it learns its size.
    page.script_later("requestAnimationFrame(() => requestAnimationFrame(() => arguments[0]()));").await;
}
