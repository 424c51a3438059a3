//! A copy button that reports its result, both visibly and to screen readers.
//!
//! The status message is next to the button, because browsers announce nothing outside an open dialog.

mod clipboard;

use gloo::timers::future::TimeoutFuture;
use netsplit_words::say;
use wasm_bindgen_futures::spawn_local;
use yew::html::Scope;
use yew::prelude::{Callback, Component, Context, Html, MouseEvent, Properties, html};

use super::button::ButtonStyle;

pub use clipboard::Clip;

/// How long a button shows that it has copied.
const SAID_MS: u32 = 2_500;

/// A button that copies something.
pub struct CopyButton {
    outcome: Option<Outcome>,
}

/// The result of a copy, with its message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The copy succeeded.
    Copied(&'static str),
    /// The copy failed; the message suggests a workaround.
    Refused(&'static str),
}

/// The properties of the button.
#[derive(Clone, PartialEq, Properties)]
pub struct CopyProps {
    /// The button style.
    #[prop_or(ButtonStyle::Framed)]
    pub look: ButtonStyle,
    /// The label.
    pub words: &'static str,
    /// The accessible name, if the label alone does not distinguish the button from others.
    #[prop_or_default]
    pub name: Option<String>,
    /// Produces the content on demand. Returns `None` if there is none, which is explained to the user elsewhere.
    pub what: Callback<(), Option<Clip>>,
    /// The message shown after a successful copy.
    pub done: &'static str,
}

/// A message to the button.
pub enum CopyMsg {
    /// The browser was asked to copy.
    Begun,
    /// The copy succeeded or failed.
    Ended(Outcome),
    /// The result has been shown for long enough.
    Rest,
}

impl Component for CopyButton {
    type Message = CopyMsg;
    type Properties = CopyProps;

    fn create(_ctx: &Context<Self>) -> Self {
        Self { outcome: None }
    }

    fn update(&mut self, _ctx: &Context<Self>, change: CopyMsg) -> bool {
        match change {
            // Clear the previous message, so that the same sentence is announced again.
            CopyMsg::Begun => self.outcome = None,
            CopyMsg::Ended(outcome) => self.outcome = Some(outcome),
            // The workaround stays visible until the next attempt.
            CopyMsg::Rest if matches!(self.outcome, Some(Outcome::Refused(_))) => return false,
            CopyMsg::Rest => self.outcome = None,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let CopyProps { look, words, name, .. } = ctx.props();
        let (words, sentence, seen) = match self.outcome {
            None => (*words, "", false),
            Some(Outcome::Copied(sentence)) => (say!("✓ Copied"), sentence, false),
            Some(Outcome::Refused(sentence)) => (*words, sentence, true),
        };
        let (props, link) = (ctx.props().clone(), ctx.link().clone());
        let onclick = Callback::from(move |_: MouseEvent| copy(&props, &link));
        html! {
            <>
                <button type="button" class={look.class()} aria-label={name.clone()} {onclick}>{ words }</button>
                <span class={if seen { "copy-refused" } else { "unseen" }} role="status">{ sentence }</span>
            </>
        }
    }
}

/// Calls the browser directly rather than through a message: some browsers allow copying only during the click event.
fn copy(CopyProps { what, done, .. }: &CopyProps, link: &Scope<CopyButton>) {
    let Some(clip) = what.emit(()) else { return };
    let (done, refusal, link) = (*done, clip.refusal(), link.clone());
    let copied = clip.copy();
    link.send_message(CopyMsg::Begun);
    spawn_local(async move {
        let outcome = if copied.await { Outcome::Copied(done) } else { Outcome::Refused(refusal) };
        link.send_message(CopyMsg::Ended(outcome));
        TimeoutFuture::new(SAID_MS).await;
        link.send_message(CopyMsg::Rest);
    });
}
