//! Browsers that are reused between tests: starting one takes as long as most tests do.

use std::sync::{Arc, Mutex, Weak};

use serde_json::json;

use super::browser::{Session, console_errors, dev_tools};

/// Idle Chromium instances with default settings.
#[derive(Default)]
pub struct Pool {
    idle: Mutex<Vec<Session>>,
}

impl Pool {
    /// Returns the pool shared by the running tests. A static would never be dropped, so the tests own the
    /// pool, and its browsers exit with the last test.
    pub fn shared() -> Arc<Self> {
        static SHARED: Mutex<Weak<Pool>> = Mutex::new(Weak::new());
        let mut shared = SHARED.lock().expect("nobody panics with the lock");
        let pool = shared.upgrade().unwrap_or_default();
        *shared = Arc::downgrade(&pool);
        pool
    }

    /// Returns a browser with no stored state.
    pub async fn take(&self) -> Session {
        let idle = self.idle.lock().expect("nobody panics with the lock").pop();
        match idle {
            Some(session) => session,
            None => Session::start(json!({})).await,
        }
    }

    /// Returns a browser that has visited these origins to the pool.
    pub async fn put_back(&self, session: Session, origins: &[String]) {
        let client = session.client();
        client.release_actions().await.expect("keys and buttons can be released");
        // Closing a tab discards its history, emulation settings and injected scripts.
        let used = client.windows().await.expect("tabs can be listed");
        let empty = client.new_window(true).await.expect("a tab opens").handle;
        for tab in used {
            client.switch_to_window(tab).await.expect("a listed tab is there");
            client.close_window().await.expect("a tab closes");
        }
        client.switch_to_window(empty).await.expect("the new tab is there");
        for origin in origins {
            let all = json!({ "origin": origin, "storageTypes": "all" });
            dev_tools(client, "Storage.clearDataForOrigin", all).await;
        }
        dev_tools(client, "Network.clearBrowserCache", json!({})).await;
        dev_tools(client, "Browser.resetPermissions", json!({})).await;
        // Reading the console clears it; the test has already checked the messages logged while the page was open.
        console_errors(client).await;
        self.idle.lock().expect("nobody panics with the lock").push(session);
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::Pool;
    use crate::harness::{Host, Page};

    #[tokio::test]
    async fn the_next_story_finds_nothing_of_the_one_before() {
        let site = Host::new().with_page("/", "<p>A page").with_page("/worker.js", "").open("127.0.0.1");
        let traces = "const workers = navigator.serviceWorker.getRegistrations();
            Promise.all([localStorage.length, workers.then((all) => all.length), 'injected' in window])
              .then(arguments[0]);";
        let pool = Pool::default();
        let session = pool.take().await;
        let id = session.client().session_id().await.expect("it has one");
        let page = Page::new(session.client().clone());
        page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": "injected = 1" })).await;
        page.visit(&site).await;
        page.script_later(
            "localStorage.kept = 1; navigator.serviceWorker.register('worker.js').then(() => arguments[0]());",
        )
        .await;
        assert_eq!(page.script_later(traces).await, json!([1, 1, true]));
        pool.put_back(session, &page.origins()).await;

        let session = pool.take().await;
        assert_eq!(session.client().session_id().await.expect("it has one"), id, "the same browser");
        let page = Page::new(session.client().clone());
        page.visit(&site).await;
        assert_eq!(page.script_later(traces).await, json!([0, 0, false]));
    }
}
