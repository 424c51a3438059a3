//! Listeners for events from outside the page's components: URL, keyboard, size and system preferences.

use gloo::events::{EventListener, EventListenerOptions};
use netsplit_sim::intervention::Intervention;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, EventTarget, KeyboardEvent, MediaQueryList, MessageEvent, Window};
use yew::html::Scope;

use super::escape::escape;
use super::{App, Wake};
use crate::browser::{self, loading, window};
use crate::embed::host::heard;
use crate::embed::host_session::HostSessionEvent;
use crate::embed::keys::pass_on;
use crate::files::drop_overlay;
use crate::state::layout::{FullScreen, Viewport};
use crate::state::model::Model;
use crate::state::msg::{Dialog, Msg, Origin, Selection};
use crate::state::options::Motion;
use crate::state::stage_contract::AppHandle;

/// Matches if the system prefers reduced motion.
pub(super) const STILL: &str = "(prefers-reduced-motion: reduce)";
/// Elements that Space activates or scrolls.
const USES_SPACE: &str = "button, summary, .panel-content";

/// Keeps the listeners registered for the lifetime of the page.
pub(super) struct Listeners {
    kept: Vec<EventListener>,
}

/// The window as it is now; `None` while it is hidden and has no size.
pub(super) fn viewport() -> Option<Viewport> {
    let (width, height) = window::size().filter(|(width, height)| width * height > 0.0)?;
    let full_screen = match window::full_screen() {
        (_, true) => FullScreen::On,
        (true, false) => FullScreen::Allowed,
        (false, false) => FullScreen::Denied,
    };
    let (is_coarse, is_framed) = (browser::matches(window::COARSE), browser::is_framed());
    Some(Viewport { width, height, is_coarse, is_framed, full_screen })
}

/// Registers all listeners.
pub(super) fn listen(app: &AppHandle, link: &Scope<App>) -> Listeners {
    let mut listeners = Listeners { kept: Vec::new() };
    let Some(window) = web_sys::window() else { return listeners };
    for name in ["hashchange", "popstate"] {
        let app = app.clone();
        listeners.add(&window, name, move |_| app.send(Msg::Open(String::new(), Origin::Address)));
    }
    {
        let app = app.clone();
        listeners.add(&window, "keydown", move |event| {
            if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
                key(&app, event);
            }
        });
    }
    for name in drop_overlay::EVENTS {
        let app = app.clone();
        listeners.add(&window, name, move |event| {
            if drop_overlay::dragged(&app, event) {
                event.prevent_default();
            }
        });
    }
    let is_embedded = app.read(|model| model.options().embed);
    if is_embedded {
        listeners.visit(&window, link);
    }
    {
        let link = link.clone();
        listeners.add(&window, "storage", move |_| link.send_message(Wake::Stored));
    }
    for name in ["resize", "fullscreenchange"] {
        let app = app.clone();
        listeners
            .add(&window, name, move |_| viewport().into_iter().for_each(|it| app.send(Msg::Viewport(it))));
    }
    listeners.media(app, window::COARSE, |_| viewport().map(Msg::Viewport));
    listeners.add(&window, "online", |_| loading::retry());
    if app.read(|model| model.options().motion == Motion::Auto) {
        listeners.media(app, STILL, |is_still| Some(Msg::Still(is_still)));
    }
    listeners
}

impl Listeners {
    fn add(&mut self, target: &EventTarget, name: &'static str, mut hear: impl FnMut(&Event) + 'static) {
        let options = EventListenerOptions::enable_prevent_default();
        self.kept.push(EventListener::new_with_options(target, name, options, move |event| hear(event)));
    }

    /// Listens for messages from the host page and for the end of the session.
    fn visit(&mut self, window: &Window, link: &Scope<App>) {
        let (hear, leave) = (link.clone(), link.clone());
        self.add(window, "message", move |event| {
            if let Some(heard) = event.dyn_ref::<MessageEvent>().and_then(heard) {
                hear.send_message(Wake::HostSession(heard));
            }
        });
        self.add(window, "pagehide", move |_| leave.send_message(Wake::HostSession(HostSessionEvent::Leave)));
    }

    /// Sends a message whenever the result of a media query changes.
    fn media(&mut self, app: &AppHandle, query: &str, msg: fn(bool) -> Option<Msg>) {
        let Some(list) = browser::media(query) else { return };
        let app = app.clone();
        self.add(list.unchecked_ref(), "change", move |event| {
            let list = event.target().and_then(|target| target.dyn_into::<MediaQueryList>().ok());
            if let Some(msg) = list.and_then(|list| msg(list.matches())) {
                app.send(msg);
            }
        });
    }
}

/// Alt+K, J, L and R work anywhere, as do Ctrl+Z and Y. Space, comma and full stop work only where they have
/// no other meaning.
fn key(app: &AppHandle, event: &KeyboardEvent) {
    if event.default_prevented() {
        return;
    }
    let msg = match (event.ctrl_key() || event.meta_key(), event.alt_key()) {
        (true, true) => None,
        (true, false) => with_control(event),
        (false, true) => anywhere(&event.code()),
        (false, false) if event.key() == "Escape" => return escape(app, event),
        (false, false) if matches!(event.key().as_str(), "Delete" | "Backspace") => remove_wall(app, event),
        (false, false) => {
            app.read(|model| remote(event, model).or_else(|| in_place(event, model.options().embed)))
        }
    };
    match msg {
        Some(msg) => {
            event.prevent_default();
            app.send(msg);
        }
        None => pass_on(app, event),
    }
}

/// A wall that was just dropped is selected, but the focus is still where the drag began.
fn remove_wall(app: &AppHandle, event: &KeyboardEvent) -> Option<Msg> {
    if focus(event).is_some_and(|focus| within(&focus, "input, textarea, select, dialog, [contenteditable]"))
    {
        return None;
    }
    app.read(|model| {
        let mut walls = model.session().run().walls().into_iter();
        let (wall, _) = walls.find(|(id, _)| model.ui().selection == Some(Selection::Wall(*id)))?;
        Some(Msg::Intervene { what: Intervention::RemoveWall(wall), sketch: None })
    })
}

fn anywhere(code: &str) -> Option<Msg> {
    match code {
        "KeyK" => Some(Msg::TogglePlay),
        "KeyL" => Some(Msg::StepForward),
        "KeyJ" => Some(Msg::StepBack),
        "KeyR" => Some(Msg::Reset),
        _ => None,
    }
}

/// Undo and redo, except in text fields, where the browser handles them.
fn with_control(event: &KeyboardEvent) -> Option<Msg> {
    if focus(event)
        .is_some_and(|focus| within(&focus, "input:not([type=checkbox]):not([type=range]), textarea, dialog"))
    {
        return None;
    }
    match (event.key().to_ascii_lowercase().as_str(), event.shift_key()) {
        ("z", false) => Some(Msg::Undo),
        ("z", true) | ("y", false) => Some(Msg::Redo),
        _ => None,
    }
}

fn focus(event: &KeyboardEvent) -> Option<Element> {
    event.target().and_then(|target| target.dyn_into().ok())
}

/// The keys that a presenter's remote sends. Outside a presentation they keep any other meaning: an embedded page
/// leaves them to its host, and a panel scrolls by them.
fn remote(event: &KeyboardEvent, model: &Model) -> Option<Msg> {
    let is_in = |selector| focus(event).is_some_and(|focus| within(&focus, selector));
    let is_presenting = model.ui().is_presenting;
    let (msg, is_page_key) = match event.key().as_str() {
        "PageDown" => (Msg::PageForward, true),
        "PageUp" => (Msg::PageBack, true),
        "ArrowRight" => (Msg::PageForward, false),
        "ArrowLeft" => (Msg::PageBack, false),
        _ => return None,
    };
    let is_free = match (is_presenting, is_page_key) {
        (true, true) => true,
        (true, false) => !is_in("input, select"),
        (false, true) => !model.options().embed && !is_in("input, select, .panel-content:not(#panel-lesson)"),
        (false, false) => false,
    };
    (is_free && !is_in("textarea, dialog, [contenteditable]")).then_some(msg)
}

fn in_place(event: &KeyboardEvent, embedded: bool) -> Option<Msg> {
    let focus = focus(event);
    let is_in = |selector| focus.as_ref().is_some_and(|focus| within(focus, selector));
    if is_in("input, textarea, select, dialog") {
        return None;
    }
    // Outside the stage, an embedded page leaves the keys to its host, which may turn slides with them.
    let controls_playback = !embedded || is_in(".area-stage");
    match event.key().as_str() {
        "?" => Some(Msg::OpenDialog(Dialog::Help)),
        " " if controls_playback && !is_in(USES_SPACE) => Some(Msg::TogglePlay),
        "," if controls_playback => Some(Msg::StepBack),
        "." if controls_playback => Some(Msg::StepForward),
        _ => None,
    }
}

// Not an HTML element: nodes, links and walls are SVG.
fn within(element: &Element, selector: &str) -> bool {
    element.closest(selector).is_ok_and(|found| found.is_some())
}
