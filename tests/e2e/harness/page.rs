//! A page in a browser, as a user sees it: querying what it shows, and waiting until it shows something.

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::fs;
use std::rc::Rc;
use std::time::{Duration, Instant};

use fantoccini::Client;
use fantoccini::elements::Element;
use serde_json::{Value, json};
use tokio::time::sleep;
use url::{Origin, Url};

use super::browser::{Browser, dev_tools};
use super::hand::Spot;
use super::server::address;
use super::story::picture_path;

/// Prepended to every script.
const LOOK: &str = include_str!("look.js");
/// How long a test waits for an expected condition.
const PATIENCE: Duration = Duration::from_secs(90);
/// The key with which WebDriver marks a value as an element.
const ELEMENT: &str = "element-6066-11e4-a52e-4f735466cecf";
/// Waits for two frames. A hidden page renders no frames, but does not move either.
const TWO_FRAMES: &str = "const [then] = arguments;
  setTimeout(then, 500);
  requestAnimationFrame(() => requestAnimationFrame(then));";
/// An expression for whether all parts of the page have loaded.
pub(crate) const COMPLETE: &str = "document.querySelector('.app[data-loaded]')";
/// The polling interval.
const POLL: Duration = Duration::from_millis(25);

/// A page in its own browser. Cloning it clones the handle.
#[derive(Clone)]
pub(crate) struct Page {
    client: Client,
    frame: Rc<Cell<Frame>>,
    origins: Rc<RefCell<BTreeSet<String>>>,
    is_reusable: Rc<Cell<bool>>,
}

/// The position of the current frame in the window. ChromeDriver interprets all coordinates relative to the window.
#[derive(Clone, Copy)]
struct Frame {
    corner: Spot,
    scale: f64,
}

/// The top-level page.
const WHOLE: Frame = Frame { corner: Spot { x: 0.0, y: 0.0 }, scale: 1.0 };

/// The position of the run's cursor, and the run's state there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Moment {
    /// The digest of the state and everything before it.
    pub digest: String,
    /// Virtual time.
    pub time_ns: u64,
    /// Number of events and interventions so far.
    pub step: u64,
}

impl Page {
    /// The page in this browser.
    pub(crate) fn new(client: Client) -> Self {
        Self {
            client,
            frame: Rc::new(Cell::new(WHOLE)),
            origins: Rc::default(),
            is_reusable: Rc::new(Cell::new(true)),
        }
    }

    /// The browser.
    pub(crate) fn client(&self) -> &Client {
        &self.client
    }

    /// Opens the page with this URL suffix, and waits until its run appears.
    pub(crate) async fn go(&self, suffix: &str) {
        self.follow(&format!("{}{suffix}", address())).await;
    }

    /// Opens a full link to the page, and waits until its run and all parts of the page have loaded. A page that
    /// is loaded already starts a new application, and keeps only its storage, unless it was [altered](Self::alter).
    pub(crate) async fn follow(&self, link: &str) {
        if !self.remount(link).await {
            self.visit(link).await;
        }
        self.until("the page shows a run", "document.querySelector('main[data-time-ns]')").await;
        self.until("all parts are there", COMPLETE).await;
        // The stage is redrawn one frame after it learns its size.
        self.script_later(TWO_FRAMES).await;
    }

    /// Opens any URL without waiting for its content.
    pub(crate) async fn visit(&self, url: &str) {
        let origin = Url::parse(url).ok().map(|url| url.origin()).filter(Origin::is_tuple);
        self.origins.borrow_mut().extend(origin.as_ref().map(Origin::ascii_serialization));
        self.client.goto(url).await.unwrap_or_else(|error| panic!("{url} opens: {error}"));
    }

    /// The origins that were visited, which may have stored something.
    pub(crate) fn origins(&self) -> Vec<String> {
        self.origins.borrow().iter().cloned().collect()
    }

    /// Resizes the viewport, not the window, to this size.
    pub(crate) async fn resize(&self, width: u32, height: u32) {
        if Browser::chosen() != Browser::Chromium {
            return self.resize_window(width, height).await;
        }
        let metrics = json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": false });
        dev_tools(&self.client, "Emulation.setDeviceMetricsOverride", metrics).await;
    }

    /// Accounts for the window's border and toolbars, whose sizes must be queried from the browser.
    async fn resize_window(&self, width: u32, height: u32) {
        let around = self.look("[outerWidth - innerWidth, outerHeight - innerHeight]").await;
        let around =
            |side: usize| around[side].as_u64().and_then(|size| u32::try_from(size).ok()).unwrap_or(0);
        let sized = self.client.set_window_size(width + around(0), height + around(1)).await;
        sized.expect("the window takes any size");
    }

    /// Sends a command of the Chrome DevTools protocol. Any but input counts as [altering](Self::alter) the page.
    pub(crate) async fn dev_tools(&self, command: &'static str, given: Value) -> Value {
        if !command.starts_with("Input.") {
            self.never_reuse();
        }
        dev_tools(&self.client, command, given).await
    }

    /// Runs a script that replaces one of the browser's functions, or has another effect that outlasts the
    /// application. The page is then not reused.
    pub(crate) async fn alter(&self, body: &str) {
        self.never_reuse();
        self.script(body).await;
    }

    /// Makes every later link load the page, and keeps this tab from other tests.
    pub(super) fn never_reuse(&self) {
        self.is_reusable.set(false);
    }

    pub(super) fn is_reusable(&self) -> bool {
        self.is_reusable.get()
    }

    /// Switches to the frame found by an expression; later queries and input apply to that frame. The frame
    /// must not move until it is left.
    pub(crate) async fn enter(&self, frame: &str) {
        let found = self.look(frame).await;
        let id = found[ELEMENT].as_str().unwrap_or_else(|| panic!("{frame} is {found}, and no element"));
        let lies = self.at_rest(&format!("box_of({frame})")).await;
        let element = Element::from_element_id(self.client.clone(), id.to_owned().into());
        element.enter_frame().await.unwrap_or_else(|error| panic!("{frame} is a frame: {error}"));
        let scale = lies["scale"].as_f64().expect("a frame has a width");
        self.frame.set(Frame { corner: Spot::of(&lies), scale });
    }

    /// Returns the value of an expression once it stops changing between frames. A busy page may render no
    /// frames for a while, and would look stable during that time.
    pub(crate) async fn at_rest(&self, expression: &str) -> Value {
        let mut before = self.until(&format!("there is {expression}"), expression).await;
        loop {
            self.script_later(TWO_FRAMES).await;
            let now = self.until(&format!("there is {expression}"), expression).await;
            if now == before {
                return now;
            }
            before = now;
        }
    }

    /// Switches back from a frame.
    pub(crate) async fn leave(&self) {
        self.client.enter_parent_frame().await.expect("there is a page around a frame");
        self.frame.set(WHOLE);
    }

    /// Converts a spot in the current frame to window coordinates.
    pub(crate) fn in_window(&self, spot: Spot) -> Spot {
        let Frame { corner, scale } = self.frame.get();
        Spot { x: (corner.x + spot.x * scale).round(), y: (corner.y + spot.y * scale).round() }
    }

    /// Evaluates an expression, which may use the helpers in `look.js`.
    pub(crate) async fn look(&self, expression: &str) -> Value {
        self.script(&format!("return ({expression});")).await
    }

    /// Runs a script and returns its result.
    pub(crate) async fn script(&self, body: &str) -> Value {
        let ran = self.client.execute(&format!("{LOOK}\n{body}"), Vec::new()).await;
        ran.unwrap_or_else(|error| panic!("{body}: {error}"))
    }

    /// Runs a script and returns the value it passes to its last argument, a callback.
    pub(crate) async fn script_later(&self, body: &str) -> Value {
        let ran = self.client.execute_async(&format!("{LOOK}\n{body}"), Vec::new()).await;
        ran.unwrap_or_else(|error| panic!("{body}: {error}"))
    }

    /// Waits until an expression is true, and returns its value.
    pub(crate) async fn until(&self, what: &str, expression: &str) -> Value {
        let deadline = Instant::now() + PATIENCE;
        loop {
            let found = self.look(expression).await;
            if is_true(&found) {
                return found;
            }
            if Instant::now() >= deadline {
                let words = self.look("tidy(document.body.innerText)").await;
                // Only Chromium reports its console, and the page folds this away.
                let error =
                    self.look("document.querySelector('dialog details pre')?.textContent ?? null").await;
                panic!(
                    "waited {PATIENCE:?} in vain until {what}: {expression} is {found}; the page says {words}; \
                     its fatal error is {error}"
                );
            }
            sleep(POLL).await;
        }
    }

    /// Returns the cursor's position.
    pub(crate) async fn moment(&self) -> Moment {
        let shown = self.look("moment()").await;
        Moment {
            digest: shown["digest"].as_str().expect("main carries the digest of a run that rests").to_owned(),
            time_ns: shown["time_ns"].as_u64().expect("main carries the time"),
            step: shown["step"].as_u64().expect("main carries the step"),
        }
    }

    /// Waits until the cursor is at this step.
    pub(crate) async fn until_step(&self, step: u64) -> Moment {
        self.until(&format!("the cursor stands at step {step}"), &format!("moment().step === {step}")).await;
        self.moment().await
    }

    /// Saves a screenshot in `target/e2e/`.
    pub(crate) async fn picture(&self, name: &str) {
        match self.client.screenshot().await {
            Ok(png) => fs::write(picture_path(name), png).expect("target/ can be written to"),
            Err(error) => eprintln!("no picture of {name}: {error}"),
        }
    }
}

fn is_true(value: &Value) -> bool {
    match value {
        Value::Null => false,
        Value::Bool(truth) => *truth,
        Value::Number(number) => number.as_f64() != Some(0.0),
        Value::String(text) => !text.is_empty(),
        Value::Array(_) | Value::Object(_) => true,
    }
}
