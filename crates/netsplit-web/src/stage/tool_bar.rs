//! The bar that shows the selected tool's next step, with buttons to finish or to deselect the tool.

use netsplit_words::say;
use yew::prelude::{Callback, Html, html};

/// Properties of the tool bar.
#[derive(Clone, Debug, PartialEq)]
pub struct ToolBarProps {
    /// Describes the next step.
    pub hint: String,
    /// Adds the wall between the clicked sides; `None` if no node has been clicked.
    pub on_raise: Option<Callback<()>>,
    /// Deselects the tool.
    pub on_leave: Callback<()>,
}

/// Renders the bar.
pub fn tool_bar(props: &ToolBarProps) -> Html {
    let leave = props.on_leave.reform(|_| ());
    html! {
        <div class="tool-bar">
            <p role="status">{ &props.hint }</p>
            if let Some(raise) = &props.on_raise {
                <button type="button" class="is-main" onclick={raise.reform(|_| ())}>{ say!("Raise the wall") }</button>
            }
            <button type="button" onclick={leave}>{ if props.on_raise.is_some() { say!("Cancel") } else { say!("Done") } }</button>
        </div>
    }
}
