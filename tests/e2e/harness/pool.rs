//! Browsers and loaded pages that are reused between tests: starting either takes as long as most tests do.

use std::sync::{Arc, Mutex, Weak};

use fantoccini::Client;
use serde_json::json;
use url::Url;

use super::browser::{Session, console_errors, dev_tools};
use super::page::Page;
use super::server::address;

/// What an idle browser shows.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Tab {
    /// Nothing, and its cache is empty.
    Empty,
    /// The loaded page, without an application in it.
    Loaded,
}

/// Idle Chromium instances with default settings and no stored state.
#[derive(Default)]
pub(super) struct Pool {
    idle: Mutex<Vec<(Tab, Session)>>,
}

impl Pool {
    /// Returns the pool shared by the running tests. A static would never be dropped, so the tests own the
    /// pool, and its browsers exit with the last test.
    pub(super) fn shared() -> Arc<Self> {
        static SHARED: Mutex<Weak<Pool>> = Mutex::new(Weak::new());
        let mut shared = SHARED.lock().expect("nobody panics with the lock");
        let pool = shared.upgrade().unwrap_or_default();
        *shared = Arc::downgrade(&pool);
        pool
    }

    /// Returns a browser with the wanted tab, or else with an empty one.
    pub(super) async fn take(&self, wanted: Tab) -> Session {
        match self.take_idle(wanted).or_else(|| self.take_idle(Tab::Empty)) {
            Some(session) => session,
            None => Session::start(json!({})).await,
        }
    }

    fn take_idle(&self, wanted: Tab) -> Option<Session> {
        let mut idle = self.idle.lock().expect("nobody panics with the lock");
        let latest = idle.iter().rposition(|(tab, _)| *tab == wanted)?;
        Some(idle.remove(latest).1)
    }

    /// Removes what a test has left in the browser of this page, and returns the browser to the pool.
    pub(super) async fn put_back(&self, session: Session, page: &Page) {
        let client = session.client();
        client.release_actions().await.expect("keys and buttons can be released");
        let tab = if page.unmount().await { Tab::Loaded } else { Tab::Empty };
        match tab {
            Tab::Loaded => reset_tab(page).await,
            Tab::Empty => replace_tabs(client).await,
        }
        let own = Url::parse(address()).expect("it is a URL").origin().ascii_serialization();
        for origin in page.origins().into_iter().chain([own]) {
            let all = json!({ "origin": origin, "storageTypes": "all" });
            dev_tools(client, "Storage.clearDataForOrigin", all).await;
        }
        dev_tools(client, "Browser.resetPermissions", json!({})).await;
        self.idle.lock().expect("nobody panics with the lock").push((tab, session));
    }
}

async fn reset_tab(page: &Page) {
    page.script("localStorage.clear(); sessionStorage.clear();").await;
    page.dev_tools("Input.dispatchMouseEvent", json!({ "type": "mouseMoved", "x": 0, "y": 0 })).await;
    dev_tools(page.client(), "Page.resetNavigationHistory", json!({})).await;
    assert_eq!(console_errors(page.client()).await, [""; 0], "errors while the application was unmounted");
}

/// Closing a tab discards its history, emulation settings and injected scripts.
async fn replace_tabs(client: &Client) {
    let used = client.windows().await.expect("tabs can be listed");
    let empty = client.new_window(true).await.expect("a tab opens").handle;
    for tab in used {
        client.switch_to_window(tab).await.expect("a listed tab is there");
        client.close_window().await.expect("a tab closes");
    }
    client.switch_to_window(empty).await.expect("the new tab is there");
    // The new tab has no focus. The first key would give it to the top page, and take it from a frame that was clicked.
    dev_tools(client, "Page.bringToFront", json!({})).await;
    dev_tools(client, "Network.clearBrowserCache", json!({})).await;
    // Reading the console clears it; the test has already checked the messages logged while the page was open.
    console_errors(client).await;
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::{Pool, Tab};
    use crate::harness::{Host, Page};

    #[tokio::test]
    async fn the_next_story_finds_nothing_of_the_one_before() {
        let site = Host::new().with_page("/", "<p>A page").with_page("/worker.js", "").open("127.0.0.1");
        let traces = "const workers = navigator.serviceWorker.getRegistrations();
            Promise.all([localStorage.length, workers.then((all) => all.length), 'injected' in window])
              .then(arguments[0]);";
        let pool = Pool::default();
        let session = pool.take(Tab::Empty).await;
        let id = session.client().session_id().await.expect("it has one");
        let page = Page::new(session.client().clone());
        page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": "injected = 1" })).await;
        page.visit(&site).await;
        page.script_later(
            "localStorage.kept = 1; navigator.serviceWorker.register('worker.js').then(() => arguments[0]());",
        )
        .await;
        assert_eq!(page.script_later(traces).await, json!([1, 1, true]));
        pool.put_back(session, &page).await;

        let session = pool.take(Tab::Empty).await;
        assert_eq!(session.client().session_id().await.expect("it has one"), id, "the same browser");
        let page = Page::new(session.client().clone());
        page.visit(&site).await;
        assert_eq!(page.script_later(traces).await, json!([0, 0, false]));
    }

    #[tokio::test]
    async fn a_page_has_the_focus_in_a_new_browser_and_in_a_reused_one() {
        let site = Host::new().with_page("/", "<p>A page").open("localhost");
        let pool = Pool::default();
        for earlier_uses in 0..3 {
            let session = pool.take(Tab::Empty).await;
            let page = Page::new(session.client().clone());
            page.visit(&site).await;
            assert_eq!(page.look("document.hasFocus()").await, true, "after {earlier_uses} uses");
            pool.put_back(session, &page).await;
        }
    }

    #[tokio::test]
    async fn a_reused_page_shows_what_a_newly_loaded_one_does() {
        const LINK: &str = "#scenario=raft/playground&step=60";
        let pool = Pool::default();
        let mut seen = Vec::new();
        for _ in 0..2 {
            let session = pool.take(Tab::Loaded).await;
            let page = Page::new(session.client().clone());
            page.resize(1440, 900).await;
            page.go(LINK).await;
            page.until("the verdicts are there", "all('.outcome').length > 1").await;
            page.click("crumb()").await;
            let traces = "[performance.timeOrigin, moment(), document.body.innerText, field(/^Search/).value,
                localStorage.length, sessionStorage.length, netsplit.theme, document.documentElement.style.cssText]";
            seen.push(page.at_rest(traces).await);

            page.go(&format!("?zoom=1.5{LINK}")).await;
            page.crash_by_menu("n2").await;
            page.click("crumb()").await;
            page.type_text("vote").await;
            page.script("netsplit.setTheme('contrast'); sessionStorage.kept = 1;").await;
            pool.put_back(session, &page).await;
        }
        assert_eq!(seen[0], seen[1]);
    }
}
