//! What a link gets first: its still picture, and exactly the files that it needs, together with the main module.

use netsplit_scenarios::link::codec;
use serde_json::{Value, json};

use super::parts::{STAGE, block, held_up, plays_on, slow_for};
use crate::harness::{COMPLETE, Host, Page, address, dist, link, tell};

/// Records in `window.splits` the splits whose own files were requested before the run appeared on the stage.
const NOTE_SPLITS: &str = "{
    const fetchOn = window.fetch;
    window.splits = [];
    window.fetch = (what, ...how) => {
      const split = /split_(\\w+)\\.wasm$/.exec(what)?.[1];
      if (split && document.querySelector('.shell')) splits.push(split);
      return fetchOn(what, ...how);
    };
  }";
const CAP: &str = "#scenario=register/lab-cp";
const VERDICTS: &str = "all('.outcome').map((it) => it.dataset.status)";

/// A script that holds up the matching files until `release()`, for a second set beside that of [`slow_for`].
fn hold(files: &str) -> String {
    format!(
        "{{ const fetchOn = fetch, way = new Promise((open) => {{ window.release = open; }});
           window.fetch = (what, ...how) => {files}.test(what) ? way.then(() => fetchOn(what, ...how)) : fetchOn(what, ...how); }}"
    )
}

#[tokio::test]
async fn each_way_in_requests_its_splits_before_the_module_is_there_and_then_needs_no_other() {
    tell("first-files", async |story| {
        let lab = json!({ "protocol": "register", "lab": "cap", "summary": "Ours. ".repeat(20) });
        let own_lab = format!("#s={}", codec::encode(&lab.to_string()));
        assert!(own_lab.starts_with("#s=z1."), "it is deflated, unlike the others");
        let page = slow_for(story, "/_bg.wasm/").await;
        page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": NOTE_SPLITS })).await;
        for (way, splits) in [
            ("", json!(["raft", "verdicts"])),
            ("?embed=1#scenario=register/lab-cp", json!(["register", "verdicts"])),
            ("#scenario=quorum-replication/lab@1", json!(["quorums", "verdicts"])),
            (&own_lab, json!(["register", "verdicts"])),
            (&link::fragment(&json!({ "schema": 1 })), json!(["raft"])),
            ("#scenario=raft/minority-leader@1", json!(["raft", "scenarios"])),
            (&link::fragment(&json!({ "protocol": "gossip" })), json!(["protocols"])),
            ("#scenario=register/cp-lab&vs=script/new-protocol", json!(["register", "script"])),
            ("#sequence=new-then-old", json!(["diagram", "quorums", "sequences"])),
            (&format!("#sequence={}", codec::encode("# Ours\ncp 3")), json!(["register", "sequences"])),
            ("#lesson=first-cut", json!(["lessons", "raft"])),
            ("?lang=de#lesson=cap", json!(["lessons", "register", "translations"])),
        ] {
            page.visit(&format!("{}{way}", address())).await;
            page.until("its splits are requested", "splits.length > 0").await;
            assert_eq!(page.look("splits.sort()").await, splits, "{way}");
            page.script("letThrough();").await;
            page.until("the run is on the stage", STAGE).await;
            assert_eq!(
                page.look("[splits.sort(), all('.notice.bad').length]").await,
                json!([splits, 0]),
                "{way}"
            );
            page.visit("about:blank").await;
        }
    })
    .await;
}

#[tokio::test]
async fn a_link_that_cannot_be_opened_says_so_whichever_protocol_it_has_loaded() {
    tell("first-files-bad-link", async |story| {
        let impossible = link::fragment(&json!({ "protocol": "register", "params": { "design": "none" } }));
        for way in [&impossible, "#scenario=register/no-such", "#lesson=no-such", "#s=z1.AAAA.00000000"] {
            let page = story.cold().await;
            page.visit(&format!("{}{way}", address())).await;
            page.until(
                "a run stands behind the error",
                &format!("{STAGE} && all('.notice.bad').length === 1"),
            )
            .await;
            page.visit("about:blank").await;
        }
    })
    .await;
}

/// The centre and the half width of each element.
async fn shapes(page: &Page, selector: &str) -> Vec<[f64; 3]> {
    let script = format!(
        "all('{selector}').map((it) => it.getBoundingClientRect()).map((box) => [box.x + box.width / 2, box.y + box.height / 2, box.width / 2])"
    );
    serde_json::from_value(page.at_rest(&script).await).expect("they are numbers")
}

#[tokio::test]
async fn a_lab_shows_its_nodes_at_once_and_the_run_draws_them_in_the_same_places() {
    tell("first-picture", async |story| {
        let page = slow_for(story, "/_bg.wasm/").await;
        for (way, (width, height), count) in [
            ("?play=0", (1366, 650), 7),
            ("?embed=1#scenario=register/lab-cp", (390, 520), 5),
            ("?play=0#scenario=quorum-replication/lab-nrw", (1920, 1080), 5),
            ("#scenario=raft/minority-leader", (1366, 650), 0),
        ] {
            page.resize(width, height).await;
            page.visit(&format!("{}{way}", address())).await;
            let still = shapes(&page, ".is-shown :is(.node-body, .client-body)").await;
            assert_eq!(still.len(), count, "{way}");
            // The bar is removed from the document when the page starts, so record its last value.
            let watch = "const bar = document.querySelector('.shell-progress');
                new MutationObserver((changes) => { window.counted = [Number(changes.at(-1).oldValue), bar.max]; })
                  .observe(bar, { attributeFilter: ['value'], attributeOldValue: true });
                letThrough();";
            page.script(watch).await;
            page.until("every byte was counted", "window.counted?.[1] > 1e6 && counted[0] === counted[1]").await;
            page.until("the run is on the stage", STAGE).await;
            let live = shapes(&page, ".node-body, .client-body").await;
            // A leader's outline is no circle, and so has another width.
            let stays = |(still, live): (&[f64; 3], &[f64; 3])| {
                (still[0] - live[0]).hypot(still[1] - live[1]) <= 2.0 && (still[2] / live[2] - 1.0).abs() < 0.2
            };
            assert!(still.iter().zip(&live).all(stays), "{way}: {still:?} became {live:?}");
            page.visit("about:blank").await;
        }
    })
    .await;
}

#[tokio::test]
async fn an_article_shows_a_lab_before_it_is_ready_for_calls() {
    tell("first-picture-in-an-article", async |story| {
        let article = "<script src=./embed.js></script><netsplit-lab scenario=register/lab-cp></netsplit-lab>\
                       <netsplit-lab scenario=register/lab-cp><p>A poster</p></netsplit-lab>";
        let site = Host::new().with_folder(&dist()).with_page("/article.html", article).open("127.0.0.1");
        let page = slow_for(story, "/split_controls/").await;
        page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": hold("/_bg.wasm/") })).await;
        page.resize(390, 1_100).await;
        page.visit(&format!("{site}article.html")).await;
        let frames = "all('netsplit-lab').map((lab) => lab.frame)";
        let visible = format!("{frames}.map((it) => it && getComputedStyle(it).visibility).join()");
        page.until("both have their picture", &format!("{frames}.every((it) => it?.contentDocument.querySelector('.is-shown'))")).await;
        page.until("only the one without a poster shows it", &format!("{visible} === 'visible,hidden'")).await;
        page.script(&format!("{frames}.forEach((it) => it.contentWindow.release());")).await;
        page.until("both show their verdicts", &format!("{visible} === 'visible,visible' && {frames}.every((it) => it.contentDocument.querySelector('.outcome'))")).await;
    })
    .await;
}

#[tokio::test]
async fn a_wall_that_is_dropped_before_the_verdicts_have_arrived_is_judged_when_they_do() {
    tell("first-files-late-verdicts", async |story| {
        let page = held_up(story, "/split_verdicts/", CAP).await;
        page.until("the run is on the stage", STAGE).await;
        plays_on(&page).await;
        let (from, to) = page.stroke_round(&["n2", "n3", "c2"]).await;
        page.drag(from, to).await;
        page.let_go().await;
        page.until(
            "a client is left without an answer",
            "all('.client-last.is-refused, .client-last.is-unknown')[0]",
        )
        .await;
        page.pause().await;
        // The address follows only once the page is idle.
        let is_current = "new URLSearchParams(location.hash).get('step') === String(moment().step)";
        page.until("the address has this moment", &format!("!isPlaying() && {is_current}")).await;
        assert_eq!(page.look(VERDICTS).await, json!([]));

        page.script("letThrough();").await;
        let late =
            page.until("the outage is found", &format!("{VERDICTS}.includes('failed') && {VERDICTS}")).await;
        let link = page.look("location.href").await;
        let in_time = story.cold().await;
        in_time.follow(link.as_str().expect("a link is text")).await;
        in_time
            .until("the same run has the same verdicts", &format!("JSON.stringify({VERDICTS}) === '{late}'"))
            .await;
    })
    .await;
}

#[tokio::test]
async fn a_first_wall_is_explained_without_the_large_splits_and_a_tap_waits_for_its_own() {
    tell("first-files-why", async |story| {
        let page = slow_for(story, "/split_(analysis|dialogs|lessons)/").await;
        page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": hold("/split_why/") }))
            .await;
        page.visit(&format!("{}{CAP}", address())).await;
        page.until("the lab is complete", "all('.outcome')[0] && all('.invitation')[0]").await;
        page.script("all('.invitation')[0].click();").await;
        page.until("a verdict offers its explanation", "all('.outcome[data-why]')[0]").await;
        page.script("all('.outcome[data-why]')[0].click();").await;
        page.until("the page waits", "!isPlaying() && document.body.matches('[aria-busy=true]')").await;
        page.script("release();").await;
        page.until("the explanation is shown", "all('.explanation-save:enabled')[0]").await;
    })
    .await;
}

#[tokio::test]
async fn a_lab_whose_verdicts_cannot_be_had_says_so_and_can_try_again() {
    tell("first-files-lost-verdicts", async |story| {
        story.fails_on_purpose();
        let page = story.cold().await;
        block(&page, &["*split_verdicts*"]).await;
        page.visit(&format!("{}{CAP}", address())).await;
        page.until(
            "a notice says what is wrong",
            "/failed to load/.test(all('.notice.bad')[0]?.textContent)",
        )
        .await;
        plays_on(&page).await;
        assert_eq!(page.look(VERDICTS).await, Value::Array(Vec::new()));
        block(&page, &[]).await;
        page.click("button(/^Try again$/)").await;
        page.until("the lab is complete", "all('.outcome').length > 1 && all('.lab')[0]").await;
        page.until("all parts are there", COMPLETE).await;
    })
    .await;
}

#[tokio::test]
async fn impatient_taps_raise_one_wall_and_back_returns_to_it_from_a_lab_that_came_late() {
    tell("first-files-impatient", async |story| {
        let page = slow_for(story, "/split_raft/").await;
        page.dev_tools(
            "Page.addScriptToEvaluateOnNewDocument",
            json!({ "source": hold("/split_verdicts/") }),
        )
        .await;
        page.visit(&format!("{}{CAP}", address())).await;
        page.until("the controls are there", "document.querySelector('#text-view-title')").await;
        page.click("button(/^Raft$/)").await;
        page.script("for (let tap = 0; tap < 3; tap += 1) all('.invitation')[0].click(); release();").await;
        page.until("the address has the wall", "walls().length === 1 && location.hash.startsWith('#s=')")
            .await;
        page.until("the timeline has been redrawn", "all('.flag').length > 0").await;
        assert_eq!(page.look("all('.flag').length").await, 1);
        page.script("letThrough();").await;
        page.until("the other lab is there", "/Raft/.test(document.title) && location.hash.includes('raft')")
            .await;
        page.script("history.back();").await;
        page.until("the wall is back", "/CAP/.test(document.title) && all('.flag').length === 1").await;
    })
    .await;
}
