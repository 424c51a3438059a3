//! Pointer and keyboard input on the timeline.

use std::rc::Rc;

use netsplit_sim::time::SimTime;
use netsplit_view::timeline::{MarkPicture, Timeline, Window};
use wasm_bindgen::JsCast;
use web_sys::{Element, UiEvent};
use yew::prelude::{Callback, KeyboardEvent, PointerEvent};

use super::Drag;
use super::flags::Dragged;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;

/// A click within this many pixels of a mark snaps to the mark.
const NEAR: f64 = 7.0;

/// A finger that has moved this many pixels along the track is not scrolling.
const SIDEWAYS: i32 = 8;

/// Pointer and keyboard handlers for the track.
#[derive(Clone)]
pub(super) struct Scrub {
    pub(super) app: AppHandle,
    pub(super) picture: Rc<Timeline>,
    pub(super) pressed: Drag,
}

/// What the pointer is doing on the track.
#[derive(Default)]
pub(crate) struct Press {
    /// The flag that is being dragged.
    flag: Option<Dragged>,
    /// Where a finger came down that may yet turn out to scroll the page. Until it does not, nothing changes.
    undecided: Option<(i32, i32)>,
}

impl Scrub {
    pub(super) fn press(&self) -> Callback<PointerEvent> {
        let scrub = self.clone();
        Callback::from(move |event: PointerEvent| {
            let Some(track) = track(&event).filter(|_| event.button() == 0) else { return };
            // Without capture a drag that leaves the track ends there.
            let _captured = track.set_pointer_capture(event.pointer_id());
            let undecided = (event.pointer_type() == "touch").then(|| (event.client_x(), event.client_y()));
            *scrub.pressed.borrow_mut() = Press { flag: Dragged::press(&event), undecided };
            if undecided.is_none() {
                scrub.begin(&track, &event);
            }
        })
    }

    fn begin(&self, track: &Element, event: &PointerEvent) {
        self.pressed.borrow_mut().undecided = None;
        self.app.send(Msg::Pause);
        if self.pressed.borrow().flag.is_none() {
            self.go(track, event, true);
        }
    }

    pub(super) fn drag(&self) -> Callback<PointerEvent> {
        let scrub = self.clone();
        Callback::from(move |event: PointerEvent| {
            let Some(track) = track(&event).filter(|it| it.has_pointer_capture(event.pointer_id())) else {
                return;
            };
            let undecided = scrub.pressed.borrow().undecided;
            if let Some((x, y)) = undecided {
                if (event.client_x() - x).abs() > SIDEWAYS.max((event.client_y() - y).abs()) {
                    scrub.begin(&track, &event);
                }
                return;
            }
            match &mut scrub.pressed.borrow_mut().flag {
                Some(flag) => flag.drag(&event, scrub.at(&track, &event), scrub.picture.window),
                None => scrub.go(&track, &event, false),
            }
        })
    }

    pub(super) fn release(&self) -> Callback<PointerEvent> {
        let scrub = self.clone();
        Callback::from(move |event: PointerEvent| {
            let is_tap = scrub.pressed.borrow().undecided.is_some();
            if let Some(track) = track(&event).filter(|_| is_tap) {
                scrub.begin(&track, &event);
            }
            if let Some(flag) = scrub.pressed.take().flag {
                flag.release(&scrub.app);
            }
        })
    }

    /// Handles an interrupted drag: nothing moves.
    pub(super) fn cancel(&self) -> Callback<PointerEvent> {
        let pressed = self.pressed.clone();
        Callback::from(move |_| {
            if let Some(flag) = pressed.take().flag {
                flag.put_back();
            }
        })
    }

    /// The time under the pointer.
    fn at(&self, track: &Element, event: &PointerEvent) -> SimTime {
        let bounds = track.get_bounding_client_rect();
        let x = (f64::from(event.client_x()) - bounds.left()) * 1_000.0 / bounds.width().max(1.0);
        self.picture.window.at(x)
    }

    /// Seeks to the pointer's position, or to a mark if the pointer was pressed on one.
    fn go(&self, track: &Element, event: &PointerEvent, pressed: bool) {
        let bounds = track.get_bounding_client_rect();
        let width = bounds.width().max(1.0);
        let x = (f64::from(event.client_x()) - bounds.left()) * 1_000.0 / width;
        let near = |mark: &&MarkPicture| (mark.x - x).abs() * width / 1_000.0 <= NEAR;
        let mark = if pressed { self.picture.marks.iter().find(near) } else { None };
        self.app.send(match mark {
            Some(mark) => Msg::SeekStep(mark.moment.step),
            None => Msg::Seek(self.picture.window.at(x)),
        });
    }

    pub(super) fn key(&self) -> Callback<KeyboardEvent> {
        let scrub = self.clone();
        Callback::from(move |event: KeyboardEvent| {
            let is_remote =
                event.key().starts_with("Page") && scrub.app.read(|model| model.ui().is_presenting);
            if event.alt_key() || event.ctrl_key() || event.meta_key() || is_remote {
                return;
            }
            let window = scrub.picture.window;
            let furthest = scrub.app.read(|model| model.session().furthest());
            if let Some(msg) = asked(&event.key(), event.shift_key(), window, furthest) {
                event.prevent_default();
                scrub.app.send(msg);
            }
        })
    }
}

fn track(event: &UiEvent) -> Option<Element> {
    let hit = event.target().and_then(|target| target.dyn_into::<Element>().ok())?;
    hit.closest(".track").ok().flatten()
}

/// Returns the message for a key. Seeks are relative, because several keys may arrive before the cursor has moved.
pub(crate) fn asked(key: &str, finer: bool, window: Window, furthest: SimTime) -> Option<Msg> {
    let length = window.to.since(window.from).0;
    let step = if finer { length / 1_000 } else { length / 100 }.max(1_000);
    // A window is no longer than a run, which is hours at most.
    let step = i64::try_from(step).unwrap_or(i64::MAX / 10);
    match key {
        "ArrowLeft" | "ArrowDown" => Some(Msg::SeekBy(-step)),
        "ArrowRight" | "ArrowUp" => Some(Msg::SeekBy(step)),
        "PageDown" => Some(Msg::SeekBy(-10 * step)),
        "PageUp" => Some(Msg::SeekBy(10 * step)),
        "Home" => Some(Msg::Seek(SimTime::ZERO)),
        "End" => Some(Msg::Seek(furthest)),
        _ => None,
    }
}
