//! An HTML element that floats over the stage at a pixel position. The position is set through the style
//! object, because the page's content security policy forbids style attributes.

use netsplit_view::geometry::Point;
use web_sys::HtmlElement;
use yew::prelude::{
    Children, Classes, Html, NodeRef, Properties, component, html, use_effect_with, use_node_ref,
};

use crate::browser::size::use_size;
use crate::browser::window;

/// How the floating element is positioned relative to the pixel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// The upper left corner is at the pixel, shifted if necessary to stay inside the stage.
    Corner,
    /// The element is beside the pixel, on the side that has room, so that its subject stays visible.
    Beside,
}

/// The content and position of a floating element.
#[derive(Clone, PartialEq, Properties)]
pub struct PlaceProps {
    /// The position, in pixels.
    pub at: Point,
    /// How the element is anchored at that position.
    pub anchor: Anchor,
    /// Classes of the element.
    pub class: Classes,
    /// The element's content.
    pub children: Children,
}

/// A floating element.
#[component]
pub fn Place(props: &PlaceProps) -> Html {
    let element = use_node_ref();
    let size = use_size(&element);
    {
        let element = element.clone();
        // Measuring forces a layout, so only a menu or a form, which depends on the window, does it after every render.
        let content = (props.anchor == Anchor::Beside).then(|| props.children.clone());
        use_effect_with((props.at, props.anchor, size, content), move |(at, anchor, ..)| {
            put(&element, *at, *anchor);
        });
    }
    html! {
        <div ref={element} class={props.class.clone()}>
            { props.children.clone() }
        </div>
    }
}

/// Distance between a menu and its anchor pixel.
const GAP: f64 = 40.0;

fn put(element: &NodeRef, at: Point, anchor: Anchor) {
    let Some(element) = element.cast::<HtmlElement>() else { return };
    let (width, height) = (f64::from(element.offset_width()), f64::from(element.offset_height()));
    let Some(stage) = element.offset_parent() else { return };
    // A menu or a form may be higher than the stage, so only the page bounds it.
    let page = stage.closest(".app").ok().flatten();
    let bounds = page.filter(|_| anchor == Anchor::Beside).unwrap_or_else(|| stage.clone());
    let (inner, outer) = (stage.get_bounding_client_rect(), bounds.get_bounding_client_rect());
    let origin = Point::new(inner.left() - outer.left(), inner.top() - outer.top()) * (1.0 / window::scale());
    let (at, room) = (at + origin, (f64::from(bounds.client_width()), f64::from(bounds.client_height())));
    let corner = match anchor {
        Anchor::Corner => at,
        Anchor::Beside if at.x + GAP + width > room.0 && at.x - GAP >= width => {
            Point::new(at.x - GAP - width, at.y - height / 3.0)
        }
        Anchor::Beside => Point::new(at.x + GAP, at.y - height / 3.0),
    };
    let style = element.style();
    for (name, value, size, room, origin) in
        [("left", corner.x, width, room.0, origin.x), ("top", corner.y, height, room.1, origin.y)]
    {
        const MARGIN: f64 = 8.0;
        let kept = value.min(room - size - MARGIN).max(MARGIN) - origin;
        // Setting a known property to a length cannot fail.
        let _ = style.set_property(name, &(netsplit_view::svg::path_data::num(kept) + "px"));
    }
}
