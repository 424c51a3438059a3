//! Overlays in a corner of the stage: the link from an embedded page to the full page, and the question that
//! hides claims until it is answered.

use netsplit_words::say;
use wasm_bindgen::JsCast;
use web_sys::HtmlAnchorElement;
use yew::prelude::{Callback, Html, MouseEvent, html};

use crate::browser::address;
use crate::state::model::{Model, Prediction};
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};

/// The overlays in a corner of the stage, if any.
pub fn corner(app: &AppHandle, model: &Model) -> Html {
    let options = model.options();
    html! {
        <>
            if model.keeps_verdict() && model.lesson().is_none() { { question(app) } }
            if options.embed && options.allow_links { { way_out(app) } }
        </>
    }
}

fn question(app: &AppHandle) -> Html {
    let says = |words, prediction| button(ButtonStyle::Framed, words, app.sends(Msg::Predict(prediction)));
    html! {
        <section class="expects" aria-label={say!("Your prediction")}>
            <p>{ say!("Do you expect the rules to hold in this run?") }</p>
            { says(say!("All hold"), Prediction::Holds) }
            { says(say!("One breaks"), Prediction::Breaks) }
        </section>
    }
}

/// A link that opens this moment of the run in a new window. The URL is built on click, because during
/// playback it would change every frame.
fn way_out(app: &AppHandle) -> Html {
    let app = app.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        let anchor = event.current_target().and_then(|target| target.dyn_into::<HtmlAnchorElement>().ok());
        if let Some(anchor) = anchor {
            // A click cannot wait. Until the part that writes links has loaded, open the run as it was embedded.
            let fragment = app.fragment().unwrap_or_else(|_| address::fragment());
            anchor.set_href(&[address::page(), fragment].concat());
        }
    });
    html! {
        <nav class="way-out-place" aria-label={say!("Leave this page")}>
            <a
                class="way-out"
                href={address::page()}
                target="_blank"
                rel="noopener"
                aria-label={say!("Open in Netsplit")}
                title={say!("Open in Netsplit")}
                {onclick}
            >
                <span class="way-out-words" aria-hidden="true">{ say!("Open in Netsplit") }{ " " }</span>
                <span aria-hidden="true">{ "↗" }</span>
            </a>
        </nav>
    }
}
