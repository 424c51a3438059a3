//! The lazily loaded parts of a release: a visit first loads what it needs and then the rest in the
//! background, and no action taken in between is lost.

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::sleep;

use crate::harness::{COMPLETE, Host, Page, Site, Story, address, dist, hurry, link, tell};

/// Whether the page indicates that it is waiting for a part.
const IS_BUSY: &str = "document.body.matches('[aria-busy=true]')";
pub(super) const STAGE: &str = "document.querySelector('.stage-svg .node')";
const TIME: &str = "document.querySelector('main').dataset.timeNs";
const SHARED: &str = "field(/^Link to this run$/)?.value";
/// A link for each split that has the protocol of a lab.
const LABS: [(&str, &str); 3] = [
    ("split_register.wasm", "#scenario=register/lab-cp"),
    ("split_quorums.wasm", "#scenario=quorum-replication/lab-nrw"),
    ("split_raft.wasm", ""),
];

/// Returns a browser in which the matching files only arrive after `letThrough()`, as on a slow connection.
pub(super) async fn slow_for(story: &Story, files: &str) -> Page {
    let script = format!(
        "const fetchAnything = window.fetch;
         const way = new Promise((open) => {{ window.letThrough = open; }});
         window.fetch = (what, ...how) =>
           {files}.test(what) ? way.then(() => fetchAnything(what, ...how)) : fetchAnything(what, ...how);"
    );
    let page = story.cold().await;
    page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": script })).await;
    page
}

pub(super) async fn held_up(story: &Story, files: &str, suffix: &str) -> Page {
    let page = slow_for(story, files).await;
    page.visit(&format!("{}{suffix}", address())).await;
    page
}

pub(super) async fn block(page: &Page, files: &[&str]) {
    page.dev_tools("Network.enable", json!({})).await;
    page.dev_tools("Network.setBlockedURLs", json!({ "urls": files })).await;
}

pub(super) async fn plays_on(page: &Page) {
    let before = page.look(TIME).await;
    page.until("the run goes on", &format!("{TIME} !== {before}")).await;
}

#[tokio::test]
async fn with_only_its_protocol_a_run_plays_takes_a_wall_and_pauses_and_its_link_follows() {
    tell("parts-held-up", async |story| {
        let page = held_up(story, "/split_(?!raft)/", "").await;
        page.until("the run is on the stage", STAGE).await;
        plays_on(&page).await;
        let (from, to) = page.stroke_round(&["n2", "n3", "c2"]).await;
        page.drag(from, to).await;
        page.let_go().await;
        page.until("a wall stands", "walls().length === 1").await;
        page.click("button(/^Share$/)").await;
        page.until("the dialog says that it waits", "document.querySelector('dialog[open] progress')").await;
        assert_eq!(
            page.look(&format!("[isPlaying(), {IS_BUSY}, location.hash]")).await,
            json!([false, true, ""])
        );
        let here = page.moment().await;

        page.script("letThrough();").await;
        let shared = page.until("the dialog shows a link", SHARED).await;
        page.until("the address has the wall", "location.hash.startsWith('#s=')").await;
        page.until("nothing is left to do", &format!("!{IS_BUSY}")).await;
        let elsewhere = story.cold().await;
        elsewhere.follow(shared.as_str().expect("a link is text")).await;
        assert_eq!(elsewhere.until_step(here.step).await, here);
    })
    .await;
}

#[tokio::test]
async fn what_waits_for_the_controls_is_done_in_its_order() {
    tell("parts-in-order", async |story| {
        let page = held_up(story, "/split_controls/", "#scenario=raft/playground&step=40").await;
        page.until("the run is on the stage", STAGE).await;
        page.keys(&["Alt+l", "Alt+l"]).await;
        let (from, to) = page.stroke_round(&["n1", "n2"]).await;
        page.drag(from, to).await;
        page.let_go().await;
        assert_eq!(page.look("[moment().step, walls().length]").await, json!([40, 0]));
        page.script("letThrough();").await;
        page.until(
            "two steps were taken, and then the wall raised",
            "moment().step === 43 && walls().length === 1",
        )
        .await;
    })
    .await;
}

#[tokio::test]
async fn what_was_opened_last_stays_though_something_older_arrives_after_it() {
    tell("parts-overtaken", async |story| {
        let page = held_up(story, "/split_script/", "").await;
        page.until("the controls are there", "document.querySelector('#text-view-title')").await;
        page.script("location.hash = '#scenario=script/new-protocol';").await;
        page.until("the page says that it will", IS_BUSY).await;
        plays_on(&page).await;
        page.pause().await;
        sleep(Duration::from_secs(1)).await;
        assert_eq!(page.look("location.hash").await, "#scenario=script/new-protocol", "the address stays");
        page.script("location.hash = '#scenario=raft/minority-leader@1';").await;
        page.until("the second is there", "/minority leader/.test(document.title)").await;
        page.script("letThrough();").await;
        page.until("the first could be there", COMPLETE).await;
        assert_eq!(page.look("/minority leader/.test(document.title)").await, true);
    })
    .await;
}

#[tokio::test]
async fn a_host_that_loads_a_run_and_moves_it_means_that_run() {
    tell("parts-for-a-host", async |story| {
        let host = "<script>window.said = []; addEventListener('message', ({ data }) => said.push(data));</script>\
                    <iframe id=lab src='./?embed=1' width=640 height=400></iframe>";
        let site = Host::new().with_folder(&dist()).with_page("/host.html", host).open("127.0.0.1");
        let page = slow_for(story, "/split_register/").await;
        page.visit(&format!("{site}host.html")).await;
        page.until("the lab is ready", "said.some(({ type }) => type === 'ready')").await;
        let ask = "lab.contentWindow.postMessage({ netsplit: 1, id: 1, type: 'load', fragment: '#scenario=register/cp-lab' }, '*');
                   lab.contentWindow.postMessage({ netsplit: 1, id: 2, type: 'seek', step: 7 }, '*');";
        page.script(ask).await;
        page.until("the lab waits", "lab.contentDocument.body.matches('[aria-busy=true]')").await;
        sleep(Duration::from_millis(300)).await;
        page.script("lab.contentWindow.letThrough();").await;
        let answers = "said.filter(({ type }) => type === 'answer')";
        page.until("both are answered", &format!("{answers}.length === 2")).await;
        let told = page.look(&format!("{answers}.map(({{ id, ok }}) => [id, ok])")).await;
        assert_eq!(told, json!([[1, true], [2, true]]));
        let state = page.look(&format!("{answers}[1].state")).await;
        assert!(state["step"] == 7 && state.to_string().contains("register/cp-lab"), "{state}");
    })
    .await;
}

#[tokio::test]
async fn a_part_that_fails_says_so_and_can_be_tried_again() {
    tell("parts-lost", async |story| {
        story.fails_on_purpose();
        let page = story.cold().await;
        block(&page, &["*split_lessons*", "*split_protocols*"]).await;
        page.visit(&format!("{}{}", address(), link::fragment(&json!({ "schema": 1 })))).await;
        page.until("the controls are there", "document.querySelector('#text-view-title')").await;
        page.until(
            "it has tried the last part",
            "performance.getEntriesByType('resource').some(({ name }) => /split_script/.test(name))",
        )
        .await;
        assert_eq!(page.look("all('.notice.bad').length").await, 0, "nobody misses anything yet");
        page.click("crumb()").await;
        let told = "document.querySelector('dialog[open] .notice')?.textContent";
        page.until("the dialog says what is wrong", &format!("/failed to load/.test({told})")).await;
        page.picture("parts-lost").await;
        block(&page, &[]).await;
        page.click("named('button', /^Try again$/, document.querySelector('dialog[open]'))").await;
        page.until("the gallery has its search", "field(/^Search/)").await;
        page.until("all parts are there", COMPLETE).await;
        assert_eq!(page.look("all('.notice.bad').length").await, 0);
    })
    .await;
}

#[tokio::test]
async fn a_link_whose_protocol_cannot_be_had_is_kept_and_opens_at_the_next_try() {
    tell("parts-lost-at-the-start", async |story| {
        story.fails_on_purpose();
        for (file, link) in LABS {
            let page = story.cold().await;
            block(&page, &[&format!("*{file}")]).await;
            let link = format!("{}{link}", address());
            page.visit(&link).await;
            page.until(
                "the overlay is drawn",
                "/did not load/.test(document.querySelector('.failure-text')?.textContent)",
            )
            .await;
            assert_eq!(page.look("document.querySelector('.failure-link').value").await, Value::from(link));
            block(&page, &[]).await;
            page.click("button(/^Try again$/)").await;
            page.until("the run is on the stage", STAGE).await;
            page.visit("about:blank").await;
        }
    })
    .await;
}

/// Shortens the time-outs of the page.
const IMPATIENT: &str = "const wait = setTimeout;
        window.setTimeout = (then, millis, ...rest) => wait(then, millis >= 10000 ? millis / 10 : millis, ...rest);";

/// Opens the CAP lab from a site whose responses with these files stall after these numbers of bytes.
async fn stalled(story: &Story, name: &str, files: &[&'static str], stalls: &[usize]) -> (Site, Page) {
    let site = Site::with_page(name, "/");
    files.iter().for_each(|file| stalls.iter().for_each(|after| site.stall(file, *after)));
    let page = story.cold().await;
    page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": IMPATIENT })).await;
    page.visit(&site.url("#scenario=register/cp-lab")).await;
    (site, page)
}

#[tokio::test]
async fn a_part_that_stalls_before_its_first_byte_or_halfway_is_requested_again() {
    tell("parts-stalled", async |story| {
        let files = [&LABS.map(|(file, _)| file)[..], &["split_verdicts.wasm"]].concat();
        let (site, page) = stalled(story, "stalled", &files, &[0, 5_000]).await;
        page.until("the run is on the stage", STAGE).await;
        // The site closes with the story, which must not cut off the other parts.
        page.until("all parts are there", COMPLETE).await;
        for file in files {
            assert!(site.asked().iter().filter(|path| path.ends_with(file)).count() >= 3, "{file}");
        }
        assert_eq!(page.look("all('.notice.bad').length").await, 0);
    })
    .await;
}

#[tokio::test]
async fn a_part_that_the_browser_never_finishes_is_compiled_again() {
    tell("parts-never-compiled", async |story| {
        let loses_one = "for (const name of ['compileStreaming', 'instantiateStreaming']) {
            const real = WebAssembly[name];
            WebAssembly[name] = async (source, imports) =>
              (await source).url.endsWith('split_register.wasm') ? new Promise(() => window.isLost = true) : real(source, imports);
          }";
        let page = story.cold().await;
        page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": ([IMPATIENT, loses_one].concat()) })).await;
        page.go("#scenario=register/cp-lab").await;
        assert_eq!(page.look("window.isLost").await, true);
    })
    .await;
}

#[tokio::test]
async fn a_part_that_keeps_stalling_is_reported_and_can_be_tried_again() {
    tell("parts-stalled-for-good", async |story| {
        story.fails_on_purpose();
        // More than the page's three attempts, because the browser's cache adds requests for the rest of a file.
        let (site, page) = stalled(story, "stalled-for-good", &["split_register.wasm"], &[5_000; 9]).await;
        let told = "/did not load/.test(document.querySelector('.failure-text')?.textContent)";
        page.until("the overlay is drawn", told).await;
        site.cancel_stalls();
        page.click("named('button', /^Try again$/, document.querySelector('dialog[open]'))").await;
        page.until("the run is on the stage", STAGE).await;
    })
    .await;
}

#[tokio::test]
async fn all_parts_come_from_a_host_that_does_not_know_modules() {
    tell("parts-unnamed", async |story| {
        let site = Host::new().with_folder(&dist()).without_kind(".wasm").open("127.0.0.1");
        let page = story.cold().await;
        page.visit(&site).await;
        page.until("all parts are there", COMPLETE).await;
    })
    .await;
}

/// Chrome before version 114 refuses to compile more than 4 kB synchronously on the main thread.
#[tokio::test]
async fn no_module_is_fetched_or_compiled_synchronously() {
    tell("parts-never-block", async |story| {
        let refuse = "for (const [owner, name] of [[WebAssembly, 'Module'], [WebAssembly, 'Instance'], [window, 'XMLHttpRequest']]) {
            owner[name] = new Proxy(owner[name], { construct() { throw new RangeError(`${name} blocks`); } });
          }";
        let page = story.cold().await;
        page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": refuse })).await;
        page.go("#scenario=script/bully-election").await;
        page.open_panel("code").await;
        page.until("its text is there", "document.querySelector('script-editor')").await;
    })
    .await;
}

/// `cargo xtask figures` measures how long this takes.
#[tokio::test]
async fn on_a_slow_phone_a_wall_and_share_in_the_first_second_both_happen() {
    tell("parts-in-a-hurry", async |story| {
        let plan = hurry::Plan::rehearsed(story, address()).await;
        let page = story.fresh_alone().await;
        page.be_a_phone().await;
        plan.carry_out(&page, address()).await;
        assert_eq!(page.look("walls().length").await, 1);
        assert_eq!(page.look(&format!("{SHARED}.includes('#s=z1.')")).await, true, "the link has the wall");
    })
    .await;
}

#[tokio::test]
async fn a_thumbnail_requests_the_part_that_draws_its_ring_or_map() {
    tell("parts-thumbnails", async |story| {
        // Parts are prefetched one by one, so those after this split come only on request.
        let page = held_up(story, "/split_diagram/", "?play=0").await;
        page.resize(1_300, 850).await;
        page.until("the controls are there", "document.querySelector('#text-view-title')").await;
        page.click("crumb()").await;
        for title in ["Chord", "A shop"] {
            let card = format!("all('dialog .card').find((card) => card.textContent.includes('{title}'))");
            page.until("its thumbnail is drawn", &format!("{card}?.querySelector('.card-picture svg')"))
                .await;
        }
    })
    .await;
}
