//! The stage's few direct DOM accesses.

use netsplit_view::geometry::Point;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, EventTarget, HtmlElement, MouseEvent, SvgElement};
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
    let grip = format!("[data-grip=\"{grip}\"]");
    let find = |within: Element, selector: &str| within.query_selector(selector).ok().flatten();
    let Some(root) = root.cast::<Element>() else { return };
    let on_stage = find(root.clone(), &format!(":is(.stage-svg, .diagram) {grip}[tabindex], button{grip}"));
    let found = on_stage.or_else(|| find(root.closest(".app").ok()??, &format!("button{grip}")));
    // If the element cannot be focused, focus stays where it is.
    let _ = match found.map(JsCast::dyn_into::<SvgElement>) {
        Some(Ok(drawn)) => drawn.focus(),
        Some(Err(button)) => button.unchecked_ref::<HtmlElement>().focus(),
        None => Ok(()),
    };
}

/// Whether the keyboard has brought the focus to something in this stage.
pub(crate) fn has_keyboard_focus(root: &NodeRef) -> bool {
    root.cast::<Element>().is_some_and(|root| matches!(root.query_selector(":focus-visible"), Ok(Some(_))))
}

/// Whether no element has the focus.
pub(crate) fn is_focus_lost() -> bool {
    let focus = crate::browser::document().and_then(|document| document.active_element());
    focus.is_none_or(|element| element.tag_name() == "BODY")
}
