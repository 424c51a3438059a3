//! Labelled fields of the stage's small forms.

use netsplit_words::told;
use web_sys::{Event, HtmlInputElement, HtmlSelectElement, InputEvent};
use yew::prelude::{Callback, Html, TargetCast, html};

/// A number field whose label is translated here; `typed` receives its current content.
pub fn field(label: &'static str, value: &str, typed: Callback<String>) -> Html {
    let oninput = typed.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    html! {
        <label>
            <span>{ told(label) }</span>
            <input type="text" inputmode="decimal" autocomplete="off" value={value.to_owned()} {oninput} />
        </label>
    }
}

/// A labelled checkbox; `ticked` receives its new state.
pub fn tick(label: String, checked: bool, ticked: Callback<bool>) -> Html {
    let onchange = ticked.reform(move |_| !checked);
    html! {
        <label>
            <span>{ label }</span>
            <input type="checkbox" {checked} {onchange} />
        </label>
    }
}

/// A drop-down list whose label is translated here; `chosen` receives the selected index.
pub fn choice(label: &'static str, names: &[String], selected: usize, chosen: Callback<usize>) -> Html {
    list(told(label), names, selected, chosen)
}

/// Like `choice`, but the label is not translated.
pub fn list(label: &str, names: &[String], selected: usize, chosen: Callback<usize>) -> Html {
    let onchange = chosen.reform(|event: Event| {
        let index = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        usize::try_from(index).unwrap_or_default()
    });
    html! {
        <label>
            <span>{ label }</span>
            <select {onchange}>
                { for names.iter().enumerate().map(|(index, name)| html! {
                    // An option that the user has selected once ignores its attribute, so it is recreated.
                    <option key={2 * index + usize::from(index == selected)} selected={index == selected}>{ name }</option>
                }) }
            </select>
        </label>
    }
}
