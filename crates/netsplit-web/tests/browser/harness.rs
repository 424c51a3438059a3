//! Mounts the real application in the test runner's window, and uses it as a visitor does.

use gloo::timers::future::TimeoutFuture;
use netsplit_view::geometry::Point;
use netsplit_web::browser::{self, address, frame};
use netsplit_web::shell::app::App;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, HtmlElement, HtmlInputElement, PointerEvent, PointerEventInit};
use yew::{AppHandle, Renderer};

/// The style sheets that give the stage its size and decide what a pointer hits.
const STYLE: &str = concat!(
    include_str!("../../../../www/tokens.css"),
    include_str!("../../../../www/base.css"),
    include_str!("../../../../www/components/button.css"),
    include_str!("../../../../www/components/header.css"),
    include_str!("../../../../www/components/notice.css"),
    include_str!("../../../../www/components/palette.css"),
    include_str!("../../../../www/components/panel.css"),
    include_str!("../../../../www/components/shell.css"),
    include_str!("../../../../www/components/stage.css"),
    include_str!("../../../../www/components/transport.css"),
    include_str!("../../../../www/components/tray.css"),
    include_str!("../../../../www/components/hand.css"),
    include_str!("../../../../www/components/stage_rows.css"),
    include_str!("../../../../www/components/timeline.css"),
    include_str!("../../../../www/components/verdicts.css"),
    include_str!("../../../../www/components/wall.css"),
    "#app { position: fixed; inset: 0; }",
);
/// How long a test waits for a condition, however slow the machine is.
const PATIENCE_MS: f64 = 60_000.0;

/// The application. It fills the window, so there is one at a time.
pub(crate) struct Page {
    root: Element,
    style: Element,
    app: Option<AppHandle<App>>,
}

impl Page {
    /// Mounts the application with this query and fragment.
    pub(crate) async fn open(suffix: &str) -> Self {
        let history = web_sys::window().and_then(|window| window.history().ok()).expect("there is a window");
        let url = address::page() + suffix;
        history.replace_state_with_url(&JsValue::NULL, "", Some(&url)).expect("it has the same origin");
        let (style, root) = (append("style"), append("div"));
        style.set_text_content(Some(STYLE));
        root.set_id("app");
        let app = Renderer::<App>::with_root(root.clone()).render();
        let page = Self { root, style, app: Some(app) };
        page.until("the stage is there", || page.has(".stage-svg .node")).await;
        page
    }

    /// Closes the application, and opens a new one from the link that *Share* shows.
    pub(crate) async fn reopen_from_link(self) -> Self {
        self.click(".bar .primary");
        self.until("the dialog opens", || self.has(".share-link input")).await;
        let link = self.element(".share-link input").unchecked_into::<HtmlInputElement>().value();
        drop(self);
        Self::open(&link[link.find('#').expect("a link has a fragment")..]).await
    }

    pub(crate) fn has(&self, selector: &str) -> bool {
        self.find(selector).is_some()
    }

    /// An attribute of the element that holds the stage.
    pub(crate) fn shows(&self, name: &str) -> String {
        self.element("main").get_attribute(name).unwrap_or_default()
    }

    pub(crate) fn text(&self) -> String {
        self.root.text_content().unwrap_or_default()
    }

    /// The text of an element; empty if there is none.
    pub(crate) fn text_of(&self, selector: &str) -> String {
        self.find(selector).and_then(|element| element.text_content()).unwrap_or_default()
    }

    pub(crate) fn click(&self, selector: &str) {
        self.element(selector).unchecked_into::<HtmlElement>().click();
    }

    /// The centre of an element in the window, once the stage has learnt its size and was drawn again.
    pub(crate) async fn centre(&self, selector: &str) -> Point {
        for _ in 0..3 {
            next_frame().await;
        }
        let area = self.element(selector).get_bounding_client_rect();
        Point::new(area.x() + area.width() / 2.0, area.y() + area.height() / 2.0)
    }

    /// Presses, moves and releases the pointer. Each event goes to the element that is visible at its position.
    pub(crate) async fn drag(&self, from: Point, to: Point) {
        let halfway = Point::new(from.x.midpoint(to.x), from.y.midpoint(to.y));
        for (name, at) in
            [("pointerdown", from), ("pointermove", halfway), ("pointermove", to), ("pointerup", to)]
        {
            let init = PointerEventInit::new();
            init.set_bubbles(true);
            init.set_is_primary(true);
            init.set_client_x(at.x as i32);
            init.set_client_y(at.y as i32);
            let event = PointerEvent::new_with_event_init_dict(name, &init).expect("it is a pointer event");
            let target =
                document().element_from_point(at.x as f32, at.y as f32).expect("it is in the window");
            target.dispatch_event(&event).expect("the event is new");
            next_frame().await;
        }
    }

    pub(crate) async fn until(&self, what: &str, holds: impl Fn() -> bool) {
        let deadline = frame::clock() + PATIENCE_MS;
        while !holds() {
            assert!(frame::clock() < deadline, "waited in vain until {what}; the page says: {}", self.text());
            TimeoutFuture::new(20).await;
        }
    }

    fn find(&self, selector: &str) -> Option<Element> {
        self.root.query_selector(selector).expect("it is a selector")
    }

    fn element(&self, selector: &str) -> Element {
        self.find(selector).unwrap_or_else(|| panic!("nothing is {selector}"))
    }
}

impl Drop for Page {
    fn drop(&mut self) {
        if let Some(app) = self.app.take() {
            app.destroy();
        }
        self.root.remove();
        self.style.remove();
    }
}

fn document() -> Document {
    browser::document().expect("tests run in a window")
}

fn append(tag: &str) -> Element {
    let element = document().create_element(tag).expect("it is a tag");
    document().body().expect("the runner has a body").append_child(&element).expect("it takes any element");
    element
}

async fn next_frame() {
    let frame = js_sys::Promise::new(&mut |resolve, _| {
        web_sys::window().and_then(|window| window.request_animation_frame(&resolve).ok()).expect("it draws");
    });
    wasm_bindgen_futures::JsFuture::from(frame).await.expect("it is never rejected");
}
