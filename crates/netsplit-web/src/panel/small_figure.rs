//! A small figure on the page: in a lesson, or for its author to try. It is the element that articles have, from
//! `www/embed/player.js`, and the page answers its requests itself.

use std::cell::RefCell;

use js_sys::{JSON, Reflect};
use netsplit_scenarios::sequence::Draft;
use netsplit_view::figure::frame::{after_tap, with_switches_set};
use netsplit_view::figure::{Figure, Moving, why};
use netsplit_view::format;
use netsplit_view::sequence::ReplayError;
use netsplit_view::sequence::anomalies::inconsistent_answers;
use serde_json::{Value, json};
use wasm_bindgen::JsValue;
use web_sys::Event;
use yew::prelude::{Callback, Html, html};

use super::code::Editor;
use crate::files::render::shown_theme;
use crate::state::model::Model;
use crate::state::stage_contract::AppHandle;

/// The text that was tried last, and why it has no figure. Only a replay can tell that.
#[derive(Default)]
struct Tried {
    text: String,
    obstacle: Option<String>,
}

/// What replaces the cluster. If the text has no figure, its author is told why, and a reader keeps the cluster.
pub(crate) fn view(app: &AppHandle, text: &str) -> Option<Html> {
    let tried = app.kept::<RefCell<Tried>>();
    if tried.borrow().text != text {
        tried.replace(Tried { text: text.to_owned(), obstacle: open(text).err().map(|it| it.to_string()) });
    }
    let content = match &tried.borrow().obstacle {
        None => element(text),
        Some(reason) if app.read(Model::shows_sequence_text) => {
            html! { <p role="status">{ format::capital(reason) }</p> }
        }
        Some(_) => return None,
    };
    Some(html! { <div class="picture-scroller small-figure">{ content }</div> })
}

pub(super) fn element(text: &str) -> Html {
    html! {
        <>
            // The script of the editor defines the element.
            <Editor />
            <netsplit-figure text={text.to_owned()} theme={shown_theme().name()} onselect={Callback::from(serve)} />
        </>
    }
}

/// The element asks with an event, whose `detail` takes the answer.
fn serve(event: Event) {
    let Ok(detail) = Reflect::get(&event, &"detail".into()) else { return };
    let field = |name: &str| Reflect::get(&detail, &name.into()).unwrap_or_default();
    let text = field("text").as_string().unwrap_or_default();
    let width = field("width").as_f64().unwrap_or_default();
    let answer = match field("type").as_string().as_deref() {
        Some("tap") => after_tap(&text, width, &inconsistent_answers),
        Some("why") => why::explain(&text, width),
        _ => open(&text),
    };
    let answer = answer.unwrap_or_else(|error| json!({ "error": error.to_string() }));
    let answer = JSON::parse(&answer.to_string()).unwrap_or(JsValue::NULL);
    // Without an answer, the element says that the simulator has failed.
    let _taken = Reflect::set(&detail, &"answer".into(), &answer);
}

fn open(text: &str) -> Result<Value, ReplayError> {
    let draft = with_switches_set(Draft::new(text)?)?;
    // An author may try a text whose logs are too long for an article.
    let figure = Figure::in_article(&draft).map_or_else(|| Figure::of(&draft, Moving::Nothing), Ok)?;
    Ok(json!({ "figure": figure.json() }))
}
