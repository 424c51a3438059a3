//! A lab as a figure in an article on a phone, with real touch events.

use std::time::Duration;

use netsplit_seeds::one_in;
use serde_json::json;

use crate::harness::{Host, Page, Spot, dist, tell};

const FRAME: &str = "document.querySelector('netsplit-lab').frame";
const SENTENCE: &str = "document.querySelector('.stage-say').textContent";

/// Opens an article with one lab, and enters its frame.
async fn article(page: &Page, scenario: &str) {
    let html = format!(
        "<!doctype html><html lang=en><meta charset=utf-8><meta name=viewport content='width=device-width'>\
         <title>An article</title><script src=embed.js></script><body style='margin: 16px; height: 4000px'>\
         <h1>An article</h1><netsplit-lab scenario={scenario}></netsplit-lab>"
    );
    let site = Host::new().with_folder(&dist()).with_page("/article.html", html).open("127.0.0.1");
    page.use_a_finger(375, 667).await;
    page.visit(&format!("{site}article.html")).await;
    let height = "document.querySelector('netsplit-lab').offsetHeight";
    let reserved = page.look(height).await;
    page.until(
        "the lab is there",
        "document.querySelector('netsplit-lab').shadowRoot.querySelector('.live')",
    )
    .await;
    assert_eq!(page.at_rest(height).await, reserved, "the article does not jump");
    page.enter(FRAME).await;
    page.until("the lab is complete", "all('.outcome').length > 1 && all('.lab')[0] && field(/^Time$/)")
        .await;
}

/// Swipes upwards from a spot of the frame, and waits until the article has scrolled. Then scrolls back.
async fn scroll_by_swipe(page: &Page, from: Spot) {
    page.touch(from, Spot { y: from.y - 70.0, ..from }).await;
    page.leave().await;
    page.until(&format!("a swipe from {from:?} has scrolled the article"), "scrollY > 30").await;
    scroll_back(page).await;
}

/// Swipes upwards from a spot of the frame, and returns how far the article has scrolled. Then scrolls back.
async fn swipe(page: &Page, from: Spot) -> f64 {
    swipe_after(page, 0.0, from).await
}

/// The same with a finger that first rests for so many seconds.
async fn swipe_after(page: &Page, rest: f64, from: Spot) -> f64 {
    page.touch_after(rest, from, Spot { y: from.y - 70.0, ..from }).await;
    page.leave().await;
    scroll_back(page).await
}

/// Returns how far the article was scrolled, and enters the lab again.
async fn scroll_back(page: &Page) -> f64 {
    let scrolled = page.at_rest("[scrollY]").await[0].as_f64().expect("it is a number");
    page.script("scrollTo(0, 0);").await;
    page.enter(FRAME).await;
    scrolled
}

#[tokio::test]
async fn a_swipe_scrolls_the_article_unless_a_hold_or_a_tool_has_armed_it() {
    tell("article-swipes", async |story| {
        let page = story.cold().await;
        article(&page, "raft/lab").await;
        let before = page.moment().await;
        let (people, size) =
            (page.look("people()").await, Spot::of(&page.look("({ x: innerWidth, y: innerHeight })").await));
        let grid = (0..100).map(|it| Spot {
            x: size.x * (f64::from(it % 10) + 0.5) / 10.0,
            y: size.y * (f64::from(it / 10) + 0.5) / 10.0,
        });
        let mut places = Vec::from_iter(one_in(23, grid));
        places.extend([page.person("n4").await.at, page.person("c1").await.at]);
        for part in [".invitation", ".track"] {
            places.push(Spot::of(&page.look(&format!("middle('{part}')")).await));
        }
        for place in places {
            scroll_by_swipe(&page, place).await;
        }
        assert_eq!((page.moment().await, page.look("walls().length").await), (before, json!(0)));
        assert_eq!(page.look("people()").await, people);

        let server = page.person("n4").await.at;
        assert!(swipe_after(&page, 0.4, server).await == 0.0);
        assert!(page.person("n4").await.at.y < server.y - 50.0);

        page.tap("button(/^More controls$/)").await;
        page.tap("button(/^wall$/)").await;
        let middle = Spot::of(&page.look("middle('.stage-svg')").await);
        assert_eq!(swipe(&page, Spot { x: middle.x + 30.0, y: middle.y + 40.0 }).await, 0.0);
        page.until("the chosen tool has drawn a wall", "walls().length === 1").await;
    })
    .await;
}

#[tokio::test]
async fn a_hold_of_any_length_drags_the_wall_and_a_flick_over_it_scrolls() {
    /// A point of the wall's line that has no handle, button or server within a finger's reach.
    const ON_WALL: &str = "((line) => Array.from({ length: 100 }, (_, part) =>
        line.getPointAtLength(line.getTotalLength() * part / 100).matrixTransform(line.getScreenCTM()))
      .map(({ x, y }) => ({ x, y }))
      .find(({ x, y }) => [-12, 0, 12].every((down) => document.elementFromPoint(x, y + down) === line))
    )(all('.wall-hit')[0])";
    const MENU: &str = "all('[role=menu]').length";
    tell("article-holds", async |story| {
        let page = story.cold().await;
        article(&page, "raft/lab").await;
        page.tap("document.querySelector('.invitation')").await;
        page.script("window.longPresses = 0; addEventListener('contextmenu', () => longPresses++, true);")
            .await;
        let wall_x = async || Spot::of(&page.at_rest("middle('.wall-hit')").await).x;
        let on_wall = async || Spot::of(&page.at_rest(ON_WALL).await);
        let middle = Spot::of(&page.look("middle('.stage-svg')").await);
        for (millis, across) in [(300, -40.0), (1_000, 40.0), (2_000, -40.0)] {
            let (from, before) = (on_wall().await, wall_x().await);
            // More up or down than across, because a finger that starts sideways needs no hold.
            let to = Spot { x: from.x + across, y: from.y + 60.0_f64.copysign(middle.y - from.y) };
            page.script("longPresses = 0;").await;
            page.hold(Duration::from_millis(millis), from, to).await;
            let (long_presses, moved) = (page.look("longPresses").await, wall_x().await - before);
            println!("hold of {millis} ms: long presses {long_presses}, the wall moves by {moved:.0} px");
            assert!(millis < 1_000 || long_presses == 1, "the browser makes a long press");
            assert!(moved / across > 0.25 && page.look(MENU).await == 0, "{millis} ms");
        }
        let before = wall_x().await;
        scroll_by_swipe(&page, on_wall().await).await;
        assert!((wall_x().await - before).abs() < 1.0, "a flick leaves the wall where it is");

        let server = page.person("n4").await.at;
        page.hold(Duration::from_secs(1), server, server).await;
        page.until("a long press without a move opens the menu", MENU).await;
    })
    .await;
}

#[tokio::test]
async fn in_each_lab_a_finger_drops_the_wall_uses_the_control_and_removes_the_wall() {
    tell("article-labs", async |story| {
        let page = story.cold().await;
        for (scenario, control, effect) in one_in(
            3,
            [
                ("register/lab-cp", "button(/^AP$/)", "/stale one|other side’s writes/"),
                ("quorum-replication/lab-nrw", "field(/^R$/)", "/and cannot write/"),
                ("raft/lab", "field(/^Servers$/)", "/of 4 servers|No side|same side|cut off/"),
            ],
        ) {
            article(&page, scenario).await;
            page.until("it says what to try", &format!("/Tap or drag the wall/.test({SENTENCE})")).await;
            let wall = page.spot("document.querySelector('.invitation')").await;
            let between = page.person("n1").await.at.towards(page.person("n2").await.at, 0.45);
            page.touch_after(0.4, wall, Spot { y: between.y + 30.0, ..between }).await;
            page.until("it says what the wall has caused", &format!("/too few/.test({SENTENCE})")).await;
            assert_eq!(page.look("small_targets(44)").await, json!([]), "{scenario}");

            page.tap(control).await;
            if control.starts_with("field") {
                // The list of a phone is the system's own, and out of a test's reach.
                page.keys(&["ArrowUp", "Enter"]).await;
            }
            page.until("the setting has had its effect", &format!("{effect}.test({SENTENCE})")).await;
            page.picture(&format!("article-{}", scenario.replace('/', "-"))).await;

            page.tap("document.querySelector('.wall-remove')").await;
            page.until("the wall waits again", "walls().length === 0 && all('.invitation')[0]").await;
            page.tap("document.querySelector('.invitation')").await;
            page.until("a tap raises it", "walls().length === 1").await;
            page.tap("grip('node:n1')").await;
            page.until("the menu is short", "all('.menu-item').length === 4").await;
            page.tap("button(/^More…$/)").await;
            page.until("the rest is one tap away", "all('.menu-item').length > 10").await;
            page.leave().await;
        }
    })
    .await;
}
