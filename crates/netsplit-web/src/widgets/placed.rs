//! An element at a computed place. The page's content security policy forbids `style` attributes, so the place is
//! set through the DOM.

use web_sys::HtmlElement;
use yew::prelude::{Classes, Html, Properties, component, html, use_effect_with, use_node_ref};

#[derive(PartialEq, Properties)]
pub(crate) struct PlacedProps {
    pub class: Classes,
    /// Left and top, in pixels.
    pub at: (i32, i32),
    /// Width and height; `None` if its content decides.
    #[prop_or_default]
    pub size: Option<(i32, i32)>,
    pub children: Html,
}

#[component]
pub(crate) fn Placed(props: &PlacedProps) -> Html {
    let node = use_node_ref();
    use_effect_with((node.clone(), props.at, props.size), |(node, (left, top), size)| {
        if let Some(element) = node.cast::<HtmlElement>() {
            let size = size.map(|(width, height)| format!("width:{width}px;height:{height}px"));
            element.style().set_css_text(&format!("left:{left}px;top:{top}px;{}", size.unwrap_or_default()));
        }
    });
    html! { <div class={props.class.clone()} ref={node}>{ props.children.clone() }</div> }
}
