//! The stage's few direct DOM accesses.

use netsplit_view::geometry::Point;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, EventTarget, MouseEvent, SvgElement};
use yew::prelude::NodeRef;

use super::input::grip_name::GripName;
use crate::browser::window;

/// The grip that an event happened on.
pub(crate) fn grip_of_event(event: &Event) -> Option<GripName> {
    grip_of_target(event.target())
}

fn grip_of_target(target: Option<EventTarget>) -> Option<GripName> {
    let element = target?.dyn_into::<Element>().ok()?;
    let holder = element.closest("[data-grip]").ok().flatten()?;
    GripName::parse(&holder.get_attribute("data-grip")?)
}

/// Returns whether the event's target matches the selector or is inside an element that does.
pub fn is_inside(event: &Event, selector: &str) -> bool {
    let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    element.is_some_and(|element| element.closest(selector).ok().flatten().is_some())
}

/// Returns whether the event's target is this stage or is inside it.
pub fn is_of(root: &NodeRef, event: &Event) -> bool {
    let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    root.cast::<Element>().is_some_and(|root| root.contains(element.as_deref()))
}

/// The pointer position, in pixels relative to the stage.
pub fn pixel(root: &NodeRef, event: &MouseEvent) -> Option<Point> {
    let (x, y) = window::pointer_in(&root.cast::<Element>()?, event);
    Some(Point::new(x, y))
}

/// The drawing inside the stage.
pub fn drawing(root: &NodeRef) -> Option<Element> {
    root.cast::<Element>()?.query_selector(".stage-svg").ok().flatten()
}

/// Captures all further events of this pointer on the drawing.
pub fn capture(root: &NodeRef, pointer: i32) {
    if let Some(drawing) = drawing(root) {
        // Fails only for a pointer that is gone, whose gesture is over anyway.
        let _ = drawing.set_pointer_capture(pointer);
    }
}

/// Focuses the element that represents the grip.
pub fn focus(root: &NodeRef, grip: GripName) {
    let selector = format!(":is(.stage-svg, .diagram) [data-grip=\"{grip}\"][tabindex]");
    let found = root.cast::<Element>().and_then(|root| root.query_selector(&selector).ok().flatten());
    if let Some(element) = found.and_then(|element| element.dyn_into::<SvgElement>().ok()) {
        // If the element cannot be focused, focus stays where it is.
        let _ = element.focus();
    }
}

/// Whether no element has the focus.
pub(crate) fn is_focus_lost() -> bool {
    let focus = crate::browser::document().and_then(|document| document.active_element());
    focus.is_none_or(|element| element.tag_name() == "BODY")
}
