//! The CAP lab: the same wall, drawn by hand, in a design that gives up availability and in one that gives up
//! consistency.

use serde_json::{Value, json};

use crate::appearance::look::sizes;
use crate::appearance::look::violations;
use crate::harness::{Page, Story, tell};

/// The smaller side of the wall.
const MINORITY: [&str; 3] = ["n1", "n2", "c1"];

#[tokio::test]
async fn a_wall_silences_the_minority_of_the_consistent_design_and_no_answer_is_wrong() {
    tell("cap-lab-cp", async |story| {
        let (page, raised) = parted(story, "cp").await;
        page.until("the minority gives up", &says("c1", "[?✗]")).await;
        page.until("the majority goes on", &says("c2", "✓")).await;
        // Before the pause: a request that the wall caught halfway times out, and only the next one is refused.
        let cards = "all('.outcome').map((card) => tidy(card.textContent)).join()";
        page.until(
            "the summary says both",
            &format!("/^✓ Consistent so far.*✗ Unavailable for c1 .*refused/.test({cards})"),
        )
        .await;
        page.pause().await;
        let answered = operations(&page).await.into_iter().filter(|told| {
            told.starts_with("c1's") && told.contains(", answered, ") && asked_at(told) > raised
        });
        assert_eq!(
            answered.collect::<Vec<_>>(),
            Vec::<String>::new(),
            "on the smaller side after {raised} s"
        );
        let said = verdict(&page).await;
        assert!(said.starts_with("No linearizability violation so far: "), "{said}");
        assert_replayed(story, &page, &said).await;
    })
    .await;
}

#[tokio::test]
async fn a_red_verdict_explains_itself_and_closing_returns_to_the_run() {
    tell("explanation", async |story| {
        let page = story.open("#scenario=raft/stale-local-read&t=3000000").await;
        page.until("the verdict is red", "all('.outcome[data-why]').length").await;
        let before = page.moment().await;
        page.click("all('.outcome[data-why]')[0]").await;
        let conclusion = "all('.explanation-step button').at(-1)?.textContent";
        page.until("the read is explained", &format!("/the read is stale/.test({conclusion})")).await;
        page.until("the title has the focus", "document.activeElement.textContent === 'Why c1 read A'").await;
        page.picture("explanation").await;
        page.click("all('.explanation button')[0]").await;
        page.until("the election is shown", &format!("moment().step < {}", before.step)).await;
        page.click("button(/^Close the explanation$/)").await;
        page.until_step(before.step).await;
        page.click("all('.client-last')[0]").await;
        page.until("a result is explained too", "all('.explanation button').length").await;
    })
    .await;
}

#[tokio::test]
async fn an_explanation_opens_the_run_without_its_cause() {
    tell("what-if", async |story| {
        let page = story.open("#scenario=raft/stale-local-read&t=3000000").await;
        page.until("the verdict is red", "all('.outcome[data-why]').length").await;
        page.click("all('.outcome[data-why]')[0]").await;
        let line = "button(/^Without the wall, c1 reads B/)";
        page.until("the other run is quoted", line).await;
        page.click(line).await;
        let has = |words| format!("all('.outcome').some((card) => /{words}/.test(tidy(card.textContent)))");
        page.until(
            "both runs are judged",
            &format!("{} && {}", has("Not consistent"), has("Consistent so far")),
        )
        .await;
    })
    .await;
}

#[tokio::test]
async fn the_same_wall_makes_the_available_design_answer_wrongly_and_healing_takes_nothing_back() {
    tell("cap-lab-ap", async |story| {
        let (page, raised) = parted(story, "ap").await;
        page.until(
            "the verdict turns",
            "all('.outcome').some((card) => /Not consistent/.test(tidy(card.textContent)))",
        )
        .await;
        page.pause().await;
        for client in ["c1", "c2"] {
            let own = operations(&page).await.into_iter().filter(|told| {
                told.starts_with(&format!("{client}'s"))
                    && told.contains(", answered, ")
                    && asked_at(told) > raised
            });
            assert!(own.count() > 0, "{client} is answered on its side of the wall");
        }
        let turned = verdict(&page).await;
        assert!(turned.starts_with("Linearizability violated: "), "{turned}");
        page.until("what cannot be explained stands out", "document.querySelector('.history-op.is-stuck')")
            .await;
        assert_replayed(story, &page, &turned).await;

        page.drag_wall_away().await;
        page.play().await;
        page.until(
            "replicas agree, and the violation stays",
            "new Set(all('.node-value').map((it) => it.textContent)).size === 1
                && all('.correctness').some((card) => /^✗ Not consistent/.test(tidy(card.textContent)))",
        )
        .await;
        page.pause().await;
        let healed = verdict(&page).await;
        assert_replayed(story, &page, &healed).await;
    })
    .await;
}

#[tokio::test]
async fn a_click_on_an_operation_goes_to_its_answer_and_lights_what_served_it() {
    tell("cap-lab-operation", async |story| {
        let (page, _) = parted(story, "cp").await;
        page.until("many operations are answered", "moment().time_ns > 1.5e9").await;
        page.pause().await;
        operations(&page).await;
        let before = page.moment().await.step;
        page.click("all('.history-op.is-done').at(-1)").await;
        page.until("the cursor went to its answer", &format!("moment().step <= {before}")).await;
        page.until("it is selected", "document.querySelector('.history-op[aria-selected=true]')").await;
        page.until(
            "who did not serve it is dim",
            "all('.node.is-dim').length > 0 && all('.node:not(.is-dim)').length > 0",
        )
        .await;
        page.until(
            "its state is told",
            "/held .* in the order/.test(tidy(document.querySelector('.history-tip')?.textContent))",
        )
        .await;
        page.tab_to("document.querySelector('.history-op[tabindex=\"0\"]')").await;
        page.keys(&["ArrowLeft", "Enter"]).await;
        page.until(
            "the one before is selected",
            "hasFocus(document.querySelector('.history-op[aria-selected=true]'))",
        )
        .await;
        page.keys(&["Escape"]).await;
        page.until("nothing is dim", "all('.node.is-dim').length === 0").await;
    })
    .await;
}

#[tokio::test]
async fn the_focus_follows_a_wall_that_the_keyboard_places_changes_and_removes() {
    const WAITING: &str = "document.querySelector('.invitation')";
    const STANDING: &str = "document.querySelector('.wall[tabindex]')";
    tell("cap-lab-focus", async |story| {
        let page = story.open("#scenario=register/lab-cp").await;
        let enter_leads_to = async |element| {
            page.keys(&["Enter"]).await;
            page.until(element, &format!("document.activeElement === {element}")).await;
        };
        page.until("a wall is offered", WAITING).await;
        page.tab_to(WAITING).await;
        for _ in 0..2 {
            enter_leads_to(STANDING).await;
            enter_leads_to("document.querySelector('.menu-item')").await;
            enter_leads_to(STANDING).await;
            page.tab_to("document.querySelector('.wall-remove')").await;
            enter_leads_to(WAITING).await;
        }
    })
    .await;
}

#[tokio::test]
async fn the_history_with_its_witness_is_shown_in_both_themes_at_three_sizes() {
    tell("cap-lab-look", async |story| {
        let (page, _) = parted(story, "ap").await;
        page.until("the verdict turns", "all('.outcome').some((card) => /Not consistent/.test(tidy(card.textContent)))").await;
        page.pause().await;
        let link = page.copy_link().await;
        let fragment = link.split_once('#').expect("a link has a fragment").1;
        for theme in ["light", "dark"] {
            for (width, height) in sizes(theme) {
                page.resize(width, height).await;
                page.go(&format!("?theme={theme}#{fragment}")).await;
                open_history(&page).await;
                page.until("it is judged", "/^Linearizability violated/.test(tidy(document.querySelector('.history-says')?.textContent))").await;
                page.picture(&format!("history-{theme}-{width}x{height}")).await;
                let complaints = violations(&page).await;
                assert!(complaints.is_empty(), "{theme} {width}: {complaints:#?}");
            }
        }
    })
    .await;
}

/// Returns the lab, playing, with a hand-drawn wall around the minority, and the time in seconds at which the
/// wall was added.
async fn parted(story: &Story, design: &str) -> (Page, f64) {
    // Paused at the start.
    let page = story.open(&format!("?speed=0.2#scenario=register/{design}-lab&step=0")).await;
    page.play().await;
    page.until("both clients were answered", &format!("{} && {}", says("c1", "✓"), says("c2", "✓"))).await;
    page.pause().await;
    let (from, to) = page.stroke_round(&MINORITY).await;
    page.drag(from, to).await;
    page.let_go().await;
    page.until("a wall stands", "walls().length === 1").await;
    let raised = page.moment().await.time_ns as f64 / 1e9;
    page.play().await;
    (page, raised)
}

/// An expression for whether a node's label on the stage matches the pattern.
fn says(id: &str, pattern: &str) -> String {
    format!("people().some((one) => one.id === '{id}' && /{pattern}/.test(one.label))")
}

async fn open_history(page: &Page) {
    if page.look("!document.querySelector('.history')").await == json!(true) {
        page.open_panel("history").await;
    }
    page.until("the history is shown", "document.querySelector('.history-op')").await;
}

/// Returns all operations as a screen reader announces them.
async fn operations(page: &Page) -> Vec<String> {
    open_history(page).await;
    page.click("named('button', /^Whole$/, document.querySelector('.history'))").await;
    page.until("all is shown", "all('.history-op').length > 1").await;
    let told = page.look("all('.history-op').map(nameOf)").await;
    told.as_array().expect("a list").iter().map(text).collect()
}

/// Returns an operation's invocation time, in seconds.
fn asked_at(told: &str) -> f64 {
    let rest = told.split_once("invoked at ").expect("it says when").1;
    rest.split(' ').next().and_then(|number| number.parse().ok()).expect("seconds")
}

/// Returns the history panel's verdict on the selected claim.
async fn verdict(page: &Page) -> String {
    open_history(page).await;
    let says = "tidy(document.querySelector('.history-says')?.textContent)";
    let settled = format!("{says} && !/^Checking/.test({says}) && {says}");
    text(&page.until("it is judged", &settled).await)
}

/// The link opens the same run with the same verdict in a fresh profile.
async fn assert_replayed(story: &Story, page: &Page, said: &str) {
    let here = page.moment().await;
    let link = page.copy_link().await;
    let elsewhere = story.fresh().await;
    elsewhere.follow(&link).await;
    elsewhere.until_step(here.step).await;
    assert_eq!(elsewhere.moment().await, here);
    assert_eq!(verdict(&elsewhere).await, said);
}

/// Drags the wall off the stage with the pointer.
fn text(value: &Value) -> String {
    value.as_str().expect("this is text").to_owned()
}
