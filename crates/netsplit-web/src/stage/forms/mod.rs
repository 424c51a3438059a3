//! The stage's small forms: their current input, and the resulting interventions.

pub mod clock_form;
pub mod decimal;
pub mod link_form;
pub mod link_values;
pub mod partition;
pub mod partition_plan;
pub mod request_form;
pub mod retime_form;

use netsplit_sim::intervention::Intervention;
use netsplit_view::geometry::Point;
use netsplit_words::say;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::{
    Callback, Html, KeyboardEvent, NodeRef, Properties, SubmitEvent, classes, component, html,
    use_effect_with, use_node_ref, use_state,
};

use self::clock_form::ClockEntry;
use self::link_form::LinkEntry;
use self::link_values::BadValue;
use self::request_form::RequestEntry;
use self::retime_form::RetimeEntry;
use super::place::{Anchor, Place};
use crate::state::stage_contract::AppHandle;

/// The current input of a form.
#[derive(Clone, Debug, PartialEq)]
pub enum Entry {
    /// How a link behaves.
    Link(LinkEntry),
    /// A clock's offset and drift.
    Clock(ClockEntry),
    /// When a message arrives.
    Retime(RetimeEntry),
    /// A client operation.
    Request(RequestEntry),
}

impl Entry {
    fn title(&self) -> String {
        match self {
            Self::Link(entry) => say!("Link {link}", link = entry.link),
            Self::Clock(entry) => say!("Clock of {node}", node = entry.node),
            Self::Retime(entry) => say!("Message {link}", link = entry.message.link),
            Self::Request(_) => say!("Send a request").to_owned(),
        }
    }

    fn verb(&self) -> &'static str {
        match self {
            Self::Link(_) => say!("Apply"),
            Self::Clock(_) | Self::Retime(_) => say!("Set"),
            Self::Request(_) => say!("Send"),
        }
    }

    fn done(&self) -> Result<Vec<Intervention>, BadValue> {
        match self {
            Self::Link(entry) => entry.done(),
            Self::Clock(entry) => entry.done(),
            Self::Retime(entry) => entry.done(),
            Self::Request(entry) => Ok(entry.done()),
        }
    }

    fn fields(&self, put: &Callback<Self>) -> Html {
        match self {
            Self::Link(entry) => entry.fields(&put.reform(Self::Link)),
            Self::Clock(entry) => entry.fields(&put.reform(Self::Clock)),
            Self::Retime(entry) => entry.fields(&put.reform(Self::Retime)),
            Self::Request(entry) => entry.fields(&put.reform(Self::Request)),
        }
    }
}

/// The properties of a form.
#[derive(Clone, PartialEq, Properties)]
pub struct FormProps {
    /// The model, for the names of nodes.
    pub app: AppHandle,
    /// The initial input.
    pub entry: Entry,
    /// Where it opens.
    pub at: Point,
    /// Called with the interventions to apply.
    pub on_do: Callback<Vec<Intervention>>,
    /// Called to close the form; `true` restores the focus.
    pub on_close: Callback<bool>,
}

/// A form.
#[component]
pub fn Form(props: &FormProps) -> Html {
    let form = use_node_ref();
    let entry = use_state(|| props.entry.clone());
    let refused = use_state(|| None);
    {
        let (form, has_one_field) = (form.clone(), matches!(props.entry, Entry::Retime(_)));
        use_effect_with((), move |()| focus(&form, has_one_field));
    }
    let onsubmit = {
        let (entry, refused, on_do) = (entry.clone(), refused.clone(), props.on_do.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            match entry.done() {
                Ok(done) => on_do.emit(done),
                Err(bad) => refused.set(Some(bad.to_string())),
            }
        })
    };
    let put = {
        let entry = entry.clone();
        Callback::from(move |next| entry.set(next))
    };
    let title = entry.title();
    html! {
        <Place at={props.at} anchor={Anchor::Beside} class={classes!("stage-menu", "stage-form")}>
            <form ref={form} tabindex="-1" aria-label={title.clone()} {onsubmit} onkeydown={keys(&props.on_close)}>
                <h3>{ title }</h3>
                { entry.fields( &put) }
                if let Some(refused) = &*refused {
                    <p class="refused" role="alert">{ say!("{refused}.", refused) }</p>
                }
                <footer>
                    <button type="button" onclick={props.on_close.reform(|_| true)}>{ say!("Cancel") }</button>
                    <button type="submit" class="is-main">{ entry.verb() }</button>
                </footer>
            </form>
        </Place>
    }
}

/// Focuses a form, or its only field, so that typing replaces the value.
fn focus(form: &NodeRef, has_one_field: bool) {
    let Some(form) = form.cast::<HtmlElement>() else { return };
    let field = form.query_selector("input").ok().flatten().filter(|_| has_one_field);
    let field = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok());
    // A field, and a form with a tabindex, can take the focus.
    let _ = field.as_deref().unwrap_or(&form).focus();
    field.iter().for_each(HtmlInputElement::select);
}

fn keys(close: &Callback<bool>) -> Callback<KeyboardEvent> {
    let close = close.clone();
    Callback::from(move |event: KeyboardEvent| {
        // Keys typed into a form must not reach other handlers.
        event.stop_propagation();
        if event.key() == "Escape" {
            close.emit(true);
        }
    })
}
