//! The seed in the header's menu: copy it, rerun it, or pick another.

use netsplit_words::say;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::{Callback, Html, MouseEvent, SubmitEvent, html};

use crate::browser;
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::options::Lock;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::ButtonStyle;
use crate::widgets::copying::{Clip, CopyButton};

pub(super) fn choices(app: &AppHandle, model: &Model) -> Html {
    let (seed, locked) = (model.session().scenario().seed, model.closed(Lock::Seed));
    let copy = html! {
        <>
            <p class="menu-seed soft mono">{ say!("seed {seed}", seed) }</p>
            <CopyButton
                look={ButtonStyle::Quiet}
                words={say!("Copy the seed")}
                what={Callback::from(move |()| Some(Clip::Text(seed.to_string())))}
                done={say!("The seed was copied.")}
            />
        </>
    };
    if let Some(reason) = locked {
        return html! { <>{ copy }<p class="soft">{ reason }</p></> };
    }
    html! {
        <>
            { copy }
            { choice(app, say!("Same seed, from the beginning"), move |app| app.send(Msg::Seed(seed))) }
            { choice(app, say!("New seed"), |app| app.send(Msg::Seed(browser::fresh_seed()))) }
            <form onsubmit={submit(app)}>
                <input
                    class="field number"
                    inputmode="numeric"
                    aria-label={say!("Run with this seed")}
                    placeholder={seed.to_string()}
                />
                <button type="submit" class="button framed">{ say!("Run") }</button>
            </form>
        </>
    }
}

/// A button that closes the list and runs its action.
fn choice(app: &AppHandle, words: &'static str, action: impl Fn(&AppHandle) + 'static) -> Html {
    let app = app.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        app.send(Msg::Popover(None));
        action(&app);
    });
    html! { <button type="button" class="button" {onclick}>{ words }</button> }
}

fn submit(app: &AppHandle) -> Callback<SubmitEvent> {
    let app = app.clone();
    Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        let form = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let input = form.and_then(|form| form.query_selector("input").ok().flatten());
        let text =
            input.and_then(|input| input.dyn_into::<HtmlInputElement>().ok()).map(|input| input.value());
        app.send(Msg::Popover(None));
        app.send(match text.unwrap_or_default().trim().parse() {
            Ok(seed) => Msg::Seed(seed),
            Err(_) => Msg::Warn(say!("A seed must be an integer from 0 to 18446744073709551615.").to_owned()),
        });
    })
}
