//! Pointer listeners, attached to the whole document so that a drag can start in the palette and end anywhere.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions};
use netsplit_scenarios::sequence::Picture;
use netsplit_view::geometry::Point;
use wasm_bindgen::JsCast;
use web_sys::{Document, Event, EventTarget, KeyboardEvent, MouseEvent, PointerEvent, window};
use yew::prelude::{hook, use_effect_with, use_mut_ref};

use super::controller::StageController;
use super::gesture::Pen;
use super::grip_name::GripName;
use crate::stage::dom;
use crate::state::model::Model;
use crate::state::msg::{Msg, Tool};

/// The controller of the last render, for listeners that live as long as the stage.
type Latest = Rc<RefCell<Option<StageController>>>;

/// A finger that rests this long on something in a frame drags it, and does not scroll the page, in milliseconds.
const HOLD_MS: f64 = 300.0;

/// Listens for as long as the component lives.
#[hook]
pub(crate) fn use_pointer(controller: &StageController) {
    let latest: Latest = use_mut_ref(|| None);
    *latest.borrow_mut() = Some(controller.clone());
    use_effect_with((), move |()| {
        let listeners = listen(&latest);
        move || drop(listeners)
    });
}

fn listen(latest: &Latest) -> Vec<EventListener> {
    let Some(document) = window().and_then(|window| window.document()) else { return Vec::new() };
    let pointer = |name, handle: fn(&StageController, &PointerEvent)| {
        listener(&document, name, latest, move |controller, event| {
            if let Some(event) = event.dyn_ref::<PointerEvent>().filter(|event| event.is_primary()) {
                handle(controller, event);
            }
        })
    };
    let [touch_start, touch_move] = listen_to_touches(&document, latest);
    vec![
        pointer("pointerdown", press),
        pointer("pointermove", drag),
        pointer("pointerup", release),
        pointer("pointercancel", |controller, _| controller.interrupt()),
        listener(&document, "pointerdown", latest, second_finger),
        touch_start,
        touch_move,
        listener(&document, "contextmenu", latest, ask_for_menu),
        listener(&document, "click", latest, explain_result),
        listener(&document, "keydown", latest, escape),
    ]
}

/// A touch's events keep going to the element on which it began. A drag may take that out of the document, as it does
/// with a wall, so the element gets a listener too. Safari heeds that only if the document had one before the touch.
fn listen_to_touches(document: &Document, latest: &Latest) -> [EventListener; 2] {
    // When the latest touch began, unless it is left to the browser.
    let began = Rc::new(Cell::new(None));
    let on_move = {
        let began = began.clone();
        move |controller: &StageController, event: &Event| {
            if let Some(began) = began.get() {
                claim_touch(controller, event, event.time_stamp() - began >= HOLD_MS);
            }
        }
    };
    let on_start = {
        let (latest, on_move, of_element) = (latest.clone(), on_move.clone(), Cell::new(None));
        move |controller: &StageController, event: &Event| {
            let may_drag = controller.is_framed && !controller.scrolls_from(dom::grip_of_event(event));
            began.set(may_drag.then(|| event.time_stamp()));
            of_element
                .set(event.target().map(|element| listener(&element, "touchmove", &latest, on_move.clone())));
        }
    };
    [listener(document, "touchstart", latest, on_start), listener(document, "touchmove", latest, on_move)]
}

fn listener(
    target: &EventTarget,
    name: &'static str,
    latest: &Latest,
    handle: impl Fn(&StageController, &Event) + 'static,
) -> EventListener {
    let latest = latest.clone();
    EventListener::new_with_options(
        target,
        name,
        EventListenerOptions::enable_prevent_default(),
        move |event| {
            // The handler may trigger a render, which stores a new controller here.
            let controller = latest.borrow().clone();
            if let Some(controller) = controller {
                handle(&controller, event);
            }
        },
    )
}

fn press(controller: &StageController, event: &PointerEvent) {
    let in_menu = dom::is_inside(event, ".stage-menu");
    if controller.hand.open.is_some() && !in_menu {
        controller.close(false);
    }
    if event.button() != 0
        || in_menu
        || dom::is_inside(event, ".wall-label button")
        || is_on_result(controller, event)
    {
        return;
    }
    let name = dom::grip_of_event(event);
    let from_palette = matches!(name, Some(GripName::Palette(_)));
    let on_stage = || dom::is_inside(event, ".stage-svg, .wall-label") && dom::is_of(&controller.root, event);
    let Some(at) = dom::pixel(&controller.root, event) else { return };
    // A wall dragged from the palette may go to either of two stages.
    if !from_palette && !on_stage() && !is_just_outside(controller, event, at) {
        return;
    }
    let grip = controller.grip(name, at);
    let mut gesture = controller.gesture.borrow_mut();
    match event.pointer_type().as_str() {
        "mouse" => gesture.press(grip, controller.pen(grip), at),
        "touch" if controller.scrolls_from(name) => gesture.touch(grip, Pen::None, at),
        _ => gesture.touch(grip, controller.pen(grip), at),
    }
}

/// Whether the hand points at a client's result, and that can be explained.
fn is_on_result(controller: &StageController, event: &Event) -> bool {
    controller.tool == Tool::Hand
        && dom::is_inside(event, ".client-last")
        && dom::is_of(&controller.root, event)
        && controller.app.read(Model::can_explain)
}

fn explain_result(controller: &StageController, event: &Event) {
    if is_on_result(controller, event)
        && let Some(GripName::Node(client)) = dom::grip_of_event(event)
    {
        controller.send(Msg::ExplainResult(client));
    }
}

/// Keeps the browser from scrolling the page around a frame, once the reader has shown that they mean to drag: by
/// choosing a tool, by holding, or by moving sideways. The style sheets leave every other touch to the browser.
fn claim_touch(controller: &StageController, event: &Event, has_held: bool) {
    let gesture = controller.gesture.borrow();
    let is_meant = has_held || controller.tool != Tool::Hand || gesture.is_sideways();
    if gesture.is_held() && is_meant && event.cancelable() {
        event.prevent_default();
    }
}

/// People start a stroke beyond the edge, to be sure that it cuts everything.
fn is_just_outside(controller: &StageController, event: &PointerEvent, at: Point) -> bool {
    const REACH: f64 = 48.0;
    dom::is_inside(event, ".stage-head, .stage-foot, .bar, .notices, .area-tools")
        && controller.app.read(|model| model.sequence().is_none_or(|it| it.picture() == Picture::Cluster))
        && !dom::is_inside(event, "a, button, input, label, select, .proof, .popover")
        && controller.board.keep_inside(at, 0.0, 0.0).distance(at) < REACH
}

/// A pinch is no stroke.
fn second_finger(controller: &StageController, event: &Event) {
    if event.dyn_ref::<PointerEvent>().is_some_and(|event| !event.is_primary()) {
        controller.interrupt();
    }
}

fn drag(controller: &StageController, event: &PointerEvent) {
    if !controller.gesture.borrow().is_held() {
        return;
    }
    let Some(at) = dom::pixel(&controller.root, event) else { return };
    let was_moved = controller.gesture.borrow().is_moved();
    let moved = controller.gesture.borrow_mut().drag(at, controller.board.is_off(at));
    if moved {
        if !was_moved {
            // Capture only now: a press that does not move must remain a click on the pressed item.
            dom::capture(&controller.root, event.pointer_id());
        }
        controller.show_preview();
    }
}

fn release(controller: &StageController, event: &PointerEvent) {
    if !controller.gesture.borrow().is_held() {
        return;
    }
    if let Some(at) = dom::pixel(&controller.root, event) {
        controller.gesture.borrow_mut().drag(at, controller.board.is_off(at));
    }
    controller.finish();
}

fn escape(controller: &StageController, event: &Event) {
    let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key);
    if key.as_deref() == Some("Escape") && controller.gesture.borrow().is_held() {
        event.stop_propagation();
        controller.interrupt();
    }
}

/// Opens the menu after a right click. A long press fires the same event while the finger is still down, and then the
/// menu waits until the finger is lifted, because it would end a drag before that has begun.
fn ask_for_menu(controller: &StageController, event: &Event) {
    if controller.gesture.borrow_mut().rest() {
        return event.prevent_default();
    }
    let pointer = event.dyn_ref::<MouseEvent>().filter(|_| dom::is_of(&controller.root, event));
    let Some(at) = pointer.and_then(|pointer| dom::pixel(&controller.root, pointer)) else { return };
    if let Some(selection) = controller.grip(dom::grip_of_event(event), at).selection() {
        event.prevent_default();
        controller.interrupt();
        controller.menu(selection, at);
    }
}
