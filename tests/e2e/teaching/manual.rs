//! The manual beside the page: its links, its examples, and the ways from the page to it and back.

use std::fs;

use serde_json::{Value, json};

use crate::harness::{Page, Site, tell};

const FOLDER: &str = "/a/course/netsplit/";

/// Reads every chapter that the table of contents lists. Gives the links and pictures that lead nowhere, and the
/// addresses of the examples that are no sequences.
const CRAWL: &str = "(async () => {
    const files = new Map();
    const parse = async (response) => response.ok && new DOMParser().parseFromString(await response.text(), 'text/html');
    const read = (path) => files.get(path) ?? files.set(path, fetch(path).then(parse)).get(path);
    const chapters = all('.chapter a[href]:not([href^=\"#\"])').map((link) => link.pathname);
    const [broken, examples] = [[], []];
    for (const chapter of chapters) {
      for (const element of all('main a[href], main img', await read(chapter))) {
        const address = new URL(element.getAttribute('href') ?? element.getAttribute('src'), location.origin + chapter);
        if (address.origin !== location.origin) continue;
        const file = await read(address.pathname);
        const isExample = address.pathname === new URL('..', location).pathname;
        if (isExample && address.hash.startsWith('#s=')) examples.push(address.href);
        const hasAnchor = isExample || !address.hash || file && file.getElementById(decodeURIComponent(address.hash.slice(1)));
        if (!file || !hasAnchor) broken.push(`${chapter}: ${address.pathname}${address.hash}`);
      }
    }
    return { count: chapters.length, broken, examples };
  })()";

async fn open_chapter(page: &Page, site: &Site, file: &str) {
    page.visit(&site.url(&format!("manual/{file}"))).await;
    page.until("the table of contents is there", "all('.chapter a').length > 0").await;
}

/// The path, query and fragment of a link, below the page's folder.
async fn target_of(page: &Page, link: &str) -> String {
    let address = page.until("the page leads to the manual", &format!("{link}?.href")).await;
    let (_, target) = address.as_str().and_then(|it| it.split_once(FOLDER)).expect("it is beside the page");
    target.to_owned()
}

#[tokio::test]
async fn every_link_of_the_manual_leads_somewhere_and_its_scenarios_open() {
    tell("manual-links", async |story| {
        let site = Site::with_page("manual-links", FOLDER);
        let page = story.cold().await;
        open_chapter(&page, &site, "index.html").await;
        let found = page.script_later(&format!("{CRAWL}.then(arguments[0]);")).await;
        assert_eq!(found["broken"], json!([]));
        assert!(found["count"].as_u64() > Some(50), "{found}");

        let examples = found["examples"].as_array().expect("a list");
        assert!(examples.len() > 3, "{found}");
        for example in examples.iter().filter_map(Value::as_str) {
            page.follow(example).await;
            let complaints = page.look("all('.notice.bad, dialog[open]').map((it) => it.textContent)").await;
            assert_eq!(complaints, json!([]), "{example}");
        }
    })
    .await;
}

#[tokio::test]
async fn an_example_is_drawn_beside_its_text_and_opens_on_the_page() {
    tell("manual-example", async |story| {
        let site = Site::with_page("manual-example", FOLDER);
        let page = story.cold().await;
        page.resize(1366, 650).await;
        open_chapter(&page, &site, "systems/cp.html").await;
        page.until("the figure is drawn", "all('.example netsplit-lab[data-drawn]')[0]").await;
        assert_eq!(page.look("middle('.example-text').x < middle('.example-figure').x").await, json!(true));

        let text = page.look("all('.example-text code')[0].textContent").await;
        page.click("all('.example-link')[0]").await;
        page.until("the page has its text", &format!("all('sequence-editor')[0]?.value === {text}")).await;
        // The site ends with the story, and a part that is still loading would fail.
        page.follow(&site.url("")).await;
    })
    .await;
}

#[tokio::test]
async fn the_page_leads_to_the_manual_only_if_it_has_one() {
    tell("manual-ways", async |story| {
        let site = Site::with_page("manual-ways", FOLDER);
        let page = story.cold().await;
        page.follow(&site.url("#sequence=quorums-overlap")).await;
        page.click("all('.line-list > button')[0]").await;
        assert_eq!(target_of(&page, "all('.line-topics a')[0]").await, "manual/systems/quorums.html");

        page.click("all('sequence-editor')[0].shadowRoot.querySelectorAll('.cm-line')[2]").await;
        page.keys(&["End", "Enter"]).await;
        page.type_text("S1 explodes").await;
        page.keys(&["ArrowUp"]).await;
        let of_mistake = "all('sequence-editor')[0].shadowRoot.querySelector('.result a')";
        assert_eq!(target_of(&page, of_mistake).await, "manual/systems/quorums.html");

        page.follow(&site.url("#scenario=raft/lab")).await;
        page.keys(&["?"]).await;
        assert_eq!(target_of(&page, "button(/^Manual/)").await, "manual/index.html");
        page.click("button(/^Lessons and scenarios$/)").await;
        page.click("field(/^Search the lessons/)").await;
        page.type_text("syntax").await;
        let search = target_of(&page, "button(/^Search the manual for “syntax”$/)").await;
        page.visit(&site.url(&search)).await;
        page.until(
            "the book finds its syntax",
            "all('#mdbook-searchresults a[href*=\"sequences.html\"]')[0]",
        )
        .await;

        let worker = fs::read_to_string(site.file("offline.js")).expect("a release has a worker");
        assert!(!worker.contains("manual/"), "visitors of the page do not download the manual");
        page.follow(&site.url("netsplit.html#scenario=raft/lab")).await;
        page.keys(&["?"]).await;
        page.until("Help is open", "all('.help')[0]").await;
        assert_eq!(page.look("all('.to-manual').length").await, json!(0));
    })
    .await;
}
