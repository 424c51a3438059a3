//! The stage in the windows that people have: nothing is covered, clipped or struck through, and the nodes of the
//! three labs' protocols show what they mean.

use super::views::{MOMENT, View, view};
use super::{open, texts};
use crate::harness::{Page, tell};

const CHECKS: &str = concat!(include_str!("overlaps.js"), include_str!("layout.js"));
const WINDOWS: [(u32, u32); 6] = [(1366, 650), (1536, 730), (1920, 950), (820, 1100), (390, 664), (844, 390)];
const EMBED: (u32, u32) = (700, 450);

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
        for ((width, height), options) in
            WINDOWS.map(|size| (size, "en")).into_iter().chain([(EMBED, "en&embed=1")])
        {
            page.resize(width, height).await;
            for (number, view) in BEHIND_WALLS.iter().chain(&OTHERS).enumerate() {
                show(&page, view, options).await;
                let needs_meaning = number < BEHIND_WALLS.len();
                let found = texts(
                    &page
                        .script(&format!("{CHECKS} return overlaps().concat(layoutFaults({needs_meaning}));"))
                        .await,
                );
                if !found.is_empty() {
                    page.picture(&format!("layout-{number}-{width}")).await;
                    complaints.push(format!("{} at {width}: {found:?}", view.name));
                }
            }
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
            show(&page, &view("laptop", address, &[]), "en").await;
            let number =
                async |expression: &str| page.look(expression).await.as_f64().expect("it is a number");
            let area = number("all('.stage')[0].clientWidth * all('.stage')[0].clientHeight").await;
            assert!(area >= least * 1366.0 * 650.0, "{address}: {area}");
            assert!(number("all('.node-body')[0].getBoundingClientRect().width").await >= 64.0, "{address}");
        }
    })
    .await;
}

async fn show(page: &Page, view: &View, options: &str) {
    assert!(open(page, view, &format!("{options}&motion=reduce")).await, "{} does not open", view.name);
    page.until("the verdicts are there", "document.querySelector('.outcome')").await;
    // The stage is redrawn one frame after it learns its size.
    page.script_later("requestAnimationFrame(() => requestAnimationFrame(() => arguments[0]()));").await;
}
