//! The parts of the transport that change on every frame, updated outside the component tree: the time, the
//! cursor and the played section.

use web_sys::Document;

use crate::state::decimal::percent;
use crate::state::model::Model;

/// Writes the time at the cursor, and positions the cursor and the played section.
pub fn paint(document: &Document, model: &Model) {
    let now = model.session().run().now();
    set_text(document, ".time[role=timer]", &now.to_string());
    // Rounded to imperceptible steps, so that the timeline is not repainted on every frame.
    let x = percent((2.0 * model.scale().x(now).clamp(0.0, 1_000.0)).round() / 2.0);
    set(document, ".track .cursor", "x", &x);
    set(document, ".track-played", "x2", &x);
}

fn set_text(document: &Document, selector: &str, text: &str) {
    let Ok(Some(element)) = document.query_selector(selector) else { return };
    // A new text node would make the browser match every `:has` rule again.
    if let Some(node) = element.first_child().filter(|node| node.node_value().as_deref() != Some(text)) {
        node.set_node_value(Some(text));
    }
}

fn set(document: &Document, selector: &str, attribute: &str, value: &str) {
    if let Ok(Some(element)) = document.query_selector(selector)
        && element.get_attribute(attribute).as_deref() != Some(value)
    {
        // Setting an attribute on an existing element cannot fail.
        let _set = element.set_attribute(attribute, value);
    }
}
