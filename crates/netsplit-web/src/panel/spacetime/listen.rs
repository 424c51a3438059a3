//! Pointer and wheel listeners, attached directly to the plot: they must prevent the browser from scrolling
//! and zooming the page, which a listener in the component tree cannot do.

use gloo::events::{EventListener, EventListenerOptions};
use netsplit_view::geometry::Point;
use wasm_bindgen::JsCast;
use web_sys::{Element, MouseEvent, PointerEvent, WheelEvent};
use yew::prelude::{hook, use_effect_with};

use super::gesture::Move;
use super::input::DiagramInput;
use crate::browser::window;

/// Listens for as long as the component lives.
#[hook]
pub(crate) fn use_listeners(input: &DiagramInput) {
    let input = input.clone();
    use_effect_with((), move |()| {
        let listeners = input.plot.cast::<Element>().map(|plot| listen(&plot, &input));
        move || drop(listeners)
    });
}

fn listen(plot: &Element, input: &DiagramInput) -> Vec<EventListener> {
    let pointer = |name, hear: fn(&DiagramInput, &Element, &PointerEvent)| listener(plot, name, input, hear);
    vec![
        pointer("pointerdown", press),
        pointer("pointermove", drag),
        pointer("pointerup", release),
        pointer("pointercancel", |input, _, _| input.gesture.borrow_mut().interrupt()),
        pointer("pointerleave", |input, _, _| {
            input.hover(None);
        }),
        listener(plot, "dblclick", input, |input, plot, event: &MouseEvent| {
            input.go(pixel(plot, event));
        }),
        listener(plot, "wheel", input, wheel),
    ]
}

fn listener<E: JsCast>(
    plot: &Element,
    name: &'static str,
    input: &DiagramInput,
    hear: impl Fn(&DiagramInput, &Element, &E) + 'static,
) -> EventListener {
    let (input, heard) = (input.clone(), plot.clone());
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(plot, name, options, move |event| {
        if let Some(event) = event.dyn_ref::<E>() {
            hear(&input, &heard, event);
        }
    })
}

fn pixel(plot: &Element, event: &MouseEvent) -> Point {
    let (x, y) = window::pointer_in(plot, event);
    Point::new(x, y)
}

fn press(input: &DiagramInput, plot: &Element, event: &PointerEvent) {
    if event.button() == 0 {
        input.gesture.borrow_mut().press(event.pointer_id(), pixel(plot, event));
    }
}

fn drag(input: &DiagramInput, plot: &Element, event: &PointerEvent) {
    let at = pixel(plot, event);
    let was_moved = input.gesture.borrow().is_moved();
    let moved = input.gesture.borrow_mut().drag(event.pointer_id(), at);
    if let Some(moved) = moved {
        if !was_moved {
            // Without capture a drag that leaves the plot ends there.
            let _ = plot.set_pointer_capture(event.pointer_id());
        }
        input.hover(None);
        input.apply(moved);
    } else if event.pointer_type() == "mouse" && !was_moved {
        let cursor = if input.hover(Some(at)) { "pointer" } else { "" };
        if plot.get_attribute("data-cursor").as_deref() != Some(cursor) {
            // This attribute name is always valid.
            let _ = plot.set_attribute("data-cursor", cursor);
        }
    }
}

fn release(input: &DiagramInput, plot: &Element, event: &PointerEvent) {
    let clicked = input.gesture.borrow_mut().release(event.pointer_id(), pixel(plot, event));
    if let Some(at) = clicked {
        input.click(at);
    }
}

/// With Ctrl, which is how a touchpad reports a pinch, the wheel zooms. Otherwise it pans, or scrolls the
/// lanes if they do not fit.
fn wheel(input: &DiagramInput, plot: &Element, event: &WheelEvent) {
    let (across, down) = (event.delta_x(), event.delta_y());
    let scrolls = plot.parent_element().is_some_and(|view| view.scroll_height() > view.client_height());
    if event.ctrl_key() || event.meta_key() {
        let factor = if down > 0.0 { 1.0 + down / 150.0 } else { 1.0 / (1.0 - down / 150.0) };
        input.apply(Move::Zoom(pixel(plot, event).x, factor.clamp(0.5, 2.0)));
    } else if across != 0.0 || event.shift_key() || !scrolls {
        let x = pixel(plot, event).x;
        input.apply(Move::Pan(x, x - if across == 0.0 { down } else { across }));
    } else {
        return;
    }
    event.prevent_default();
}
