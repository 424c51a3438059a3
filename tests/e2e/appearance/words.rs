//! Translations: all text comes from a table and fits its box, none is interpreted as markup, and the
//! language never affects a run.

use netsplit_seeds::{combinations, one_in};
use std::collections::BTreeMap;

use serde_json::Value;

use super::look::texts;
use super::views::{LOOK, MOMENT, VIEWS, View, open};
use crate::harness::{Page, Story, tell};

/// Runs a script on these views in one language, and returns each finding once, with the first view that has it.
async fn on_views(
    page: &Page,
    views: impl IntoIterator<Item = &View>,
    language: &str,
    found_by: &str,
) -> BTreeMap<String, &'static str> {
    let mut found = BTreeMap::new();
    for view in views {
        if open(page, view, language).await {
            let here = page.script(&format!("{LOOK}\nreturn {found_by};")).await;
            for text in texts(&here) {
                found.entry(text).or_insert(view.name);
            }
        } else {
            found.insert(format!("{} does not open", view.name), view.name);
        }
    }
    found
}

#[tokio::test]
async fn every_text_of_every_view_comes_from_the_table() {
    tell("words-all-told", async |story| {
        let page = story.fresh().await;
        let mut untold = on_views(&page, VIEWS, "xx-brackets", "untoldTexts()").await;
        // Names from a protocol's script are shown verbatim.
        untold.retain(|_, view| *view != "code");
        assert!(untold.is_empty(), "{} texts are in no table: {untold:#?}", untold.len());
    })
    .await;
}

async fn texts_of_twice_the_length_fit(story: &Story, (width, height): (u32, u32)) {
    let page = story.fresh().await;
    page.resize(width, height).await;
    let turns = combinations(VIEWS, &[1366, 390]);
    let views = turns.into_iter().filter(|(_, turn)| *turn == width).map(|(view, _)| view);
    let clipped = on_views(&page, views, "xx-long", "misfits()").await;
    assert!(clipped.is_empty(), "at {width} pixels: {clipped:#?}");
}

#[tokio::test]
async fn texts_of_twice_the_length_fit_a_wide_page() {
    tell("words-long-wide", async |story| {
        texts_of_twice_the_length_fit(story, (1366, 650)).await;
    })
    .await;
}

#[tokio::test]
async fn texts_of_twice_the_length_fit_a_phone() {
    tell("words-long-phone", async |story| {
        texts_of_twice_the_length_fit(story, (390, 664)).await;
    })
    .await;
}

#[tokio::test]
async fn texts_from_right_to_left_stay_in_their_boxes() {
    tell("words-right", async |story| {
        let page = story.fresh().await;
        let clipped = on_views(&page, one_in(5, VIEWS), "xx-right", "misfits()").await;
        assert!(clipped.is_empty(), "{clipped:#?}");
    })
    .await;
}

#[tokio::test]
async fn markup_in_a_text_stays_text() {
    tell("words-markup", async |story| {
        let page = story.fresh().await;
        let made = on_views(&page, one_in(2, VIEWS), "xx-script", "injected()").await;
        assert!(made.is_empty(), "{made:#?}");
        let shown = page.look("tidy(document.body.textContent).includes('<img src=x onerror=')").await;
        assert_eq!(shown, Value::Bool(true), "the markup is there to be read");
    })
    .await;
}

#[tokio::test]
async fn a_german_page_shows_the_same_run_with_german_words_and_marks() {
    tell("words-german", async |story| {
        let (english, german) = (story.cold().await, story.cold().await);
        english.go(MOMENT).await;
        german.go(&format!("?lang=de{MOMENT}")).await;
        assert_eq!(english.moment().await, german.moment().await, "no language changes a run");
        let said = "[document.documentElement.lang, button(/^Abspielen$/) !== undefined]";
        assert_eq!(german.look(said).await, serde_json::json!(["de", true]));
        let time = "tidy(document.querySelector('.transport .time').textContent)";
        assert_eq!(english.look(time).await, "1.662 s");
        assert_eq!(german.look(time).await, "1,662 s");
        let fetched = "performance.getEntriesByType('resource').filter((entry) => entry.name.includes('/lang/')).length";
        assert_eq!((english.look(fetched).await, german.look(fetched).await), (0.into(), 1.into()));
    })
    .await;
}

#[tokio::test]
async fn the_switch_opens_the_same_moment_in_the_other_language() {
    tell("words-switch", async |story| {
        let page = story.open(&format!("?theme=dark{MOMENT}")).await;
        let before = page.moment().await;
        page.choose_in_menu("/^Deutsch$/").await;
        page.until("the page is German", "document.documentElement.lang === 'de' && button(/^Abspielen$/)")
            .await;
        assert_eq!(page.moment().await, before);
        let query = page.look("new URLSearchParams(location.search).get('theme')").await;
        assert_eq!(query, "dark", "the rest of the query is kept");
        page.choose_in_menu("/^English$/").await;
        page.until("the page is English", "document.documentElement.lang === 'en' && button(/^Play$/)").await;
        assert_eq!(page.moment().await, before);
    })
    .await;
}

#[tokio::test]
async fn a_number_with_a_decimal_comma_is_read_in_either_language() {
    tell("words-comma", async |story| {
        for (language, mark) in [("en", '.'), ("de", ',')] {
            let page = story.open(&format!("?lang={language}{MOMENT}")).await;
            let field = "document.querySelector('#panel-settings input[inputmode=decimal][title*=ms]')";
            page.click("document.getElementById('tab-settings')").await;
            page.until("a length of time can be typed", field).await;
            for (typed, shown) in [("151.5", format!("151{mark}5")), ("152,5", format!("152{mark}5"))] {
                let change = "input.dispatchEvent(new Event('change', { bubbles: true }));";
                page.script(&format!("const input = {field}; input.value = '{typed}'; {change}")).await;
                page.until(&format!("{typed} is read"), &format!("{field}.value === '{shown}'")).await;
            }
        }
    })
    .await;
}
