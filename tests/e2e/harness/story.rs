//! A `Story` is one end-to-end test: it opens pages, which are always closed when it ends.

use std::cell::{Cell, RefCell};
use std::fs;
use std::panic::resume_unwind;
use std::path::PathBuf;
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};
use tokio::task::{LocalSet, spawn_local};
use tokio::time::timeout;

use super::browser::{Browser, Session, console_errors};
use super::page::Page;
use super::pool::{Pool, Tab};

/// A test that takes longer is considered hung, however slow the machine is.
const LONGEST: Duration = Duration::from_secs(600);

/// A test in progress.
pub(crate) struct Story {
    name: &'static str,
    pool: Arc<Pool>,
    browsers: RefCell<Vec<InUse>>,
    fails_on_purpose: Cell<bool>,
}

/// A browser in use by a test.
struct InUse {
    page: Page,
    session: Session,
    is_pooled: bool,
}

/// Runs an end-to-end test. On failure, screenshots of its pages are saved as `target/e2e/<name>.png`. An
/// error on a console also fails the test.
pub(crate) async fn tell(name: &'static str, plot: impl AsyncFnOnce(&Story) + 'static) {
    tell_within(LONGEST, name, plot).await;
}

/// Like `tell`, with a custom timeout.
pub(crate) async fn tell_within(
    longest: Duration,
    name: &'static str,
    plot: impl AsyncFnOnce(&Story) + 'static,
) {
    let story = Rc::new(Story {
        name,
        pool: Pool::shared(),
        browsers: RefCell::default(),
        fails_on_purpose: Cell::new(false),
    });
    let told = Rc::clone(&story);
    // Run in a separate task, so that a panic is caught here before it ends the test.
    let telling = async move { spawn_local(async move { timeout(longest, plot(&told)).await }).await };
    let outcome = LocalSet::new().run_until(telling).await;
    let errors = story.console_errors().await;
    let went_well = matches!(outcome, Ok(Ok(()))) && errors.is_empty();
    if !went_well {
        story.take_pictures().await;
    }
    story.close_pages(went_well).await;
    drop(story);
    match outcome {
        Err(panic) => {
            eprintln!("errors on the console: {errors:#?}");
            resume_unwind(panic.into_panic())
        }
        Ok(in_time) => assert!(in_time.is_ok(), "the story did not end within {longest:?}"),
    }
    assert!(errors.is_empty(), "the console was told of errors: {errors:#?}");
}

impl Story {
    /// Opens the page with a URL suffix (`?speed=1#scenario=…`; empty for the default page) in a fresh profile.
    pub(crate) async fn open(&self, address: &str) -> Page {
        let page = self.fresh().await;
        page.go(address).await;
        page
    }

    /// A fresh profile, whose browser may have the page loaded already.
    pub(crate) async fn fresh(&self) -> Page {
        self.pooled(Tab::Loaded).await
    }

    /// A fresh profile with an empty tab and an empty cache, in which every link loads the page. It is for tests of
    /// loading, and of the page inside other pages.
    pub(crate) async fn cold(&self) -> Page {
        let page = self.pooled(Tab::Empty).await;
        page.never_reuse();
        page
    }

    async fn pooled(&self, tab: Tab) -> Page {
        match Browser::chosen() {
            Browser::Chromium => self.add(self.pool.take(tab).await, true).await,
            // Their drivers have no command to clear stored state.
            Browser::Firefox | Browser::WebKit => self.fresh_with(json!({})).await,
        }
    }

    /// Closes this test's other browsers, and returns a fresh profile in a newly started one. A throttled
    /// browser keeps most of a core busy even on an empty page, which would slow down the next one.
    pub(crate) async fn fresh_alone(&self) -> Page {
        let errors = self.console_errors().await;
        assert!(errors.is_empty(), "the console was told of errors: {errors:#?}");
        self.close_pages(true).await;
        self.fresh_with(json!({})).await
    }

    /// A fresh profile with settings that a user could choose, given as Chromium preferences.
    pub(crate) async fn fresh_with(&self, settings: Value) -> Page {
        self.started_with(json!({ "prefs": settings })).await
    }

    /// A fresh profile in a Chromium with this user agent. DevTools could not override that of a cross-site frame.
    pub(crate) async fn fresh_as(&self, user_agent: &str) -> Page {
        self.started_with(json!({ "args": [format!("--user-agent={user_agent}")] })).await
    }

    async fn started_with(&self, options: Value) -> Page {
        let page = self.add(Session::start(options).await, false).await;
        page.never_reuse();
        page
    }

    async fn add(&self, session: Session, is_pooled: bool) -> Page {
        let page = Page::new(session.client().clone());
        self.browsers.borrow_mut().push(InUse { page: page.clone(), session, is_pooled });
        page.resize(1440, 900).await;
        page
    }

    fn pages(&self) -> Vec<Page> {
        self.browsers.borrow().iter().map(|browser| browser.page.clone()).collect()
    }

    /// Declares that this test makes the page fail, so console errors are expected.
    pub(crate) fn fails_on_purpose(&self) {
        self.fails_on_purpose.set(true);
    }

    async fn console_errors(&self) -> Vec<String> {
        let mut errors = Vec::new();
        let pages = self.pages();
        if !self.fails_on_purpose.get() {
            for page in &pages {
                errors.extend(console_errors(page.client()).await);
            }
        }
        errors
    }

    /// Browsers from a failed test are not reused.
    async fn close_pages(&self, went_well: bool) {
        for InUse { page, session, is_pooled } in self.browsers.take() {
            if is_pooled && went_well {
                self.pool.put_back(session, &page).await;
            } else {
                session.close().await;
            }
        }
    }

    async fn take_pictures(&self) {
        let pages = self.pages();
        for (number, page) in pages.iter().enumerate() {
            let suffix = if number == 0 { String::new() } else { format!("-{}", number + 1) };
            page.picture(&format!("{}{suffix}", self.name)).await;
        }
    }
}

/// Returns the path for a screenshot with this name.
pub(super) fn picture_path(name: &str) -> PathBuf {
    let folder = PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/../target/e2e"));
    fs::create_dir_all(&folder).expect("target/ can be written to");
    folder.join(format!("{name}.png"))
}
