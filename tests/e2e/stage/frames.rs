//! The page embedded in third-party pages, in the kinds of frame that course material uses. The lab starts
//! and plays in each, even if the frame denies it storage, an origin, or all external resources.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use crate::appearance::look::out_of_sight;
use crate::harness::{Host, Page, dist, tell};
use crate::sharing::drawn_fences::in_picture;

/// The URL suffix that these labs open with.
const RUN: &str = "embed=1#scenario=raft/minority-leader@1&step=60";

/// Serves the page on its own site.
fn netsplit() -> String {
    Host::new().with_folder(&dist()).open("127.0.0.1")
}

/// Returns a host page that contains a frame.
fn host_page(head: &str, body: &str) -> String {
    format!(
        "<!doctype html><html lang=en><meta charset=utf-8><title>A host</title>{head}<h1>A host</h1>{body}"
    )
}

/// Switches to the first frame and waits until its lab shows the run.
async fn enter_frame(page: &Page) {
    page.until("the host has a frame", "document.querySelector('iframe')").await;
    page.enter("document.querySelector('iframe')").await;
    page.until_step(60).await;
}

/// Switches to the frame of the only `<netsplit-lab>`.
async fn enter_lab(page: &Page) {
    let frame = "document.querySelector('netsplit-lab')?.frame";
    let is_shown = format!("{frame} && getComputedStyle({frame}).visibility === 'visible'");
    page.until("the lab's frame has replaced its poster", &is_shown).await;
    page.enter("document.querySelector('netsplit-lab').frame").await;
    page.until_step(60).await;
}

/// Clicks a mistyped action in the host. Only the lab can refuse it, so its answer shows that commands arrive.
async fn hear_of_a_mistake(page: &Page) {
    page.alter("console.warn = (...parts) => { window.warning = parts.join(' '); };").await;
    page.script(
        "document.body.appendChild(Object.assign(document.createElement('a'), { href: 'do:hael' })).click();",
    )
    .await;
    page.until("the console says why", "/hael/.test(window.warning)").await;
}

/// Clicks to play, then pauses again.
async fn play_by_click(page: &Page) {
    let before = page.moment().await;
    page.play().await;
    page.until("virtual time passes", &format!("moment().time_ns > {}", before.time_ns)).await;
    page.pause().await;
}

/// Returns the single-file page.
fn one_file() -> String {
    fs::read_to_string(dist().join("netsplit.html")).expect("the page is there as one file")
}

#[tokio::test]
async fn a_lab_needs_no_storage_in_a_frame_of_another_site() {
    tell("frame-without-storage", async |story| {
        let lab = "<netsplit-lab scenario=raft/minority-leader@1 step=60></netsplit-lab>";
        // The site has moved, so the frame ends up at another origin than its address names.
        let redirect =
            format!("<script>location.replace('{}' + location.search + location.hash)</script>", netsplit());
        let old_site = Host::new().with_folder(&dist()).with_page("/", redirect).open("127.0.0.1");
        let script = format!("<script src={old_site}embed.js></script>");
        let host = Host::new().with_page("/", host_page(&script, lab)).open("localhost");
        // Chromium 156 gives a cross-site frame its own storage unless all storage is blocked.
        let blocked = json!({ "profile": { "default_content_setting_values": { "cookies": 2 } } });
        let page = story.fresh_with(blocked).await;
        page.resize(900, 900).await;
        page.visit(&host).await;
        enter_lab(&page).await;
        assert_eq!(
            page.look(&refused("localStorage")).await,
            json!("SecurityError"),
            "the frame has storage"
        );
        play_by_click(&page).await;
        page.leave().await;
        hear_of_a_mistake(&page).await;
    })
    .await;
}

#[tokio::test]
async fn a_wide_and_low_frame_shows_its_controls() {
    tell("frame-wide", async |story| {
        let page = story.fresh().await;
        for (width, height) in [(1200, 450), (900, 300)] {
            page.resize(width, height).await;
            page.go(&format!("?{RUN}")).await;
            page.until_step(60).await;
            assert_eq!(out_of_sight(&page).await, [""; 0], "{width} × {height}");
        }
    })
    .await;
}

#[tokio::test]
async fn a_lab_runs_in_a_sandbox_that_has_no_origin() {
    tell("frame-in-a-sandbox", async |story| {
        // GitHub Pages and most static hosts send this header; without it, a sandboxed frame cannot load any module.
        let netsplit = Host::new()
            .with_folder(&dist())
            .with_header("Access-Control-Allow-Origin", "*")
            .open("127.0.0.1");
        let lab = "<netsplit-lab scenario=raft/minority-leader@1 step=60></netsplit-lab>";
        let host = Host::new()
            .with_page("/", host_page(&format!("<script src={netsplit}embed.js></script>"), lab))
            .with_header("Content-Security-Policy", "sandbox allow-scripts")
            .open("localhost");
        let page = story.cold().await;
        page.resize(900, 900).await;
        page.visit(&host).await;
        enter_lab(&page).await;
        assert_eq!(page.look("origin").await, json!("null"));
        assert_eq!(page.look(&refused("localStorage")).await, json!("SecurityError"));
        play_by_click(&page).await;
        page.leave().await;
        hear_of_a_mistake(&page).await;
    })
    .await;
}

#[tokio::test]
async fn the_single_file_runs_in_a_sandbox_of_any_host() {
    tell("file-in-a-sandbox", async |story| {
        let frame =
            format!("<iframe sandbox=allow-scripts width=900 height=600 src='netsplit.html?{RUN}'></iframe>");
        let host = Host::new().with_folder(&dist()).with_page("/", host_page("", &frame)).open("localhost");
        let page = story.cold().await;
        page.visit(&host).await;
        enter_frame(&page).await;
        assert_eq!(page.look("origin").await, json!("null"));
        play_by_click(&page).await;
    })
    .await;
}

#[tokio::test]
async fn in_a_sandbox_forms_work_and_a_blocked_download_can_be_copied() {
    tell("forms-in-a-sandbox", async |story| {
        // The console reports the download.
        story.fails_on_purpose();
        let frame = "<iframe sandbox=allow-scripts width=1100 height=600 src='netsplit.html#scenario=raft/minority-leader@1&step=5'></iframe>";
        let host = Host::new().with_folder(&dist()).with_page("/", host_page("", frame)).open("localhost");
        let page = story.cold().await;
        page.visit(&host).await;
        page.enter("document.querySelector('iframe')").await;
        page.until("all parts are there", "document.querySelector('[data-loaded]')").await;
page.click("document.querySelector('.bar-menu > button')").await;
        page.click("field(/^Run with this seed$/)").await;
        page.keys(&["4", "2", "Enter"]).await;
        page.until("the seed has changed", "/seed=42/.test(netsplit.link)").await;
        page.click("button(/^Share$/)").await;
        page.click("document.getElementById('share-tab-file')").await;
        page.click("button(/^Download as a file$/)").await;
        page.until("the text is offered", "button(/^Copy the text$/)?.closest('dialog[open]')").await;
    })
    .await;
}

#[tokio::test]
async fn a_frame_without_scripts_says_what_works_instead() {
    tell("frame-without-scripts", async |story| {
        // The console reports each script.
        story.fails_on_purpose();
        let frame = "<iframe sandbox=allow-same-origin width=900 height=600 src=netsplit.html></iframe>";
        let host = Host::new().with_folder(&dist()).with_page("/", host_page("", frame)).open("localhost");
        let page = story.cold().await;
        page.visit(&host).await;
        page.until("the remedy is shown", "/download the file/.test(frames[0].document.body?.innerText)")
            .await;
    })
    .await;
}

#[tokio::test]
async fn a_lab_asks_a_strict_host_for_nothing_but_its_script_and_its_frame() {
    tell("frame-of-a-strict-host", async |story| {
        let lab = "<netsplit-lab scenario=raft/minority-leader@1 step=60><p>The poster.</p></netsplit-lab>";
        let netsplit = netsplit();
        let script = format!("<script src={netsplit}embed.js></script>");
        let policy = format!(
            "default-src 'none'; script-src {netsplit}; frame-src {netsplit}; require-trusted-types-for 'script'; \
             base-uri 'none'; form-action 'none'"
        );
        let host = Host::new()
            .with_page("/", host_page(&script, lab))
            .with_header("Content-Security-Policy", &policy)
            .open("localhost");
        let page = story.cold().await;
        page.resize(900, 900).await;
        page.visit(&host).await;
        enter_lab(&page).await;
        play_by_click(&page).await;
        page.leave().await;
        let height = "document.querySelector('netsplit-lab').getBoundingClientRect().height > 200";
        assert_eq!(page.look(height).await, json!(true), "its own styles count");
    })
    .await;
}

#[tokio::test]
async fn under_trusted_types_a_fence_becomes_a_frame() {
    tell("fence-of-a-strict-host", async |story| {
        // The browser logs an error to the console when it enforces the host's policy.
        story.fails_on_purpose();
        let script = format!("<script src={}embed.js></script>", netsplit());
        let host = Host::new()
            .with_page("/", host_page(&script, "<pre class=netsplit>messages A B\nA sends m to B</pre>"))
            .with_header("Content-Security-Policy", "require-trusted-types-for 'script'")
            .open("localhost");
        let page = story.cold().await;
        page.visit(&host).await;
        page.enter_figure("document.querySelector('netsplit-lab')").await;
        page.until("the message is drawn", "all('.diagram-arrow').length > 0").await;
    })
    .await;
}

#[tokio::test]
async fn under_a_default_policy_only_for_scripts_a_fence_becomes_a_figure() {
    const IS_LIVE: &str = "all('netsplit-lab')[0].shadowRoot.querySelector('.live')";
    tell("fence-under-a-default-policy", async |story| {
        story.fails_on_purpose();
        let head = format!(
            "<script>trustedTypes.createPolicy('default', {{ createScriptURL: (url) => url }});</script>\
             <script src={}embed.js></script>",
            netsplit()
        );
        let html = host_page(&head, "<pre class=netsplit>messages A B\nA sends m to B</pre>");
        let page = story.cold().await;
        // A host that lists the names of its policies gets a frame instead of a picture.
        for (names, figure) in [("*", in_picture(0, ".screen svg")), ("default", IS_LIVE.to_owned())] {
            let policy = format!("require-trusted-types-for 'script'; trusted-types {names}");
            let host = Host::new().with_page("/", &*html).with_header("Content-Security-Policy", &policy);
            page.visit(&host.open("localhost")).await;
            page.until("the fence is a figure", &figure).await;
        }
    })
    .await;
}

#[tokio::test]
async fn a_frame_without_an_address_takes_its_run_from_its_own_text() {
    tell("frame-from-text", async |story| {
        let document: Value = json!({
            "schema": 1, "engine": 1, "protocol": "raft", "behaviour": 2, "seed": "11",
            "title": "From text", "until": 60_000_000_000_u64,
        });
        let run = format!("<script type=\"application/json\" id=\"netsplit-scenario\">{document}</script>");
        let html =
            one_file().replacen("<script type=\"module\"", &format!("{run}<script type=\"module\""), 1);
        assert!(
            html.contains("id=\"netsplit-scenario\""),
            "the single file has a module before which it can stand"
        );
        let embedding = "fetch('lab.html').then((answer) => answer.text()).then((text) => {
            document.querySelector('iframe').srcdoc = text; });";
        let body = "<iframe width=900 height=600></iframe><script src=host.js></script>";
        let host = Host::new()
            .with_page("/", host_page("", body))
            .with_page("/host.js", embedding)
            .with_page("/lab.html", html)
            .open("localhost");
        let page = story.cold().await;
        page.visit(&host).await;
        page.until("the host has a frame", "document.querySelector('iframe').srcdoc").await;
        page.enter("document.querySelector('iframe')").await;
        page.until("the lab shows its run", "/From text/.test(document.body.innerText)").await;
        assert_eq!(page.look("location.href").await, json!("about:srcdoc"));
        play_by_click(&page).await;
    })
    .await;
}

#[tokio::test]
async fn the_single_file_runs_from_a_disk() {
    tell("file-from-a-disk", async |story| {
        let file = dist().join("netsplit.html").canonicalize().expect("the page is there as one file");
        let page = story.cold().await;
        page.visit(&format!("file://{}?{RUN}", file.display())).await;
        page.until_step(60).await;
        play_by_click(&page).await;

        let script = format!("<script src='file://{}'></script>", file.with_file_name("embed.js").display());
        let lab = format!("<netsplit-lab page='file://{}' scenario=raft/lab></netsplit-lab>", file.display());
        let host = Path::new(env!("CARGO_TARGET_TMPDIR")).join("host.html");
        fs::write(&host, host_page(&script, &lab)).expect("target/ can be written to");
        page.visit(&format!("file://{}", host.display())).await;
        hear_of_a_mistake(&page).await;
    })
    .await;
}

#[tokio::test]
async fn a_host_that_forbids_frames_keeps_its_poster_and_a_way_out() {
    tell("frame-forbidden", async |story| {
        // The browser logs an error to the console when it enforces the host's policy.
        story.fails_on_purpose();
        let lab = "<netsplit-lab scenario=raft/minority-leader@1><p id=poster>The poster.</p></netsplit-lab>";
        let netsplit = netsplit();
        let script = format!("<script src={netsplit}embed.js></script>");
        let host = Host::new()
            .with_page("/", host_page(&script, lab))
            .with_header("Content-Security-Policy", &format!("default-src 'none'; script-src {netsplit}"))
            .open("localhost");
        let page = story.cold().await;
        page.visit(&host).await;
        let link = "document.querySelector('netsplit-lab').shadowRoot.querySelector('a')?.href";
        let found = page.until("there is a way out", link).await;
        assert_eq!(found, json!(format!("{netsplit}?#scenario=raft/minority-leader@1")));
        assert_eq!(
            page.look("getComputedStyle(document.getElementById('poster')).visibility").await,
            json!("visible")
        );
    })
    .await;
}

/// An expression for the result of accessing something that this frame may be denied.
fn refused(what: &str) -> String {
    format!("(() => {{ try {{ return typeof {what}; }} catch (error) {{ return error.name; }} }})()")
}
