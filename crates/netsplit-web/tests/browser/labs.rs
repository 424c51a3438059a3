//! The main job: a wall is dragged onto each lab, the verdicts follow, and the link brings both back.

use gloo::timers::future::TimeoutFuture;
use netsplit_scenarios::gallery::labs::LABS;
use netsplit_view::geometry::Point;
use netsplit_web::browser::address;
use wasm_bindgen_test::wasm_bindgen_test;

use crate::harness::Page;

/// A wall that is dropped on a lab, and what the lab must then show.
struct Case {
    lab: &'static str,
    /// The wall is dropped halfway between these servers.
    between: [&'static str; 2],
    /// The nodes on its left and on its right.
    sides: [&'static str; 2],
    /// How the verdicts on consistency and availability begin at the end of the run.
    verdicts: [&'static str; 2],
}

const CP: Case = Case {
    lab: "register/lab-cp",
    between: ["n3", "n1"],
    sides: ["n3 c1", "n1 n2 c2"],
    verdicts: ["✓ Consistent", "✗ Unavailable for c1"],
};
const AP: Case = Case { lab: "register/lab-ap", verdicts: ["✗ Not consistent", "✓ Available"], ..CP };
const QUORUMS: Case = Case { lab: "quorum-replication/lab-nrw", ..CP };
const RAFT: Case = Case {
    lab: "raft/lab",
    between: ["n4", "n1"],
    sides: ["n4 n5 c1", "n1 n2 n3 c2"],
    verdicts: ["✓ Correct", "✗ Unavailable for c1"],
};

const WALL: &str = "[data-grip^='wall:']";

impl Case {
    /// Opens the lab, paused after its first answers.
    async fn open(&self, options: &str) -> Page {
        let page = Page::open(&format!("?speed=50{options}#scenario={}&t=1000000", self.lab)).await;
        let is_green = || verdicts(&page).iter().all(|verdict| verdict.starts_with('✓'));
        page.until("the lab is healthy", is_green).await;
        page
    }

    async fn drop_wall(&self, page: &Page) {
        let [left, right] = self.between.map(|id| format!("[data-grip='node:{id}'] .node-body"));
        let (left, right) = (page.centre(&left).await, page.centre(&right).await);
        let target = Point::new(left.x.midpoint(right.x), left.y.midpoint(right.y));
        page.drag(page.centre(".area-tools [data-grip]").await, target).await;
        page.until("a wall stands", || page.has(WALL)).await;
        self.assert_cut(page);
    }

    /// Asserts that the links that are shown as cut are those that cross the wall.
    fn assert_cut(&self, page: &Page) {
        let nodes = self.sides.join(" ");
        let is_left = |id| self.sides[0].contains(id);
        let pairs = nodes.split(' ').flat_map(|one| nodes.split(' ').map(move |other| (one, other)));
        let links = pairs.map(|(one, other)| {
            (format!("[data-grip='link:{one}:{other}']"), is_left(one) != is_left(other))
        });
        let shown = Vec::from_iter(links.filter(|(link, _)| page.has(link)));
        assert!(shown.iter().any(|(_, crosses)| *crosses), "{}: no link crosses the wall", self.lab);
        for (link, crosses) in shown {
            assert_eq!(
                page.has(&format!("{link}[aria-label*='cut both ways']")),
                crosses,
                "{}: {link}",
                self.lab
            );
        }
    }

    async fn play_to_the_verdicts(&self, page: &Page) {
        let start = page.shows("data-time-ns");
        page.click("[aria-label='Play']");
        page.until("the run is over", || {
            page.shows("data-playing") == "0" && page.shows("data-time-ns") != start
        })
        .await;
        self.until_judged(page).await;
    }

    async fn until_judged(&self, page: &Page) {
        let are_shown =
            || verdicts(page).iter().zip(self.verdicts).all(|(shown, start)| shown.starts_with(start));
        page.until(&format!("{} says {:?}", self.lab, self.verdicts), are_shown).await;
    }
}

fn verdicts(page: &Page) -> [String; 2] {
    [".correctness .outcome", ".availability .outcome"].map(|card| page.text_of(card))
}

#[wasm_bindgen_test]
async fn a_wall_dragged_onto_each_lab_turns_a_verdict_and_the_link_reopens_that_run() {
    for &lab in LABS.iter().flat_map(|lab| lab.paths) {
        let case = [CP, AP, QUORUMS, RAFT].into_iter().find(|case| case.lab == lab).expect(lab);
        let page = case.open("").await;
        case.drop_wall(&page).await;
        case.play_to_the_verdicts(&page).await;

        let digest = page.shows("data-digest");
        let again = page.reopen_from_link().await;
        again.until("the same moment is shown", || again.shows("data-digest") == digest).await;
        case.assert_cut(&again);
        case.until_judged(&again).await;
    }
}

#[wasm_bindgen_test]
async fn the_verdict_leads_to_the_first_request_of_the_outage_that_the_timeline_marks() {
    let page = Page::open("#scenario=register/cp-minority&t=1500000").await;
    page.until("c1 is not served", || verdicts(&page)[1].starts_with("✗ Unavailable for c1")).await;
    let mark = page.text_of(".track-outages");
    assert!(mark.ends_with("outages: c1"), "{mark}");
    page.click(".availability .outcome");
    page.until("it is explained", || page.text_of(".explanation-head").starts_with("Why c1")).await;
    page.click(".findings button");
    page.until("the cursor is at the first refusal", || verdicts(&page)[1].contains("1 refused")).await;
    assert_eq!(page.text_of(".track-outages"), mark, "going back removes no outage");
}

#[wasm_bindgen_test]
async fn an_embedded_lab_takes_a_wall_and_leaves_the_address_alone() {
    let page = AP.open("&embed=1&play=0").await;
    assert!(page.has(".app.in-frame") && !page.has(".bar"));
    let before = address::fragment();
    AP.drop_wall(&page).await;
    AP.play_to_the_verdicts(&page).await;
    // A page writes its address half a second after a change, and timers fire in order.
    TimeoutFuture::new(1_000).await;
    assert_eq!(address::fragment(), before);
}
