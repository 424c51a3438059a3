//! How the page reports a crash or a failed start: an overlay outside the module, and a link that preserves the run.

use serde_json::json;

use crate::harness::{Host, Page, dist, link, tell};

#[tokio::test]
async fn a_panic_leaves_an_overlay_whose_link_reopens_the_run_at_the_same_step() {
    tell("a-panic", async |story| {
        story.fails_on_purpose();
        let page = story.cold().await;
        page.go(&format!("?speed=0.2{}", link::quiet_cluster())).await;
        page.play().await;
        page.leader().await;
        page.pause().await;
        page.crash_by_menu("n2").await;
        let here = page.moment().await;
        page.script("setTimeout(() => window.netsplit.test.panic());").await;
        page.until(
            "the overlay is drawn",
            "document.querySelector('dialog.failure[role=alertdialog][open]')",
        )
        .await;
        let detail = "document.querySelector('.failure-detail').textContent";
        page.until("it has the message and the stack", &format!("/panicked.*wasm-function/s.test({detail})"))
            .await;
        let kept = page.until("it holds a link", "document.querySelector('.failure-link').value").await;

        let elsewhere = story.cold().await;
        elsewhere.follow(kept.as_str().expect("a link is text")).await;
        elsewhere.until_step(here.step).await;
        assert_eq!(elsewhere.moment().await, here, "the kept link reopens the run in a fresh profile");

        page.click("button(/^Reopen at this moment$/)").await;
        page.until("the overlay is gone", "!document.querySelector('.failure')").await;
        page.until_step(here.step).await;
        assert_eq!(page.moment().await, here, "and so does the overlay's own button");
    })
    .await;
}

/// Makes the browser report another version, and removes the features that version lacked.
async fn becomes(page: &Page, version: &str, lacks: &str) {
    page.dev_tools("Network.setUserAgentOverride", json!({ "userAgent": version })).await;
    page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": lacks })).await;
}

#[tokio::test]
async fn a_browser_that_is_too_old_is_told_so_and_not_to_try_again() {
    tell("too-old", async |story| {
        story.fails_on_purpose();
        let no_modules =
            "WebAssembly.instantiate = WebAssembly.instantiateStreaming = WebAssembly.compileStreaming =
            () => Promise.reject(new WebAssembly.CompileError('disallowed by embedder'));";
        let no_streams = "delete window.DecompressionStream;";
        let site = Host::new().with_folder(&dist()).open("127.0.0.1");
        for (version, lacks, address, says) in [
            ("Chrome/90.0 Safari/537.36", no_modules, "", "Version 90 of this browser is too old"),
            ("Chrome/90.0 Safari/537.36", no_modules, "?lang=de", "Version 90 dieses Browsers ist zu alt"),
            ("Version/16.2 Safari/605.1", no_streams, "netsplit.html", "Firefox 113 or Safari 16.4"),
        ] {
            let page = story.cold().await;
            becomes(&page, version, lacks).await;
            page.visit(&format!("{site}{address}")).await;
            let told = page.until("it is told", "document.querySelector('.failure-text')?.textContent").await;
            assert!(told.as_str().is_some_and(|told| told.contains(says)), "{told}");
            assert_eq!(page.look("all('.failure-button').length").await, json!(1), "it can copy the link");
        }
    })
    .await;
}

#[tokio::test]
async fn a_page_that_is_kept_waiting_says_for_what() {
    tell("kept-waiting", async |story| {
        // A link may need parts once the main module has started.
        const WAITS: [(&str, &str); 3] = [
            ("_bg.wasm", ""),
            ("split_lessons.wasm", "#lesson=first-cut"),
            ("split_script.wasm", "#scenario=script/bully-election"),
        ];
        let page = story.cold().await;
        page.visit(&Host::new().with_page("/", "<p>A host").open("127.0.0.1")).await;
        // Use frames, since the driver waits for the top-level page to load. Load them concurrently, since
        // each takes ten seconds.
        for (file, fragment) in WAITS {
            let site = Host::new().with_folder(&dist()).withholding(file).open("127.0.0.1");
            let frame =
                format!("Object.assign(document.createElement('iframe'), {{ src: '{site}{fragment}' }})");
            page.script(&format!("document.body.append({frame});")).await;
        }
        for (place, (file, _)) in WAITS.into_iter().enumerate() {
            page.enter(&format!("all('iframe')[{place}]")).await;
            let note = "document.querySelector('.shell-note')?.textContent";
            let told =
                page.until("it says more", &format!("{note} !== 'Loading the simulator…' && {note}")).await;
            let names_it = |told: &str| told.starts_with("Still waiting for") && told.contains(file);
            assert!(told.as_str().is_some_and(names_it), "without {file}: {told}");
            page.leave().await;
        }
    })
    .await;
}
